import { hasMeasurements } from '../log/format.ts';
import type { TableBuilder } from '../log/templates/table.ts';
import { hasPlainRecords, LineCounter } from '../passes/countLines.ts';
import type { TimeIndex } from '../reading/indexing/timeIndex.ts';
import { bufferSizeOfBlocks } from '../reading/records/block.ts';
import { withBlocks } from '../reading/records/blocks.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import type { Yielder } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';
import { overlaps, recordsInSpans, type TimeRanges } from './recordsInSpans.ts';

interface BlocksInSpans {
  readonly log: LogFile;
  readonly timeIndex: TimeIndex;
  readonly indexes: number[];
  readonly stamps: TimeRanges;
}

/** Counts the records of some blocks within spans of timestamps. Rejects with an I/O error or the signal's reason. */
export async function countInSpans(
  { log, timeIndex, indexes, stamps }: BlocksInSpans,
  builder: Pick<TableBuilder, 'add' | 'addKnown'>,
  yielder: Yielder,
  signal: AbortSignal | undefined,
): Promise<void> {
  if (!hasPlainRecords(log.dialect) || hasMeasurements(log.dialect)) {
    for await (const records of recordsInSpans(log, timeIndex, stamps, signal, indexes)) {
      for (const record of records) builder.add(record);
      await yielder.yieldIfDue();
    }
    return;
  }
  const counter = new LineCounter(log.dialect, builder, (at) => overlaps(stamps, at, at));
  for (const index of indexes) {
    signal?.throwIfAborted();
    const [offset = 0, size] = [timeIndex.offsets[index], bufferSizeOfBlocks(timeIndex, index)];
    counter.countBlock(
      await log.read((source) => bytesAt(source, offset, size)),
      timeIndex.lines[index] ?? 0,
    );
    await yielder.yieldIfDue();
  }
}

/** Like {@link countInSpans} for socket samples, but reads only the few lines that may show a change. */
export async function countChangesInSpans(
  { log, timeIndex, indexes, stamps }: BlocksInSpans,
  builder: Pick<TableBuilder, 'add'>,
  yielder: Yielder,
  signal: AbortSignal | undefined,
): Promise<void> {
  const { dialect } = log;
  await log.read((source) =>
    withBlocks({ source, dialect, timeIndex, signal }, async (blocks) => {
      let memory = dialect.memory?.();
      for (const [position, index] of indexes.entries()) {
        // What changed between two spans belongs to neither.
        if (indexes[position - 1] !== index - 1) memory = dialect.memory?.();
        const block = await blocks.readChangedLines(index);
        const headers = Array.from(block.stamps, (_, header) => ({ index, header, isFiltered: true }));
        for (const record of await blocks.decode(headers, undefined, memory))
          if (overlaps(stamps, record.stamp, record.stamp)) builder.add(record);
        await yielder.yieldIfDue();
      }
    }),
  );
}
