import type { Dialect, FileHead, HeaderFinder, LogFormat, LogPart } from '../log/format.ts';
import { only } from '../log/lists.ts';
import { isHostProgram, readSyslogLine } from '../log/syslogHeader.ts';
import type { LogCollector, Stated, UnwrappedLine } from '../log/wrapping.ts';
import { combinedDialect } from './combinedDialect.ts';
import { gcTextStart } from './gc/logCollector.ts';
import { formats } from './index.ts';
import { splitSource, statedBySource } from './layouts/collector.ts';
import { dateStart, FRAME, LEVEL } from './layouts/loggerTextStart.ts';
import { syslogCollector } from './layouts/syslogCollector.ts';
import { outerWrapperOf, sourceFilter, wrapperOf } from './layouts/wrappers.ts';
import { ownLinesOnly } from './ownLinesOnly.ts';
import { isRecognised, type Recognised } from './recognised.ts';
import { genericLog } from './timed/index.ts';
import { zookeeper } from './zookeeper/index.ts';

/**
 * Finds the logs that share one file. Empty if the file holds a single log.
 *
 * They are either sources that a collector merged, or logs in several formats, as when a server and its JVM
 * write to the same output.
 */
export function partsIn(head: FileHead, detected: Recognised, candidates = formats): readonly LogPart[] {
  const parts = detected.parts ?? mainSourceIn(head, detected);
  if (parts) {
    const all = [...parts, ...otherSources(head, { ...detected, parts }, candidates)];
    return withPlaces(all.map((part) => withStated(part, head, detected))).flatMap((part, at) =>
      at < parts.length ? partsOfSource({ ...head, collector: detected.collector }, part, candidates) : part,
    );
  }
  if (detected.format.isGeneric) return [];
  const finder = detected.dialect.headerFinder();
  // Lines with a level belong to the detected log. Testing for a level is quicker than finding a record's
  // start.
  const lines = detected.dialect.levelAt ? head.lines.filter((line) => !LEVEL.test(line)) : head.lines;
  const unrecognised = lines.filter((line) => !FRAME.test(line) && !startsRecord(finder, line));
  const unwrap = head.collector ?? detected.collector ?? wrapperOf(head.lines);
  const otherLines = unrecognised.filter((line) => MAY_START_RECORD.test(unwrap?.(line).text ?? line));
  if (otherLines.length === 0) return [];
  const otherLogs = candidates
    .filter((format) => format !== detected.format && !format.isBinary)
    .map((format) => format.recognise({ name: head.name, lines: otherLines }))
    .filter(isRecognised);
  if (otherLogs.length === 0) return [];
  const logs = [detected, ...otherLogs].sort(
    (a, b) => candidates.indexOf(a.format) - candidates.indexOf(b.format),
  );
  return logs.map((recognition) => {
    const neighbours = logs.filter((other) => other !== recognition).map((other) => other.dialect);
    // Use a new header finder for each line, so that the result does not depend on the lines tested before.
    const isOwn = (line: string): boolean =>
      // A record with a level stays with its own log, even if a GC log without timestamps accepts every line.
      (recognition.dialect.levelAt !== undefined &&
        LEVEL.test(line) &&
        startsRecord(recognition.dialect.headerFinder(), line)) ||
      !neighbours.some((other) => startsRecord(other.headerFinder(), line));
    const dialect = withAnchorsFrom(recognition.dialect, neighbours);
    return createPart(recognition.format.id, { ...recognition, dialect }, isOwn);
  });
}

/**
 * Creates a log from some lines of a file. Its dialect gets a distinct name, which identifies it in the cache
 * and in other threads.
 */
function createPart(name: string, recognition: Recognised, isOwn: LogPart['isOwn']): LogPart {
  const dialect = {
    ...ownLinesOnly(recognition.dialect, isOwn),
    name: `${recognition.dialect.name}, ${name}`,
  };
  return { name, recognition: { ...recognition, dialect }, isOwn };
}

/** Creates a log from a text in which spaces replace the lines of other logs. */
export function withoutBlankLines(name: string, recognition: Recognised): LogPart {
  // A scan by header shape would put all those lines into one block.
  const { headerShape, ...dialect } = recognition.dialect;
  if (headerShape) delete dialect.levelAt;
  return createPart(name, { ...recognition, dialect }, (line) => line === '' || line.trimStart() !== '');
}

/** Separates the only source with a logger's lines from the others. Undefined if there are none. */
function mainSourceIn({ name, lines }: FileHead, detected: Recognised): LogPart[] | undefined {
  // A paste has its own reader.
  const wrapper = name === '' ? undefined : detected.collector;
  const header = wrapper && lines.find((line) => startsRecord(detected.dialect.headerFinder(), line));
  if (!wrapper || !header) return undefined;
  const writerOf = (line: string): string | undefined => {
    const { source, stated } = wrapper(line);
    // A machine may be renamed.
    return stated && (stated.isHostname ? stated.program : source);
  };
  const main = writerOf(header);
  const isOwn = (line: string): boolean => (writerOf(line) ?? main) === main;
  return lines.every(isOwn) ? undefined : [createPart(detected.format.id, detected, isOwn)];
}

/** Texts that show that a program uses ZooKeeper. */
export const CLIENT_MARKS = [
  'ClientCnxn',
  'zookeeper.ZooKeeper',
  'o.a.z.',
  'CuratorFramework',
  'ZooKeeperClient',
  ':ZOO_',
  'kazoo.client',
];
const isOfClient = (line: string): boolean => CLIENT_MARKS.some((mark) => line.includes(mark));

/**
 * Recognises a file that several programs share, none of them a server. `whole` reads all of its lines, if they have
 * one layout. Undefined for any other file, and for a syslog without a client, which is the log of its host.
 */
export function asSharedFile(head: FileHead, whole: Recognised | undefined): Recognised | undefined {
  const collector = outerWrapperOf(head.lines);
  if (!collector || (head.mayHideSources && whole)) return undefined;
  const isShared =
    collector === syslogCollector
      ? head.name !== '' && head.lines.some((line) => isOfClient(line) && hasOwnHeader(line))
      : sourcesIn(head.lines, collector).length > 1;
  const parts = isShared ? otherSources(head, { format: zookeeper, collector }, []) : [];
  const first = parts[0]?.recognition;
  if (!first) return undefined;
  const dialects = parts.map(({ recognition }) => recognition.dialect);
  const dialect =
    collector === syslogCollector && whole
      ? whole.dialect
      : { ...combinedDialect(dialects), name: 'timestamped lines' };
  return { ...first, dialect, parts, collector };
}

/** Returns one unwrapped line of each source. */
const sourcesIn = (lines: readonly string[], collector: LogCollector): UnwrappedLine[] =>
  [...Map.groupBy(lines.map(collector), ({ source }) => source)].flatMap(([source, [first]]) =>
    first && (source !== '' || first.stated?.program) ? first : [],
  );

/** Returns what all lines of a file state. A syslog states no program, because others may follow. */
export function statedIn({ lines, mayHideSources }: FileHead, { format }: Recognised): Stated | undefined {
  const wrapper = outerWrapperOf(lines);
  if (format.isGeneric && wrapper === syslogCollector) return undefined;
  const first = wrapper && only(sourcesIn(lines, wrapper));
  const mayHaveOthers = mayHideSources && first?.source !== '';
  return format.isGeneric && mayHaveOthers ? undefined : structuredClone(first?.stated);
}

/** Adds what a part's lines state. An unknown prefix is taken for a host, which a program or a file may follow. */
function withStated(part: LogPart, { lines }: FileHead, { collector }: Recognised): LogPart {
  if (!collector || part.name === genericLog.id) return part;
  const line = lines.find((text) => part.isOwn(text) && collector(text).source !== '') ?? '';
  const name = part.recognition.format.isGeneric
    ? part.name.replace(/^\W+/, '').replace(/[ /]/, '//')
    : part.name;
  return { ...part, stated: structuredClone(collector(line).stated ?? statedBySource(name)) };
}

/** Names the sources that are a program on a host. A host's only log, or its only server log, has its name. */
function withPlaces(parts: readonly LogPart[]): LogPart[] {
  const byHost = Map.groupBy(parts, ({ name }) => splitSource(name).host);
  return parts.map((part) => {
    const { host, program } = splitSource(part.name);
    if (program === '') return part;
    const ofHost = byHost.get(host) ?? [];
    const main = only(ofHost) ?? only(ofHost.filter(({ recognition }) => recognition.dialect.catalogue));
    if (part === main) return { ...part, name: host || program };
    const name = host === '' ? program : `${host}/${program}`;
    return {
      ...part,
      name,
      path: /\.(?:log|out)\b/.test(program) ? name : `${name}/${program.split('/').at(-1)}.log`,
    };
  });
}

/** With more sources than this, only ZooKeeper's clients are logs of their own. */
const MAX_OTHER_SOURCES = { syslog: 8, other: 64 };

/**
 * Finds the logs of sources in other formats, such as a broker or an application next to the servers. The last log
 * has all remaining lines. In a syslog, that is the host's log.
 */
function otherSources(
  { name, lines }: FileHead,
  { parts = [], collector, format }: Pick<Recognised, 'parts' | 'collector' | 'format'>,
  candidates: readonly LogFormat[],
): LogPart[] {
  if (!collector || format.isGeneric) return [];
  const others = [...candidates.filter((other) => other !== format && !other.isBinary), genericLog];
  // A logger's own JSON is a layout.
  const wrapper = outerWrapperOf(lines) ?? (lines[0]?.startsWith('{') ? undefined : collector);
  const recognise = (own: readonly string[], among = others, unwrap?: LogCollector): Recognised | undefined =>
    among.map((candidate) => candidate.recognise({ name, lines: own, collector: unwrap })).find(isRecognised);
  const unclaimed = lines.filter(isInNone(parts));
  const isSyslog = unclaimed.some(readSyslogLine);
  const all = [...Map.groupBy(unclaimed, (line) => collector(line).source)].filter(
    ([source, own]) => source !== '' && (!isSyslog || own.some(hasOwnHeader)),
  );
  const areTooMany = all.length > MAX_OTHER_SOURCES[isSyslog ? 'syslog' : 'other'];
  const sources = areTooMany ? all.filter(([, own]) => own.some(isOfClient)) : all;
  const programs = sources.slice(0, MAX_OTHER_SOURCES.other).flatMap(([source, own]): LogPart[] => {
    const found = recognise(own, others, wrapper);
    if (!found) return [];
    return [{ ...createPart(source, found, sourceFilter(collector, source, lines)), isFromOwnServer: true }];
  });
  const rest = unclaimed.filter(isInNone(programs));
  // A single line is no log by itself, but has its date where the other lines do.
  const detected = recognise(rest, isSyslog ? [genericLog] : others) ?? recognise(lines, [genericLog]);
  if (!detected || !rest.some((line) => startsRecord(detected.dialect.headerFinder(), line))) return programs;
  const remainder = createPart(genericLog.id, detected, isInNone([...parts, ...programs]));
  return [...programs, isSyslog ? remainder : { ...remainder, isFromOwnServer: true }];
}

const isInNone =
  (parts: readonly LogPart[]) =>
  (line: string): boolean =>
    !parts.some(({ isOwn }) => isOwn(line));

/** Whether a syslog line is from a program that writes a log of its own, unlike systemd, cron or the kernel. */
function hasOwnHeader(line: string): boolean {
  const { tag = '', text = '' } = readSyslogLine(line) ?? {};
  const start = text.slice(0, 40);
  return !isHostProgram(tag) && (dateStart(start) === 0 || LEVEL.test(start) || gcTextStart(text) === 0);
}

/** Splits one source into its logs. A server and its JVM may both write to the collected output. */
function partsOfSource(head: FileHead, part: LogPart, candidates: readonly LogFormat[]): readonly LogPart[] {
  const partHead = { name: head.name, collector: head.collector, lines: head.lines.filter(part.isOwn) };
  const innerParts = partsIn(partHead, part.recognition, candidates);
  if (innerParts.length === 0) return [part];
  return innerParts.map(({ name, recognition, isOwn }): LogPart => {
    const isMain = recognition.format === part.recognition.format;
    const logPart = createPart(isMain ? part.name : `${part.name}/${name}`, recognition, part.isOwn);
    return { ...part, ...logPart, isOwn: (line) => part.isOwn(line) && isOwn(line) };
  });
}

/** Whether a record begins on a line. */
function startsRecord(finder: HeaderFinder, line: string): boolean {
  const bytes = Buffer.from(line);
  return !Number.isNaN(finder.stampAt(bytes, 0, bytes.length));
}

/**
 * Lets an uptime-only log take wall-clock times from the other logs that its process wrote to the same file.
 */
function withAnchorsFrom(dialect: Dialect, others: readonly Dialect[]): Dialect {
  const withWallClock = others.filter(({ timeBase }) => timeBase === 'local' || timeBase === 'utc');
  if (dialect.timeBase !== 'uptime' || withWallClock.length === 0) return dialect;
  const finders = withWallClock.map((other) => ({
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

/** Matches lines that may start a record: they begin with a digit or a bracket. */
const MAY_START_RECORD = /^[[\d]/;
