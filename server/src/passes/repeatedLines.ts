import { LF, TAB } from '../log/ascii.ts';
import type { ParsedClientLine } from '../log/clientEvent.ts';

const TIME = /\d\d:\d\d:\d\d(?:[.,]\d{1,9})?/;
const TIMES = new RegExp(TIME, 'g');
const FRAME = /\bat [\w.$/<>@-]{1,300} ?\(|\.\.\. \d/;
const EXCEPTION = /Exception|Error|Caused by/;
const HEADER = /^.{0,140}?\b(?:INFO|WARN|ERROR|DEBUG)\b/;
const MAX_REMEMBERED = 200;

/** Parses a client's record once, however often it repeats with another timestamp. */
export class RepeatedLines {
  readonly #known = new Map<string, ParsedClientLine>();

  /** `line` is followed by `bytes` from `start` on. `parse` is called unless both are known. */
  read(
    line: string,
    bytes: Buffer,
    start: number,
    parse: () => ParsedClientLine | undefined,
  ): ParsedClientLine | undefined {
    const end = endOfException(bytes, start);
    const key = (end > start ? `${line}\n${bytes.toString('latin1', start, end)}` : line).replace(TIMES, '');
    const repeated = this.#known.get(key);
    if (repeated) return repeated;
    const parsed = detached(parse());
    if (this.#known.size >= MAX_REMEMBERED) this.#known.clear();
    if (parsed && isReusable(parsed)) this.#known.set(key, parsed);
    return parsed;
  }
}

/** Returns the offset of the first line that cannot be a part of an exception. */
function endOfException(bytes: Buffer, from: number): number {
  for (let start = from; start < bytes.length;) {
    const end = bytes.indexOf(LF, start) + 1 || bytes.length;
    if (bytes[start] !== TAB && !mayBeException(bytes.toString('latin1', start, end))) return start;
    start = end;
  }
  return bytes.length;
}

const mayBeException = (line: string): boolean =>
  (EXCEPTION.test(line) && !(HEADER.test(line) && TIME.test(line))) || FRAME.test(line) || line.trim() === '';

/** ClickHouse and a report of a pause go on in plain lines. */
const isReusable = ({ kind, library, text, thrown = [] }: ParsedClientLine): boolean =>
  library !== 'ClickHouse' && kind !== 'paused' && ![text, ...thrown].some((part) => TIME.test(part));

/** Copies a line's exception, because a part of a string keeps all of it in memory. */
const detached = (parsed: ParsedClientLine | undefined): ParsedClientLine | undefined =>
  parsed?.thrown ? { ...parsed, thrown: parsed.thrown.map((part) => Buffer.from(part).toString()) } : parsed;
