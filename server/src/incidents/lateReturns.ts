// What cost a server its leader does not explain why it stays out while the others have a new one.
import { t } from '#translate';
import { takeThreadDump } from '../advice/collect.ts';
import { restartIfStillOut, startUnlessStopIntended } from '../advice/restart.ts';
import type { Advice } from '../advice/step.ts';
import { type DiagnosedOutage, firstAtFault } from '../diagnosis/rule.ts';
import { stopped } from '../diagnosis/rules/ended/stopped.ts';
import { lostConnection } from '../diagnosis/rules/unknown/lostConnection.ts';
import { isNetworkFault, isStandstill } from '../diagnosis/traits.ts';
import { type Cluster, isVoter } from '../facts/cluster.ts';
import { endInGcLog } from '../facts/ends/processEnd.ts';
import { asEvidence } from '../facts/evidence.ts';
import { formatServerList } from '../facts/names.ts';
import { isQuorumWithout } from '../facts/quorum.ts';
import { leaderDuring } from '../facts/state/roles/leaders.ts';
import { periodBegunBy, periodsBegunIn } from '../facts/state/roles/periods.ts';
import { instant } from '../log/instant.ts';
import type { OutageGroup } from './groupOutages.ts';

/** A follower may first wait for its old leader until `initLimit`, which is usually two timeouts. */
const MAX_TIMEOUTS_TO_REJOIN = 3;

/** Gives a group of its own to each server that stayed out long after the rest of its side had rejoined. */
export async function splitOffLateReturns(group: OutageGroup, cluster: Cluster): Promise<OutageGroup[]> {
  const faults = group.outages.filter(({ isOwnFault }) => isOwnFault);
  if (cluster.coverage.isSparse || faults.length === 0) return [group];
  const late = group.outages.filter((outage) =>
    outage.isOwnFault
      ? hasLaterFault(outage, group, cluster)
      : staysOutUnexplained(outage, cluster) && !faults.some((fault) => mayShareFault(outage, fault)),
  );
  const others = group.outages.filter((outage) => !late.includes(outage));
  const returns = others.flatMap(({ isOwnFault, isOpen, to }) => (isOwnFault || isOpen ? [] : to));
  if (late.length === 0) return [group];
  const rest = { ...group, outages: others, to: instant(Math.max(...others.map(({ to }) => to))) };
  // Without an election, each fault dates from its own start.
  if (group.outages.every(({ isOwnFault }) => isOwnFault))
    return [rest, ...late.map((outage) => ({ from: outage.from, to: outage.to, outages: [outage] }))];
  if (returns.length === 0) return [group];
  const electedAt = Math.min(...returns);
  const ends = others.flatMap(({ to, isOpen, server }) =>
    isOpen || to - electedAt > server.timeoutMs ? [] : to,
  );
  const rejoinedAt = Math.max(...ends);
  const groups: OutageGroup[] = [rest];
  for (const outage of late)
    groups.push({
      from: instant(Math.max(outage.from, rejoinedAt)),
      to: instant(Math.max(outage.to, rejoinedAt)),
      outages: [outage.isOwnFault ? outage : await asOwnFault(outage)],
    });
  return groups;
}

/** Whether the others had a leader for longer than a running server needs to find it. */
function staysOut(outage: DiagnosedOutage, cluster: Cluster): boolean {
  const { server, from, to, isOpen, isEndUnknown } = outage;
  if (isEndUnknown || !isVoter(server) || server.logs.length === 0) return false;
  const span = { from, to: (isOpen ? cluster.span?.to : undefined) ?? to };
  const minMs = hasEnded(outage) ? 0 : MAX_TIMEOUTS_TO_REJOIN * server.timeoutMs;
  return leaderDuring(span, minMs, cluster) !== undefined;
}

const hasEnded = ({ server, isOpen, to }: DiagnosedOutage): boolean =>
  isOpen === true && periodBegunBy(server, to)?.role === 'down';

function staysOutUnexplained(outage: DiagnosedOutage, cluster: Cluster): boolean {
  const { server, isOpen, joinFailure } = outage;
  const wasRestarted = periodsBegunIn(server, 'starting', outage).length > 0;
  const isUnexplained = joinFailure ? joinFailure.isSymptom : isOpen;
  return isUnexplained === true && !wasRestarted && staysOut(outage, cluster);
}

/** Whether a server hardly ran or was cut off when the others were back, for a fault that has nothing to do with theirs. */
function hasLaterFault(outage: DiagnosedOutage, { outages }: OutageGroup, cluster: Cluster): boolean {
  const first = firstAtFault(outages);
  const atFault = outages.flatMap(({ server, isOwnFault }) => (isOwnFault ? server : []));
  const isOfOtherKind = [isStandstill, isNetworkFault].some(
    (isKind) => isKind(outage.cause) && !isKind(first.cause),
  );
  return (
    outage.server !== first.server &&
    isOfOtherKind &&
    outage.to - first.to > outage.server.timeoutMs &&
    isQuorumWithout(atFault, outage.from, cluster) &&
    staysOut(outage, cluster)
  );
}

/** Whether a server stayed out no longer than one that was cut off, and so may have been on its side. */
const mayShareFault = (outage: DiagnosedOutage, fault: DiagnosedOutage): boolean =>
  fault.server === outage.server ||
  (isNetworkFault(fault.cause) &&
    (fault.isOpen === true || (!outage.isOpen && Math.abs(outage.to - fault.to) <= outage.server.timeoutMs)));

async function asOwnFault(diagnosed: DiagnosedOutage): Promise<DiagnosedOutage> {
  const { joinFailure, ...outage } = diagnosed;
  const { server, cause, lostRole } = outage;
  const exit = hasEnded(diagnosed) ? await endInGcLog(server, lostRole, outage) : undefined;
  const own = { ...outage, isOwnFault: true };
  if (typeof exit === 'object')
    return {
      ...own,
      cause: {
        id: stopped.id,
        kind: stopped.kind,
        certainty: 'proven',
        servers: [server],
        label: t('Stopped'),
        verbPhrase: t('lost the leader, and was then stopped'),
        fix: startUnlessStopIntended,
        evidence: [asEvidence(exit, t('stopped: the GC log shows a clean JVM shutdown'))],
        plannedRestart: 'yes',
      },
    };
  return {
    ...own,
    cause: {
      id: lostConnection.id,
      kind: lostConnection.kind,
      certainty: 'possible',
      isSymptom: true,
      servers: [server],
      label: t('Stayed out'),
      verbPhrase: t('lost the leader, and stayed out after the other servers had rejoined'),
      fix: joinFailure?.fix ?? checkProcess,
      evidence: cause.evidence,
    },
  };
}

const checkProcess: Advice = (deployment, servers) => [
  takeThreadDump(
    t(
      'Check whether the process of {0} still runs. If it does not answer, take a thread dump.',
      formatServerList(servers),
    ),
    servers,
  ),
  restartIfStillOut(deployment, servers),
];
