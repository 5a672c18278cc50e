import type { Dialect, FileHead, HeaderFinder, LogFormat, LogPart } from '../log/format.ts';
import { isRecognised, type Recognised } from './recognised.ts';
import { formats } from './index.ts';
import { sourceFilter } from './layouts/collector.ts';
import { FRAME, LEVEL } from './layouts/ownStart.ts';
import { ownLinesOnly } from './ownLinesOnly.ts';
import { timed } from './timed/index.ts';

/**
 * Finds the logs that share one file. Empty if the file holds a single log.
 *
 * They are either sources that a collector merged, or logs in several formats, as when a server and its JVM
 * write to the same output.
 */
export function partsIn(head: FileHead, found: Recognised, among = formats): readonly LogPart[] {
  if (found.parts)
    return [
      ...found.parts.flatMap((part) => partsOfSource(head, part, among)),
      ...otherSources(head, found, among),
    ];
  if (found.format.isGeneric) return [];
  const finder = found.dialect.headerFinder();
  // A line with a level is the logger's. That is quicker to check than whether it starts a record.
  const lines = found.dialect.levelAt ? head.lines.filter((line) => !LEVEL.test(line)) : head.lines;
  const unrecognised = lines.filter((line) => !FRAME.test(line) && !begins(finder, line));
  const plain = unrecognised.filter((line) => MAY_BEGIN.test(line));
  const others = plain.length > 0 ? plain : unrecognised.filter((line) => MAY_BEGIN_AFTER_PREFIX.test(line));
  if (others.length === 0) return [];
  const rest = among
    .filter((format) => format !== found.format && !format.isBinary)
    .map((format) => format.recognise({ name: head.name, lines: others }))
    .filter(isRecognised);
  if (rest.length === 0) return [];
  const all = [found, ...rest].sort((a, b) => among.indexOf(a.format) - among.indexOf(b.format));
  return all.map((recognition) => {
    const neighbours = all.filter((other) => other !== recognition).map((other) => other.dialect);
    // Each line is judged alone, regardless of which lines were tested before.
    const isOwn = (line: string): boolean =>
      // A GC log without timestamps would accept every line.
      (recognition.dialect.levelAt !== undefined &&
        LEVEL.test(line) &&
        begins(recognition.dialect.headerFinder(), line)) ||
      !neighbours.some((other) => begins(other.headerFinder(), line));
    const dialect = datedBetween(recognition.dialect, neighbours);
    return partOf(recognition.format.id, { ...recognition, dialect }, isOwn);
  });
}

/**
 * Creates a log from some lines of a file. Its dialect gets a distinct name, which is the key of its index.
 */
function partOf(name: string, recognition: Recognised, isOwn: LogPart['isOwn']): LogPart {
  const dialect = {
    ...ownLinesOnly(recognition.dialect, isOwn),
    name: `${recognition.dialect.name}, ${name}`,
  };
  return { name, recognition: { ...recognition, dialect }, isOwn };
}

/** With more sources than this, the file is a system log whose programs are read as one log. */
const MAX_OTHER_SOURCES = 8;

/** Finds the logs of sources in other formats, such as a broker or an application next to the servers. */
function otherSources(
  { name, lines }: FileHead,
  { parts = [], sourceOf, format }: Recognised,
  among: readonly LogFormat[],
): LogPart[] {
  if (!sourceOf) return [];
  const isUnclaimed = (line: string): boolean => !parts.some(({ isOwn }) => isOwn(line));
  const rest = lines.filter(isUnclaimed);
  const sources = [...new Set(rest.map(sourceOf))];
  const groups =
    sources.length > MAX_OTHER_SOURCES
      ? [{ source: '', isOwn: isUnclaimed }]
      : sources.map((source) => ({ source, isOwn: sourceFilter(sourceOf, source) }));
  return groups.flatMap(({ source, isOwn }): LogPart[] => {
    const partHead = { name, lines: rest.filter(isOwn) };
    const found = [...among.filter((candidate) => candidate !== format && !candidate.isBinary), timed]
      .map((candidate) => candidate.recognise(partHead))
      .find(isRecognised);
    return found ? [{ ...partOf(source || timed.id, found, isOwn), isFromOwnServer: true }] : [];
  });
}

/** Splits one source into its logs. A server and its JVM may both write to the collected output. */
function partsOfSource(head: FileHead, part: LogPart, among: readonly LogFormat[]): readonly LogPart[] {
  const partHead = { name: head.name, lines: head.lines.filter(part.isOwn) };
  const within = partsIn(partHead, part.recognition, among);
  if (within.length === 0) return [part];
  return within.map(({ name, recognition, isOwn }): LogPart => {
    const isMain = recognition.format === part.recognition.format;
    const logPart = partOf(isMain ? part.name : `${part.name}/${name}`, recognition, part.isOwn);
    return { ...part, ...logPart, isOwn: (line) => part.isOwn(line) && isOwn(line) };
  });
}

/** Whether a record begins on a line. */
function begins(finder: HeaderFinder, line: string): boolean {
  const bytes = Buffer.from(line);
  return !Number.isNaN(finder.stampAt(bytes, 0, bytes.length));
}

/** Dates an uptime-only log from the dated lines that the same process wrote to the same file. */
function datedBetween(dialect: Dialect, others: readonly Dialect[]): Dialect {
  const dated = others.filter(({ timeBase }) => timeBase === 'local' || timeBase === 'utc');
  if (dialect.timeBase !== 'uptime' || dated.length === 0) return dialect;
  const finders = dated.map((other) => ({
    finder: other.headerFinder(),
    timeBase: other.timeBase,
    resolution: other.resolution,
  }));
  return {
    ...dialect,
    anchorAt(bytes, start, end) {
      const anchor = dialect.anchorAt?.(bytes, start, end);
      if (anchor) return anchor;
      for (const { finder, timeBase, resolution } of finders) {
        const wall = finder.stampAt(bytes, start, end);
        if (Number.isFinite(wall))
          return { wall, timeBase: timeBase === 'utc' ? 'utc' : 'local', resolution, position: 'between' };
      }
      return undefined;
    },
  };
}

/** Lines that may start a record: with a timestamp, or a bracket before it. */
const MAY_BEGIN = /^[[\d]/;
/** The same after a collector's prefix. */
const MAY_BEGIN_AFTER_PREFIX = /^\S.{0,200}?[:|] {1,9}[[\d]/;
