import { diagnoseLines, explainLines, type LineFinding } from '../../diagnosis/diagnoseLines.ts';
import { quotedLine } from '../../facts/attachments/attachments.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { excerptsOf } from '../../facts/excerpts/excerptRecords.ts';
import { shortExcerpts } from '../../facts/excerpts/shortExcerpts.ts';
import { clientsOf, hasServerLogs } from '../../facts/sessions/clientLogs.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { inDocumentLines } from '../../files/excerpts/documentLines.ts';
import { fileOf } from '../../files/partAt.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { type Instant, instant, type Span } from '../../log/instant.ts';
import { listsBy } from '../../log/listsBy.ts';
import type { LooseRecord, TextLine } from '../../log/looseRecord.ts';
import { categoryOf, isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Incident, IncidentsAnswer, Problem } from '../../protocol/incidents.ts';
import { timeNotes } from '../../workspace/clocks/timeDoubts.ts';
import { uriOfText } from '../../workspace/pastedText.ts';
import { type ShortInput, shortInputsOf, snapshotOfLines } from '../../workspace/shortInputs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { standInsOf } from '../../workspace/standIns.ts';
import { isOutputOfZooKeeper } from '../../zookeeper/attachments.ts';
import { mentionsZooKeeper } from '../../zookeeper/exceptions/namedErrors.ts';
import { toProtocolProblem } from './problems.ts';
import { asProblem, withUndated } from './undated.ts';

interface PassContext {
  readonly snapshot: Snapshot;
  readonly span: Span;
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

async function withInput(
  answer: IncidentsAnswer,
  input: ShortInput,
  context: PassContext,
): Promise<IncidentsAnswer> {
  const { snapshot, span } = context;
  const { uri, text, isNotes, isAlone } = input;
  const clusters = await clustersOf(await snapshot.ensembles());
  const [cluster] = clusters;
  const isWholeLog = clusters.some((own) => hasServerLogs(own) && shortExcerpts(own).length === 0);
  if (!cluster || (isWholeLog && !isNotes)) return answer;
  const standIns = await clustersOf(standInsOf(snapshot).map((standIn) => standIn.snapshot));
  const hasClients = [...clusters, ...standIns].some((own) => clientsOf(own).length > 0);
  const earlier = [...answer.incidents, ...answer.problems];
  // A server's message may have been joined with a line beside it, as if the text were wrapped.
  const judged = await usedLines(uri, earlier, clusters, snapshot);
  const isMissed = ({ writer, known, level, line }: LooseRecord): boolean =>
    writer === 'server' && known !== undefined && level !== 'INFO' && !judged.has(line);
  const hasServers =
    answer.servers > 0 && (isWholeLog || earlier.length > 0 || !input.records.some(isMissed));
  const apart = await diagnoseApart(input, answer, { hasServers, hasClients }, context);
  const found = [...earlier, ...apart];
  const used = await usedLines(uri, found, clusters, snapshot);
  const wasRead = ({ writer, lines }: LooseRecord): boolean =>
    (writer && (apart.length > 0 || (writer === 'server' ? answer.servers > 0 : hasClients))) === true ||
    lines.some(({ line }) => used.has(line));
  const unused = input.records.filter(
    (record) => !wasRead(record) || (record.hasUnknownError && found.length === 0),
  );
  const findings = diagnoseLines(unused, text);
  // One line gives one finding.
  const isKept = ({ cause }: Incident | Problem): boolean =>
    !isUnknownCause(cause) ||
    fileOf(cause.at?.uri ?? '') !== uri ||
    !findings.some(
      (own) => !isUnknownCause(own) && own.record.lines.some(({ line }) => line === cause.at?.line),
    );
  const added = apart.filter(isKept);
  for (const alike of listsBy(findings, ({ label }) => label).values())
    if (![...earlier, ...added].some((other) => covers(other, alike[0] as LineFinding)))
      added.push(await toProblem(alike, uri, cluster, snapshot));
  const problems = added
    .filter(({ undated, from, to }) => undated ?? (from <= span.to && to >= span.from))
    .map((problem) => ({ ...problem, ensemble: cluster.ensemble.name }));
  const isAllTime = span.from === -Infinity && span.to === Infinity;
  const explanations = isAllTime && earlier.length + added.length === 0 ? explainLines(unused, text) : [];
  const isRecognised = hasClients || snapshot.logs.length + answer.servers + earlier.length > 0;
  if (added.length + explanations.length === 0)
    return isRecognised && isAlone ? { ...answer, fromShortInput: true } : answer;
  // The notes of an empty answer would deny what was found.
  const notes =
    isRecognised && (earlier.length > 0 || problems.length === 0)
      ? answer.notes
      : [...clusters.flatMap(({ ensemble }) => ensemble.notes), ...(await timeNotes(snapshot))];
  return {
    ...answer,
    ...(isAlone && { fromShortInput: true }),
    problems: [...problems, ...answer.problems.filter(isKept)].sort((a, b) => a.from - b.from),
    notes: [...new Set([...(answer.omissions ?? []), ...explanations, ...notes])],
  };
}

/** Whether a finding says as much as a line does. A lost connection does not say that the session ended. */
function covers({ cause, lines }: Incident | Problem, finding: LineFinding): boolean {
  if (!isUnknownCause(finding)) return categoryOf(cause) === categoryOf(finding);
  return !finding.isExpiry || !isUnknownCause(cause) || lines.some(({ text }) => /expir|lost/i.test(text));
}

/** Diagnoses by themselves the lines of servers, clients and scripts that other lines hid from their readers. */
async function diagnoseApart(
  { uri, text, records, outputs }: ShortInput,
  { servers, incidents, problems }: IncidentsAnswer,
  { hasServers, hasClients }: { readonly hasServers: boolean; readonly hasClients: boolean },
  { snapshot, diagnose }: PassContext,
): Promise<Problem[]> {
  const linesOf = (writer: LooseRecord['writer']): TextLine[] =>
    records.flatMap((record) => (record.writer === writer ? record.lines : []));
  const isRelevant = servers === 0 && mentionsZooKeeper(text);
  const groups = [
    hasServers ? [] : linesOf('server'),
    hasClients || incidents.length + problems.length > 0 ? [] : linesOf('client'),
    ...outputs
      .filter((lines) => isRelevant || isOutputOfZooKeeper('', lines.map((line) => line.text).join('\n')))
      .slice(0, MAX_OUTPUTS),
  ];
  const found: Problem[] = [];
  for (const lines of groups.filter(({ length }) => length > 0)) {
    // The time of the file says nothing about the output that it quotes.
    const apart = await snapshotOfLines(outputs.includes(lines) ? uriOfText('lines') : uri, lines, snapshot);
    const answer = await withUndated(await diagnose(apart), apart, diagnose);
    const outages = await Promise.all(answer.incidents.map((incident) => asProblem(incident, apart)));
    const known = [...incidents, ...problems, ...found];
    const isNew = ({ cause }: Problem): boolean =>
      !known.some(
        (other) =>
          (other.cause.id === cause.id && ('kind' in other || other.cause.fix === cause.fix)) ||
          other.lines.some(({ line }) => line === cause.at?.line) ||
          // That a script saw a failure adds nothing to the failure itself.
          (isUnknownCause(cause) && ('kind' in other || !isUnknownCause(other.cause))),
      );
    found.push(...[...outages, ...answer.problems].filter(isNew));
  }
  return found.map(({ cause, lines, ...problem }) => ({
    ...problem,
    cause: { ...cause, ...(cause.at && { at: { ...cause.at, uri } }) },
    lines: lines.map((line) => ({ ...line, uri })),
  }));
}

/** Returns the lines of a file that show a cause, or that the rules for servers and clients have judged. */
async function usedLines(
  uri: string,
  findings: readonly (Incident | Problem)[],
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
  const problem = await toProtocolProblem(
    { ...first, certainty: 'proven', servers: [], from, to, count: findings.length, evidence },
    cluster,
    {},
  );
  return at === undefined ? { ...problem, undated: true } : problem;
}
