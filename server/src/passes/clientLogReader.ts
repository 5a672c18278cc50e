import {
  type ClientReader,
  type DatedClientLine,
  DISK_FULL,
  MAX_DISK_FULL,
  MAX_FAILED_REQUESTS,
  type ParsedClientLine,
} from '../log/clientEvent.ts';
import type { Dialect } from '../log/format.ts';
import { NO_STAMP, type Stamp } from '../log/instant.ts';
import type { SyslogWriter } from '../log/syslogHeader.ts';
import type { UnparsedLines } from '../log/unparsed.ts';
import { stampBefore, stampNearEnd } from '../reading/records/nearbyHeaders.ts';
import type { BufferedBytes, FoundLine } from '../reading/search/findText.ts';
import { type ByteSource, bytesAt } from '../reading/source/byteSource.ts';
import { byteOrderMark } from '../reading/text/lines.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import { KeptClientLines } from './keptClientLines.ts';
import {
  distanceIn,
  exportedEntriesAt,
  LEADING_TIME,
  lineEnd,
  MAX_BYTES,
  OwnLines,
  type OwnText,
  type PrintedLine,
  textOf,
} from './ownLines.ts';
import { type HourlyRecord, hourlyRecordIn, RepeatedAttempts, RepeatedLines } from './repeatedLines.ts';
import { isAttemptLine } from './retries.ts';

/** The facts in an application's log about its ZooKeeper client. */
export interface ClientLines {
  /** In file order; the newest ones if there are too many. Of long retries, most are `repeats` of these. */
  readonly lines: readonly DatedClientLine[];
  /** The first records that report a full disk. They are only counted, and identify no client. */
  readonly diskFull?: readonly Pick<DatedClientLine, 'line' | 'stamp'>[];
  /** The lines that a server wrote, and that were not read as its log. */
  readonly ofServer?: UnparsedLines;
  /** The known programs whose messages or loggers are in the log. */
  readonly programs?: readonly string[];
  /** In a syslog, the hosts and programs that wrote the lines. */
  readonly writers?: readonly SyslogWriter[];
  /** The timestamp of the last line that was dropped because there are too many. */
  readonly droppedUntil?: Stamp | undefined;
  /** The timestamp of the log's last record. Absent if the log has no client lines. */
  readonly lastStamp?: Stamp | undefined;
}

/** A few writers are enough to show that there are several. */
const MAX_WRITERS = 100;
/** The program's loggers are looked for around this many lines of each kind, and at the start of the log. */
const SIGN_SAMPLES = 3;
/** Repeated attempts are looked for in a chunk with this many client lines. */
const MIN_DENSE_LINES = 50;
/** A collector receives the lines of one record within this time. It may round down to seconds. */
const MAX_COLLECTOR_LAG_MS = 100;
const decoder = new TextDecoder();

/** A line that the search found in this log. */
interface Hit extends Pick<FoundLine, 'line' | 'offset'> {
  /** Its record without the collector's wrapping, if the log has one. */
  readonly own: OwnText | undefined;
  /** Set if the record can be recognised when it comes again. */
  readonly record: HourlyRecord | undefined;
}

/** A found line as the file has it. */
interface RawLine {
  readonly text: string;
  /** The line and what follows it. */
  readonly bytes: Buffer;
  /** `NO_STAMP` unless the line begins a record. */
  readonly headerStamp: Stamp;
  /** The timestamp of the record above, if the line continues it and only a collector dated the line. */
  readonly continuedStamp: Stamp | undefined;
}

/** A found line with its message. */
interface Message {
  readonly parsed: ParsedClientLine;
  readonly printed: PrintedLine;
  /** How many lines below it were read as a part of it. */
  readonly linesBelow: number;
  /** Whether it is a field in the output of `journalctl -o export`. */
  readonly isExported: boolean;
}

/** Collects the client lines of one log from the lines that the search finds in its file. */
export class ClientLogReader {
  readonly #source: ByteSource;
  readonly #dialect: Dialect;
  readonly #clients: ClientReader;
  readonly #ownLines: OwnLines;
  readonly #yielder: Yielder;
  readonly #kept: KeptClientLines;
  readonly #repeatedLines = new RepeatedLines();
  readonly #repeatedAttempts = new RepeatedAttempts();
  readonly #diskFull: Pick<DatedClientLine, 'line' | 'stamp'>[] = [];
  readonly #writers = new Map<string, SyslogWriter>();
  readonly #programs = new Set<string>();
  readonly #countByCode = new Map<string, number>();
  readonly #samplesByKind = new Map<string, number>();
  /** The reactions since the client's last line. A program may repeat one for every query. */
  readonly #recentReactions = new Set<string | undefined>();
  /** The number of the last line that was read. */
  #lastLine = -1;
  /** The timestamp of the current record, if that passes on the error of another process. */
  #remoteStamp: Stamp | undefined;

  constructor(
    source: ByteSource,
    dialect: Dialect,
    clients: ClientReader,
    control: TaskControl,
    share: number,
  ) {
    this.#source = source;
    this.#dialect = dialect;
    this.#clients = clients;
    this.#ownLines = new OwnLines(source, dialect);
    this.#yielder = new Yielder(control);
    this.#kept = new KeptClientLines(share);
  }

  /** Reads the lines that were found in one chunk of the file. */
  async addLines(found: readonly FoundLine[], around: BufferedBytes): Promise<void> {
    const { unwrap, restamp, hasUniformHeaders } = this.#dialect;
    const chunk = Buffer.from(around.bytes.buffer, around.bytes.byteOffset, around.bytes.length);
    const mayRepeat = hasUniformHeaders && !restamp && found.length >= MIN_DENSE_LINES;
    const chunkText = mayRepeat ? chunk.toString('latin1') : '';
    for (const { line, offset } of found) {
      // A line longer than a chunk comes in parts, and an exception is read with the line above it.
      if (line <= this.#lastLine) continue;
      this.#lastLine = line;
      const from = offset - around.offset;
      if (this.#ownLines.isOtherAt(chunk, from)) continue;
      const own =
        unwrap && (this.#ownLines.recordIn(chunk, from) ?? (await this.#ownLines.read(offset, true)));
      const record =
        from < 0 || restamp
          ? undefined
          : hourlyRecordIn(own?.text ?? chunkText.slice(from, from + MAX_BYTES));
      if (record && this.#addRepeatedAttempt(record, line, own)) continue;
      await this.#addNewLine({ line, offset, own, record }, chunk, from);
    }
    await this.#yielder.yieldIfDue();
  }

  async finish(): Promise<ClientLines> {
    const { lines, droppedUntil } = this.#kept.finish();
    const diskFull = this.#diskFull.length > 0 && { diskFull: this.#diskFull };
    if (lines.length === 0) return { lines, ...diskFull };
    await this.#findProgramsAtStart();
    return {
      lines,
      ...diskFull,
      ...(this.#programs.size > 0 && { programs: [...this.#programs] }),
      ...(this.#writers.size > 0 && { writers: [...this.#writers.values()] }),
      ...(droppedUntil !== undefined && { droppedUntil }),
      lastStamp: await stampNearEnd(this.#source, this.#dialect),
    };
  }

  /** Keeps an attempt to connect without parsing it. Returns false unless the same one came before. */
  #addRepeatedAttempt(record: HourlyRecord, line: number, own: OwnText | undefined): boolean {
    const known = this.#repeatedAttempts.find(record, line);
    if (!known) return false;
    this.#kept.add(known.dated);
    this.#lastLine += distanceIn(own, known.linesBelow);
    this.#remoteStamp = undefined;
    if (this.#recentReactions.size > 0) this.#recentReactions.clear();
    return true;
  }

  /** Reads, parses, dates and keeps the line at `from` in a chunk. Each step may rule it out. */
  async #addNewLine(hit: Hit, chunk: Buffer, from: number): Promise<void> {
    const raw = this.#decode(hit, await this.#bytesOf(hit, chunk, from));
    if (!raw) return;
    const reportsFullDisk = raw.text.includes(DISK_FULL);
    if (reportsFullDisk) {
      await this.#addDiskFull(hit, raw);
      if (!this.#clients.texts.some((text) => raw.text.includes(text))) return;
    }
    if (isBusyLoop(raw, this.#kept.last)) return;

    const message = await this.#parse(hit, raw);
    if (!message || this.#isRepeatedReaction(message.parsed)) return;
    const isSample = this.#countSample(message.parsed);
    if (message.parsed.program) this.#programs.add(message.parsed.program);
    if (isSample) await this.#findProgramsNear(hit, message);
    if (this.#isBeyondCodeLimit(message.parsed)) return;

    const stamp = await this.#stampOf(hit, raw, message);
    if (stamp === undefined) return;
    const dated = this.#keep(hit, raw, message, stamp);
    if (hit.record && !isSample && !reportsFullDisk && this.#isPlainAttempt(dated, raw, message))
      this.#repeatedAttempts.add(hit.record, dated, message.linesBelow);
    await this.#yielder.yieldIfDue();
  }

  /** Returns the bytes of a line and of those below it, from the chunk if that has them all. */
  #bytesOf({ offset, own }: Hit, chunk: Buffer, from: number): Buffer | Promise<Buffer> {
    // A record in JSON can be read only as a whole.
    const length = own ? MAX_BYTES + 2 * own.text.length : MAX_BYTES;
    const isBuffered = from >= 0 && Math.min(this.#source.size - offset, length) <= chunk.length - from;
    return isBuffered ? chunk.subarray(from, from + length) : bytesAt(this.#source, offset, length);
  }

  /** Reads the text and the timestamp of a line. Undefined if it belongs to another log in the same file. */
  #decode({ line, own }: Hit, bytes: Buffer): RawLine | undefined {
    const end = lineEnd(bytes, 0);
    const start = byteOrderMark(bytes, 0, end);
    const finder = this.#dialect.headerFinder(line);
    const stamp = finder.stampAt(bytes, start, end);
    if (Number.isNaN(stamp) && finder.isFromOtherLog?.(bytes, 0, end)) return undefined;
    const text = textOf(bytes, start, end).trimEnd();
    // A line that only the collector dated continues the record that came just before it.
    const above = this.#remoteStamp ?? this.#kept.last?.stamp ?? NO_STAMP;
    const isJustAfter = stamp > above - 1_000 && stamp < above + MAX_COLLECTOR_LAG_MS;
    if (own && isJustAfter && !LEADING_TIME.test(own.text))
      return { text, bytes, headerStamp: NO_STAMP, continuedStamp: above };
    return { text, bytes, headerStamp: stamp, continuedStamp: undefined };
  }

  /** Notes a record that reports a full disk, once for all its lines. */
  async #addDiskFull({ line, offset }: Hit, { headerStamp }: RawLine): Promise<void> {
    if (this.#diskFull.length >= MAX_DISK_FULL) return;
    const isHeader = Number.isFinite(headerStamp);
    const stamp = isHeader ? headerStamp : await this.#stampBefore(offset, line);
    if (stamp !== undefined && (isHeader || stamp !== this.#diskFull.at(-1)?.stamp))
      this.#diskFull.push({ line, stamp });
  }

  /** Parses a line with the exception below it, which is then skipped. Undefined if it is no event. */
  async #parse({ offset, own }: Hit, raw: RawLine): Promise<Message | undefined> {
    const isExported = raw.text.startsWith('MESSAGE=');
    const entries = isExported ? await exportedEntriesAt(this.#source, offset) : undefined;
    const printed = this.#ownLines.printed(raw.text, raw.bytes, own, entries);
    const parse = (): ParsedClientLine | undefined => this.#clients.parseLine(printed.text, printed.below());
    const parsed = isExported ? parse() : this.#repeatedLines.read(printed.text, printed.rest, 0, parse);
    const linesBelow = parsed?.hasException ? printed.linesToException() : 0;
    this.#lastLine += distanceIn(printed.own, linesBelow);
    if (parsed?.isRemote) this.#remoteStamp = raw.headerStamp;
    return parsed && parsed.kind !== 'routine' ? { parsed, printed, linesBelow, isExported } : undefined;
  }

  /** Whether the program has logged this reaction since the client's last line. Notes the line. */
  #isRepeatedReaction({ kind, reaction }: ParsedClientLine): boolean {
    const recent = this.#recentReactions;
    if (kind !== 'reaction') {
      if (recent.size > 0) recent.clear();
      return false;
    }
    const isRepeated = recent.has(reaction);
    recent.add(reaction);
    return isRepeated;
  }

  /** Counts a line, and returns whether it is among the first of its kind. */
  #countSample({ kind }: ParsedClientLine): boolean {
    const count = this.#samplesByKind.get(kind) ?? 0;
    if (count >= SIGN_SAMPLES) return false;
    this.#samplesByKind.set(kind, count + 1);
    return true;
  }

  /** Counts a failed request, and returns whether enough with its error code have been kept. */
  #isBeyondCodeLimit({ code }: ParsedClientLine): boolean {
    if (!code) return false;
    const count = (this.#countByCode.get(code) ?? 0) + 1;
    this.#countByCode.set(code, count);
    return count > MAX_FAILED_REQUESTS;
  }

  /** Finds the timestamp of a line's record. Undefined if it has none. */
  async #stampOf(
    { line, offset, own }: Hit,
    raw: RawLine,
    { isExported }: Message,
  ): Promise<Stamp | undefined> {
    if (Number.isFinite(raw.headerStamp)) return raw.headerStamp;
    // A line with a time in another layout does not belong to the record above it.
    if (!isExported && LEADING_TIME.test(own?.text ?? raw.text)) return undefined;
    // An exception has no timestamp, and java.util.logging puts the date on the line above.
    return raw.continuedStamp ?? this.#stampBefore(offset, line);
  }

  #keep(
    { line }: Hit,
    { headerStamp }: RawLine,
    { parsed, printed }: Message,
    stamp: Stamp,
  ): DatedClientLine {
    const isRemote = parsed.isRemote ?? (stamp === this.#remoteStamp && !Number.isFinite(headerStamp));
    this.#remoteStamp = isRemote ? stamp : undefined;
    const { entry } = printed;
    if (entry?.host && !parsed.isAmbiguous && this.#writers.size < MAX_WRITERS)
      this.#writers.set(`${entry.host} ${entry.tag}`, { host: entry.host, tag: entry.tag });
    const dated = { line, stamp, ...withoutHints(parsed), ...(isRemote && { isRemote }) };
    this.#kept.add(dated);
    return dated;
  }

  /** Whether a line is an attempt to connect that its own record describes in full. */
  #isPlainAttempt(dated: DatedClientLine, raw: RawLine, { printed }: Message): boolean {
    if (dated.stamp !== raw.headerStamp || (printed.entry && !this.#dialect.unwrap)) return false;
    // An exception on the line itself may go on behind a collector's prefix.
    return !raw.text.includes('java.') && isAttemptLine(dated);
  }

  async #findProgramsNear({ offset }: Hit, message: Message): Promise<void> {
    const text = this.#dialect.unwrap ? (await this.#ownLines.read(offset, false)).text : textNear(message);
    this.#findProgramsIn(text);
  }

  async #findProgramsAtStart(): Promise<void> {
    const source = this.#source;
    if (this.#dialect.unwrap) this.#findProgramsIn((await this.#ownLines.read(0, false)).text);
    else if (this.#writers.size === 0)
      this.#findProgramsIn(decoder.decode(await bytesAt(source, 0, Math.min(source.size, MAX_BYTES))));
  }

  #findProgramsIn(text: string): void {
    for (const name of this.#clients.programsIn(text)) this.#programs.add(name);
  }

  #stampBefore(offset: number, line: number): Promise<Stamp | undefined> {
    return stampBefore(this.#source, this.#dialect, offset, line);
  }
}

/** Returns the text around a message that its own program wrote. In a syslog, the other lines may be any program's. */
function textNear({ parsed, printed }: Message): string {
  if (!printed.entry) return `${printed.text}\n${printed.below()}`;
  return parsed.isAmbiguous ? '' : printed.text;
}

/** Leaves out the fields that only this pass uses. */
function withoutHints(parsed: ParsedClientLine): ParsedClientLine {
  if (!parsed.hasException && !parsed.program) return parsed;
  const { hasException: _hasException, program: _program, ...line } = parsed;
  return line;
}

/** Whether a line repeats that the client gives up its session. Curator may log that thousands of times a second. */
const isBusyLoop = ({ text, headerStamp }: RawLine, previous: DatedClientLine | undefined): boolean =>
  previous?.kind === 'expiry-injected' &&
  previous.library === 'Curator' &&
  Math.abs(headerStamp - previous.stamp) < 1_000 &&
  text.includes(previous.text.slice(0, 30));
