import type { Dialect } from '../log/format.ts';
import type { WrittenLine } from './pastedLine.ts';

/** Undoes what was done to lines after they were written. */
export interface LineMapping {
  readonly ofLine: (line: string) => WrittenLine;
  /** The same for the line `bytes[start, end)`; undefined where nothing was done to it. */
  readonly ofBytes: (bytes: Uint8Array, start: number, end: number) => Uint8Array | undefined;
}

/** Reads lines as `dialect` does, by what they were at first. Columns are those of the lines at hand. */
export function mappedDialect(dialect: Dialect, { ofLine, ofBytes }: LineMapping): Dialect {
  const onBytes = looking(ofBytes);
  const { sessions, connections } = dialect;
  const makeReader = connections?.reader;
  const same = { ...dialect };
  // These look at bytes in ways of their own, only to be faster.
  delete same.headShape;
  delete same.headsAlike;
  delete same.levelAt;
  delete same.mayMatter;
  delete same.sieve;
  return {
    ...same,
    heads(firstLine) {
      const finder = dialect.heads(firstLine);
      return {
        stampAt: onBytes(finder.stampAt.bind(finder)),
        ...(finder.isOfOtherLog && { isOfOtherLog: onBytes(finder.isOfOtherLog.bind(finder)) }),
      };
    },
    read: (section, memory, purpose) =>
      dialect.read({ ...section, lines: textsOf(section.lines.map(ofLine)) }, memory, purpose),
    tokens(lines, index, firstLine) {
      const written = lines.map(ofLine);
      return inColumns(written[index], dialect.tokens(textsOf(written), index, firstLine));
    },
    ...(dialect.ids && {
      ids: (line: string) => inColumns(ofLine(line), dialect.ids?.(ofLine(line).text)),
    }),
    ...(dialect.colours && {
      coloursLevels: true as const,
      colours(lines: readonly string[]) {
        const written = lines.map(ofLine);
        const found = dialect.colours?.(textsOf(written)) ?? [];
        return written.map((line, index) => inColumns(line, found[index]));
      },
    }),
    clues: (lines) => dialect.clues?.(textsOf(lines.map(ofLine))) ?? [],
    ...(sessions && {
      sessions: { ...sessions, on: (line: string) => sessions.on(ofLine(line).text) },
    }),
    ...(makeReader && {
      connections: {
        ...connections,
        reader() {
          const read = makeReader();
          return (line: string) => read(ofLine(line).text);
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

/** Has `look` see a line's bytes as they were at first. */
const looking =
  (ofBytes: LineMapping['ofBytes']) =>
  <Found>(look: LookAtBytes<Found>): LookAtBytes<Found> =>
  (bytes, start, end) => {
    const written = ofBytes(bytes, start, end);
    return written ? look(written, 0, written.length) : look(bytes, start, end);
  };

/** Moves what was found in a line to the columns of the line at hand. */
const inColumns = <Found extends { readonly start: number; readonly end: number }>(
  line: WrittenLine | undefined,
  found: readonly Found[] = [],
): Found[] =>
  found.map((one) => ({
    ...one,
    start: line?.columnOf(one.start) ?? one.start,
    end: line ? line.columnOf(one.end - 1) + 1 : one.end,
  }));
