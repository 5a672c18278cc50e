import { countBelow } from '../../log/bisect.ts';
import { readSyslogLine } from '../../log/syslogHeader.ts';
import { restoreLine } from '../paste/restoreLine.ts';
import { type LogCollector, hasContent, chainCollectors, plainLine } from './collector.ts';
import { hasMessageName, learnJsonCollector } from './json.ts';
import { jsonValuesIn } from './jsonLine.ts';
import { labelCollector } from './labels.ts';
import { loggerTextStart } from './loggerTextStart.ts';
import { learnPrefix, type Prefix } from './prefix.ts';
import { syslogCollector } from './syslogCollector.ts';
import { isSourcePrefix, outerWrapperOf } from './wrappers.ts';

/** How many header lines are used to learn a prefix. */
const MAX_HEADERS = 40;
/** The maximum number of nested collectors. */
const MAX_COLLECTORS = 4;

/**
 * Learns the wrapping that log collectors added to the lines, layer by layer. Undefined if the prefixed lines
 * are only quotations within other text. `startOf` finds the column at which the logger's own part of a
 * header line starts.
 */
export function learnCollector(
  lines: readonly string[],
  startOf = loggerTextStart,
): LogCollector | undefined {
  const known = outerWrapperOf(lines);
  let collector =
    known === labelCollector || isSourcePrefix(known) ? chainCollectors(plainLine, known) : plainLine;
  let texts = lines.map((line) => collector(line).text);
  for (let count = 0; count < MAX_COLLECTORS; count++) {
    const headers = firstMatching(spreadOut(texts), MAX_HEADERS, (line) => startOf(line) !== undefined);
    const isJson =
      headers.filter((line) => jsonValuesIn(line) && !readSyslogLine(line)?.tag).length * 2 > headers.length;
    // Records without a message are data, and wrap no log.
    if (isJson && !texts.some(hasMessageName)) break;
    const prefix = isJson
      ? undefined
      : (syslogPrefix(headers, startOf) ?? learnPrefix(headers, startOf, texts));
    if (prefix && isQuoted(texts, prefix)) return undefined;
    const ofPrefix = prefix?.opensCell ? chainCollectors(prefix.strip, restOfCell) : prefix?.strip;
    const next = isJson ? learnJsonCollector(headers) : ofPrefix;
    if (!next) break;
    collector = chainCollectors(collector, next);
    texts = texts.map((line) => next(line).text);
  }
  return chainCollectors(collector, withoutColours);
}

type KnownPrefix = Pick<Prefix, 'isOn' | 'strip' | 'opensCell'>;

/** Returns the header of a syslog as the prefix, if the logger's own part of most lines comes after one. */
function syslogPrefix(headers: readonly string[], startOf: typeof loggerTextStart): KnownPrefix | undefined {
  const isOn = (line: string): boolean => readSyslogLine(line) !== undefined;
  const isWrapped = (line: string): boolean =>
    isOn(line) && (line.startsWith('{') || (startOf(line) ?? 0) >= syslogCollector(line).columnOf(0));
  return headers.filter(isWrapped).length * 2 > headers.length
    ? { isOn, strip: syslogCollector, opensCell: false }
    : undefined;
}

/** Removes terminal colour codes from a line. */
const withoutColours: LogCollector = (line) =>
  line.includes('\x1b')
    ? { ...restoreLine(line), source: '' }
    : { text: line, columnOf: (index) => index, source: '' };

/** Extracts the text of a CSV cell from a line that starts just after the opening quotation mark. */
const restOfCell: LogCollector = (line) => {
  const doubledQuotes: number[] = [];
  let end = line.indexOf('"');
  for (; end >= 0 && line[end + 1] === '"'; end = line.indexOf('"', end + 2))
    doubledQuotes.push(end - doubledQuotes.length);
  const text = (end < 0 ? line : line.slice(0, end)).replaceAll('""', '"');
  return { text, columnOf: (index) => index + countBelow(doubledQuotes, index), source: '' };
};

/** Whether the prefixed lines are mixed with many others, as in a text that quotes them. */
function isQuoted(lines: readonly string[], prefix: KnownPrefix): boolean {
  const first = lines.findIndex((line) => prefix.isOn(line));
  const nonBlank = lines.slice(first).filter(hasContent);
  const others = nonBlank.filter((line) => !prefix.isOn(line));
  return others.length * 3 > nonBlank.length;
}

/** Puts every seventh line first, so that a sample covers all parts of the text. */
const spreadOut = (lines: readonly string[]): string[] => [
  ...lines.filter((_, at) => at % 7 === 0),
  ...lines.filter((_, at) => at % 7 !== 0),
];

/** Returns the first items that pass a test, without testing the rest. */
export function firstMatching<Item>(
  items: readonly Item[],
  limit: number,
  predicate: (item: Item) => boolean,
): Item[] {
  const matches: Item[] = [];
  for (const item of items) {
    if (matches.length === limit) break;
    if (predicate(item)) matches.push(item);
  }
  return matches;
}
