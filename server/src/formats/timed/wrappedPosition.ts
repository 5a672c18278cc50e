// A wrapped line may have two times. The logger's counts. The collector's gives it a time zone or a year, and dates
// the lines that have none.
import { type Stamp, stamp } from '../../log/instant.ts';
import type { LogCollector } from '../../log/wrapping.ts';
import { isOffset } from '../../log/zone.ts';
import { MINUTE_MS } from '../../protocol/units.ts';
import { firstDateIn } from '../layouts/dates.ts';
import { STACK_TRACE } from '../layouts/loggerTextStart.ts';
import { offsetBetween, offsetOfLine } from '../layouts/normalise.ts';
import type { DatePosition } from './datePosition.ts';

const SAMPLED_LINES = 40;

/** Returns how far a logger's time is from the collector's, apart from time zones and days. */
const lagOf = (own: number, collected: number): number =>
  own - collected - offsetBetween(own, collected) * MINUTE_MS;

const continuesRecord = (text: string): boolean => /^(?:\s|$)/.test(text) || STACK_TRACE.test(text);

/**
 * Finds dates on the lines of a file. `own` is the position of the logger's dates in the unwrapped lines, and
 * `collected` that of the collector's. Undefined if there is neither.
 */
export function wrappedPosition(
  lines: readonly string[],
  unwrap: LogCollector,
  own: DatePosition | undefined,
  collected: DatePosition | undefined,
): DatePosition | undefined {
  const needsCollector = !own || own.isYearless || own.dayOrder || collected?.offset === undefined;
  const base = needsCollector ? (collected ?? own) : own;
  if (!base) return undefined;
  const offset = base.offset ?? (base === own ? impliedOffset(lines, unwrap, own) : undefined);
  const stampOf = (wall: Stamp, line: string, collectedAt: number | undefined): Stamp => {
    if (base === own)
      return own.offset === undefined
        ? stamp(wall - (offsetOfLine(wall, collectedAt, offset) ?? 0) * MINUTE_MS)
        : wall;
    const at = base.find(line)?.stamp ?? NaN;
    return stamp(Math.abs(lagOf(wall, at)) < MINUTE_MS ? at + lagOf(wall, at) : at);
  };
  const { isEpoch: _isEpoch, ...traits } = base;
  return {
    ...traits,
    offset,
    hasFractions: (own ?? base).hasFractions,
    wrapping: { unwrap, own },
    find(line) {
      const { text, columnOf, collectedAt, isRecord } = unwrap(line);
      const date = own?.find(text);
      const isOnOneClock = base === collected || offset !== undefined;
      if (!date)
        return isOnOneClock && (isRecord || !continuesRecord(text)) ? collected?.find(line) : undefined;
      const at = stampOf(date.stamp, line, collectedAt);
      return Number.isNaN(at)
        ? undefined
        : { start: columnOf(date.start), end: columnOf(date.end), stamp: at };
    },
  };
}

/** Returns the logger's UTC offset in minutes. Undefined if the collector read the lines long after they were written. */
function impliedOffset(
  lines: readonly string[],
  unwrap: LogCollector,
  own: DatePosition,
): number | undefined {
  const offsets = lines.slice(0, SAMPLED_LINES).flatMap((line) => {
    const { text, collectedAt = NaN } = unwrap(line);
    const wall = own.find(text)?.stamp;
    if (wall === undefined) return [];
    return Math.abs(lagOf(wall, collectedAt)) < MINUTE_MS ? offsetBetween(wall, collectedAt) : NaN;
  });
  const plausible = offsets.filter(isOffset);
  return plausible.length * 2 > offsets.length ? Math.max(...plausible) : undefined;
}

const ISO_DATE = /\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-]\d\d:?\d\d)|(?<=")1\d{15}(?=")/g;

/** Returns the position of a collector's dates, if they are true times. In JSON, they may follow any other date. */
export function collectorPosition(lines: readonly string[], unwrap: LogCollector): DatePosition | undefined {
  const find: DatePosition['find'] = (line) => {
    const { collectedAt } = unwrap(line);
    if (collectedAt === undefined) return undefined;
    const match = [...line.matchAll(ISO_DATE)].find(
      ([text]) => (Date.parse(text) || collectedAt) === collectedAt,
    );
    const start = match?.index ?? 0;
    return { start, end: start + (match?.[0].length ?? line.indexOf(' ')), stamp: stamp(collectedAt) };
  };
  const line = lines.slice(0, SAMPLED_LINES).find(find);
  if (line === undefined) return undefined;
  const example = Buffer.from(line.slice(find(line)?.start, find(line)?.end)).toString();
  const { offset = 0 } = firstDateIn(example);
  return {
    example,
    isYearless: false,
    isInField: true,
    offset,
    hasFractions: /\.|\d{16}/.test(example),
    find,
  };
}
