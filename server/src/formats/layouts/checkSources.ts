// A source that was learned from some lines is a guess. These checks keep a wrong one from becoming a server.
import { only } from '../../log/lists.ts';
import { isLevelName } from '../../log/syslogHeader.ts';
import { type LogCollector, splitSource, type UnwrappedLine } from './collector.ts';
import { LETTERS } from './dates.ts';
import { myidOn } from './mixedServers.ts';

const NAME = new RegExp(String.raw`[${LETTERS}]|\d\.\d{1,3}\.\d{1,3}\.\d`, 'u');
/** Words that name a stream or mark a partial line (`F`, `P`). */
const STREAM = /^(?:stdout|stderr|[FP])$/;

/** Whether a word of a prefix can name a source. A part of a time, a level and a stream cannot. */
export const isSourceName = (word: string): boolean =>
  NAME.test(word) && !STREAM.test(word) && !isLevelName(word);

const MAX_SMALL_SOURCES = 24;
const MIN_LINES_PER_SOURCE = 3;
/** grep may find one line in each of many files. */
const FILE_NAME = /\/|\.(?:log|out|txt)\b/;

/** Whether the words in one place of a prefix change so often that they are ids of lines, and not of sources. */
export function areLineIds(words: readonly string[]): boolean {
  const { size } = new Set(words);
  const areManyAndSmall = size > MAX_SMALL_SOURCES && words.length < MIN_LINES_PER_SOURCE * size;
  return areManyAndSmall && !words.some((word) => FILE_NAME.test(word));
}

/**
 * Finds the sources whose name lacks the host or the program of another, and whose lines are from the same server.
 * Maps each to a line of that other source. `headers` are the lines that begin a record.
 */
export function shortenedSources(headers: readonly UnwrappedLine[]): Map<string, UnwrappedLine> {
  const sources = [...Map.groupBy(headers, ({ source }) => source)].map(([source, lines]) => ({
    ...splitSource(source),
    source,
    lines,
    myids: [...new Set(lines.flatMap(({ text }) => myidOn(text) ?? []))].join(),
  }));
  type Source = (typeof sources)[number];
  const isShortFor = (short: Source, full: Source): boolean => {
    const hasNoOtherMyid = short.myids === full.myids || short.myids === '' || full.myids === '';
    const fitsHost = short.host === '' ? short.myids === full.myids : short.host === full.host;
    return short !== full && hasNoOtherMyid && fitsHost && ['', full.program].includes(short.program);
  };
  const longest = sources.filter((source) => !sources.some((other) => isShortFor(source, other)));
  return new Map(
    sources.flatMap((source) => {
      const line = only(longest.filter((other) => isShortFor(source, other)))?.lines[0];
      return line ? [[source.source, line] as const] : [];
    }),
  );
}

/** Gives the lines of {@link shortenedSources} their full source. */
export const withFullSources =
  (collector: LogCollector, fullSources: ReadonlyMap<string, UnwrappedLine>): LogCollector =>
  (line) => {
    const unwrapped = collector(line);
    const full = unwrapped.text === line ? undefined : fullSources.get(unwrapped.source);
    return full ? { ...unwrapped, source: full.source, stated: full.stated } : unwrapped;
  };
