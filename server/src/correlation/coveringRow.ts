import { t } from '#translate';
import { stamp } from '../log/instant.ts';
import { formatSpan } from '../protocol/spans.ts';
import { type Neighbourhood, readAround, type StampWindow } from '../reading/around/neighbourhood.ts';
import type { TaskControl } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { hitOf, type LogAnswer } from './logAnswer.ts';

/** The intervals of one report differ by less than this factor. A longer one is a gap in the report. */
const MAX_INTERVAL_RATIO = 1.5;

/**
 * In a report whose rows are averages since the row before, makes the row that covers the pivot the nearest one.
 * Rejects with an I/O error or the signal's reason.
 */
export async function withCoveringRow(
  answer: LogAnswer,
  { log, clock }: DatedLog,
  window: StampWindow,
  { before, after }: Neighbourhood,
  control: TaskControl,
): Promise<LogAnswer> {
  const { dialect } = log;
  const isAtRow = before !== undefined && before < dialect.resolution;
  if (!dialect.isAverage || after === undefined || isAtRow) return answer;
  const timeIndex = await log.timeIndex(control);
  const end = window.stamp + after;
  const atEnd = { ...window, stamp: end, from: end, to: end };
  const rows = await log.read((source) => readAround(source, dialect, timeIndex, atEnd, control.signal));
  const [first] = rows.hits.filter(dialect.isAverage);
  // The heading has the start of the first interval, and is no record. So the second one gives its length.
  const intervalMs = before === undefined ? rows.after : before + after;
  if (!first || intervalMs === undefined || after > intervalMs) return answer;
  if (intervalMs > MAX_INTERVAL_RATIO * (rows.after ?? Infinity)) return answer;
  const pivot = clock.toInstant(stamp(window.stamp));
  const covering = rows.hits.map((record) => hitOf(record, clock, pivot));
  const remark = t('the average of the {0} before it', formatSpan(intervalMs));
  return {
    ...answer,
    landing: 'after',
    explanation: [t('{0} after', formatSpan(after)), remark].join(t('; ')),
    remark,
    nearest: hitOf(first, clock, pivot),
    ...(end > window.to && { hits: [...answer.hits, ...covering], more: answer.more + rows.more }),
  };
}
