// Searches one file for an assistant. Only the masked, known part of a line can match, or a hit would confirm a guess.
import { ALL_TIME } from '../../facts/messages/messages.ts';
import { readLines } from '../../files/blockCache.ts';
import { knownPartIn } from '../../files/knownLines.ts';
import type { LogFile } from '../../files/logFile.ts';
import { partAt } from '../../files/partAt.ts';
import { searchLog } from '../../files/searchLog.ts';
import { plainText } from '../../log/copiedText.ts';
import type { Endpoint } from '../../log/endpoint.ts';
import type { Span } from '../../log/instant.ts';
import type { ProtocolRecord } from '../../protocol/records.ts';
import { blockOfLine, recordAt } from '../../reading/records/recordAt.ts';
import { MAX_NEEDLE_BYTES } from '../../reading/search/findText.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { maskerOf } from '../../workspace/masker.ts';
import { filteredRecords } from '../allLogs/filteredRecords.ts';
import { type RecordFilter, sharedLines } from '../allLogs/recordFilter.ts';
import { rowText } from '../allLogs/rowText.ts';
import type { MergeSource } from '../allLogs/sources.ts';
import { toProtocolRecord } from '../logs/records.ts';
import type { ToolContext } from './toolContext.ts';

/** The maximum size of a search text, in bytes. */
export const MAX_SEARCH_BYTES = MAX_NEEDLE_BYTES;

/** The maximum number of lines kept for one file. */
const MAX_KEPT = 40;
/** The maximum number of matches counted in one file. Each must be masked, and in a binary file decoded. */
const MAX_COUNTED = 20_000;
/** The maximum number of lines that are examined, because their bytes have the text. */
const MAX_CANDIDATES = 1_000_000;

/** The matches in one file. */
export interface FileMatches {
  readonly uri: string;
  /** The number of matching lines. */
  readonly count: number;
  /** True if counting stopped at the limit. */
  readonly isTruncated?: boolean;
  /**
   * The first matches, each with the number of the matching line. `message` is that whole line, unless the
   * record's own message shows the match.
   */
  readonly records: readonly ProtocolRecord[];
}

/**
 * Finds the lines of a file that contain any of the texts, with a fast byte search. `target` is the id or
 * endpoint that the texts represent, if any. In a binary file, only the blocks that may contain it are
 * decoded. Rejects with an I/O error or the signal's reason.
 */
export async function searchWholeFile(
  context: ToolContext,
  file: LogFile,
  texts: readonly string[],
  target?: bigint | Endpoint,
): Promise<FileMatches> {
  const limit = file.decoded ? MAX_COUNTED : MAX_CANDIDATES;
  const candidates: number[] = [];
  const needles = texts.map((text) => new TextEncoder().encode(text));
  await searchLog(
    file,
    needles,
    (matches) => {
      // A long line may be reported in several parts.
      for (const { line } of matches) if (line !== candidates.at(-1)) candidates.push(line);
      return candidates.length < limit;
    },
    context.control,
    file.decoded && target,
  );
  const mask = maskerOf(context.snapshot);
  const yielder = new Yielder(context.control);
  const records: ProtocolRecord[] = [];
  let count = 0;
  for await (const [line, written] of linesAt(file, candidates)) {
    await yielder.yieldIfDue();
    const shown = mask(plainText(knownPartIn(file, written, line)));
    if (!texts.some((text) => shown.includes(text))) continue;
    const record = count < MAX_KEPT ? await recordOfLine(context, file, { line, shown }, texts) : undefined;
    if (record) records.push(record);
    if (++count === MAX_COUNTED) break;
  }
  return { uri: file.uri, count, records, isTruncated: count === MAX_COUNTED || candidates.length >= limit };
}

/** Reads some lines, in order. Each block of the file is decoded once. */
async function* linesAt(file: LogFile, lines: readonly number[]): AsyncGenerator<[number, string]> {
  let block: readonly string[] = [];
  let first = 0;
  for (const line of lines) {
    if (line >= first + block.length) {
      const timeIndex = await file.timeIndex();
      first = line;
      block = await readLines(
        file,
        line,
        Math.max(line, (timeIndex.lines[blockOfLine(timeIndex, line) + 1] ?? 0) - 1),
      );
    }
    yield [line, block[line - first] ?? ''];
  }
}

/** Whether the record's message or level shows the match, so that the whole line is not needed. */
const showsMatch = ({ message, level }: ProtocolRecord, texts: readonly string[]): boolean =>
  texts.some((text) => message.includes(text) || text === level);

async function recordOfLine(
  { snapshot, control }: ToolContext,
  file: LogFile,
  { line, shown }: { readonly line: number; readonly shown: string },
  texts: readonly string[],
): Promise<ProtocolRecord | undefined> {
  const { uri } = await partAt(file, line, control);
  const dated = await snapshot.datedLog(uri, control);
  if (!dated) return undefined;
  const { log } = dated;
  const timeIndex = await log.timeIndex(control);
  const record = await log.read((source) => recordAt(source, log.dialect, timeIndex, line));
  if (!record) return undefined;
  const converted = toProtocolRecord({ file: uri, ...dated }, record);
  return line === record.line && showsMatch(converted, texts)
    ? converted
    : { ...converted, line, message: shown };
}

/**
 * Adds what the search of `merge` finds in a log of the file. In a span, that is every match. Without one,
 * {@link searchWholeFile} has found the lines as written, and it adds the records that match only as shown.
 */
export async function withRecordsOf(
  source: MergeSource,
  found: FileMatches,
  { filter, texts, span }: { filter: RecordFilter; texts: readonly string[]; span: Span | undefined },
  control: TaskControl,
): Promise<FileMatches> {
  if (!span && !filter.parsesWhole(source)) return found;
  const records: ProtocolRecord[] = [];
  let { count } = found;
  for await (const batch of filteredRecords(source, span ?? ALL_TIME, filter, new Yielder(control)))
    for (const { record, lines } of batch) {
      const shown = sharedLines(source.log, { record, lines }, filter.mask ?? String);
      const written = [...shown.entries()].filter(([, line]) => texts.some((text) => line.includes(text)));
      if (written.length > 0 && !span) continue;
      count += Math.max(1, written.length);
      if (records.length >= MAX_KEPT) continue;
      const converted = toProtocolRecord({ file: source.log.uri, ...source }, record);
      if (written.length === 0) records.push({ ...converted, message: rowText(source, { record, lines }) });
      for (const [index, message] of written.slice(0, MAX_KEPT))
        records.push(
          index === 0 && showsMatch(converted, texts)
            ? converted
            : { ...converted, line: record.line + index, message },
        );
    }
  const all = [...found.records, ...records].sort((a, b) => a.line - b.line);
  return { ...found, count, records: all.slice(0, MAX_KEPT) };
}
