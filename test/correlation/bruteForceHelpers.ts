import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { correlateLogs } from '../../server/src/correlation/correlateLogs.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { discover } from '../../server/src/files/discover.ts';
import type { Correlation, LogHits } from '../../server/src/protocol/correlation.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { pathsUnder } from '../support/platform.ts';
import { scopeOf } from '../support/workspace.ts';

/** One log read naively: the instant of every line that begins with a date. */
interface NaiveLog {
  readonly path: string;
  readonly instants: readonly number[];
  /** The 0-based line of each instant. */
  readonly lines: readonly number[];
  readonly isZookeeper: boolean;
}

/** `offset` is the UTC offset of the ZooKeeper log, in hours. GC logs include their own. */
function readNaively(path: string, offset: number): NaiveLog {
  const isZookeeper = /zookeeper\.log/.test(path);
  const date = isZookeeper
    ? /^(\d{4})-(\d\d)-(\d\d)[ T](\d\d):(\d\d):(\d\d)[,.](\d{3})(?= (?:\[myid:| ?- [A-Z]))/
    : /^\[?(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)\.(\d{3})([+-]\d{4})/;
  const instants: number[] = [];
  const lines: number[] = [];
  readFileSync(path, 'latin1')
    .split('\n')
    .forEach((line, number) => {
      const match = date.exec(line);
      if (!match) return;
      const [year, month, day, hour, minute, second, ms] = match.slice(1, 8).map(Number);
      const offsetMinutes = match[8] === undefined ? offset * 60 : 60 * Number(match[8].slice(0, 3));
      instants.push(Date.UTC(year!, month! - 1, day, hour, minute, second, ms) - offsetMinutes * 60_000);
      lines.push(number);
    });
  return { path, instants, lines, isZookeeper };
}

/** Returns `count` lines, spread evenly over a log, to start correlations from (pivots). */
function samplePivots(log: NaiveLog, count: number): { line: number; instant: number }[] {
  return Array.from({ length: count }, (_, i) => {
    const at = Math.floor((i * (log.lines.length - 1)) / (count - 1));
    return { line: log.lines[at]!, instant: log.instants[at]! };
  });
}

const WINDOW_MS = 5000;

/** Checks a log's nearest record, and its explanation, against a naive reading. */
function checkAgainst(log: NaiveLog, pivot: number, answer: LogHits): void {
  if (log.instants.length === 0) {
    // This log has no dates. The answer must say how they were estimated, and never claim an exact match.
    assert.match(answer.explanation, /dated from .*, ± /);
    assert.notEqual(answer.landing, 'exact');
    return;
  }
  const deltas = log.instants.map((instant) => instant - pivot);
  const past = deltas.filter((delta) => delta <= 0).reduce((a, b) => Math.max(a, b), -Infinity);
  const future = deltas.filter((delta) => delta > 0).reduce((a, b) => Math.min(a, b), Infinity);
  const min = Math.min(-past, future);
  assert.ok(answer.nearest);
  assert.ok(
    Math.abs(Math.abs(answer.nearest.deltaMs) - min) <= 0.001,
    `${answer.nearest.deltaMs} ms away, not ${min}`,
  );
  if (!answer.explanation.includes('falls within a pause')) {
    assert.equal(answer.landing, expectedLanding(past, future));
    assert.equal(answer.explanation.split(/[,:;(]/)[0]!.trim(), expectedExplanation(past, future));
  }
  if (!log.isZookeeper) return;
  const inWindow = log.lines.filter((_, i) => Math.abs(deltas[i]!) <= WINDOW_MS);
  assert.equal(answer.hits.length + answer.more, inWindow.length, 'all records in the window are counted');
  const hitLines = answer.hits.map((hit) => hit.line!);
  if (answer.more === 0)
    assert.deepEqual(
      [...hitLines].sort((a, b) => a - b),
      inWindow,
    );
  assert.ok(
    answer.hits.every((hit, i) => i === 0 || answer.hits[i - 1]!.deltaMs <= hit.deltaMs),
    'in time order',
  );
  if (min <= WINDOW_MS) {
    const { line } = answer.nearest;
    assert.ok(hitLines.includes(line!), 'the nearest is among the hits');
  }
}

/** `past` (≤ 0) and `future` (> 0) are the ms from the pivot to the nearest record on each side. */
function expectedLanding(past: number, future: number): string {
  if (past === 0) return 'exact';
  if (future === Infinity) return -past > WINDOW_MS ? 'ends-before' : 'before';
  if (past === -Infinity) return future > WINDOW_MS ? 'starts-after' : 'after';
  if (-past > WINDOW_MS && future > WINDOW_MS) return 'silent';
  return -past <= future ? 'before' : 'after';
}

function expectedExplanation(past: number, future: number): string {
  switch (expectedLanding(past, future)) {
    case 'exact':
      return 'same millisecond';
    case 'ends-before':
      return `ends ${formatSpan(-past)} earlier`;
    case 'starts-after':
      return `starts ${formatSpan(future)} later`;
    case 'silent':
      return `nothing logged from ${formatSpan(-past)} before to ${formatSpan(future)} after`;
    case 'before':
      return `${formatSpan(-past)} before`;
    default:
      return `${formatSpan(future)} after`;
  }
}

/** Formats a span. It repeats the product's logic so that the test is independent of it. */
function formatSpan(ms: number): string {
  if (ms < 99.5) return `${ms} ms`;
  if (ms < 9999.5) return `${ms / 1000} s`;
  if (ms < 59_950) return `${Number((ms / 1000).toFixed(1))} s`;
  const seconds = Math.round(ms / 1000);
  const [days, hours] = [Math.floor(seconds / 86_400), Math.floor((seconds % 86_400) / 3600)];
  const [minutes, rest] = [Math.floor((seconds % 3600) / 60), seconds % 60];
  const parts =
    days > 0
      ? [days, 'd', hours, 'h']
      : hours > 0
        ? [hours, 'h', minutes, 'min']
        : [minutes, 'min', rest, 's'];
  return (parts[2] === 0 ? parts.slice(0, 2) : parts).join(' ');
}

const logsUnder = (folder: string): string[] =>
  pathsUnder(folder)
    .filter((name) => /(?:^|\/)(?:zookeeper\.log|gc\.log)[^/]*$/.test(name))
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile())
    .sort();

/** Sets the window explicitly, because by default it extends further back from a line about a timeout. */
const FIXED_WINDOW = { windowMs: DEFAULT_SETTINGS.windowMs };

/**
 * Correlates around `count` lines of the log called `pivot`, and compares every answer with a naive reading.
 */
export async function checkFolder(
  folder: string,
  pivot: string,
  count: number,
  offsetOf: (path: string) => number,
): Promise<void> {
  const naiveLogs = logsUnder(folder).map((path) => readNaively(path, offsetOf(path)));
  const { logs, unusable } = await new LogCatalogue().findAll((await discover(folder)).uris);
  assert.equal(unusable.filter(({ problem }) => problem === 'unreadable').length, 0);
  const pivotLog = naiveLogs.find(({ path }) => path === join(folder, pivot))!;
  const log = logs.find(({ path }) => path === pivotLog.path)!;
  const scope = scopeOf(logs);
  for (const { line, instant } of samplePivots(pivotLog, count)) {
    const answer: Correlation = await correlateLogs({ log, line }, scope, FIXED_WINDOW);
    assert.equal(answer.pivot.instant, instant, `pivot at line ${line + 1}`);
    const answers = new Map(answer.logs.map((log) => [fileURLToPath(log.uri), log]));
    for (const other of naiveLogs) {
      if (other === pivotLog) continue;
      const logAnswer = answers.get(other.path);
      assert.ok(logAnswer, `${other.path} is named`);
      try {
        checkAgainst(other, instant, logAnswer);
      } catch (error) {
        const where = `${relative(folder, other.path)} around ${pivot}:${line + 1}`;
        throw new Error(`${where}: ${(error as Error).message}`, { cause: error });
      }
    }
    const paused = answer.overlappingPauses?.map(({ uri }) => uri) ?? [];
    assert.deepEqual(
      answer.logs.slice(0, paused.length).map(({ uri }) => uri),
      paused,
      'pauses over a reported duration first',
    );
    const distances = answer.logs
      .slice(paused.length)
      .map(({ nearest }) => Math.abs(nearest?.deltaMs ?? Infinity));
    assert.deepEqual(
      distances,
      [...distances].sort((a, b) => (a === b ? 0 : a - b)),
      'nearest first',
    );
    assert.ok(
      !answers.has(fileURLToPath(pathToFileURL(pivotLog.path))),
      'the pivot’s own log does not answer',
    );
  }
}
