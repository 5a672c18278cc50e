import { isFromExcerpts, type LogFile } from '../../../files/logFile.ts';
import { fileOf } from '../../../files/partAt.ts';
import type { DatedLog } from '../../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../../workspace/nodes/ensemble.ts';
import { isFiltered, type LogFacts } from '../../../workspace/nodes/logFacts.ts';

/**
 * What a missing line proves. In a `complete` log, that the event did not happen. A log with all `warnings`
 * proves that only for errors. In `some-lines`, such as grep output or a quotation, a gap proves nothing.
 */
export type Coverage = 'complete' | 'warnings' | 'some-lines' | 'none';

/** What the server logs of an ensemble cover. */
export interface LogCoverage {
  /** The coverage of a server log, and `none` for any other file. */
  of(uri: string): Coverage;
  /** The server logs that are not complete. */
  readonly partial: readonly DatedLog[];
  /**
   * The complete logs, but only if they are excerpts, or none of them shows a server taking a role. Their lines
   * may reveal further outages.
   */
  readonly fragments: readonly DatedLog[];
  /** False if no log shows a server starting, so that the logs may be windows cut from longer ones. */
  readonly showsStart: boolean;
  /** True if all logs are excerpts: short with gaps, or a few lines in one file about one event. */
  readonly isSparse: boolean;
}

/** The coverage of a server's logs together. */
export function combinedCoverage(logs: readonly Coverage[]): Coverage {
  if (logs.includes('complete')) return 'complete';
  if (logs.includes('some-lines')) return 'some-lines';
  return logs.includes('warnings') ? 'warnings' : 'none';
}

/** A log that ends within this many ms after the loss of the leader counts as an excerpt. */
const CUT_OFF_MS = 5_000;
/** A single grep match with its context lines is smaller than this. */
const MAX_MATCH_BYTES = 16 << 10;
/** Lines of excerpts that are further apart than this are about different events, in ms. */
export const MAX_EVENT_MS = 3_600_000;

/** Decides how complete each server log is. */
export function findCoverage(ensemble: Ensemble, logs: readonly DatedLog[]): LogCoverage {
  const { roster } = ensemble;
  const serverLogs = logs.flatMap((datedLog) => {
    const facts = datedLog.log.dialect.catalogue && roster.factsByLog.get(datedLog.log.uri);
    return facts ? [{ datedLog, facts }] : [];
  });
  const hasGrepOutput = serverLogs.some(({ facts }) => facts.hasMissingLines && !facts.hasOnlyWarnings);
  const isExcerpt = ({ datedLog, facts }: (typeof serverLogs)[number]): boolean =>
    isFiltered(facts) ||
    (facts.hasOnlyRoleLines && !isStandalone(facts)) ||
    // A few warnings by themselves may be the complete log of a failed start.
    (facts.hasOnlyWarnings && (serverLogs.length > 1 || hasLostLink(facts))) ||
    ((facts.hasOnlyWarnings ||
      isFromExcerpts(datedLog.log) ||
      (datedLog.log.size < MAX_MATCH_BYTES && serverLogs.length === 1)) &&
      ensemble.memberOf(datedLog.log.uri)?.periods.length === 0) ||
    // grep prints no separator for a file with a single match.
    (hasGrepOutput && datedLog.log.size < MAX_MATCH_BYTES && hasLostLink(facts) && !hasStart(facts));
  const others = serverLogs.filter((log) => !isExcerpt(log));
  const showsRoles = others.some(({ facts }) => takesRole(facts));
  const cutOff = showsRoles ? [] : others.filter(({ facts }) => endsAtLoss(facts));
  const partial = [...serverLogs.filter(isExcerpt), ...cutOff];
  const byUri = new Map(serverLogs.map(({ datedLog }): [string, Coverage] => [datedLog.log.uri, 'complete']));
  for (const { datedLog, facts } of partial)
    byUri.set(
      datedLog.log.uri,
      facts.hasOnlyWarnings && !isFromExcerpts(datedLog.log) ? 'warnings' : 'some-lines',
    );
  const showsStart = ensemble.members.some(({ periods }) => periods.some(({ role }) => role === 'starting'));
  const all = [...logs, ...(ensemble.clients ?? [])].map(({ log }) => log);
  // The logs that share a file each have its size.
  const sizes = new Map(all.map(({ uri, size }) => [fileOf(uri), size]));
  const isShort = [...sizes.values()].reduce((sum, size) => sum + size, 0) < MAX_MATCH_BYTES;
  const hasGaps = (log: LogFile): boolean =>
    isFromExcerpts(log) || (isShort && byUri.get(log.uri) === 'some-lines');
  const isOneEvent = ({ facts: { first, last } }: (typeof serverLogs)[number]): boolean =>
    (last ?? 0) - (first ?? 0) < MAX_EVENT_MS;
  const isFewLines =
    isShort && sizes.size === 1 && !showsStart && (logs.length === 0 || serverLogs.some(isOneEvent));
  // The whole log of a quiet server is short too.
  const hasQuietServer = roster.nodes.some((node) => node.collected && node.logs.length === 0);
  const isSparse = (isFewLines && !hasQuietServer) || (all.length > 0 && all.every(hasGaps));
  const fragments = showsRoles && !isSparse ? [] : others.filter((other) => !cutOff.includes(other));
  return {
    of: (uri) => byUri.get(uri) ?? 'none',
    partial: partial.map(({ datedLog }) => datedLog),
    fragments: fragments.map(({ datedLog }) => datedLog),
    showsStart,
    isSparse,
  };
}

const takesRole = ({ roleChanges, unread }: LogFacts): boolean =>
  unread !== undefined ||
  roleChanges.some(
    ({ change }) => change.kind === 'has-role' || (change.kind === 'role' && change.role !== 'looking'),
  );

const hasStart = ({ roleChanges }: LogFacts): boolean =>
  roleChanges.some(({ change }) => change.kind === 'start');

const isStandalone = ({ roleChanges }: LogFacts): boolean =>
  roleChanges.some(({ change }) => change.kind === 'role' && change.role === 'standalone');

const hasLostLink = ({ roleChanges, peerAddresses, lost }: LogFacts): boolean =>
  peerAddresses.length > 0 ||
  lost.serverIds.length > 0 ||
  roleChanges.some(({ change }) => change.kind === 'lost' && change.role !== undefined);

function endsAtLoss({ roleChanges, last }: LogFacts): boolean {
  const lastChange = roleChanges.at(-1);
  return (
    lastChange?.change.kind === 'lost' &&
    lastChange.change.role !== 'leading' &&
    last !== undefined &&
    last - lastChange.stamp < CUT_OFF_MS
  );
}
