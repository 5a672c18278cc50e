// Gives a meaning to each line of a short input that no rule has read, whichever program wrote it.
import { addServerLogs } from '../../advice/clients.ts';
import type { Advice } from '../../advice/step.ts';
import { diagnoseLines, explainLines, type LineFinding } from '../../diagnosis/diagnoseLines.ts';
import { quotedLine } from '../../facts/attachments/attachments.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { excerptsOf } from '../../facts/excerpts/excerptRecords.ts';
import { shortExcerpts } from '../../facts/excerpts/shortExcerpts.ts';
import { clientsOf, hasServerLogs } from '../../facts/sessions/clientLogs.ts';
import { quietServersOf } from '../../facts/setup/quietServers.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { inDocumentLines } from '../../files/excerpts/documentLines.ts';
import { fileOf } from '../../files/partAt.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { type Instant, instant, type Span } from '../../log/instant.ts';
import type { LooseRecord } from '../../log/looseRecord.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { IncidentsAnswer, ListedFinding, Problem } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { type ShortInput, shortInputsOf } from '../../workspace/shortInputs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { undatedLinesOf } from '../../workspace/undatedLines.ts';
import { isNewBeside, notesOnLogs, withProblems } from './besideFindings.ts';
import { toProtocolProblem } from './problems.ts';

/** Adds what the tables of errors know about the records that are left, such as `ZOO_ERROR … NoAuth`. */
export async function withRemainingLines(
  answer: IncidentsAnswer,
  snapshot: Snapshot,
  span: Span,
  isLocal: boolean,
): Promise<IncidentsAnswer> {
  let extended = answer;
  for (const input of await shortInputsOf(snapshot))
    extended = await withInput(extended, input, snapshot, span, isLocal);
  return extended;
}

async function withInput(
  answer: IncidentsAnswer,
  { uri, text, records, isNotes, isAlone }: ShortInput,
  snapshot: Snapshot,
  span: Span,
  isLocal: boolean,
): Promise<IncidentsAnswer> {
  const analyses = await mapConcurrently(await snapshot.ensembles(), 1, (ensemble) =>
    findIncidents(ensemble),
  );
  const clusters = analyses.map((analysis) => analysis.cluster);
  const [cluster] = clusters;
  const hasWholeLog = clusters.some((own) => hasServerLogs(own) && shortExcerpts(own).length === 0);
  if (!cluster || (hasWholeLog && !isNotes)) return answer;
  const earlier = [...answer.incidents, ...answer.problems];
  const undated = await (await undatedLinesOf(snapshot))?.snapshot.ensemble();
  const hasClients = clusters.some((own) => clientsOf(own).length > 0) || Boolean(undated?.clients?.length);
  const used = await usedLines(uri, earlier, clusters, snapshot);
  const wasRead = { server: answer.servers > 0, client: hasClients };
  const unused = records.filter(({ writer, lines, hasUnknownError }) => {
    // The rules for clients saw such a record, but could not read its error.
    if (hasUnknownError && earlier.length === 0) return true;
    return !(writer && wasRead[writer]) && !lines.some(({ line }) => used.has(line));
  });
  const added: Problem[] = [];
  for (const alike of Map.groupBy(diagnoseLines(unused, text), ({ topic }) => topic).values()) {
    const problem = await toProblem(alike, uri, cluster, snapshot);
    if (isNewBeside([...earlier, ...added], problem)) added.push(problem);
  }
  const problems = added.filter(({ undated, from, to }) => undated ?? (from <= span.to && to >= span.from));
  const isAllTime = span.from === -Infinity && span.to === Infinity;
  // Nobody picked the lines of a quiet pod's start script to ask about them.
  const isQuestion = isAllTime && (isAlone || isNotes || quietServersOf(cluster).length === 0);
  const explanations =
    isQuestion && earlier.length + added.length === 0 ? explainLines(unused, text, isLocal) : [];
  const isRecognised = hasClients || snapshot.logs.length + answer.servers + earlier.length > 0;
  const isAnswered = isRecognised || added.length + explanations.length > 0;
  const extended = await withProblems(answer, problems, snapshot);
  const notes = isAnswered && !isRecognised ? await notesOnLogs(snapshot) : extended.notes;
  return {
    ...extended,
    ...(isAlone && isAnswered && { fromShortInput: true }),
    notes: [...new Set([...(answer.omissions ?? []), ...explanations, ...notes])],
  };
}

/** Returns the lines of a file that show a cause, or that the rules for servers and clients have judged. */
async function usedLines(
  uri: string,
  findings: readonly ListedFinding[],
  clusters: readonly Cluster[],
  snapshot: Snapshot,
): Promise<Set<number>> {
  const excerpts = (await Promise.all(clusters.map((cluster) => excerptsOf(cluster)))).flat();
  const locations = [
    ...findings.flatMap(({ cause, lines }) => (isUnknownCause(cause) ? [] : lines)),
    ...excerpts.flatMap(({ server, records }) =>
      server ? records.filter(({ kind, exception }) => kind ?? exception) : [],
    ),
    ...clusters.flatMap((cluster) => clientsOf(cluster).flatMap(({ events }) => events)),
  ].flatMap((at) => (fileOf(at.uri) === uri ? { uri: at.uri, line: at.line } : []));
  return new Set(inDocumentLines(locations, snapshot).map(({ line }) => line));
}

/** Returns the time of a record, if a log with a clock has it. */
async function timeOf({ line }: LooseRecord, uri: string, snapshot: Snapshot): Promise<Instant | undefined> {
  for (const { log, clock } of await snapshot.dateOtherLogs()) {
    if (fileOf(log.uri) !== uri || log.quoted?.has(line) === false) continue;
    const record = await recordOnLine(log, line).catch(() => undefined);
    if (record?.line === line && Number.isFinite(record.stamp)) return clock.toInstant(record.stamp);
  }
  return undefined;
}

async function toProblem(
  findings: readonly LineFinding[],
  uri: string,
  cluster: Cluster,
  snapshot: Snapshot,
): Promise<Problem> {
  const [first, last] = [findings[0], findings.at(-1)] as [LineFinding, LineFinding];
  const at = await timeOf(first.record, uri, snapshot);
  const from = at ?? instant(0);
  const to = instant(Math.max(from, (at && (await timeOf(last.record, uri, snapshot))) ?? from));
  const evidence = [quotedLine({ uri, ...first.quote }, first.label, { at })];
  const lacksServerLogs = first.needsServerLogs && !hasServerLogs(cluster);
  const fix: Advice = (...context) => [first.fix(...context), lacksServerLogs && addServerLogs()];
  const problem = await toProtocolProblem(
    { ...first, fix, certainty: 'proven', servers: [], from, to, count: findings.length, evidence },
    cluster,
    {},
  );
  return at === undefined ? { ...problem, undated: true } : problem;
}
