// Decides the outcome of each direction from tcpmon's samples of one end or both.
import { t } from '#translate';
import { lengthOf, type Span } from '../../../log/instant.ts';
import { formatDataSize } from '../../../protocol/dataSize.ts';
import { formatDuration } from '../../../protocol/spans.ts';
import type { TrafficFigure } from '../../../protocol/traffic.ts';
import { SECOND_MS } from '../../../protocol/units.ts';
import {
  type ByEnd,
  byEnd,
  certainLossMs,
  ENDS,
  figure,
  isBroken,
  type LastTimeout,
  maxBy,
  type Measurement,
  type Reading,
  significantMs,
} from './direction.ts';
import { isIn } from './packetFlow.ts';
import {
  DROP_FIELDS,
  type EndSamples,
  type Field,
  type Sample,
  valueOf,
  VOLUME_FIELDS,
} from './readSamples.ts';
import {
  FLAG_BYTES,
  isSame,
  longestRun,
  MIN_LOSSY_SECONDS,
  riseOf,
  type Run,
  type SocketFlow,
  socketFlowOf,
  timerOf,
  waitsForAck,
} from './socketFlow.ts';

interface Way {
  readonly sender: SocketFlow;
  readonly receiver: SocketFlow;
  readonly timeout: LastTimeout;
}

const reversed = ({ sender, receiver, timeout }: Way): Way => ({
  sender: receiver,
  receiver: sender,
  timeout,
});

const lastOf = (samples: readonly Sample[], { to }: Span): Sample | undefined =>
  samples.findLast(({ at }) => at <= to);

export function measureSamples(
  ends: ByEnd<EndSamples>,
  timeout: LastTimeout,
): ByEnd<Measurement> | undefined {
  if (!ENDS.some((end) => ends[end].socket.some(isIn(timeout)))) return undefined;
  const flows = byEnd((end) => socketFlowOf(ends[end].socket, timeout));
  const ways = byEnd((end, other): Way => ({ sender: flows[end], receiver: flows[other], timeout }));
  const faults = byEnd(
    (end) => unread(ways[end]) ?? late(ways[end]) ?? missingData(ways[end]) ?? missingAcks(ways[end]),
  );
  return byEnd((end, other) => {
    const way = ways[end];
    const reading =
      faults[end] ??
      (isBroken(faults[other])
        ? arrivedMeanwhile(way)
        : (unanswered(way) ?? acknowledged(way, timeout.waiter === other)));
    return {
      ...(reading ?? undecided(way)),
      figures: [...socketFigures(way), ...hostFigures(ends[end].host, timeout)],
    };
  });
}

function unread({ sender, receiver: { backlog, samples }, timeout }: Way): Reading | undefined {
  const run = backlog ?? (sender.isWindowClosed && !samples.some(isIn(timeout)) ? sender.stall : undefined);
  const last = run && lastOf(run.samples, timeout);
  if (!last) return undefined;
  const duration = formatDuration(last.at - run.from);
  return backlog
    ? {
        outcome: 'unread',
        text: t('RecvQ reached {0}, not emptied for {1}', formatDataSize(valueOf(last, 'RecvQ')), duration),
        at: last.fields.RecvQ,
      }
    : { outcome: 'unread', text: t('zero window for {0}', duration), at: last.fields.Timer };
}

/** The samples may begin after the rise, so the lowest of them is not stated as the usual Rtt. */
const rttText = ({ slowest }: SocketFlow): string =>
  t('Rtt rose to {0} ms', Math.round(valueOf(slowest, 'Rtt')));

/** Whether a socket has samples at both ends of the timeout. */
const spansTimeout = ({ samples }: SocketFlow, { from, to }: Span): boolean =>
  [from, to].every((end) => samples.some(({ at }) => Math.abs(at - end) <= 1.5 * SECOND_MS));

/** Late or lost ACKs raise Rtt too, so the other direction must have worked. */
function late(way: Way): Reading | undefined {
  const { sender, receiver, timeout } = way;
  // Over a part of the timeout, a slow direction can count as many segments as a sound one.
  if (!spansTimeout(sender, timeout) || !spansTimeout(receiver, timeout)) return undefined;
  return sender.slowest && arrivedMeanwhile(reversed(way)) && !arrivedMeanwhile(way) && !lacksAck(way)
    ? { outcome: 'late', text: rttText(sender), at: sender.slowest.fields.Rtt }
    : undefined;
}

/** Whether a run is clearly longer than the timeout. A shorter one may come from a clock that is off. */
const outlasts = (run: Span | undefined, timeout: Span): boolean =>
  run !== undefined && lengthOf(run) >= lengthOf(timeout) + SECOND_MS;

/** Finds when the receiver got no data during the sender's stall, at the acknowledged byte or `isBeyond` it. */
function idleRunOf({ sender: { stall }, receiver, timeout }: Way, isBeyond: boolean): Run | undefined {
  const acked = valueOf(stall?.samples[0], 'BytesAcked');
  if (!stall || acked === 0 || riseOf(stall.samples, 'BytesAcked', stall) !== 0) return undefined;
  // A stall that began after the close is not the one that caused it.
  if (/FIN|CLOS|LAST/.test(stall.samples[0]?.fields.State?.text ?? '')) return undefined;
  const stands = (previous: Sample, next: Sample): boolean =>
    isSame('BytesReceived', previous, next) &&
    valueOf(next, 'BytesReceived') > acked + FLAG_BYTES === isBeyond;
  const span = { from: stall.from + SECOND_MS, to: stall.to };
  const run = longestRun(receiver.samples, span, significantMs(timeout), stands);
  return run && run.to >= Math.min(stall.to, timeout.to) - SECOND_MS ? run : undefined;
}

/** Decides whether the data for whose ACK the sender waits was lost, or only did not arrive in time. */
function fateOfData(way: Way): 'lost' | 'missing' | undefined {
  const { sender, timeout } = way;
  const { stall } = sender;
  const idle = idleRunOf(way, false);
  if (!stall || !idle) return undefined;
  // Later packets do not overtake one that only waits in a queue.
  const isOvertaken =
    lengthOf(idle) >= lengthOf(stall) - SECOND_MS &&
    riseOf(idle.samples, 'SegsIn', { ...idle, from: stall.from }) >= 2 &&
    lengthOf(stall) >= lengthOf(timeout) - SECOND_MS;
  if (isOvertaken) return 'lost';
  if (!outlasts(idle, timeout) || !outlasts(stall, timeout)) return undefined;
  return idle.to - Math.max(idle.from, stall.from) >= certainLossMs(timeout) ? 'lost' : 'missing';
}

const lacksData = (way: Way): boolean => fateOfData(way) !== undefined;

/** Whether that data has arrived, so that the fault is in the other direction. */
const lacksAck = (way: Way): boolean => idleRunOf(way, true) !== undefined && !lacksData(way);

/** Shortens a stall that lingers. The link may be back long before the next retransmission. */
const nearTimeout = ({ from, to }: Span, timeout: Span): Span => ({
  from,
  to: Math.min(to, timeout.to + lengthOf(timeout)),
});

/** Counts the segments that each end counted while the connection stalled. */
function segmentsOf({ sender, receiver, timeout }: Way): {
  sent: number;
  arrived: number;
  last: Sample | undefined;
} {
  const stalls = [sender.stall ?? [], receiver.stall ?? []].flat();
  const ends = [sender, receiver].map(({ samples }) => samples.at(-1)?.at ?? -Infinity);
  const stalled = nearTimeout(maxBy(stalls, lengthOf) ?? timeout, timeout);
  // The hosts sample at different moments, so the first second may still have earlier traffic.
  const span = { from: stalled.from + SECOND_MS / 2, to: Math.min(stalled.to, ...ends) + SECOND_MS / 2 };
  return {
    sent: riseOf(sender.samples, 'SegsOut', span),
    arrived: riseOf(receiver.samples, 'SegsIn', span),
    last: lastOf(receiver.samples, { ...span, to: Math.min(span.to, timeout.to) }),
  };
}

const LOST = { outcome: 'lost' } as const;
const MISSING = { outcome: 'unknown', sign: 'missing', mayBeLate: true } as const;

function missingData(way: Way): Reading | undefined {
  const { slowest, keepsTrying, retransmissions, retries, stall } = way.sender;
  const fate = fateOfData(way);
  if (slowest || !keepsTrying || !fate) return undefined;
  const result = fate === 'lost' ? LOST : MISSING;
  if (retransmissions < 2)
    return { ...result, text: t('the data in SendQ was not received'), at: stall?.samples[0]?.fields.SendQ };
  return {
    ...result,
    text: t('not received after {0} TCP retransmissions', retransmissions),
    at: retries[0]?.fields.RetransTotal,
  };
}

/** A sender without data of its own still sends ACKs, for which the receiver waits. */
function missingAcks(way: Way): Reading | undefined {
  const { sender, receiver, timeout } = way;
  const { stall } = receiver;
  if (sender.slowest || receiver.slowest) return undefined;
  if (!stall || !receiver.keepsTrying || !outlasts(stall, timeout)) return undefined;
  const { sent, arrived, last } = segmentsOf(way);
  const isDeaf = riseOf(receiver.samples, 'SegsIn', nearTimeout(stall, timeout)) === 0;
  const isBlocked = lacksAck(reversed(way))
    ? sent > 0 && arrived <= sent / 2
    : lacksData(reversed(way)) && isDeaf && arrived === 0 && sent >= 2;
  if (!isBlocked) return undefined;
  return {
    ...(lengthOf(stall) >= certainLossMs(timeout) ? LOST : MISSING),
    text: arrived === 0 ? t('no packet arrived') : t('at most half of the packets arrived'),
    at: last?.fields.SegsIn,
  };
}

function arrivedMeanwhile(way: Way): Reading | undefined {
  const { sent, arrived, last } = segmentsOf(way);
  // If no segment was ever lost or merged, both ends count the same at some point, whenever they sample.
  const totals = way.sender.samples
    .filter(({ at }) => at >= way.timeout.to - 2 * SECOND_MS)
    .map((sample) => valueOf(sample, 'SegsOut'));
  const haveAllArrived = arrived >= sent || totals.includes(valueOf(last, 'SegsIn'));
  return Math.min(sent, arrived) >= 2 && haveAllArrived && !lacksData(way) && !lacksAck(reversed(way))
    ? {
        outcome: 'delivered',
        text: t('packets kept arriving'),
        at: last?.fields.SegsIn,
      }
    : undefined;
}

/** A slow link has needless retransmissions too, but its Rtt rises, or new data comes while the ACKs do not. */
function unanswered({ sender, receiver, timeout }: Way): Reading | undefined {
  const { stall, samples, keepsTrying, retries, retransmissions } = sender;
  if (!stall || !keepsTrying || retransmissions < 2 || sender.slowest || receiver.slowest) return undefined;
  if (!outlasts(stall, timeout) && retries.length < MIN_LOSSY_SECONDS) return undefined;
  const rises = (field: Field): boolean =>
    riseOf(samples, field, { ...stall, to: Math.min(stall.to, timeout.to) }) > FLAG_BYTES;
  if (
    stall.to < timeout.to - SECOND_MS - significantMs(timeout) ||
    (rises('BytesReceived') && !rises('BytesAcked'))
  )
    return undefined;
  return {
    outcome: 'unknown',
    sign: 'unanswered',
    mayBeLate: !rises('BytesAcked') && lengthOf(stall) < certainLossMs(timeout),
    text: rises('BytesAcked')
      ? t('{0} TCP retransmissions', retransmissions)
      : t('{0} TCP retransmissions, unanswered', retransmissions),
    at: retries[0]?.fields.RetransTotal,
  };
}

/** ACKs that come until the end clear both directions. `isReading` is true if the receiver timed out. */
function acknowledged({ sender, receiver, timeout }: Way, isReading: boolean): Reading | undefined {
  const end = { from: timeout.to - 2 * SECOND_MS - significantMs(timeout), to: timeout.to };
  const after = { from: timeout.to + SECOND_MS, to: Infinity };
  const isTroubled = ({ samples, slowest, stall, isWindowClosed }: SocketFlow): boolean =>
    slowest !== undefined ||
    (!isWindowClosed &&
      (stall ?? longestRun(samples, { ...end, to: Infinity }, 1, waitsForAck)) !== undefined) ||
    // If the connection goes on, this host's clock is wrong.
    Math.min(riseOf(samples, 'BytesAcked', after), riseOf(samples, 'BytesReceived', after)) > FLAG_BYTES;
  const flows = [sender, receiver];
  const getsAcks = flows.some(
    ({ samples, isWindowClosed }) => isWindowClosed || riseOf(samples, 'BytesAcked', end) > 0,
  );
  if (!timeout.waiter || !getsAcks || flows.some(isTroubled)) return undefined;
  const [sent, received] = flows.map(({ samples }) => samples.findLast(isIn(end)));
  const isRead =
    received &&
    received.at >= timeout.to - 2 * SECOND_MS &&
    receiver.samples.every((sample) => sample.at < end.from || valueOf(sample, 'RecvQ') <= FLAG_BYTES);
  // A learner also gets its ACKs while the leader's large packets are lost.
  if (!sent && isReading && timeout.waiter === 'learner') return undefined;
  const text = t('acknowledged in time');
  if (isReading || isRead)
    return { outcome: 'delivered', text, at: received?.fields.RecvQ ?? sent?.fields.SendQ };
  return sent && { outcome: 'unknown', sign: 'no-reply', text, at: sent.fields.SendQ };
}

function undecided({ sender, receiver, timeout }: Way): Reading {
  if (sender.slowest) return { outcome: 'unknown', text: rttText(sender), at: sender.slowest.fields.Rtt };
  const retransmissions = riseOf(sender.samples, 'RetransTotal', timeout);
  if (retransmissions > 1)
    return {
      outcome: 'unknown',
      text: t('{0} TCP retransmissions', retransmissions),
      at: lastOf(sender.samples, timeout)?.fields.RetransTotal,
    };
  const [{ samples }, field] = sender.samples.some(isIn(timeout))
    ? [sender, 'SegsOut' as const]
    : [receiver, 'SegsIn' as const];
  return { outcome: 'unknown', text: '', at: lastOf(samples, timeout)?.fields[field] };
}

/** Gives a field at the end of a span, and before it. */
function change(
  samples: readonly Sample[],
  field: Field,
  of: TrafficFigure['of'],
  span: Span,
  subject?: string,
): TrafficFigure[] {
  const last = samples.findLast(isIn(span));
  const before = samples.findLast(({ at }) => at <= span.from - SECOND_MS) ?? samples[0];
  const first = Math.round(valueOf(before, field));
  const value = Math.round(valueOf(last, field));
  return figure(field, of, value, last?.fields[field], {
    ...(first !== value && { first }),
    ...(subject && { subject }),
  });
}

const socketFigures = ({ sender, receiver, timeout }: Way): TrafficFigure[] => [
  ...(['SendQ', 'RetransTotal', 'Rtt', 'Lastack', 'SegsOut', 'Mss'] as const).flatMap((field) =>
    change(sender.samples, field, 'sender', timeout),
  ),
  ...change(sender.samples, 'Retrans', 'sender', timeout, timerOf(lastOf(sender.samples, timeout))),
  ...(['RecvQ', 'SegsIn'] as const).flatMap((field) => change(receiver.samples, field, 'receiver', timeout)),
];

/** A host may have hundreds of interfaces. */
const MAX_DROP_FIGURES = 3;

/** Gives the counters of drops that rose most, and the host's traffic in bytes per second. */
function hostFigures(all: readonly Sample[], timeout: Span): TrafficFigure[] {
  const byInterface = Map.groupBy(all, ({ socket }) => socket);
  const rise = ({ value, first = value }: TrafficFigure): number => value - first;
  const drops = [...byInterface]
    .flatMap(([name, samples]) =>
      DROP_FIELDS.flatMap((field) => change(samples, field, 'sender', timeout, name)),
    )
    .filter((drop) => rise(drop) > 0)
    .sort((a, b) => rise(b) - rise(a));
  const totals = byInterface.get('')?.filter(isIn(timeout)) ?? [];
  const seconds = ((totals.at(-1)?.at ?? 0) - (totals[0]?.at ?? 0)) / SECOND_MS;
  const rates = VOLUME_FIELDS.flatMap((field) =>
    figure(
      `${field}PerSecond`,
      'sender',
      riseOf(totals, field, timeout) / seconds,
      totals.at(-1)?.fields[field],
    ),
  );
  return [...drops.slice(0, MAX_DROP_FIGURES), ...rates.filter(({ value }) => value > 0)];
}
