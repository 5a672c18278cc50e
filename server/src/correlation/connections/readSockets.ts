import type { LogFile } from '../../files/logFile.ts';
import { LF } from '../../log/ascii.ts';
import type { Clock } from '../../log/clock.ts';
import type { ConnectionValues, SocketSample } from '../../log/connection.ts';
import {
  type Endpoint,
  isSameEndpoint,
  printedEndpoint,
  printedHost,
  formatEndpoint,
} from '../../log/endpoint.ts';
import { type Instant, type Interval, stamp as stampOf } from '../../log/instant.ts';
import { portPattern } from '../../log/ports.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import { blocksWhere, sortByDistance } from '../../reading/indexing/findBlocks.ts';
import type { TimeIndex } from '../../reading/indexing/timeIndex.ts';
import type { ByteSource } from '../../reading/source/byteSource.ts';
import { isPrinted } from '../../reading/source/printedText.ts';
import { linesWith } from '../../reading/text/lines.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';

/** The limit on connections read for one endpoint. A client port may have thousands. */
const MAX_SERIES = 200;
/** The limit on text read for one query, which is a few tenths of a second of work. */
const MAX_BYTES = 192 << 20;
/**
 * How many lines of a sample may follow the one with the addresses. Some dialects list each process on its
 * own line.
 */
const MAX_CONTINUATION_LINES = 60;
/**
 * How many blocks are searched for the host's own address. They hold about one second of a host with a
 * hundred connections.
 */
const MAX_HOST_BLOCKS = 12;
/** In more blocks of raw data than this, only those with the endpoint's port are printed. */
const MAX_UNFILTERED_BLOCKS = 128;

/**
 * Reads the measurements of an endpoint's connections from a log, nearest blocks first. Returns undefined if
 * the log has no data in the window. Rejects with an I/O error or the signal's reason.
 */
export async function readSockets(
  log: LogFile,
  clock: Clock,
  query: SocketQuery,
  control: TaskControl = {},
): Promise<MeasuredSockets | undefined> {
  const { dialect } = log;
  const newParser = dialect.connections?.reader;
  if (!newParser) return undefined;
  const timeIndex = await log.timeIndex(control);
  const toSecond = (moment: Instant): number => Math.floor(clock.toStamp(moment) / SECOND_MS);
  const from = toSecond(query.window.from);
  const to = toSecond(query.window.to);
  const fromStamp = from * SECOND_MS;
  const toStamp = to * SECOND_MS + SECOND_MS - 1;
  const blocks = [...blocksWhere(timeIndex, (min, max) => min <= toStamp && max >= fromStamp)];
  if (blocks.length === 0) return undefined;
  const reader = new SocketReader(newParser, timeIndex, query, { from, to });
  await log.read(async (source) => {
    // The higher port is usually the client's, which few sockets have.
    const port = portPattern([Math.max(query.end.port, query.peer?.port ?? 0)]);
    const wanted =
      (isPrinted(source) && blocks.length > MAX_UNFILTERED_BLOCKS
        ? await source.withAddress?.(blocks, port)
        : undefined) ?? blocks;
    await reader.readAll(
      source,
      sortByDistance(timeIndex, wanted, clock.toStamp(query.at)),
      new Yielder(control),
    );
  });
  const secondToInstant = (second: number): Instant => clock.toInstant(stampOf(second * SECOND_MS));
  return reader.result(log.uri, secondToInstant);
}

/** Starts a parser, which may keep state from one line to the next. */
type NewParser = () => (line: string) => SocketSample | undefined;

/** Collects the measurements from the blocks of one log. */
class SocketReader {
  readonly #newParser: NewParser;
  readonly #timeIndex: TimeIndex;
  readonly #end: Endpoint;
  readonly #peer: Endpoint | undefined;
  readonly #span: { readonly from: number; readonly to: number };
  readonly #needles: readonly Uint8Array[];
  readonly #hostNeedles: readonly Uint8Array[];
  readonly #series = new Map<
    string,
    { local: Endpoint; peer: Endpoint; seconds: Map<number, SampleValues> }
  >();
  readonly #skipped = new Set<string>();
  readonly #hosts = new Set<string>();
  #hostBlocks = 0;
  #hasSamples = false;
  #isTruncated = false;

  constructor(
    newParser: NewParser,
    timeIndex: TimeIndex,
    { end, peer }: Pick<SocketQuery, 'end' | 'peer'>,
    span: { from: number; to: number },
  ) {
    this.#newParser = newParser;
    this.#timeIndex = timeIndex;
    this.#end = end;
    this.#peer = peer;
    this.#span = span;
    this.#needles = printedEndpoint(end).map((spelling) => encoder.encode(spelling));
    this.#hostNeedles = printedHost(end.host).map((spelling) => encoder.encode(spelling));
  }

  async readAll(source: ByteSource, blocks: readonly number[], yielder: Yielder): Promise<void> {
    let remaining = MAX_BYTES;
    for (const block of blocks) {
      const offset = this.#timeIndex.offsets[block] ?? 0;
      const size = (this.#timeIndex.offsets[block + 1] ?? offset) - offset;
      remaining -= size;
      if (remaining < 0) {
        this.#isTruncated = true;
        return;
      }
      const bytes = new Uint8Array(size);
      const blockBytes = bytes.subarray(0, await source.read(bytes, offset));
      this.#readSamples(blockBytes, this.#timeIndex.lines[block] ?? 0);
      this.#findHost(blockBytes);
      if (!this.#hasSamples) this.#findAnySample(blockBytes);
      await yielder.yieldIfDue();
    }
  }

  #isInSpan({ stamp }: SocketSample): boolean {
    const second = Math.floor(stamp / SECOND_MS);
    return this.#span.from <= second && second <= this.#span.to;
  }

  /** Reads the samples on the lines that contain the endpoint's address. */
  #readSamples(bytes: Uint8Array, firstLine: number): void {
    const lineAt = lineCounter(bytes, firstLine);
    const parseSample = this.#newParser();
    const lines = linesWith(bytes, this.#needles);
    lines.forEach(({ start, end }, index) => {
      let sample = parseSample(decoder.decode(bytes.subarray(start, end)));
      const nextMatchStart = lines[index + 1]?.start ?? bytes.length;
      let position = end;
      for (let extraLines = 0; !sample && extraLines < MAX_CONTINUATION_LINES; extraLines++) {
        const next = bytes.indexOf(LF, position) + 1;
        if (next === 0 || next >= nextMatchStart) break;
        const lineFeed = bytes.indexOf(LF, next);
        position = lineFeed < 0 ? bytes.length : lineFeed;
        sample = parseSample(decoder.decode(bytes.subarray(next, position)).replace(/\r$/, ''));
      }
      if (sample) this.#add(sample, lineAt(position));
    });
  }

  #add(sample: SocketSample, line: number): void {
    const second = Math.floor(sample.stamp / SECOND_MS);
    const { local, peer, values } = sample;
    if (!this.#isInSpan(sample)) return;
    this.#hasSamples = true;
    if (local) this.#hosts.add(local.host);
    if (!local || !peer || !this.#isWanted(local, peer)) return;
    const key = `${formatEndpoint(local)} ${formatEndpoint(peer)}`;
    const existing = this.#series.get(key);
    if (!existing && this.#series.size >= MAX_SERIES) {
      this.#skipped.add(key);
      return;
    }
    const series = existing ?? { local, peer, seconds: new Map<number, SampleValues>() };
    this.#series.set(key, series);
    const known = series.seconds.get(second);
    const lines = Object.fromEntries(Object.keys(values).map((name) => [name, line]));
    series.seconds.set(second, {
      line: known?.line ?? line,
      values: { ...known?.values, ...values },
      lines: { ...known?.lines, ...lines },
    });
  }

  #isWanted(local: Endpoint, peer: Endpoint): boolean {
    const isBetween = (first: Endpoint, other: Endpoint): boolean =>
      isSameEndpoint(first, this.#end) && (!this.#peer || isSameEndpoint(other, this.#peer));
    return isBetween(local, peer) || isBetween(peer, local);
  }

  /**
   * Checks whether the log comes from the endpoint's host, in which case some socket has that local address.
   */
  #findHost(bytes: Uint8Array): void {
    const { host } = this.#end;
    if (this.#hosts.has(host) || this.#hostBlocks >= MAX_HOST_BLOCKS) return;
    this.#hostBlocks++;
    const parseSample = this.#newParser();
    for (const { start, end } of linesWith(bytes, this.#hostNeedles)) {
      const local = parseSample(decoder.decode(bytes.subarray(start, end)))?.local;
      if (local) this.#hosts.add(local.host);
    }
  }

  /** Checks whether the log has a sample of another socket in the window. */
  #findAnySample(bytes: Uint8Array): void {
    const parseSample = this.#newParser();
    for (const line of decoder.decode(bytes).split(/\r?\n/)) {
      const sample = parseSample(line);
      if (!sample || !this.#isInSpan(sample)) continue;
      this.#hasSamples = true;
      if (sample.local) this.#hosts.add(sample.local.host);
      return;
    }
  }

  result(uri: string, secondToInstant: (second: number) => Instant): MeasuredSockets {
    return {
      series: [...this.#series.values()].map(({ local, peer, seconds }) => ({
        local,
        peer,
        samples: [...seconds]
          .sort(([a], [b]) => a - b)
          .map(([second, sample]) => ({ ...sample, uri, at: secondToInstant(second) })),
      })),
      skippedConnections: this.#skipped.size,
      hasSamples: this.#hasSamples,
      hosts: this.#hosts,
      isTruncated: this.#isTruncated,
    };
  }
}

/** Returns a function that finds the line of a byte offset. It must be called with rising offsets. */
function lineCounter(bytes: Uint8Array, firstLine: number): (offset: number) => number {
  let line = firstLine;
  let lineEnd = bytes.indexOf(LF);
  return (offset) => {
    for (; lineEnd >= 0 && lineEnd < offset; lineEnd = bytes.indexOf(LF, lineEnd + 1)) line++;
    return line;
  };
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });

/** Which connections to read. */
export interface SocketQuery {
  /** The endpoint that the connections share. */
  readonly end: Endpoint;
  /** The other end, to ask for one connection only. */
  readonly peer?: Endpoint | undefined;
  readonly window: Interval;
  /** The moment of interest. The blocks nearest to it are read first. */
  readonly at: Instant;
}

interface SampleValues {
  readonly values: ConnectionValues;
  /** The first line with a value. */
  readonly line: number;
  /** The line of each value. */
  readonly lines: Partial<Record<keyof ConnectionValues, number>>;
}

/** The values of a connection in one second, measured at one end. */
export interface ConnectionSample extends SampleValues {
  readonly uri: string;
  readonly at: Instant;
}

/** The measurements of a connection at its local end. */
export interface SocketSeries {
  readonly local: Endpoint;
  readonly peer: Endpoint;
  /** In time order. */
  readonly samples: readonly ConnectionSample[];
}

/** The measurements of connections in one log. */
export interface MeasuredSockets {
  readonly series: readonly SocketSeries[];
  /** How many connections were skipped, because there are too many. */
  readonly skippedConnections: number;
  /** Whether the log has a sample of any socket in the window. */
  readonly hasSamples: boolean;
  /** Addresses of the log's host that were found. */
  readonly hosts: ReadonlySet<string>;
  /** True if some of the window was not read, because there was too much. */
  readonly isTruncated: boolean;
}
