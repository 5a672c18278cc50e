import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { clocks } from '../../../server/src/features/clocks/clocks.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../../server/src/workspace/snapshot.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { transactionLog } from '../../support/transactionLog.ts';

const SHANGHAI = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] };

async function snapshotOf(folder: LogFolder): Promise<Snapshot> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()], settings: SHANGHAI });
  return workspace.snapshot();
}

const server = (myid: number, lines: readonly (readonly [string, string])[]): string =>
  lines.map(([time, message]) => zookeeperLine(time, message).replace('[myid:]', `[myid:${myid}]`)).join('');

describe('the clock of a server', () => {
  it("is compared with its leader's through transactions, if no message between the two is logged", async () => {
    const folder = new LogFolder();
    const leader = [
      ['10:32:10,000', 'LEADING'],
      ['10:32:40,000', 'Snapshotting: 0x1 to /a'],
    ] as const;
    folder.write('zk-1/zookeeper.log', server(1, leader));
    const follower = [
      ['10:32:12,000', 'FOLLOWING'],
      ['10:32:23,005', 'Committing global session 0x2001776d0d90000'],
      ['10:32:32,998', 'Submitting global closeSession request for session 0x2001776d0d90000'],
    ] as const;
    folder.write('zk-2/zookeeper.log', server(2, follower));
    const transactions = `2023-10-24T02:32:20.000Z 0x2001776d0d90000 0x0 0x100000001 createSession 6000
      2023-10-24T02:32:30.000Z 0x2001776d0d90000 0x7 0x100000002 closeSession`;
    folder.write('zk-2/version-2/log.100000001', transactionLog(transactions, 100));
    const { nodes } = await clocks(await snapshotOf(folder));
    const { words, skew } = nodes.find(({ myid }) => myid === 2)!;
    assert.match(words, /^3\.002 s ahead of zk-1 ± 4\.5 ms/);
    assert.deepEqual(skew?.messages, { transaction: 2 });
  });

  it('is not compared through the creation of an earlier transaction log of the same name', async () => {
    const folder = new LogFolder({
      'zk-1/zookeeper.log': server(1, [
        ['10:30:00,000', 'LEADING'],
        ['10:33:00,000', 'Snapshotting: 0x1 to /a'],
      ]),
      'zk-2/zookeeper.log': server(2, [
        ['10:30:01,000', 'FOLLOWING'],
        ['10:30:05,000', 'Creating new log file: log.100000001'],
        ['10:32:20,004', 'Creating new log file: log.100000001'],
        // This gives the lower bound. An upper bound alone is not reported, even if it is wrong.
        ['10:32:29,998', 'Submitting global closeSession request for session 0x4'],
      ]),
    });
    folder.write(
      'zk-2/version-2/log.100000001',
      transactionLog(
        `2023-10-24T02:32:20.000Z 0x4 0x1 0x100000001 setData /a
         2023-10-24T02:32:30.000Z 0x4 0x2 0x100000002 closeSession`,
        100,
      ),
    );
    const { nodes } = await clocks(await snapshotOf(folder));
    const { words, skew } = nodes.find(({ myid }) => myid === 2)!;
    assert.match(words, /^(?!.*min)./);
    assert.deepEqual([skew?.from, skew?.to, skew?.messages], [-3, 5, { transaction: 2 }], words);
  });
});

it("a log's time zone is inferred from transactions that are much later than its start", async () => {
  const old = Array.from(
    { length: 9_000 },
    (_, at) => ['09:00:00,000', `Committing global session 0x1${at}`] as const,
  );
  const folder = new LogFolder({
    'zk-2/zookeeper.log': server(2, [...old, ['10:32:20,004', 'Creating new log file: log.100000001']]),
  });
  folder.write(
    'zk-2/version-2/log.100000001',
    transactionLog('2023-10-24T02:32:20.000Z 0x4 0x1 0x100000001 setData /a', 100),
  );
  assert.match(
    (await runCli(['nodes', folder.path])).out,
    /\+08:00 from the server's transaction log \(.* 4 ms apart/,
  );
});
