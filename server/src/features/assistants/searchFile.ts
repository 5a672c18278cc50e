import { ALL_TIME } from '../../facts/messages/messages.ts';
import { readLines } from '../../files/blockCache.ts';
import type { LogFile } from '../../files/logFile.ts';
import { partAt } from '../../files/partAt.ts';
import { withoutDescriptions } from '../../files/reportedStates.ts';
import { searchLog } from '../../files/searchLog.ts';
import type { Endpoint } from '../../log/endpoint.ts';
import type { Span } from '../../log/instant.ts';
import type { ProtocolRecord } from '../../protocol/records.ts';
import { recordAt } from '../../reading/records/recordAt.ts';
import { MAX_NEEDLE_BYTES } from '../../reading/search/findText.ts';
import { type TaskControl, Yielder } from '../../reading/yielder.ts';
import { filteredRecords } from '../allLogs/filteredRecords.ts';
import type { RecordFilter } from '../allLogs/recordFilter.ts';
import { rowText } from '../allLogs/rowText.ts';
import type { MergeSource } from '../allLogs/sources.ts';
import { toProtocolRecord } from '../logs/records.ts';
import type { ToolContext } from './toolContext.ts';

/** The maximum size of a search text, in bytes. */
export const MAX_SEARCH_BYTES = MAX_NEEDLE_BYTES;

/** The maximum number of lines kept for one file. All matches are counted. */
const MAX_KEPT = 40;
/** The maximum number of matches counted in a binary file, which must be decoded to count them. */
const MAX_DECODED = 20_000;
/** How many lines below a match are read, to see whether it is part of a pod's description. */
const MAX_DESCRIPTION_LINES = 2_000;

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
  const limit = file.decoded ? MAX_DECODED : Infinity;
  const lines: number[] = [];
  let count = 0;
  let lastLine = -1;
  const needles = texts.map((text) => new TextEncoder().encode(text));
  await searchLog(
    file,
    needles,
    (matches) => {
      for (const { line } of matches) {
        // A long line may be reported in several parts.
        if (line === lastLine) continue;
        lastLine = line;
        count++;
        if (lines.length < MAX_KEPT) lines.push(line);
      }
      return count < limit;
    },
    context.control,
    file.decoded && target,
  );
  const records: ProtocolRecord[] = [];
  for (const line of lines) {
    const record = await recordOfLine(context, file, line, texts);
    if (record) records.push(record);
  }
  return { uri: file.uri, count, records, isTruncated: count >= limit };
}

/** Whether the record's message or level shows the match, so that the whole line is not needed. */
const showsMatch = ({ message, level }: ProtocolRecord, texts: readonly string[]): boolean =>
  texts.some((text) => message.includes(text) || text === level);

async function recordOfLine(
  { snapshot, control }: ToolContext,
  file: LogFile,
  line: number,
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
  if (line === record.line && showsMatch(converted, texts)) return converted;
  // The description of a pod may follow a record in a terminal's output.
  const lines = await readLines(log, record.line, Math.min(record.endLine, line + MAX_DESCRIPTION_LINES));
  const message = (await withoutDescriptions(lines))[line - record.line] ?? record.message;
  return message === '' ? undefined : { ...converted, line, message };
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
      const written = [...lines.entries()].filter(([, line]) => texts.some((text) => line.includes(text)));
      if (written.length > 0 && !span) continue;
      count += Math.max(1, written.length);
      if (records.length >= MAX_KEPT) continue;
      const converted = toProtocolRecord({ file: source.log.uri, ...source }, record);
      if (written.length === 0) records.push({ ...converted, message: rowText(source, { record, lines }) });
      const shareable = await withoutDescriptions(lines);
      for (const [index, message] of written
        .filter(([at, line]) => shareable[at] === line)
        .slice(0, MAX_KEPT))
        records.push(
          index === 0 && showsMatch(converted, texts)
            ? converted
            : { ...converted, line: record.line + index, message },
        );
    }
  const all = [...found.records, ...records].sort((a, b) => a.line - b.line);
  return { ...found, count, records: all.slice(0, MAX_KEPT) };
}
