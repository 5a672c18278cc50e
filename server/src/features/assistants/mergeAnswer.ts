import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { messageLine } from '../../facts/routine/template.ts';
import { readingProblem } from '../../files/logFile.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { levelOrDecoded } from '../../log/decodedFormats.ts';
import { formatIso, formatMoment } from '../../log/zone.ts';
import { markedQuote } from '../../output/assistant.ts';
import { FILTER_LEVELS, type LogFilter, parseLevel } from '../../protocol/merged.ts';
import { maskerOf } from '../../workspace/masker.ts';
import { type MergedRecord, mergedRecords } from '../allLogs/mergedRecords.ts';
import { withFilter } from '../allLogs/recordFilter.ts';
import { type MergeSource, mergeSources } from '../allLogs/sources.ts';
import { searchUndatedText } from '../allLogs/undatedText.ts';
import { joinWithinLimit, limitedNotes, untrustedTextNote } from './answerText.ts';
import { parseTimeRange, stringArgument, type ToolInput } from './input.ts';
import { formatLocation, type ToolContext, unreadNote } from './toolContext.ts';

/** More records than fit into an answer. */
const MAX_RECORDS = 200;

/** Implements the `merge` tool. */
export async function mergeAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const options = filterOf(input);
  const { from = -Infinity, to = Infinity } = await parseTimeRange(input, snapshot);
  const { sources, notes } = await mergeSources(snapshot, control, { from, to });
  const onUnreadable = ({ log }: MergeSource, error: unknown): void =>
    void notes.push(t('{0}: {1}', formatLocation(context, log), readingProblem(error)));
  const records: MergedRecord[] = [];
  await withFilter({ ...options, mask: maskerOf(snapshot) }, sources, snapshot, async (filter) => {
    notes.unshift(...(await searchUndatedText(snapshot, sources, filter, control)).notes);
    for await (const batch of mergedRecords(sources, { from, to }, filter, { ...control, onUnreadable }))
      if (records.push(...batch) >= MAX_RECORDS) return;
  });
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  return joinWithinLimit(
    [
      records.length === 0 ? t('No record matches.') : untrustedTextNote(),
      options.hidesRoutine ? t('Routine records are hidden.') : '',
      ...limitedNotes(notes),
      unreadNote(context),
    ],
    records.map(({ at, record, source: { log } }) =>
      [
        formatMoment(at, zone),
        formatLocation(context, { uri: log.uri, line: record.line }),
        levelOrDecoded(log.recognition.format.id, record.level),
        markedQuote(messageLine(record)),
      ]
        .filter(Boolean)
        .join('  '),
    ),
    (_, index) =>
      t(
        '… more records follow. Call again with "from" set to {0}',
        formatIso((records[index] as MergedRecord).at, zone),
      ),
  );
}

function filterOf(input: ToolInput): LogFilter {
  const listOf = (name: string): string[] => [stringArgument(input, name) ?? []].flat();
  const patternsOf = (name: string): NonNullable<LogFilter['grep']> =>
    listOf(name).map((text) => ({ text, isRegExp: true }));
  const level = parseLevel(stringArgument(input, 'level') ?? 'trace');
  if (!level)
    throw new CannotAnswer(
      t('The argument {0} must be one of: {1}.', 'level', FILTER_LEVELS.join(', ').toLowerCase()),
    );
  const grep = patternsOf('grep');
  return {
    hidesRoutine: Boolean(input['hideRoutine'] ?? grep.length === 0),
    level,
    servers: listOf('server').flatMap((names) => names.split(',').map((name) => name.trim())),
    grep,
    hide: patternsOf('hide'),
  };
}
