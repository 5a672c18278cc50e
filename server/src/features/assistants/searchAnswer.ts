import { t } from '@vscode/l10n';
import { printedForms, printedZxids } from '../../cluster/ids.ts';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { type LogFile, readingProblem } from '../../files/logFile.ts';
import { type Endpoint, parseEndpoint } from '../../log/endpoint.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { quoted } from '../render/assistant.ts';
import { mostCommonZone } from '../servers/cluster.ts';
import { type ToolInput, spanOf, textOf } from './input.ts';
import { fileNamed, filesIn, placeOf, type ToolContext, unreadNote } from './question.ts';
import { describeRecord } from './recordsAnswer.ts';
import { type FileMatches, linesBetween, linesWith, MAX_SEARCH_BYTES } from './searchIn.ts';
import { joinWithinLimit, firstNotes, quotationNote } from './wording.ts';

/** The number of logs searched concurrently. */
const CONCURRENCY = 4;
/** The maximum number of lines shown, over all logs. */
const MAX_SHOWN = 40;

/** Implements the `search` tool. */
export async function searchAnswer(context: ToolContext, input: ToolInput): Promise<string> {
  const { snapshot, control } = context;
  const text = textOf(input, 'text') ?? '';
  if (Buffer.byteLength(text) > MAX_SEARCH_BYTES || /[\r\n]/.test(text))
    throw new CannotAnswer(
      t('The search text must be a single line of at most {0} bytes.', MAX_SEARCH_BYTES),
    );
  const name = textOf(input, 'file');
  const namedFile = name === undefined ? undefined : fileNamed(context, name);
  const { needles, target } = parseQuery(text);
  const all = namedFile ? [namedFile] : filesIn(context);
  // Decoding a binary file is slow, so it is searched only for ids and endpoints, which it stores as numbers.
  const isWorthDecoding = ({ decoded, dialect }: LogFile): boolean =>
    typeof target === 'bigint'
      ? dialect.ids !== undefined
      : target !== undefined && decoded?.blocksWith !== undefined;
  const files = all.filter((file) => file === namedFile || !file.decoded || isWorthDecoding(file));
  const skippedCount = all.length - files.length;
  const span = await spanOf(input, snapshot);
  const hasSpan = span.from !== undefined || span.to !== undefined;
  const problems =
    skippedCount === 0
      ? []
      : [t('Binary files skipped: {0}. To search one, pass it as "file".', skippedCount)];
  const found = await mapConcurrently(files, CONCURRENCY, async (file): Promise<FileMatches> => {
    try {
      return hasSpan
        ? await linesBetween(context, file, needles, span)
        : await linesWith(context, file, needles, target);
    } catch (error) {
      control.signal?.throwIfAborted();
      problems.push(t('{0}: {1}', placeOf(context, file), readingProblem(error)));
      return { uri: file.uri, count: 0, records: [] };
    }
  });
  const hits = found.filter(({ count }) => count > 0);
  const total = hits.reduce((sum, { count }) => sum + count, 0);
  const searchedLogs = files.length === 1 ? t('1 log') : t('{0} logs', files.length);
  const query = quoted(text).slice(2);
  if (total === 0)
    return [
      t('"{0}" was not found in {1}.', query, searchedLogs),
      ...firstNotes(problems),
      unreadNote(context),
    ]
      .join('\n')
      .trim();
  const zone = mostCommonZone(await snapshot.ensemble(control.signal));
  const maxPerLog = Math.max(1, Math.floor(MAX_SHOWN / hits.length));
  const sections = hits.map(({ uri, count, records, isCut }) => {
    const shown = records.slice(0, maxPerLog).map((record) => `  ${describeRecord(record, zone)}`);
    const lines = count === 1 ? t('1 line') : isCut ? t('at least {0} lines', count) : t('{0} lines', count);
    const head = `${placeOf(context, { uri })}: ${lines}`;
    return [head, ...shown, ...(count > shown.length ? [`  ${t('… {0} more', count - shown.length)}`] : [])];
  });
  return joinWithinLimit(
    [
      hits.some(({ isCut }) => isCut)
        ? t('"{0}" appears on at least {1} lines in {2} of {3}.', query, total, hits.length, searchedLogs)
        : total === 1
          ? t('"{0}" appears on 1 line in {1} of {2}.', query, hits.length, searchedLogs)
          : t('"{0}" appears on {1} lines in {2} of {3}.', query, total, hits.length, searchedLogs),
      hits.some(({ count }) => count > maxPerLog)
        ? t('Only the first matches are shown. Narrow the search with "file", "from" and "to".')
        : '',
      quotationNote(),
      ...firstNotes(problems),
      unreadNote(context),
    ],
    sections.flat(),
    (omitted) => t('… {0} more', omitted),
  );
}

/**
 * Returns the strings to search for: the text, or all spellings of a session id or zxid. `target` is the id
 * or endpoint that the text denotes.
 */
function parseQuery(text: string): { readonly needles: string[]; readonly target?: bigint | Endpoint } {
  const written = text.trim();
  const [, digits] = /^(?:0x)+([0-9a-f]{9,16})$/i.exec(written) ?? [];
  if (digits === undefined) {
    const target = parseEndpoint(written);
    return { needles: [text], ...(target ? { target } : {}) };
  }
  const target = BigInt(`0x${digits}`);
  const forms = digits.length < SESSION_DIGITS ? printedZxids(target) : printedForms(target);
  return { needles: [...new Set([written, ...forms])], target };
}

/** The minimum number of hex digits in a session id. */
const SESSION_DIGITS = 12;
