// Finds what logs show about the contents of a full heap.
import { blockAt } from '../../files/blockCache.ts';
import { searchLog } from '../../files/searchLog.ts';
import { cachedAsync } from '../../log/cached.ts';
import { type Instant, instant, shift } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import { parseHeaderLine } from '../../reading/records/nearbyHeaders.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { type Cluster, isServing, periodAt, type Server } from '../cluster.ts';
import { lastPeriod, nextPeriod } from '../state/roles/periods.ts';
import { collectedData, instantInData } from '../znodes/collectedData.ts';

/** A number on a line of a log. */
export interface Reading extends LineLocation {
  readonly at: Instant;
  readonly value: number;
}

/** A reading that is further from a full heap says nothing about it. */
const MAX_DISTANCE_MS = 300_000;

/** Returns until when a process may have run on, if `at` is only the last line of its quiet log. */
export async function latestEnd(server: Server, at: Instant, cluster: Cluster): Promise<Instant> {
  const down = nextPeriod(server, 'down', shift(at, -1));
  if (down?.startsAtLastRecord && down.from <= at) return instant(Math.max(at, down.downBy ?? down.to));
  const last = server.periods.at(-1);
  if (last?.role !== 'standalone' || last.to > at) return at;
  return instant(
    Math.max(at, instantInData((await collectedData(cluster))?.state.lastTime ?? 0, cluster.logs)),
  );
}

/**
 * Finds the other server with the least heap in use, in MB, at its next GC. An earlier GC may precede the growth of
 * the data. Never rejects.
 */
export async function leanestPeer(
  server: Server,
  at: Instant,
  { servers }: Cluster,
): Promise<(Reading & { readonly server: Server }) | undefined> {
  const readings: (Reading & { readonly server: Server })[] = [];
  for (const peer of servers.filter(({ node }) => node !== server.node))
    for (const log of peer.gcLogs) {
      // An unreadable log is reported elsewhere.
      const reading = await nextHeapUse(log, at).catch(() => undefined);
      const period = reading && periodAt(peer, reading.at);
      if (!period || period.role === 'standalone' || !isServing(period)) continue;
      // A server that started since may have been given other data.
      const start = lastPeriod(peer, 'starting', reading.at);
      const isSameProcess = !start || start.from < at;
      if (isSameProcess && (period.servingFrom ?? period.from) <= reading.at)
        readings.push({ ...reading, server: peer });
    }
  return readings.sort((a, b) => a.value - b.value)[0];
}

const isDated = ({ log: { dialect } }: DatedLog): boolean =>
  dialect.timeBase === 'local' || dialect.timeBase === 'utc';

async function nextHeapUse(dated: DatedLog, at: Instant): Promise<Reading | undefined> {
  if (!isDated(dated)) return undefined;
  const { log, clock } = dated;
  const from = clock.toStamp(at);
  const to = clock.toStamp(shift(at, MAX_DISTANCE_MS));
  for (const index of blocksWhere(await log.timeIndex(), (min, max) => min <= to && max >= from))
    for (const { line, stamp, kind, detail, fields } of (await blockAt(log, index)).gcRecords()) {
      const { afterKb } = fields;
      if (stamp >= from && stamp <= to && kind === 'pause' && !detail && typeof afterKb === 'number')
        return { uri: log.uri, line, at: clock.toInstant(stamp), value: Math.ceil(afterKb / 1024) };
    }
  return undefined;
}

/** The metric of `mntr`, as monitoring scripts log it. */
const WATCH_COUNT = /\b(?:zk_)?watch_count"?[\s=:]{1,3}(\d{1,12})\b/;

const watchCountsIn = cachedAsync(async ({ log, clock }: DatedLog): Promise<Reading[]> => {
  const readings: Reading[] = [];
  await searchLog(log, [Buffer.from('watch_count')], (lines) => {
    for (const { bytes, offset, line } of lines) {
      const count = WATCH_COUNT.exec(Buffer.from(bytes ?? []).toString())?.[1];
      const record = bytes && count && parseHeaderLine(bytes, log.dialect, offset, line);
      if (record)
        readings.push({ uri: log.uri, line, at: clock.toInstant(record.stamp), value: Number(count) });
    }
  }).catch(() => undefined);
  return readings;
});

/** Finds the latest rise of the watches in the logs of a server's host, which lasted until `at`. Never rejects. */
export async function watchGrowth(
  server: Server,
  at: Instant,
  { otherLogs = [] }: Cluster,
): Promise<{ readonly first: Reading; readonly last: Reading } | undefined> {
  const start = lastPeriod(server, 'starting', shift(at, -1));
  const logs = otherLogs.filter((log) => log.node === server.node && isDated(log));
  const readings = (await Promise.all(logs.map((log) => watchCountsIn(log))))
    .flat()
    .filter((reading) => (!start || start.from <= reading.at) && reading.at <= at)
    .sort((a, b) => a.at - b.at);
  // The counts in a log that has those of several servers fall again and again.
  const fall = readings.findLastIndex(({ value }, index) => value < 0.9 * (readings[index - 1]?.value ?? 0));
  const rise = readings.slice(Math.max(0, fall));
  const first = rise.findLast(({ value }) => value <= (rise[0]?.value ?? 0));
  const last = rise.at(-1);
  if (!first || !last || at - last.at > MAX_DISTANCE_MS) return undefined;
  const isSteady = fall < 0 || rise.filter(({ value }) => value > first.value).length >= 3;
  return isSteady && last.value > 2 * first.value ? { first, last } : undefined;
}
