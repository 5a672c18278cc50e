import { t } from '@vscode/l10n';
import { transactionKey } from '../features/logs/mergedText.ts';
import type { RecordSource } from '../features/logs/records.ts';
import { readingProblem } from '../files/logFile.ts';
import { clockErrorNotes } from '../log/clock.ts';
import { type Instant, instant } from '../log/instant.ts';
import type { LogRecord } from '../log/record.ts';
import { formatMoment } from '../log/zone.ts';
import { visibleText } from '../protocol/visibleText.ts';
import { zoneLabel } from '../protocol/zoneTexts.ts';
import { type RecordLines, recordsBetween } from '../reading/records/recordsBetween.ts';
import type { Snapshot } from '../workspace/snapshot.ts';
import { type Arguments, UsageError } from './arguments.ts';
import { displayPath, warn } from './display.ts';
import { logsWithClocks, openPaths, withOtherPrograms } from './openPaths.ts';
import { OutputBuffer, type Print } from './outputBuffer.ts';
import { createRecordSerialiser } from './recordJson.ts';
import { parseTimeRange } from './timeOptions.ts';

/** The maximum size of the logs that are decompressed only to measure clocks. */
const MAX_DECOMPRESSED_BYTES = 128 << 20;

/** A time range, including both ends. */
interface MergeWindow {
  readonly from: Instant;
  readonly to: Instant;
}

/**
 * `log-lens merge PATH… --from T --to T`: prints the records of all logs in time order. Ties keep the order
 * of the logs.
 */
export async function merge(args: Arguments, print: Print): Promise<number> {
  if (args.paths.length === 0) throw new UsageError('merge: specify log files or a folder');
  if (args.format === 'markdown') throw new UsageError('merge: --format must be text or json');
  if (args.from === undefined && args.to === undefined)
    throw new UsageError(
      'merge: specify a time range, such as --from 2023-10-24T10:32:00+08:00 --to 2023-10-24T10:33:00+08:00',
    );
  const opened = withOtherPrograms(
    await openPaths(args.paths, args.settings, { maxDecompressedBytes: MAX_DECOMPRESSED_BYTES }),
  );
  // Identify the servers first, because that measures their clocks.
  for (const note of clockErrorNotes((await opened.snapshot.ensemble()).clocks.values())) warn(note);
  const window = await windowOf(args, opened.snapshot);
  const { unusable } = opened;
  for (const { uri, reason } of unusable) warn(`${displayPath(uri)}: ${reason}`);
  const failed: string[] = [];
  const cursors: RecordCursor[] = [];
  for (const { log, clock, node } of await logsWithClocks(opened)) {
    const file = displayPath(log.uri);
    const { timeBase, describesState } = log.dialect;
    if (describesState) continue;
    if (clock.undated !== undefined || timeBase === 'uptime' || timeBase === 'none') {
      warn(
        clock.undated
          ? t('{0}: skipped: its records have no dates, and {1}', file, clock.undated)
          : t('{0}: skipped: its records have no dates', file),
      );
      continue;
    }
    if (clock.zone.assumed && timeBase === 'local')
      warn(t('{0}: time zone {1} {2}', file, zoneLabel(clock.zone.name), clock.zone.reason));
    if (clock.zone.plusMinusMs !== undefined) warn(t('{0}: {1}', file, clock.zone.reason));
    try {
      const timeIndex = await log.timeIndex();
      for (const note of (await log.decoded?.notes()) ?? []) warn(t('{0}: {1}', file, note));
      const createJoiner = log.decoded?.recordJoiner && (() => log.decoded?.recordJoiner?.());
      const batches = recordsBetween(
        {
          dialect: log.dialect,
          timeIndex,
          read: (use) => log.read(use),
          ...(createJoiner ? { gather: (records: LogRecord[]) => joinRecords(createJoiner(), records) } : {}),
        },
        { from: clock.toStamp(window.from), to: clock.toStamp(window.to) },
      );
      const cursor = new RecordCursor({ file, log, clock, node }, batches);
      await cursor.advance();
      cursors.push(cursor);
      const problem = log.compressed?.problem();
      if (problem !== undefined) warn(t('{0}: only partly read: {1}', file, problem));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
      warn(t('{0}: {1}', file, readingProblem(error)));
      failed.push(file);
    }
  }
  const zone = outputZone(args, cursors);
  const count = await printMerged(cursors, args.format === 'json' ? undefined : zone, print);
  if (unusable.length > 0 || failed.length > 0) return 2;
  return count > 0 ? 0 : 1;
}

/** Joins the lines about one socket or interface into one record. Only decoded tcpmon data needs a joiner. */
type Joiner = { add(records: LogRecord[]): LogRecord[]; end(): LogRecord[] } | undefined;

const joinRecords = (joiner: Joiner, records: LogRecord[]): LogRecord[] =>
  joiner ? [...joiner.add(records), ...joiner.end()] : records;

async function windowOf(args: Arguments, snapshot: Snapshot): Promise<MergeWindow> {
  const { from = instant(MIN_INSTANT), to = instant(MAX_INSTANT) } = await parseTimeRange(args, snapshot);
  if (from > to) throw new UsageError(`merge: --from ${args.from ?? ''} is after --to ${args.to ?? ''}`);
  return { from, to };
}

/** The largest instant that a Date can hold, with a margin for UTC offsets. */
const MAX_INSTANT = 8.64e15 - 2 * 86_400_000;
const MIN_INSTANT = -MAX_INSTANT;

/** Returns the time zone for text output: that of --zone, of --from as written, or of the first log. */
function outputZone({ settings, from = '', to = '' }: Arguments, cursors: readonly RecordCursor[]): string {
  const offsetMatch = /([+-]\d\d)(?::?(\d\d))?$/.exec(
    (from.includes('T') ? from : to).replace(/^[^T ]*[T ]/, ''),
  );
  return (
    settings.zones[0]?.value ??
    (offsetMatch ? `${offsetMatch[1]}:${offsetMatch[2] ?? '00'}` : cursors[0]?.source.clock.zone.name) ??
    'UTC'
  );
}

/** Steps through the records of one log. */
class RecordCursor {
  readonly source: RecordSource;
  readonly #batches: AsyncGenerator<readonly RecordLines[]>;
  #batch: readonly RecordLines[] = [];
  #index = -1;
  /** The next record and its instant, which is Infinity at the end. */
  next: RecordLines | undefined;
  instant = Infinity;

  constructor(source: RecordSource, batches: AsyncGenerator<readonly RecordLines[]>) {
    this.source = source;
    this.#batches = batches;
  }

  /** Steps to the next record. Returns a promise only if that must be read first. */
  advance(): Promise<void> | undefined {
    this.#index++;
    if (this.#index >= this.#batch.length) return this.#readBatch();
    this.#updateNext();
    return undefined;
  }

  #updateNext(): void {
    this.next = this.#batch[this.#index];
    this.instant = this.next ? this.source.clock.toInstant(this.next.record.stamp) : Infinity;
  }

  async #readBatch(): Promise<void> {
    const next = await this.#batches.next();
    this.#batch = next.done ? [] : next.value;
    this.#index = 0;
    this.#updateNext();
  }
}

/**
 * Prints the records of all cursors in time order, and returns their number. Stops when standard output is
 * closed.
 */
async function printMerged(cursors: RecordCursor[], zone: string | undefined, print: Print): Promise<number> {
  const output = new OutputBuffer(print);
  const writers = cursors.map(({ source }) =>
    zone === undefined ? jsonWriter(source) : textWriter(source, zone),
  );
  let count = 0;
  for (;;) {
    let earliest = 0;
    for (let index = 1; index < cursors.length; index++)
      if ((cursors[index]?.instant ?? Infinity) < (cursors[earliest]?.instant ?? Infinity)) earliest = index;
    const cursor = cursors[earliest];
    if (!cursor?.next) break;
    count++;
    // JSON keeps every server's copy of a transaction.
    const key = zone === undefined ? undefined : transactionKey(cursor.next.record);
    const serverCount = key === undefined ? 1 : await skipCopies(key, cursor, cursors);
    if (output.add(writers[earliest]?.(cursor.next, serverCount) ?? '') && !(await output.print()))
      return count;
    const pendingRead = cursor.advance();
    if (pendingRead) await pendingRead;
  }
  await output.print();
  return count;
}

/** Skips the copies of a transaction in the other logs. Returns how many servers store it. */
async function skipCopies(
  key: string,
  first: RecordCursor,
  cursors: readonly RecordCursor[],
): Promise<number> {
  const copies = cursors.filter(({ next }) => next && transactionKey(next.record) === key);
  for (const copy of copies) if (copy !== first) await copy.advance();
  return new Set(copies.map(({ source }) => source.node ?? source.file)).size;
}

/** Formats a record. `serverCount` is the number of servers that store it, if it is a transaction. */
type RecordWriter = (record: RecordLines, serverCount: number) => string;

function jsonWriter(source: RecordSource): RecordWriter {
  const json = createRecordSerialiser(source);
  return ({ record }) => json(record);
}

/**
 * Formats `2023-10-24 10:32:31.666 +08:00  node9  zookeeper.log:48211  WARN   message`, with continuation
 * lines below.
 */
function textWriter({ file, clock, node }: RecordSource, zone: string): RecordWriter {
  const name = node === undefined || file.split(/[\\/]/).includes(node) ? file : `${node} · ${file}`;
  return ({ record, lines }, serverCount) => {
    const { line, level = '', message, stamp } = record;
    const firstLine = `${formatMoment(clock.toInstant(stamp), zone)}  ${name}:${line + 1}  ${level.padEnd(5)}  ${message}`;
    const rest = lines.slice(1).map((continuation) => `    ${visibleText(continuation)}\n`);
    const serverCountText = serverCount > 1 ? ` (${t('on {0} servers', serverCount)})` : '';
    return `${visibleText(firstLine).trimEnd()}${serverCountText}\n${rest.join('')}`;
  };
}
