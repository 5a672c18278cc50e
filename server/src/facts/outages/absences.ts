import { t } from '@vscode/l10n';
import { shift } from '../../log/instant.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Ensemble, Member } from '../../workspace/nodes/ensemble.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import type { Absence, Absences } from '../../workspace/nodes/voterHistory.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Cluster } from '../cluster.ts';
import { serverName } from '../names.ts';
import { readCluster } from '../readCluster.ts';
import { peerReportOf, outagesOf, withoutFinalShutdown } from './outages.ts';

const clusters = new WeakMap<Ensemble, Cluster>();

/** Returns the cluster, including the roles inferred from peers. Undefined while logs are being read. */
async function clusterOf(
  snapshot: Snapshot,
  ensemble: Ensemble,
  control: TaskControl,
): Promise<Cluster | undefined> {
  if (ensemble.partlyReadLogs.length === 0 && !clusters.has(ensemble)) {
    const complete = await readCluster(ensemble, await snapshot.datedLogs(control), snapshot.nameOf, control);
    clusters.set(ensemble, complete);
  }
  return clusters.get(ensemble);
}

/**
 * Finds the servers that died or fell silent and never returned, according to their peers' logs. Empty while
 * logs are being read. Rejects with the signal's reason.
 */
export async function findAbsences(
  snapshot: Snapshot,
  ensemble: Ensemble,
  control: TaskControl,
): Promise<Absences> {
  const cluster = await clusterOf(snapshot, ensemble, control);
  const absences = new Map<number | undefined, Absence>();
  if (!cluster) return absences;
  for (const { server, isOpen } of withoutFinalShutdown(cluster.servers.flatMap(outagesOf), cluster)) {
    const { myid, periods, peerReports, timeoutMs } = server;
    const last = periods.at(-1);
    const how = last && peerReports?.get(last)?.how;
    if (last && isOpen && (how === 'ended' || how === 'silence'))
      absences.set(myid, {
        from: shift(last.from, how === 'ended' ? 0 : timeoutMs),
        to: last.to,
        hasEnded: how === 'ended',
      });
  }
  return absences;
}

/** Adds to a server's roles the outages that only its peers' logs show. Rejects with the signal's reason. */
export async function withInferredRoles(
  member: Member,
  snapshot: Snapshot,
  control: TaskControl,
): Promise<Member> {
  const cluster = await clusterOf(snapshot, await snapshot.ensemble(control.signal), control);
  const server = cluster?.servers.find(({ node }) => node === member.node.name);
  if (!cluster || !server || !withoutFinalShutdown(outagesOf(server), cluster).some(peerReportOf))
    return member;
  const periods = server.periods.map((period): RolePeriod => {
    const { reporter, how } = server.peerReports?.get(period) ?? {};
    if (!reporter) return period;
    // A server that stopped responding may never have looked for a leader.
    const role = how === 'silence' ? 'down' : period.role;
    return { ...period, role, note: t('out of the quorum, as the log of {0} shows', serverName(reporter)) };
  });
  return { ...member, periods };
}
