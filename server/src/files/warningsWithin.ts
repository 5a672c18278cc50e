import type { Dialect } from '../log/format.ts';
import { type LogRecord, weightOf } from '../log/record.ts';
import { searchRecords } from '../passes/searchRecords.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { LogFile } from './logFile.ts';
import { searchPart } from './passResults.ts';

const LEVELS = ['WARN', 'ERROR', 'FATAL'];

/**
 * Reads the records at `minLevel` or above in the blocks `first` to `last` of a log. They have only their
 * level, message, kind and exception. Rejects with the signal's reason or an I/O error.
 */
export async function warningsWithin(
  log: LogFile,
  first: number,
  last: number,
  minLevel: 'WARN' | 'ERROR',
  control: TaskControl,
): Promise<LogRecord[]> {
  const { offsets, lines } = await log.timeIndex(control);
  const dialect: Dialect = {
    ...log.dialect,
    read: (section) => log.dialect.read(section, undefined, 'kind'),
  };
  const from = { byte: offsets[first] ?? 0, line: lines[first] ?? 0 };
  const wanted = {
    texts: LEVELS.slice(LEVELS.indexOf(minLevel)),
    continuationLines: 1,
    from,
    to: offsets[last + 1] ?? log.size,
  };
  return searchPart(log, `${minLevel} ${first} ${last}`, async (source) => {
    const found: LogRecord[] = [];
    await searchRecords(
      source,
      dialect,
      wanted,
      (header) => {
        const record = header.record();
        if (record && weightOf(record.level) >= weightOf(minLevel)) found.push(record);
      },
      control,
    );
    return found;
  });
}
