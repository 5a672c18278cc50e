import { t } from '#translate';
import { categoryOf, isLostConnection, lacksRootCause } from '../../diagnosis/traits.ts';
import { type Cluster, periodAt, type Server } from '../../facts/cluster.ts';
import { formatServerList, serverName } from '../../facts/names.ts';
import { gcLogSpans, mayBeIdleUntil } from '../../facts/pauses/gcEvidence.ts';
import { gcVerdicts } from '../../facts/pauses/gcVerdict.ts';
import { evenSample } from '../../facts/recurring/precursors.ts';
import { runAt } from '../../facts/setup/banners.ts';
import { MIN_PAUSE_MS } from '../../files/findPauses.ts';
import { instant, type Interval, type Span } from '../../log/instant.ts';
import type { FindingAtLine, Incident } from '../../protocol/incidents.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import { paragraph } from '../sentences.ts';

/** How many occurrences are checked against the GC log. */
const MAX_CHECKED = 20;
/** GC pauses that take less than this share of the timeout cannot have caused it. */
const MAX_GC_SHARE = 0.1;

/** Only this many of the latest incidents of a list are checked, because each check reads GC logs. */
const MAX_INCIDENTS = 200;

/** What the GC logs of a server show around the start of an outage. */
interface GcCheck {
  readonly server: Server;
  readonly isCovered: boolean;
  /** True if the log ends earlier, probably only because no GC has run since. */
  readonly isAfterLogEnd: boolean;
  /** True if the pauses are long enough to have had a part in it. */
  readonly isSuspect: boolean;
  readonly longestMs: number;
}

async function checkGc(server: Server, { from, to }: Span, control: TaskControl): Promise<GcCheck> {
  // A fault may begin one timeout before it is noticed.
  const window = {
    from: instant(from - server.timeoutMs),
    to: instant(Math.min(to, from + server.timeoutMs)),
  };
  const question = { pivot: window.to, window, isPeriod: true, provisional: false };
  const [gcVerdict] = await gcVerdicts(server.gcLogs, question, control);
  const { verdict, pauses } = gcVerdict ?? { verdict: 'unknown', pauses: [] };
  const lengths = pauses.map((pause) => pause.to - pause.from);
  const isCovered = verdict === 'none' || (verdict === 'paused' && (await hasGcLinesAround(window, server)));
  return {
    server,
    isCovered,
    isAfterLogEnd: !isCovered && (await isAfterLastGc(window, server)),
    isSuspect: lengths.reduce((sum, ms) => sum + ms, 0) > MAX_GC_SHARE * server.timeoutMs,
    longestMs: Math.max(MIN_PAUSE_MS, ...lengths),
  };
}

async function hasGcLinesAround({ from, to }: Interval, { gcLogs }: Server): Promise<boolean> {
  const spans = await gcLogSpans(gcLogs.filter(({ log }) => !log.quoted));
  return spans.some((span) => span.from <= from && span.to >= to);
}

const longestText = (checks: readonly GcCheck[]): string =>
  formatSpan(Math.max(...checks.map(({ longestMs }) => longestMs)));

/** Adds what the logs rule out to the findings about a lost connection or a freeze. Rejects with the signal's reason. */
export async function withRuledOut<Found extends FindingAtLine>(
  findings: readonly Found[],
  cluster: Cluster,
  control: TaskControl,
): Promise<Found[]> {
  const latest = await mapConcurrently(findings.slice(-MAX_INCIDENTS), 1, async (finding) => {
    const notGc = await notGcText(finding, cluster, control);
    return notGc === undefined ? finding : { ...finding, ruledOut: [notGc] };
  });
  return [...findings.slice(0, -MAX_INCIDENTS), ...latest];
}

async function notGcText(
  finding: FindingAtLine,
  cluster: Cluster,
  control: TaskControl,
): Promise<string | undefined> {
  const servers = serversThatMayHavePaused(finding, cluster);
  if (servers.every(({ gcLogs }) => gcLogs.length === 0)) return undefined;
  const checks = await mapConcurrently(servers, 1, (server) => checkGc(server, finding, control));
  const covered = checks.filter(({ isCovered }) => isCovered);
  if (covered.length === 0 || checks.some(({ isSuspect }) => isSuspect)) return undefined;
  const longest = longestText(covered);
  const names = formatServerList(covered.map(({ server }) => server));
  if (covered.length === checks.length) return t('Not GC: no pause over {0} on {1}.', longest, names);
  const others = formatServerList(checks.filter(({ isCovered }) => !isCovered).map(({ server }) => server));
  return t('No GC pause over {0} on {1}. No GC log of {2} covers that time.', longest, names, others);
}

/** Lists the servers whose pause could explain a finding: those that froze, or both ends of a lost connection. */
function serversThatMayHavePaused(finding: FindingAtLine, { members }: Cluster): Server[] {
  const { cause, outages, kind, from } = finding;
  // The dropouts of a flapping server have no common start.
  if (outages.length === 0 || kind === 'flapping') return [];
  const isNamed = (server: Server): boolean => cause.servers.some(({ node }) => node === server.node);
  if (categoryOf(cause) === 'frozen') return members.filter(isNamed);
  if (!isLostConnection(cause)) return [];
  const isLeader = (server: Server): boolean => periodAt(server, instant(from - 1))?.role === 'leading';
  // Without its leader, only one end of the connection is known.
  if (!members.some(isLeader)) return [];
  const wasOut = (server: Server): boolean => outages.some(({ node }) => node === server.node);
  return members.filter((server) => isNamed(server) || isLeader(server) || wasOut(server));
}

/** Rules out GC for a recurrence on one server, if the real cause is not proven. Rejects with the signal's reason. */
export async function gcRuledOutText(
  occurrences: readonly Incident[],
  server: Server,
  control: TaskControl,
): Promise<string | undefined> {
  const isOriginUnknown = occurrences.every(
    ({ cause, outages }) => outages.length > 0 && lacksRootCause(cause),
  );
  if (!isOriginUnknown || server.gcLogs.length === 0) return undefined;
  const spans = occurrences.flatMap((incident): Span[] =>
    incident.kind === 'flapping' ? incident.outages.filter(({ node }) => node === server.node) : [incident],
  );
  const checked = await mapConcurrently(evenSample(spans, MAX_CHECKED), 1, (span) =>
    checkGc(server, span, control),
  );
  const covered = checked.filter(({ isCovered, isAfterLogEnd }) => isCovered || isAfterLogEnd);
  if (checked.some(({ isSuspect }) => isSuspect) || covered.length < checked.length / 2) return undefined;
  const longest = longestText(covered);
  const name = serverName(server);
  const afterLogEndCount = covered.filter(({ isAfterLogEnd }) => isAfterLogEnd).length;
  const ofAll =
    afterLogEndCount === 0
      ? t(
          'Not GC: the GC log of {0} covers all {1}, and has no pause over {2} then.',
          name,
          spans.length,
          longest,
        )
      : t('Not GC: the GC log of {0} has no pause over {2} in any of the {1}.', name, spans.length, longest);
  return paragraph([
    covered.length < spans.length
      ? t(
          'Not GC in {1} of the {2}: the GC log of {0} has no pause over {3} then. The others were not covered or not checked.',
          name,
          covered.length,
          spans.length,
          longest,
        )
      : ofAll,
    afterLogEndCount > 0 &&
      t(
        'It ends before the last {0}, so this assumes that it was copied together with the server log.',
        afterLogEndCount,
      ),
  ]);
}

/** Whether a time range ends after the last line of the current GC log only because the JVM rarely runs a GC. */
async function isAfterLastGc({ from, to }: Interval, server: Server): Promise<boolean> {
  const [newest] = (await gcLogSpans(server.gcLogs.filter(({ log }) => !log.quoted))).sort(
    (a, b) => b.to - a.to,
  );
  if (!newest || newest.to > to || !/\.(?:log|current)$/.test(nameOf(newest.log))) return false;
  const run = runAt(server, to);
  // The JVM writes its first lines before the server does.
  const isSameRun = run !== undefined && run.from <= Math.max(newest.to, newest.from + server.timeoutMs);
  return isSameRun && newest.from < from && mayBeIdleUntil(to, newest);
}
