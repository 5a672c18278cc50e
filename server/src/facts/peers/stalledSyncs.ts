import { cached } from '../../log/cached.ts';
import { shift } from '../../log/instant.ts';
import { type Cluster, isServing, periodAt } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { joinLogOf, filterByKind, peerIdOf, fullText } from './joinLog.ts';

/** An attempt in which the leader sent its data, and the learner timed out because nothing more arrived. */
export interface StalledSync {
  /** The leader's line about sending a diff or snapshot. */
  readonly sent: Message;
  /** The learner's line about its timeout. */
  readonly timedOut: Message;
}

/** A leader begins to send within this time after a learner has connected, in ms. */
const SENDING_MS = 2_000;

/**
 * Finds the stalled syncs of an outage. A slow sync does not count: its data keeps arriving, so only the
 * leader times out.
 */
export const stalledSyncs = cached(async (outage: ServerOutage, cluster: Cluster): Promise<StalledSync[]> => {
  const { own, others } = await joinLogOf(outage, cluster);
  const connects = filterByKind(others, 'learner-connected').filter(
    (line) => peerIdOf(line) === outage.server.myid,
  );
  const steps = filterByKind(own, 'epoch-accepted', 'learner-lost-leader');
  const stalled: StalledSync[] = [];
  for (const { server: leader, at } of connects) {
    const end = steps.find((step) => step.at > at + SENDING_MS || (step.at >= at && isAccepted(step)));
    if (!end || !fullText(end).includes('Read timed out')) continue;
    if (connects.some((next) => next.at > at && next.at < end.at - SENDING_MS)) continue;
    // A leader without a quorum makes its learners wait too.
    const period = periodAt(leader, at);
    if (!period || !isServing(period) || (period.servingFrom ?? at) > at || period.to < end.at - SENDING_MS)
      continue;
    const span = { from: at, to: shift(at, SENDING_MS) };
    const [sent] = await messagesOf(leader, ['sending-diff', 'sending-snapshot'], span);
    if (sent) stalled.push({ sent, timedOut: end });
  }
  return stalled;
});

const isAccepted = ({ kind }: Message): boolean => kind === 'epoch-accepted';
