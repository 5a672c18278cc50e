import { blockAt } from '../../files/blockCache.ts';
import { cached } from '../../log/cached.ts';
import { type Instant, instant, type Interval, shift } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { BANNER_MS } from '../../log/tolerances.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { isProperty } from '../../zookeeper/environment.ts';
import type { Server } from '../cluster.ts';
import { ALL_TIME, messagesOf } from '../messages/messages.ts';
import { NEAR_MS } from '../state/outages/failures.ts';
import type { ServerOutage } from '../state/outages/outages.ts';

/** A run of consecutive full GCs that left the heap full. The location is that of the last one. */
export interface FullHeap extends Interval, LineLocation {
  readonly count: number;
  /** True if the run began before the part of the log that was read. */
  readonly beganEarlier: boolean;
  readonly usedMb: number;
  readonly capacityMb: number;
}

/**
 * The heap is full if this share is still used after a full GC. A JVM that can grow its heap leaves more
 * free.
 */
const FULL_SHARE = 0.9;
/**
 * The share that counts as full if a full GC frees almost nothing. It is lower because the parallel collector
 * never fills its survivor spaces.
 */
const STUCK_SHARE = 0.8;
const MIN_COUNT = 3;
const FULL_GC = ['Full GC', 'Pause Full'];
/** How many blocks are read, counted from the end. */
const MAX_BLOCKS = 4;

/** Finds the full GCs that show a full heap at the start of an outage. */
export const findFullHeap = cached(async (outage: ServerOutage): Promise<FullHeap | undefined> => {
  const { server, nextRole, from, to } = outage;
  const until = nextRole.role === 'down' ? nextRole.to : Math.min(to, from + NEAR_MS);
  const heaps = await fullHeapsOf(server, instant(until));
  return heaps.find((heap) => heap.to >= from - server.timeoutMs - NEAR_MS);
});

/** Finds, in each GC log of a server, the full GCs that left the heap full at `until` or at the log's end. */
export async function fullHeapsOf({ gcLogs }: Server, until?: Instant): Promise<FullHeap[]> {
  const datedGcLogs = gcLogs.filter(
    ({ log }) => log.dialect.timeBase === 'local' || log.dialect.timeBase === 'utc',
  );
  // An unreadable log is reported elsewhere.
  const heaps = await Promise.all(datedGcLogs.map((log) => fullHeapIn(log, until).catch(() => undefined)));
  return heaps.filter((heap) => heap !== undefined);
}

async function fullHeapIn({ log, clock }: DatedLog, until?: Instant): Promise<FullHeap | undefined> {
  const timeIndex = await log.timeIndex();
  const end = until === undefined ? Infinity : clock.toStamp(until);
  const run: LogRecord[] = [];
  const all = blocksWhere(timeIndex, (min) => min <= end);
  const indexes = all.slice(-MAX_BLOCKS);
  let beganEarlier = all.length > MAX_BLOCKS;
  const blocks = await mapConcurrently(indexes, 1, (index) => blockAt(log, index));
  // Most GC logs have no full GC, and need not be parsed.
  if (!blocks.some((block) => FULL_GC.some((text) => block.includes(text)))) return undefined;
  for (const block of blocks.reverse()) {
    const collections = block
      .gcRecords()
      .filter(({ stamp, fields }) => stamp <= end && fields['capacityKb'] !== undefined);
    const lastFreed = collections.findLastIndex((record) => !leavesFull(record));
    run.unshift(...collections.slice(lastFreed + 1).filter(({ fields }) => fields['full'] === true));
    if (lastFreed < 0) continue;
    beganEarlier = false;
    break;
  }
  const first = run[0];
  const last = run.at(-1);
  if (!first || !last || run.length < MIN_COUNT) return undefined;
  return {
    uri: log.uri,
    line: last.line,
    from: clock.toInstant(first.stamp),
    to: clock.toInstant(last.stamp),
    count: run.length,
    beganEarlier,
    usedMb: Math.round(Number(last.fields['afterKb']) / 1024),
    capacityMb: Math.round(Number(last.fields['capacityKb']) / 1024),
  };
}

function leavesFull({ fields }: LogRecord): boolean {
  const [before, after, capacity] = ['beforeKb', 'afterKb', 'capacityKb'].map((name) =>
    Number(fields[name]),
  ) as [number, number, number];
  return after >= capacity * (after >= 0.98 * before ? STUCK_SHARE : FULL_SHARE);
}

/**
 * Finds the maximum heap size that a server logged at its last start before a moment, in MB. Version 3.4 does
 * not log it.
 */
export async function maxHeapMb(server: Server, before: Instant | undefined): Promise<number | undefined> {
  const starts = server.periods.filter(({ role }) => role === 'starting');
  const isEarlyEnough = (at: number): boolean => before === undefined || at <= before;
  const start = starts.findLast(({ from }) => isEarlyEnough(from)) ?? starts[0];
  // A log may begin in the middle of a start.
  const from = (start ?? server.periods[0])?.from;
  const banner = from === undefined ? ALL_TIME : { from, to: shift(from, BANNER_MS) };
  const sizes = (await messagesOf(server, ['environment'], banner)).filter(({ fields }) =>
    isProperty(fields['property'], 'maxHeap'),
  );
  const size = sizes.findLast(({ at }) => isEarlyEnough(at)) ?? sizes[0];
  return parseInt(String(size?.fields['value']), 10) || undefined;
}
