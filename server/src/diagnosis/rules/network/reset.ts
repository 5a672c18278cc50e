import { t } from '#translate';
import { capturePackets } from '../../../advice/collect.ts';
import { checkDuplicateAddress } from '../../../advice/inspect.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { earlierResetOf } from '../../../facts/links/traffic/lostLink.ts';
import type { Direction } from '../../../facts/links/traffic/traffic.ts';
import { type LogMessage, loggedText } from '../../../facts/messages/logMessage.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { failedWith } from '../../../facts/messages/stackTrace.ts';
import type { TroubleMessage } from '../../../facts/messages/troubleMessage.ts';
import { serverName } from '../../../facts/names.ts';
import { filterByKind, filterByPattern } from '../../../facts/peers/joinLog.ts';
import { NEAR_MS } from '../../../facts/state/outages/failures.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { shift } from '../../../log/instant.ts';
import { only } from '../../../log/lists.ts';
import type { LineLocation } from '../../../protocol/incidents.ts';
import { NETWORK_FAILURES } from '../../../zookeeper/exceptions/networkFailures.ts';
import { withEnglishErrors } from '../../../zookeeper/exceptions/systemErrors.ts';
import type { OutageFinding, Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';
import { findMeasuredLink, keptRunning, lostContactWithLeader, type MeasuredLink } from './brokenLink.ts';
import { withWayBack } from './linkSteps.ts';

/** Whether the host's own kernel closed the connection, as it does for `ss --kill` or a network agent. */
const wasAborted = (message: LogMessage): boolean =>
  /connection abort|connection was aborted/.test(withEnglishErrors(loggedText(message)));

const { reset: resetByPeer, brokenPipe, closed, closedLocally } = NETWORK_FAILURES;

const wasReset = (message: LogMessage): boolean => failedWith(message, resetByPeer, brokenPipe);

/** Only one thread sees a reset. The others find the socket closed within this time, in ms. */
const SAME_RESET_MS = 100;

/** Finds where a learner logged a reset of the connection that it lost, in the reading thread or in one that was writing. */
async function findResetLine(lost: TroubleMessage, server: Server): Promise<LineLocation | undefined> {
  if (wasReset(lost)) return lost;
  if (!failedWith(lost, closed, closedLocally)) return undefined;
  const span = { from: shift(lost.at, -SAME_RESET_MS), to: shift(lost.at, SAME_RESET_MS) };
  const writes = filterByPattern(
    await messagesOf(server, 'warnings', span),
    /during packet send|from thread : Follower/,
  );
  return writes.find((write) => failedWith(write, resetByPeer));
}

/**
 * Finds the reset that a leader got while it wrote to a learner. Its reading thread then logs no error. The line has
 * the learner's address only up to 3.6, so it must be the only one of its time.
 */
async function findFailedWrite(lost: TroubleMessage, leader: Server): Promise<Message | undefined> {
  const span = { from: shift(lost.at, -NEAR_MS), to: shift(lost.at, NEAR_MS) };
  const lines = await messagesOf(leader, ['learner-write-failed', 'learner-goodbye'], span);
  const write = only(filterByKind(lines, 'learner-write-failed'));
  return filterByKind(lines, 'learner-goodbye').length <= 1 ? write : undefined;
}

export const connectionReset: Rule = {
  id: 'network/reset',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'Something between two servers resets their connection',
    evidence:
      'A learner and its leader both keep running, and the first error of each is `Connection reset`, `Broken pipe` or `connection abort`. An end that closes the connection itself logs another reason. It is also likely if the leader logs a reset, and the learner goes on waiting until its timeout. It is proven if the [traffic](traffic.md) has an RST that its sender did not send, or one whose sender went on waiting for data.',
    lookalike:
      'A server that ends, or closes the connection itself. Its log then has a new start or another error.',
    fix: 'Look for a firewall, NAT or proxy between the two hosts that changed or lost its state. In a [capture](#collect-evidence) on both, an RST that neither sent comes from it, or from another machine with the same IP address.',
  },
  async whyDown(outage, cluster) {
    const { server } = outage;
    const { leader, lost, leaderError, leaderTimeout } = leaderLinkOf(outage, cluster);
    const measured = await findMeasuredLink(outage, cluster);
    if (measured?.way.outcome === 'reset' && measured.bothRan) {
      // A process that closes its socket with unread data sends an RST too, and then logs neither of these.
      const own = measured.way.from === server ? lost : (leaderTimeout ?? leaderError);
      if (measured.way.sign === 'forged' || (own && (wasReset(own) || own.category.endsWith('-silence'))))
        return withWayBack(describeReset(measured, server, cluster), outage, measured.peer);
    }
    const oneSided = await findOneSidedReset(outage, cluster);
    if (oneSided) return oneSided;
    if (!leader || !lost || leaderTimeout) return undefined;
    const leaderReset = leaderError ?? (wasReset(lost) ? await findFailedWrite(lost, leader) : undefined);
    if (!leaderReset || !wasReset(leaderReset)) return undefined;
    const reset = await findResetLine(lost, server);
    if (!reset || !(await keptRunning(outage, cluster))) return undefined;
    const name = serverName(server);
    const leaderName = serverName(leader);
    const abortingLeader = wasAborted(leaderReset) ? leaderName : undefined;
    const abortingHost = wasAborted(lost) ? name : abortingLeader;
    return {
      certainty: 'likely',
      servers: [server],
      label: t('Connection reset'),
      verbPhrase: t(
        'lost its connection to {0}, probably because a firewall, NAT or proxy reset it',
        leaderName,
      ),
      verbPhraseForAll: () =>
        t('lost their connections to the leader, probably because a firewall, NAT or proxy reset them'),
      hedgedTexts: ['verbPhrase', 'verbPhraseForAll'],
      detail: t('Both kept running, and neither closed the connection.'),
      fix: (deployment) => [
        abortingHost !== undefined
          ? t(
              'The connection was aborted on the host of {0}. Look there for a firewall, network plugin or security agent that closes sockets.',
              abortingHost,
            )
          : lookBetween(name, leaderName),
        capturePackets(deployment, [server, leader]),
      ],
      evidence: [
        asEvidence(reset, t('the connection was reset on {0}', name)),
        asEvidence(leaderReset, t('the connection was reset on {0}', leaderName)),
      ],
    };
  },
};

const lookBetween = (from: string, to: string): string =>
  t(
    'Look for a firewall, NAT or proxy between {0} and {1} that was changed, restarted or failed over at that time.',
    from,
    to,
  );

/** Describes a reset that only the leader got. The learner did not close the connection, because it went on waiting. */
async function findOneSidedReset(outage: ServerOutage, cluster: Cluster): Promise<OutageFinding | undefined> {
  const { server } = outage;
  const { leader, lost } = leaderLinkOf(outage, cluster);
  const reset = earlierResetOf(outage, cluster);
  if (!leader || !reset || !(await keptRunning(outage, cluster))) return undefined;
  const name = serverName(server);
  const leaderName = serverName(leader);
  const finding: OutageFinding = {
    certainty: 'likely',
    servers: [server],
    label: t('Connection reset'),
    verbPhrase: t('lost its connection to {0} through a TCP reset', leaderName),
    verbPhraseForAll: lostContactWithLeader,
    detail: t('Only {0} saw the reset, and {1} waited until its timeout.', leaderName, name),
    fix: (deployment) => [
      lookBetween(name, leaderName),
      checkDuplicateAddress(server, cluster),
      capturePackets(deployment, [server, leader]),
    ],
    evidence: [
      asEvidence(reset, t('the connection was reset on {0}', leaderName)),
      troubleEvidence(lost, cluster),
    ],
  };
  return withWayBack(finding, outage, leader);
}

function describeReset(
  { way, peer, evidence }: MeasuredLink,
  server: Server,
  cluster: Cluster,
): OutageFinding {
  const from = serverName(way.from);
  const to = serverName(way.to);
  return {
    certainty: 'proven',
    servers: [server],
    label: t('Connection reset'),
    verbPhrase: t('lost its connection to {0} through a TCP reset', serverName(peer)),
    verbPhraseForAll: lostContactWithLeader,
    detail: originText(way.sign, from),
    fix: () => [
      way.sign !== 'forged' &&
        t(
          'Look on the host of {0} for a firewall, network plugin or security agent that resets connections.',
          from,
        ),
      way.sign !== 'sent-by-host' && [lookBetween(from, to), checkDuplicateAddress(way.from, cluster)],
    ],
    evidence,
  };
}

function originText(sign: Direction['sign'], from: string): string {
  if (sign === 'forged')
    return t('The RST had the address of {0}, but is not in the capture of its host.', from);
  if (sign === 'sent-by-host')
    return t('The host of {0} sent the RST, while both servers kept running.', from);
  return t('The RST had the address of {0}.', from);
}
