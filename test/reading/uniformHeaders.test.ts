import assert from 'node:assert/strict';
import { it } from 'node:test';
import { detectAny } from '../../server/src/formats/detect.ts';
import { scanTimeIndex, headerMatcherOf } from '../../server/src/reading/indexing/scan.ts';
import { buildTimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { seeded, randomInt } from '../log/random.ts';
import { sourceOf } from './generatedLog.ts';

const twoDigits = (value: number): string => String(value).padStart(2, '0');
const DAY = '2023-10-24';
const CLASS = 'org.apache.zookeeper.server.quorum.Follower';

/** Formats a record at a time of day, and a continuation line. */
type Write = (time: string, ms: string, message: string) => readonly [header: string, continuation: string];

const LOGS: Readonly<Record<string, Write>> = {
  'in the layout of Kafka': (time, ms, message) => [
    `[${DAY} ${time},${ms}] WARN ${message} (${CLASS})`,
    '\tat java.lang.Thread.run(Thread.java:840)',
  ],
  'with the timestamps of a collector': (time, ms, message) => [
    `${DAY}T${time}.${ms}123456Z ${DAY} ${time},${ms} [myid:3] - WARN  [main:Follower@96] - ${message}`,
    `${DAY}T${time}.${ms}123456Z java.net.SocketTimeoutException: Read timed out`,
  ],
  'with collector timestamps that omit trailing zeros': (time, ms, message) => [
    `${DAY}T${time}.${ms.replace(/0+$/, '') || '1'}Z ${DAY} ${time},${ms} [myid:3] - WARN  [main:Follower@96] - ${message}`,
    `${DAY}T${time}.5Z \tat java.lang.Thread.run(Thread.java:840)`,
  ],
  'of an application': (time, ms, message) => [`${DAY} ${time}.${ms}  WARN [http-1] ${message}`, ''],
  'of a web server': (time, _, message) => [
    `10.0.0.7 - - [24/Oct/2023:${time} +0800] "GET /${message} HTTP/1.1" 200 12`,
    'at 10:32:31',
  ],
  'of syslog': (time, _, message) => [`Oct 24 ${time} node1 app[12]: ${message}`, '\tdetails'],
};

for (const [name, write] of Object.entries(LOGS)) {
  it(`scanning a log ${name} finds the same blocks as reading each line`, async () => {
    const random = seeded(7);
    const lines: string[] = [];
    for (let at = 0; at < 4_000; at++) {
      // Some records are out of order, and some messages contain a time.
      const second = Math.max(0, 3 * at - (at % 9 === 0 ? randomInt(random, 0, 90) : 0));
      const time = [second / 3600, (second / 60) % 60, second % 60].map((part) =>
        twoDigits(Math.floor(part)),
      );
      const message = at % 50 === 0 ? 'since 09:15:00,120' : `took ${randomInt(random, 1, 900)} ms`;
      const [header, continuation] = write(
        time.join(':'),
        String(randomInt(random, 0, 999)).padStart(3, '0'),
        message,
      );
      lines.push(header);
      if (at % 3 === 0) lines.push(continuation, `${time.join(':')} is no date`);
    }
    const dialect = detectAny({ name: 'app.log', lines: lines.slice(0, 300) })?.dialect ?? assert.fail();
    const headers = headerMatcherOf(dialect) ?? assert.fail('it can be scanned');
    for (const end of ['\n', '\r\n']) {
      const bytes = Buffer.from(lines.join(end));
      const plain = await buildTimeIndex(sourceOf(bytes), dialect.headerFinder());
      assert.equal(
        plain.recordCounts.reduce((a, b) => a + b),
        4_000,
      );
      assert.deepEqual(await scanTimeIndex(sourceOf(bytes), headers), plain);
    }
  });
}

it('a scan distinguishes times that differ only in their UTC offset', async () => {
  const lines = Array.from(
    { length: 400 },
    (_, at) => `${DAY}T10:32:${twoDigits(at % 60)}.000${at % 3 === 0 ? '+01:00' : '+02:00'} INFO order ${at}`,
  );
  const dialect = detectAny({ name: 'app.log', lines: lines.slice(0, 300) })?.dialect ?? assert.fail();
  const bytes = Buffer.from(lines.join('\n'));
  const plain = await buildTimeIndex(sourceOf(bytes), dialect.headerFinder());
  const headers = headerMatcherOf(dialect) ?? assert.fail('it can be scanned');
  assert.equal((plain.range?.max ?? 0) - (plain.range?.min ?? 0), 3_600_000 + 57_000 - 1_000);
  assert.deepEqual(await scanTimeIndex(sourceOf(bytes), headers), plain);
});

it('a scan parses only a few of the headers that share a prefix', async () => {
  const lines = Array.from(
    { length: 6_000 },
    (_, at) =>
      `[${DAY} 10:${twoDigits(Math.floor(at / 100))}:${twoDigits(at % 60)},000] WARN late (${CLASS})`,
  );
  const dialect = detectAny({ name: 'server.log', lines: lines.slice(0, 300) })?.dialect ?? assert.fail();
  const finder = dialect.headerFinder();
  let calls = 0;
  const timeIndex = await scanTimeIndex(sourceOf(Buffer.from(lines.join('\n'))), {
    stampAt(bytes, start, end) {
      calls++;
      return finder.stampAt(bytes, start, end);
    },
  });
  assert.equal(
    timeIndex.recordCounts.reduce((a, b) => a + b),
    6_000,
  );
  assert.ok(calls < 10, `${calls} calls`);
});
