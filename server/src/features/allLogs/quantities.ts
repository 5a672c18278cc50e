import type { LogRecord } from '../../log/record.ts';

export interface Quantity {
  readonly value: number;
  readonly unit: string;
}

/** A number that stands alone, unlike those in addresses, times and process ids, and its unit. */
const NUMBER =
  /(?<=^|[ =(]|[a-z]:)(\d{1,12}(?:\.\d{1,9})?)(?: ?([mnu]?s|[kKMG]i?B|bytes|%))?(?=$|[ ,;)"]|\.$|\. )/g;
/** The text before a number that names something, and measures nothing. */
const NAME_BEFORE = /(?:id|session|port|server|peer|learner|channel to)[ :=]{1,3}$/i;

/** Finds all that a message measures. */
export const quantitiesIn = (message: string): Quantity[] =>
  [...message.matchAll(NUMBER)]
    .filter(({ index }) => !NAME_BEFORE.test(message.slice(Math.max(0, index - 16), index)))
    .map(([, value, unit = '']) => ({ value: Number(value), unit }));

/** Finds what a message measures: its duration, or else its first number with a unit, or else its last number. */
export function mainQuantity(
  { message, fields: { durationMs } }: LogRecord,
  quantities: readonly Quantity[] = quantitiesIn(message),
): Quantity | undefined {
  if (typeof durationMs === 'number') return { value: durationMs, unit: 'ms' };
  return quantities.find(({ unit }) => unit !== '') ?? quantities.at(-1);
}
