import { t } from '#translate';
import { dirname } from 'node:path';
import { isFromExcerpts, type LogFile } from '../../files/logFile.ts';
import { countBelow } from '../../log/bisect.ts';
import type { Clock } from '../../log/clock.ts';
import { instant } from '../../log/instant.ts';
import { mayBeginRun } from '../../log/roleChangeFilter.ts';
import type { FileLocation } from '../../log/server.ts';
import { MAX_DISORDER_MS } from '../../log/tolerances.ts';
import { type Copy, without } from '../copies/distinctLogs.ts';
import { nameOf as fileNameOf, rotationDistance } from '../rotation/rotation.ts';
import { isAtLevelWarn, isFiltered, type LogFacts, writersOf } from './logFacts.ts';
import type { LogRoleHistory } from './roles.ts';
import type { Roster, RosterNode } from './roster.ts';

/**
 * Selects the logs from which a server's roles are read, in time order. A log that repeats others adds the
 * time that they lack. Of other logs that cover the same time, only one is used.
 */
export function roleHistoriesOf(
  node: RosterNode,
  { factsByLog, copies }: Pick<Roster, 'factsByLog' | 'copies'>,
  clocks: ReadonlyMap<string, Clock>,
  nameOf: (uri: string) => string,
): { roleHistories: LogRoleHistory[]; notes: string[] } {
  const disorders: string[] = [];
  const entries = node.logs.flatMap((log) => {
    const facts = factsByLog.get(log.uri);
    const clock = clocks.get(log.uri);
    const hasRoles = log.dialect.catalogue !== undefined;
    // `partlyReadNotes` names the logs whose lines were not understood.
    if (!hasRoles || !facts || !clock || log.looksWrapped || mayHideRoles(facts)) return [];
    const name = nameOf(log.uri);
    const disorder = isFiltered(facts) ? undefined : disorderOf(facts, name);
    if (disorder === undefined) return roleHistoryOf(log, facts, clock, name) ?? [];
    disorders.push(disorder);
    return [];
  });
  const byUri = new Map(entries.map((entry) => [entry.log.uri, entry]));
  const all = entries.flatMap((entry) => {
    const copy = copies.get(entry.log.uri);
    if (!copy) return entry;
    const sources = copy.sources
      .flatMap((uri) => byUri.get(uri) ?? [])
      .filter((source) => entry.isFiltered || !source.isFiltered);
    return outside(
      entry.roleHistory,
      copy,
      sources.map(({ roleHistory }) => roleHistory),
    ).map((roleHistory) => ({ ...entry, roleHistory }));
  });
  all.sort((a, b) => a.roleHistory.from - b.roleHistory.from || b.roleHistory.to - a.roleHistory.to);
  const roleHistories: LogRoleHistory[] = [];
  /** For each selected log, the number of overlapping logs that were skipped. */
  const skippedCounts = new Map<LogFile, number>();
  let coveredUntil = -Infinity;
  let last: LogFile | undefined;
  const complete = all.filter((entry) => !entry.isFiltered);
  for (const { roleHistory, log, ...entry } of all) {
    // An excerpt never displaces a complete log.
    const isCovered = ({ roleHistory: { from, to } }: (typeof all)[number]): boolean =>
      from < roleHistory.to - MAX_DISORDER_MS && to > roleHistory.from + MAX_DISORDER_MS;
    if (entry.isFiltered && (roleHistory.from < coveredUntil - MAX_DISORDER_MS || complete.some(isCovered)))
      continue;
    if (last && roleHistory.from < coveredUntil - MAX_DISORDER_MS) {
      // People quote the same lines more than once.
      if (!log.quoted) skippedCounts.set(last, (skippedCounts.get(last) ?? 0) + 1);
      continue;
    }
    roleHistories.push({ ...roleHistory, followsLast: last && followsDirectly(last, log, roleHistory) });
    if (roleHistory.to > coveredUntil) [coveredUntil, last] = [roleHistory.to, log];
  }
  const notes = [...skippedCounts].map(([log, count]) =>
    t(
      '{0} has {1} logs that cover the same time. Its roles are read only from {2}.',
      node.name,
      count + 1,
      nameOf(log.uri),
    ),
  );
  return { roleHistories, notes: [...disorders, ...notes] };
}

/** A restart alone logs more lines than this. */
const MIN_HIDING_LINES = 10;

const mayHideRoles = ({ unparsed }: LogFacts): boolean => (unparsed?.count ?? 0) >= MIN_HIDING_LINES;

/** Cuts the history of an overlapping log down to the periods that its sources do not cover. */
function outside(
  { unread, ...history }: LogRoleHistory,
  { remainder }: Copy,
  sources: LogRoleHistory[],
): LogRoleHistory[] {
  const cuts = sources.sort((a, b) => a.from - b.from);
  const isNew = ({ byteOffset }: FileLocation): boolean => countBelow(remainder, byteOffset + 1) % 2 === 1;
  return without([history], cuts).map(({ from, to }) => ({
    ...history,
    from: instant(from),
    to: instant(to),
    roleChanges: history.roleChanges.filter(({ at, location }) =>
      at === from || at === to ? isNew(location) : from < at && at < to,
    ),
    ...(unread &&
      unread.from < to &&
      unread.to > from && { unread: { ...unread, to: instant(Math.min(to, unread.to)) } }),
  }));
}

/**
 * Whether no file is missing between two logs. Their numbers may show that. Otherwise a file that begins with a
 * start follows its neighbour in the folder, because a stopped server writes no files.
 */
function followsDirectly(before: LogFile, log: LogFile, { roleChanges: [first] }: LogRoleHistory): boolean {
  if (dirname(before.path ?? '') !== dirname(log.path ?? '')) return false;
  const distance = rotationDistance(fileNameOf(before), fileNameOf(log));
  return distance === undefined ? mayBeginRun(first?.change) && first?.after === undefined : distance === 1;
}

function roleHistoryOf(
  log: LogFile,
  facts: LogFacts,
  clock: Clock,
  name: string,
): { roleHistory: LogRoleHistory; log: LogFile; isFiltered: boolean } | undefined {
  const { first, last, unread } = facts;
  // An excerpt has gaps, so its role changes are dropped. Those of a log at level WARN are kept, because it
  // still shows every loss of the leader.
  const isWarnLog = isAtLevelWarn(facts) && !isFromExcerpts(log) && writersOf(facts.facts).length < 2;
  const roleChanges = isFiltered(facts) && !isWarnLog ? [] : facts.roleChanges;
  if (first === undefined || last === undefined) return undefined;
  const datedChanges = roleChanges.flatMap(({ change, stamp, location, after, began }) =>
    Number.isFinite(stamp)
      ? [
          {
            change,
            at: clock.toInstant(stamp),
            after: after === undefined ? undefined : clock.toInstant(after),
            ...(began !== undefined && { began: clock.toInstant(began) }),
            location,
          },
        ]
      : [],
  );
  const note = unread && t('{0} MiB of {1} were not read', Math.round(unread.bytes / 2 ** 20), name);
  const skipped = unread && {
    from: clock.toInstant(unread.from),
    to: clock.toInstant(unread.to),
    note: note ?? '',
  };
  const roleHistory = {
    from: clock.toInstant(first),
    to: clock.toInstant(last),
    roleChanges: datedChanges,
    isAtLevelWarn: facts.hasOnlyWarnings,
    isExcerpt: log.quoted !== undefined,
    ...(skipped ? { unread: skipped } : {}),
  };
  return { roleHistory, log, isFiltered: isFiltered(facts) };
}

/** Explains why a log's lines are not one server's history in order. Undefined if they are. */
function disorderOf({ facts, roleChanges, isInterleaved }: LogFacts, name: string): string | undefined {
  const steps = roleChanges.slice(1).map(({ stamp }, index) => stamp - (roleChanges[index]?.stamp ?? NaN));
  const backwardSteps = steps.filter((ms) => ms < 0);
  if (backwardSteps.length > 1 && backwardSteps.length > 2 * steps.filter((ms) => ms > 0).length)
    return t(
      '{0} is in reverse order (newest line first), so it is not used for roles or incidents. Reverse it with `tac`.',
      name,
    );
  const ids = writersOf(facts).map(({ value }) => value);
  if (ids.length < 2 || !(isInterleaved || backwardSteps.some((ms) => ms < -MAX_DISORDER_MS)))
    return undefined;
  return t(
    "{0} contains logs from servers {1}, so it is not used to detect roles or incidents. Put each server's log in its own file, or export the logs again with the pod or host.",
    name,
    ids.join(t(', ')),
  );
}
