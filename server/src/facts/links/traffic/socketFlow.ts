// What tcpmon's samples of one socket show.
import { lengthOf, type Span } from '../../../log/instant.ts';
import { SECOND_MS } from '../../../protocol/units.ts';
import { maxBy, significantMs } from './direction.ts';
import { isIn } from './packetFlow.ts';
import { type Field, type Sample, valueOf } from './readSamples.ts';

/** Consecutive samples in one condition. */
export interface Run extends Span {
  readonly samples: readonly Sample[];
}

export interface SocketFlow {
  readonly samples: readonly Sample[];
  /** The time in which sent data waited for its ACK. */
  readonly stall: Run | undefined;
  /** The samples of the stall, up to the timeout, that have new retransmissions. */
  readonly retries: readonly Sample[];
  readonly retransmissions: number;
  /** Whether it tried again and again. A healthy link has single retransmissions. */
  readonly keepsTrying: boolean;
  /** Whether it stalled because the peer's window was closed. */
  readonly isWindowClosed: boolean;
  /** The time in which received data waited for the process. */
  readonly backlog: Run | undefined;
  /** The sample with the highest Rtt, if that is a sizeable part of the timeout and many times the lowest. */
  readonly slowest: Sample | undefined;
  readonly lowestRtt: number;
}

/** A longer time without samples is a hole in the data. */
const MAX_STEP_MS = 4 * SECOND_MS;
/** Rtt is an average, which a new measurement moves by an eighth. */
const RTT_SMOOTHING = 8;
const MIN_RTT_FACTOR = 5;
/** The counters of bytes include the SYN and the FIN, at one end or both. */
export const FLAG_BYTES = 2;

/** Finds the run that covers most of a span, if it covers at least `minMs`. */
export function longestRun(
  samples: readonly Sample[],
  span: Span,
  minMs: number,
  continues: (previous: Sample, next: Sample) => boolean,
): Run | undefined {
  const runs: { from: number; to: number; samples: Sample[] }[] = [];
  for (const sample of samples) {
    const run = runs.at(-1);
    if (run && sample.at - run.to <= MAX_STEP_MS && continues(run.samples.at(-1) as Sample, sample)) {
      run.samples.push(sample);
      run.to = sample.at;
    } else runs.push({ from: sample.at, to: sample.at, samples: [sample] });
  }
  // A sample is taken up to a second after its timestamp.
  const coveredMs = ({ from, to }: Span): number =>
    Math.min(to, span.to) - Math.max(from, span.from - SECOND_MS);
  return maxBy(
    runs.filter((run) => coveredMs(run) >= minMs),
    coveredMs,
  );
}

/** Returns by how much a counter rose in a span. */
export function riseOf(samples: readonly Sample[], field: Field, span: Span): number {
  const inSpan = samples.filter(isIn(span));
  return valueOf(inSpan.at(-1), field) - valueOf(inSpan[0], field);
}

export const isSame = (field: Field, a: Sample, b: Sample): boolean =>
  valueOf(a, field) === valueOf(b, field);

/** Whether sent data waited from one sample to the next. Without BytesAcked, only the retransmissions show that. */
export const waitsForAck = (previous: Sample, next: Sample): boolean =>
  isSame('BytesAcked', previous, next) &&
  valueOf(previous, valueOf(previous, 'BytesAcked') > 0 ? 'SendQ' : 'RetransTotal') > 0;

const waitsForRead = (previous: Sample, next: Sample): boolean =>
  valueOf(previous, 'RecvQ') > FLAG_BYTES &&
  (valueOf(next, 'BytesReceived') > 0
    ? valueOf(next, 'RecvQ') > valueOf(next, 'BytesReceived') - valueOf(previous, 'BytesReceived')
    : valueOf(next, 'RecvQ') >= valueOf(previous, 'RecvQ'));

export const timerOf = (sample: Sample | undefined): string | undefined =>
  /[a-z]+/.exec(sample?.fields.Timer?.text ?? '')?.[0];

/** A stall in which ACKs still come, or may have, needs retransmissions in this many seconds. */
export const MIN_LOSSY_SECONDS = 5;

export function socketFlowOf(samples: readonly Sample[], timeout: Span): SocketFlow {
  const minMs = significantMs(timeout);
  const stall =
    longestRun(samples, timeout, minMs, waitsForAck) ??
    longestRun(samples, timeout, minMs, (...both) =>
      both.every((sample) => valueOf(sample, 'RetransNow') > 0),
    );
  const stalled = stall?.samples.filter(({ at }) => at <= timeout.to) ?? [];
  const added = (sample: Sample): number =>
    valueOf(sample, 'RetransTotal') - valueOf(samples[samples.indexOf(sample) - 1] ?? sample, 'RetransTotal');
  const retries = stalled.filter((sample) => added(sample) > 0);
  // The timer also runs if the host cannot send, but its probes then get no answer.
  const probing = stall?.samples.filter((sample) => timerOf(sample) === 'persist') ?? [];
  const isWindowClosed =
    probing
      .slice(1)
      .some((sample) => valueOf(sample, 'Retrans') === 0 && valueOf(sample, 'Lastack') < SECOND_MS) &&
    valueOf(probing[0], 'BytesAcked') > 0;
  const rtts = samples.map((sample) => valueOf(sample, 'Rtt'));
  const lowestRtt = Math.min(...rtts.filter((rtt) => rtt > 0));
  const slow = samples
    .filter(isIn({ from: timeout.from - SECOND_MS, to: timeout.to + lengthOf(timeout) }))
    .filter(
      (sample) =>
        valueOf(sample, 'Rtt') >=
        Math.min(minMs, Math.max(minMs / RTT_SMOOTHING, MIN_RTT_FACTOR * lowestRtt)),
    );
  return {
    samples,
    stall,
    retries,
    retransmissions: retries.reduce((sum, sample) => sum + added(sample), 0),
    keepsTrying:
      !isWindowClosed &&
      (retries.length >= MIN_LOSSY_SECONDS || stalled.some((sample) => valueOf(sample, 'Retrans') >= 2)),
    isWindowClosed,
    backlog: longestRun(samples, timeout, minMs, waitsForRead),
    slowest: maxBy(slow, (sample) => valueOf(sample, 'Rtt')),
    lowestRtt,
  };
}
