import type { UndatedLine } from '../../log/format.ts';
import { formatOffset } from '../../log/zone.ts';
import { DAY_MS } from '../../protocol/units.ts';
import type { NormalisedLine, LineNormaliser } from '../layouts/normalise.ts';
import { parseHeaderLeniently } from '../zookeeper/header.ts';
import { readLine } from './readLine.ts';
import type { Paste, PastedRecord, NumberedLine } from './readPaste.ts';
import { restoreLine } from './restoreLine.ts';

// Converts a paste (a few copied log lines, possibly incomplete or wrapped) to ZooKeeper's default layout.

/** The day on which the clock of records without a date begins. It is never shown. */
const FIRST_DAY = Date.UTC(2000, 0, 2);

/** Returns the timestamp of each record that has a date, and the UTC offset if all dates have one. */
export function stampsOf({ records }: Paste): { stamps: (number | undefined)[]; offset: number | undefined } {
  const dates = records.flatMap(({ header }) => header.date ?? []);
  const offset = dates.some((date) => date.offset === undefined) ? undefined : dates[0]?.offset;
  const stamps = records.map(
    ({ header: { date } }) => date && date.wall - (offset === undefined ? 0 : (date.offset ?? 0)) * 60_000,
  );
  return { stamps, offset };
}

/** Numbers records without a date in their order, 1 ms apart. Those with a time of day keep their intervals. */
export function orderingStamps(headers: readonly Pick<UndatedLine, 'timeOfDay'>[]): number[] {
  const first = headers.findIndex(({ timeOfDay }) => timeOfDay !== undefined);
  let last = FIRST_DAY + (headers[first]?.timeOfDay ?? 0) - Math.max(0, first) - 1;
  return headers.map(({ timeOfDay }) => {
    if (timeOfDay === undefined) return ++last;
    last = timeOfDay + Math.round((last - timeOfDay) / DAY_MS) * DAY_MS;
    return last;
  });
}

const dateText = (stamp: number): string =>
  new Date(stamp).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',');

export const withStamp = (text: string, stamp: number | undefined): string =>
  stamp === undefined ? text : dateText(stamp) + text;

const prefixOf = ({ header: { myid, level, thread, className } }: PastedRecord): string =>
  `${myid === undefined ? '' : ` [myid:${myid}]`} - ${level} [${thread}:${className}@?] - `;

const messageOf = ({ first, missingStart, rest }: PastedRecord): string =>
  rest[0] === first ? missingStart : missingStart + first.text;

/** Writes a frame of a stack trace as Java prints it. */
function asPrinted({ kind, text }: Pick<NumberedLine, 'kind' | 'text'>): string {
  if (kind !== 'frame') return text;
  return /^(?:at |\.\.\.)/.test(text) ? `\t${text}` : `\tat ${text}`;
}

/** Rewrites a record that has no date. A client's line keeps its prefix, which may name the session. */
export function undatedLinesOf(record: PastedRecord, writer: Paste['writer']): UndatedLine[] {
  const { first, header, rest, missingStart } = record;
  const pastedText = rest[0] === first ? first.text : first.fullText;
  return [
    {
      line: first.line,
      text: prefixOf(record) + (writer === 'server' ? messageOf(record) : pastedText),
      isHeader: true,
      timeOfDay: header.timeOfDay,
      ...(missingStart !== '' && { originalText: first.text }),
    },
    ...rest.map((entry) => ({
      line: entry.line,
      // If the copy starts at a "Caused by" line, that line becomes the record's exception.
      text: asPrinted(entry === first ? { ...entry, text: entry.text.replace(/^Caused by: /, '') } : entry),
    })),
  ];
}

/** Maps a range at column `start` of the normalised line back to column `from` of the original line. */
function pieceOf(
  original: string,
  from: number,
  start: number,
  length: number,
): NormalisedLine['pieces'][number] {
  const line = restoreLine(original);
  const columnOf = (at: number): number =>
    line.columnOf(Math.min(line.text.length, Math.max(0, from + at - start)));
  return {
    start,
    end: start + length,
    originalColumns: (a, b) => ({ start: columnOf(a), end: columnOf(b) }),
  };
}

function normaliseHeader(record: PastedRecord, stamp: number, original: string): NormalisedLine {
  const { first, header, missingStart } = record;
  const prefix = withStamp(prefixOf(record), stamp);
  const pieces = [pieceOf(original, first.start, prefix.length + missingStart.length, first.text.length)];
  if (header.date) {
    const date = pieceOf(original, header.date.start, 0, header.date.end - header.date.start);
    pieces.unshift({
      start: 0,
      end: dateText(stamp).length,
      originalColumns: () => date.originalColumns(0, date.end),
    });
  }
  return { text: prefix + messageOf(record), stamp, pieces, source: '' };
}

function normaliseContinuation(
  line: Pick<NumberedLine, 'kind' | 'start' | 'text'>,
  original: string,
): NormalisedLine {
  const text = asPrinted(line);
  const start = Math.max(0, text.indexOf(line.text.slice(0, 20)));
  return { text, stamp: NaN, pieces: [pieceOf(original, line.start, start, line.text.length)], source: '' };
}

/**
 * Creates the normaliser for a paste. It looks lines up by their text.
 * Records whose entry in `stamps` is undefined are left out.
 */
export function pasteNormaliser(
  paste: Paste,
  original: readonly string[],
  stamps: readonly (number | undefined)[],
  offset?: number,
): LineNormaliser {
  const linesByText = new Map<string, NormalisedLine>();
  const add = ({ line }: NumberedLine, normalise: (text: string) => NormalisedLine): void => {
    const text = original[line] ?? '';
    if (!linesByText.has(text)) linesByText.set(text, normalise(text));
  };
  const blank: NormalisedLine = { text: '', stamp: NaN, pieces: [], source: '' };
  for (const [index, record] of paste.records.entries()) {
    const stamp = stamps[index];
    if (stamp !== undefined && record.rest[0] !== record.first)
      add(record.first, (text) => normaliseHeader(record, stamp, text));
  }
  for (const [index, { first, rest }] of paste.records.entries())
    if (stamps[index] !== undefined)
      for (const entry of rest) add(entry, (text) => normaliseContinuation(entry, text));
    else add(first, () => blank);
  const normalise = (text: string): NormalisedLine =>
    linesByText.get(text) ?? normaliseContinuation(readLine(restoreLine(text).text), text);
  return {
    description: '',
    normalise,
    stampOn: (text) => linesByText.get(text.replace(/\r$/, ''))?.stamp ?? NaN,
    levelOn: (text) => parseHeaderLeniently(normalise(text).text)?.level ?? 'INFO',
    writtenOffset: offset === undefined ? undefined : formatOffset(offset),
    needsWholeLines: true,
  };
}
