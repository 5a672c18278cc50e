import { LF } from '../../log/ascii.ts';
import type { Colour } from '../../log/colour.ts';
import type { Dialect, HeaderFinder, Purpose, Section } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import { QuickStamps } from '../../log/quickStamps.ts';
import type { LogRecord } from '../../log/record.ts';
import { DEFAULT_HEADER, type NormalisedLine, type LineNormaliser, toOriginalColumns } from './normalise.ts';

/** Everything before the message of a line is within this many bytes. */
const MAX_HEADER_BYTES = 600;

/**
 * Adapts `dialect` to another log layout, by first rewriting each line to the layout that it expects.
 * Reported columns refer to the original lines.
 */
export function normalisedDialect(dialect: Dialect, name: string, normaliser: LineNormaliser): Dialect {
  const normalise = (line: string): NormalisedLine => normaliser.normalise(line);
  const { writtenOffset, unwrap } = normaliser;
  const base = { ...dialect };
  delete base.headerShape;
  const { sessions, catalogue } = dialect;
  return {
    ...base,
    name,
    ...(writtenOffset === undefined ? {} : { timeBase: 'utc', writtenOffset }),
    ...(unwrap && { unwrap }),
    ...(normaliser.isYearless && { isYearless: true }),
    headerFinder: () =>
      normaliser.hasDefaultLayout
        ? new QuickStamps(headerFinderOf(normaliser), unwrap, ' [myid:1] - INFO  ['.length)
        : headerFinderOf(normaliser),
    ...(normaliser.needsWholeLines ? {} : { hasUniformHeaders: true }),
    levelAt(bytes, start, end) {
      const lineFeed = bytes.indexOf(LF, start);
      const line = textOf(
        bytes,
        start,
        Math.min(lineFeed < 0 ? end : lineFeed, start + maxBytesFor(normaliser)),
      );
      return normaliser.levelOn(line.endsWith('\r') ? line.slice(0, -1) : line);
    },
    read: (section, memory, purpose) => readNormalised(dialect, normalise, section, memory, purpose),
    tokens: (original, index, firstLine) => {
      const normalised = original.map(normalise);
      const line = normalised[index];
      return line ? toOriginalSpans(line, dialect.tokens(textsOf(normalised), index, firstLine)) : [];
    },
    coloursLevels: true,
    ids: (original) => {
      const line = normalise(original);
      return toOriginalSpans(line, dialect.ids?.(line.text) ?? []);
    },
    colours: (original) => {
      const normalised = original.map(normalise);
      const colours = dialect.colours?.(textsOf(normalised)) ?? [];
      return normalised.map((line, index): Colour[] => toOriginalSpans(line, colours[index] ?? []));
    },
    clues: (original) => dialect.clues?.(textsOf(original.map(normalise))) ?? [],
    ...(sessions && {
      sessions: {
        texts: sessions.texts.map((search) => ({ ...search, text: withoutSeparator(search.text) })),
        connectionTexts: sessions.connectionTexts,
        parseLine(line) {
          const text = unwrap?.(line).text ?? '';
          return sessions.parseLine(DEFAULT_HEADER.test(text) ? text : normalise(line).text);
        },
      },
    }),
    ...(catalogue && { catalogue: { ...catalogue, beforeMessage: '' } }),
    stepAt: (bytes, start, end) => {
      const line = encoder.encode(
        normalise(textOf(bytes, start, Math.min(end, start + maxBytesFor(normaliser)))).text,
      );
      return dialect.stepAt?.(line, 0, line.length) ?? 0;
    },
  };
}

/**
 * Removes a leading `] - ` or `- ` from a search text. Only ZooKeeper's default layout is sure to have that
 * separator before a message.
 */
const withoutSeparator = (text: string): string => text.replace(/^(?:\] )?- /, '');

const textsOf = (lines: readonly NormalisedLine[]): string[] => lines.map(({ text }) => text);

/** Maps spans of a normalised line to the original line, whose parts may be in a different order. */
function toOriginalSpans<Span extends { readonly start: number; readonly end: number }>(
  line: NormalisedLine,
  spans: readonly Span[],
): Span[] {
  const mapped = spans
    .flatMap((item) => {
      const span = toOriginalColumns(line, item.start, item.end);
      return span ? [{ ...item, ...span }] : [];
    })
    .sort((a, b) => a.start - b.start);
  // In a damaged line, a span over several parts may enclose other spans after mapping.
  return mapped.filter(({ end }, index) => {
    const next = mapped[index + 1];
    return !next || end <= next.start;
  });
}

function readNormalised(
  dialect: Dialect,
  normalise: (line: string) => NormalisedLine,
  { firstLine, lines, offsets }: Section,
  memory: object | undefined,
  purpose: Purpose | undefined,
): LogRecord[] {
  const normalised = lines.map(normalise);
  const stamps = normalised.map((line) => line.stamp);
  const texts = textsOf(normalised);
  if (!texts.some((text) => text.includes('\n')))
    return dialect.read({ firstLine, lines: texts, offsets, stamps }, memory, purpose);
  // A log collector joined several lines into one, so split them again and map the line numbers back.
  const parts = texts.flatMap((text, line) =>
    text.split('\n').map((part, index) => ({ part, line, stamp: index === 0 ? (stamps[line] ?? NaN) : NaN })),
  );
  const section = {
    firstLine: 0,
    lines: parts.map(({ part }) => part),
    offsets: parts.map(({ line }) => offsets[line] ?? 0),
    stamps: parts.map((part) => part.stamp),
  };
  const lineOf = (index: number): number => firstLine + (parts[index]?.line ?? 0);
  return dialect
    .read(section, memory, purpose)
    .map((record) => ({ ...record, line: lineOf(record.line), endLine: lineOf(record.endLine) }));
}

const maxBytesFor = ({ needsWholeLines }: LineNormaliser): number =>
  needsWholeLines ? Infinity : MAX_HEADER_BYTES;

function headerFinderOf(lines: LineNormaliser): HeaderFinder {
  const maxBytes = maxBytesFor(lines);
  return {
    stampAt(bytes, start, end): Stamp {
      const at = lines.stampOn(textOf(bytes, start, Math.min(end, start + maxBytes)));
      return Number.isNaN(at) ? NO_STAMP : stamp(at);
    },
  };
}

const decoder = new TextDecoder('utf-8', { ignoreBOM: false });
const textOf = (bytes: Uint8Array, start: number, end: number): string =>
  decoder.decode(bytes.subarray(start, end));

const encoder = new TextEncoder();
