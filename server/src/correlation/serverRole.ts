import { t } from '#translate';
import { isServing } from '../facts/cluster.ts';
import { serverName } from '../facts/names.ts';
import type { History, Moment } from '../facts/state/history/history.ts';
import type { State } from '../facts/state/history/serverHistory.ts';
import { type Instant, instant, type Span } from '../log/instant.ts';
import { type MemberAt, roleLabel } from '../protocol/member.ts';
import { withUnknownEnds } from '../workspace/nodes/deaths.ts';
import { type Member, roleAt } from '../workspace/nodes/ensemble.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import { isUnsynced } from '../workspace/nodes/unsynced.ts';

/** What a server was doing at one instant. Empty if that is unknown. */
export type ServerRole = Pick<MemberAt, 'role' | 'state' | 'unsynced' | 'epoch' | 'note'>;

/** The period of a state, unless the logs do not show whether it still lasted. */
export const knownPeriodOf = ({
  period,
  serving,
  isPresumedOut,
  isLogged,
  isUnseen,
}: State): RolePeriod | undefined =>
  period && !isUnseen && (serving !== 'unknown' || isPresumedOut || (isLogged && !isServing(period)))
    ? period
    : undefined;

const stateOf = ({ node }: Member, { states }: Moment): State | undefined =>
  states.find(({ server }) => server.node === node.name);

/** Returns a server's role in the history. Until that is built, the server's own log gives a provisional one. */
export function serverRoleAt(member: Member, at: Instant, history: History | undefined): ServerRole {
  const span = history?.cluster.span;
  const state = span && span.from <= at && at <= span.to ? stateOf(member, history.at(at)) : undefined;
  if (state) return roleInState(state, member, at);
  return roleInPeriod(roleAt({ periods: withUnknownEnds(member.periods) }, at), member);
}

function roleInState(state: State, member: Member, at: Instant): ServerRole {
  const { server, serving, process, absence } = state;
  const period = knownPeriodOf(state);
  if (process === 'frozen' && serving === 'no') return withoutRole(state, at);
  if (!period || period.role === 'unknown') {
    if (serving === 'no') return withoutRole(state, at);
    // A line proves the role that it was logged in, but not for how long that role lasted.
    const own = roleAt(member, at);
    const isOwnLine = at === own?.from || at === own?.to;
    return own?.role === 'unknown' || (isOwnLine && !absence) ? roleInPeriod(own, member) : {};
  }
  if (period.from < at && at < (period.electsFrom ?? at)) return withoutRole(state, at);
  const hasServed = isServing(period) && (period.beganBefore ?? (period.servingFrom ?? period.from) <= at);
  if (process === 'unresponsive' || (hasServed && (absence || serving === 'no')))
    return serving === 'no' ? withoutRole(state, at) : {};
  const reporter = server.peerReports?.get(period)?.reporter;
  return {
    ...roleInPeriod(period, server),
    ...(reporter && { note: t('out of the quorum, as the log of {0} shows', serverName(reporter)) }),
  };
}

/** Describes a server that could not act in the role that it last logged. */
function withoutRole({ absence, period }: State, at: Instant): ServerRole {
  const pause = absence?.outage.pause;
  const last = period && isServing(period) ? period : absence?.outage.lostRole;
  return {
    state: pause?.cause === 'gc' && pause.from <= at && at < pause.to ? 'paused' : 'unavailable',
    ...(last && last.role !== 'unknown' && { note: t('previously {0}', roleLabel(last.role)) }),
  };
}

function roleInPeriod(period: RolePeriod | undefined, { periods }: Pick<Member, 'periods'>): ServerRole {
  if (!period) return {};
  const { role, epoch, note } = period;
  return {
    ...(role !== 'unknown' && { role }),
    ...(isUnsynced(period, periods) && { unsynced: true }),
    ...(epoch !== undefined && { epoch }),
    ...(note !== undefined && { note }),
  };
}

/** The limit on role changes listed for one server. An unstable server has hundreds. */
const MAX_ROLE_CHANGES = 10;

/** Lists the roles that a server took in a window, with their distance from `at`. */
export function roleChangesIn(
  member: Member,
  window: Span,
  at: Instant,
  history: History | undefined,
): NonNullable<MemberAt['turns']> {
  return (history ? rolesTakenIn(window, member, history) : withUnknownEnds(member.periods))
    .filter(({ role, from }) => role !== 'unknown' && window.from < from && from <= window.to)
    .slice(0, MAX_ROLE_CHANGES)
    .map(({ from, role, epoch }) => ({ deltaMs: from - at, role, ...(epoch !== undefined && { epoch }) }));
}

/** The roles in the history that begin in a window, each at the time from which it is known. */
function rolesTakenIn({ from, to }: Span, member: Member, history: History): RolePeriod[] {
  const roles: RolePeriod[] = [];
  let previous: RolePeriod | undefined;
  for (const phase of history.phasesIn({ from, to: to + 1 })) {
    const state = stateOf(member, phase);
    const start = instant(phase.from);
    const period = state?.period;
    if (!period || period === previous) continue;
    // A server that resumes after a pause, or whose log begins, takes no new role.
    if (start === from || period.beganBefore) previous = period;
    else if (roleInState(state, member, start).role === period.role) {
      roles.push({ ...period, from: instant(Math.max(start, period.electsFrom ?? start)) });
      previous = period;
    }
  }
  return roles;
}
