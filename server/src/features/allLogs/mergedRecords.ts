import { areSame } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { filteredRecords, type MergeSpan } from './filteredRecords.ts';
import type { RecordFilter } from './recordFilter.ts';
import type { MergeSource } from './sources.ts';
import type { TracedRecord } from './tracebacks.ts';

/** A record among those of all logs. */
export interface MergedRecord extends TracedRecord {
  readonly source: MergeSource;
  readonly at: Instant;
  /** The number of servers that store it, if it is a transaction. Otherwise 1. */
  readonly servers: number;
}

interface MergeOptions extends TaskControl {
  /** Whether a transaction appears once for each server that stores it. */
  readonly keepsCopies?: boolean;
  /** Called when a log can no longer be read. The merge goes on without it. */
  readonly onUnreadable: (source: MergeSource, error: unknown) => void;
}

const BATCH_RECORDS = 200;

/**
 * Streams the records of all logs that a filter keeps, in time order. Ties keep the order of the logs. Rejects
 * with the signal's reason.
 */
export async function* mergedRecords(
  sources: readonly MergeSource[],
  span: MergeSpan,
  filter: RecordFilter,
  options: MergeOptions,
): AsyncGenerator<readonly MergedRecord[]> {
  const yielder = new Yielder(options);
  const cursors: RecordCursor[] = [];
  for (const source of sources) {
    const cursor = new RecordCursor(source, filteredRecords(source, span, filter, yielder), options);
    await cursor.advance();
    if (cursor.next) cursors.push(cursor);
  }
  let batch: MergedRecord[] = [];
  while (cursors.length > 0) {
    const cursor = cursors.reduce((a, b) => (b.instant < a.instant ? b : a));
    if (!cursor.next) break;
    const { record, lines, chain, isChained } = cursor.next;
    const isShared = record.kind === 'transaction' && !options.keepsCopies;
    const repeats = cursors.filter((other) => other !== cursor && isRepeat(other, cursor, isShared));
    for (const repeat of repeats) await repeat.advance();
    const servers = isShared
      ? new Set([cursor, ...repeats].map(({ source }) => source.node ?? source.log.uri)).size
      : 1;
    batch.push({
      record,
      lines,
      chain,
      isChained,
      source: cursor.source,
      at: cursor.instant as Instant,
      servers,
    });
    if (batch.length === BATCH_RECORDS) {
      yield batch;
      batch = [];
      await yielder.yieldIfDue();
    }
    const pendingRead = cursor.advance();
    if (pendingRead) await pendingRead;
  }
  yield batch;
}

/** Steps through the records of one log. */
class RecordCursor {
  readonly source: MergeSource;
  readonly #batches: AsyncGenerator<readonly TracedRecord[]>;
  readonly #options: MergeOptions;
  #batch: readonly TracedRecord[] = [];
  #index = -1;
  /** The next record and its instant, which is Infinity at the end. */
  next: TracedRecord | undefined;
  instant = Infinity;

  constructor(source: MergeSource, batches: AsyncGenerator<readonly TracedRecord[]>, options: MergeOptions) {
    this.source = source;
    this.#batches = batches;
    this.#options = options;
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
    [this.#batch, this.#index] = [[], 0];
    try {
      const next = await this.#batches.next();
      if (!next.done) this.#batch = next.value;
    } catch (error) {
      if (typeof (error as NodeJS.ErrnoException).code !== 'string') throw error;
      this.#options.onUnreadable(this.source, error);
    }
    this.#updateNext();
  }
}

/**
 * Whether two logs are at the same record. Logs of one server may overlap, as `zookeeper.out` and
 * `zookeeper.log` do. With `isShared`, the logs may be those of any servers.
 */
function isRepeat(
  { next: a, source }: RecordCursor,
  { next: b, source: other }: RecordCursor,
  isShared: boolean,
): boolean {
  if (!a || a.record.stamp !== b?.record.stamp || a.record.message !== b.record.message) return false;
  if (isShared) return a.record.kind === b.record.kind;
  return source.node !== undefined && source.node === other.node && areSame(a.lines, b.lines);
}
