import { blockAt } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { alreadyRead, readOnce } from '../../files/passResults.ts';
import { cached, cachedAsync } from '../../log/cached.ts';
import { PERIOD_BUDGET, TableBuilder, type TemplateTable } from '../../log/templates/table.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import { evenSample } from '../recurring/precursors.ts';
import { type CountedLog, LogMessages } from './logMessages.ts';

/** Counts every record of a log, once. Rejects with an I/O error or the signal's reason. */
export const countWholeLog = async (dated: DatedLog, control: TaskControl): Promise<CountedLog> => ({
  dated,
  table: await readOnce(dated.log, 'templateTable', control),
  share: 1,
});

/** Returns the table of a whole log, if something has asked for it before. */
export const countedTable = (log: LogFile): TemplateTable | undefined => alreadyRead(log, 'templateTable');

/** Counts the logs that have a table. An answer that a limit cut short may be better once there are more. */
export const countTables = (logs: readonly DatedLog[]): number =>
  logs.filter(({ log }) => countedTable(log)).length;

/** About 1 MB. */
const MAX_QUICK_BLOCKS = 40;

const quickTable = cachedAsync(async (log: LogFile): Promise<Omit<CountedLog, 'dated'>> => {
  const { count } = await log.timeIndex();
  if (count <= MAX_QUICK_BLOCKS) return { table: await readOnce(log, 'templateTable'), share: 1 };
  const blocks = evenSample([...Array(count).keys()], MAX_QUICK_BLOCKS);
  const [builder, yielder] = [new TableBuilder(PERIOD_BUDGET), new Yielder()];
  for (const index of blocks) {
    for (const record of (await blockAt(log, index)).records()) builder.add(record);
    await yielder.yieldIfDue();
  }
  return { table: builder.finish(), share: blocks.length / count };
});

const messagesByTable = cached(() => new WeakMap<DatedLog['clock'], LogMessages>());

/**
 * Returns the messages of one file for an answer that must not wait. Until a large file has been counted in
 * full, only blocks from all over it are. Rejects with an I/O error.
 */
export async function quickMessages(dated: DatedLog): Promise<LogMessages> {
  const whole = countedTable(dated.log);
  const { table, share } = whole ? { table: whole, share: 1 } : await quickTable(dated.log);
  const known = messagesByTable(table);
  const messages = known.get(dated.clock) ?? new LogMessages([{ dated, table, share }]);
  known.set(dated.clock, messages);
  return messages;
}
