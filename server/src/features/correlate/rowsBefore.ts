import type { BeforeParams } from '../../protocol/correlation.ts';
import type { Unusual } from '../../protocol/unusual.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { findUnusual } from '../unusual/unusual.ts';

const MAX_ROWS = 8;

/** Lists what was unusual before a pivot and before its finding began, with secrets masked. Rejects with the signal's reason. */
export async function rowsBefore(
  { pivot, incident, keyLines = [] }: BeforeParams,
  snapshot: Snapshot,
  control?: TaskControl,
): Promise<Unusual> {
  const { uri, line, instant, resolutionMs = 1, text } = pivot;
  const question = {
    at: { from: instant, to: instant + resolutionMs - 1, uri, line, text },
    findings: incident ? [incident] : [],
    isChosen: true,
    except: keyLines,
    scope: 'near' as const,
    maxRows: MAX_ROWS,
  };
  return (await prepareForDisplay(await findUnusual(snapshot, question, control), snapshot)).shown;
}
