import { t } from '#translate';
import { checkServing } from '../../../advice/restart.ts';
import { periodAt } from '../../../facts/cluster.ts';
import { asEvidence, asTimeMark } from '../../../facts/evidence.ts';
import { votesAfterLoss } from '../../../facts/links/votes.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import { shift } from '../../../log/instant.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { cutOffFromLeader, findTimedOutLink } from './brokenLink.ts';
import { withWayBack } from './linkSteps.ts';
import { findMeasuredLoss } from './measuredLoss.ts';

export const oneWay: Rule = {
  id: 'network/one-way',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'Packets were lost in one direction',
    evidence:
      "A server and its leader timed out waiting for each other. The server's vote then reached the leader, but the leader's reply did not arrive. It is proven if the [traffic](traffic.md) is `delivered` in one direction, and shows missing packets in the other.",
    lookalike: 'A cut in both directions, where the vote does not reach the leader either.',
    fix: "Check the inbound firewall rules of the server's host, the outbound rules of the leader's host, and the route from the leader.",
  },
  async whyDown(outage, cluster) {
    const measured = await findMeasuredLoss('one-way', outage, cluster);
    if (measured) return measured;
    const { server, to } = outage;
    const link = await findTimedOutLink(outage, cluster);
    if (!link) return undefined;
    const { request, reply } = await votesAfterLoss(outage, link.leader);
    if (!request || reply) return undefined;
    const waited = { from: request.at, to: shift(request.at, server.timeoutMs / 2) };
    if (to < waited.to || periodAt(link.leader, waited.to)?.role !== 'leading') return undefined;
    // A log without election messages cannot show that a reply is missing.
    const [waiting] = await messagesOf(server, ['election-waiting'], waited);
    if (!waiting) return undefined;
    const name = serverName(server);
    const leader = serverName(link.leader);
    const finding: OutageFinding = {
      certainty: 'likely',
      servers: [server],
      label: t('One-way partition'),
      verbPhrase: t('was cut off from {0} in one direction', leader),
      verbPhraseForAll: cutOffFromLeader,
      text: t('packets from {0} did not reach {1}', leader, name),
      detail: t('Its vote reached {0}, but no reply came back.', leader),
      fix: (deployment) => [
        t(
          'Find what drops packets from {0} to {1}: the inbound firewall rules of {1}, the outbound rules of {0}, or the route between them.',
          leader,
          name,
        ),
        checkServing(deployment, [server]),
      ],
      evidence: [
        troubleEvidence(link.lost, cluster),
        asTimeMark(request, t('{0} received a vote from {1}', leader, name)),
        asEvidence(waiting, t('{0} got no reply from {1}', name, leader)),
      ],
    };
    return withWayBack(finding, outage, link.leader);
  },
};
