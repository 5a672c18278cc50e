import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import type { Cluster } from '../facts/cluster.ts';
import { haveOverlap } from '../facts/state/outages/allOutages.ts';
import { leaderDuring } from '../facts/state/roles/leaders.ts';
import { instant } from '../log/instant.ts';
import type { GroupedIncident } from './classify.ts';

/** Groups the servers that waited at the same time for the same reason, or while there was no leader. */
export function notJoinedIncidents(waits: readonly DiagnosedOutage[], cluster: Cluster): GroupedIncident[] {
  const groups: DiagnosedOutage[][] = [];
  for (const wait of waits.toSorted((a, b) => a.from - b.from)) {
    const group = groups.find((others) =>
      others.some(
        (other) =>
          (haveOverlap(other, wait) || (other.isOpen && wait.isOpen)) &&
          (other.cause.id === wait.cause.id ||
            (!other.isEndUnknown &&
              !wait.isEndUnknown &&
              !leaderDuring(other, wait.server.timeoutMs, cluster))),
      ),
    );
    if (group) group.push(wait);
    else groups.push([wait]);
  }
  return groups.map(incidentOf);
}

function incidentOf(group: readonly DiagnosedOutage[]): GroupedIncident {
  const causes = group.filter(({ cause }) => !cause.isSymptom);
  const [earliest] = group as [DiagnosedOutage];
  const main = causes.find(({ cause }) => cause.certainty === 'proven') ?? causes[0] ?? earliest;
  const servers = group.flatMap(({ cause }) => (cause.id === main.cause.id ? cause.servers : []));
  const primary = { ...main, cause: { ...main.cause, servers: [...new Set(servers)] } };
  const span = { from: earliest.from, to: instant(Math.max(...group.map(({ to }) => to))) };
  return {
    kind: 'not-joined',
    ...span,
    primary,
    outages: group.map((wait) => (wait === main ? primary : wait)),
    stillOut: [],
  };
}
