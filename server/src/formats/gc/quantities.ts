import { t } from '#translate';
import type { HeapChange } from './gcEvent.ts';

/** A decimal number in a GC log. Some locales use a comma. */
export const DECIMAL = String.raw`\d{1,20}(?:[.,]\d{1,20})?`;

/** A size with its unit: `144922K`, `5436.0K`, `22.0G`, `0.0B`. */
export const SIZE = String.raw`\d{1,20}(?:[.,]\d{1,20})?[BKMGT]`;

// The lookbehind starts a match only at a number's first digit. Otherwise a run of digits would take
// quadratic time.
const CHANGE = new RegExp(
  String.raw`(?<!\d)(${SIZE})(?:\((${SIZE})\))?\s{0,9}->\s{0,9}(${SIZE})\s{0,9}\((${SIZE})\)`,
  'g',
);
const USED = new RegExp(String.raw`(?<!\d)(${SIZE})\s{0,9}\((${SIZE})\)`, 'g');
const KIB: Record<string, number> = { B: 1 / 1024, K: 1, M: 1024, G: 1024 ** 2, T: 1024 ** 3 };

/** Parses a number with a decimal point or comma. */
export const parseDecimal = (text: string): number => Number(text.replace(',', '.'));

/** Converts seconds to milliseconds, without floating-point noise. */
export const secondsToMs = (text: string): number => Math.round(parseDecimal(text) * 1e9) / 1e6;

/** Converts a {@link SIZE} to KiB. */
export function parseKilobytes(text: string): number {
  return parseDecimal(text.slice(0, -1)) * (KIB[text.slice(-1)] ?? NaN);
}

/**
 * The last `before->after(capacity)` in `text`, as `8700K->954K(97216K)` or `17.2M(256.0M)->3758.6K(13.0M)`.
 */
export function lastHeapChange(text: string): HeapChange | undefined {
  if (!text.includes('->')) return undefined;
  const match = [...text.matchAll(CHANGE)].at(-1);
  if (!match) return undefined;
  const [, before = '', , after = '', capacity = ''] = match;
  return {
    beforeKb: parseKilobytes(before),
    afterKb: parseKilobytes(after),
    capacityKb: parseKilobytes(capacity),
  };
}

/** The last `used(capacity)` in `text`, which CMS prints for pauses that free nothing. */
export function lastHeapUsage(text: string): HeapChange | undefined {
  const match = [...text.matchAll(USED)].at(-1);
  if (!match) return undefined;
  const [, used = '', capacity = ''] = match;
  return {
    beforeKb: parseKilobytes(used),
    afterKb: parseKilobytes(used),
    capacityKb: parseKilobytes(capacity),
  };
}

/** Formats a size in units of 1024, as the JVM does: `1427 MB`, `4.8 MB` or `954 KB`. */
export function formatKilobytes(kb: number): string {
  if (Math.abs(kb) < 1024) return `${Math.round(kb)} KB`;
  const mb = kb / 1024;
  return Math.abs(mb) < 10 ? `${mb.toFixed(1)} MB` : `${Math.round(mb)} MB`;
}

/** Formats a heap change: `1427 MB → 1344 MB of 1603 MB`. */
export function formatChange(change: HeapChange): string {
  const { beforeKb, afterKb, capacityKb } = change;
  const before = formatKilobytes(beforeKb);
  const after = formatKilobytes(afterKb);
  return capacityKb === undefined
    ? `${before} → ${after}`
    : t('{0} → {1} of {2}', before, after, formatKilobytes(capacityKb));
}
