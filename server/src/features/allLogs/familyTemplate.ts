import { countPart } from '../../facts/routine/tablePart.ts';
import { usualMessages } from '../../facts/routine/tables.ts';
import { TemplateCounts } from '../../facts/routine/template.ts';
import { countBelow } from '../../log/bisect.ts';
import type { LocatedRecord } from './logLine.ts';

/** The table of a large log is a sample, which may miss a burst. So the blocks at these distances count too. */
const NEAR_BLOCKS = [-1, 0, 1];

/** Returns the template of a record's family in its log, if it has one. Rejects with an I/O error. */
export async function familyTemplate(dated: LocatedRecord): Promise<string | undefined> {
  const { record, at } = dated;
  if (record.kind !== undefined || at === undefined) return undefined;
  const counts = new TemplateCounts();
  const template = counts.add(record, 0);
  const tables = [...(await usualMessages(dated.analysed ?? dated)).files];
  const timeIndex = await dated.log.timeIndex();
  const log = { dated, timeIndex };
  const own = countBelow(timeIndex.offsets, record.byteOffset + 1) - 1;
  const blocks = NEAR_BLOCKS.map((distance) => ({ log, index: own + distance, backMs: 0 })).filter(
    ({ index }) => index >= 0 && index < timeIndex.count,
  );
  if (tables.some(({ share, table }) => share < 1 || table.templates.some(({ masked }) => masked)))
    tables.push(...(await countPart({ blocks })).tables);
  for (const { kind, text, count } of tables.flatMap(({ table }) => table.templates))
    if (kind === undefined) counts.add({ message: text, fields: {} }, count);
  return counts.families().get(template);
}
