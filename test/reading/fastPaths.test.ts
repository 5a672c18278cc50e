import assert from 'node:assert/strict';
import { it } from 'node:test';
import { bestBlock, blocksWhere } from '../../server/src/reading/indexing/findBlocks.ts';
import { type TimeIndex, timeIndexOf } from '../../server/src/reading/indexing/timeIndex.ts';
import { blockOf } from '../../server/src/reading/records/block.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { dialect } from './generatedLog.ts';

/** Headers, near misses, and other lines. */
const LINES = [
  '2023-10-24 10:32:31,666 [myid:8] - WARN  [a:B@1] - text',
  '2023-10-24T10:32:32.001 - INFO  [a:B@1] - text',
  '2023-10-24 10:32:33,000 - IN',
  '\uFEFF2023-10-24 10:33:31,666 [myid:] - ERROR [a:B@1] - behind a byte order mark',
  '\x00\x00\x002023-10-24 11:00:00,000 - WARN  [a:B@1] - behind NULs',
  '2023-10-24 10:32:31,666 - warn [a:B@1] - small letters',
  '2023-10-24 10:32:31,66 - WARN  [a:B@1] - two digits',
  '2023-10-24 10:32:31,666 [myid:8 - WARN  [a:B@1] - open bracket',
  '2023-13-24 10:32:31,666 - WARN  [a:B@1] - month thirteen',
  `2023-10-24 10:32:31,777 - WARN  [a:B@1] - ${'x'.repeat(20_000)}`,
  '\tat org.apache.zookeeper.Something(Something.java:1)',
  'java.io.IOException: 集群',
  '',
];

it('the fast path for fixed layouts finds the same record headers as the general one, wherever the text is cut', () => {
  const random = seeded(17);
  const { headerShape, ...plain } = dialect;
  assert.ok(headerShape);
  for (let round = 0; round < 60; round++) {
    const lineEnd = oneOf(random, ['\n', '\r\n']);
    const text = Array.from({ length: randomInt(random, 0, 900) }, () => oneOf(random, LINES)).join(lineEnd);
    const all = Buffer.from(text + oneOf(random, ['', lineEnd, '\x00\x00\x00']));
    const bytes = all.subarray(
      0,
      randomInt(random, 0, 1) === 0 ? all.length : randomInt(random, 0, all.length),
    );
    const { levelStarts, ...block } = blockOf(bytes, dialect, 7, 3);
    assert.deepEqual(block, blockOf(bytes, plain, 7, 3), `round ${round}`);
    assert.equal(levelStarts?.length, block.starts.length);
    block.starts.forEach((start, header) => {
      const at = levelStarts[header] ?? 0;
      assert.match(bytes.toString('latin1', at, at + 2), /^[A-Z]{2}$/);
      assert.match(bytes.toString('latin1', start, at), /[,.]\d{3}( \[myid:[^\n\]]*\])? - $/);
    });
  }
});

it('searches of the time index find the same blocks as a linear scan, for any number of blocks', () => {
  const random = seeded(23);
  for (let round = 0; round < 40; round++) {
    const count = oneOf(random, [1, 5, 128, 129, 700]);
    const timeIndex: TimeIndex = timeIndexOf(
      Array.from({ length: count }, (_, block) => {
        const min = randomInt(random, 0, 60) + (round % 2 === 0 ? block : 0);
        const isEmpty = random() < 0.05;
        return [
          block,
          block,
          isEmpty ? Infinity : min,
          isEmpty ? -Infinity : min + randomInt(random, 0, 9),
          1,
          0,
        ];
      }).flat(),
      count,
      count,
    );
    const stamp = randomInt(random, -5, count + 80);
    const costOf = (min: number, max: number): number => (min <= stamp ? Math.max(0, stamp - max) : Infinity);
    const costs = Array.from(timeIndex.min, (min, at) => costOf(min, timeIndex.max[at]!));
    const limit = oneOf(random, [Infinity, 40, 3]);
    const except = new Set<number>();
    const inOrder = [...costs].filter((value) => value < limit).sort((a, b) => a - b);
    for (const wanted of inOrder.slice(0, 10)) {
      const found = bestBlock(timeIndex, costOf, limit, except);
      assert.equal(costs[found], wanted);
      except.add(found);
    }
    if (inOrder.length <= 10) assert.equal(bestBlock(timeIndex, costOf, limit, except), -1);
    const holds = (min: number, max: number): boolean => min <= stamp && max >= stamp - 3;
    assert.deepEqual(
      blocksWhere(timeIndex, holds),
      [...timeIndex.min.keys()].filter((at) => holds(timeIndex.min[at]!, timeIndex.max[at]!)),
    );
  }
});
