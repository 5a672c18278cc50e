import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { zookeeper } from '../../server/src/formats/zookeeper/index.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { dialectOf } from '../support/section.ts';
import { assertFinderMatchesRecords } from './zookeeperHeaderFinderHelpers.ts';

describe('header timestamps', () => {
  it('match the written dates, including leap days and year boundaries', () => {
    const random = seeded(9);
    const dialect = dialectOf(zookeeper, '2023-10-24 00:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - x');
    const times = Array.from({ length: 5_000 }, () => randomInt(random, 0, Date.UTC(2100, 0) - 1));
    for (const year of [2000, 2023, 2024, 2096]) {
      times.push(
        Date.UTC(year, 2, 1) - 1,
        Date.UTC(year, 2, 1),
        Date.UTC(year + 1, 0) - 1,
        Date.UTC(year, 0),
      );
    }
    for (const time of times) {
      const line = `${new Date(time).toISOString().slice(0, -1)} - INFO  [main:QuorumPeer@1] - x`;
      const bytes = Buffer.from(`${'-'.repeat(time % 7)}${line}`);
      assert.equal(dialect.headerFinder().stampAt(bytes, time % 7, bytes.length), time, line);
    }
  });
});

describe('the header finder and the record reader', () => {
  const dialect = dialectOf(zookeeper, '2023-10-24 00:00:00,000 [myid:1] - INFO  [main:QuorumPeer@1] - x');
  const LINE =
    '2023-10-24T10:32:31,666 [myid:12] - ERROR [LearnerHandler-/10.255.0.141:41168:LearnerHandler@615] - Unexpected exception';

  it('agree on a line truncated at any position', () => {
    for (let end = 0; end <= LINE.length; end++) {
      assertFinderMatchesRecords(dialect, `${LINE}\n${LINE.slice(0, end)}\n${LINE}\n`);
    }
  });

  it('agree on a line without its beginning', () => {
    for (let start = 0; start <= LINE.length; start++) {
      assertFinderMatchesRecords(dialect, `${LINE}\n${LINE.slice(start)}\n${LINE}\n`);
    }
  });

  it('agree on lines with one character changed', () => {
    const random = seeded(3);
    let headers = 0;
    for (let round = 0; round < 3_000; round++) {
      const lines = Array.from({ length: 4 }, () => {
        const at = randomInt(random, 0, 40);
        return LINE.slice(0, at) + oneOf(random, ' -:,.[]mT09AZaz\té'.split('')) + LINE.slice(at + 1);
      });
      headers += assertFinderMatchesRecords(dialect, `${lines.join('\n')}\n`).length;
    }
    assert.ok(headers > 1_000 && headers < 11_000, `${headers} of 12000 lines are headers`);
  });

  it('agree for any length of the value in [myid:]', () => {
    for (let length = 0; length < 140; length++) {
      assertFinderMatchesRecords(dialect, `${LINE}\n${LINE.replace('12', '7'.repeat(length))}\n`);
    }
  });
});
