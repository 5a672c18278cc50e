import type { LogFile } from '../../../files/logFile.ts';
import { alreadyRead, readOnce } from '../../../files/passResults.ts';
import type { MessageTrace } from '../../../log/message.ts';
import { truncationOf, rowsOf, type TableRow } from '../../../passes/scanTable.ts';
import { searchMessages } from '../../../passes/searchMessages.ts';
import { isReadInFull } from '../../../passes/serverFacts.ts';
import { lineAfter } from '../../../reading/records/nearbyHeaders.ts';
import type { TaskControl } from '../../../reading/yielder.ts';
import type { LogFacts } from '../../nodes/logFacts.ts';

interface ByteRange {
  readonly from: number;
  readonly to: number;
  /** Set if it is the end of a long group, whose middle is not read. */
  readonly followsGap?: true;
}

/** How many groups of role changes are sampled at each end of a log. */
const MAX_GROUPS = 8;
/** Role changes that are more than this many bytes apart belong to different groups. */
const GAP_BYTES = 64 << 10;
/** The bytes that are read before and after a group. */
const MARGIN_BYTES = GAP_BYTES / 2;
/** Of a long group, only this many bytes at each end are read. */
const END_BYTES = 256 << 10;

/**
 * Finds the lines about messages that servers sent each other, from which clock skew is measured. It returns
 * all of them if the log's scan table is complete, otherwise those around the first and last role changes.
 * The results have no line numbers. Rejects with the signal's reason or an I/O error.
 */
export async function sampledTraces(
  log: LogFile,
  facts: LogFacts | undefined,
  control: TaskControl,
): Promise<MessageTrace[]> {
  const { dialect } = log;
  const { messages, catalogue } = dialect;
  const texts = messages && catalogue?.textsOf(messages.kinds);
  if (!messages || !texts) return [];
  const tracesOf = (rows: readonly TableRow[]): MessageTrace[] => {
    const collector = messages.createCollector();
    for (const row of rows) collector.add(row);
    return collector.traces.map((trace) => ({ ...trace, line: NaN }));
  };
  const table = (
    isReadInFull(log.size) ? await readOnce(log, 'scanLog', control) : alreadyRead(log, 'scanLog')
  )?.table;
  if (table && !truncationOf(table, messages.kinds)) return tracesOf(rowsOf(table, messages.kinds));
  const offsets = (facts?.roleChanges ?? []).flatMap(({ change, location }) =>
    change.kind === 'syncs' || change.kind === 'shows' ? [] : location.byteOffset,
  );
  return log.read(async (source) => {
    const traces: MessageTrace[][] = [];
    for (const { from, to, followsGap } of rangesAround(offsets, source.size)) {
      const range = { from: from === 0 ? 0 : await lineAfter(source, from), to, line: 0 };
      const found = tracesOf(rowsOf((await searchMessages(source, dialect, texts, range, control)).table));
      // A server that keeps retrying may have sent the same message in the gap, and its peers logged that one.
      traces.push(followsGap ? found.filter(({ side }) => side !== 'cause') : found);
    }
    return traces.flat();
  });
}

/** Returns the byte ranges around the first and last groups of `offsets`, which must be sorted. */
function rangesAround(offsets: readonly number[], size: number): ByteRange[] {
  const groups: { from: number; to: number }[] = [];
  for (const offset of offsets) {
    const last = groups.at(-1);
    if (last && offset - last.to <= GAP_BYTES) last.to = offset;
    else groups.push({ from: offset, to: offset });
  }
  groups.splice(MAX_GROUPS, Math.max(0, groups.length - 2 * MAX_GROUPS));
  return groups.flatMap((group) => {
    const from = Math.max(0, group.from - MARGIN_BYTES);
    const to = Math.min(size, group.to + MARGIN_BYTES);
    if (to - from <= 2 * END_BYTES) return { from, to };
    return [
      { from, to: from + END_BYTES },
      { from: to - END_BYTES, to, followsGap: true },
    ];
  });
}
