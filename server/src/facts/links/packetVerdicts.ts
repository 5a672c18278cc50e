// Reports the silent connections in captures. Their measured traffic decides what each silence was.
import { t } from '#translate';
import { cachedByKey } from '../../log/cached.ts';
import { instant, type Interval, lengthOf, overlapMs, shift, type Span } from '../../log/instant.ts';
import { isQuorumPort, portOf } from '../../log/ports.ts';
import { type Silence, SilenceFinder } from '../../log/silenceFinder.ts';
import type { PacketVerdict } from '../../protocol/correlation.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../../workspace/nodes/ensemble.ts';
import type { ServerPause } from '../cluster.ts';
import type { Omissions } from '../omissions.ts';
import { hasRecordIn } from '../pauses/logSilences.ts';
import { describeSilence } from './packetTexts.ts';
import { quorumPortsOf } from './quorumPorts.ts';
import { type DatedSegment, isTooDense, readSegments } from './readSegments.ts';
import { isBroken, lacksPackets, maxBy, type Measurement } from './traffic/direction.ts';
import { type CapturedSilence, measureSilence } from './traffic/fromSilence.ts';
import { isIn } from './traffic/packetFlow.ts';

/** How far beyond a window packets are read: a silence begins before its effects, and ends later. */
const PACKET_MARGIN_MS = 15_000;
/** How many captures are read concurrently. */
const CONCURRENCY = 2;
const MAX_VERDICTS = 4;
/** A lossy link can drop all packets of a shorter time by chance. */
const MIN_CUT_MS = 5_000;

interface FoundSilence extends CapturedSilence {
  /** True if the silent end sent data on another connection meanwhile. */
  readonly sentElsewhere: boolean;
}

/** The servers, with their logs. Without them only the default quorum port is known. */
export interface ServersWithLogs {
  readonly ensemble: Ensemble;
  readonly logs: readonly DatedLog[];
  readonly omissions?: Omissions;
  readonly pauses?: readonly ServerPause[];
}

/**
 * Finds silent connections between servers in packet captures, and whether a process or the link was at
 * fault. Rejects with the signal's reason. An unreadable capture is skipped, with an omission.
 * With `onlyFreezes`, a silence that cannot be a freeze is left out, which saves measuring it.
 */
export async function packetVerdicts(
  logs: readonly DatedLog[],
  window: Interval,
  servers?: ServersWithLogs,
  control: TaskControl & { readonly onlyFreezes?: boolean } = {},
): Promise<PacketVerdict[]> {
  const captures = logs.filter(({ log }) => log.dialect.connections?.segment);
  const ports = servers ? quorumPortsOf(servers.ensemble) : [];
  const silencesByCapture = await mapConcurrently(captures, CONCURRENCY, async (capture) => {
    const silences = await cachedSilences(window, capture, ports).catch((error: unknown) =>
      servers?.omissions?.onUnreadable(capture.log, control.signal)(error),
    );
    control.signal?.throwIfAborted();
    if (servers?.omissions && (await isTooDense(capture, withMargins(window)).catch(() => false)))
      servers.omissions.add(t('A packet capture has too many packets, and was only partly read.'), window);
    return silences?.map((silence) => ({ ...silence, capture })) ?? [];
  });
  const all = silencesByCapture.flat().sort((a, b) => b.to - b.last.at - (a.to - a.last.at));
  const awaited = all.filter(({ isAwaited }) => isAwaited);
  const verdicts: PacketVerdict[] = [];
  for (const own of Map.groupBy(awaited, ({ silent, other }) => [silent, other].sort().join(' ')).values()) {
    const [longest] = own as [FoundSilence];
    const silences = own.filter((silence) => isSimultaneous(silence, longest));
    const freeze = await freezeVerdict(silences, all, servers);
    if (!freeze && control.onlyFreezes) continue;
    const traffic = await measureSilence(longest, captures, ports);
    control.signal?.throwIfAborted();
    if (!traffic) continue;
    const blamesNetwork = [...traffic.values()].some((way) => isBroken(way) || lacksPackets(way));
    const verdict = blamesNetwork ? lossVerdict(silences, traffic) : freeze;
    if (verdict) verdicts.push(verdict);
  }
  return verdicts.sort((a, b) => b.to - b.from - (a.to - a.from)).slice(0, MAX_VERDICTS);
}

const withMargins = ({ from, to }: Interval): Interval => ({
  from: shift(from, -PACKET_MARGIN_MS),
  to: shift(to, PACKET_MARGIN_MS),
});

const cache = cachedByKey<Omit<FoundSilence, 'capture'>[]>();

/** Works like {@link silencesAround}, through the caches in memory and on disk. */
const cachedSilences: typeof silencesAround = (window, capture, ports) => {
  const { log, clock } = capture;
  const { from, to } = withMargins(window);
  const key = ['silences', from, to, clock.toStamp(from), clock.toStamp(to), ports].join(' ');
  const find = (): ReturnType<typeof silencesAround> => silencesAround(window, capture, ports);
  return cache(log, key, () => log.decoded?.remember?.(key, find) ?? find());
};

/** Finds the longest silence of each side of each quorum connection that overlaps a window. */
async function silencesAround(
  window: Interval,
  capture: DatedLog,
  ports: readonly number[],
): Promise<Omit<FoundSilence, 'capture'>[]> {
  const isQuorum = (end: string): boolean => isQuorumPort(portOf(end), ports);
  const span = withMargins(window);
  const segments = await readSegments(capture, span, ({ from, to }) => isQuorum(from) || isQuorum(to));
  const finder = new SilenceFinder<DatedSegment>(ports);
  for (const segment of segments) finder.add(segment);
  const longest = new Map(
    finder
      .finish()
      .filter(({ last, to }) => last.at <= window.to && to >= window.from)
      .sort((a, b) => a.to - a.last.at - (b.to - b.last.at))
      .map((silence) => [`${silence.silent} ${silence.other} ${silence.isAwaited}`, silence]),
  );
  return [...longest.values()].map((silence) => {
    const { from, to } = middleOf(spanOf(silence));
    const sentElsewhere = segments.some(
      (segment) =>
        segment.from === silence.silent &&
        segment.bytes > 0 &&
        !segment.isRetransmission &&
        from < segment.at &&
        segment.at < to,
    );
    return { ...silence, sentElsewhere };
  });
}

/**
 * Returns the middle half of a silence, starting at least 1.5 s into it. The ends are left out because the
 * process may have run for a moment there, and clocks differ.
 */
export const middleOf = ({ from, to }: { readonly from: number; readonly to: number }): Interval => ({
  from: instant(from + Math.max(1_500, (to - from) / 4)),
  to: instant(to - (to - from) / 4),
});

const spanOf = ({ last, to }: Silence): Span => ({ from: last.at, to });

const isSimultaneous = (a: Silence, b: Silence): boolean => overlapMs(middleOf(spanOf(a)), spanOf(b)) > 0;

/** Names a measured loss. Packets that were late, or may have been, get no verdict. */
function lossVerdict(
  silences: readonly FoundSilence[],
  traffic: ReadonlyMap<string, Measurement>,
): PacketVerdict | undefined {
  const ways = [...traffic.values()];
  const lossy = ways.filter((way) => lacksPackets(way) && !way.mayBeLate);
  const ofLossySenders = silences.filter(({ silent }) => traffic.get(silent)?.outcome === 'lost');
  const silence = maxBy(ofLossySenders, ({ retransmissions }) => retransmissions.length) ?? silences[0];
  if (!silence || lossy.length === 0) return undefined;
  const wasUp = silences.some(hasArrivals) || ways.some(({ outcome }) => outcome === 'delivered');
  if (wasUp || lengthOf(spanOf(silence)) < MIN_CUT_MS) return describeSilence('packet-loss', silence);
  return describeSilence(lossy.length === 2 ? 'link-cut' : 'link-cut-or-host-gone', silence);
}

/** Whether the silent end's host still sent ACKs or retransmissions. */
function hasArrivals(silence: Silence): boolean {
  const meanwhile = silence.retransmissions.filter(isIn(middleOf(spanOf(silence))));
  return silence.acks.length > 0 || meanwhile.some(({ from }) => from === silence.silent);
}

/**
 * Names a host that only acknowledged, if its whole process stood still. One blocked thread looks the same on one
 * connection, so that takes a proven pause, or a leader that was silent towards another learner too.
 */
async function freezeVerdict(
  silences: readonly FoundSilence[],
  all: readonly FoundSilence[],
  servers: ServersWithLogs | undefined,
): Promise<PacketVerdict | undefined> {
  const silence = maxBy(silences, ({ acks }) => acks.length);
  if (!silence || silence.acks.length === 0) return undefined;
  const myid = servers?.ensemble.addresses.serverAt(silence.silent)?.myid;
  const middle = middleOf(spanOf(silence));
  const isPaused =
    myid !== undefined &&
    servers?.pauses?.some(
      (pause) =>
        pause.location && pause.server.myid === myid && overlapMs(pause, middle) > lengthOf(middle) / 2,
    );
  const ofSocket = all.filter((same) => same.silent === silence.silent && isSimultaneous(silence, same));
  const isSilentToAll =
    ofSocket.some(({ other }) => other !== silence.other) && !ofSocket.some((same) => same.sentElsewhere);
  if (!isPaused && !isSilentToAll) return undefined;
  if (servers && (await loggedDuring(silence, servers))) return undefined;
  return describeSilence('process-stopped', silence);
}

async function loggedDuring(silence: Silence, { ensemble, logs }: ServersWithLogs): Promise<boolean> {
  const myid = ensemble.addresses.serverAt(silence.silent)?.myid;
  const serverLogs = logs.filter(
    ({ log }) =>
      myid !== undefined &&
      log.dialect.catalogue &&
      !log.quoted &&
      ensemble.memberOf(log.uri)?.node.myid === myid,
  );
  return hasRecordIn(serverLogs, middleOf(spanOf(silence)));
}
