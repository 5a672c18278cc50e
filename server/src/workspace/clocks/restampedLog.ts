import type { LogFile } from '../../files/logFile.ts';
import { runOnce } from '../../files/runOnce.ts';
import type { Dialect, HeaderFinder } from '../../log/format.ts';
import type { Stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Token } from '../../log/token.ts';
import { buildTimeIndex } from '../../reading/indexing/timeIndex.ts';

type Restamp = NonNullable<Dialect['restamp']>;

/**
 * Wraps a log so that its stamps are converted by line. If an hour or a date occurs twice in a file, only the
 * line number shows which is meant, and a `Clock` has none. See also datedDialect.ts.
 */
export function restampedLog(log: LogFile, restamp: Restamp): LogFile {
  const dialect = restampedDialect(log.dialect, restamp);
  const timeIndex = runOnce((control) =>
    log.read((source) => buildTimeIndex(source, dialect.headerFinder(), control)),
  );
  return { ...log, dialect, timeIndex, timeIndexIfBuilt: timeIndex.done };
}

function restampedDialect(dialect: Dialect, restamp: Restamp): Dialect {
  // Remove the fast paths: they do not know line numbers, so they would return unconverted stamps.
  const base = { ...dialect };
  delete base.headerShape;
  delete base.levelAt;
  delete base.hasUniformHeaders;
  delete base.isInOrder;
  delete base.day;
  return {
    ...base,
    headerFinder: (firstLine = 0) =>
      new RestampedHeaderFinder(dialect.headerFinder(firstLine), restamp, firstLine),
    restamp,
    // The section's stamps come from this header finder, so they are not passed to the wrapped dialect.
    read: ({ firstLine, lines, offsets }, memory, purpose) =>
      dialect.read({ firstLine, lines, offsets }, memory, purpose).map((record): LogRecord => {
        const { eventPeriod, line } = record;
        const converted = { ...record, stamp: restamp(record.stamp, line) };
        return eventPeriod
          ? {
              ...converted,
              eventPeriod: {
                start: restamp(eventPeriod.start, line),
                end: restamp(eventPeriod.end, line),
              },
            }
          : converted;
      }),
    tokens: (lines, index, firstLine = 0) =>
      dialect.tokens(lines, index, firstLine).map((token): Token => {
        if (token.kind === 'timestamp') return { ...token, stamp: restamp(token.stamp, firstLine) };
        if (token.kind !== 'fact') return token;
        const { eventPeriod, at, ...rest } = token.explanation;
        return {
          ...token,
          explanation: {
            ...rest,
            ...(eventPeriod && {
              eventPeriod: {
                start: restamp(eventPeriod.start, firstLine),
                end: restamp(eventPeriod.end, firstLine),
              },
            }),
            ...(at !== undefined && { at: restamp(at, firstLine) }),
          },
        };
      }),
  };
}

class RestampedHeaderFinder implements HeaderFinder {
  readonly #headerFinder: HeaderFinder;
  readonly #restamp: Restamp;
  #line: number;

  constructor(headerFinder: HeaderFinder, restamp: Restamp, firstLine: number) {
    this.#headerFinder = headerFinder;
    this.#restamp = restamp;
    this.#line = firstLine;
  }

  stampAt(bytes: Uint8Array, start: number, end: number): Stamp {
    const localStamp = this.#headerFinder.stampAt(bytes, start, end);
    return this.#restamp(localStamp, this.#line++);
  }
}
