import { knownPeriodOf } from '../../correlation/serverRole.ts';
import type { Cluster, Server } from '../../facts/cluster.ts';
import type { History } from '../../facts/history/history.ts';
import type { Interval } from '../../log/instant.ts';
import type { RoleSpan } from '../../protocol/timeline.ts';

/** Returns the roles of a server in a span, split where it started and stopped serving clients. */
export function rolesIn(server: Server, span: Interval, history: History): RoleSpan[] {
  const spans: RoleSpan[] = [];
  for (const { from, to, states } of history.phasesIn(span)) {
    const state = states.find((other) => other.server === server);
    if (!state?.period) continue;
    const { role = 'unknown', epoch } = knownPeriodOf(state) ?? {};
    const [last, serving] = [spans.at(-1), state.serving === 'yes'];
    if (last?.role === role && last.epoch === epoch && last.serving === serving) last.to = to;
    else spans.push({ role, ...(epoch !== undefined && { epoch }), from, to, serving });
  }
  return spans;
}

/** Returns a server's first host name or address, if known. */
export const addressOf = ({ node }: Server, { ensemble }: Cluster): string | undefined =>
  ensemble.members.find((member) => member.node.name === node)?.node.addresses[0];
