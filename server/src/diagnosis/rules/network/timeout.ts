import { t } from '@vscode/l10n';
import { capturePackets, enablePauseMonitor } from '../../../advice/collect.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { votesAfterLoss } from '../../../facts/links/votes.ts';
import { timedOutAtBothEnds } from '../../../facts/links/warnLogs.ts';
import { messagesOf } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/outages/outages.ts';
import type { Finding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { cutOffFromLeader, keptRunning, findTimedOutLink } from './brokenLink.ts';

/** A leader answers a vote at once. A later answer may only show that the network was back, in ms. */
const REPLY_MS = 2_000;

export const networkTimeout: Rule = {
  id: 'network/timeout',
  kind: 'network',
  doc: {
    title: 'A server was cut off from its leader',
    evidence:
      'Both kept running, and both timed out waiting for each other. If only the leader timed out, and the server found the connection closed later, it may as well have been frozen.',
    lookalike:
      'A freeze of either server. The frozen one does not time out by itself, and finds the connection closed when it resumes.',
    fix: 'Check firewalls and the network between the two hosts. A [capture](#collect-evidence) of the quorum ports shows which packets are lost.',
  },
  async whyDown(outage, cluster) {
    const link = await findTimedOutLink(outage, cluster);
    if (!link) return findTimeoutInWarnLogs(outage, cluster);
    const [name, leader] = [serverName(outage.server), serverName(link.leader)];
    const { reply } = await votesAfterLoss(outage, link.leader);
    const isQuorumPortOnly =
      reply !== undefined &&
      reply.at - link.lost.at < REPLY_MS &&
      (await messagesOf(outage.server, ['leader-unreachable'], outage)).length > 0;
    if (link.lost.category !== 'leader-silence' && !isQuorumPortOnly)
      return {
        certainty: 'possible',
        servers: [outage.server],
        label: t('Network timeout or freeze'),
        verbPhrase: t('was cut off from {0}, or frozen (only the leader timed out)', leader),
        verbPhraseForAll: cutOffFromLeader,
        text: t('{0} timed out waiting for {1}', leader, name),
        fix: (deployment) => [
          t('Check the network between {0} and {1}, and the host of {0} for a freeze.', name, leader),
          enablePauseMonitor(deployment, [outage.server]),
          capturePackets(deployment, [outage.server, link.leader]),
        ],
        evidence: [troubleEvidence(link.lost, cluster)],
      };
    return {
      ...bothTimedOut(outage.server, link.leader),
      ...(isQuorumPortOnly && {
        verbPhrase: t('was cut off from the quorum port of {0} (votes still passed)', leader),
      }),
      evidence: [troubleEvidence(link.lost, cluster)],
    };
  },
};

/**
 * Finds a timeout on both leader and learner in logs that have only warnings and errors. Finds nothing if
 * several learners timed out, because the leader may then be at fault.
 */
async function findTimeoutInWarnLogs(outage: ServerOutage, cluster: Cluster): Promise<Finding | undefined> {
  const { server, lostRole, dropout } = outage;
  const leaderNode = dropout?.simultaneous[0]?.leaderLines[0]?.node;
  const leader = cluster.servers.find(({ node }) => node === leaderNode);
  if (!leader || dropout?.isOneOfSeveral || lostRole.role === 'leading') return undefined;
  const wasCutOff = (await timedOutAtBothEnds(outage, cluster)) && (await keptRunning(outage, cluster));
  return wasCutOff ? bothTimedOut(server, leader) : undefined;
}

function bothTimedOut(server: Server, leader: Server): Finding {
  const [name, leaderName] = [serverName(server), serverName(leader)];
  return {
    certainty: 'likely',
    servers: [server],
    label: t('Network timeout'),
    verbPhrase: t('was cut off from {0} (both sides timed out)', leaderName),
    verbPhraseForAll: cutOffFromLeader,
    text: t('{0} and {1} timed out waiting for each other', name, leaderName),
    fix: (deployment) => [
      t('Check firewalls and the network between {0} and {1}.', name, leaderName),
      capturePackets(deployment, [server, leader]),
    ],
    evidence: [],
  };
}
