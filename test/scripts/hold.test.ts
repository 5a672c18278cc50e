import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { hold } from '../../scripts/cases/hold/hold.ts';
import { inputsOf } from '../../scripts/cases/hold/inputs.ts';
import { reportLosses } from '../../scripts/cases/hold/losses.ts';
import { ensemble } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';

describe('holding a build against a release', () => {
  it('keeps everything about the same export, and misses each kind once a server is not read', async () => {
    const dist = join(import.meta.dirname, '../../dist');
    const release = new LogFolder({ 'package.json': '{ "version": "0.9.0" }' }).path;
    cpSync(dist, join(release, 'dist'), { recursive: true });
    const slow = (second: number): string =>
      `10:01:${second} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 1300ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;
    const logs = new LogFolder(ensemble({ 1: [10, 20, 30, 40, 50].map(slow) })).path;
    // The second visit is the later build's.
    let visits = 0;
    const truth = { labelled: 'no', checks: [] };
    const writeLess = (folder: string): Promise<void> => {
      const isLater = visits++ > 0;
      return cp(logs, folder, { recursive: true, filter: (path) => !(isLater && path.endsWith('zk-1')) });
    };
    const inputs = inputsOf(
      [
        { name: 'same', truth, writeTo: (folder) => cp(logs, folder, { recursive: true }) },
        { name: 'less', truth, writeTo: writeLess },
      ],
      true,
    ).filter(({ name }) => ['same@kibana', 'less'].includes(name));
    const comparisons = await hold(inputs, dist, release);
    const [less = '', same = ''] = comparisons.map((each) => reportLosses([each], '').text);
    for (const kind of ['server', 'finding', 'note', 'filter', 'setting']) {
      assert.match(same, new RegExp(`^${kind}s +[1-9]\\d* +0 +0$`, 'm'));
      assert.match(less, new RegExp(`^0.9.0 less ${kind} `, 'm'));
    }
    for (const name of ['zones', 'clockOffsets', 'servers'])
      assert.match(less, new RegExp(`less setting ${name} `));
  });

  const failed = (after: string[], list = ''): number =>
    reportLosses([{ name: '0.9.0 set/a', before: ['finding disk', 'finding disk'], after }], list).failed;

  it('allows gains, but no lost repeat', () =>
    assert.deepEqual(
      [failed(['finding disk', 'server 1', 'finding disk']), failed(['finding disk'])],
      [0, 1],
    ));

  it('allows a corrected result once, and only for its release', () => {
    const list = '# Why\n0.9.0 set/a finding disk\n';
    assert.equal(failed(['finding disk'], list), 0);
    assert.equal(failed([], list), 1);
    assert.equal(failed(['finding disk'], list.replace('0.9', '0.8')), 1);
  });

  it('fails if a listed result is not lost', () =>
    assert.equal(failed(['finding disk', 'finding disk'], '0.9.0 set/a finding disk'), 1));
});
