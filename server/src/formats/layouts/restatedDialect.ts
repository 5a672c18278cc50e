import type { Colour } from '../../log/colour.ts';
import type { Dialect, HeaderFinder, Purpose, Section } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { type RestatedLine, type LineRestater, writtenAt } from './restate.ts';

/** The head of a line is within this many bytes. */
const HEAD_BYTES = 600;
const LF = 0x0a;

/** Adapts `dialect` to read lines in another layout. Columns refer to the original lines. */
export function restatedDialect(dialect: Dialect, name: string, lines: LineRestater): Dialect {
  const restate = (line: string): RestatedLine => lines.restate(line);
  const { writtenOffset } = lines;
  const base = { ...dialect };
  delete base.headerShape;
  const { sessions, catalogue } = dialect;
  return {
    ...base,
    name,
    ...(writtenOffset === undefined ? {} : { timeBase: 'utc', writtenOffset }),
    headerFinder: () => headsOf(lines),
    ...(lines.needsWholeLines ? {} : { hasUniformHeaders: true }),
    levelAt(bytes, start, end) {
      const lineFeed = bytes.indexOf(LF, start);
      const line = textOf(bytes, start, Math.min(lineFeed < 0 ? end : lineFeed, start + headBytes(lines)));
      return lines.levelOn(line.endsWith('\r') ? line.slice(0, -1) : line);
    },
    read: (section, memory, purpose) => readRestated(dialect, restate, section, memory, purpose),
    tokens: (written, index, firstLine) => {
      const all = written.map(restate);
      const line = all[index];
      return line ? toWritten(line, dialect.tokens(textsOf(all), index, firstLine)) : [];
    },
    coloursLevels: true,
    ids: (written) => {
      const line = restate(written);
      return toWritten(line, dialect.ids?.(line.text) ?? []);
    },
    colours: (written) => {
      const all = written.map(restate);
      const found = dialect.colours?.(textsOf(all)) ?? [];
      return all.map((line, index): Colour[] => toWritten(line, found[index] ?? []));
    },
    clues: (written) => dialect.clues?.(textsOf(written.map(restate))) ?? [],
    ...(sessions && {
      sessions: {
        texts: sessions.texts.map((search) => ({ ...search, text: bare(search.text) })),
        on: (line) => sessions.on(restate(line).text),
      },
    }),
    ...(catalogue && { catalogue: { ...catalogue, beforeMessage: '' } }),
    stepAt: (bytes, start, end) => {
      const line = encoder.encode(
        restate(textOf(bytes, start, Math.min(end, start + headBytes(lines)))).text,
      );
      return dialect.stepAt?.(line, 0, line.length) ?? 0;
    },
  };
}

/** Removes the end of ZooKeeper's default head from the start of a search text. */
const bare = (text: string): string => text.replace(/^(?:\] )?- /, '');

const textsOf = (lines: readonly RestatedLine[]): string[] => lines.map(({ text }) => text);

/** Maps spans of a restated line to the original line, whose parts may be in a different order. */
function toWritten<Found extends { readonly start: number; readonly end: number }>(
  line: RestatedLine,
  found: readonly Found[],
): Found[] {
  const moved = found
    .flatMap((item) => {
      const span = writtenAt(line, item.start, item.end);
      return span ? [{ ...item, ...span }] : [];
    })
    .sort((a, b) => a.start - b.start);
  // In a damaged line, a span over several parts may enclose other spans after mapping.
  return moved.filter(({ end }, index) => end <= (moved[index + 1]?.start ?? Infinity));
}

function readRestated(
  dialect: Dialect,
  restate: (line: string) => RestatedLine,
  { firstLine, lines, offsets }: Section,
  memory: object | undefined,
  purpose: Purpose | undefined,
): LogRecord[] {
  const all = lines.map(restate);
  const stamps = all.map((line) => line.stamp);
  const texts = textsOf(all);
  if (!texts.some((text) => text.includes('\n')))
    return dialect.read({ firstLine, lines: texts, offsets, stamps }, memory, purpose);
  // A collector joined several lines into one.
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

const headBytes = ({ needsWholeLines }: LineRestater): number => (needsWholeLines ? Infinity : HEAD_BYTES);

function headsOf(lines: LineRestater): HeaderFinder {
  const maxBytes = headBytes(lines);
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
