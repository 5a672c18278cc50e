import { t } from '@vscode/l10n';
import { capturePackets } from '../../../advice/collect.ts';
import { isVoter, type Server, troublesBetween } from '../../../facts/cluster.ts';
import { timedOutAtBothEnds } from '../../../facts/links/warnLogs.ts';
import { serverName } from '../../../facts/names.ts';
import { peerReportOf } from '../../../facts/outages/outages.ts';
import { silencesOf } from '../../../facts/pauses/serverPauses.ts';
import { isQuorum } from '../../../facts/quorum.ts';
import { type Instant, type Interval, shift } from '../../../log/instant.ts';
import type { Rule } from '../../rule.ts';
import { cutOffFromLeader, keptRunning } from './brokenLink.ts';
import { connectionReset } from './reset.ts';

export const leaderCutOff: Rule = {
  id: 'network/leader-cut-off',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'The leader was cut off',
    evidence: 'A majority of the servers and their leader timed out waiting for each other at the same time.',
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
      label: t('Network timeout or freeze'),
      verbPhrase: t('was cut off from its followers, or all servers froze (both sides timed out)'),
      fix: (deployment) => [
        t('Check the network link and the firewall of the host of {0}.', serverName(server)),
        t(
          'If they were fine, check what the servers share, such as a hypervisor or storage, for a freeze at that time.',
        ),
        capturePackets(deployment, [server]),
      ],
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
    // Only the leader's log shows followers that have no log.
    const timedOut = outages.filter(
      (outage) => isVoter(outage.server) && peerReportOf(outage)?.how === 'silence',
    );
    if (!leader || !cutOff[0]) return undefined;
    const lost = new Set([
      ...[...cutOff, ...timedOut].map(({ server }) => server),
      ...timedOutAround(
        cutOff[0].from,
        leader.server,
        outages.map(({ server }) => server),
      ),
    ]);
    if (!isQuorum([...lost], cutOff[0].from, cluster)) return undefined;
    const since = shift(cutOff[0].from, -cutOff[0].server.timeoutMs);
    const provenCause = outages.find(
      ({ cause }) => cause.kind === 'network' && cause.certainty === 'proven',
    )?.cause;
    const mayAllHaveFrozen =
      !provenCause && (await areAllSilent(cluster.servers, { from: since, to: cutOff[0].from }));
    return {
      outage: leader,
      effects: outages.filter((outage) => outage.cause.kind === 'network' || timedOut.includes(outage)),
      certainty: provenCause ? 'proven' : mayAllHaveFrozen ? 'possible' : 'likely',
      servers: [leader.server],
      label: leader.cause.kind === 'network' ? leader.cause.label : t('Network timeout'),
      hedgedTexts: leader.cause.kind === 'network' && leader.cause.certainty !== 'proven' ? ['label'] : [],
      verbPhrase: mayAllHaveFrozen
        ? t('was cut off from its followers, or all servers froze (none logged anything)')
        : t('was cut off from its followers (both sides timed out)'),
      verbPhraseForAll: cutOffFromLeader,
      text: mayAllHaveFrozen
        ? t(
            'the leader and its followers timed out waiting for each other; no server logged anything, so all may have frozen',
          )
        : t('the leader and its followers timed out waiting for each other'),
      fix: (deployment) => [
        t('Check the network link and the firewall of the host of {0}.', serverName(leader.server)),
        !provenCause && capturePackets(deployment, [leader.server]),
      ],
      evidence: [leader.cause.evidence[0], ...(provenCause?.evidence.slice(1) ?? [])],
      since,
    };
  },
};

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
