import { readOnce } from '../../files/passResults.ts';
import { searchBlocks } from '../../files/searchBlocks.ts';
import { type Instant, shift } from '../../log/instant.ts';
import { truncationOf, type ScanTable, rowsOf, type TableRow } from '../../passes/scanTable.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { isServing } from '../cluster.ts';
import { withoutPortProbes } from '../links/portProbes.ts';
import type { Omissions } from '../omissions.ts';
import { messageOf } from './logMessage.ts';
import { samplingNote, spanBefore } from './scannedRows.ts';
import { findTroubles, TROUBLE_KINDS, type TroubleMessage } from './troubleMessage.ts';

/**
 * If the scan kept only a sample of the messages, the log is searched again around this many of the latest
 * outages.
 */
const MAX_OUTAGES = 100;
/** How far that search reaches on each side of an outage's start, in ms. */
const REACH_MS = 60_000;

/** Finds the messages of one log that report trouble, in file order. Rejects with the signal's reason or an I/O error. */
export async function readTroubles(
  datedLog: DatedLog,
  ensemble: Ensemble,
  omissions: Omissions,
  control: TaskControl,
): Promise<readonly TroubleMessage[]> {
  const { table } = await readOnce(datedLog.log, 'scanLog', control);
  const truncation = truncationOf(table, TROUBLE_KINDS);
  let rows = rowsOf(table, TROUBLE_KINDS);
  if (truncation) {
    const sampledSpan = spanBefore(truncation, datedLog);
    omissions.add(samplingNote(), sampledSpan);
    const moments = outageStarts(ensemble)
      .filter((at) => at + REACH_MS >= sampledSpan.from && at - REACH_MS <= sampledSpan.to)
      .slice(-MAX_OUTAGES);
    rows = [...rows, ...(await rowsAround(moments, datedLog, table, control))]
      .sort((a, b) => a.byteOffset - b.byteOffset)
      .filter((row, index, all) => row.byteOffset !== all[index - 1]?.byteOffset);
  }
  const troubles = withoutPortProbes(findTroubles(rows.map((row) => messageOf(row, datedLog))), ensemble);
  // A learner that connected before the log begins is identified by its address alone.
  return troubles.map((trouble) =>
    trouble.learnerId !== undefined || trouble.address === undefined
      ? trouble
      : { ...trouble, learnerId: ensemble.addresses.serverAt(trouble.address)?.myid },
  );
}

/** The times at which any server stopped serving, in order. */
const outageStarts = ({ members }: Ensemble): Instant[] =>
  members.flatMap(({ periods }) => periods.filter(isServing).map(({ to }) => to)).sort((a, b) => a - b);

/** Searches the log around `moments` for the messages that the scan dropped because of its limit. */
async function rowsAround(
  moments: readonly Instant[],
  { log, clock }: DatedLog,
  table: ScanTable,
  control: TaskControl,
): Promise<TableRow[]> {
  const truncationByte = (kind = ''): number => table.get(kind)?.truncation?.byte ?? 0;
  const kinds = TROUBLE_KINDS.filter((kind) => truncationByte(kind) > 0);
  const texts = log.dialect.catalogue?.textsOf(kinds);
  if (!texts || moments.length === 0) return [];
  const spans = moments.map((at) => [-REACH_MS, REACH_MS].map((ms) => clock.toStamp(shift(at, ms))));
  const blocks = blocksWhere(await log.timeIndex(control), (min, max) =>
    spans.some(([from = 0, to = 0]) => min <= to && max >= from),
  );
  return (await searchBlocks(log, blocks, texts, control))
    .flatMap((blockTable) => rowsOf(blockTable, kinds))
    .filter(({ kind, byteOffset }) => byteOffset < truncationByte(kind));
}
