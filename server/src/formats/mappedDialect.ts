import type { RestoredLine } from '../log/copiedText.ts';
import type { Dialect } from '../log/format.ts';

/**
 * Undoes changes that were made to lines after they were logged, such as added colour codes or indentation.
 */
export interface LineMapping {
  readonly mapLine: (line: string) => RestoredLine;
  /** Works like `mapLine`, for the line `bytes[start, end)`. Undefined if the line is unchanged. */
  readonly mapBytes: (bytes: Uint8Array, start: number, end: number) => Uint8Array | undefined;
}

/** Adapts `dialect` to read lines in their original form. Columns refer to the lines in the file. */
export function mappedDialect(dialect: Dialect, { mapLine, mapBytes }: LineMapping): Dialect {
  const onBytes = onOriginalBytes(mapBytes);
  const { sessions, connections } = dialect;
  const makeReader = connections?.reader;
  const base = { ...dialect };
  // These are fast paths that read the raw bytes, bypassing the mapping.
  delete base.headerShape;
  delete base.hasUniformHeaders;
  delete base.levelAt;
  delete base.mayMatter;
  delete base.changeFilter;
  return {
    ...base,
    headerFinder(firstLine) {
      const finder = dialect.headerFinder(firstLine);
      return {
        stampAt: onBytes(finder.stampAt.bind(finder)),
        ...(finder.isFromOtherLog && { isFromOtherLog: onBytes(finder.isFromOtherLog.bind(finder)) }),
      };
    },
    read: (section, memory, purpose) =>
      dialect.read({ ...section, lines: textsOf(section.lines.map(mapLine)) }, memory, purpose),
    tokens(lines, index, firstLine) {
      const original = lines.map(mapLine);
      return toFileColumns(original[index], dialect.tokens(textsOf(original), index, firstLine));
    },
    ...(dialect.ids && {
      ids: (line: string) => toFileColumns(mapLine(line), dialect.ids?.(mapLine(line).text)),
    }),
    ...(dialect.colours && {
      coloursLevels: true as const,
      colours(lines: readonly string[]) {
        const original = lines.map(mapLine);
        const colours = dialect.colours?.(textsOf(original)) ?? [];
        return original.map((line, index) => toFileColumns(line, colours[index]));
      },
    }),
    compact(lines, context) {
      const original = lines.map(mapLine);
      const linesAbove = (count: number): string[] => textsOf(context.linesAbove(count).map(mapLine));
      const spans = dialect.compact?.(textsOf(original), { ...context, linesAbove }) ?? [];
      return original.map((line, index) => toFileColumns(line, spans[index]));
    },
    clues: (lines) => dialect.clues?.(textsOf(lines.map(mapLine))) ?? [],
    ...(sessions && {
      sessions: { ...sessions, parseLine: (line: string) => sessions.parseLine(mapLine(line).text) },
    }),
    ...(makeReader && {
      connections: {
        ...connections,
        reader() {
          const read = makeReader();
          return (line: string) => read(mapLine(line).text);
        },
      },
    }),
    ...(dialect.stepAt && {
      stepAt: onBytes((bytes, start, end) => dialect.stepAt?.(bytes, start, end) ?? 0),
    }),
    ...(dialect.anchorAt && {
      anchorAt: onBytes((bytes, start, end) => dialect.anchorAt?.(bytes, start, end)),
    }),
  };
}

const textsOf = (lines: readonly RestoredLine[]): string[] => lines.map(({ text }) => text);

type BytesReader<Result> = (bytes: Uint8Array, start: number, end: number) => Result;

/** Wraps `read` so that it sees the original bytes of a line. */
const onOriginalBytes =
  (mapBytes: LineMapping['mapBytes']) =>
  <Result>(read: BytesReader<Result>): BytesReader<Result> =>
  (bytes, start, end) => {
    const original = mapBytes(bytes, start, end);
    return original ? read(original, 0, original.length) : read(bytes, start, end);
  };

/** Maps spans of the original line to columns of the line in the file. */
const toFileColumns = <Span extends { readonly start: number; readonly end: number }>(
  line: RestoredLine | undefined,
  spans: readonly Span[] = [],
): Span[] =>
  spans.map((span) => ({
    ...span,
    start: line?.columnOf(span.start) ?? span.start,
    end:
      line && span.end > span.start
        ? line.columnOf(span.end - 1) + 1
        : (line?.columnOf(span.end) ?? span.end),
  }));
