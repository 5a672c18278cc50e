import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import { isFiltered, type LogFacts } from '../../workspace/nodes/logFacts.ts';

/** The server logs that are too incomplete for their role changes to show every outage. */
export interface ExcerptLogs {
  /**
   * Logs with missing lines: grep output, level WARN, or lines quoted in Markdown notes. A gap in them proves
   * nothing.
   */
  readonly excerpts: readonly DatedLog[];
  /**
   * The unfiltered logs, but only if none of them shows a server taking a role. Their lines may reveal
   * further outages.
   */
  readonly fragments: readonly DatedLog[];
}

/** A log that ends within this many ms after the loss of the leader counts as an excerpt. */
const CUT_OFF_MS = 5_000;
/** A single grep match with its context lines is smaller than this. */
const MAX_MATCH_BYTES = 16 << 10;

/** Finds the server logs that are excerpts or fragments. */
export function findExcerptLogs(ensemble: Ensemble, logs: readonly DatedLog[]): ExcerptLogs {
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
    ((facts.hasOnlyWarnings || (datedLog.log.size < MAX_MATCH_BYTES && serverLogs.length === 1)) &&
      ensemble.memberOf(datedLog.log.uri)?.periods.length === 0) ||
    // grep prints no separator for a file with a single match.
    (hasGrepOutput && datedLog.log.size < MAX_MATCH_BYTES && hasLostLink(facts) && !hasStart(facts));
  const others = serverLogs.filter((log) => !isExcerpt(log));
  const excerpts = serverLogs.filter(isExcerpt).map(({ datedLog }) => datedLog);
  const fragments: DatedLog[] = [];
  if (!others.some(({ facts }) => takesRole(facts)))
    for (const { datedLog, facts } of others) (endsAtLoss(facts) ? excerpts : fragments).push(datedLog);
  return { excerpts, fragments };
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
    (last ?? Infinity) - lastChange.stamp < CUT_OFF_MS
  );
}
