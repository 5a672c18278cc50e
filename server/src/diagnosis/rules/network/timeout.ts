import { t } from '#translate';
import { capturePackets, enablePauseMonitor } from '../../../advice/collect.ts';
import { findSides } from '../../../facts/links/sides.ts';
import { votesAfterLoss } from '../../../facts/links/votes.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { cutOffFromLeader, findTimedOutLink, lostContactWithLeader } from './brokenLink.ts';
import { withWayBack } from './linkSteps.ts';
import { findMeasuredLoss } from './measuredLoss.ts';

/** A leader answers a vote at once. A later answer may only show that the network was back, in ms. */
const REPLY_MS = 2_000;

export const networkTimeout: Rule = {
  id: 'network/timeout',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'A server was cut off from its leader',
    evidence:
      'Both kept running, and both timed out waiting for each other. If only the leader timed out, and the server found the connection closed later, it may as well have been frozen. It is proven if the [traffic](traffic.md) shows missing packets, but not whether they were lost or delayed.',
    lookalike:
      'A freeze of either server. The frozen one does not time out by itself, and finds the connection closed when it resumes.',
    fix: 'Check firewalls and the network between the two hosts. A [capture](#collect-evidence) of the quorum ports shows which packets are lost.',
  },
  async whyDown(outage, cluster) {
    const measured = await findMeasuredLoss('lost-or-late', outage, cluster);
    if (measured) return measured;
    const link = await findTimedOutLink(outage, cluster);
    if (!link) return undefined;
    const name = serverName(outage.server);
    const leader = serverName(link.leader);
    const { reply } = await votesAfterLoss(outage, link.leader);
    const isQuorumPortOnly =
      reply !== undefined &&
      reply.at - link.lost.at < REPLY_MS &&
      (await messagesOf(outage.server, ['leader-unreachable'], outage)).length > 0;
    if (link.lost.category !== 'leader-silence' && !isQuorumPortOnly)
      return {
        certainty: 'possible',
        servers: [outage.server],
        guess: { suspects: t('a network fault, or a freeze of {0}', name) },
        label: t('Timeout'),
        verbPhrase: t('lost contact with {0} (only the leader timed out)', leader),
        verbPhraseForAll: lostContactWithLeader,
        text: t('{0} timed out waiting for {1}', leader, name),
        fix: (deployment) => [
          t('Check the network between {0} and {1}, and the host of {0} for a freeze.', name, leader),
          enablePauseMonitor(deployment, [outage.server]),
          capturePackets(deployment, [outage.server, link.leader]),
        ],
        evidence: [troubleEvidence(link.lost, cluster)],
      };
    const finding: OutageFinding = {
      certainty: 'likely',
      servers: [outage.server],
      label: t('Network timeout'),
      verbPhrase: isQuorumPortOnly
        ? t('was cut off from the quorum port of {0} (votes still passed)', leader)
        : t('was cut off from {0} (both sides timed out)', leader),
      verbPhraseForAll: cutOffFromLeader,
      sides: await findSides(outage, cluster),
      text: t('{0} and {1} timed out waiting for each other', name, leader),
      fix: (deployment) => [
        t('Check firewalls and the network between {0} and {1}.', name, leader),
        capturePackets(deployment, [outage.server, link.leader]),
      ],
      evidence: [troubleEvidence(link.lost, cluster)],
    };
    return withWayBack(finding, outage, link.leader);
  },
};
