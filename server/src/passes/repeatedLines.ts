import type { ClientReader, ParsedClientLine } from '../log/clientEvent.ts';

const LEADING_DIGITS = /^[\d [:.,/T-]*/;
const NEXT_RECORD = /^\[?\d[\d :.,/T-]{11}.{0,140}?(?:INFO|WARN|ERROR|DEBUG)\b/m;
const MAX_REMEMBERED = 200;

/** Returns a parser that reads a record of the Java client once, however often it repeats with another timestamp. */
export function rememberingParser(reader: ClientReader): ClientReader['parseLine'] {
  const known = new Map<string, ParsedClientLine>();
  return (line, below) => {
    const start = LEADING_DIGITS.exec(line)?.[0].length ?? 0;
    // An exception on the line itself may continue behind a collector's prefix.
    const end = start > 0 && !line.includes('java.') ? below.search(NEXT_RECORD) : -1;
    const key = end < 0 ? '' : `${line.slice(start)}\n${below.slice(0, end)}`;
    const repeated = known.get(key);
    if (repeated) return repeated;
    const parsed = detached(reader.parseLine(line, below));
    if (known.size >= MAX_REMEMBERED) known.clear();
    if (key !== '' && parsed?.library === 'Java') known.set(key, parsed);
    return parsed;
  };
}

/** Copies a line's exception, because a part of a string keeps all of it in memory. */
const detached = (parsed: ParsedClientLine | undefined): ParsedClientLine | undefined =>
  parsed?.thrown ? { ...parsed, thrown: parsed.thrown.map((part) => Buffer.from(part).toString()) } : parsed;
