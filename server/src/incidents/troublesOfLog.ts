import { type Instant, shift } from '../log/instant.ts';
import { MOST_OF_A_KIND, type Trouble } from '../log/trouble.ts';
import { type FoundHead, searchRecords } from '../passes/searchRecords.ts';
import { forServers } from '../passes/serverFacts.ts';
import { yieldingSource } from '../reading/byteSource.ts';
import { blocksWhere } from '../reading/findBlocks.ts';
import type { Pace } from '../reading/lines.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../workspace/nodes/ensemble.ts';
import { listsBy } from '../workspace/nodes/listsBy.ts';
import { readOnce } from '../workspace/perLog.ts';
import { type DatedTrouble, isServing } from './cluster.ts';

/** What one log says of trouble. */
export interface TroublesOfLog {
  readonly troubles: readonly DatedTrouble[];
  /** Where it tells of too much: from when on only what lies around outages is known. */
  readonly wholeUntil?: Instant;
}

/** Outages around which a log that tells of too much is read once more: the latest. */
export const MOST_REREAD = 100;
/** How far to both sides of their beginnings, in ms. */
const REACH_MS = 60_000;
/** Sessions that expire within this time are one sign, in ms. */
const TOGETHER_MS = 1_000;

/** Reads the signs of trouble in a log; of thousands of a kind the first, and those around outages. Rejects as reading does. */
export async function troublesOfLog(dated: DatedLog, ensemble: Ensemble, pace: Pace): Promise<TroublesOfLog> {
  const { troubles } = await readOnce(dated.log, 'serverEvents', pace);
  const date = (trouble: Trouble): DatedTrouble => dateTrouble(trouble, dated, ensemble);
  const byKind = listsBy(troubles, ({ is }) => is);
  const [cut] = [...byKind.values()]
    .flatMap((some) => some[MOST_OF_A_KIND - 1] ?? [])
    .sort((a, b) => a.line - b.line);
  if (!cut) return { troubles: troubles.map(date) };
  const isNew = ({ is, line, stamp, count }: Trouble): boolean => {
    const last = byKind.get(is)?.at(-1);
    return !last || (line > last.line && (count === undefined || stamp - last.stamp >= TOGETHER_MS));
  };
  const wholeUntil = date(cut).at;
  const moments = outageStarts(ensemble).filter((at) => at + REACH_MS >= wholeUntil);
  const later = await troublesAround(moments.slice(-MOST_REREAD), dated, pace);
  return { troubles: [...troubles, ...later.filter(isNew)].map(date), wholeUntil };
}

/** When any server ceased to serve, in time order. */
const outageStarts = ({ members }: Ensemble): Instant[] =>
  members.flatMap(({ periods }) => periods.filter(isServing).map(({ to }) => to)).sort((a, b) => a - b);

async function troublesAround(
  moments: readonly Instant[],
  { log, clock }: DatedLog,
  pace: Pace,
): Promise<Trouble[]> {
  const { troubles: wanted } = log.dialect;
  if (!wanted || moments.length === 0) return [];
  const fences = await log.fences(pace);
  const spans = moments.map(
    (at) => [clock.toStamp(shift(at, -REACH_MS)), clock.toStamp(shift(at, REACH_MS))] as const,
  );
  const blocks = blocksWhere(fences, (least, greatest) =>
    spans.some(([from, to]) => least <= to && greatest >= from),
  );
  const found: Trouble[] = [];
  for (const { first, last } of runsOf(blocks)) {
    const collector = wanted.reader();
    const from = { byte: fences.offsets[first] ?? 0, line: fences.lines[first] ?? 0 };
    const stretch = { ...wanted, from, to: fences.offsets[last + 1] ?? log.size };
    const visit = (head: FoundHead): void => {
      const isCounted = collector.counts(wanted.texts[head.texts[0] ?? 0] ?? '', () => head.stamp());
      const record = isCounted ? undefined : head.record();
      if (record) collector.take(record);
    };
    await log.read((source) =>
      searchRecords(yieldingSource(source), forServers(log.dialect), stretch, visit, pace),
    );
    found.push(...collector.troubles);
  }
  return found;
}

/** Joins blocks that follow each other. */
function runsOf(blocks: readonly number[]): { first: number; last: number }[] {
  const runs: { first: number; last: number }[] = [];
  for (const block of blocks) {
    const run = runs.at(-1);
    if (run?.last === block - 1) run.last = block;
    else runs.push({ first: block, last: block });
  }
  return runs;
}

const dateTrouble = (
  { is, stamp, line, byteOffset, of, address, ms, count, text }: Trouble,
  { log, clock }: DatedLog,
  { addresses }: Ensemble,
): DatedTrouble => ({
  is,
  at: clock.toInstant(stamp),
  uri: log.uri,
  line,
  byteOffset,
  // A learner that connected before the log begins is told by its address alone.
  of: of ?? (address === undefined ? undefined : addresses.serverAt(address)?.myid),
  ms,
  count,
  text,
});
