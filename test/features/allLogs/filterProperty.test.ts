import assert from 'node:assert/strict';
import { it } from 'node:test';
import * as fc from 'fast-check';
import { messageTemplate } from '../../../server/src/facts/routine/template.ts';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { type MergedRecord, mergedRecords } from '../../../server/src/features/allLogs/mergedRecords.ts';
import { withFilter } from '../../../server/src/features/allLogs/recordFilter.ts';
import { rowText } from '../../../server/src/features/allLogs/rowText.ts';
import { mergeSources } from '../../../server/src/features/allLogs/sources.ts';
import { TextMatcher } from '../../../server/src/files/textMatcher.ts';
import { incidents } from '../../../server/src/findings/list/incidents.ts';
import type { LineLocation } from '../../../server/src/protocol/incidents.ts';
import { FILTER_LEVELS, type LogFilter, type TextPattern } from '../../../server/src/protocol/merged.ts';
import { serverLog } from '../../support/diagnosis.ts';
import { gcLog, tcpmonLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { syslog, timeAt } from '../../support/recurringDropouts.ts';
import { snapshotIn } from './support.ts';

const ROUTINE_HIDDEN: LogFilter = { hidesRoutine: true };
const SECONDS = [...Array(1_500).keys()];
const START = Date.parse('2026-03-02T10:00:00Z');
/** Small limits, so that every answer takes several steps and has to be continued. */
const LIMITS = { rows: 300, wholeBlocks: 0, firstRows: 20, moreRows: 200, parsed: 1_500, stepBlocks: 1 };

function messageAt(second: number): string {
  if (second % 701 === 5)
    return 'ERROR Tool: Gave up (é)\njava.io.IOException: Disk gone\n\tat Deep.frame(Deep.java:1)';
  if (second % 97 === 0) return `WARN Tool: Queue has ${second} items`;
  if (second % 89 === 0) return 'DEBUG Tool: no ERROR here';
  return `INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:${second}`;
}

/** Logs of several blocks each, with ties, records out of order, CRLF and other formats. */
const FILES = {
  'zk-1/zookeeper.log': serverLog(1, ...SECONDS.map((second) => `${timeAt(second)} ${messageAt(second)}`)),
  'zk-2/zookeeper.log': serverLog(
    2,
    ...SECONDS.map((second) => `${timeAt(second ^ 1)} ${messageAt(second + 300)}`),
  ).replaceAll('\n', '\r\n'),
  'zk-1/messages': syslog(
    SECONDS.map((second) => [
      second,
      second === 900 ? 'kernel: Disk gone' : `sshd[${second}]: login of the user nagios`,
    ]),
  ),
  'zk-2/gc.log': SECONDS.slice(0, 400)
    .map((second) => gcLog(`2026-03-02T${timeAt(3 * second)}.000+0000`))
    .join(''),
  'zk-2/tcpmon.txt': SECONDS.slice(0, 300)
    .map((second) => tcpmonLine(START / 1000 + second).replace('Total=1', `Total=${second >> 4}`))
    .join(''),
};

const PATTERNS: TextPattern[] = [
  ...[
    'Disk gone',
    'Deep.frame(',
    'é',
    'ERROR',
    ':14',
    'Pause Young',
    'Total=17',
    'Young GC',
    'gone (IO',
    'nowhere',
  ].map((text) => ({
    text,
  })),
  { text: 'disk GONE', ignoresCase: true },
  ...[
    'Queue|kernel',
    'Queues? has',
    '^Queue',
    '^(Queue|Gave)',
    '[|xD]isk g+one',
    '(?:Queue)?up',
    String.raw`^\tat`,
    String.raw`\d{3} items$`,
  ].map((text) => ({ text, isRegExp: true })),
];

const matches = ({ text, isRegExp, ignoresCase }: TextPattern, line: string): boolean =>
  isRegExp
    ? new RegExp(text).test(line)
    : ignoresCase
      ? line.toLowerCase().includes(text.toLowerCase())
      : line.includes(text);

function isKept(
  { record, lines, source }: MergedRecord,
  filter: LogFilter,
  evidence: readonly LineLocation[],
): boolean {
  const allows = <Item>(items: Item[] | undefined, test: (item: Item) => boolean): boolean =>
    !items?.length || items.some(test);
  const isFound = (pattern: TextPattern): boolean =>
    [...lines, rowText(source, { record, lines })].some((line) => matches(pattern, line));
  const isEvidence = evidence.some(({ uri, line }) => uri === source.log.uri && line === record.line);
  const isRoutine = !isEvidence && (/ruok|login|DEBUG|Pause Young/.test(lines[0] ?? '') || record.detail);
  return (
    !(filter.hidesRoutine && isRoutine) &&
    FILTER_LEVELS.indexOf(record.level ?? 'INFO') >= FILTER_LEVELS.indexOf(filter.level ?? 'TRACE') &&
    allows(filter.servers, (myid) => source.log.uri.includes(`/zk-${myid}/`)) &&
    allows(filter.logs, (uri) => uri === source.log.uri) &&
    allows(filter.grep, isFound) &&
    allows(filter.like, (template) => template === messageTemplate(record)) &&
    !filter.notServers?.some((myid) => source.log.uri.includes(`/zk-${myid}/`)) &&
    !filter.notLogs?.includes(source.log.uri) &&
    !filter.hide?.some(isFound) &&
    !filter.unlike?.includes(messageTemplate(record))
  );
}

it('each filter gives exactly what filtering the full merge gives, from any starting point', async () => {
  const snapshot = await snapshotIn(new LogFolder(FILES));
  const { sources } = await mergeSources(snapshot, {});
  const stream = (options: LogFilter): Promise<MergedRecord[]> =>
    withFilter(options, sources, snapshot, async (filter) => {
      const records: MergedRecord[] = [];
      const span = { from: -Infinity, to: Infinity };
      for await (const batch of mergedRecords(sources, span, filter, { onUnreadable: () => assert.fail() }))
        records.push(...batch);
      return records;
    });
  const full = await stream({});
  const found = await incidents(snapshot);
  const evidence = [...found.incidents, ...found.problems].flatMap(({ lines }) => lines);
  assert.ok(
    full.some((record) => isKept(record, ROUTINE_HIDDEN, evidence) !== isKept(record, ROUTINE_HIDDEN, [])),
  );
  assert.equal(full.length, 5_200);
  const placesOf = (records: MergedRecord[]): string =>
    records.map(({ source, record }) => `${sources.indexOf(source)}:${record.line}`).join();
  const some = <Item>(items: Item[]): fc.Arbitrary<Item[]> =>
    fc.subarray(items, { minLength: 1, maxLength: 2 });
  const templates = some([...new Set(full.map(({ record }) => messageTemplate(record)))]);
  const condition = fc.oneof(
    fc.constant({ hidesRoutine: true }),
    fc.record({ level: fc.constantFrom(...FILTER_LEVELS) }),
    fc.record({ servers: some(['1', '2']) }),
    fc.record({ logs: some(sources.map(({ log }) => log.uri)) }),
    { arbitrary: fc.record({ grep: some(PATTERNS) }), weight: 3 },
    fc.record({ notServers: some(['1', '2']) }),
    fc.record({ notLogs: some(sources.map(({ log }) => log.uri)) }),
    fc.record({ hide: some(PATTERNS) }),
    fc.record({ like: templates }),
    fc.record({ unlike: templates }),
  );
  const conditions = fc.array(condition, { minLength: 1, maxLength: 3 });
  const property = fc.property(conditions, fc.integer({ min: -10, max: 1_510 }), async (parts, second) => {
    const filter = Object.assign({}, ...parts) as LogFilter;
    const expected = placesOf(full.filter((record) => isKept(record, filter, evidence)));
    assert.equal(placesOf(await stream(filter)), expected);

    const pages = [await allLogs(snapshot, { filter, at: START + second * 1000 }, {}, LIMITS)];
    for (let at = pages[0]?.from; at !== undefined; at = pages[0]?.from)
      pages.unshift(await allLogs(snapshot, { filter, at, side: 'earlier' }, {}, LIMITS));
    for (let at = pages.at(-1)?.to; at !== undefined; at = pages.at(-1)?.to)
      pages.push(await allLogs(snapshot, { filter, at, side: 'later' }, {}, LIMITS));
    assert.equal(
      pages.flatMap(({ rows }) => rows.map(({ source, line }) => `${source}:${line}`)).join(),
      expected,
    );
    assert.equal(
      pages.reduce((sum, { total }) => sum + total, 0),
      full.length,
    );
  });
  await fc.assert(property, { numRuns: 50, seed: 1 });
});

it('the text that is searched for first is in every match of a pattern', async () => {
  const joined = (...parts: string[]): fc.Arbitrary<string> =>
    fc.array(fc.constantFrom(...parts), { minLength: 1, maxLength: 6 }).map((all) => all.join(''));
  const patterns = joined(
    ...String.raw`a b ab 1 . | a? b* a+ b{0,1} a{2}? [ab] [|\]] \d \. \x61 (ab)? ^`.split(' '),
  );
  const property = fc.property(patterns, joined('a', 'b', '1', '.', '|'), (text, line) => {
    const { mark } = new TextMatcher([{ text, isRegExp: true }]);
    return !new RegExp(text).test(line) || mark?.test(line) !== false;
  });
  await fc.assert(property, { numRuns: 5_000, seed: 1 });
});
