import { t } from '#translate';
import { findLongPauses, findPauses, type LoggedPause, MIN_LONG_PAUSE_MS } from '../../files/findPauses.ts';
import { hasValueBetween } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import {
  type Instant,
  instant,
  type Interval,
  lengthOf,
  overlapMs,
  shift,
  type Span,
  stamp,
} from '../../log/instant.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { type Cluster, periodAt, type Server, type ServerPause } from '../cluster.ts';
import { serverName } from '../names.ts';
import { enclosingSpan, type Omissions } from '../omissions.ts';
import { NEAR_MS } from '../state/outages/failures.ts';
import { inferFreezes } from './inferredFreezes.ts';
import { jointFreezes } from './jointFreezes.ts';
import { logsThatMayOverlap, type LogSilence, type SilenceSearch, silencesIn } from './logSilences.ts';
import { checkInferredFreeze } from './measuredFreeze.ts';

export { noticedAtOnce } from './inferredFreezes.ts';

/**
 * The maximum number of blocks with long pauses that one query decodes per GC log. That is 32 MiB or more.
 */
const MAX_GC_BLOCKS = 1_024;
/** The threads without which a server neither answers pings nor commits. */
const KEY_THREAD = /QuorumPeer|LearnerHandler|Sender|SyncThread|ProcessThread|Processor/;

interface PauseSearch extends TaskControl {
  /** Gets the gaps that were not examined, if they concern only one answer and not the incidents. */
  readonly omissions?: Omissions;
}

/**
 * Finds the pauses and freezes of all servers that overlap a span, longest first. Rejects with the signal's
 * reason.
 */
export async function serverPausesIn(
  cluster: Cluster,
  span: Interval,
  control: PauseSearch = {},
): Promise<ServerPause[]> {
  const candidates: ServerPause[] = [];
  const silencesByServer = new Map<Server, readonly LogSilence[]>();
  const yielder = new Yielder(control);
  for (const server of cluster.servers) {
    await yielder.yieldIfDue();
    candidates.push(...(await loggedPausesOf(server, span)));
    const silences = await silencesOf(server, span, { ...control, isNearTrouble: nearTroubleTest(cluster) });
    silencesByServer.set(server, silences);
    candidates.push(...inferFreezes(server, silences, span, cluster));
  }
  const joint = await jointFreezes(silencesByServer, candidates, yielder);
  const withOtherLogs = (pause: ServerPause): ServerPause =>
    pause.isOnlySilence && joint.some((other) => other.server === pause.server && overlapMs(other, pause) > 0)
      ? { ...pause, isOnlySilence: false }
      : pause;
  const all = [...candidates.map(withOtherLogs), ...joint];
  await yielder.yieldIfDue();
  const pauses: ServerPause[] = [];
  for (const pause of [...Map.groupBy(all, ({ server }) => server.node).values()].flatMap(distinctPauses)) {
    const checked = pause.location ? pause : await checkInferredFreeze(pause, cluster);
    if (checked) pauses.push(checked);
  }
  return pauses.sort((a, b) => lengthOf(b) - lengthOf(a));
}

/** The lines from which a freeze is inferred are logged during it, or this close to it, in ms. */
const TROUBLE_MARGIN_MS = 2_000;

/** Returns a test of whether any server changed its role, lost a peer or reported a pause around some time. */
const nearTroubleTest = cached(({ members }: Cluster) => {
  const times = Float64Array.from(
    members.flatMap(({ periods, troubles, pauses }) => [
      ...periods.flatMap(({ from, to }) => [from, to]),
      ...troubles
        .filter(({ category }) => category !== 'sessions-expired' && category !== 'disk-slow')
        .map(({ at }) => at),
      ...pauses.map(({ at }) => at),
    ]),
  ).sort();
  return (from: number, to: number): boolean =>
    hasValueBetween(times, from - TROUBLE_MARGIN_MS, to + TROUBLE_MARGIN_MS);
});

/** Finds the pause or freeze of a server that lasted until `at`, or ended shortly before it. */
export async function pauseUntil(
  at: Instant,
  server: Server,
  cluster: Cluster,
): Promise<ServerPause | undefined> {
  const span = { from: shift(at, -server.timeoutMs - NEAR_MS), to: at };
  const noticeMs = server.pingMs * 2 + 1_000;
  // A leader that was paused for a whole timeout has lost its followers, but may be slow to step down.
  const isLateLeader = (pause: ServerPause): boolean =>
    pause.location !== undefined &&
    pause.to - pause.from > server.timeoutMs &&
    pause.to >= at - maxStepDownMs(server) &&
    periodAt(server, pause.from)?.role === 'leading';
  const last = (await serverPausesIn(cluster, span)).find(
    (pause) => pause.server === server && (pause.to >= at - noticeMs || isLateLeader(pause)),
  );
  return last?.cause === 'gc' ? withAdjacentGcs(last) : last;
}

/** A leader that has its role for longer than this after a pause has resumed in it. */
export const maxStepDownMs = ({ timeoutMs }: Server): number => Math.max(timeoutMs / 2, NEAR_MS);

/** A server gets nothing done between two GCs that are this close, in ms. */
const MAX_GC_GAP_MS = 20;

/** Extends a GC pause by the one directly before or after it, as when a young GC fails and a full GC follows. */
async function withAdjacentGcs(pause: ServerPause): Promise<ServerPause> {
  const around = { from: shift(pause.from, -MAX_GC_GAP_MS), to: shift(pause.to, MAX_GC_GAP_MS) };
  const all = [
    pause,
    ...(await gcPausesOf(pause.server, around)).filter((other) => overlapMs(other, around) >= 0),
  ];
  const { from, to } = enclosingSpan(all);
  return { ...pause, from: instant(from), to: instant(to) };
}

/** Finds the pauses that a server's GC log or pause monitor reports in a span, each once and in time order. */
export const loggedPausesOf = async (
  server: Server,
  span: Interval,
  limits?: Parameters<typeof gcPausesOf>[2],
): Promise<ServerPause[]> =>
  distinctPauses([...(await gcPausesOf(server, span, limits)), ...reportedPauses(server, span)]);

/**
 * Finds the GC pauses of a server that last at least `minMs`, and the allocation stalls of its key threads.
 * Without a span it finds all.
 */
export async function gcPausesOf(
  server: Server,
  span?: Interval,
  { minMs = MIN_LONG_PAUSE_MS, maxBlocks = MAX_GC_BLOCKS } = {},
): Promise<ServerPause[]> {
  const matters = ({ start, end, thread }: LoggedPause): boolean =>
    end - start >= minMs && (thread === undefined || KEY_THREAD.test(thread));
  const gcPauses: ServerPause[] = [];
  for (const { log, clock } of server.gcLogs) {
    const isDated = log.dialect.timeBase === 'local' || log.dialect.timeBase === 'utc';
    if (!isDated) continue;
    try {
      const timeIndex = await log.timeIndex();
      if (!timeIndex.range) continue;
      const window = span
        ? { from: clock.toStamp(span.from), to: clock.toStamp(span.to) }
        : { from: -Infinity, to: Infinity };
      const { pauses, unreadUntil, isComplete } =
        minMs < MIN_LONG_PAUSE_MS
          ? { ...(await findPauses(log, timeIndex, window)), unreadUntil: undefined }
          : { ...(await findLongPauses(log, timeIndex, window, maxBlocks)), isComplete: true };
      if (!isComplete)
        server.omissions?.add(
          t('The GC logs of {0} are too dense to read in full. Pauses may be missing.', serverName(server)),
          span,
        );
      if (unreadUntil !== undefined)
        server.omissions?.add(
          t('The GC logs of {0} have too many long GCs. Older pauses may be missing.', serverName(server)),
          {
            from: span?.from ?? -Infinity,
            to: clock.toInstant(stamp(Math.max(unreadUntil, timeIndex.range.min))),
          },
        );
      for (const { start, end, title, thread, line } of pauses.filter(matters))
        gcPauses.push({
          server,
          from: clock.toInstant(start),
          to: clock.toInstant(end),
          cause: 'gc',
          how: t('reported in its GC log'),
          title,
          ...(thread !== undefined && { stalledThread: thread }),
          location: { uri: log.uri, line },
        });
    } catch (error) {
      server.omissions?.onUnreadable(log)(error);
    }
  }
  return gcPauses;
}

/** Returns the long pauses in a span that the server reported in its own log. */
export function reportedPauses(server: Server, span: Interval): ServerPause[] {
  return server.pauses.flatMap(({ ms = 0, at, uri, line }): ServerPause[] => {
    const from = shift(at, -ms);
    if (ms < MIN_LONG_PAUSE_MS || from > span.to || at < span.from) return [];
    return [
      { server, from, to: at, cause: 'process', how: t('reported in its own log'), location: { uri, line } },
    ];
  });
}

/** Finds the gaps between records in a server's logs, during which its process was running. */
export async function silencesOf(
  server: Server,
  span: Interval,
  search: SilenceSearch & PauseSearch,
): Promise<readonly LogSilence[]> {
  const all: LogSilence[][] = [];
  const yielder = new Yielder(search);
  const onUnread = (unread: Span): void =>
    (search.omissions ?? server.omissions)?.add(
      t(
        'The log of {0} is too large to examine every gap in it. Freezes may be missing.',
        serverName(server),
      ),
      unread,
    );
  for (const log of logsThatMayOverlap(server.completeLogs, span)) {
    await yielder.yieldIfDue();
    try {
      all.push(await silencesIn(log, span, { onUnread, ...search }));
    } catch (error) {
      search.signal?.throwIfAborted();
      server.omissions?.onUnreadable(log.log)(error);
    }
  }
  // A process that is not running cannot freeze.
  return all.flat().filter(({ from, to }) => {
    const role = periodAt(server, instant((from + to) / 2));
    const hasEnded = periodAt(server, shift(to, -1))?.role === 'down';
    return role !== undefined && role.role !== 'down' && role.role !== 'unknown' && !hasEnded;
  });
}

function rankOf({ cause, location }: ServerPause): number {
  if (cause === 'gc') return 0;
  return location ? 1 : 2;
}

/**
 * Ranks the sources of a server's pauses: its GC log, then its own report, then an inference. Of overlapping
 * pauses it keeps the best, or else the longest. The result is in time order.
 */
function distinctPauses(candidates: readonly ServerPause[]): ServerPause[] {
  const kept = new Set<ServerPause>();
  let open: ServerPause[] = [];
  for (const pause of candidates.toSorted((a, b) => a.from - b.from)) {
    kept.add(pause);
    open = open.filter((other) => other.to > pause.from && kept.has(other));
    for (const other of open) {
      const worse = (rankOf(other) - rankOf(pause) || lengthOf(pause) - lengthOf(other)) > 0 ? other : pause;
      if (kept.has(pause) && overlapMs(other, pause) > 0.4 * lengthOf(worse)) kept.delete(worse);
    }
    open.push(pause);
  }
  return [...kept];
}
