import { cached } from '../../../log/cached.ts';
import type { Instant } from '../../../log/instant.ts';
import { SERVING_ROLES } from '../../../log/roleChangeFilter.ts';
import type { FileLocation, Role, RoleChange } from '../../../log/server.ts';
import { writersOf } from '../../../workspace/nodes/logFacts.ts';
import type { Cluster, Server } from '../../cluster.ts';
import type { ServerOutage } from './outages.ts';

/** A line in which a server states its own role. */
interface Statement {
  readonly change: RoleChange;
  readonly at: Instant;
  readonly location: FileLocation;
  /** Whether its log has only such lines, as from `grep`. None of the same kind is missing then. */
  readonly isFromGrep: boolean;
}

type HeldRole = Role | 'unknown';

/** An outage between two lines of an excerpt that state roles. */
export type StatedOutage = ServerOutage & Required<Pick<ServerOutage, 'stated'>>;

/** Servers that are started one after another normally wait for each other up to this long. */
export const MAX_NORMAL_STARTUP_MS = 60_000;

/** Finds the outages that the role lines in excerpts show, for the servers without a complete log. */
export const statedOutages = cached((cluster: Cluster): StatedOutage[] =>
  cluster.servers
    .filter(({ logs }) => logs.some(({ log }) => cluster.coverage.of(log.uri) === 'some-lines'))
    .filter(({ completeLogs }) => completeLogs.every(({ log }) => log.quoted))
    .flatMap((server) => outagesBetween(statementsOf(server, cluster), server)),
);

const statementsOf = ({ logs }: Server, { ensemble }: Cluster): Statement[] =>
  logs
    .flatMap(({ log, clock }) => {
      const facts = ensemble.roster.factsByLog.get(log.uri);
      // The roles in a file of several servers are not one server's.
      if (!facts || writersOf(facts.facts).length > 1) return [];
      const { roleChanges, hasOnlyRoleLines } = facts;
      return roleChanges
        .filter(({ stamp }) => Number.isFinite(stamp))
        .map(({ change, stamp, location }) => ({
          change,
          at: clock.toInstant(stamp),
          location,
          isFromGrep: hasOnlyRoleLines,
        }));
    })
    .sort((a, b) => a.at - b.at);

function roleIn(change: RoleChange | undefined): Role | undefined {
  if (change?.kind === 'lost') return 'looking';
  return change?.kind === 'role' || change?.kind === 'has-role' ? change.role : undefined;
}

const beginsToServe = ({ change }: Statement): boolean => change.kind === 'serves';

function outagesBetween(statements: readonly Statement[], server: Server): StatedOutage[] {
  const outages: StatedOutage[] = [];
  const showsServing = statements.some(beginsToServe);
  /** The role that it took last. */
  let taken: Role | undefined;
  /** The role that it last served in. */
  let held: HeldRole | undefined;
  let begin: Statement | undefined;
  const relevant = statements.filter((statement) => roleIn(statement.change) ?? beginsToServe(statement));
  for (const [index, statement] of relevant.entries()) {
    const role = roleIn(statement.change);
    const isMember = role !== undefined && SERVING_ROLES.has(role);
    if (isMember) taken = role;
    // The grep left out the role between two elections, as it may for an observer.
    if (begin?.isFromGrep && role === 'looking' && roleIn(relevant[index - 1]?.change) === 'looking') {
      outages.push(...outageOf(server, held, begin));
      [held, begin] = ['unknown', undefined];
    }
    if (role === 'looking' || (isMember && held && statement.change.kind === 'role' && statement.isFromGrep))
      begin ??= statement;
    // Without lines about serving, a role counts once it has outlasted a failed attempt to join.
    const next = relevant[index + 1];
    // A grep that finds the announcement of a role would also find the line that it serves.
    const isKept =
      isMember &&
      (next
        ? !showsServing && next.at - statement.at >= server.timeoutMs
        : !(statement.isFromGrep && 'isAnnouncement' in statement.change));
    if (!taken || !(beginsToServe(statement) || isKept)) continue;
    if (begin) outages.push(...outageOf(server, held, begin, { ...statement, role: taken }));
    [held, begin] = [taken, undefined];
  }
  // In other excerpts, the errors around such a line say more.
  if (begin?.isFromGrep) outages.push(...outageOf(server, held, begin));
  return outages;
}

function outageOf(
  server: Server,
  held: HeldRole | undefined,
  begin: Statement,
  end?: Statement & { readonly role: Role },
): StatedOutage[] {
  const { change, at: from, location } = begin;
  const to = end?.at ?? from;
  const isLoss = change.kind === 'lost';
  // A first election is the normal start of a server.
  if (!isLoss && !held && (to - from < MAX_NORMAL_STARTUP_MS || !begin.isFromGrep)) return [];
  const lacksLoss = roleIn(change) !== 'looking';
  // After a restart, the previous role may have ended long before.
  const lostRole = lacksLoss ? undefined : (held ?? (isLoss ? change.role : undefined));
  const mayLackLines = !begin.isFromGrep || end?.location.uri !== location.uri;
  return [
    {
      server,
      from,
      to,
      lostRole: { role: lostRole ?? 'unknown', from, to: from },
      nextRole: { role: 'looking', from, to },
      stated: {
        begin: location,
        lacksLoss,
        mayBeLonger: !mayLackLines && (!isLoss || !end || !beginsToServe(end)),
        nextRole: end?.role,
      },
      ...(!end && { isEndUnknown: true }),
      ...(mayLackLines && { knownUntil: from }),
    },
  ];
}

/** Adds stated outages to those that lost connections show. Where both show the same one, it gets the stated end. */
export function withStatedOutages(lost: readonly ServerOutage[], cluster: Cluster): ServerOutage[] {
  const outages = new Set(lost);
  const byServer = Map.groupBy(lost, ({ server }) => server);
  for (const outage of statedOutages(cluster)) {
    const { server, from, to, knownUntil, stated } = outage;
    const same = byServer
      .get(server)
      ?.find((other) => other.from <= to + server.timeoutMs && other.to >= from - server.timeoutMs);
    if (!same) outages.add(outage);
    else if (outages.has(same) && same.dropouts && stated.nextRole && same.from < to) {
      const { isEndUnknown: _isEndUnknown, knownUntil: _knownUntil, ...rest } = same;
      outages.delete(same);
      outages.add({
        ...rest,
        to,
        nextRole: { ...same.nextRole, to },
        ...(knownUntil !== undefined && { knownUntil: same.from }),
      });
    }
  }
  return [...outages];
}
