import { t } from '#translate';
import { createReadStream } from 'node:fs';
import type { RecordSource } from '../features/logs/records.ts';
import { restoredBytes } from '../files/excerpts/notesLog.ts';
import { recogniseFile } from '../files/logFile.ts';
import {
  datedChunks,
  specificRefusalOf,
  detectGenericLog,
  detect,
  HEAD_BYTES,
  headOf,
  partsIn,
  type Recognised,
  sysstatReportIn,
} from '../formats/detect.ts';
import { type Clock, localClock, utcClock } from '../log/clock.ts';
import type { Dialect } from '../log/format.ts';
import { systemZone } from '../log/zone.ts';
import { waitUpTo } from '../reading/promises.ts';
import { sectionOf } from '../reading/records/block.ts';
import { chunksOf } from '../reading/records/eachRecord.ts';
import { bytesSource } from '../reading/source/byteSource.ts';
import { plainChunks, plainHead } from '../reading/text/decodeText.ts';
import { dayOrderDoubt } from '../workspace/clocks/dayOrder.ts';
import { addYears, withYears, yearReason, yearsToAdd } from '../workspace/clocks/years.ts';
import { settingFor } from '../workspace/settings.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { warn } from './display.ts';

/** The path that means standard input. */
export const STDIN_PATH = '-';

/** A log, and the bytes of its file. */
export interface LogInput {
  readonly source: RecordSource;
  readonly chunks: AsyncIterable<Uint8Array>;
}

/**
 * The maximum number of bytes that are buffered to find all sources in a stream whose lines name their
 * source.
 */
const MAX_BUFFERED_BYTES = 64 << 20;
/** A stream that is silent for this long is assumed to follow a live log, so buffering stops. */
const PAUSE_MS = 2_000;

/** Recognises the logs that come through standard input or a pipe, which can be read only once. */
export async function openStream(path: string, args: Arguments): Promise<LogInput[]> {
  const stream = new PeekableStream(path === STDIN_PATH ? process.stdin : createReadStream(path));
  let buffered = await stream.peek(HEAD_BYTES);
  const firstBytes = plainHead(buffered.subarray(0, HEAD_BYTES));
  if (detect(headOf('', firstBytes, false))?.collector)
    buffered = await stream.peek(MAX_BUFFERED_BYTES, PAUSE_MS);
  const paste = stream.hasEnded ? restoredBytes(plainHead(buffered)) : undefined;
  const text = bytesSource(paste ?? plainHead(buffered));
  const { head, verdict } = await recogniseFile('', text);
  const report = sysstatReportIn(head)?.recognition;
  const recognised =
    'found' in verdict ? verdict.found : (report ?? detectGenericLog({ ...head, mayHideSources: true }));
  const inputName = path === STDIN_PATH ? 'standard input' : 'the piped input';
  if (!recognised)
    throw new UsageError(
      [`${path}: ${inputName} is not in a supported log format`, specificRefusalOf(head)]
        .filter(Boolean)
        .join(': '),
    );
  const [order, otherOrder] = recognised.dialect.dayOrders ?? [];
  if (order && otherOrder) warn(t('{0}: {1}', path, dayOrderDoubt(order)));
  const sourceOf = (recognition: Recognised, node?: string): RecordSource => {
    const { dialect } = recognition;
    return {
      file: path,
      log: { dialect, recognition },
      clock: clockOf(dialect, firstBytes, path, args),
      node,
    };
  };
  const source = sourceOf(recognised);
  const { zone } = source.clock;
  if (zone.assumed) warn(t('{0}: time zone {1} {2}', path, zone.name, zone.reason));
  if (recognised.parts && stream.hasEnded)
    return partsIn(head, recognised).map(({ name, recognition }) => ({
      source: sourceOf(recognition, name),
      chunks: chunksOf(text),
    }));
  if (recognised.parts)
    warn(
      t(
        '{0}: logs that start later in this stream are skipped. Save the stream to a file to read them all',
        path,
      ),
    );
  const chunks = paste ? chunksOf(text) : plainChunks(stream.all(), buffered);
  return [{ source, chunks: recognised === report ? datedChunks(chunks) : chunks }];
}

/** A stream whose beginning can be inspected before it is read. */
class PeekableStream {
  hasEnded = false;
  readonly #chunks: AsyncIterator<Buffer, undefined>;
  readonly #buffered: Buffer[] = [];
  #size = 0;
  #next: Promise<IteratorResult<Buffer, undefined>> | undefined;

  constructor(stream: AsyncIterable<Buffer, undefined>) {
    this.#chunks = stream[Symbol.asyncIterator]();
  }

  /** Reads until `bytes` are buffered, or the stream ends or pauses. Returns all buffered bytes. */
  async peek(bytes: number, pauseMs?: number): Promise<Buffer> {
    while (this.#size < bytes && !this.hasEnded) {
      this.#next ??= this.#chunks.next();
      const next = await (pauseMs === undefined ? this.#next : waitUpTo(pauseMs, this.#next));
      if (!next) break;
      this.#next = undefined;
      if (next.done) this.hasEnded = true;
      else this.#buffered.push(next.value);
      this.#size += next.value?.length ?? 0;
    }
    return Buffer.concat(this.#buffered);
  }

  async *all(): AsyncGenerator<Uint8Array> {
    try {
      yield* this.#buffered.splice(0);
      for (let next = await (this.#next ?? this.#chunks.next()); !next.done; next = await this.#chunks.next())
        yield next.value;
    } finally {
      await this.#chunks.return?.();
    }
  }
}

/** Returns the clock of a streamed log, which has no neighbouring files that could show its time zone. */
function clockOf(dialect: Dialect, firstBytes: Uint8Array, path: string, args: Arguments): Clock {
  const configured = settingFor(args.settings.zones, path, undefined)?.value;
  const zone = {
    name: dialect.writtenOffset ?? configured ?? (dialect.timeBase === 'local' ? systemZone() : 'UTC'),
    reason: t("assumed (this machine's time zone), because none was found for this log"),
    assumed: dialect.timeBase === 'local' && configured === undefined,
  };
  const offset = offsetOf(path, args);
  const clock = dialect.timeBase === 'local' ? localClock(zone, offset) : utcClock(zone, offset);
  const [first] = dialect.isYearless ? dialect.read(sectionOf(firstBytes, 0, 0)) : [];
  if (!first) return clock;
  const years = yearsToAdd({ from: first.stamp, to: first.stamp }, []);
  const start = addYears(first.stamp, years);
  const reason = [zone.reason, yearReason({ from: start, to: start }, false)].join(t('; '));
  return withYears({ ...clock, zone: { ...zone, reason } }, years);
}

/**
 * Returns how many ms the clock of a stream is ahead, according to `--offset`.
 *
 * A stream has no server name. The patterns `-` and `*` match standard input, and so does any other name if
 * the stream is the only input.
 */
function offsetOf(path: string, { paths, settings: { offsets } }: Arguments): number {
  const offset = settingFor(offsets, path, undefined);
  if (offset) return offset.value;
  const [only, ...others] = offsets;
  if (only === undefined || paths.some((other) => other !== path)) return 0;
  if (others.length > 0)
    throw new UsageError('--offset: standard input is a single log, so specify only one --offset');
  return only.value;
}
