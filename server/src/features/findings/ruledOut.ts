import { t } from '@vscode/l10n';
import { isFreeze, lacksRootCause } from '../../diagnosis/traits.ts';
import {
  type Cluster,
  isPartlyLogged,
  type Server,
  shortestTimeoutOf,
  troublesBetween,
} from '../../facts/cluster.ts';
import { serverName } from '../../facts/names.ts';
import { MIN_PAUSE_MS } from '../../files/findPauses.ts';
import { gcVerdicts } from '../../facts/pauses/gcVerdict.ts';
import { evenSample } from '../../facts/recurring/precursors.ts';
import { runAt } from '../../facts/setup/banners.ts';
import { instant, type Interval } from '../../log/instant.ts';
import type { Incident, Suspect } from '../../protocol/incidents.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { nameOf } from '../../workspace/rotation/rotation.ts';
import { paragraph } from './sentences.ts';

/** How many occurrences are checked against the GC log. */
const MAX_CHECKED = 20;
/** GC pauses that take less than this share of the timeout cannot have caused it. */
const MAX_GC_SHARE = 0.1;

/**
 * Lists the common causes (GC, slow fsync) that a server's logs rule out, if the real cause is not proven.
 * Rejects with the signal's reason.
 */
export async function findRuledOut(
  occurrences: readonly Incident[],
  server: Server,
  cluster: Cluster,
  control: TaskControl,
): Promise<Partial<Record<Suspect, string | undefined>>> {
  const isOriginUnknown = occurrences.every(
    ({ cause, outages }) => outages.length > 0 && lacksRootCause(cause),
  );
  if (!isOriginUnknown) return {};
  // A fault may begin one timeout before it is noticed.
  const spans = occurrences.map(({ from, to }) => ({
    from: instant(from - server.timeoutMs),
    to: instant(Math.min(to, from + server.timeoutMs)),
  }));
  return {
    gc: await gcRuledOutText(spans, server, control),
    disk: fsyncRuledOutText(occurrences, spans, server, cluster),
  };
}

async function gcRuledOutText(
  spans: readonly Interval[],
  server: Server,
  control: TaskControl,
): Promise<string | undefined> {
  if (server.gcLogs.length === 0) return undefined;
  const checked = await mapConcurrently(evenSample(spans, MAX_CHECKED), 1, async (window) => {
    const [gcVerdict] = await gcVerdicts(
      server.gcLogs,
      { pivot: window.to, window, isPeriod: true, provisional: false },
      control,
    );
    const { verdict, pauses } = gcVerdict ?? { verdict: 'unknown', pauses: [] };
    const isAfterLogEnd = verdict === 'unknown' && (await isAfterLastGc(window, server, control));
    return {
      isAfterLogEnd,
      isCovered: verdict === 'none' || verdict === 'paused' || isAfterLogEnd,
      lengths: pauses.map(({ from, to }) => to - from),
    };
  });
  const covered = checked.filter(({ isCovered }) => isCovered);
  const isSuspect = checked.some(
    ({ lengths }) => lengths.reduce((sum, ms) => sum + ms, 0) > MAX_GC_SHARE * server.timeoutMs,
  );
  if (isSuspect || covered.length < checked.length / 2) return undefined;
  const longest = formatSpan(Math.max(MIN_PAUSE_MS, ...covered.flatMap(({ lengths }) => lengths)));
  const name = serverName(server);
  const afterLogEndCount = covered.filter(({ isAfterLogEnd }) => isAfterLogEnd).length;
  return paragraph([
    covered.length < spans.length
      ? t(
          'Not GC in {1} of the {2}: the GC log of {0} has no pause over {3} then. The others were not covered or not checked.',
          name,
          covered.length,
          spans.length,
          longest,
        )
      : afterLogEndCount === 0
        ? t(
            'Not GC: the GC log of {0} covers all {1}, and has no pause over {2} then.',
            name,
            spans.length,
            longest,
          )
        : t(
            'Not GC: the GC log of {0} has no pause over {2} in any of the {1}.',
            name,
            spans.length,
            longest,
          ),
    afterLogEndCount > 0 &&
      t(
        'It ends before the last {0}, so this assumes that it was copied together with the server log.',
        afterLogEndCount,
      ),
  ]);
}

/** The approximate size of a GC log's header, and of the lines for a few GCs. */
const HEADER_BYTES = 4 << 10;
const FEW_GCS_BYTES = 8 << 10;

/**
 * Whether a time range ends after the last line of the current GC log only because the JVM rarely runs a GC.
 * At the log's average rate of growth, the missing time must amount to at most a few GCs.
 */
async function isAfterLastGc({ from, to }: Interval, server: Server, control: TaskControl): Promise<boolean> {
  const ranges = await mapConcurrently(server.gcLogs, 1, async ({ log, clock }) => {
    const range =
      /local|utc/.test(log.dialect.timeBase) && !log.quoted
        ? (await log.timeIndex(control).catch(() => undefined))?.range
        : undefined;
    return range ? { log, first: clock.toInstant(range.min), last: clock.toInstant(range.max) } : [];
  });
  const [newest] = ranges.flat().sort((a, b) => b.last - a.last);
  if (!newest || newest.last > to || !/\.(?:log|current)$/.test(nameOf(newest.log))) return false;
  const { log, first, last } = newest;
  // The JVM writes its first lines before the server does.
  const isSameRun = (runAt(server, to)?.from ?? Infinity) <= Math.max(last, first + server.timeoutMs);
  return (
    isSameRun && first < from && (log.size - HEADER_BYTES) * (to - last) <= FEW_GCS_BYTES * (last - first)
  );
}

const FSYNC_WARNING_MS = 1_000;

/**
 * Rules out a slow fsync. A server logs a warning after every fsync over a second, so a complete log without
 * one is proof once the server has rejoined, unless a shorter fsync exceeds the timeout.
 */
function fsyncRuledOutText(
  occurrences: readonly Incident[],
  spans: readonly Interval[],
  server: Server,
  { servers }: Cluster,
): string | undefined {
  const hasCompleteLog =
    server.logs.length > 0 &&
    !servers.some(isPartlyLogged) &&
    occurrences.every(({ open, endUnknown, cause }) => !open && !endUnknown && !isFreeze(cause));
  const isSlow = occurrences.some(({ to }, index) =>
    troublesBetween(server, { from: spans[index]?.from ?? instant(to), to: instant(to) }).some(
      ({ category }) => category === 'disk-slow',
    ),
  );
  const wouldWarn = shortestTimeoutOf(server) - server.pingMs > FSYNC_WARNING_MS;
  return hasCompleteLog && wouldWarn && !isSlow
    ? t(
        'Not a slow fsync: {0} logged no warning of one in any of the {1}.',
        serverName(server),
        occurrences.length,
      )
    : undefined;
}
