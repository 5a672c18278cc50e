import type { Dialect } from '../../log/format.ts';
import type { Slice } from '../../protocol/documentUris.ts';
import type { LogFile } from '../logFile.ts';

/**
 * Returns a view of a log for a document that shows only a slice of it. Line numbers count from the start of
 * the slice, while byte offsets and the URI remain those of the log.
 */
export function viewThrough(log: LogFile, { fromLine }: Pick<Slice, 'fromLine'>): LogFile {
  return { ...log, dialect: withLineOffset(log.dialect, fromLine) };
}

/**
 * Wraps a dialect for line numbers that are relative to line `first` of the file. Some dialects parse a
 * record differently depending on its line.
 */
function withLineOffset(dialect: Dialect, first: number): Dialect {
  return {
    ...dialect,
    headerFinder: (firstLine = 0) => dialect.headerFinder(firstLine + first),
    read: (section, memory, purpose) =>
      dialect
        .read({ ...section, firstLine: section.firstLine + first }, memory, purpose)
        .map((record) => ({ ...record, line: record.line - first, endLine: record.endLine - first })),
    tokens: (lines, index, firstLine = 0) => dialect.tokens(lines, index, firstLine + first),
  };
}
