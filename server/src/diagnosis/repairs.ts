import { t } from '#translate';
import { afterNewStart } from '../advice/repaired.ts';
import { formatAnswerTime } from '../facts/clocks/answerZone.ts';
import { type Cluster, isServing, type Server } from '../facts/cluster.ts';
import { capitalised, serverName } from '../facts/names.ts';
import { configLine } from '../facts/setup/settings.ts';
import { failedStarts, failsToStartNow } from '../facts/state/outages/failedStarts.ts';
import type { ServerOutage } from '../facts/state/outages/outages.ts';
import { gotFurther, hasLongLastRun, pendingStart } from '../facts/state/outages/runs.ts';
import { leaderDuring, leadershipOverlaps } from '../facts/state/roles/leaders.ts';
import { nextPeriod, periodsBegunIn } from '../facts/state/roles/periods.ts';
import type { Diagnosed, OutageFinding, Repair } from './rule.ts';
import { traitsOf } from './traits.ts';

/**
 * Marks a finding as repaired if the logs show that. `run` is the part of the outage in which it was found.
 */
export function withRepair(
  finding: Diagnosed<OutageFinding>,
  run: ServerOutage,
  outage: ServerOutage,
  cluster: Cluster,
): Diagnosed<OutageFinding> {
  if (finding.repair || finding.isSymptom) return finding;
  // A later start may fail before it reaches the earlier fault, so it does not prove a repair.
  if (run.isEarlierRun && failsToStartNow(outage))
    return {
      ...finding,
      fix: () => t('Later starts failed differently. Come back to this only if it happens again.'),
    };
  // Joining proves nothing about a fault that is only a guess, unless that made a start fail.
  if (finding.guess && failedStarts(outage).length === 0) return finding;
  const repair = outage.isOpen
    ? repairBeforeLastRun(finding, run, outage, cluster)
    : repairByJoining(finding, outage, cluster);
  const start = run.isEarlierRun && pendingStart(outage);
  if (!repair)
    return start
      ? {
          ...finding,
          fix: afterNewStart(outage.server, formatAnswerTime(start.from, cluster), finding.fix),
        }
      : finding;
  // The collected zoo.cfg is already corrected, so its lines are no evidence of the fault.
  const logEvidence = finding.evidence.filter((line) => line && !configLine(line, cluster));
  return { ...finding, repair, evidence: logEvidence.length > 0 ? logEvidence : finding.evidence };
}

/**
 * Finds the join that ended a fault which prevents joining. What failed must have succeeded on the same servers,
 * because the server may no longer need the peer that it failed with. Even so, the fault may be latent.
 */
function repairByJoining(
  finding: Diagnosed<OutageFinding>,
  outage: ServerOutage,
  cluster: Cluster,
): Repair | undefined {
  const { server, to, isEndUnknown, stall } = outage;
  const { blocksJoining, needsRestart, dependsOnLeader } = traitsOf(finding);
  if (isEndUnknown || stall || !blocksJoining) return undefined;
  const peers = finding.servers.filter(({ node }) => node !== server.node);
  const isRestarted = (other: Server): boolean =>
    periodsBegunIn(other, 'starting', { from: outage.from + server.timeoutMs, to }).length > 0;
  const wasRestarted = [server, ...peers].some(isRestarted) || failedStarts(outage).length > 0;
  if (needsRestart && !wasRestarted) return undefined;
  const isBack = (peer: Server): boolean =>
    periodsBegunIn(peer, 'starting', { from: outage.from, to: Infinity }).some((start) =>
      peer.periods.some((period) => isServing(period) && period.from >= start.from && period.to >= to),
    );
  const leader = onlyLeaderDuring(outage, cluster);
  const isProven =
    (wasRestarted && !dependsOnLeader && peers.every(isBack)) ||
    (leader !== undefined && peers.every(({ node }) => node === leader.node));
  if (!isProven) return undefined;
  const text = t(
    '{0} was available from {1}.',
    capitalised(serverName(server)),
    formatAnswerTime(to, cluster),
  );
  return { at: to, text, isOnlyJoin: true };
}

/** Returns the leader that a server first could not join, and then did. */
function onlyLeaderDuring(outage: ServerOutage, cluster: Cluster): Server | undefined {
  // The winner of an election that nobody could reach never had a quorum, so its role has to be counted.
  const winners = cluster.members.filter((other) => periodsBegunIn(other, 'leading', outage).length > 0);
  const leaders = leadershipOverlaps(outage, cluster).flatMap(({ leader, ms }) => (ms > 0 ? leader : []));
  return new Set([...winners, ...leaders]).size === 1
    ? leaderDuring(outage, outage.server.timeoutMs, cluster)
    : undefined;
}

/**
 * Finds the repair of an earlier run's fault on a server that is still unavailable. The evidence is that its
 * last run got past that fault.
 */
function repairBeforeLastRun(
  finding: Diagnosed<OutageFinding>,
  run: ServerOutage,
  outage: ServerOutage,
  cluster: Cluster,
): Repair | undefined {
  const { server } = outage;
  const next = nextPeriod(server, 'starting', run.to);
  if (!run.isEarlierRun || !next) return undefined;
  if (!hasLongLastRun(outage) && !(traitsOf(finding).blocksJoining && gotFurther(outage, run)))
    return undefined;
  return {
    at: next.from,
    text: t(
      'The log of {0} has not shown this fault since its restart at {1}.',
      serverName(server),
      formatAnswerTime(next.from, cluster),
    ),
  };
}
