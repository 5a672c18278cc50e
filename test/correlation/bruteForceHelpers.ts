import assert from 'node:assert/strict';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { correlateLogs } from '../../server/src/correlation/correlateLogs.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { discover } from '../../server/src/files/discover.ts';
import type { Correlation, LogHits } from '../../server/src/protocol/correlation.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { scopeOf } from '../support/workspace.ts';

/** One log read naively: the instant of every line that begins with a date. */
interface PlainLog {
  readonly path: string;
  readonly instants: readonly number[];
  /** The 0-based line of each instant. */
  readonly lines: readonly number[];
  readonly isZookeeper: boolean;
}

/** `offset` is the UTC offset of the ZooKeeper log, in hours. GC logs include their own. */
function readPlainly(path: string, offset: number): PlainLog {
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
      const written = match[8] === undefined ? offset * 60 : 60 * Number(match[8].slice(0, 3));
      instants.push(Date.UTC(year!, month! - 1, day, hour, minute, second, ms) - written * 60_000);
      lines.push(number);
    });
  return { path, instants, lines, isZookeeper };
}

/** The lines of a log that may be pivots, `count` of them spread evenly over it. */
function pivots(log: PlainLog, count: number): { line: number; instant: number }[] {
  return Array.from({ length: count }, (_, i) => {
    const at = Math.floor((i * (log.lines.length - 1)) / (count - 1));
    return { line: log.lines[at]!, instant: log.instants[at]! };
  });
}

const WINDOW = 5000;

/** Checks a log's nearest record, and its explanation, against a naive reading. */
function checkAgainst(log: PlainLog, pivot: number, answer: LogHits): void {
  if (log.instants.length === 0) {
    // This log has no dates. The answer says how it was dated, and never lands on the same millisecond.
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
    assert.equal(answer.landing, landingOf(past, future));
    assert.equal(answer.explanation.split(/[,:;(]/)[0]!.trim(), wordsOf(past, future));
  }
  if (!log.isZookeeper) return;
  const inWindow = log.lines.filter((_, i) => Math.abs(deltas[i]!) <= WINDOW);
  assert.equal(answer.hits.length + answer.more, inWindow.length, 'all records in the window are counted');
  const found = answer.hits.map((hit) => hit.line!);
  if (answer.more === 0)
    assert.deepEqual(
      [...found].sort((a, b) => a - b),
      inWindow,
    );
  assert.ok(
    answer.hits.every((hit, i) => i === 0 || answer.hits[i - 1]!.deltaMs <= hit.deltaMs),
    'in time order',
  );
  if (min <= WINDOW) {
    const { line } = answer.nearest;
    assert.ok(found.includes(line!), 'the nearest is among the hits');
  }
}

function landingOf(past: number, future: number): string {
  if (past === 0) return 'exact';
  if (future === Infinity) return -past > WINDOW ? 'ends-before' : 'before';
  if (past === -Infinity) return future > WINDOW ? 'starts-after' : 'after';
  if (-past > WINDOW && future > WINDOW) return 'silent';
  return -past <= future ? 'before' : 'after';
}

function wordsOf(past: number, future: number): string {
  switch (landingOf(past, future)) {
    case 'exact':
      return 'same millisecond';
    case 'ends-before':
      return `ends ${span(-past)} earlier`;
    case 'starts-after':
      return `starts ${span(future)} later`;
    case 'silent':
      return `nothing logged for ${span(future - past)}`;
    case 'before':
      return `${span(-past)} before`;
    default:
      return `${span(future)} after`;
  }
}

/** Formats a span. It repeats the product's logic so that the test is independent of it. */
function span(ms: number): string {
  if (ms < 99.5) return `${ms} ms`;
  if (ms < 9999.5) return `${ms / 1000} s`;
  if (ms < 59_950) return `${Math.round(ms / 100) / 10} s`;
  const seconds = Math.round(ms / 1000);
  const [days, hours] = [Math.floor(seconds / 86_400), Math.floor((seconds % 86_400) / 3600)];
  const [minutes, rest] = [Math.floor((seconds % 3600) / 60), seconds % 60];
  const actual =
    days > 0
      ? [days, 'd', hours, 'h']
      : hours > 0
        ? [hours, 'h', minutes, 'min']
        : [minutes, 'min', rest, 's'];
  return (actual[2] === 0 ? actual.slice(0, 2) : actual).join(' ');
}

const logsUnder = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?:^|\/)(?:zookeeper\.log|gc\.log)[^/]*$/.test(name))
    .map((name) => join(folder, name))
    .filter((path) => statSync(path).isFile())
    .sort();

/** An explicit width, since the default window of a timeout reaches further back. */
const HALF = { windowMs: DEFAULT_SETTINGS.windowMs };

/**
 * Correlates around `count` lines of the log called `pivot`, and compares every answer with a naive reading.
 */
export async function checkFolder(
  folder: string,
  pivot: string,
  count: number,
  offsetOf: (path: string) => number,
): Promise<void> {
  const plain = logsUnder(folder).map((path) => readPlainly(path, offsetOf(path)));
  const { logs, unusable } = await new LogCatalogue().findAll((await discover(folder)).uris);
  assert.equal(unusable.filter(({ problem }) => problem === 'unreadable').length, 0);
  const pivotLog = plain.find(({ path }) => path === join(folder, pivot))!;
  const log = logs.find(({ path }) => path === pivotLog.path)!;
  const scope = scopeOf(logs);
  for (const { line, instant } of pivots(pivotLog, count)) {
    const answer: Correlation = await correlateLogs({ log, line }, scope, HALF);
    assert.equal(answer.pivot.instant, instant, `pivot at line ${line + 1}`);
    const answers = new Map(answer.logs.map((log) => [fileURLToPath(log.uri), log]));
    for (const other of plain) {
      if (other === pivotLog) continue;
      const logAnswer = answers.get(other.path);
      assert.ok(logAnswer, `${other.path} is named`);
      try {
        checkAgainst(other, instant, logAnswer);
      } catch (error) {
        const place = `${relative(folder, other.path)} around ${pivot}:${line + 1}`;
        throw new Error(`${place}: ${(error as Error).message}`, { cause: error });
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
