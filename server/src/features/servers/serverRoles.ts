import { knownPeriodOf } from '../../correlation/serverRole.ts';
import { type Cluster, isAnonymous, type Server } from '../../facts/cluster.ts';
import { type History, runsWhere } from '../../facts/state/history/history.ts';
import type { Interval, Span } from '../../log/instant.ts';
import type { Incident } from '../../protocol/incidents.ts';
import type { RoleSpan } from '../../protocol/timeline.ts';

/** Returns the roles of a server in a span, split where it started and stopped serving clients. */
export function rolesIn(server: Server, span: Interval, history: History): RoleSpan[] {
  const spans: RoleSpan[] = [];
  const append = (next: RoleSpan): void => {
    const last = spans.at(-1);
    if (last?.role === next.role && last.epoch === next.epoch && last.serving === next.serving)
      last.to = next.to;
    else spans.push(next);
  };
  for (const { from, to, states, stalled } of history.phasesIn(span)) {
    const state = states.find((other) => other.server === server);
    if (!state?.period) continue;
    const { role: known = 'unknown', epoch, electsFrom = from } = knownPeriodOf(state) ?? {};
    // A server that its peers only stopped hearing may as well be down.
    const role = known === 'looking' && state.process === 'unresponsive' ? 'unavailable' : known;
    const serving = state.serving === 'yes' && !stalled?.includes(server);
    const shutDownAt = known === 'looking' ? Math.min(to, Math.max(from, electsFrom)) : from;
    if (shutDownAt > from) append({ role: 'unavailable', from, to: shutDownAt, serving });
    if (shutDownAt < to || from === to)
      append({ role, ...(epoch !== undefined && { epoch }), from: shutDownAt, to, serving });
  }
  return spans;
}

/** Returns the servers that get a lane in a chart, also those that only their peers' logs show. */
export function serversToDraw(cluster: Cluster, incidents: readonly Incident[]): Server[] {
  const known = cluster.members.filter(({ periods, logs }) => periods.length + logs.length > 0);
  // An excerpt without a name may be from any server, so it gets a lane only for an outage of its own.
  const out = new Set(incidents.flatMap(({ outages }) => outages.map(({ node }) => node)));
  return known.filter((server) => !isAnonymous(server) || out.has(server.node) || known.every(isAnonymous));
}

/** Finds when writes were certainly impossible during incidents, which are in time order and may overlap. */
export function writeStops(incidents: readonly Span[], history: History): Span[] {
  let end = -Infinity;
  return incidents.flatMap((incident) => {
    const rest = { from: Math.max(end, incident.from), to: incident.to };
    if (rest.from >= rest.to) return [];
    end = rest.to;
    const phases = history.phasesIn(rest);
    return runsWhere(phases, ({ writes }) => writes === 'no').map(({ from, to }) => ({ from, to }));
  });
}

/** Returns a server's first host name or address, if known. */
export const addressOf = ({ node }: Server, { ensemble }: Cluster): string | undefined =>
  ensemble.members.find((member) => member.node.name === node)?.node.addresses[0];
