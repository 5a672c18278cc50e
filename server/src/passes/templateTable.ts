import { type Dialect, hasMeasurements } from '../log/format.ts';
import { PERIOD_BUDGET, TableBuilder, type TemplateTable } from '../log/templates/table.ts';
import { chunksOf, eachRecord } from '../reading/records/eachRecord.ts';
import type { ByteSource } from '../reading/source/byteSource.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import { countLines, hasPlainRecords } from './countLines.ts';
import type { Pass, PassOptions } from './pass.ts';

/** A larger log gets one more period for this many bytes. */
const BYTES_PER_PERIOD = 16_000;

/** Counts the messages of a whole log. Of measurements, it counts only events, such as a pause or a retransmission. */
export const templateTable: Pass<TemplateTable> = { urgency: 'counting', isCached: true, read: readTable };

async function readTable(
  source: ByteSource,
  dialect: Dialect,
  control: TaskControl = {},
  _before?: TemplateTable,
  { share = 1 }: PassOptions = {},
): Promise<TemplateTable> {
  const builder = new TableBuilder(share * PERIOD_BUDGET + source.size / BYTES_PER_PERIOD, share);
  if (hasPlainRecords(dialect)) await countLines(source, dialect, builder, control);
  else {
    const yielder = new Yielder(control);
    const isMeasurement = hasMeasurements(dialect);
    for await (const records of eachRecord(
      chunksOf(source),
      isMeasurement ? eventsOnly(dialect) : dialect,
      control.signal,
    )) {
      for (const record of records) if (!(record.detail && isMeasurement)) builder.add(record);
      control.progress?.(records.at(-1)?.byteOffset ?? source.size);
      await yielder.yieldIfDue();
    }
  }
  return builder.finish();
}

/** Skips most lines that cannot show an event: socket samples without a change, and short safepoints. */
function eventsOnly(dialect: Dialect): Dialect {
  const keep = (line: string): string => {
    const bytes = Buffer.from(line);
    return dialect.mayMatter?.(bytes, 0, bytes.length) ? line : '';
  };
  return {
    ...dialect,
    read(section, memory) {
      const lines = dialect.mayMatter ? section.lines.map(keep) : section.lines;
      return dialect.read({ ...section, lines }, memory, 'events');
    },
  };
}
