import { t } from '@vscode/l10n';
import { messageLine, messageTemplate } from '../../facts/routine/template.ts';
import { listsBy } from '../../log/listsBy.ts';
import type { MergedRow } from '../../protocol/merged.ts';
import { asciiPunctuation } from '../../protocol/asciiPunctuation.ts';
import type { MergedRecord } from './mergedRecords.ts';
import type { MergeSource } from './sources.ts';

const MAX_TEXT_LENGTH = 500;
/** An exception's class and message. The message goes first, so that it is in view. */
const EXCEPTION = /:? \| (?:[a-z\d]{1,40}\.){1,12}([A-Z][\w$]{1,80}): (.+)/;
/** A flood is at least this many records of one message in a log, with no other row and no long gap between. */
const MIN_FLOOD = 5;
const MAX_FLOOD_GAP_MS = 5_000;

/** Turns merged records into rows. `indexes` gives the position of each log among all. */
export async function rowsOf(
  batches: AsyncIterable<readonly MergedRecord[]>,
  indexes: ReadonlyMap<MergeSource, number>,
  foldsFloods: boolean,
): Promise<MergedRow[]> {
  const runs: MergedRow[][] = [[]];
  let previous = { template: '', at: -Infinity };
  for await (const batch of batches)
    for (const merged of batch) {
      if (foldsFloods) {
        const [template, { at }] = [messageTemplate(merged.record), merged];
        if (template !== previous.template || at - previous.at > MAX_FLOOD_GAP_MS) runs.push([]);
        previous = { template, at };
      }
      runs.at(-1)?.push(rowOf(merged, indexes.get(merged.source) ?? 0));
    }
  return foldsFloods ? runs.flatMap(foldFloods) : runs.flat();
}

function foldFloods(run: readonly MergedRow[]): MergedRow[] {
  const bySource = listsBy(run, ({ source }) => source);
  return run.flatMap((row) => {
    const all = bySource.get(row.source) ?? [];
    if (all.length < MIN_FLOOD) return row;
    return row === all[0] ? { ...row, flood: { count: all.length, lastLine: (all.at(-1) ?? row).line } } : [];
  });
}

function rowOf({ at, record, lines: [firstLine = ''], servers }: MergedRecord, source: number): MergedRow {
  const whole =
    messageLine(record).replace(EXCEPTION, ' | $2 ($1)') +
    (servers > 1 ? ` (${t('on {0} servers', servers)})` : '');
  const text = asciiPunctuation(
    whole.length > MAX_TEXT_LENGTH ? `${whole.slice(0, MAX_TEXT_LENGTH)}…` : whole,
  );
  const [start = ''] = text.slice(0, MAX_TEXT_LENGTH).split(' | ', 1);
  return {
    at,
    source,
    line: record.line,
    level: record.level,
    // A copy, because a part of a string keeps the text of its whole block in memory.
    text: Buffer.from(text).toString(),
    column: firstLine.lastIndexOf(start),
  };
}
