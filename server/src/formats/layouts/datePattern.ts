import { lookUp } from '../lookUp.ts';
import { dateAt, type DateStyle, monthOf, type ParsedDate } from './dates.ts';

/** The date format that `%d` prints with given options. */
export interface DatePattern extends Pick<DateStyle, 'source' | 'read'> {
  /** Whether only a fraction can follow the minutes and seconds. */
  readonly endsWithSeconds: boolean;
}

const NAMED_FORMATS = {
  ISO8601: "yyyy-MM-dd'T'HH:mm:ss,SSS",
  DEFAULT: 'yyyy-MM-dd HH:mm:ss,SSS',
  ISO8601_BASIC: "yyyyMMdd'T'HHmmss,SSS",
  COMPACT: 'yyyyMMddHHmmssSSS',
  DATE: 'dd MMM yyyy HH:mm:ss,SSS',
};

const epochPattern = (digits: number, unitMs: number): DatePattern => ({
  source: `\\d{${digits}}`,
  read: (text) => ({ wall: Number(text) * unitMs, offset: 0 }),
  endsWithSeconds: false,
});

/** The maximum number of letter groups and separators in a date format. Real ones have fewer than twenty. */
const MAX_PIECES = 24;

/**
 * Parses the options of `%d`: a Java date format and a zone. Undefined if the format omits the year or the
 * day.
 */
export function datePattern([option = 'DEFAULT', secondOption]: readonly string[]): DatePattern | undefined {
  if (option === 'UNIX_MILLIS') return epochPattern(13, 1);
  if (option === 'UNIX') return epochPattern(10, 1000);
  const [name = '', zone = secondOption] = option
    .replaceAll('"', '')
    .split(/, ?(?=UTC|GMT|[A-Z][a-z]{2,9}\/)/);
  const format = lookUp(NAMED_FORMATS, name) ?? name;
  const pieces: string[] = format.match(/'[^']{0,20}'|([a-zA-Z])\1*|./g) ?? [];
  const indexOfField = (letters: string): number =>
    pieces.findIndex((piece) => letters.includes(piece.charAt(0)));
  if (pieces.length > MAX_PIECES || ['y', 'M', 'd', 'Hh', 'm'].some((letters) => indexOfField(letters) < 0))
    return undefined;
  const sources = pieces.map(regExpSourceOf);
  const capturing = new RegExp(`^${sources.map((source) => `(${source})`).join('')}`, 'u');
  const read = (text: string): ParsedDate => {
    const values = capturing.exec(text)?.slice(1) ?? [];
    const fieldText = (letters: string, fallback = ''): string => values[indexOfField(letters)] ?? fallback;
    const offset = fieldText('ZXx', /^(?:UTC|GMT)$/.test(zone ?? '') ? 'Z' : '').replace(
      /^[+-]\d\d$/,
      '$&00',
    );
    const time = `${fieldText('Hh')}:${fieldText('m').padStart(2, '0')}:${fieldText('s').padStart(2, '0')}.${fieldText('Sn', '0')}`;
    return dateAt(
      Number(fieldText('y')),
      monthOf(fieldText('M')),
      Number(fieldText('d')),
      `${time} ${fieldText('a')}${offset}`,
    );
  };
  return { source: sources.join(''), read, endsWithSeconds: /HH:mm:ss(?:[.,]S{1,9})?$/.test(format) };
}

function regExpSourceOf(piece: string): string {
  // log4j 2 writes a T in ISO8601, and the other loggers a space.
  if (piece === "'T'") return '[T ]';
  if (/^(?:MMM|[Eaz])/.test(piece)) return String.raw`\d{0,2}\p{L}{1,9}(?!\p{L})`;
  if (/^[ZXx]/.test(piece)) return String.raw`(?:Z|[+-]\d\d(?::?\d\d)?)`;
  if (/^[a-zA-Z]/.test(piece)) return piece.length === 1 ? String.raw`\d{1,4}(?!\d)` : `\\d{${piece.length}}`;
  return RegExp.escape(piece.replaceAll("'", ''));
}
