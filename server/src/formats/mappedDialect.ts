import type { Dialect } from '../log/format.ts';
import type { WrittenLine } from './pastedLine.ts';

/** Undoes changes that were made to lines after they were logged. */
export interface LineMapping {
  readonly mapLine: (line: string) => WrittenLine;
  /** The same for the line `bytes[start, end)`. Undefined if the line is unchanged. */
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
  delete base.sieve;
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
      const written = lines.map(mapLine);
      return inColumns(written[index], dialect.tokens(textsOf(written), index, firstLine));
    },
    ...(dialect.ids && {
      ids: (line: string) => inColumns(mapLine(line), dialect.ids?.(mapLine(line).text)),
    }),
    ...(dialect.colours && {
      coloursLevels: true as const,
      colours(lines: readonly string[]) {
        const written = lines.map(mapLine);
        const found = dialect.colours?.(textsOf(written)) ?? [];
        return written.map((line, index) => inColumns(line, found[index]));
      },
    }),
    clues: (lines) => dialect.clues?.(textsOf(lines.map(mapLine))) ?? [],
    ...(sessions && {
      sessions: { ...sessions, on: (line: string) => sessions.on(mapLine(line).text) },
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

const textsOf = (lines: readonly WrittenLine[]): string[] => lines.map(({ text }) => text);

type LookAtBytes<Found> = (bytes: Uint8Array, start: number, end: number) => Found;

/** Wraps `look` so that it sees the original bytes of a line. */
const onOriginalBytes =
  (ofBytes: LineMapping['mapBytes']) =>
  <Found>(look: LookAtBytes<Found>): LookAtBytes<Found> =>
  (bytes, start, end) => {
    const written = ofBytes(bytes, start, end);
    return written ? look(written, 0, written.length) : look(bytes, start, end);
  };

/** Maps spans of the original line to columns of the line in the file. */
const inColumns = <Found extends { readonly start: number; readonly end: number }>(
  line: WrittenLine | undefined,
  found: readonly Found[] = [],
): Found[] =>
  found.map((span) => ({
    ...span,
    start: line?.columnOf(span.start) ?? span.start,
    end: line ? line.columnOf(span.end - 1) + 1 : span.end,
  }));
