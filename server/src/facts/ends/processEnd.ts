import { blockAt } from '../../files/blockCache.ts';
import { cached } from '../../log/cached.ts';
import { ENDING } from '../../log/format.ts';
import { type Instant, instant, type Interval, shift, stamp } from '../../log/instant.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { LineLocation } from '../../protocol/incidents.ts';
import { blocksWhere } from '../../reading/indexing/findBlocks.ts';
import { lineEnd } from '../../reading/text/lines.ts';
import { jvmRunOf } from '../../workspace/nodes/jvmRuns.ts';
import type { Cluster, Server, ServerPause } from '../cluster.ts';
import { FATAL_CATEGORIES, type TroubleMessage } from '../messages/troubleMessage.ts';
import { pauseUntil } from '../pauses/serverPauses.ts';
import { troublesAtStart } from '../state/outages/failures.ts';
import { isInOwnLog, peerReportOf, type ServerOutage } from '../state/outages/outages.ts';
import { nextPeriod, periodsBegunIn } from '../state/roles/periods.ts';
import { lastHeardByWitness, witnessAfter, witnessBefore } from '../state/roles/witnesses.ts';
import { MIN_RUN_MS } from './unloggedRuns.ts';

type JvmEnd = LineLocation & { readonly at: Instant };

/** How a server's process ended at the start of an outage. */
export interface ProcessEnd {
  readonly how: 'crashed' | 'stopped' | 'killed' | 'unclear';
  /** The error with which it crashed. */
  readonly failure?: TroubleMessage;
  /** Where the GC log shows a clean JVM shutdown. */
  readonly jvmEnd?: JvmEnd;
  /** The pause or freeze during which the others timed out on it, before it ended. */
  readonly pause?: ServerPause;
  /** Where another server timed out waiting for it, before it ended. */
  readonly timeout?: TroubleMessage;
  /**
   * When its peers last heard from it. Set only if it ended without closing its connections, so that they
   * timed out.
   */
  readonly silentSince?: Instant;
}

/** A JVM's exit and its server's last line are at most this far apart in the wrong order, in ms. */
const EXIT_MS = 2_000;
/** A JVM starts at most this long before its server's first line, in ms. */
export const STARTUP_MS = 15_000;

/** Finds out how the process ended; undefined if it kept running. */
export const processEndOf = cached(
  async (outage: ServerOutage, cluster: Cluster): Promise<ProcessEnd | undefined> => {
    const { server, nextRole, from } = outage;
    if (peerReportOf(outage)) {
      const down = nextPeriod(server, 'down', from);
      return down && down.from - from <= SAME_EVENT_MS ? { how: 'unclear' } : undefined;
    }
    if (!isInOwnLog(outage) || (nextRole.role !== 'down' && nextRole.role !== 'starting')) return undefined;
    // A second process that failed to bind its port did not end the running server.
    const failure = troublesAtStart(outage, ...FATAL_CATEGORIES).find(
      ({ text }) => !text.includes('BindException'),
    );
    if (failure) return { how: 'crashed', failure };
    return { ...(await shutdownOf(outage)), ...(await silenceBeforeEnd(outage, cluster)) };
  },
);

async function shutdownOf(outage: ServerOutage): Promise<ProcessEnd> {
  const { server, lostRole, nextRole, from } = outage;
  // Limit the search, because an exit before the lost role began, or after the next start, belongs to another
  // JVM. So does the exit of a second process.
  const span = {
    from: instant(
      Math.max(lostRole.from, lostRole.hasSecondStart && nextRole.startsAtLastRecord ? from : from - EXIT_MS),
    ),
    to: nextRole.role === 'down' ? nextRole.to : from,
  };
  const jvmEnd = await endInGcLog(
    server,
    lostRole,
    nextRole.role === 'down' && nextRole === server.periods.at(-1)
      ? { ...span, to: shift(outage.to, EXIT_MS) }
      : span,
  );
  if (typeof jvmEnd === 'object') return { how: 'stopped', jvmEnd };
  if (jvmEnd === 'abrupt') return { how: 'killed' };
  return { how: logsItsEnd(outage) ? 'stopped' : 'unclear' };
}

/** Finds out whether the others had timed out waiting for a process before it ended. */
async function silenceBeforeEnd(outage: ServerOutage, cluster: Cluster): Promise<Partial<ProcessEnd>> {
  const { server, nextRole, from, lostRole } = outage;
  const lastTimeoutAt = witnessBefore(nextRole.to, server, cluster)?.trouble.at ?? -Infinity;
  if (lastTimeoutAt < lostRole.from && !lostRole.beganBefore) return {};
  const pause = await pauseUntil(from, server, cluster);
  const witness = witnessAfter(pause?.from ?? from, server, cluster);
  if (!witness || witness.trouble.at > nextRole.to) return {};
  if (pause && witness.trouble.at <= from) return { pause, timeout: witness.trouble };
  return nextRole.startsAtLastRecord
    ? { silentSince: instant(Math.max(from, lastHeardByWitness(witness))) }
    : {};
}

/** Whether the log reports the end of its process. Otherwise only the next start shows it. */
export const logsItsEnd = ({ server, nextRole }: ServerOutage): boolean =>
  nextRole.role === 'down' &&
  !nextRole.startsAtLastRecord &&
  ![...periodsBegunIn(server, 'starting', nextRole), nextPeriod(server, 'starting', nextRole.to)].some(
    (start) => start && start.location === nextRole.location,
  );

/**
 * Finds the heap summary that a JVM prints on exit. Returns `abrupt` if there is none, and undefined if no GC
 * log would show it.
 */
export async function endInGcLog(
  { gcLogs, periods }: Server,
  lostRole: Interval,
  span: Interval,
): Promise<JvmEnd | 'abrupt' | undefined> {
  const startedAt = periods.findLast(({ role, from }) => role === 'starting' && from <= span.from)?.from;
  let wasWriting = false;
  let showsEnds = false;
  let hasUnloggedRun = false;
  for (const { log, clock } of gcLogs) {
    const { dialect } = log;
    if (dialect.timeBase !== 'local' && dialect.timeBase !== 'utc') continue;
    const timeIndex = await log.timeIndex().catch(() => undefined);
    if (!timeIndex?.range) continue;
    const from = clock.toStamp(span.from);
    const to = clock.toStamp(span.to);
    // The log of an earlier or later JVM does not show how this one ended.
    const { min: first, max: last } = timeIndex.range;
    const latestStart = clock.toStamp(lostRole.from) + EXIT_MS;
    if (first > latestStart && first <= to && ((await jvmRunOf(log))?.startedAt ?? 0) > latestStart) {
      // The server's log lacks this whole run, so its role was not that of one JVM.
      hasUnloggedRun ||= last <= to && last - first > MIN_RUN_MS;
      continue;
    }
    const start = startedAt === undefined ? -Infinity : clock.toStamp(startedAt);
    if (first <= from + EXIT_MS && (last >= start || first >= start - STARTUP_MS)) wasWriting = true;
    for (const index of blocksWhere(timeIndex, (min, max) => min <= to && max >= from)) {
      const { bytes, starts, stamps, firstLine, headerLines } = (await blockAt(log, index)).block;
      const recordIndex = starts.findIndex((start, position) => {
        const recordStamp = stamps[position] ?? NaN;
        return (
          recordStamp >= from &&
          recordStamp <= to &&
          dialect.stepAt?.(bytes, start, lineEnd(bytes, start)) === ENDING
        );
      });
      if (recordIndex >= 0)
        return {
          uri: log.uri,
          line: firstLine + (headerLines[recordIndex] ?? 0),
          at: clock.toInstant(stamp(stamps[recordIndex] ?? NaN)),
        };
    }
    showsEnds ||= dialect.logsShutdown === true;
  }
  return wasWriting && showsEnds && !hasUnloggedRun ? 'abrupt' : undefined;
}
