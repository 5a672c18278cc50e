import type { Dialect } from '../../log/format.ts';
import { addTo } from '../../log/lists.ts';
import type { Token } from '../../log/token.ts';
import { type LineMapping, mappedDialect } from '../mappedDialect.ts';
import { ownLinesOnly } from '../ownLinesOnly.ts';
import { documentLinesOf, type PastedLine, placeIn } from './pastedLine.ts';

interface Span {
  readonly start: number;
  readonly end: number;
}

/**
 * Adapts the dialect of restored `lines` so that it also reads the `document` that they were pasted into. The
 * analysis gives it the former, and an editor the latter. Spans are cut to the part that a line of the document shows.
 */
export function restoredDialect(
  dialect: Dialect,
  lines: readonly PastedLine[],
  document: readonly string[],
): Dialect {
  const changed = lines.filter(({ line, text }) => text !== document[line]);
  if (changed.length === 0) return dialect;
  const restoredTexts = new Set(lines.map(({ text }) => text));
  const onLine = new Map<number, PastedLine[]>();
  for (const pasted of changed) for (const line of documentLinesOf(pasted)) addTo(onLine, line, pasted);
  const withText = new Map<string, number[]>();
  for (const line of onLine.keys()) {
    const text = document[line] ?? '';
    if (!restoredTexts.has(text)) addTo(withText, text, line);
  }

  const spansOn = <Found extends Span>(line: number, find: (pasted: PastedLine) => Found[]): Found[] =>
    (onLine.get(line) ?? []).flatMap((pasted) =>
      find(pasted).flatMap((span) => shownPart(span, pasted, line)),
    );
  const beginningOn = (text: string): PastedLine | undefined => {
    const [line = -1] = withText.get(text) ?? [];
    return onLine.get(line)?.find((pasted) => pasted.line === line);
  };
  const isOwn = (text: string): boolean => !withText.has(text) || beginningOn(text) !== undefined;
  const base = mappedDialect(dialect, mappingOf(beginningOn));
  // The line on which a wrapped line begins stands for all of it.
  const withoutRests = ownLinesOnly(base, isOwn);
  const isJoined = lines.some((pasted) => pasted.isJoined);
  return {
    ...base,
    read: (...request) => withoutRests.read(...request),
    tokens(texts, index, firstLine = 0) {
      const line = firstLine + index;
      // The lines of a log that lost its line breaks are numbered from the end of the document.
      const isInDocument = onLine.has(line) && (isJoined || texts[index] === document[line]);
      if (!isInDocument) return base.tokens(texts, index, firstLine);
      // Of the records that share a line, only the one after the NULs is asked about.
      const column = (texts[index] ?? '').lastIndexOf('\0') + 1;
      const pieces = onLine.get(line) ?? [];
      const asked = pieces.findLast((pasted) => pasted.column <= column && !pasted.continues) ?? pieces[0];
      const record = asked ? recordOf(asked, lines) : [];
      return spansOn(line, (pasted) => tokensOf(pasted, record, dialect));
    },
    ids(text) {
      const [line, otherLine] = withText.get(text) ?? [];
      if (line === undefined) return base.ids?.(text) ?? [];
      // Equal lines may show parts of different ids.
      const isAmbiguous = otherLine !== undefined && onLine.get(line)?.some(isWrapped);
      return isAmbiguous ? [] : spansOn(line, (pasted) => dialect.ids?.(pasted.text) ?? []);
    },
    ...(dialect.colours && {
      colours: (texts: readonly string[]) =>
        (dialect.colours?.(texts) ?? []).map((colours, index) => {
          const [line] = withText.get(texts[index] ?? '') ?? [];
          return line === undefined
            ? colours
            : spansOn(line, ({ text }) => dialect.colours?.([text])[0] ?? []);
        }),
    }),
  };
}

const isWrapped = (pasted: PastedLine): boolean => documentLinesOf(pasted).length > 1;

function recordOf(pasted: PastedLine, lines: readonly PastedLine[]): readonly PastedLine[] {
  const index = lines.indexOf(pasted);
  const first = lines.findLastIndex(({ continues }, at) => at <= index && !continues);
  const next = lines.findIndex(({ continues }, at) => at > index && !continues);
  return lines.slice(Math.max(0, first), next < 0 ? undefined : next);
}

/** Finds the tokens of one line of a record. Ids come first. */
function tokensOf(pasted: PastedLine, record: readonly PastedLine[], dialect: Dialect): Token[] {
  const index = record.indexOf(pasted);
  if (index < 0) return [];
  const ids = dialect.ids?.(pasted.text) ?? [];
  const texts = record.map(({ text }) => text);
  const others = dialect
    .tokens(texts, index, record[0]?.line)
    .filter(({ start, end }) => !ids.some((id) => id.start === start && id.end === end));
  return [...ids, ...others];
}

/** Returns the columns of a span on one line of the document, if any of its characters are there. */
function shownPart<Found extends Span>(span: Found, pasted: PastedLine, line: number): Found[] {
  const columns = Array.from({ length: span.end - span.start }, (_, at) => span.start + at)
    .filter((index) => pasted.text[index] !== ' ')
    .map((index) => placeIn(pasted, index))
    .flatMap((place) => (place.line === line ? place.column : []));
  const [start] = columns;
  return start === undefined ? [] : [{ ...span, start, end: (columns.at(-1) ?? start) + 1 }];
}

const mappingOf = (beginningOn: (text: string) => PastedLine | undefined): LineMapping => ({
  mapLine(line) {
    const pasted = beginningOn(line);
    // NULs hide the other records of a line.
    const column = line.lastIndexOf('\0') + 1;
    if (!pasted) return { text: line.slice(column), columnOf: (index) => index + column };
    const columnOf = (index: number): number => {
      const place = placeIn(pasted, index);
      return place.line === pasted.line ? place.column : line.length - 1;
    };
    return { text: pasted.text, columnOf };
  },
  mapBytes(bytes, start, end) {
    const line = bytes.subarray(start, end);
    const text = beginningOn(Buffer.from(line).toString())?.text;
    if (text === undefined && line[0] === 0) return line.subarray(line.lastIndexOf(0) + 1);
    return text === undefined ? undefined : Buffer.from(text);
  },
});
