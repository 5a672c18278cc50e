import { type Cluster, isServing, type Server } from '../../facts/cluster.ts';
import { isInOwnLog } from '../../facts/outages/outages.ts';
import type { DiagnosedIncident } from '../../incidents/classify.ts';
import type { Interval } from '../../log/instant.ts';
import type { RoleSpan } from '../../protocol/timeline.ts';
import { servingSince } from '../../workspace/nodes/voterHistory.ts';

/** Returns the roles of a server in a span, split where it started and stopped serving clients. */
export function rolesIn(server: Server, span: Interval, incidents: readonly DiagnosedIncident[]): RoleSpan[] {
  const stops = new Map(
    incidents
      .flatMap(({ outages }) => outages)
      // A pause is drawn over the role that it interrupted.
      .filter((outage) => outage.server.node === server.node && !outage.cause.pause && isInOwnLog(outage))
      .map(({ lostRole, from }) => [lostRole, from]),
  );
  return server.periods
    .flatMap((period): RoleSpan[] => {
      const { from, to, role, epoch } = period;
      const base = { role, ...(epoch === undefined ? {} : { epoch }) };
      const serves = servingSince(period) ?? (isServing(period) ? (period.servingFrom ?? from) : undefined);
      if (serves === undefined) return [{ ...base, from, to, serving: false }];
      const stop = Math.max(serves, Math.min(to, stops.get(period) ?? to));
      return [
        { ...base, from, to: serves, serving: false },
        { ...base, from: serves, to: stop, serving: true },
        { ...base, from: stop, to, serving: false },
      ];
    })
    .map((part) => ({ ...part, from: Math.max(part.from, span.from), to: Math.min(part.to, span.to) }))
    .filter(({ from, to }) => from < to);
}

/** Returns a server's first host name or address, if known. */
export const addressOf = ({ node }: Server, { ensemble }: Cluster): string | undefined =>
  ensemble.members.find((member) => member.node.name === node)?.node.addresses[0];
