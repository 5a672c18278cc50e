import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { charts } from '../../../server/src/features/timeline/charts.ts';
import { incidents } from '../../../server/src/findings/list/incidents.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { incident } from '../../support/ensemble.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { transactionLog } from '../../support/transactionLog.ts';

const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] };

/** Builds `count` transactions of a session, 5 ms apart, that end just before `to`. */
const writes = (session: string, count: number, to: number): string[] =>
  Array.from(
    { length: count },
    (_, index) =>
      `${new Date(to - 5 * (count - index)).toISOString()} ${session} 0x1 0x${(0x100000001 + index).toString(16)} setData /app`,
  );

describe('the busiest writer before an incident', () => {
  it("is named in the incident's description if one session made most of the writes", async () => {
    const folder = new LogFolder(incident);
    const findIncidents = async (): ReturnType<typeof incidents> =>
      incidents((await openPaths([folder.path], settings)).snapshot);
    const [before] = (await findIncidents()).incidents;
    assert.ok(before);
    assert.match(before.words, / Cause unknown\.$/);
    const name = Object.keys(incident)[0]?.split('/')[0] ?? '';
    const write = (lines: readonly string[]): string =>
      folder.write(`${name}/version-2/log.100000001`, transactionLog(lines.join('\n'), 1000));
    write([...writes('0x2001776d0d90000', 150, before.from), ...writes('0x4', 20, before.from)]);
    assert.equal(
      (await findIncidents()).incidents[0]?.words,
      before.words.replace(
        / Cause unknown\.$/,
        ' In the second before the incident, session 0x2001776d0d90000 wrote 150 of 170 transactions (6 KB). Cause unknown.',
      ),
    );
    write(writes('0x2001776d0d90000', 50, before.from));
    assert.equal((await findIncidents()).incidents[0]?.words, before.words);
  });
});

describe('a burst of writes', () => {
  const at = Date.parse('2023-10-24T10:32:31Z');
  const folder = new LogFolder({
    'zk-2/zookeeper.log': [
      '10:31:00,000 [myid:2] - INFO  [main:ZooKeeperServer@7] - Established session 0x2001776d0d90000 with negotiated timeout 6000 for client /10.9.0.7:41168',
      '10:32:31,000 [myid:2] - WARN  [main:Follower@7] - Exception when following the leader',
      '10:32:32,000 [myid:2] - INFO  [main:QuorumPeer@7] - FOLLOWING',
      '10:32:33,000 [myid:2] - INFO  [main:Learner@7] - Learner received UPTODATE message',
    ]
      .map((line) => `2023-10-24 ${line}\n`)
      .join(''),
  });
  const transactions = [
    ...writes('0x4', 20, at - 35_000),
    ...writes('0x4', 20, at - 800),
    ...writes('0x2001776d0d90000', 150, at),
  ];
  folder.write('zk-2/version-2/log.100000001', transactionLog(transactions.join('\n'), 1000));
  const run = async (...args: readonly string[]): Promise<string> =>
    (await runCli([...args, folder.path, '--zone', 'UTC'])).out;

  it('is reported by a correlation at that time, with its client and its paths', async () => {
    assert.match(
      await run('correlate', '--at', '2023-10-24T10:32:30.500Z', '--window', '500ms'),
      /session 0x2001776d0d90000 \(10\.9\.0\.7\) wrote 150 of 170 transactions \(6 KB\): \/app · .*log\.100000001:41/,
    );
  });

  it('is the cause if the logs show no other', async () => {
    assert.match(
      await run('incidents'),
      /Server 2 lost the connection to the leader, just after a burst of writes/,
    );
  });

  it('is charted by client', async () => {
    const { snapshot } = await openPaths([folder.path], {
      ...settings,
      zones: [{ pattern: '*', value: 'UTC' }],
    });
    const chart = (await charts(snapshot)).find(({ name }) => name === 'transactions');
    assert.deepEqual(chart?.clients, ['0x2001776d0d90000 (10.9.0.7)', '0x4']);
    const [line] = chart.lines;
    assert.deepEqual(line?.values, [20, 170]);
    assert.deepEqual(line.shares?.map(String), ['0,150', '20,20']);
  });
});
