import { t } from '#translate';
import { capturePackets } from '../../../advice/collect.ts';
import { type Cluster, periodAt, type Server, troublesBetween } from '../../../facts/cluster.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import type { TroubleMessage } from '../../../facts/messages/troubleMessage.ts';
import { serverName } from '../../../facts/names.ts';
import { atOnceMs } from '../../../facts/pauses/inferredFreezes.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { shift } from '../../../log/instant.ts';
import type { Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { lostContactWithLeader, mayBeNetwork } from './brokenLink.ts';
import { pingMeasuredSize } from './linkSteps.ts';

/** A running server logs a closed connection within this time of the other end closing it, in ms. */
const LOG_CLOSE_MS = 500;

export const stalledDirection: Rule = {
  id: 'network/stalled-direction',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'Data stopped arriving in one direction',
    evidence:
      'One end times out, and the other logs the closed connection at that moment. So both were running, and packets still passed the other way. That is typical of an MTU black hole, but a one-way filter or a blocked sending thread looks the same.',
    fix: 'Ping with large packets that must not be fragmented. If they pass, a [capture](#collect-evidence) on both hosts shows whether the data is sent and lost, or never sent.',
  },
  async whyDown(outage, cluster) {
    const stall = stallOf(outage, cluster);
    if (!stall || !(await mayBeNetwork(outage, cluster))) return undefined;
    const { sender, receiver, timeout, closed } = stall;
    const from = serverName(sender);
    const to = serverName(receiver);
    const ping = await pingMeasuredSize(sender, receiver, outage, cluster);
    return {
      certainty: 'possible',
      servers: [outage.server],
      guess: {
        suspects: t(
          'lost packets from {0} to {1} (MTU or a one-way filter), or a blocked sending thread',
          from,
          to,
        ),
      },
      label: t('Timeout'),
      verbPhrase: t('dropped out after no data from {0} reached {1}', from, to),
      verbPhraseForAll: lostContactWithLeader,
      detail: t('Both were running: {0} timed out, and {1} noticed that at once.', to, from),
      fix: (deployment) => [ping, capturePackets(deployment, [sender, receiver])],
      evidence: [troubleEvidence(timeout, cluster), troubleEvidence(closed, cluster)],
    };
  },
};

interface Stall {
  readonly sender: Server;
  readonly receiver: Server;
  readonly timeout: TroubleMessage;
  readonly closed: TroubleMessage;
}

function stallOf(outage: ServerOutage, cluster: Cluster): Stall | undefined {
  const { server } = outage;
  const { leader, lost, leaderTimeout } = leaderLinkOf(outage, cluster);
  if (!leader || !lost) return undefined;
  // A leader that loses several learners at once may be stuck itself.
  const around = { from: shift(lost.at, -leader.timeoutMs), to: shift(lost.at, 4 * leader.pingMs) };
  const learnerErrors = troublesBetween(leader, around).filter(({ category }) =>
    category.startsWith('learner-'),
  );
  if (
    periodAt(leader, shift(lost.at, -LOG_CLOSE_MS))?.role !== 'leading' ||
    learnerErrors.some(({ learnerId }) => learnerId !== server.myid)
  )
    return undefined;
  const isAtOnce = (timeout: TroubleMessage, closed: TroubleMessage): boolean =>
    closed.category.endsWith('-hung-up') &&
    timeout.at - closed.at <= LOG_CLOSE_MS &&
    closed.at - timeout.at <= atOnceMs(server, lost.at);
  // A follower that leaves a write unacknowledged may only be waiting for its disk.
  if (leaderTimeout)
    return !leaderTimeout.lacksAck && isAtOnce(leaderTimeout, lost)
      ? { sender: server, receiver: leader, timeout: leaderTimeout, closed: lost }
      : undefined;
  const hasMissedPings = lost.category === 'leader-silence' && server.timeoutMs > 2 * leader.pingMs;
  const closed = hasMissedPings ? learnerErrors.find((loss) => isAtOnce(lost, loss)) : undefined;
  return closed && { sender: leader, receiver: server, timeout: lost, closed };
}
