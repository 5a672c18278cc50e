import { firstIndexWhere } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { type Instant, instant, type Interval } from '../../log/instant.ts';
import type { Certainty } from '../../protocol/incidents.ts';
import type { Cluster, Server } from '../cluster.ts';
import { findFullHeap, fullHeapsOf } from '../pauses/fullHeap.ts';
import { outagesOf, type ServerOutage } from '../state/outages/outages.ts';
import { periodsInRole } from '../state/roles/periods.ts';
import { outputAtEnd } from './consoleOutput.ts';
import { endsInDocker } from './docker.ts';
import { END_ORDER, type EndReport, isServerUnit, REPORT_SLACK_MS } from './endReport.ts';
import { endsOnHosts } from './host.ts';
import { endInOutput, endsInJvmOutput } from './jvm.ts';
import { endsInKubernetes } from './kubernetes.ts';
import { processEndOf } from './processEnd.ts';
import { hostEndsIn } from './systemLog.ts';

/** The reports about the end of one process. */
export interface ReportedEnd {
  /** The most informative report. */
  readonly report: EndReport;
  /** That report, followed by all that agree with it. */
  readonly reports: readonly EndReport[];
  /** How certain it is that this process ended that way. */
  readonly certainty: Certainty;
}

/** All reports about ended processes in the files that were collected with the logs. */
export const endReports = cached(async (cluster: Cluster): Promise<EndReport[]> => [
  ...(await endsInJvmOutput(cluster)),
  ...endsInKubernetes(cluster),
  ...(await endsInDocker(cluster)),
  ...(await endsOnHosts(cluster)),
]);

/**
 * The longest gap in a log that still links a report to its server. After a longer one, the report may be
 * about another JVM.
 */
const SHORT_GAP_MS = 120_000;

/** Finds the reports about the process end that began an outage. */
export const reportedEndOf = cached(
  async (outage: ServerOutage, cluster: Cluster): Promise<ReportedEnd | undefined> => {
    const end = await processEndOf(outage, cluster);
    if (!end || end.failure) return undefined;
    const { server, from } = outage;
    const downs = periodsInRole(server, 'down');
    const down = downs[firstIndexWhere(downs, (each) => each.to >= from)];
    // If no peer saw its connections close, the process ended at some time before it was first seen dead.
    const span = { from, to: down?.startsAtLastRecord ? (down.downBy ?? down.to) : from };
    const loggedEnds = await endsInOwnLog(outage);
    const attachedReports: EndReport[] = [];
    for (const report of await endReports(cluster)) {
      const at = report.at === undefined ? await inferEndTime(report, cluster) : undefined;
      if (matchesEnd(report, server, span, at !== undefined && at >= from && at <= outage.to))
        attachedReports.push(report);
    }
    // An init script's unit stays active when its process dies, and can be stopped much later.
    const mayFollowEnd = ({ stop, at, line }: EndReport): boolean =>
      stop === 'requested' &&
      (at === undefined || at > from + REPORT_SLACK_MS) &&
      (end.how === 'killed' || / (?:LSB|SYSV): /.test(line.text));
    const isAttached = ({ line }: EndReport): boolean =>
      attachedReports.some(
        (other) => other.server && other.at !== undefined && other.line.text === line.text,
      );
    const all = [...loggedEnds.filter((report) => !isAttached(report)), ...attachedReports];
    const reports = all
      .filter((report) => !mayFollowEnd(report) && !isPartOfStop(report, all))
      // A JVM that shut down cleanly got SIGTERM.
      .filter(({ how }) => !end.jvmEnd || how === 'probe' || how === 'sigterm' || how === 'java-memory')
      .filter((report) => !end.jvmEnd || report.how !== 'java-memory' || loggedEnds.includes(report))
      .sort((a, b) => rank(a) - rank(b) || Number(b.isAboutZooKeeper) - Number(a.isAboutZooKeeper));
    const [report] = reports;
    if (!report) return undefined;
    const isLinkedToOutage =
      loggedEnds.includes(report) ||
      report.at !== undefined ||
      (report.how === 'java-memory' && (await findFullHeap(outage)) !== undefined);
    const isProven = report.isAboutZooKeeper && isLinkedToOutage && report.server && !report.isInferred;
    const isLikely = report.isAboutZooKeeper || (isLinkedToOutage && span.to - span.from <= SHORT_GAP_MS);
    const unlessProven = isLikely ? 'likely' : 'possible';
    const certainty = isProven ? 'proven' : unlessProven;
    return { report, reports: reports.filter(({ how }) => how === report.how), certainty };
  },
);

/** Whether a kill came during a stop that did not time out. `zkServer.sh stop` of 3.4 sends SIGKILL. */
const isPartOfStop = (kill: EndReport, reports: readonly EndReport[]): boolean =>
  kill.how === 'sigkill' &&
  !reports.some(({ stop }) => stop === 'timed-out') &&
  reports.some(
    ({ stop, line, at, until = at }) =>
      stop === 'requested' &&
      line.uri === kill.line.uri &&
      line.line < kill.line.line &&
      (kill.at === undefined || until === undefined || kill.at <= until + REPORT_SLACK_MS),
  );

/**
 * Ranks a report by {@link END_ORDER}, lowest first. One that has no date and may be about another program ranks
 * after all causes, but before the signals.
 */
const rank = ({ how, at, isAboutZooKeeper }: EndReport): number =>
  END_ORDER.indexOf(how) +
  (at === undefined && !isAboutZooKeeper ? END_ORDER.indexOf('sigkill') - 0.5 - END_ORDER.indexOf(how) : 0);

/** How many of a server's latest process ends are considered for a report without a time. */
const MAX_ENDS = 20;

/**
 * Infers the time of an undated report from the last process that could have ended that way. This is not
 * always the last process: many runs may append to one file, and one that shut down cleanly did not crash.
 */
const inferEndTime = cached(async (report: EndReport, cluster: Cluster): Promise<Instant | undefined> => {
  const { server, how } = report;
  if (!server) return undefined;
  const last = periodsInRole(server, 'down').at(-1)?.from;
  if (how === 'sigterm' || how === 'probe') return last;
  const crashes: ServerOutage[] = [];
  for (const outage of outagesOf(server).slice(-MAX_ENDS).reverse()) {
    const end = await processEndOf(outage, cluster);
    if (!end || end.how === 'stopped') continue;
    if (how === 'java-memory' && (await findFullHeap(outage))) return outage.from;
    crashes.push(outage);
  }
  const [crash] = crashes;
  // The last process may have ended in an outage that began for another reason.
  const lastOutage = outagesOf(server).findLast(({ from }) => last === undefined || from <= last);
  const isClean = lastOutage && (await processEndOf(lastOutage, cluster))?.how === 'stopped';
  return isClean && crash ? crash.from : (last ?? crash?.from);
});

/**
 * Whether a report is about a server's process end in a span. For a report without a time, `matchesUndated`
 * says so.
 */
function matchesEnd(
  report: EndReport,
  { node }: Server,
  { from, to }: Interval,
  matchesUndated: boolean,
): boolean {
  if (report.at === undefined) return matchesUndated && report.server?.node === node;
  const belongsToServer = report.server ? report.server.node === node : !(report.pod ?? report.container);
  return (
    belongsToServer &&
    (report.until ?? report.at) >= from - REPORT_SLACK_MS &&
    report.at <= to + REPORT_SLACK_MS
  );
}

/**
 * Finds end reports between the records of the server's own log, as in a container log or a systemd journal.
 */
async function endsInOwnLog(outage: ServerOutage): Promise<EndReport[]> {
  const lines = await outputAtEnd(outage);
  const base = { server: outage.server, at: undefined, isAboutZooKeeper: true };
  const jvmReport = endInOutput(lines);
  const signals = hostEndsIn(lines)
    .filter(({ unit, killed }) => !killed && isServerUnit(unit))
    .map((end) => ({ ...base, ...end }));
  return [...(jvmReport ? [{ ...base, ...jvmReport }] : []), ...signals];
}

/**
 * Returns the time of a report. It prefers the matching process end in the server's log, then the report's
 * own time, then the end of that log.
 */
export async function timeOfReport(report: EndReport, cluster: Cluster): Promise<Instant> {
  const { server, at = await inferEndTime(report, cluster), modified } = report;
  const down = server?.periods.findLast(
    (period) => period.role === 'down' && matchesEnd(report, server, period, false),
  );
  // A JVM with a full heap writes its GC log for longer than its server log.
  const heaps = server && at === undefined && report.how === 'java-memory' ? await fullHeapsOf(server) : [];
  const lastLine = server?.periods.at(-1)?.to;
  const end = lastLine && instant(Math.max(lastLine, ...heaps.map(({ to }) => to)));
  return down?.from ?? at ?? end ?? cluster.span?.to ?? modified ?? instant(0);
}

/**
 * Whether a server's log ends just before the time of a report, so that the report may be about that server.
 */
export function coincidesWithLogEnd({ server, at }: EndReport): boolean {
  const logEnd = server?.periods.at(-1)?.to;
  if (at === undefined || logEnd === undefined) return false;
  const sinceLastLine = at - logEnd;
  return sinceLastLine > -1_000 && sinceLastLine <= SHORT_GAP_MS;
}
