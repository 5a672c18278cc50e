import type { Dialect } from '../../log/format.ts';
import type { LineSource } from '../../log/lineSource.ts';
import type { LogRecord } from '../../log/record.ts';

/** A batch takes a few milliseconds, after which other requests can run. */
const BATCH_LINES = 500;
/** A longer record is read in pieces. */
const MAX_RECORD_LINES = 20_000;

/**
 * Reads the records of an open document in batches, yielding to other requests in between. Rejects with the
 * signal's reason.
 */
export async function* recordsInDocument(
  source: LineSource,
  dialect: Dialect,
  signal?: AbortSignal,
): AsyncGenerator<LogRecord[]> {
  const memory = dialect.memory?.();
  let from = 0;
  let batchSize = BATCH_LINES;
  while (from < source.lineCount) {
    await new Promise((resolve) => setImmediate(resolve));
    signal?.throwIfAborted();
    const to = Math.min(source.lineCount, from + batchSize);
    const lines = source.lines(from, to);
    const completeLineCount = to === source.lineCount ? lines.length : lastRecordStart(lines, dialect);
    if (completeLineCount === 0 && batchSize < MAX_RECORD_LINES) {
      batchSize *= 2;
      continue;
    }
    const completeLines = completeLineCount === 0 ? lines : lines.slice(0, completeLineCount);
    yield dialect.read(
      { firstLine: from, lines: completeLines, offsets: completeLines.map(() => 0) },
      memory,
    );
    from += completeLines.length;
    batchSize = BATCH_LINES;
  }
}

/**
 * Returns the first line of the last record, which may be incomplete. Returns 0 if there is only one record.
 */
function lastRecordStart(lines: readonly string[], dialect: Dialect): number {
  const finder = dialect.headerFinder();
  let last = 0;
  lines.forEach((line, index) => {
    const bytes = encoder.encode(line);
    if (!Number.isNaN(finder.stampAt(bytes, 0, bytes.length))) last = index;
  });
  return last;
}

const encoder = new TextEncoder();
