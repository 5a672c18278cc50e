import { t } from '#translate';
import type { LogFile } from '../../files/logFile.ts';
import { type Clock, localClock } from '../../log/clock.ts';
import { addTo } from '../../log/lists.ts';
import { ZONE_STEP_MS } from '../../protocol/units.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { nodeNames } from '../nodes/nodeNames.ts';
import { lastEvents, sharedEvents } from './sharedEvents.ts';
import { type OffsetPeriod, writtenZone } from './writtenOffsets.ts';

type FoundZone = Pick<Clock, 'zone' | 'zoneSpan'>;

/** The largest accepted difference between log time and transaction time, if only one event matches. */
const MAX_TRANSACTION_DELAY_MS = 5_000;
/** The largest accepted difference if several events match. */
const MAX_APART_MS = 5 * 60_000;

/**
 * Infers the time zones of logs from their servers' transactions, whose timestamps are UTC. Only assumed time
 * zones are replaced. Rejects with the signal's reason.
 */
export async function withZonesByTransactions(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  control: TaskControl = {},
): Promise<ReadonlyMap<string, Clock>> {
  const transactions = logs.filter(({ dialect }) => dialect.sharedEventReader && dialect.timeBase === 'utc');
  if (transactions.length === 0) return clocks;
  const names = nodeNames(logs);
  const nodeOf = ({ path = '' }: LogFile): string | undefined => names.get(path);
  const transactionsOf = Map.groupBy(transactions, nodeOf);
  const isAssumed = (log: LogFile): boolean =>
    !log.recognition.format.isGeneric &&
    log.dialect.timeBase === 'local' &&
    clocks.get(log.uri)?.zone.assumed === true;
  const zones = new Map<string | undefined, FoundZone>();
  for (const log of logs) {
    if (!isAssumed(log) || !log.dialect.sharedEventReader) continue;
    const zone = await zoneOf(log, transactionsOf.get(nodeOf(log)) ?? [], control);
    if (zone) zones.set(nodeOf(log), zone);
  }
  const updatedClocks = new Map(clocks);
  // A server's other logs are written by the same process.
  for (const log of logs.filter(isAssumed)) {
    const found = zones.get(nodeOf(log));
    const offsetMs = clocks.get(log.uri)?.offsetMs;
    if (found)
      updatedClocks.set(log.uri, {
        ...localClock(found.zone, offsetMs),
        ...found,
        brief: t('from transaction log'),
      });
  }
  return updatedClocks;
}

async function zoneOf(
  log: LogFile,
  transactions: readonly LogFile[],
  control: TaskControl,
): Promise<FoundZone | undefined> {
  const proposedAt = new Map<string, number>();
  for (const transactionLog of transactions)
    for (const [event, { stamp }] of await sharedEvents(transactionLog, control))
      if (!proposedAt.has(event)) proposedAt.set(event, stamp);
  if (proposedAt.size === 0) return undefined;
  const firstEvents = [...(await sharedEvents(log, control))].map(
    ([event, { stamp }]) => [event, stamp] as const,
  );
  const loggedEvents = firstEvents.some(([event]) => proposedAt.has(event))
    ? firstEvents
    : [...(await lastEvents(log))];
  const differences = loggedEvents.flatMap(([event, stamp]) => {
    const proposedStamp = proposedAt.get(event);
    return proposedStamp === undefined ? [] : { at: proposedStamp, ms: stamp - proposedStamp };
  });
  const groups = new Map<number, number[]>();
  for (const { ms } of differences) {
    const quarters = Math.round(ms / ZONE_STEP_MS);
    addTo(groups, quarters, ms - quarters * ZONE_STEP_MS);
  }
  // A server that rejoins logs old transactions late, so the majority of events decides.
  const [best] = [...groups].sort(([, a], [, b]) => b.length - a.length);
  if (!best) return undefined;
  const [quarters, remainders] = best;
  const closestMs = Math.min(...remainders.map(Math.abs));
  if (closestMs > (remainders.length === 1 ? MAX_TRANSACTION_DELAY_MS : MAX_APART_MS)) return undefined;
  const count = remainders.length;
  const reason =
    count === 1
      ? t("from the server's transaction log (1 matching event, {0} ms apart)", closestMs)
      : t(
          "from the server's transaction log ({0} matching events, the closest {1} ms apart)",
          count,
          closestMs,
        );
  const periodsAt = (minutes: number, toleranceMs: number): OffsetPeriod[][] =>
    differences
      .filter(({ ms }) => Math.abs(ms - minutes * 60_000) <= toleranceMs)
      .map(({ at }) => [{ minutes, from: at, to: at }]);
  const usual = periodsAt(quarters * 15, MAX_APART_MS);
  const otherSeason = [-60, 60].flatMap((shift) =>
    periodsAt(quarters * 15 + shift, closestMs + MAX_TRANSACTION_DELAY_MS),
  );
  const found = writtenZone([...usual, ...otherSeason], false) ?? writtenZone(usual, false);
  return found && { zone: { name: found.name, reason, assumed: false }, zoneSpan: found.zoneSpan };
}
