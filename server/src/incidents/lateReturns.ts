// What cost a server its leader does not explain why it stays out while the others have a new one.
import { t } from '#translate';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { lostConnection } from '../diagnosis/rules/unknown/lostConnection.ts';
import { isNetworkFault } from '../diagnosis/traits.ts';
import { type Cluster, isVoter } from '../facts/cluster.ts';
import { isInOwnLog } from '../facts/state/outages/outages.ts';
import { leaderDuring } from '../facts/state/roles/leaders.ts';
import { periodsBegunIn } from '../facts/state/roles/periods.ts';
import { instant } from '../log/instant.ts';
import type { OutageGroup } from './groupOutages.ts';

/** A follower may first wait for its old leader until `initLimit`, which is usually two timeouts. */
const MAX_TIMEOUTS_TO_REJOIN = 3;

/** Gives a group of its own to each server that stayed out long after the rest of its side had rejoined. */
export function splitOffLateReturns(group: OutageGroup, cluster: Cluster): OutageGroup[] {
  const faults = group.outages.filter(({ isOwnFault }) => isOwnFault);
  if (cluster.coverage.isSparse || faults.length === 0) return [group];
  const late = group.outages.filter(
    (outage) => staysOutUnexplained(outage, cluster) && !faults.some((fault) => mayShareFault(outage, fault)),
  );
  const others = group.outages.filter((outage) => !late.includes(outage));
  const returns = others.flatMap(({ isOwnFault, isOpen, to }) => (isOwnFault || isOpen ? [] : to));
  if (late.length === 0 || returns.length === 0) return [group];
  const rejoinedAt = Math.min(...returns);
  return [
    { ...group, outages: others, to: instant(Math.max(...others.map(({ to }) => to))) },
    ...late.map((outage) => ({
      from: instant(Math.max(outage.from, rejoinedAt)),
      to: outage.to,
      outages: [asOwnFault(outage)],
    })),
  ];
}

function staysOutUnexplained(outage: DiagnosedOutage, cluster: Cluster): boolean {
  const { server, isOwnFault, isEndUnknown, joinFailure } = outage;
  const hasKeptRunning = periodsBegunIn(server, 'starting', outage).length === 0;
  const isUnexplained = !isOwnFault && joinFailure?.isSymptom === true && hasKeptRunning;
  if (!isUnexplained || isEndUnknown || !isVoter(server) || !isInOwnLog(outage)) return false;
  return leaderDuring(outage, MAX_TIMEOUTS_TO_REJOIN * server.timeoutMs, cluster) !== undefined;
}

/** Whether a server stayed out no longer than one that was cut off, and so may have been on its side. */
const mayShareFault = ({ to, server }: DiagnosedOutage, fault: DiagnosedOutage): boolean =>
  fault.server === server || (isNetworkFault(fault.cause) && Math.abs(to - fault.to) <= server.timeoutMs);

function asOwnFault({ joinFailure, ...outage }: DiagnosedOutage): DiagnosedOutage {
  const { server, cause } = outage;
  return {
    ...outage,
    isOwnFault: true,
    cause: {
      id: lostConnection.id,
      kind: lostConnection.kind,
      certainty: 'possible',
      isSymptom: true,
      servers: [server],
      label: t('Stayed out'),
      verbPhrase: t('lost the leader, and stayed out after the other servers had rejoined'),
      fix: (joinFailure ?? cause).fix,
      evidence: cause.evidence,
    },
  };
}
