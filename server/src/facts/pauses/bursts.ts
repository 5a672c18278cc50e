// Finds the lines of a process that runs only when its CPU quota is renewed. A timer is as regular, but wakes only
// its own thread.
import type { ExcerptRecord } from '../excerpts/excerptRecords.ts';

/** The records of one burst, in time order. */
type Burst = readonly [ExcerptRecord, ...ExcerptRecord[]];

/** A throttled process gets less time than this at once, and waits for longer. In ms. */
const MAX_BURST_MS = 100;
const MIN_GAP_MS = 250;

/** The usual periods of a cgroup are multiples of this, in ms. */
const CGROUP_PERIOD_MS = 100;
const MAX_PHASE_ERROR_MS = 4;
/** The share by which gaps may differ if something else than a cgroup throttles the process. */
const MAX_GAP_ERROR = 0.02;

const MIN_IN_PHASE = 5;
const MIN_POOLS_IN_PHASE = 3;
const MIN_AT_SAME_GAP = 3;

/** Returns the first records of the longest series of bursts that follow one schedule. Empty if there is none. */
export function findScheduledBursts(records: readonly ExcerptRecord[]): ExcerptRecord[] {
  const series = shortBurstsIn(records.toSorted((a, b) => a.at - b.at));
  const inPhase = series
    .flatMap((bursts) => runsOf(bursts, hasSamePhase))
    .filter(
      (run) => run.length >= MIN_IN_PHASE && countPools(run.map(([first]) => first)) >= MIN_POOLS_IN_PHASE,
    );
  // Equal gaps arise by chance, unless the work of several threads had piled up each time.
  const atSameGap = series
    .flatMap((bursts) => runsOf(bursts, hasSameGap))
    .filter((run) => run.filter((burst) => countPools(burst) > 1).length >= MIN_AT_SAME_GAP);
  const [longest = []] = [...inPhase, ...atSameGap].sort((a, b) => b.length - a.length);
  return longest.map(([first]) => first);
}

/** A role that shuts down waits for a thread or a socket for less than this, in ms. */
const MIN_SECOND_STALL_MS = 2_500;

/**
 * Finds the record that ends a second stall of a process, which had resumed for only a moment. The records begin where
 * it resumed. Once it has begun an election, it may just be waiting.
 */
export function findSecondStall(records: readonly ExcerptRecord[]): ExcerptRecord | undefined {
  const inOrder = records.toSorted((a, b) => a.at - b.at);
  const resumedAt = inOrder[0]?.at ?? NaN;
  const burst = inOrder.filter(({ at }) => at - resumedAt <= MAX_BURST_MS);
  const next = inOrder[burst.length];
  const isElecting = burst.some(({ message }) => message === 'LOOKING');
  return next && !isElecting && next.at - resumedAt >= MIN_SECOND_STALL_MS ? next : undefined;
}

/** Splits the records into series of short bursts. Longer activity ends a series. */
function shortBurstsIn(records: readonly ExcerptRecord[]): Burst[][] {
  const series: Burst[][] = [[]];
  let start = 0;
  for (const [index, last] of records.entries()) {
    if ((records[index + 1]?.at ?? Infinity) - last.at < MIN_GAP_MS) continue;
    const [first = last, ...others] = records.slice(start, index + 1);
    if (last.at - first.at <= MAX_BURST_MS) series.at(-1)?.push([first, ...others]);
    else series.push([]);
    start = index + 1;
  }
  return series;
}

function runsOf(
  bursts: readonly Burst[],
  continues: (starts: readonly number[], at: number) => boolean,
): Burst[][] {
  const runs: Burst[][] = [];
  let starts: number[] = [];
  for (const burst of bursts) {
    const [{ at }] = burst;
    if (starts.length === 0 || !continues(starts, at)) {
      runs.push([]);
      starts = [];
    }
    runs.at(-1)?.push(burst);
    starts.push(at);
  }
  return runs;
}

function hasSamePhase([first = 0]: readonly number[], at: number): boolean {
  const phase = (at - first) % CGROUP_PERIOD_MS;
  return Math.min(phase, CGROUP_PERIOD_MS - phase) <= MAX_PHASE_ERROR_MS;
}

function hasSameGap(starts: readonly number[], at: number): boolean {
  const [first = 0, second = at] = starts;
  const usualMs = second - first;
  return Math.abs(at - (starts.at(-1) ?? first) - usualMs) <= MAX_GAP_ERROR * usualMs;
}

/** The threads of one pool have names that begin alike. */
const countPools = (records: readonly ExcerptRecord[]): number =>
  new Set(records.map(({ fields }) => /^\p{L}*/u.exec(String(fields['thread']))?.[0])).size;
