import { t } from '@vscode/l10n';
import { specificRefusalOf } from '../../formats/detect.ts';
import { type IncidentsAnswer, otherNotes } from '../../protocol/incidents.ts';
import type { ExplainParams } from '../../protocol/page.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { snapshotOfText } from '../../workspace/pastedText.ts';
import type { Settings } from '../../workspace/settings.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { standInsOf } from '../../workspace/standIns.ts';
import type { Page } from '../render/blocks.ts';
import { findingBlocks } from '../render/findingBlocks.ts';
import {
  outputStyleFor,
  omissionBlocks,
  withAssumedMark,
  withoutZoneInTimes,
} from '../render/incidentBlocks.ts';
import { prepareForDisplay } from '../render/prepareForDisplay.ts';
import { mostCommonZone } from '../servers/cluster.ts';
import { incidents } from './incidents.ts';

export const noKnownLinesText = (): string =>
  t(
    'No line of a ZooKeeper server or client was recognised in this text. Include whole lines, with the exception and its stack trace.',
  );

/** The number of lines examined to explain why a text was not recognised. */
const MAX_EXAMINED_LINES = 1_000;

/** Whether a text has any line of a ZooKeeper server or client. */
export async function hasKnownLines(
  { servers, problems }: IncidentsAnswer,
  snapshot: Snapshot,
  { signal }: TaskControl = {},
): Promise<boolean> {
  const snapshots = [snapshot, ...standInsOf(snapshot).map((standIn) => standIn.snapshot)];
  const ensembles = await Promise.all(snapshots.map((candidate) => candidate.ensemble(signal)));
  return (
    snapshot.logs.length + servers + problems.length > 0 || ensembles.some(({ clients }) => clients?.length)
  );
}

/**
 * Explains pasted or selected text as `log-lens incidents` would explain a file. Rejects with the signal's
 * reason.
 */
export async function explain(
  { text, source }: ExplainParams,
  settings: Settings,
  control: TaskControl,
): Promise<Page> {
  const snapshot = await snapshotOfText(source, text, settings);
  const title = source === 'selection' ? t('What the selection shows') : t('What the clipboard shows');
  const answer = await incidents(snapshot, { isBrief: true }, control);
  const ensemble = await snapshot.ensemble(control.signal);
  if (!(await hasKnownLines(answer, snapshot, control))) {
    const cause = specificRefusalOf({ name: '', lines: text.split('\n', MAX_EXAMINED_LINES) });
    const reasons = cause === undefined ? [] : [{ text: t('Not read: {0}.', cause) }];
    return { title, blocks: [{ text: noKnownLinesText() }, ...reasons] };
  }
  const { shown, notes } = await prepareForDisplay(answer, snapshot);
  const style = withoutZoneInTimes(outputStyleFor(mostCommonZone(ensemble), snapshot.nameOf));
  const dateTime = (at: number): string => withAssumedMark(style.dateTime(at), answer.zoneAssumed);
  return {
    title,
    blocks: [
      ...omissionBlocks(shown),
      ...findingBlocks(shown, { ...style, dateTime }),
      ...[...otherNotes(shown), ...notes].map((note) => ({ text: note })),
    ],
  };
}
