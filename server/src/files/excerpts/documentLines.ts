import type { LogFile } from '../logFile.ts';

// The analysis identifies a record by its line. So if records share a line of notes, their log is read as if it
// stood below the end of the notes, with its line breaks restored. Answers are mapped back as they leave.

type QuotedLog = Pick<LogFile, 'uri' | 'joined'>;

/** Returns the line of the document that has a line of a log. A line of the document is returned as it is. */
export const toDocumentLine = ({ joined }: Partial<LogFile>, line: number): number =>
  joined?.lines[line - joined.firstLine]?.line ?? line;

/** The reverse of {@link toDocumentLine}. It gives the first of the records on a line. */
export function toLineOfLog({ joined }: QuotedLog, line: number): number {
  if (!joined) return line;
  const index = joined.lines.findIndex((piece) => piece.line === line);
  return index >= 0 ? joined.firstLine + index : line;
}

/** Applies {@link toDocumentLine} to all of an answer. */
export function inDocumentLines<Answer>(
  answer: Answer,
  {
    logs,
    otherLogs = [],
  }: { readonly logs: readonly QuotedLog[]; readonly otherLogs?: readonly QuotedLog[] },
): Answer {
  const joinedLogs = [...logs, ...otherLogs].filter(({ joined }) => joined);
  if (joinedLogs.length === 0) return answer;
  return mapLines(answer, (uri, line) =>
    toDocumentLine(joinedLogs.find((log) => log.uri === uri) ?? {}, line),
  );
}

/** Replaces every line number in an answer. A line is in the log that the nearest `uri` around it names. */
export function mapLines<Answer>(answer: Answer, mapLine: (uri: string, line: number) => number): Answer {
  function map(value: unknown, key: string, uri: unknown): unknown {
    if (typeof value === 'number')
      return typeof uri === 'string' && (key === 'line' || key === 'endLine') ? mapLine(uri, value) : value;
    if (Array.isArray(value)) return value.map((item) => map(item, key, uri));
    if (typeof value !== 'object' || value?.constructor !== Object) return value;
    const ownUri = 'uri' in value ? value.uri : uri;
    return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, map(item, name, ownUri)]));
  }
  return map(answer, '', undefined) as Answer;
}
