import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import type { Cluster, Server } from '../../facts/cluster.ts';
import { enclosingSpan, Omissions } from '../../facts/omissions.ts';
import { gcVerdicts } from '../../facts/pauses/gcVerdict.ts';
import { decidePause } from '../../facts/pauses/pauseVerdict.ts';
import { serverPausesIn } from '../../facts/pauses/serverPauses.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { incidents as incidentsIn } from '../../findings/list/incidents.ts';
import { countLogLines } from '../../findings/list/logLines.ts';
import { withLaterOmissions } from '../../findings/list/omissions.ts';
import { summarise } from '../../findings/summary.ts';
import { occurrenceOf } from '../../findings/verdict/occurrence.ts';
import { findIncidents } from '../../incidents/incidents.ts';
import { instant, type Interval, type Span } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { prepareForDisplay } from '../../output/prepareForDisplay.ts';
import { startOf } from '../../protocol/findingVerdict.ts';
import type { IncidentsAnswer, Problem } from '../../protocol/incidents.ts';
import type { Report, ReportedIncident, ReportedServer, ReportSubject } from '../../protocol/report.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { serverHostsOf } from '../../workspace/nodes/serverHosts.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { NotesAccess } from '../notes/notedLines.ts';
import { loadField, serverLoads } from '../servers/serverLoads.ts';
import { serversToDraw, writeStops } from '../servers/serverRoles.ts';
import { clientLanes } from '../sessions/clientLanes.ts';
import { countLogs, isQuickToFind } from '../unusual/countLogs.ts';
import { findMainStoryRows } from '../unusual/storyRows.ts';
import { findUnusual } from '../unusual/unusual.ts';
import { lostConnections } from './connections.ts';
import { joinReports } from './joinReports.ts';
import { toReportedClock, toReportedPauses, toReportedServer } from './reportedParts.ts';
import { withUserNotes } from './userNotes.ts';

/** The margin before and after an incident: a share of its length, with a minimum. */
const PICTURE_MARGIN_SHARE = 0.15;
const MIN_PICTURE_MARGIN_MS = 1_000;

/**
 * Builds a report: what happened, what each server logged, and the evidence. Rejects with {@link
 * CannotAnswer} or the signal's reason.
 */
export async function buildReport(
  snapshot: Snapshot,
  about: ReportSubject,
  control: TaskControl = {},
  notesAccess: NotesAccess = {},
): Promise<Report> {
  const latest = await listIncidents(snapshot, control);
  // If the list was cut to the latest incidents (`totalOutages` is set), query the requested span instead.
  const query = latest.totalOutages === undefined ? {} : requestedSpanOf(about);
  const all = latest.totalOutages === undefined ? latest : await incidentsIn(snapshot, query, control);
  const numbered = all.incidents.map((incident, index) => ({ ...incident, number: index + 1 }));
  const chosen = requestedFinding(about, numbered, all.problems);
  const requested =
    chosen && isProblem(chosen) ? await occurrenceOf(chosen, about.problem?.at, snapshot, control) : chosen;
  const reports: Report[] = [];
  const ensembleSnapshots = await snapshot.ensembles(control.signal);
  const isOnlyEnsemble = ensembleSnapshots.length === 1;
  for (const ensembleSnapshot of ensembleSnapshots) {
    const { cluster } = await findIncidents(ensembleSnapshot, control);
    const isOwn = ({ ensemble }: Requested): boolean => ensemble === cluster.ensemble.name;
    const known = knownSpan(cluster, [...numbered, ...all.problems].filter(isOwn));
    const isRequested = requested ? isOwn(requested) : isOnlyEnsemble || covers(known, about);
    if (!isRequested) continue;
    const span = requested ? spanAround(requested) : clipToLogs(about, known);
    const ownAnswer = isOnlyEnsemble ? all : await incidentsIn(ensembleSnapshot, query, control);
    const ownIncidents = numbered.filter(isOwn);
    const reportOfEnsemble = await ensembleReport(
      ensembleSnapshot,
      span,
      requested ? [requested].filter((finding) => finding.findingType === 'incident') : ownIncidents,
      requested && isProblem(requested) ? { ...ownAnswer, problems: [requested] } : ownAnswer,
      control,
    );
    // `newIn` counts the incidents of one ensemble, and the report counts those of all.
    const patterns = reportOfEnsemble.patterns.map((pattern) => {
      const incident = pattern.newIn === undefined ? undefined : ownIncidents[pattern.newIn];
      return incident ? { ...pattern, newIn: incident.number - 1 } : pattern;
    });
    reports.push({ ...reportOfEnsemble, patterns });
  }
  const [first, ...more] = reports;
  if (!first) throw new CannotAnswer(t('The logs do not cover that time.'));
  const joined = isOnlyEnsemble ? first : joinReports([first, ...more], all);
  const hosts = serverHostsOf(snapshot);
  const report = await withUnusual(
    { ...joined, ...(hosts.length > 0 && { hosts }) },
    requested,
    about,
    snapshot,
    control,
  );
  return withUserNotes(
    report,
    requested ? undefined : requestedSpanOf(about),
    snapshot,
    notesAccess,
    control,
  );
}

/** Lists the incidents. If a limit left lines out, it first counts the messages, which the report needs anyway. */
async function listIncidents(snapshot: Snapshot, control: TaskControl): Promise<IncidentsAnswer> {
  const answer = await incidentsIn(snapshot, {}, control);
  if (!answer.omissions || !(await isQuickToFind(snapshot))) return answer;
  await countLogs(snapshot, 'quick', { signal: control.signal });
  return incidentsIn(snapshot, {}, control);
}

export const requestedSpanOf = ({ from, to, began }: ReportSubject): Span => ({
  from: from ?? began ?? -Infinity,
  to: to ?? began ?? Infinity,
});

const MAX_UNUSUAL_ROWS = 15;

async function withUnusual(
  report: Report,
  requested: Requested | undefined,
  { to }: ReportSubject,
  snapshot: Snapshot,
  { signal }: TaskControl,
): Promise<Report> {
  if (!(await isQuickToFind(snapshot))) {
    const note = t(
      'These large logs were not compared in full for what is unusual. To include it, open Unusual first, or run log-lens report --all.',
    );
    return withStoryRows({ ...report, notes: [...report.notes, note] }, snapshot, { signal });
  }
  const findings = requested ? [requested] : [...report.incidents, ...report.problems];
  const question = {
    findings,
    isChosen: requested !== undefined,
    scope: 'quick' as const,
    maxRows: MAX_UNUSUAL_ROWS,
    ...(to !== undefined && { to }),
  };
  const { shown, notes } = await prepareForDisplay(
    await findUnusual(snapshot, question, { signal }),
    snapshot,
  );
  // Without rows, the report has no section that could say what was not compared.
  const skipped = shown.rows.length === 0 ? shown.notes : [];
  const withRows = await withStoryRows(report, snapshot, { signal });
  return { ...withRows, unusual: shown, notes: [...new Set([...withRows.notes, ...skipped, ...notes])] };
}

async function withStoryRows(report: Report, snapshot: Snapshot, control: TaskControl): Promise<Report> {
  const { addTo, notes } = await findMainStoryRows(report, snapshot, control);
  const complete = (part: Report): Report => ({
    ...addTo(part),
    ...(part.sections && { sections: part.sections.map(complete) }),
  });
  return { ...complete(report), notes: [...report.notes, ...notes] };
}

const covers = (span: Interval | undefined, { from = -Infinity, to = Infinity }: ReportSubject): boolean =>
  span !== undefined && span.from <= to && span.to >= from;

/** Leaves a span open where it reaches an end of the servers' logs, because the clients' may go on. */
const openAtEnds = ({ from, to }: Interval, logs: Interval | undefined): Interval => ({
  from: from <= (logs?.from ?? from) ? instant(-Infinity) : from,
  to: to >= (logs?.to ?? to) ? instant(Infinity) : to,
});

/** Builds the report on one ensemble. */
async function ensembleReport(
  snapshot: Snapshot,
  span: Interval,
  numbered: readonly ReportedIncident[],
  all: IncidentsAnswer,
  control: TaskControl,
): Promise<Report> {
  const diagnosed = await findIncidents(snapshot, control);
  const { cluster } = diagnosed;
  const isWithin = ({ from, to }: Span): boolean => from <= span.to && to >= span.from;
  const incidents = numbered.filter(isWithin);
  const unexamined = new Omissions();
  const serverPauses = await serverPausesIn(cluster, span, { ...control, omissions: unexamined });
  const verdicts = await gcVerdicts(
    cluster.logs,
    { pivot: span.to, window: span, isPeriod: true, provisional: false },
    control,
    snapshot.serverOfLog,
  );
  const evidence = incidents.flatMap(({ lines }) => lines);
  const problems = all.problems.filter((problem) => problem.undated ?? isWithin(problem));
  // Recompute recurrences and the verdicts on changes for a partial span, because they depend on it.
  const isWhole = incidents.length === all.incidents.length && span.to >= (cluster.span?.to ?? Infinity);
  const inSpan =
    isWhole || (incidents.length < 2 && !all.changes) ? all : await incidentsIn(snapshot, span, control);
  const recurrences = inSpan.incidents.length === incidents.length ? inSpan.recurrences : [];
  const withoutLogs = serversToDraw(cluster, incidents).filter((server) => !cluster.servers.includes(server));
  const loads = await serverLoads(cluster);
  const toReported = (server: Server): ReportedServer => ({
    ...toReportedServer(server, diagnosed, span, serverPauses, evidence),
    ...loadField(loads, server.node),
  });
  const fullReport: Report = {
    ...span,
    summary: summarise({ incidents, problems, recurrences }),
    recurrences,
    zone: mostCommonZone(cluster.ensemble),
    ...(all.zoneAssumed && { zoneAssumed: true }),
    ...(all.fromExcerpts && { fromExcerpts: true }),
    incidents,
    ...(all.totalOutages !== undefined && numbered.length > 1 && { totalOutages: all.totalOutages }),
    problems,
    patterns: all.patterns.filter(isWithin),
    logLines: await countLogLines(cluster, openAtEnds(span, cluster.span)),
    ensembles: all.ensembles,
    changes: (inSpan.changes ?? []).filter(({ instant: at }) => at >= span.from),
    noWrites: writeStops(incidents, diagnosed.history),
    servers: cluster.servers.map(toReported),
    serversWithoutLogs: withoutLogs.map(toReported),
    clients: (await clientLanes(snapshot, diagnosed, control))
      .map(({ name, disruptions }) => ({ name, disruptions: disruptions.filter(isWithin) }))
      .filter(({ disruptions }) => disruptions.length > 0),
    pauses: await mapConcurrently(verdicts, 1, (verdict) =>
      toReportedPauses(decidePause(verdict, { ensemblePauses: serverPauses }), span, cluster.logs, control),
    ),
    connections: lostConnections(incidents, cluster, span),
    clocks: cluster.logs.map(toReportedClock),
    ...withLaterOmissions(
      withLaterOmissions(all, cluster, span),
      { ...cluster, omissions: unexamined },
      span,
    ),
    unread: all.unread,
  };
  const { shown, notes } = await prepareForDisplay(fullReport, snapshot);
  return { ...shown, notes: [...shown.notes, ...notes] };
}

type Requested = ReportedIncident | Problem;

const isProblem = (finding: Requested): finding is Problem => finding.findingType === 'problem';

/** Returns the requested incident or problem, or undefined if a time range was requested. */
export function requestedFinding(
  { incident, began, problem }: ReportSubject,
  all: readonly ReportedIncident[],
  problems: readonly Problem[],
): Requested | undefined {
  if (incident === undefined && began === undefined) return undefined;
  // Problems are numbered on from the last incident.
  const match = problem
    ? problems.find(({ from, title }) => from === began && title === problem.title)
    : (all.find(({ number, from }) => number === incident || from === began) ??
      problems[(incident ?? 0) - all.length - 1]);
  if (match) return match;
  if (all.length === 0) throw new CannotAnswer(t('No incident found in these logs.'));
  throw new CannotAnswer(
    incident === undefined
      ? t('That incident is no longer in the list. Incidents found: {0}.', all.length)
      : t('There is no incident {0}. Incidents found: {1}.', incident, all.length),
  );
}

function spanAround(finding: Requested): Interval {
  if ('undated' in finding) return { from: instant(0), to: instant(0) };
  const from = startOf(finding);
  const to = finding.to;
  const marginMs = Math.max(MIN_PICTURE_MARGIN_MS, PICTURE_MARGIN_SHARE * (to - from));
  return { from: instant(from - marginMs), to: instant(to + marginMs) };
}

/** Returns the time that the server logs and the findings cover. If findings exist and nothing has a date, it is 0 to 0. */
function knownSpan({ span }: Cluster, findings: readonly Requested[]): Interval | undefined {
  const spans = [...(span ? [span] : []), ...findings.filter((finding) => !('undated' in finding))];
  if (spans.length === 0) return findings.length > 0 ? { from: instant(0), to: instant(0) } : undefined;
  const { from, to } = enclosingSpan(spans);
  return { from: instant(from), to: instant(to) };
}

function clipToLogs(about: ReportSubject, span: Interval | undefined): Interval {
  if (!span) throw new CannotAnswer(t('No ZooKeeper server log was found, so there is nothing to report.'));
  const from = Math.max(span.from, about.from ?? span.from);
  const to = Math.min(span.to, about.to ?? span.to);
  if (from <= to) return { from: instant(from), to: instant(to) };
  const [first = '', last = ''] = [span.from, span.to].map((at) => formatMoment(at, 'UTC'));
  throw new CannotAnswer(t('The logs do not cover that time. They run from {0} to {1}.', first, last));
}
