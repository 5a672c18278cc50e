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
import type { Dialect } from '../../log/format.ts';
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
  const reader = new SocketReader(dialect, newParser, timeIndex, query, { from, to });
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
  return reader.result(secondToInstant);
}

/** Starts a parser, which may keep state from one line to the next. */
type NewParser = () => (line: string) => SocketSample | undefined;

/** Collects the measurements from the blocks of one log. */
class SocketReader {
  readonly #dialect: Dialect;
  readonly #newParser: NewParser;
  readonly #timeIndex: TimeIndex;
  readonly #end: Endpoint;
  readonly #peer: Endpoint | undefined;
  readonly #span: { readonly from: number; readonly to: number };
  readonly #needles: readonly Uint8Array[];
  readonly #hostNeedles: readonly Uint8Array[];
  readonly #series = new Map<
    string,
    { local: Endpoint; peer: Endpoint; seconds: Map<number, ConnectionValues> }
  >();
  readonly #skipped = new Set<string>();
  readonly #exported = new Set<number>();
  readonly #unread = new Set<number>();
  readonly #hosts = new Set<string>();
  #hostBlocks = 0;

  constructor(
    dialect: Dialect,
    newParser: NewParser,
    timeIndex: TimeIndex,
    { end, peer }: Pick<SocketQuery, 'end' | 'peer'>,
    span: { from: number; to: number },
  ) {
    this.#dialect = dialect;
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
        for (const second of this.#secondsOf(block)) this.#unread.add(second);
        continue;
      }
      const bytes = new Uint8Array(size);
      const blockBytes = bytes.subarray(0, await source.read(bytes, offset));
      this.#readSamples(blockBytes);
      this.#findHost(blockBytes);
      await this.#findExportedSeconds(blockBytes, block, yielder);
      await yielder.yieldIfDue();
    }
  }

  *#secondsOf(block: number): Generator<number> {
    const earliest = this.#timeIndex.min[block];
    const latest = this.#timeIndex.max[block];
    if (earliest === undefined || latest === undefined) return;
    const first = Math.max(this.#span.from, Math.floor(earliest / SECOND_MS));
    const last = Math.min(this.#span.to, Math.floor(latest / SECOND_MS));
    for (let second = first; second <= last; second++) yield second;
  }

  /** Reads the samples on the lines that contain the endpoint's address. */
  #readSamples(bytes: Uint8Array): void {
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
      if (sample) this.#add(sample);
    });
  }

  #add(sample: SocketSample): void {
    const second = Math.floor(sample.stamp / SECOND_MS);
    const { local, peer, values } = sample;
    if (second < this.#span.from || second > this.#span.to) return;
    this.#exported.add(second);
    if (local) this.#hosts.add(local.host);
    if (!local || !peer || !this.#isWanted(local, peer)) return;
    const key = `${formatEndpoint(local)} ${formatEndpoint(peer)}`;
    const existing = this.#series.get(key);
    if (!existing && this.#series.size >= MAX_SERIES) {
      this.#skipped.add(key);
      return;
    }
    const series = existing ?? { local, peer, seconds: new Map<number, ConnectionValues>() };
    this.#series.set(key, series);
    series.seconds.set(second, { ...series.seconds.get(second), ...values });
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

  /** Checks whether the log has samples of other sockets in the seconds that lack this connection. */
  async #findExportedSeconds(bytes: Uint8Array, block: number, yielder: Yielder): Promise<void> {
    const uncheckedSeconds = new Set(
      [...this.#secondsOf(block)].filter((second) => !this.#exported.has(second)),
    );
    const parseSample = this.#newParser();
    const finder = this.#dialect.headerFinder(this.#timeIndex.lines[block]);
    for (let start = 0, count = 0; start < bytes.length && uncheckedSeconds.size > 0; count++) {
      const lineFeed = bytes.indexOf(LF, start);
      const end = lineFeed < 0 ? bytes.length : lineFeed;
      const second = Math.floor(finder.stampAt(bytes, start, end) / SECOND_MS);
      if (uncheckedSeconds.has(second)) {
        const sample = parseSample(decoder.decode(bytes.subarray(start, end)).replace(/\r$/, ''));
        if (sample) {
          uncheckedSeconds.delete(second);
          this.#exported.add(second);
          if (sample.local) this.#hosts.add(sample.local.host);
        }
      }
      start = end + 1;
      if (count % 256 === 255) await yielder.yieldIfDue();
    }
  }

  result(secondToInstant: (second: number) => Instant): MeasuredSockets {
    const sorted = (seconds: Iterable<number>): number[] => [...seconds].sort((a, b) => a - b);
    return {
      series: [...this.#series.values()].map(({ local, peer, seconds }) => ({
        local,
        peer,
        samples: sorted(seconds.keys()).map((second) => ({
          at: secondToInstant(second),
          values: seconds.get(second) ?? {},
        })),
      })),
      skippedConnections: this.#skipped.size,
      exported: sorted(this.#exported).map(secondToInstant),
      hosts: this.#hosts,
      unread: sorted(this.#unread).map(secondToInstant),
    };
  }
}

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: false });

/** Which connections to read. */
export interface SocketQuery {
  /** The endpoint that the connections share. */
  readonly end: Endpoint;
  /** The other end, to ask for one connection only. */
  readonly peer?: Endpoint;
  readonly window: Interval;
  /** The moment of interest. The blocks nearest to it are read first. */
  readonly at: Instant;
}

/** The values of a connection in one second, measured at one end. */
export interface ConnectionSample {
  readonly at: Instant;
  readonly values: ConnectionValues;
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
  /** The seconds of the window for which the log has a sample of any socket. */
  readonly exported: readonly Instant[];
  /** Addresses of the log's host that were found. */
  readonly hosts: ReadonlySet<string>;
  /** Seconds of the window that were not read completely, because there was too much. */
  readonly unread: readonly Instant[];
}
