import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { type CheckBox, checkBoxesOf } from '../../../client/src/views/allLogs/checkBoxes.ts';
import { conditionsOf } from '../../../client/src/views/allLogs/filters.ts';
import { withRow } from '../../../client/src/views/allLogs/layout.ts';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import type { LogFilter } from '../../../server/src/protocol/index.ts';
import { serverLog } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { snapshotIn } from './support.ts';

const snapshot = snapshotIn(
  new LogFolder({
    'zk-1/zookeeper.log': serverLog(1, '10:00:01 WARN Tool: Slow 1', '10:00:02 ERROR Tool: Gone'),
    'zk-2/zookeeper.log': serverLog(2, '10:00:03 WARN Tool: Slow 2', '10:00:04 INFO Tool: Fine'),
    'zk-3/zookeeper.log': serverLog(3, '10:00:05 WARN Tool: Slow 3'),
  }),
);

const boxesOf = async (filter: LogFilter): Promise<CheckBox[]> =>
  checkBoxesOf(filter, await allLogs(await snapshot, { filter }));

/** Toggles the boxes whose labels end with some texts. Returns the new filter and its rows. */
async function toggle(filter: LogFilter, ...labels: string[]): Promise<[LogFilter, string]> {
  const boxes = (await boxesOf(filter)).filter(({ label }) => labels.some((text) => label.endsWith(text)));
  assert.equal(boxes.length, labels.length);
  const changed = boxes.reduce((other, box) => box.toggle(other), filter);
  const { rows } = await allLogs(await snapshot, { filter: changed });
  return [changed, rows.map(({ text }) => text).join()];
}

describe('the filter pick', () => {
  it('lists levels, servers, messages and logs, with their counts', async () =>
    assert.deepEqual(
      (await boxesOf({ unlike: ['Gone'] })).map(({ label, description, isChecked }) =>
        `[${isChecked ? 'x' : ' '}] ${label.replace(/.*(zk-\d)./, '$1/')} ${description}`.trim(),
      ),
      [
        '[x] Routine',
        '[x] INFO and below',
        '[x] WARN',
        '[x] server 1 1 of 2 records',
        '[x] server 2 2 of 2 records',
        '[x] server 3 1 of 1 records',
        '[ ] Gone',
        '[x] 3×  Slow …',
        '[x] 1×  Fine',
        '[x] zk-1/zookeeper.log 1 of 2 records',
        '[x] zk-2/zookeeper.log 2 of 2 records',
        '[x] zk-3/zookeeper.log 1 of 1 records',
      ],
    ));

  for (const [labels, rows] of [
    [['server 1', 'server 3'], 'Slow 2,Fine'],
    [[join('zk-2', 'zookeeper.log')], 'Slow 1,Gone,Slow 3'],
    [['Slow …', 'Fine'], 'Gone'],
    [['INFO and below'], 'Slow 1,Gone,Slow 2,Slow 3'],
  ] as const)
    it(`hides and shows again: ${labels.join(', ')}`, async () => {
      const [filter, hidden] = await toggle({}, ...labels);
      assert.equal(hidden, rows);
      assert.deepEqual(conditionsOf((await toggle(filter, ...labels))[0], []), []);
    });

  it('adds a server to the only one that is shown', async () =>
    assert.equal((await toggle({ servers: ['3'] }, 'server 1'))[1], 'Slow 1,Gone,Slow 3'));

  it('shows nothing once the only server is unchecked too', async () =>
    assert.equal((await toggle({ servers: ['3'] }, 'server 3'))[1], ''));

  it('has one box for messages that differ only in their logger', async () => {
    const templates = ['[main] shop.Cart - Saved', '[main] shop.Order - Saved'];
    const messages = [
      { template: 'Fine', count: 3 },
      ...templates.map((template) => ({ template, count: 2 })),
    ];
    const merged = { ...(await allLogs(await snapshot, { filter: {} })), messages };
    const [box, ...others] = checkBoxesOf({}, merged).filter(({ section }) => section === 'messages');
    assert.deepEqual([box?.label, others.length], ['4×  Saved', 1]);
    assert.deepEqual(box?.toggle({}).unlike, templates);
  });

  it('ends a search', async () =>
    assert.equal((await toggle({ grep: [{ text: 'Gone' }], servers: ['1'] }, '"Gone"'))[1], 'Slow 1,Gone'));
});

describe('the row that the user moved to while a filter was loading', () => {
  it('stays in its place', async () => {
    const [all, filtered] = [{}, { unlike: ['Gone'] }].map(async (filter) =>
      allLogs(await snapshot, { filter }),
    );
    const { rows, sources } = await (all ?? assert.fail());
    const [row, merged] = [rows[1] ?? assert.fail(), await (filtered ?? assert.fail())];
    const kept = withRow(merged, row, sources[row.source]?.uri);
    assert.deepEqual(kept.rows, rows);
    assert.equal(withRow(kept, row, sources[row.source]?.uri), kept);
  });
});
