// What it means that a server refuses a client which has seen a newer zxid.
import { isBelow } from '../../log/compareKnown.ts';
import { type DecodedZxid, readZxid } from '../../zookeeper/ids.ts';
import { periodAt } from '../cluster.ts';
import type { Message } from '../messages/messages.ts';

/** A lagging follower catches up within this time, or the client moves to another server. */
export const LAG_MS = 10_000;
const MIN_REFUSALS = 3;
/** The number of transactions by which a follower may lag. */
const MAX_LAG_TRANSACTIONS = 1_000;
/** A healthy follower is empty only during the very first writes of an ensemble. */
const MAX_FIRST_TRANSACTIONS = 10;

/**
 * `new-epoch`: a leader reports the start of its epoch as its zxid, and its followers keep their older one until
 * the first write. `lag`: a follower may not have applied the latest writes yet. `missing-data`: neither fits.
 */
export type RefusalReason = 'new-epoch' | 'lag' | 'missing-data';

const zxidIn = ({ fields }: Message, name: string): DecodedZxid => readZxid(BigInt(fields[name] ?? 0));

export const clientZxidOf = (refusal: Message): DecodedZxid => zxidIn(refusal, 'clientZxid');

const serverZxidOf = (refusal: Message): DecodedZxid => zxidIn(refusal, 'lastZxid');

/** Whether the refusals of one client, in time order, last longer than the usual lag. */
export const outlastsLag = (refusals: readonly Message[]): boolean =>
  refusals.length >= MIN_REFUSALS && (refusals.at(-1)?.at ?? 0) - (refusals[0]?.at ?? 0) > LAG_MS;

/** Whether a standalone server wrote the client's zxid, or refused it. Only such a server has the epoch 0. */
export const isOfStandalone = (refusal: Message): boolean =>
  clientZxidOf(refusal).epoch === 0 || periodAt(refusal.server, refusal.at)?.role === 'standalone';

/** Whether the server had joined the epoch of the client's zxid. */
export const isInClientsEpoch = (refusal: Message): boolean =>
  periodAt(refusal.server, refusal.at)?.epoch === clientZxidOf(refusal).epoch;

/** Whether a refusal is no more than a follower's usual lag within an epoch. */
export function isUsualLag(refusal: Message): boolean {
  const client = clientZxidOf(refusal);
  const server = serverZxidOf(refusal);
  const isClose = client.epoch === server.epoch && client.counter - server.counter <= MAX_LAG_TRANSACTIONS;
  return isClose && !isOfStandalone(refusal);
}

/** Finds the most harmless reason that fits all refusals of one zxid, which are in time order. */
export function reasonForRefusals(refusals: readonly Message[]): RefusalReason {
  const [first] = refusals;
  if (!first || refusals.some(isOfStandalone)) return 'missing-data';
  const isLasting = outlastsLag(refusals);
  if (isLasting && servesOlderEpoch(refusals)) return 'missing-data';
  if (clientZxidOf(first).counter === 0) return 'new-epoch';
  // One follower lags, and not several alike. No leader lags in its own epoch.
  const isOfOneFollower = refusals.every(
    ({ server, at }) => server === first.server && periodAt(server, at)?.role !== 'leading',
  );
  if (isLasting && !isOfOneFollower) return 'missing-data';
  return refusals.every((refusal) => fitsLag(refusal, isLasting)) ? 'lag' : 'missing-data';
}

/** Whether a server worked in an older epoch than the client's. Its role shows that, or a write between two refusals. */
function servesOlderEpoch(refusals: readonly Message[]): boolean {
  const firstZxids = new Map<Message['server'], string>();
  return refusals.some((refusal) => {
    const { server, at } = refusal;
    const { epoch } = clientZxidOf(refusal);
    const own = serverZxidOf(refusal);
    const firstZxid = firstZxids.get(server) ?? own.zxid;
    firstZxids.set(server, firstZxid);
    const hasWritten = own.zxid !== firstZxid && own.epoch < epoch;
    return hasWritten || isBelow(periodAt(server, at)?.epoch, epoch);
  });
}

/** A follower that lags by the first writes of an epoch still has a zxid of the one before. */
function fitsLag(refusal: Message, isLasting: boolean): boolean {
  const client = clientZxidOf(refusal);
  const server = serverZxidOf(refusal);
  if (client.epoch === server.epoch) return true;
  const isNextEpoch = client.epoch === server.epoch + 1 || isInClientsEpoch(refusal);
  const maxLag = server.zxid === '0x0' ? MAX_FIRST_TRANSACTIONS : MAX_LAG_TRANSACTIONS;
  return isNextEpoch && client.counter <= maxLag && !isLasting;
}
