import type { Clock } from '../../log/clock.ts';
import type { Fold } from '../../log/folds.ts';
import type { Dialect, HeaderFinder } from '../../log/format.ts';
import { type Stamp, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Token } from '../../log/token.ts';

/** The line at which a log enters the repeated hour for the second time, as daylight saving time ends. */
export interface FoldTransition {
  readonly fold: Fold;
  /** 0-based. */
  readonly line: number;
}

/**
 * Wraps a dialect so that it returns UTC instead of local times on `clock`. When daylight saving time ends,
 * an hour repeats, and only a record's line number shows which occurrence is meant. A `Clock` has no line
 * numbers, so the conversion happens here. See also datedDialect.ts.
 */
export function unfoldedDialect(
  dialect: Dialect,
  clock: Clock,
  transitions: readonly FoldTransition[],
): Dialect {
  const toTrueTime = (at: Stamp, line: number): Stamp => {
    if (!Number.isFinite(at)) return at;
    for (const { fold, line: transitionLine } of transitions)
      if (at >= fold.from && at < fold.to)
        return stamp(at - (line < transitionLine ? fold.before : fold.after));
    return stamp(clock.toInstant(at));
  };
  // Remove the fast paths: they do not know line numbers, so they would return unconverted stamps.
  const base = { ...dialect };
  delete base.headerShape;
  delete base.levelAt;
  delete base.hasUniformHeaders;
  delete base.isInOrder;
  return {
    ...base,
    headerFinder: (firstLine = 0) =>
      new UnfoldedHeaderFinder(dialect.headerFinder(firstLine), toTrueTime, firstLine),
    restamp: toTrueTime,
    // The section's stamps come from this header finder, so they are not passed to the wrapped dialect.
    read: ({ firstLine, lines, offsets }, memory, purpose) =>
      dialect.read({ firstLine, lines, offsets }, memory, purpose).map((record): LogRecord => {
        const { eventPeriod, line } = record;
        const converted = { ...record, stamp: toTrueTime(record.stamp, line) };
        return eventPeriod
          ? {
              ...converted,
              eventPeriod: {
                start: toTrueTime(eventPeriod.start, line),
                end: toTrueTime(eventPeriod.end, line),
              },
            }
          : converted;
      }),
    tokens: (lines, index, firstLine = 0) =>
      dialect.tokens(lines, index, firstLine).map((token): Token => {
        if (token.kind === 'timestamp') return { ...token, stamp: toTrueTime(token.stamp, firstLine) };
        if (token.kind !== 'fact') return token;
        const { eventPeriod, at, ...rest } = token.explanation;
        return {
          ...token,
          explanation: {
            ...rest,
            ...(eventPeriod && {
              eventPeriod: {
                start: toTrueTime(eventPeriod.start, firstLine),
                end: toTrueTime(eventPeriod.end, firstLine),
              },
            }),
            ...(at !== undefined && { at: toTrueTime(at, firstLine) }),
          },
        };
      }),
  };
}

class UnfoldedHeaderFinder implements HeaderFinder {
  readonly #headerFinder: HeaderFinder;
  readonly #toTrueTime: (at: Stamp, line: number) => Stamp;
  #line: number;

  constructor(headerFinder: HeaderFinder, toTrueTime: (at: Stamp, line: number) => Stamp, firstLine: number) {
    this.#headerFinder = headerFinder;
    this.#toTrueTime = toTrueTime;
    this.#line = firstLine;
  }

  stampAt(bytes: Uint8Array, start: number, end: number): Stamp {
    const localStamp = this.#headerFinder.stampAt(bytes, start, end);
    return this.#toTrueTime(localStamp, this.#line++);
  }
}
