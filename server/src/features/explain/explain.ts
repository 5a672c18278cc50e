import { t } from '#translate';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { incidents } from '../../findings/list/incidents.ts';
import { specificRefusalOf } from '../../formats/detect.ts';
import { pasteBlocks } from '../../output/answerFrame.ts';
import type { Page } from '../../output/blocks.ts';
import { findingBlocks } from '../../output/findingBlocks.ts';
import { briefStyleOf, outputStyleFor } from '../../output/incidentBlocks.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import type { ExplainParams } from '../../protocol/page.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { snapshotOfText } from '../../workspace/pastedText.ts';
import type { Settings } from '../../workspace/settings.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';

export const noKnownLinesText = (): string =>
  t(
    'No line of a ZooKeeper server or client was recognised in this text, and no error that names ZooKeeper.',
  );

/** The number of lines examined to explain why a text was not recognised. */
const MAX_EXAMINED_LINES = 1_000;

/** Whether a text has any line of a ZooKeeper server or client, or an error about ZooKeeper. */
export const hasKnownLines = (
  { fromShortInput, servers, problems }: IncidentsAnswer,
  { logs, ensembleIfBuilt }: Snapshot,
): boolean =>
  fromShortInput ?? logs.length + servers + problems.length + (ensembleIfBuilt?.clients?.length ?? 0) > 0;

/**
 * Explains pasted or selected text as `log-lens incidents` would explain a file, and says whether it found a cause. Rejects with the signal's
 * reason.
 */
export async function explain(
  { text, source }: ExplainParams,
  settings: Settings,
  control: TaskControl,
): Promise<Page> {
  const snapshot = await snapshotOfText(source, text, settings);
  const title = source === 'selection' ? t('What the selection shows') : t('What the clipboard shows');
  const answer = await incidents(snapshot, { isBrief: true, isLocal: true }, control);
  const ensemble = await snapshot.ensemble(control.signal);
  if (!hasKnownLines(answer, snapshot)) {
    const cause = specificRefusalOf({ name: '', lines: text.split('\n', MAX_EXAMINED_LINES) });
    const reasons = cause === undefined ? [] : [{ text: t('Not read: {0}.', cause) }];
    return { title, blocks: [{ text: noKnownLinesText() }, ...reasons] };
  }
  const { shown, notes } = await prepareForDisplay(answer, snapshot);
  const zone = mostCommonZone(ensemble);
  const style = briefStyleOf(outputStyleFor(zone, snapshot.nameOf));
  // The lines are in no workspace, so their findings have no pages.
  const findings = findingBlocks(shown, style).map((block) =>
    'entry' in block ? { entry: { ...block.entry, target: undefined } } : block,
  );
  return { title, blocks: pasteBlocks(shown, findings, [...otherNotes(shown), ...notes], zone) };
}
