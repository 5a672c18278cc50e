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
import { lineNumbersOf } from '../../files/excerpts/notesLog.ts';
import { fileOf } from '../../files/partAt.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { type Instant, instant, type Span } from '../../log/instant.ts';
import type { LooseRecord, TextLine } from '../../log/looseRecord.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { IncidentsAnswer, LineLocation, ListedFinding, Problem } from '../../protocol/incidents.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { timeNotes } from '../../workspace/clocks/timeDoubts.ts';
import { uriOfText } from '../../workspace/pastedText.ts';
import { type ShortInput, shortInputsOf, snapshotOfLines } from '../../workspace/shortInputs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { standInsOf } from '../../workspace/standIns.ts';
import { isOutputOfZooKeeper } from '../../zookeeper/attachments.ts';
import { mentionsZooKeeper } from '../../zookeeper/exceptions/namedErrors.ts';
import { chooseProblems } from './chooseProblems.ts';
import { toProtocolProblem } from './problems.ts';
import { asProblem, withUndated } from './undated.ts';

interface PassContext {
  readonly snapshot: Snapshot;
  readonly span: Span;
  readonly isLocal: boolean;
  /** Runs all rules on a snapshot. */
  readonly diagnose: (snapshot: Snapshot) => Promise<IncidentsAnswer>;
}

/** The most excerpts of console output that are diagnosed in one text. */
const MAX_OUTPUTS = 50;

/** Adds what the lines of short inputs show that no rule has used, whichever program wrote them. */
export async function withLastPass(answer: IncidentsAnswer, context: PassContext): Promise<IncidentsAnswer> {
  let extended = answer;
  for (const input of await shortInputsOf(context.snapshot))
    extended = await withInput(extended, input, context);
  return extended;
}

const clustersOf = (snapshots: readonly Snapshot[]): Promise<Cluster[]> =>
  Promise.all(snapshots.map(async (snapshot) => (await findIncidents(snapshot)).cluster));

/**
 * Reads one input twice more, and lets `chooseProblems` decide what that adds. First the rules get each writer's
 * lines by themselves. Then the tables of errors get each record that is left, such as `ZOO_ERROR … NoAuth`.
 */
async function withInput(
  answer: IncidentsAnswer,
  input: ShortInput,
  context: PassContext,
): Promise<IncidentsAnswer> {
  const { snapshot, span } = context;
  const { uri, text, records, isNotes } = input;
  const clusters = await clustersOf(await snapshot.ensembles());
  const [cluster] = clusters;
  if (!cluster || (hasWholeLog(clusters) && !isNotes)) return answer;
  const standIns = await clustersOf(standInsOf(snapshot).map((standIn) => standIn.snapshot));
  const earlier = [...answer.incidents, ...answer.problems];
  const hasClients = [...clusters, ...standIns].some((own) => clientsOf(own).length > 0);
  const reading: FirstReading = { answer, earlier, clusters, hasClients, hasStandIns: standIns.length > 0 };

  const parts = await partsToReread(input, reading, snapshot);
  const ofParts = await mapConcurrently(parts, 1, (lines) => diagnoseApart(lines, input, context));

  const apart = chooseProblems(answer, ofParts).added;
  const used = await usedLines(uri, [...earlier, ...apart], clusters, snapshot);
  const wasRead = { server: answer.servers + apart.length > 0, client: hasClients || apart.length > 0 };
  const unused = records.filter(({ writer, lines, hasUnknownError }) => {
    // The rules for clients saw such a record, but could not read its error.
    if (hasUnknownError && earlier.length + apart.length === 0) return true;
    if (writer && wasRead[writer]) return false;
    return !lines.some(({ line }) => used.has(line));
  });
  const ofLines = await mapConcurrently(
    [...Map.groupBy(diagnoseLines(unused, text), ({ label }) => label).values()],
    1,
    async (alike) => [await toProblem(alike, uri, cluster, snapshot)],
  );

  const { added, kept } = chooseProblems(answer, [...ofParts, ...ofLines]);
  const problems = added
    .filter(({ undated, from, to }) => undated ?? (from <= span.to && to >= span.from))
    .map((problem) => ({ ...problem, ensemble: cluster.ensemble.name }));
  const isAllTime = span.from === -Infinity && span.to === Infinity;
  // Nobody picked the lines of a quiet pod's start script to ask about them.
  const isQuestion = isAllTime && (input.isAlone || isNotes || quietServersOf(cluster).length === 0);
  const explanations =
    isQuestion && earlier.length + added.length === 0 ? explainLines(unused, text, context.isLocal) : [];
  const isRecognised = hasClients || snapshot.logs.length + answer.servers + earlier.length > 0;
  if (added.length + explanations.length === 0)
    return isRecognised && input.isAlone ? { ...answer, fromShortInput: true } : answer;
  // The notes of an empty answer would deny what was found.
  const areNotesValid = isRecognised && (earlier.length > 0 || problems.length === 0);
  const notes = areNotesValid
    ? answer.notes
    : [...clusters.flatMap(({ ensemble }) => ensemble.notes), ...(await timeNotes(snapshot))];
  return {
    ...answer,
    ...(input.isAlone && { fromShortInput: true }),
    problems: [...problems, ...kept].sort((a, b) => a.from - b.from),
    notes: [...new Set([...(answer.omissions ?? []), ...explanations, ...notes])],
  };
}

/** What the rules made of the snapshot before an input is read again. */
interface FirstReading {
  readonly answer: IncidentsAnswer;
  /** The incidents and problems of that answer. */
  readonly earlier: readonly ListedFinding[];
  readonly clusters: readonly Cluster[];
  /** Whether any lines were read as the log of a client. */
  readonly hasClients: boolean;
  /** Whether any lines had no dates. */
  readonly hasStandIns: boolean;
}

const hasWholeLog = (clusters: readonly Cluster[]): boolean =>
  clusters.some((cluster) => hasServerLogs(cluster) && shortExcerpts(cluster).length === 0);

/** Returns the groups of lines that the rules have not yet seen by themselves. */
async function partsToReread(
  input: ShortInput,
  { answer, earlier, clusters, hasClients, hasStandIns }: FirstReading,
  snapshot: Snapshot,
): Promise<(readonly TextLine[])[]> {
  const { uri, text, records } = input;
  // A server's warning may have been joined with a line beside it, as if the text were wrapped.
  const judged = await usedLines(uri, earlier, clusters, snapshot);
  const isMissed = ({ writer, known, level, line }: LooseRecord): boolean =>
    writer === 'server' && known !== undefined && level !== 'INFO' && !judged.has(line);
  const hasFindings = earlier.length > 0;
  const wereServersRead =
    answer.servers > 0 && (hasWholeLog(clusters) || hasFindings || !records.some(isMissed));
  const parts: (readonly TextLine[])[] = [];
  if (!wereServersRead) parts.push(linesOf(records, 'server'));
  if (hasStandIns) parts.push(...linesOfEachServer(records));
  if (!hasClients && !hasFindings) parts.push(linesOf(records, 'client'));
  else parts.push(linesOf(aboveFirstRecord(records), 'client'));
  // What a script printed, such as `Error contacting service. It is probably not running.`
  parts.push(...outputsIn(input, answer.servers === 0 && mentionsZooKeeper(text)));
  return parts.filter(({ length }) => length > 0);
}

const linesOf = (records: readonly LooseRecord[], writer: LooseRecord['writer']): TextLine[] =>
  records.flatMap((record) => (record.writer === writer ? record.lines : []));

/** Returns what was copied from above the first line with a time, such as the exception of an earlier record. */
function aboveFirstRecord(records: readonly LooseRecord[]): readonly LooseRecord[] {
  const first = records.findIndex(({ lines }) => /\d:\d\d:\d\d/.test(lines[0]?.text ?? ''));
  return records.slice(0, Math.max(0, first));
}

/** Splits the lines of several servers by their myid. Without dates, they were read as the log of one. */
function linesOfEachServer(records: readonly LooseRecord[]): TextLine[][] {
  const byMyid = new Map<string, TextLine[]>();
  let myid: string | undefined;
  for (const record of records.filter(({ writer }) => writer !== 'client')) {
    // The exception below a message has no myid.
    myid = record.myid ?? myid;
    if (myid !== undefined) byMyid.set(myid, [...(byMyid.get(myid) ?? []), ...record.lines]);
  }
  return byMyid.size > 1 ? [...byMyid.values()] : [];
}

/** Returns what scripts printed, if it names ZooKeeper or `isRelevant` anyway. */
const outputsIn = ({ outputs }: ShortInput, isRelevant: boolean): (readonly TextLine[])[] =>
  outputs
    .filter((lines) => isRelevant || isOutputOfZooKeeper('', lines.map(({ text }) => text).join('\n')))
    .slice(0, MAX_OUTPUTS);

/** Runs the rules on some lines of an input, as if it had no others. */
async function diagnoseApart(
  lines: readonly TextLine[],
  { uri, outputs }: ShortInput,
  { snapshot, diagnose }: PassContext,
): Promise<Problem[]> {
  // The time of the file says nothing about the output that it quotes.
  const apart = await snapshotOfLines(outputs.includes(lines) ? uriOfText('lines') : uri, lines, snapshot);
  const { incidents, problems } = await withUndated(await diagnose(apart), apart, diagnose);
  const outages = await Promise.all(incidents.map((incident) => asProblem(incident, apart)));
  // Lines that share a line of the input were read one below the other.
  const numbers = lineNumbersOf(lines);
  const inInput = <Location extends LineLocation>(at: Location): Location => ({
    ...at,
    uri,
    line: lines[numbers.indexOf(at.line)]?.line ?? at.line,
  });
  return [...outages, ...problems].map(({ cause, ...problem }) => ({
    ...problem,
    cause: { ...cause, ...(cause.at && { at: inInput(cause.at) }) },
    lines: problem.lines.map(inInput),
  }));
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
    if (fileOf(log.uri) !== uri || log.quoted?.has(line) === false || log.recognition.standIn) continue;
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
