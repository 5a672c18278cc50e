// What the lines of a short input add to each other, once all findings are known.
import { clientNoConnection } from '../../diagnosis/rules/clientLog/noConnection.ts';
import { EXCEPTION_RULES } from '../../diagnosis/rules/exceptions/index.ts';
import { faultKey, isOfClients } from '../../diagnosis/traits.ts';
import type { ExcerptRecord } from '../../facts/excerpts/excerptRecords.ts';
import { MAX_EVENT_MS } from '../../facts/state/history/logCoverage.ts';
import { fileOf } from '../../files/partAt.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { describedBy } from '../../incidents/statements.ts';
import type { Span } from '../../log/instant.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { IncidentsAnswer, ListedFinding, Problem } from '../../protocol/incidents.ts';
import { timeNotes } from '../../workspace/clocks/timeDoubts.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { onlyClientsNote } from './incidentCoverage.ts';
import { isError, uncitedLineNotes } from './lineNotes.ts';
import { MAX_UNEXPLAINED, unexplainedPatterns } from './patterns.ts';

const isNear = (finding: ListedFinding, other: Span | ListedFinding): boolean =>
  'undated' in finding ||
  'undated' in other ||
  (finding.from - MAX_EVENT_MS <= other.to && other.from - MAX_EVENT_MS <= finding.to);

/** Whether a problem says more than some findings: it is another fault, or a symptom that none of them explains. */
export function isNewBeside(findings: readonly ListedFinding[], problem: Problem): boolean {
  const { cause } = problem;
  const accountsFor = (other: ListedFinding): boolean => {
    if (!isUnknownCause(cause)) return faultKey(other.cause) === faultKey(cause);
    if (other.findingType === 'incident' || other.cause.id === cause.id || VAGUE_IDS.has(cause.id))
      return true;
    // What a client did explains nothing that happened to a server.
    return !isUnknownCause(other.cause) && (cause.servers.length === 0 || !isOfClients(other.cause));
  };
  return !findings.some((other) => isNear(other, problem) && accountsFor(other));
}

/** These say only that something failed. */
const VAGUE_IDS: ReadonlySet<string> = new Set([EXCEPTION_RULES.unknown.id, clientNoConnection.id]);

/** Adds problems to an answer. The notes of an empty answer would deny them, and so would calling their files unread. */
export async function withProblems(
  answer: IncidentsAnswer,
  problems: readonly Problem[],
  snapshot: Snapshot,
): Promise<IncidentsAnswer> {
  if (problems.length === 0) return answer;
  const wasEmpty = answer.incidents.length + answer.problems.length === 0;
  return {
    ...answer,
    problems: [...problems, ...answer.problems].sort((a, b) => a.from - b.from),
    unread: answer.unread.filter(({ uri }) => !problems.some(({ lines }) => lines[0]?.uri === uri)),
    ...(wasEmpty && { notes: [...(answer.omissions ?? []), ...(await notesOnLogs(snapshot))] }),
  };
}

/** Returns the notes that hold whatever is found. */
export const notesOnLogs = async (snapshot: Snapshot): Promise<string[]> => [
  ...(await snapshot.ensemble()).notes,
  ...(await timeNotes(snapshot)),
];

/** Explains the warnings that no finding cites, and drops a client's guesses where a server's own lines say more. */
export async function withOtherLines(
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  span: Span,
): Promise<IncidentsAnswer> {
  const findings = [...answer.incidents, ...answer.problems];
  if (findings.length === 0 || !answer.fromShortInput) return answer;
  const ofServers = findings.filter(
    (finding) =>
      finding.cause.servers.length > 0 || (finding.findingType === 'incident' && finding.outages.length > 0),
  );
  const unexplained = unexplainedPatterns(answer).slice(0, MAX_UNEXPLAINED);
  const cited = [
    ...unexplained.map(({ at }) => at),
    ...findings.flatMap(({ lines }) => lines),
    ...(answer.otherWarnings ?? []),
  ];
  const isCited = ({ uri, line, endLine }: ExcerptRecord): boolean =>
    cited.some((own) => fileOf(own.uri) === fileOf(uri) && line <= own.line && own.line <= endLine);
  // A server that fails logs many warnings, which add nothing.
  const failures = ofServers.filter(
    (finding) =>
      finding.findingType === 'incident' || (!isOfClients(finding.cause) && !isUnknownCause(finding.cause)),
  );
  // An error may be the real cause, unless that is proven.
  const provenFailures = failures.filter(
    ({ cause }) => cause.certainty === 'proven' && !isUnknownCause(cause),
  );
  const isWanted = (record: ExcerptRecord): boolean => {
    const { at } = record;
    if (at < span.from || at > span.to) return false;
    const covering = isError(record) ? provenFailures : failures;
    return !covering.some((failure) => isNear(failure, { from: at, to: at }));
  };
  const notes: string[] = [];
  for (const ensemble of await snapshot.ensembles())
    notes.push(...(await uncitedLineNotes((await findIncidents(ensemble)).cluster, isCited, isWanted)));
  return {
    ...answer,
    // A client's list of what may be wrong with the server is then out of date.
    problems: answer.problems.map((problem) =>
      ofServers.some((other) => isNear(other, problem))
        ? { ...problem, ...describedBy(problem.statements.filter(({ role }) => role !== 'guess')) }
        : problem,
    ),
    notes: [...new Set([...(answer.omissions ?? []), ...notes, ...answer.notes])].filter(
      (note) => ofServers.length === 0 || note !== onlyClientsNote(),
    ),
  };
}
