import type { FileHead, Recognition } from '../../log/format.ts';
import { isOffset } from '../../log/zone.ts';
import { shortenedSources, withFullSources } from './checkSources.ts';
import {
  type LogCollector,
  hasContent,
  type UnwrappedLine,
  plainLine,
  sourceOfProgram,
  splitSource,
} from './collector.ts';
import { collectorDateOf, withCollectorDates } from './collectorDates.ts';
import { layoutsIn } from './configuration.ts';
import { SYSLOG_STYLE } from './dates.ts';
import { labelCollector } from './labels.ts';
import type { Layout } from './layout.ts';
import { firstMatching, learnCollector } from './learnCollector.ts';
import { learnLayout } from './learnLayout.ts';
import { dateStart, jsonStart, LEVEL, loggerTextStart } from './loggerTextStart.ts';
import {
  DEFAULT_HEADER,
  offsetBetween,
  type LineNormaliser,
  createNormaliser,
  type UsualLevel,
} from './normalise.ts';
import { syslogCollector } from './syslogCollector.ts';
import { isSourcePrefix, outerWrapperOf, sourceFilter } from './wrappers.ts';

/** How many header lines are used to learn a layout. */
const MAX_HEADERS = 40;
/** The minimum number of header lines from one source, if many lines in the file are from other programs. */
const MIN_AMONG_OTHERS = 20;
/** How many lines of a source are used to detect its format. */
const MAX_TEXTS = 100;

/** The lines of one source, such as a container, converted to ZooKeeper's default layout. */
export interface Source {
  /** The name that distinguishes it from others in the file: `zoo2_1`. Empty if it needs none. */
  readonly name: string;
  readonly normaliser: LineNormaliser;
  /** The source's first lines, in the default layout. */
  readonly texts: readonly string[];
  readonly isOwn: (line: string) => boolean;
}

/** One way to read a file. Sources whose lines have no common layout are left out. */
export interface Interpretation {
  readonly sources: readonly Source[];
  readonly collector: Recognition['collector'];
}

/** A guess at a file's log collector (such as Docker or syslog) and at the layout of its header lines. */
interface Guess {
  readonly collector: LogCollector;
  readonly isHeader: (text: string) => boolean;
  readonly layoutOf: (headers: readonly string[]) => Layout | undefined;
  readonly needsWholeLines?: true;
  /** A line whose date is the collector's, if all dates are. */
  readonly datedLine?: UnwrappedLine;
}

/** Yields the possible interpretations of a file, the most trustworthy first. */
export function* interpretationsOf(head: FileHead, usualLevel: UsualLevel): Generator<Interpretation> {
  for (const guess of guessesFor(head)) {
    const interpretation = interpret(guess, head.lines, usualLevel);
    if (interpretation) yield interpretation;
  }
}

function* guessesFor({ lines, configurations = [] }: FileHead): Generator<Guess> {
  const collector = learnCollector(lines);
  const collectors = collector ? [collector, plainLine] : [plainLine];
  const datedLines =
    configurations.length > 0 ? lines.filter((line) => loggerTextStart(line) !== undefined).length : 0;
  for (const layout of configurations.flatMap(layoutsIn)) {
    const isHeader = (text: string): boolean => layout.dateOn(text) !== undefined;
    // Use a pattern only if it fits every dated line. The logging configuration also has patterns for other
    // logs, and may be newer than this log.
    const matchingCollector = collectors.find(
      (candidate) => lines.filter((line) => isHeader(candidate(line).text)).length >= Math.max(1, datedLines),
    );
    if (matchingCollector) yield { collector: matchingCollector, isHeader, layoutOf: () => layout };
  }
  if (!collector) return;
  const inferred = { isHeader: (text: string) => loggerTextStart(text) === 0, layoutOf: learnLayout };
  yield { ...inferred, collector };
  // No prefix is learned from the lines of a syslog that have no year anywhere.
  for (const wrapper of outerWrapperOf(lines) === syslogCollector
    ? [collector, syslogCollector]
    : [collector]) {
    const datedLine = lines
      .slice(0, MAX_HEADERS)
      .map(wrapper)
      .find((line) => !Number.isNaN(collectorDateOf(line).wall));
    if (!datedLine) continue;
    yield { ...inferred, collector: withCollectorDates(wrapper), needsWholeLines: true, datedLine };
    break;
  }
  const hasLevels = lines.filter((line) => LEVEL.test(line)).length * 10 > lines.length;
  const withoutLevels = hasLevels ? undefined : learnCollector(lines, dateStart);
  if (withoutLevels)
    yield { ...inferred, collector: withoutLevels, isHeader: (text) => dateStart(text) === 0 };
}

function interpret(
  guess: Guess,
  lines: readonly string[],
  usualLevel: UsualLevel,
): Interpretation | undefined {
  const { layoutOf, datedLine } = guess;
  const isHeader = ({ text }: UnwrappedLine): boolean => guess.isHeader(text);
  // logcli leaves out the labels that the lines of one batch share.
  const mayShortenSources = outerWrapperOf(lines) === labelCollector;
  const fullSources = shortenedSources(mayShortenSources ? lines.map(guess.collector).filter(isHeader) : []);
  const collector = fullSources.size > 0 ? withFullSources(guess.collector, fullSources) : guess.collector;
  const isYearless = SYSLOG_STYLE.isStyleOf(datedLine?.localDate ?? '');
  const unwrapped = lines.map(collector);
  const first = unwrapped.findIndex(isHeader);
  if (first < 0) return undefined;
  const nonBlank = unwrapped.slice(first).filter(({ text }) => hasContent(text));
  const headersBySource = [...new Set(nonBlank.map(({ source }) => source))]
    .map((sourceId) => ({
      sourceId,
      headers: firstMatching(nonBlank, MAX_HEADERS, (line) => line.source === sourceId && isHeader(line)),
    }))
    .filter(({ headers }) => headers.length > 0);
  const sourceIds = headersBySource.map(({ sourceId }) => sourceId);
  const unattributed = nonBlank.filter(({ source }) => !sourceIds.includes(source));
  // True if the subset has more than half as many lines as there are header lines.
  const areMany = (subset: readonly UnwrappedLine[]): boolean =>
    firstMatching(nonBlank, 2 * subset.length, isHeader).length < 2 * subset.length;
  const isShared = areMany(unattributed);
  // A few lines in a system log do not count as a separate log.
  const areFew = isShared && headersBySource.every(({ headers }) => headers.length < MIN_AMONG_OTHERS);
  if (areFew && !isSourcePrefix(outerWrapperOf(lines))) return undefined;
  // Many lines without a source mean that the text only quotes the log, or that another kind of record
  // encloses it.
  if (areMany(unattributed.filter(({ source }) => source === ''))) return undefined;
  const names = sourceIds.length > 1 || isShared ? distinctNames(sourceIds) : [];
  const needsWholeLines = guess.needsWholeLines ?? lines.some((line) => jsonStart(line) !== undefined);
  const sources = headersBySource.flatMap(({ sourceId, headers }, index): Source[] => {
    const layout = layoutOf(headers.map(({ text }) => text));
    if (!layout) return [];
    const normaliser = createNormaliser(collector, layout, usualOffset(headers, layout), {
      needsWholeLines,
      usualLevel,
    });
    const hasDefaultLayout =
      names.length > 0 &&
      isSourcePrefix(outerWrapperOf(lines)) &&
      !needsWholeLines &&
      headers.every(({ text }) => DEFAULT_HEADER.test(text));
    const from = unwrapped.findIndex((line) => line === headers[0]);
    const sourceLines = lines
      .filter((_, line) => line >= from && unwrapped[line]?.source === sourceId)
      .slice(0, MAX_TEXTS);
    const texts = sourceLines.map((line) => normaliser.normalise(line).text);
    return [
      {
        name: names[index] ?? '',
        normaliser: { ...normaliser, hasDefaultLayout, isYearless },
        texts,
        isOwn:
          fullSources.size > 0
            ? (line) => collector(line).source === sourceId
            : sourceFilter(collector, sourceId, lines),
      },
    ];
  });
  return { sources, collector: sourceIds.some(Boolean) ? collector : undefined };
}

/**
 * Returns the UTC offset in minutes that header lines write, or that their collector's dates imply. Undefined
 * if unknown.
 */
function usualOffset(headers: readonly UnwrappedLine[], layout: Layout): number | undefined {
  const offsets = headers.flatMap(({ text, collectedAt }) => {
    const date = layout.dateOn(text);
    return date?.offset ?? (date && collectedAt !== undefined ? offsetBetween(date.wall, collectedAt) : []);
  });
  // The collector may receive a line late. The line with the least delay gives the time zone.
  const zones = offsets.filter(isOffset);
  return zones.length === 0 ? undefined : Math.max(...zones);
}

/** Reduces names to the words that differ: `zk-1` and `zk-2` for `pod/zk-1/server` and `pod/zk-2/server`. */
export function distinctNames(sourceIds: readonly string[]): string[] {
  const sources = sourceIds.map(splitSource);
  const words = sources.map(({ host }) => host.split(/[\s/]+/).filter(Boolean));
  const differs = (index: number): boolean => new Set(words.map((parts) => parts[index])).size > 1;
  const hosts = words.map((parts) => parts.filter((_, index) => differs(index)).join(' ') || parts.join(' '));
  return sources.map(({ program }, at) => sourceOfProgram(hosts[at] ?? '', program));
}
