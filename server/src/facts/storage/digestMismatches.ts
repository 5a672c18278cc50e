import { cached } from '../../log/cached.ts';
import { type Instant, shift } from '../../log/instant.ts';
import { parseZxid } from '../../zookeeper/ids.ts';
import { isServing, periodAt, type Server } from '../cluster.ts';
import { type Message, type Messages, messagesOf } from '../messages/messages.ts';
import { lastPeriod, nextServing } from '../state/roles/periods.ts';
import { positionsOf } from './lostWrites.ts';

/** ZooKeeper reports the count of further mismatches after this time, or as soon as the digests match again. */
const RATE_LIMIT_MS = 15 * 60_000;
/** A transaction is applied within this time after it is reported as out of order. */
const REPLAY_MS = 1_000;

const isCount = ({ fields }: Message): boolean => 'lastZxid' in fields;

/**
 * Finds a server's digest mismatches, without the harmless ones. Those begin with a duplicate transaction
 * while the server loads its data, and end when the digests match again.
 */
export const digestMismatchesOf = cached(async (server: Server): Promise<Messages> => {
  const all = await messagesOf(server, ['digest-mismatch']);
  const harmless = new Set<Message>();
  let series: Message[] = [];
  for (const message of all) {
    if ('firstZxid' in message.fields) series = [];
    series.push(message);
    if (!isCount(message)) continue;
    if (await isFromDuplicates(series[0] ?? message, message)) for (const line of series) harmless.add(line);
    series = [];
  }
  return Object.assign(
    all.filter((message) => !harmless.has(message)),
    all.isSample && { isSample: all.isSample },
  );
});

/**
 * Returns a server's last start, if it has applied new writes since and none of them mismatched. It replays the
 * old mismatches while it loads, and logs their count with the first write that matches.
 */
export async function findCleanStart(server: Server): Promise<Instant | undefined> {
  const start = lastPeriod(server, 'starting', Infinity)?.from;
  const service = start === undefined ? undefined : nextServing(server, start);
  if (start === undefined || !service) return undefined;
  const positions = (await positionsOf(server)).filter(({ line }) => line.at >= start);
  const loaded = positions.find(({ line }) => line.kind === 'vote-proposed');
  if (!loaded) return undefined;
  const mismatches = (await digestMismatchesOf(server)).filter(({ at }) => at >= start);
  if (mismatches.length === 0)
    return positions.some(({ line }) => line.kind === 'transaction-log-created') ? start : undefined;
  const [count, ...later] = mismatches.filter(({ at }) => at > loaded.line.at);
  const lastZxid = count && parseZxid(String(count.fields['lastZxid']), 16);
  return later.length === 0 && lastZxid !== undefined && lastZxid <= loaded.zxid ? start : undefined;
}

async function isFromDuplicates(first: Message, { server, at }: Message): Promise<boolean> {
  const period = periodAt(server, at);
  // A leader or standalone server computes the digests of new writes from its own data, so they always match.
  const isLoaded = period && isServing(period) && (period.servingFrom ?? period.from) < at;
  if (isCount(first) || isLoaded || at - first.at >= RATE_LIMIT_MS) return false;
  const span = { from: shift(first.at, -REPLAY_MS), to: first.at };
  return (await messagesOf(server, ['transaction-log-out-of-order'], span)).length > 0;
}
