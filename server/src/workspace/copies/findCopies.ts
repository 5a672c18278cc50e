import { basename, dirname } from 'node:path';
import { isFromOtherProgram, type LogFile } from '../../files/logFile.ts';
import { withoutCopyMark } from '../../grouping/hostWords.ts';
import { cached, cachedByArguments, cachedByKey } from '../../log/cached.ts';
import { takeWithin } from '../../log/runningTotals.ts';
import { Yielder } from '../../reading/yielder.ts';
import { withinDecompressionLimit } from '../nodes/ensemble.ts';
import type { Settings } from '../settings.ts';
import type { ContextOf } from '../snapshotContext.ts';
import { type Candidate, findCandidates, mayBePeers, mayRepeat, reachOf } from './candidates.ts';
import { compareLogs, type Comparison, isSmall, linesOf, MANY_LINES, propertiesOf } from './compareLogs.ts';
import { type Copies, type Copy, without } from './distinctLogs.ts';
import { LogLines } from './logLines.ts';
import { type Probe, probeAt } from './samples.ts';
import { createHostTest } from './serverFolders.ts';

/** The part of a snapshot that copies are found from. One of several ensembles shares those of its parent. */
interface Files {
  readonly logs: readonly LogFile[];
  readonly otherLogs: readonly LogFile[];
  readonly settings: Settings;
  readonly context: ContextOf<Files>;
}

/** How much is extracted just to compare it, the smallest logs first. */
const MAX_EXTRACTED_BYTES = 32 << 20;
const PROBED_BLOCK_BYTES = 4 << 10;
/** How many lines from all over a small copy are looked for, to find its other originals. */
const MAX_PROBES = 64;
const MANY_COPIES = 100;
/** An overlap of fewer lines may be chance. */
const MIN_OVERLAP_LINES = 3;
/** After this many missing records, a log is not contained in another. */
const MAX_MISSING = 200;
/** A log is no copy if it shares lines only by chance with this many of its likeliest originals. */
const MAX_CHANCE_LINKS = 100;
const LOG_NAME = /\.(?:log|out)\b/;

/**
 * Finds the text logs that repeat records of others. Only logs that share a line at one of their ends are read
 * beyond a few blocks. Never rejects.
 */
export function findCopies(files: Files): Promise<Copies> {
  const { logs, otherLogs, settings } = files.context.partOf?.parent ?? files;
  const candidates = [
    ...withinDecompressionLimit(logs, files.context.limits?.maxDecompressedBytes),
    ...withoutSingleReports(otherLogs),
  ]
    .filter(({ decoded, quoted, dialect }) => !decoded && !quoted && dialect.timeBase !== 'none')
    .sort((a, b) => a.size - b.size);
  const readsAll = files.context.limits?.readAll === true;
  // To find the clients, their logs may be extracted anyway.
  const toExtract = candidates.filter(
    ({ compressed, dialect }) => compressed?.isUnpacked() === false && !(readsAll && dialect.clients),
  );
  const affordable = takeWithin(toExtract, MAX_EXTRACTED_BYTES, ({ size }) => size);
  const tooLarge = new Set(toExtract.slice(affordable.length));
  const comparable = candidates.filter((log) => !tooLarge.has(log));
  return decide(comparable.length > 1 ? comparable : [], settings);
}

/** Leaves out the daily reports that are the only one of their host and day, since reading them is costly. */
function withoutSingleReports(logs: readonly LogFile[]): LogFile[] {
  const keyOf = ({ dialect, stated }: LogFile): string => `${stated?.host} ${dialect.day?.from}`;
  const byDay = Map.groupBy(logs, keyOf);
  return logs.filter((log) => !log.dialect.day || byDay.get(keyOf(log))?.length !== 1);
}

const decide = cachedByArguments(async (logs: readonly LogFile[], settings: Settings): Promise<Copies> => {
  const links = await findLinks(await findCandidates(logs, settings));
  const folders = Map.groupBy(logs, ({ uri }) => dirname(uri));
  const merits = cached((candidate: Candidate): number[] => {
    const { uri, path = '', compressed, isOwn } = candidate.log;
    return [
      Number(!isOwn),
      Number(/\.log/.test(basename(path))),
      -(links.get(candidate)?.size ?? 0),
      Number(!compressed),
      Number(withoutCopyMark(path) === path),
      folders.get(dirname(uri))?.length ?? 0,
      -basename(uri).length,
    ];
  });
  /** Among equal files, the original is the one whose place says most about it. */
  const byMerit = (a: Candidate, b: Candidate): number =>
    rankOf(b) - rankOf(a) ||
    (merits(b)
      .map((merit, at) => merit - (merits(a)[at] ?? 0))
      .find(Boolean) ??
      (a.log.uri < b.log.uri ? -1 : 1));
  const copies = new Map<string, Copy>();
  const kept = new Set([...links.keys()].sort(byMerit));
  const sourcesOf = (log: Candidate): Candidate[] =>
    [...(links.get(log) ?? [])].filter((other) => kept.has(other) && mayRepeat(log, other)).sort(byMerit);
  for (const log of [...kept].reverse()) {
    const copy = await asSubset(
      log,
      sourcesOf(log).filter((other) => rankOf(other) >= rankOf(log)),
    );
    if (copy && kept.delete(log)) copies.set(log.log.uri, copy);
  }
  const earlier = new Set<Candidate>();
  for (const log of [...kept].sort((a, b) => rankOf(b) - rankOf(a) || b.bytes.to - a.bytes.to)) {
    const copy = await asOverlap(
      log,
      sourcesOf(log).filter((other) => earlier.has(other)),
    );
    if (copy) copies.set(log.log.uri, copy);
    earlier.add(log);
  }
  return withFinalSources(copies);
});

/** Replaces the sources that turned out to add nothing themselves. */
function withFinalSources(copies: Copies): Copies {
  const sourcesOf: (copy: Copy) => string[] = cached(({ sources }: Copy) => [
    ...new Set(
      sources.flatMap((uri) => {
        const copy = copies.get(uri);
        return copy?.remainder.length === 0 ? sourcesOf(copy) : uri;
      }),
    ),
  ]);
  const originalOf: (copy: Copy) => string = cached((copy: Copy) => {
    const [first = copy.original] = sourcesOf(copy);
    const next = copy.remainder.length > 0 && copies.get(first);
    return next ? originalOf(next) : first;
  });
  return new Map(
    [...copies].map(([uri, copy]) => [
      uri,
      { ...copy, original: originalOf(copy), sources: sourcesOf(copy) },
    ]),
  );
}

/** A log never gives way to one of a lower rank. So a program's own file stays, and the syslog adds the rest. */
const rankOf = ({ log, assignedTo, isWrapped, place }: Candidate): number =>
  [
    !isFromOtherProgram(log),
    assignedTo !== undefined,
    !isWrapped,
    place !== '' && !log.hasBlankedLines,
  ].reduce((rank, holds) => 2 * rank + Number(holds), 0);

/** Links the logs that have a line in common, unless they belong to different hosts. */
async function findLinks(candidates: readonly Candidate[]): Promise<Map<Candidate, Set<Candidate>>> {
  const links = new Map<Candidate, Set<Candidate>>();
  const link = (a: Candidate, b: Candidate): unknown => links.set(a, (links.get(a) ?? new Set()).add(b));
  const areOfDifferentHosts = createHostTest(candidates);
  const yielder = new Yielder();
  const search = async (probesOf: (log: Candidate) => Promise<readonly Probe[]>): Promise<void> => {
    for (const target of candidates) {
      const lines = probedLines(target);
      for (const log of target.neighbours) {
        if (links.get(log)?.has(target) || !(await hasAny(target, lines, log, await probesOf(log)))) continue;
        if (await areOfDifferentHosts(log, target)) continue;
        link(log, target);
        link(target, log);
      }
      await yielder.yieldIfDue();
    }
  };
  await search(({ probes }) => Promise.resolve(probes));
  // Saved output of grep may come from many files. Among many copies, only its name suggests that.
  const mayBeSaved = (log: Candidate): boolean =>
    links.has(log) && (links.size < MANY_COPIES || !LOG_NAME.test(basename(log.log.uri)));
  await search(
    cached(async (log) => (mayBeSaved(log) && isSmall(log) ? spreadProbes(log).catch(() => []) : [])),
  );
  return links;
}

/** A small syslog is searched whole, because its programs' times need not be in order. */
const probedLines = (log: Candidate): LogLines =>
  log.isSyslog && log.bytes.to < 256 << 10 ? linesOf(log) : new LogLines(log, PROBED_BLOCK_BYTES);

async function hasAny(
  target: Candidate,
  lines: LogLines,
  log: Candidate,
  probes: readonly Probe[],
): Promise<boolean> {
  const { from, to } = reachOf(target);
  const whole =
    lines.count === 1 && probes.length > 0 ? await lines.block(0).catch(() => undefined) : undefined;
  const properties = propertiesOf(log, target);
  for (const probe of probes) {
    if (!log.log.dialect.isYearless && (probe.at < from || probe.at > to)) continue;
    if (target.probes.some(({ key }) => key === probe.key)) return true;
    for (const property of properties) {
      const found = whole
        ? whole.indexOf(probe[property], property)
        : await lines.find(probe.at, probe[property], property).catch(() => undefined);
      if (found !== undefined) return true;
    }
  }
  return false;
}

async function spreadProbes(candidate: Candidate): Promise<Probe[]> {
  const block = await linesOf(candidate).block(0);
  const step = Math.ceil(block.lines.length / MAX_PROBES);
  const probes: Probe[] = [];
  for (let index = 0; index < block.lines.length;) {
    const probe = probeAt(candidate.log, block, index);
    if (probe) probes.push(probe);
    index += probe ? step : 1;
  }
  return structuredClone(probes);
}

const comparisons = cachedByKey<Comparison>();

/** Compares two logs once for each state of their files. Only `isWhole` reads on if a large log differs. */
async function compare(log: Candidate, other: Candidate, isWhole = false): Promise<Comparison> {
  const run = (limit?: number): Promise<Comparison> =>
    comparisons(log.log, `${other.log.uri} ${other.log.fingerprint} ${limit}`, () =>
      compareLogs(log, other, limit),
    ).catch(() => ({ repeated: [], sharedLines: 0, hasMyid: false, isContained: false }));
  const quick = await run(MAX_MISSING);
  return isWhole && !quick.isContained && !isSmall(log) ? run() : quick;
}

/** Whether the shared lines are too many for chance. Servers log many events in the same millisecond. */
function isEnough(
  { sharedLines, hasMyid }: Comparison,
  log: Candidate,
  other: Candidate,
  least: number,
): boolean {
  if (mayBePeers(log, other)) return sharedLines >= (hasMyid ? 2 : MANY_LINES);
  return sharedLines >= (hasMyid ? 1 : least);
}

/** Describes a log as a copy, if all its records are in the others. */
async function asSubset(log: Candidate, others: readonly Candidate[]): Promise<Copy | undefined> {
  // A collector's prefix may make a copy larger, but not by this much.
  if (!isSmall(log) && log.bytes.to > 5 * others.reduce((sum, { bytes }) => sum + bytes.to, 0))
    return undefined;
  const copy = await subtract(log, others, async (other) => {
    const comparison = await compare(log, other);
    return isEnough(comparison, log, other, 1) ? comparison : undefined;
  });
  return copy?.remainder.length === 0 ? copy : undefined;
}

/** Finds what a log adds to those that the same process wrote. Undefined if there are none. */
const asOverlap = (log: Candidate, others: readonly Candidate[]): Promise<Copy | undefined> =>
  subtract(log, others, async (other) =>
    (await isSameWriter(log, other)) ? compare(log, other, true) : undefined,
  );

/** Whether one of two logs has the other's lines wherever they overlap. A short overlap must be equal in both. */
async function isSameWriter(log: Candidate, other: Candidate): Promise<boolean> {
  // All JVMs log the same in their first milliseconds.
  if (log.log.dialect.timeBase === 'uptime') return false;
  const forward = await compare(log, other);
  const isLong = forward.sharedLines >= MANY_LINES;
  if (isLong && forward.isContained) return true;
  // Two searches of one log each have lines that the other lacks.
  const uri = log.log.uri;
  const otherUri = other.log.uri;
  const isSaved =
    dirname(uri) === dirname(otherUri) && ![uri, otherUri].every((each) => LOG_NAME.test(basename(each)));
  if (isSaved && forward.hasMyid && log.myid === other.myid) return true;
  const back = await compare(other, log);
  return (
    back.isContained &&
    (back.sharedLines >= MANY_LINES || (forward.isContained && isEnough(back, log, other, MIN_OVERLAP_LINES)))
  );
}

async function subtract(
  log: Candidate,
  others: readonly Candidate[],
  compareWith: (other: Candidate) => Promise<Comparison | undefined>,
): Promise<Copy | undefined> {
  let remainder = [log.bytes];
  const shares: { readonly uri: string; readonly bytes: number }[] = [];
  for (const [index, other] of others.entries()) {
    if (index >= MAX_CHANCE_LINKS && shares.length === 0) break;
    const comparison = remainder.length > 0 ? await compareWith(other) : undefined;
    if (!comparison) continue;
    remainder = without(remainder, comparison.repeated);
    shares.push({
      uri: other.log.uri,
      bytes: comparison.repeated.reduce((sum, { from, to }) => sum + to - from, 0),
    });
  }
  const sources = shares.sort((a, b) => b.bytes - a.bytes).map(({ uri }) => uri);
  const [original] = sources;
  return original === undefined
    ? undefined
    : { original, sources, remainder: remainder.flatMap(({ from, to }) => [from, to]) };
}
