import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { chooseFolds } from '../../../client/src/views/compact/chooseFolds.ts';
import { foldingRanges } from '../../../server/src/features/document/foldingRanges.ts';

/** Returns the lines that stay in view once all stack frames are folded. */
async function unfolded(lines: readonly string[]): Promise<string[]> {
  const source = { lineCount: lines.length, lines: (from: number, to: number) => lines.slice(from, to) };
  const folds = await foldingRanges(source, undefined);
  assert.ok(folds.every(({ kind }) => kind === 'imports'));
  return lines.filter(
    (_, line) => !folds.some(({ startLine, endLine }) => startLine < line && line <= endLine),
  );
}

const FRAMES = [
  'at java.base/sun.nio.ch.Net.poll(Native Method)',
  'at shop.Orders$Worker.<init>(Orders.java:41) ~[shop-1.2.jar:1.2]',
  '... 7 more',
];

describe('folded stack frames', () => {
  const prefixes = {
    tabs: ['', '\t'],
    spaces: ['', '        '],
    'a syslog': ['Jan  4 10:00:00 zk1 java[41]: ', '#011'],
    'the journal': ['Jan  4 10:00:00 zk1 java[41]: ', ''],
    Compose: ['\u001b[36mzoo1  | \u001b[0m', '\t'],
    'a container runtime': ['2027-01-04T10:00:00.123Z stdout F ', '\t'],
  };
  for (const [form, [prefix, indent]] of Object.entries(prefixes))
    it(`leave the exception and each cause in view, with ${form}`, async () => {
      const kept = ['WARN Order failed', 'java.io.IOException: closed', 'Caused by: java.io.EOFException'];
      const [message, exception, cause] = kept.map((text) => `${prefix}${text}`);
      const frames = FRAMES.map((frame) => `${prefix}${indent}${frame}`);
      const lines = [message, exception, frames, cause, frames].flatMap((part) => part ?? []);
      assert.deepEqual(await unfolded(lines), [message, exception, cause]);
    });

  it('leave the first and last line of a Python traceback', async () => {
    const lines = [
      'Traceback (most recent call last):',
      '  File "/opt/shop/lock.py", line 12, in hold',
      '    client.get(path)',
      'kazoo.exceptions.ConnectionLoss',
    ];
    assert.deepEqual(await unfolded(lines), [lines[0], lines[3]]);
  });

  it('hide no message that quotes a frame', async () => {
    const lines = [
      '10:00:00 INFO Started',
      '10:00:01 INFO Blocked at shop.Orders.pay(Orders.java:7)',
      '10:00:02 ERROR [main]: at shop.Orders.pay(Orders.java:7)',
      '10:00:03 java.io.EOFException\tat shop.A.a(A.java:1)\tat shop.B.b(B.java:2)',
      '10:00:04 INFO Waiting  ... 3 more tries',
    ];
    assert.deepEqual(await unfolded(lines), lines);
  });

  it('come before records, nearest to the cursor first, if the editor takes fewer folds', () => {
    const folds = [0, 100, 200].flatMap((line) => [
      { startLine: line, endLine: line + 9, kind: 'region' },
      { startLine: line + 1, endLine: line + 9, kind: 'imports' },
    ]);
    const firstLines = (limit: number): number[] =>
      chooseFolds(folds, limit, 190).map(({ startLine }) => startLine);
    assert.deepEqual(firstLines(2), [201, 101]);
    assert.deepEqual(firstLines(4), [201, 101, 1, 200]);
  });
});
