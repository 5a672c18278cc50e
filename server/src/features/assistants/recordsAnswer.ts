import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { partAt } from '../../files/partAt.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { levelOrDecoded } from '../../log/decodedFormats.ts';
import { instant } from '../../log/instant.ts';
import { formatMoment } from '../../log/zone.ts';
import { markedQuote } from '../../output/assistant.ts';
import type { ProtocolRecord } from '../../protocol/records.ts';
import { readRecords } from '../logs/records.ts';
import { joinWithinLimit, untrustedTextNote } from './answerText.ts';
import { type ToolInput, numberArgument, stringArgument } from './input.ts';
import { findFileByName, formatLocation, type ToolContext, unreadNote } from './toolContext.ts';

/** The number of lines read if `toLine` is not given. */
const DEFAULT_LINES = 50;
/** More records do not fit into an answer. */
const MAX_RECORDS = 200;
/** The maximum length of a quoted message. */
const MAX_QUOTED = 1_000;

/** Implements the `records` tool. */
export async function recordsAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const first = numberArgument(input, 'fromLine') ?? 1;
  const last = numberArgument(input, 'toLine') ?? first + DEFAULT_LINES;
  if (last < first) throw new CannotAnswer(t('"{0}" must not be after "{1}".', 'fromLine', 'toLine'));
  const file = findFileByName(context, stringArgument(input, 'file') ?? '');
  const { uri } = await partAt(file, first - 1, control);
  const span = { fromLine: first - 1, toLine: last - 1, limit: MAX_RECORDS };
  const { records, next } = await readRecords(snapshot, { uri, ...span }, control.signal);
  const name = formatLocation(context, { uri });
  if (records.length === 0) return t('{0}: no record starts between lines {1} and {2}.', name, first, last);
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  const rows = records.map((record) => describeRecord(record, zone));
  const continueAt = (index: number): string =>
    t(
      '… more records follow. Call again with "fromLine" set to {0}',
      (records[index]?.line ?? next ?? 0) + 1,
    );
  // This row is dropped with the others if they do not all fit.
  if (next !== undefined) rows.push(continueAt(records.length));
  return joinWithinLimit([name, untrustedTextNote(), unreadNote(context)], rows, (_, index) =>
    continueAt(index),
  );
}

/**
 * Formats a record's line, time, level and message. All logs use one time zone, so that times can be
 * compared.
 */
export function describeRecord(
  { line, instant: at, format, level, message }: ProtocolRecord,
  zone: string,
): string {
  const time = at === null ? [] : [formatMoment(instant(at), zone)];
  return [String(line + 1), ...time, levelOrDecoded(format, level), markedQuote(message, MAX_QUOTED)]
    .filter(Boolean)
    .join('  ');
}
