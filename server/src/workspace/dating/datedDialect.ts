import type { Dialect, HeaderFinder } from '../../log/format.ts';
import { type Stamp, stamp as stampOf, UNDATED } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import type { Token } from '../../log/token.ts';

/** The start time of the process whose uptimes begin on a given line. NaN if it is unknown. */
export interface RunStart {
  /** 0-based. */
  readonly fromLine: number;
  /** Instant in milliseconds. */
  readonly startedAt: number;
}

/**
 * Wraps a dialect whose stamps are process uptimes, so that it returns true time.
 *
 * Several runs in one file repeat the same uptimes, so only the line number identifies the run. The start
 * time is therefore added where stamps are read, and not in a clock. This keeps stamps ordered across runs,
 * so searches by stamp work unchanged.
 */
export function datedDialect(dialect: Dialect, starts: readonly RunStart[]): Dialect {
  const startAt = (line: number): number =>
    starts.findLast(({ fromLine }) => fromLine <= line)?.startedAt ?? NaN;
  return {
    ...dialect,
    timeBase: 'utc',
    headerFinder: (firstLine = 0) =>
      new DatedHeaderFinder(dialect.headerFinder(firstLine), starts, firstLine),
    restamp: (at, line) => stampOf(at + startAt(line)),
    read: (section, memory, purpose) =>
      dialect.read(section, memory, purpose).map((record) => datedRecord(record, startAt(record.line))),
    tokens: (lines, index, firstLine = 0) =>
      dialect.tokens(lines, index, firstLine).map((token) => datedToken(token, startAt(firstLine))),
  };
}

class DatedHeaderFinder implements HeaderFinder {
  readonly #headerFinder: HeaderFinder;
  readonly #starts: readonly RunStart[];
  #line: number;
  /** Index of the first start after the current line. */
  #next = 0;

  constructor(headerFinder: HeaderFinder, starts: readonly RunStart[], firstLine: number) {
    this.#headerFinder = headerFinder;
    this.#starts = starts;
    this.#line = firstLine;
  }

  stampAt(bytes: Uint8Array, start: number, end: number): Stamp {
    const uptime = this.#headerFinder.stampAt(bytes, start, end);
    while ((this.#starts[this.#next]?.fromLine ?? Infinity) <= this.#line) this.#next++;
    this.#line++;
    if (!Number.isFinite(uptime)) return uptime;
    const trueTime = uptime + (this.#starts[this.#next - 1]?.startedAt ?? NaN);
    return Number.isNaN(trueTime) ? UNDATED : stampOf(trueTime);
  }
}

function datedRecord(record: LogRecord, startedAt: number): LogRecord {
  const { eventPeriod, ...rest } = record;
  const stamp = stampOf(record.stamp + startedAt);
  if (!eventPeriod || Number.isNaN(startedAt)) return { ...rest, stamp };
  return { ...rest, stamp, eventPeriod: datedSpan(eventPeriod, startedAt) };
}

function datedToken(token: Token, startedAt: number): Token {
  if (token.kind === 'timestamp') return { ...token, stamp: stampOf(token.stamp + startedAt) };
  if (token.kind !== 'fact') return token;
  const { eventPeriod, at, ...rest } = token.explanation;
  if (Number.isNaN(startedAt)) return { ...token, explanation: rest };
  return {
    ...token,
    explanation: {
      ...rest,
      ...(eventPeriod && { eventPeriod: datedSpan(eventPeriod, startedAt) }),
      ...(at !== undefined && { at: stampOf(at + startedAt) }),
    },
  };
}

const datedSpan = (
  { start, end }: { readonly start: Stamp; readonly end: Stamp },
  startedAt: number,
): { start: Stamp; end: Stamp } => ({ start: stampOf(start + startedAt), end: stampOf(end + startedAt) });
