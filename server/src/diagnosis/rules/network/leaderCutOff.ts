import { t } from '#translate';
import { capturePackets } from '../../../advice/collect.ts';
import type { Advice } from '../../../advice/step.ts';
import { type Cluster, isVoter, type Server, troublesBetween } from '../../../facts/cluster.ts';
import { runsInKubernetes } from '../../../facts/kubernetes/pods.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { findSides, type Sides } from '../../../facts/links/sides.ts';
import { clearsNetwork, trafficOf } from '../../../facts/links/traffic/traffic.ts';
import { timedOutAtBothEnds } from '../../../facts/links/warnLogs.ts';
import { formatServerList, serverName } from '../../../facts/names.ts';
import { silencesOf } from '../../../facts/pauses/serverPauses.ts';
import { isQuorum } from '../../../facts/quorum.ts';
import { peerReportOf } from '../../../facts/state/outages/outages.ts';
import { type Instant, type Interval, shift } from '../../../log/instant.ts';
import { certaintyIf } from '../../certainty.ts';
import type { DiagnosedOutage, OutageFinding, Rule, SharedFinding } from '../../rule.ts';
import { cutOffFromLeader, lostContactWithLeader, keptRunning } from './brokenLink.ts';
import { connectionReset } from './reset.ts';

export const leaderCutOff: Rule = {
  id: 'network/leader-cut-off',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'The leader was cut off',
    evidence:
      'A majority of the servers timed out waiting for their leader, which kept running and timed out too. Followers that still exchanged votes with it, and stayed out with it, are named as its side.',
    lookalike:
      'All servers freezing together, as on a shared host. That remains possible if none logged anything during the timeout.',
    fix: "Check the network link and the firewall of the leader's host.",
  },
  // The certainty is only `possible`: logs at level WARN are often silent, so they cannot rule out that all
  // servers froze.
  async whyDown(outage, cluster) {
    const { server, lostRole } = outage;
    if (
      lostRole.role !== 'leading' ||
      !(await timedOutAtBothEnds(outage, cluster)) ||
      !(await keptRunning(outage, cluster))
    )
      return undefined;
    return {
      certainty: 'possible',
      servers: [server],
      guess: { suspects: suspects() },
      label: t('Timeout'),
      verbPhrase: observed(),
      fix: checksOf(server),
      evidence: [],
    };
  },
  async sharedCause(outages, cluster) {
    const leader = outages.find(
      ({ lostRole, isOwnFault, cause }) =>
        lostRole.role === 'leading' && (!isOwnFault || cause.kind === 'network'),
    );
    const cutOff = outages.filter(
      ({ cause, server }) =>
        cause.kind === 'network' &&
        cause.id !== connectionReset.id &&
        server !== leader?.server &&
        isVoter(server),
    );
    if (!leader || !cutOff[0]) return undefined;
    const firstAt = cutOff[0].from;
    // A leader in a pod may be throttled, so the timeouts of its followers alone show no cut.
    const mayBeThrottled = runsInKubernetes(cluster);
    const delivered = await withDeliveredTraffic(outages, cluster);
    const timedOut = outages
      .filter((outage) => !delivered.includes(outage))
      .filter((outage) => isVoter(outage.server) && hasTimedOut(outage, leader.server, firstAt, cluster))
      .filter((outage) => !mayBeThrottled || peerReportOf(outage) !== undefined);
    const lost = new Set([
      ...[...cutOff, ...timedOut].map(({ server }) => server),
      ...timedOutAround(
        cutOff[0].from,
        leader.server,
        outages.filter((outage) => !delivered.includes(outage)).map(({ server }) => server),
      ),
    ]);
    if (!isQuorum([...lost], cutOff[0].from, cluster)) return undefined;
    // An outage that only the leader logged has already been dated back by the timeout.
    const timedOutAt = peerReportOf(cutOff[0])?.loggedAt ?? cutOff[0].from;
    const since = shift(timedOutAt, -cutOff[0].server.timeoutMs);
    const provenCause = outages.find(
      ({ cause }) => cause.kind === 'network' && cause.certainty === 'proven',
    )?.cause;
    const mayAllHaveFrozen =
      !provenCause && (await areAllSilent(cluster.servers, { from: since, to: timedOutAt }));
    const hasOwnLabel = leader.cause.kind === 'network' && !leader.cause.guess;
    const certainty = certaintyIf({ proven: Boolean(provenCause), likely: !mayAllHaveFrozen });
    const finding: SharedFinding = {
      outage: leader,
      effects: outages.filter((outage) => outage.cause.kind === 'network' || timedOut.includes(outage)),
      certainty,
      servers: [leader.server],
      guess: {
        label: t('Timeout'),
        verbPhrase: observed(),
        verbPhraseForAll: lostContactWithLeader,
        suspects: suspects(),
        checks: checksOf(leader.server),
      },
      label: hasOwnLabel ? leader.cause.label : t('Network timeout'),
      hedgedTexts: hasOwnLabel && leader.cause.certainty !== 'proven' ? ['label'] : [],
      verbPhrase: t('was cut off from its followers (both sides timed out)'),
      verbPhraseForAll: cutOffFromLeader,
      text: t('the leader and its followers timed out waiting for each other'),
      fix: (deployment) => [
        t('Check the network link and the firewall of the host of {0}.', serverName(leader.server)),
        provenCause
          ? provenCause.fix(deployment, provenCause.servers)
          : capturePackets(deployment, [leader.server]),
      ],
      evidence: [leader.cause.evidence[0], provenCause?.evidence[0]],
    };
    const sides = certainty === 'possible' ? undefined : await findSides(leader, cluster);
    return sides ? withSides(finding, sides, outages, provenCause) : finding;
  },
};

/** Finds the followers whose packets the network carried in both directions. Their timeouts show no cut. */
async function withDeliveredTraffic(
  outages: readonly DiagnosedOutage[],
  cluster: Cluster,
): Promise<DiagnosedOutage[]> {
  const delivered: DiagnosedOutage[] = [];
  for (const outage of outages) {
    const traffic = await trafficOf(outage, cluster);
    if (traffic && clearsNetwork(traffic.directions)) delivered.push(outage);
  }
  return delivered;
}

/** Whether a follower timed out on a leader at about one time, or was dropped for a timeout and has no log. */
function hasTimedOut(outage: DiagnosedOutage, leader: Server, at: Instant, cluster: Cluster): boolean {
  if (peerReportOf(outage)?.how === 'silence') return true;
  const link = leaderLinkOf(outage, cluster);
  const isNear = Math.abs(outage.from - at) <= 2 * leader.timeoutMs;
  return !outage.isOwnFault && link.leader === leader && link.lost?.category === 'leader-silence' && isNear;
}

/** Blames the link between the sides, and not the leader's, if some followers stayed with the leader. */
function withSides(
  finding: SharedFinding,
  sides: Sides,
  outages: readonly DiagnosedOutage[],
  provenCause: OutageFinding | undefined,
): SharedFinding {
  const { outage: leader, effects: _effects, ...ofLeader } = finding;
  const others = formatServerList(sides.quorum);
  const ofSide: OutageFinding = {
    ...ofLeader,
    sides,
    servers: sides.cutOff,
    verbPhrase: t('was cut off from {0}', others),
    text: t('{0} were cut off from {1}', formatServerList(sides.cutOff), others),
    fix: (deployment) =>
      !provenCause && capturePackets(deployment, [leader.server, ...sides.quorum.slice(0, 1)]),
  };
  const followers = outages.filter(
    ({ server, isOwnFault, cause }) =>
      server !== leader.server && sides.cutOff.includes(server) && (!isOwnFault || cause.kind === 'network'),
  );
  return {
    ...finding,
    ...ofSide,
    joined: new Map(followers.map((outage) => [outage, { ...ofSide, evidence: outage.cause.evidence }])),
  };
}

const observed = (): string => t('lost contact with its followers (both sides timed out)');

const suspects = (): string => t("a fault of the leader's network link, or a freeze of all servers");

const checksOf =
  (leader: Server): Advice =>
  (deployment) => [
    t('Check the network link and the firewall of the host of {0}.', serverName(leader)),
    t(
      'If they were fine, check what the servers share, such as a hypervisor or storage, for a freeze at that time.',
    ),
    capturePackets(deployment, [leader]),
  ];

/** The servers on which a leader timed out at about one time, even if they have ended since. */
function timedOutAround(at: Instant, leader: Server, servers: readonly Server[]): Server[] {
  const troubles = troublesBetween(leader, { from: shift(at, -leader.pingMs), to: shift(at, leader.pingMs) });
  return servers.filter(({ myid }) =>
    troubles.some(
      ({ category, learnerId }) => category === 'learner-silence' && myid !== undefined && learnerId === myid,
    ),
  );
}

const SILENCE_SLACK_MS = 200;

/** Whether no server logged anything in a span: then their common host may have frozen instead. */
async function areAllSilent(servers: readonly Server[], { from, to }: Interval): Promise<boolean> {
  for (const server of servers) {
    const silences = await silencesOf(server, { from, to }, {});
    if (
      !silences.some(
        (silence) => silence.from <= from + SILENCE_SLACK_MS && silence.to >= to - SILENCE_SLACK_MS,
      )
    )
      return false;
  }
  return true;
}
