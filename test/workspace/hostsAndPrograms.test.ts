import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { hasLabelIn } from '../../server/src/features/allLogs/sources.ts';
import { gcLogUntil } from '../support/clientLogs.ts';
import { type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { snapshotOf } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

/** A server's lines in Kafka's layout, after its start has been rotated away. */
const probes = (id: number, count = 12): string =>
  Array.from(
    { length: count },
    (_, at) =>
      `[2026-03-02 ${new Date(36e6 + at * 1000).toISOString().slice(11, 19)},00${id}] INFO Processing mntr command from /10.0.0.9:4${id}00 (org.apache.zookeeper.server.NIOServerCnxn)\n`,
  ).join('');

const onEachHost = (files: (id: number) => Files): Files =>
  Object.fromEntries([1, 2, 3].flatMap((id) => Object.entries(files(id))));

/** Lists each server's myid, name and number of logs. */
async function serversIn(files: Files): Promise<string> {
  const { members } = await (await snapshotOf(files)).ensemble();
  return members.map(({ node }) => `${node.myid ?? '-'} ${node.name} ${node.logs.length}`).join(', ');
}

describe('a name that repeats below several hosts', () => {
  const config = [1, 2, 3].map((id) => `server.${id}=mq${id}.example.com:2888:3888\n`).join('');

  for (const folder of ['kafka/logs', 'usr/local/kafka_2.13-3.9.1/logs'])
    it(`names no server: ${folder}`, async () => {
      const files = onEachHost((id) => ({ [`mq${id}/${folder}/server.log`]: probes(id) }));
      assert.equal(await serversIn(files), '- mq1 1, - mq2 1, - mq3 1');
      assert.equal(
        await serversIn({ ...files, 'zoo.cfg': `tickTime=2000\n${config}` }),
        '1 mq1 1, 2 mq2 1, 3 mq3 1',
      );
    });

  it('names no server as the tag in a syslog', async () => {
    const syslog = (id: number): string =>
      `Mar  2 09:59:00 mq${id} systemd[1]: Started cron.\n${probes(id).replaceAll(/^\[\S+ (.{8})/gm, `Mar  2 $1 mq${id} start.sh[7]: $&`)}`;
    assert.equal(
      await serversIn(onEachHost((id) => ({ [`mq${id}/syslog`]: syslog(id) }))),
      '- mq1 1, - mq2 1, - mq3 1',
    );
  });

  it('makes no server of GC logs, and gives them to none', async () => {
    const files = onEachHost((id) => ({
      [`mq${id}/server.log`]: probes(id),
      [`mq${id}/shop/gc.log`]: gcLogUntil(`10:0${id}:00`),
    }));
    assert.equal(await serversIn(files), '- mq1 1, - mq2 1, - mq3 1');
  });

  it('names a server that was collected on two days', async () => {
    const files = ['day1', 'day2'].flatMap((day, at) =>
      ['alpha', 'beta'].map(
        (host, id) => [`${day}/${host}/server.log`, probes(id).replaceAll('03-02', `03-0${2 + at}`)] as const,
      ),
    );
    assert.equal(await serversIn(Object.fromEntries(files)), '- alpha 2, - beta 2');
  });

  it('still selects its logs in options and filters', async () => {
    const files = onEachHost((id) => ({ [`mq${id}/kafka/logs/server.log`]: probes(id) }));
    const options = ['--server', 'kafka', '--offset', 'kafka=1s', '--zone', 'kafka=UTC'];
    const { out } = await runCli(['merge', new LogFolder(files).path, ...options]);
    assert.equal(out.match(/mntr/g)?.length, 36);
    const snapshot = await snapshotOf(files);
    await snapshot.ensemble();
    for (const dated of await snapshot.datedLogs()) assert.ok(hasLabelIn(['kafka'], dated, snapshot));
  });
});

describe('a failed start in another folder', () => {
  const withConfig = (text: string, home: string): string =>
    text.replace(/from: \S+/, `from: /opt/${home}/zoo.cfg`);
  const files = (homeOf: (id: number) => string): Files => ({
    ...onEachHost((id) => ({
      [`zk${id}/zookeeper.out`]: withConfig(
        serverLog(id, starts('10:00:00'), follows('10:00:02'), runs('10:05:00')),
        homeOf(id),
      ),
    })),
    'tools/zookeeper.out': `2026-03-02 09:00:00,000 [myid:] - INFO  [main:QuorumPeerConfig@100] - Reading configuration from: /opt/${homeOf(2)}/zoo.cfg
2026-03-02 09:00:00,003 [myid:] - ERROR [main:QuorumPeerMain@100] - Invalid config, exiting abnormally\n`,
    'zoo.cfg': `tickTime=2000\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`,
  });

  it('belongs to the server with that configuration', async () =>
    assert.equal(await serversIn(files((id) => `zk${id}`)), '1 zk1 1, 2 zk2 2, 3 zk3 1'));

  it('belongs to no server if all use that path', async () =>
    assert.equal(await serversIn(files(() => 'zookeeper')), '1 zk1 1, 2 zk2 1, 3 zk3 1'));
});

it("a broker's lines late in a shared file do not prolong the server's log", async () => {
  const broker = '[2026-03-02 11:00:00,000] INFO Rolled new log segment (kafka.log.LocalLog)\n'.repeat(5);
  const { members } = await (await snapshotOf({ 'mq1/server.log': probes(1, 601) + broker })).ensemble();
  assert.deepEqual(
    members[0]?.periods.map(({ from, to }) => to - from),
    [600_000],
  );
});
