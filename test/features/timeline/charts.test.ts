import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { charts } from '../../../server/src/features/timeline/charts.ts';
import type { Chart } from '../../../server/src/protocol/charts.ts';
import { unpackTimes } from '../../../server/src/protocol/packedTimes.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { incident } from '../../support/ensemble.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { createWorkspace } from '../../support/workspace.ts';

const BEGIN = Date.parse('2023-10-24T10:30:00+08:00');
const second = (after: number): number => BEGIN / 1000 + after;

/**
 * A tcpmon export with two sockets of server 8. Each row is the second, the local port and `RetransTotal`. One
 * socket was reopened, so its counter dropped.
 */
const sockets = [
  [10, 42652, 5],
  [10, 50000, 7],
  [11, 42652, 5],
  [11, 50000, 9],
  [20, 42652, 8],
  [20, 50000, 1],
  [21, 50000, 2],
]
  .map(
    ([after = 0, port = 0, count = 0]) =>
      `tcp,Hostname=node8,LocalAddr=10.255.0.141:${port},PeerAddr=10.255.0.143:2888,Process=java RetransTotal=${count} ${second(after)}\n`,
  )
  .join('');

const gcLog = [
  ['10:30:01.000', '100M->20M(256M)'],
  ['10:31:00.000', '120M->30M(256M)'],
]
  .map(
    ([time = '', heap = ''], index) =>
      `[2023-10-24T${time}+0800][info][gc] GC(${index}) Pause Young (Normal) (G1 Evacuation Pause) ${heap} 3.123ms\n`,
  )
  .join('');

describe('charts below the timeline', () => {
  it('are reported one by one, and those of tcpmon data with their progress', async () => {
    const folder = new LogFolder({
      ...incident,
      'node8/gc.log': gcLog,
      'node8/tcpmon.txt': sockets,
      'node9/tcpmon.txt': sockets
        .replaceAll('node8', 'node9')
        .replaceAll(/\.14[13]:/g, (end) => (end === '.141:' ? '.143:' : '.141:')),
    });
    const snapshot = await createWorkspace(folder, { charted: ['RetransTotal'] }).snapshot();
    const shown: (Chart | null)[] = [];
    const states: string[] = [];
    const found = await charts(snapshot, {}, {}, ({ position, chart }) => {
      shown[position] = chart;
      if (chart)
        states.push(
          `${chart.name} ${chart.percentRead ?? 'done'} [${chart.lines.map(({ node }) => node).join()}]`,
        );
    });
    assert.match(
      states.join('; '),
      /heap-after-gc done \[node8\].*RetransTotal 0 \[\].*RetransTotal 49 \[node8\].*RetransTotal done \[node8,node9\]$/,
    );
    assert.deepEqual(shown.filter(Boolean), found);
    assert.deepEqual(await charts(snapshot), found);
  });

  it('say which time their logs cover, on the axis that is asked for', async () => {
    const folder = new LogFolder({ ...incident, 'node8/gc.log': gcLog, 'node8/tcpmon.txt': sockets });
    const { snapshot } = await openPaths([folder.path], {
      ...DEFAULT_SETTINGS,
      zones: [{ pattern: '*', value: '+08:00' }],
    });
    const span = { from: BEGIN - 60_000, to: BEGIN + 600_000 };
    const found = await charts(snapshot, {}, { span });
    const secondOf = (at: number): number => Math.round((at - BEGIN) / 1000);
    assert.deepEqual(
      found.map(({ name, covered }) => [
        name,
        ...covered.map(({ node, from, to }) => `${node} ${secondOf(from)} to ${secondOf(to)}`),
      ]),
      [
        ['heap-after-gc', 'node8 1 to 60'],
        ['RetransTotal', 'node8 10 to 12', 'node8 20 to 22'],
      ],
    );
    const times = found[1]?.lines[0]?.times ?? assert.fail('no retransmissions');
    assert.deepEqual([...unpackTimes(times, span.from)].map(secondOf), [11, 20, 21]);
  });

  it('show the heap after GC, and the increase of a chosen counter', async () => {
    const folder = new LogFolder({ ...incident, 'node8/gc.log': gcLog, 'node8/tcpmon.txt': sockets });
    const { snapshot } = await openPaths([folder.path], {
      ...DEFAULT_SETTINGS,
      zones: [{ pattern: '*', value: '+08:00' }],
      charted: ['RetransTotal', 'NoSuchField'],
    });
    const found = await charts(snapshot);
    assert.deepEqual(
      found.map(({ name, unit, isSum, lines }) => [
        name,
        unit,
        isSum,
        ...lines.map(({ node, times, values }) => [
          node,
          [...unpackTimes(times, BEGIN)].map((at, index) => [(at - BEGIN) / 1000, values[index]]),
        ]),
      ]),
      [
        [
          'heap-after-gc',
          'bytes',
          false,
          [
            'node8',
            [
              [1, 20 << 20],
              [60, 30 << 20],
            ],
          ],
        ],
        [
          'RetransTotal',
          'segments',
          true,
          [
            'node8',
            [
              [11, 2],
              [20, 3],
              [21, 1],
            ],
          ],
        ],
      ],
    );
  });
});
