import { t } from '@vscode/l10n';
import { isServing } from '../facts/cluster.ts';
import type { History } from '../facts/history/history.ts';
import type { State } from '../facts/history/serverHistory.ts';
import { serverName } from '../facts/names.ts';
import type { Instant } from '../log/instant.ts';
import { type MemberAt, roleLabel } from '../protocol/member.ts';
import { type Member, roleAt } from '../workspace/nodes/ensemble.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import { isUnsynced } from '../workspace/nodes/unsynced.ts';

/** What a server was doing at one instant. Empty if that is unknown. */
export type ServerRole = Pick<MemberAt, 'role' | 'unsynced' | 'epoch' | 'note'>;

/** The period of a state, unless the logs do not show whether it still lasted. */
export const knownPeriodOf = ({ period, serving, isPresumedOut, isLogged }: State): RolePeriod | undefined =>
  period && (serving !== 'unknown' || isPresumedOut || (isLogged && !isServing(period))) ? period : undefined;

/** Returns a server's role in the history. Until that is built, the server's own log gives a provisional one. */
export function serverRoleAt(member: Member, at: Instant, history: History | undefined): ServerRole {
  const own = roleAt(member, at);
  const span = history?.cluster.span;
  const state =
    span && span.from <= at && at <= span.to
      ? history.at(at).states.find(({ server }) => server.node === member.node.name)
      : undefined;
  if (!state) return roleInPeriod(own, member);
  const { server, serving, process, absence } = state;
  const period = knownPeriodOf(state);
  if (process === 'frozen' && serving === 'no')
    return withoutRole(absence?.outage.cause?.pause?.cause === 'gc' ? 'paused' : 'frozen', state);
  if (!period || period.role === 'unknown') {
    if (serving === 'no') return withoutRole('unavailable', state);
    // A line proves the role that it was logged in, but not for how long that role lasted.
    const isOwnLine = at === own?.from || at === own?.to;
    return own?.role === 'unknown' || (isOwnLine && !absence) ? roleInPeriod(own, member) : {};
  }
  const hasServed = isServing(period) && (period.beganBefore ?? (period.servingFrom ?? period.from) <= at);
  if (process === 'unresponsive' || (hasServed && absence) || (hasServed && serving === 'no'))
    return serving === 'no' ? withoutRole('unavailable', state) : {};
  const reporter = server.peerReports?.get(period)?.reporter;
  return {
    ...roleInPeriod(period, server),
    ...(reporter && { note: t('out of the quorum, as the log of {0} shows', serverName(reporter)) }),
  };
}

/** Describes a server that could not act in the role that it last logged. */
function withoutRole(role: 'paused' | 'frozen' | 'unavailable', { absence, period }: State): ServerRole {
  const last = period && isServing(period) ? period : absence?.outage.lostRole;
  return {
    role,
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
/** A server takes up to this long to log that it lost its role, in ms. That wait is not listed as a change. */
const MAX_NOTICE_MS = 1_000;

/** Lists the changes of a server's role in a window, with their distance from `at`. */
export function roleChangesIn(
  member: Member,
  window: { readonly from: number; readonly to: number },
  at: Instant,
  history: History | undefined,
): NonNullable<MemberAt['turns']> {
  const starts = (history?.phasesIn(window) ?? member.periods)
    .map(({ from }) => from as Instant)
    .filter((from) => window.from < from && from <= window.to);
  const changes: NonNullable<MemberAt['turns']> = [];
  let previous = serverRoleAt(member, window.from as Instant, history);
  for (const from of starts) {
    const { role, epoch } = serverRoleAt(member, from, history);
    if (role === undefined || (role === previous.role && epoch === previous.epoch)) continue;
    const [last, deltaMs] = [changes.at(-1), from - at];
    if (last?.role === 'unavailable' && deltaMs - last.deltaMs < MAX_NOTICE_MS) changes.pop();
    if (changes.length === MAX_ROLE_CHANGES) break;
    changes.push({ deltaMs, role, ...(epoch !== undefined && { epoch }) });
    previous = { role, ...(epoch !== undefined && { epoch }) };
  }
  return changes;
}
