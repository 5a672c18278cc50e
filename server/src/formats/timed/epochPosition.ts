import { stamp } from '../../log/instant.ts';
import type { DatePosition } from './datePosition.ts';

/** Seconds since 1970, with a fraction or in smaller units. */
const EPOCH_TIME = String.raw`((1\d{9})(?:\.(\d{1,9})|(\d{3}|\d{6}|\d{9}))?)\b`;

/**
 * The texts that precede a Unix time if it is the record's timestamp. Each has the share of lines that must
 * match.
 */
const POSITIONS = (
  [
    // `journalctl -o export` writes a line for each field.
    ['^__REALTIME_TIMESTAMP=', 0.01],
    [String.raw`"(?:t|ts|time|@?timestamp|timeMillis|__REALTIME_TIMESTAMP)" ?: ?"?`, 0.5],
    [String.raw`\b(?:ts=|time=|audit\()`, 0.5],
    [String.raw`^\[?(?=[\d.]{10,20}[\]:]? )`, 0.5],
  ] as const
).map(([before, share]) => ({ pattern: new RegExp(before + EPOCH_TIME), share }));

/**
 * Learns where a log has epoch timestamps, as the journal, auditd and many JSON loggers do. Undefined if it
 * has none.
 */
export function learnEpochPosition(lines: readonly string[]): DatePosition | undefined {
  const withNumber = lines.filter((line) => /1\d{9}/.test(line));
  for (const { pattern, share } of POSITIONS) {
    const numbers = withNumber.flatMap((line) => pattern.exec(line)?.[1] ?? []);
    if (numbers.length < Math.max(2, share * lines.length)) continue;
    return {
      example: numbers[0] ?? '',
      isYearless: false,
      isEpoch: true,
      offset: 0,
      hasFractions: numbers.some(({ length }) => length > 10),
      find(line) {
        const match = pattern.exec(line);
        if (!match) return undefined;
        const [whole, text = '', seconds, fraction, subseconds] = match;
        const ms = (fraction ?? subseconds ?? '').padEnd(3, '0').slice(0, 3);
        const end = match.index + whole.length;
        return { start: end - text.length, end, stamp: stamp(Number(seconds) * 1000 + Number(ms)) };
      },
    };
  }
  return undefined;
}
