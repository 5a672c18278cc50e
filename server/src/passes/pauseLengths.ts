import type { Dialect } from '../log/format.ts';
import { chunksOf, eachRecord } from '../reading/records/eachRecord.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import type { Pass } from './pass.ts';

/** Lists the lengths of a GC log's pauses, in ms. Safepoints are left out, because they repeat those pauses. */
export const pauseLengths: Pass<Float64Array> = { urgency: 'search', isCached: true, read: readPauseLengths };

async function readPauseLengths(
  source: ByteSource,
  dialect: Dialect,
  control: TaskControl = {},
): Promise<Float64Array> {
  const lengths: number[] = [];
  const yielder = new Yielder(control);
  for await (const records of eachRecord(chunksOf(source), dialect, control.signal)) {
    for (const { kind, detail, fields } of records) {
      const { durationMs } = fields;
      if (kind === 'pause' && !detail && typeof durationMs === 'number') lengths.push(durationMs);
    }
    await yielder.yieldIfDue();
  }
  return Float64Array.from(lengths);
}
