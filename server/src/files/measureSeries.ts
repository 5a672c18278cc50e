import { cached } from '../log/cached.ts';
import { type Stamp, stamp } from '../log/instant.ts';
import type { Measure } from '../log/measure.ts';
import { searchRecords } from '../passes/searchRecords.ts';
import { type Covered, joinCovered } from '../protocol/coverage.ts';
import { type ByteSource, yieldingSource } from '../reading/source/byteSource.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';
import { type RunOnce, runOnce } from './runOnce.ts';

/** The values of one measure throughout a log, in time order. */
export interface Measured extends Pick<Measure, 'unit' | 'kind'> {
  /** One for each second with a value; see {@link Measure.kind}. */
  readonly values: readonly MeasuredValue[];
  /** The stamps between which there are samples, if {@link Measure.isSampled}. */
  readonly sampled?: readonly Covered[];
}

interface MeasuredValue {
  readonly at: Stamp;
  readonly value: number;
  /** How much of `value` each of the busiest sessions contributed, by session id. */
  readonly bySession?: Map<string, number>;
}

/** The size limit for decoded text that is read for a chart. Reading this much takes some seconds. */
const MAX_DECODED_BYTES = 256 << 20;

/** How many sessions are kept in `bySession` for each second. */
const MAX_SESSIONS = 16;

/** Samples that are more than this many intervals apart have a gap between them. */
const MAX_INTERVALS = 3;

const runsOf = cached(() => new Map<string, RunOnce<Measured | 'too-large'>>());

/**
 * Reads the time series of a measure, such as the heap after GC, from a whole log. The result is cached until
 * the file changes. Returns undefined if the log does not report it, and `too-large` if reading would take
 * too long. Rejects with the signal's reason or an I/O error.
 */
export function readMeasureSeries(
  log: LogFile,
  name: string,
  control: TaskControl = {},
): Promise<Measured | 'too-large' | undefined> {
  const measure = log.dialect.measure?.(name);
  if (!measure) return Promise.resolve(undefined);
  const runs = runsOf(log);
  const run =
    runs.get(name) ??
    runOnce((runControl) => {
      const readAll = (): ReturnType<typeof read> => read(log, measure, runControl);
      const remember = log.decoded?.samples && log.decoded.remember;
      return remember?.(`sampled series ${name}`, readAll) ?? readAll();
    });
  runs.set(name, run);
  return run(control);
}

async function read(
  log: LogFile,
  measure: Measure,
  control: TaskControl = {},
): Promise<Measured | 'too-large'> {
  const { kind, unit, texts } = measure;
  const seconds = new Map<number, MeasuredValue>();
  const lastCounterValues = new Map<string | number, number>();
  const sampledSeconds = new Set<number>();
  let lastSecond: number | undefined;
  let shares = new Map<string, number>();
  const addShare = (second: number, session: string, value: number): void => {
    const current = seconds.get(second);
    if (!current) keepBusiest(shares);
    shares = current?.bySession ?? new Map<string, number>();
    shares.set(session, (shares.get(session) ?? 0) + value);
    seconds.set(second, {
      at: stamp(second * 1000),
      value: (current?.value ?? 0) + value,
      bySession: shares,
    });
  };
  const addIncrease = (second: number, subject: string | number, value: number): void => {
    const last = kind === 'events' ? 0 : lastCounterValues.get(subject);
    if (kind === 'counter' && last !== value) lastCounterValues.set(subject, value);
    // A counter that fell was reset.
    if (last !== undefined && value > last)
      seconds.set(second, {
        at: stamp(second * 1000),
        value: (seconds.get(second)?.value ?? 0) + value - last,
      });
  };
  const add = (at: Stamp, subject: string | number, value: number): void => {
    const second = Math.floor(at / 1000);
    if (measure.isSampled && second !== lastSecond) sampledSeconds.add(second);
    lastSecond = second;
    if (measure.isBySession) addShare(second, String(subject), value);
    else if (kind !== 'level') addIncrease(second, subject, value);
    else if (value > (seconds.get(second)?.value ?? -Infinity)) seconds.set(second, { at, value });
  };
  const readText = async (source: ByteSource): Promise<boolean> => {
    if (log.decoded && source.size > MAX_DECODED_BYTES) return false;
    await searchRecords(
      yieldingSource(source),
      log.dialect,
      { texts, continuationLines: 0 },
      (found) => {
        const record = found.record();
        const measured = record && measure.read(record);
        if (measured && Number.isFinite(record.stamp)) add(record.stamp, measured.subject, measured.value);
      },
      control,
    );
    return true;
  };
  const samples = log.decoded?.samples;
  if (samples)
    await samples.eachValue(
      texts,
      (second, subject, value) => add(stamp(second * 1000), subject, value),
      control,
    );
  else if (!(await log.read(readText))) return 'too-large';
  const values = [...seconds.values()].sort((a, b) => a.at - b.at);
  return { kind, unit, values, ...(measure.isSampled && { sampled: timeOfSamples(sampledSeconds) }) };
}

/** Joins the seconds with a sample. Each stands for the usual interval, so that consecutive files leave no gap. */
function timeOfSamples(seconds: ReadonlySet<number>): Covered[] {
  const starts = Float64Array.from(seconds, (second) => second * 1000).sort();
  const intervals = starts.subarray(1).map((start, index) => start - (starts[index] ?? 0));
  const usualMs = intervals.sort()[(intervals.length - 1) >> 1] ?? 1000;
  const samples = Array.from(starts, (from) => ({ from, to: from + usualMs }));
  return joinCovered(samples, (MAX_INTERVALS - 1) * usualMs);
}

function keepBusiest(shares: Map<string, number>): void {
  for (const [session] of [...shares].sort(([, a], [, b]) => b - a).slice(MAX_SESSIONS))
    shares.delete(session);
}
