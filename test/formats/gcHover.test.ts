import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gc } from '../../server/src/formats/gc/index.ts';
import { dialectOf } from '../support/section.ts';

/** Returns the text and title of each token on line `index` of a record. */
function tokens(text: string, index = 0): string[] {
  const lines = text.split('\n');
  const line = lines[index]!;
  return dialectOf(gc, text)
    .tokens(lines, index)
    .map((token) => {
      const title = token.kind === 'fact' ? token.explanation.title : token.kind;
      return `${line.slice(token.start, token.end)} | ${title}`;
    });
}

describe('hovers on GC detail lines', () => {
  it('explain a line of a unified log by its message', () => {
    const titles = [
      'GC(0) Eden regions: 51->0(44)',
      'GC(0) Phase 3: Adjust pointers 1.484ms',
      'GC(0)   Evacuate Collection Set: 17.5ms',
      'GC(0) Using 4 workers of 4 for evacuation',
      'Heap Region Size: 1M',
      'Trigger: Free (9728K) is below minimum threshold (9830K)',
    ].map((message) => tokens(`[0.838s][info][gc,x] ${message}`).at(-1)?.split(' | ')[1]);
    assert.deepEqual(titles, [
      'Eden regions: before → after (target for the next GC)',
      'Full GC phase 3: adjust pointers',
      'G1 copies live objects out of the collection set',
      'Number of GC worker threads',
      'Heap region size',
      'Why Shenandoah started a cycle',
    ]);
  });

  it('fall back to the tags if the text is unknown', () => {
    assert.deepEqual(tokens('[0.838s][debug][gc,plab] GC(0) Young other allocation: region end waste: 0B'), [
      '0.838s | JVM uptime 00:00:00.838',
      'debug | -Xlog level',
      'gc,plab | -Xlog tags',
      'GC(0) | GC ID 0',
      'Young other allocation: region end waste: 0B | Promotion-local allocation buffers (PLABs) of the GC workers',
    ]);
  });

  it('explain each generation separately', () => {
    const line =
      '[0.838s][info][gc,heap] GC(342) PSYoungGen: 31072K(31744K)->416K(31744K) Eden: 30720K(30720K)->0K(30720K) From: 352K(1024K)->416K(1024K)';
    assert.deepEqual(tokens(line).slice(-3), [
      'PSYoungGen: 31072K(31744K)->416K(31744K) | PSYoungGen: young generation',
      'Eden: 30720K(30720K)->0K(30720K) | Eden: space for new objects',
      'From: 352K(1024K)->416K(1024K) | From: survivor space',
    ]);
  });

  it('explain each line of a multi-line event in a legacy log', () => {
    const event = `2022-08-01T17:17:33.375+0000: 0.163: #7: [GC pause (G1 Evacuation Pause) (young), 0.0087570 secs]
   [Parallel Time: 7.9 ms, GC Workers: 8]
      [Object Copy (ms): Min: 5.1, Avg: 5.9, Max: 6.4, Diff: 1.3, Sum: 47.0]
   [Eden: 24.0M(24.0M)->0.0B(13.0M) Survivors: 0.0B->3072.0K Heap: 24.0M(256.0M)->5436.0K(256.0M)]
 [Times: user=0.05 sys=0.01, real=0.01 secs]`;
    assert.deepEqual(
      [0, 1, 2, 3, 4].map((line) => tokens(event, line).map((token) => token.split(' | ')[1])),
      [
        [
          'timestamp',
          'JVM uptime 00:00:00.163',
          'GC ID 7',
          'Young GC (G1 Evacuation Pause): 8.8 ms stop-the-world pause',
        ],
        ['Parallel part of the pause'],
        ['GC workers copy live objects'],
        ['G1 eden, survivor and heap usage: before → after, capacity in parentheses'],
        ['CPU time of this GC'],
      ],
    );
  });

  it("give an uptime the record's time (`at`) only if the line has no wall-clock timestamp", () => {
    const at = (text: string): unknown[] =>
      dialectOf(gc, text)
        .tokens([text], 0)
        .flatMap((token) =>
          token.kind === 'fact' && token.explanation.title.startsWith('JVM uptime')
            ? [token.explanation.at]
            : [],
        );
    assert.deepEqual(at('[5.250s][info][gc] GC(1) Pause Full (System.gc()) 6M->2M(72M) 358.260ms'), [5250]);
    assert.deepEqual(at('5.250: [Full GC 6144K->2048K(73728K), 0.3582600 secs]'), [5250]);
    assert.deepEqual(
      at(
        '[2023-10-24T10:00:00.000+0800][5.250s][info][gc] GC(1) Pause Full (System.gc()) 6M->2M(72M) 358.260ms',
      ),
      [undefined],
    );
  });
});
