import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { fitsRawSamples } from '../../files/captures/dataFilesAround.ts';
import { type LogFile, readingProblem } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { mostCommonZone } from '../../findings/clusterHistory.ts';
import { type Endpoint, parseEndpoint } from '../../log/endpoint.ts';
import type { Span } from '../../log/instant.ts';
import { markedQuote } from '../../output/assistant.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { maskerOf } from '../../workspace/masker.ts';
import { printedForms, printedZxids } from '../../zookeeper/ids.ts';
import { asWrittenNotes, withFilter } from '../allLogs/recordFilter.ts';
import { allDatedLogs, hasDates, toMergeSource } from '../allLogs/sources.ts';
import { joinWithinLimit, limitedNotes, untrustedTextNote } from './answerText.ts';
import { type ToolInput, parseTimeRange, stringArgument } from './input.ts';
import { describeRecord } from './recordsAnswer.ts';
import { type FileMatches, MAX_SEARCH_BYTES, searchWholeFile, withRecordsOf } from './searchFile.ts';
import { findFileByName, listLogFiles, formatLocation, type ToolContext, unreadNote } from './toolContext.ts';

/** The number of logs searched concurrently. */
const CONCURRENCY = 4;
/** The maximum number of lines shown, over all logs. */
const MAX_SHOWN = 40;

/** Implements the `search` tool. */
export async function searchAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const text = stringArgument(input, 'text') ?? '';
  if (Buffer.byteLength(text) > MAX_SEARCH_BYTES || /[\r\n]/.test(text))
    throw new CannotAnswer(
      t('The search text must be a single line of at most {0} bytes.', MAX_SEARCH_BYTES),
    );
  const name = stringArgument(input, 'file');
  const requestedFile = name === undefined ? undefined : findFileByName(context, name);
  const query = parseQuery(text);
  const all = requestedFile ? [requestedFile] : listLogFiles(context);
  // Like `merge`, it leaves out only raw tcpmon data that is too large. An endpoint is found without decoding.
  const skipsRawSamples = !requestedFile && !fitsRawSamples(all);
  const isEndpoint = typeof query.target === 'object';
  const files = all.filter(
    ({ decoded }) =>
      !skipsRawSamples || !decoded?.samples || (isEndpoint && decoded.blocksWith !== undefined),
  );
  const skippedCount = all.length - files.length;
  const { from, to } = await parseTimeRange(input, snapshot);
  const span = (from ?? to) === undefined ? undefined : { from: from ?? -Infinity, to: to ?? Infinity };
  const problems =
    skippedCount === 0
      ? []
      : [t('Large files of raw tcpmon data skipped: {0}. To search one, pass it as "file".', skippedCount)];
  const results = await searchFiles(context, files, { ...query, span }, problems);
  const matchingFiles = results.filter(({ count }) => count > 0);
  const total = matchingFiles.reduce((sum, { count }) => sum + count, 0);
  const searchedLogs = files.length === 1 ? t('1 log') : t('{0} logs', files.length);
  // Sanitise and shorten the query like log text, but drop the quote marker and the space after it.
  const quoted = markedQuote(text).slice(2);
  if (total === 0)
    return [
      t('"{0}" was not found in {1}.', quoted, searchedLogs),
      t('Secrets, and text that is not a log record, are not searched.'),
      ...limitedNotes(problems),
      unreadNote(context),
    ]
      .join('\n')
      .trim();
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  const maxPerLog = Math.max(1, Math.floor(MAX_SHOWN / matchingFiles.length));
  const sections = matchingFiles.map(({ uri, count, records, isTruncated }) => {
    const shown = records.slice(0, maxPerLog).map((record) => `  ${describeRecord(record, zone)}`);
    const heading = `${formatLocation(context, { uri })}: ${lineCountText(count, isTruncated)}`;
    return [
      heading,
      ...shown,
      ...(count > shown.length ? [`  ${t('… {0} more', count - shown.length)}`] : []),
    ];
  });
  const exactTotal =
    total === 1
      ? t('"{0}" appears on 1 line in {1} of {2}.', quoted, matchingFiles.length, searchedLogs)
      : t('"{0}" appears on {1} lines in {2} of {3}.', quoted, total, matchingFiles.length, searchedLogs);
  return joinWithinLimit(
    [
      matchingFiles.some(({ isTruncated }) => isTruncated)
        ? t(
            '"{0}" appears on at least {1} lines in {2} of {3}.',
            quoted,
            total,
            matchingFiles.length,
            searchedLogs,
          )
        : exactTotal,
      matchingFiles.some(({ count }) => count > maxPerLog)
        ? t('Only the first matches are shown. Narrow the search with "file", "from" and "to".')
        : '',
      untrustedTextNote(),
      ...limitedNotes(problems),
      unreadNote(context),
    ],
    sections.flat(),
    (omitted) => t('… {0} more', omitted),
  );
}

interface Query {
  readonly texts: string[];
  readonly target?: bigint | Endpoint;
}

/** Finds the matches in each file. What could not be searched is added to `problems`. */
async function searchFiles(
  context: ToolContext,
  files: readonly LogFile[],
  { texts, target, span }: Query & { readonly span: Span | undefined },
  problems: string[],
): Promise<FileMatches[]> {
  const { snapshot, control } = context;
  const results = new Map(
    files.map(({ uri }): [string, FileMatches] => [uri, { uri, count: 0, records: [] }]),
  );
  const failed =
    (log: LogFile) =>
    (error: unknown): undefined => {
      control.signal?.throwIfAborted();
      const problem = t('{0}: {1}', formatLocation(context, log), readingProblem(error));
      if (!problems.includes(problem)) problems.push(problem);
    };
  await mapConcurrently(span ? [] : files, CONCURRENCY, (file) =>
    searchWholeFile(context, file, texts, target).then((found) => results.set(file.uri, found), failed(file)),
  );
  // Ids and endpoints are shown as they are written.
  if (!span && target !== undefined) return [...results.values()];
  const logs = (await allDatedLogs(snapshot, control)).filter(
    (dated) => hasDates(dated) && results.has(fileOf(dated.log.uri)),
  );
  const sources = (
    await mapConcurrently(logs, 1, (dated) =>
      toMergeSource(dated, snapshot, control).catch(failed(dated.log)),
    )
  ).filter((source) => source !== undefined);
  await withFilter(
    { grep: texts.map((text) => ({ text })), mask: maskerOf(snapshot) },
    sources,
    snapshot,
    async (filter) => {
      problems.push(...asWrittenNotes(filter, snapshot));
      for (const source of sources) {
        const before = results.get(fileOf(source.log.uri)) as FileMatches;
        const found = await withRecordsOf(source, before, { filter, texts, span }, control).catch(
          failed(source.log),
        );
        results.set(before.uri, found ?? before);
      }
    },
  );
  return [...results.values()];
}

/**
 * Returns the strings to search for: the text, or all spellings of a session id or zxid. `target` is the id
 * or endpoint that the text denotes.
 */
function parseQuery(text: string): Query {
  const trimmed = text.trim();
  const [, digits] = /^(?:0x)+([0-9a-f]{9,16})$/i.exec(trimmed) ?? [];
  if (digits === undefined) {
    const target = parseEndpoint(trimmed);
    return { texts: [text], ...(target ? { target } : {}) };
  }
  const target = BigInt(`0x${digits}`);
  const spellings = digits.length < SESSION_DIGITS ? printedZxids(target) : printedForms(target);
  return { texts: [...new Set([trimmed, ...spellings])], target };
}

/** The minimum number of hex digits in a session id. */
const SESSION_DIGITS = 12;

function lineCountText(count: number, isTruncated: boolean | undefined): string {
  if (count === 1) return t('1 line');
  return isTruncated ? t('at least {0} lines', count) : t('{0} lines', count);
}
