import { t } from '@vscode/l10n';
import { afterNewStart } from '../advice/repaired.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { formatServerTime, serverName } from '../facts/names.ts';
import { failedStarts, failsToStartNow } from '../facts/outages/failedStarts.ts';
import type { ServerOutage } from '../facts/outages/outages.ts';
import { gotFurther, hasLongLastRun, pendingStart } from '../facts/outages/runs.ts';
import { leadershipOverlaps } from '../facts/roles/leaders.ts';
import { nextPeriod, periodsBegunIn } from '../facts/roles/periods.ts';
import { configLine } from '../facts/setup/settings.ts';
import type { Diagnosed, Finding, Repair } from './rule.ts';
import { traitsOf } from './traits.ts';

/**
 * Marks a finding as repaired if the logs show that. `run` is the part of the outage in which it was found.
 */
export function withRepair(
  finding: Diagnosed<Finding>,
  run: ServerOutage,
  outage: ServerOutage,
  cluster: Cluster,
): Diagnosed<Finding> {
  if (finding.repair || finding.isSymptom) return finding;
  // A later start may fail before it reaches the earlier fault, so it does not prove a repair.
  if (run.isEarlierRun && failsToStartNow(outage))
    return {
      ...finding,
      fix: () => t('Later starts failed differently. Come back to this only if it happens again.'),
    };
  const repair = outage.isOpen
    ? repairBeforeLastRun(finding, run, outage)
    : repairByJoining(finding, outage, cluster);
  const start = run.isEarlierRun && pendingStart(outage);
  if (!repair)
    return start
      ? {
          ...finding,
          fix: afterNewStart(outage.server, formatServerTime(outage.server, start.from), finding.fix),
        }
      : finding;
  // The collected zoo.cfg is already corrected, so its lines are no evidence of the fault.
  const logEvidence = finding.evidence.filter((line) => line && !configLine(line, cluster));
  return { ...finding, repair, evidence: logEvidence.length > 0 ? logEvidence : finding.evidence };
}

/** Finds the repair of a fault that prevents joining: the server joined later. */
function repairByJoining(
  finding: Diagnosed<Finding>,
  outage: ServerOutage,
  cluster: Cluster,
): Repair | undefined {
  const { server, to, isEndUnknown, stall } = outage;
  const { servers } = finding;
  const { blocksJoining, needsRestart, dependsOnLeader } = traitsOf(finding);
  if (isEndUnknown || stall || !blocksJoining) return undefined;
  const isRestarted = (other: Server): boolean =>
    periodsBegunIn(other, 'starting', { from: outage.from + server.timeoutMs, to }).length > 0;
  const mayBeReconfigured = [server, ...servers].some(isRestarted) || failedStarts(outage).length > 0;
  if (needsRestart && !mayBeReconfigured) return undefined;
  // After a change of leader, joining proves no repair: the server no longer needs the peer or port that it
  // could not reach.
  const leaders = new Set([
    ...leadershipOverlaps(outage, cluster).flatMap(({ leader, ms }) => (ms > 0 ? leader : [])),
    // The winner of an election that nobody could reach never had a quorum.
    ...(dependsOnLeader && finding.certainty === 'proven'
      ? cluster.members.filter((other) => periodsBegunIn(other, 'leading', outage).length > 0)
      : []),
  ]);
  const isUntouched = (other: Server): boolean =>
    other.node !== server.node && periodsBegunIn(other, 'starting', outage).length === 0;
  if (leaders.size > 1 && (dependsOnLeader || servers.some(isUntouched))) return undefined;
  return {
    at: to,
    text: t(
      'The fault was fixed, and {0} was available from {1}.',
      serverName(server),
      formatServerTime(server, to),
    ),
  };
}

/**
 * Finds the repair of an earlier run's fault on a server that is still unavailable. The evidence is that its
 * last run got past that fault.
 */
function repairBeforeLastRun(
  finding: Diagnosed<Finding>,
  run: ServerOutage,
  outage: ServerOutage,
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
      formatServerTime(server, next.from),
    ),
  };
}
