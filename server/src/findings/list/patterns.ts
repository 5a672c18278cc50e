import { isSameLine } from '../../protocol/lineLocation.ts';
import type { Failure } from '../../zookeeper/exceptions/failure.ts';
import { GENERAL_FAILURES } from '../../zookeeper/exceptions/generalFailures.ts';
import { isOwnFault, thrownIn } from '../../zookeeper/exceptions/readException.ts';
import { explainsErrors } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { groupWarnings } from '../../facts/messages/repeatedWarnings.ts';
import type { Omission } from '../../facts/omissions.ts';
import type { Incident, Pattern, Problem } from '../../protocol/incidents.ts';
import type { TaskControl } from '../../reading/yielder.ts';

const MAX_PATTERNS = 20;
/** A brief answer quotes this many unexplained patterns. */
export const MAX_UNEXPLAINED = 3;
/** A message this long before an incident still counts as part of it. */
const LEAD_MS = 2_000;

/** Errors that servers log whenever one of them stops or starts, or a connection ends. */
const ROUTINE_ERROR =
  /\b(?:Socket|SocketTimeout|EOF|Connect|Interrupted|ClosedChannel|CancelledKey|EndOfStream)Exception|Broken pipe|Connection reset|^(?:Exception while submitting quorum connection request.*\[(?:Terminated|Shutting down)|Failed connect to|Exiting JVM|ZKShutdownHandler is not|Last transaction was partial|Invalid configuration, only one server)/;

const { nullPointer, concurrent, cast, stack } = GENERAL_FAILURES;
const BUGS = new Set<Failure>([nullPointer, concurrent, cast, stack]);

/** Whether a message reports an error. A warning does if its exception is unknown, a bug or the server's own fault. */
function isError({ level, template }: Pattern): boolean {
  const thrown = thrownIn([template]);
  if (isOwnFault(thrown?.failure)) return true;
  if (ROUTINE_ERROR.test(template)) return false;
  return level !== 'WARN' || (thrown !== undefined && (!thrown.failure || BUGS.has(thrown.failure)));
}

/** A client's failures, which have their own `harm`, explain no line of a server. */
const isOfServers = ({ harm }: Problem): boolean => harm === undefined;

interface IncidentsAndProblems {
  readonly incidents: readonly Incident[];
  readonly problems: readonly Problem[];
}

/**
 * Whether a pattern is an error that no incident or problem explains. An error is explained if it first and
 * last appears during one of them.
 */
export function isUnexplainedError(pattern: Pattern, { incidents, problems }: IncidentsAndProblems): boolean {
  if (!isError(pattern)) return false;
  const causes = [...incidents.filter(({ cause }) => explainsErrors(cause)), ...problems.filter(isOfServers)];
  const isCovered = (at: number): boolean =>
    causes.some((cause) => cause.from - LEAD_MS <= at && ('open' in cause || at <= cause.to + LEAD_MS));
  return !isCovered(pattern.from) || !isCovered(pattern.to);
}

const isUnknownWarning = ({ unknown, template }: Pattern): boolean =>
  unknown === true && !ROUTINE_ERROR.test(template) && !thrownIn([template]);

/** Whether a pattern is an unexplained error, or a warning that is not known and comes without an exception. */
export const rulesOutAllClear = (pattern: Pattern, findings: IncidentsAndProblems): boolean =>
  isUnexplainedError(pattern, findings) ||
  (isUnknownWarning(pattern) &&
    findings.incidents.length + findings.problems.filter(isOfServers).length === 0);

/** Returns the unexplained errors and the unknown warnings, except those that are quoted as evidence. */
export function unexplainedPatterns(
  findings: IncidentsAndProblems & { readonly patterns: readonly Pattern[] },
): Pattern[] {
  const quoted = [...findings.incidents, ...findings.problems].flatMap(({ lines }) => lines);
  return findings.patterns.filter(
    (pattern) =>
      (isUnexplainedError(pattern, findings) || isUnknownWarning(pattern)) &&
      !quoted.some((line) => isSameLine(pattern.at, line)),
  );
}

/**
 * Finds the patterns of warnings and errors in a time range. Unexplained errors come first, then messages
 * that first appear in an incident, then other repeated ones. Rejects with the signal's reason.
 */
export async function findPatterns(
  cluster: Cluster,
  findings: IncidentsAndProblems,
  requestedSpan: { readonly from: number; readonly to: number },
  control: TaskControl,
): Promise<{ patterns: Pattern[]; omissions: Omission[]; errors?: number }> {
  const { incidents } = findings;
  const { groups, omission } = await groupWarnings(cluster.servers, requestedSpan, control);
  // If only a part of the logs was read, a message may have appeared before that part.
  const isWhole = !omission && (!cluster.span || requestedSpan.from <= cluster.span.from);
  const patterns = groups.map(({ servers, ...group }): Pattern => {
    const newIn = incidents.findLastIndex(
      ({ ensemble, from, to, open }) =>
        isWhole && ensemble === cluster.name && from - LEAD_MS <= group.from && (open ?? group.from <= to),
    );
    return {
      ...group,
      servers: [...servers].map(({ node, myid }) => ({ node, ...(myid !== undefined && { myid }) })),
      ...(newIn >= 0 && { newIn }),
      ...(omission && { atLeast: true }),
    };
  });
  const rank = ({ newIn, count, level }: Pattern): number =>
    (newIn === undefined ? 4 : 0) + (count > 1 ? 0 : 2) + (level === 'WARN' ? 1 : 0);
  // A message that each server logs once at startup does not count as repeating.
  const isRepeated = ({ count, servers }: Pattern): boolean => count > Math.max(2, servers.length);
  const unexplained = patterns.filter((pattern) => isUnexplainedError(pattern, findings));
  const errors = new Set(
    unexplained.length > 0 ? unexplained : patterns.filter((pattern) => rulesOutAllClear(pattern, findings)),
  );
  const ranked = patterns
    .filter((pattern) => isRepeated(pattern) || pattern.newIn !== undefined || errors.has(pattern))
    .sort((a, b) => Number(errors.has(b)) - Number(errors.has(a)) || rank(a) - rank(b) || b.count - a.count)
    .slice(0, MAX_PATTERNS);
  return {
    patterns: ranked,
    omissions: omission ? [omission] : [],
    errors: groups.reduce((sum, { level, count }) => sum + (level === 'WARN' ? 0 : count), 0),
  };
}
