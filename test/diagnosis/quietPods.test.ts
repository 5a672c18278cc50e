import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkNoDiagnosis,
  diagnose,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const utc = (time: string): string => `2026-03-02T${time}Z`;
const json = (...items: object[]): string =>
  JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 4);

const pod = (name: string, status: object = {}): object => ({
  metadata: { name, namespace: 'prod' },
  spec: { containers: [{ name: 'zookeeper', ports: [{ containerPort: 2181 }] }] },
  status: { containerStatuses: [{ name: 'zookeeper', restartCount: 0, ...status }] },
});

const event = (reason: string, message: string, first: string, last = first): object => ({
  involvedObject: { kind: 'Pod', name: 'zk-0', namespace: 'prod' },
  firstTimestamp: utc(first),
  lastTimestamp: utc(last),
  reason,
  message,
});

const SCRIPT = 'ZooKeeper JMX enabled by default\nUsing config: /opt/bitnami/zookeeper/bin/../conf/zoo.cfg\n';
const NAMES = ['zk-0', 'zk-1', 'zk-2'];
const PODS = { 'pods.json': json(...NAMES.map((name) => pod(name))) };

async function answer(files: Files, ...args: string[]): Promise<string> {
  const { out, err } = await runCli([...args, '.', '--zone', 'UTC'], { cwd: new LogFolder(files).path });
  return `${out}${err}`.replaceAll(/\s+/g, ' ');
}

describe('a server without a record', () => {
  it('counts if its pod is described, and gets one note', async () => {
    const logs = Object.fromEntries(NAMES.map((name) => [`${name}.log`, SCRIPT]));
    const text = await answer({ ...logs, ...PODS }, 'incidents');
    assert.match(text, /3 servers.*Set logLevel: INFO.*not on a persistent volume is then lost/);
    assert.doesNotMatch(text, /No ZooKeeper server log|No incident found|logLevel.*logLevel/);
  });

  it('is not counted beside a log that may be its own', async () => {
    const log = serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:05:00'));
    assert.equal((await diagnose({ 'saved/server.log': log, ...PODS })).servers, 1);
  });

  it("counts if its host's zoo.cfg lists it", async () => {
    const list = [1, 2, 3].map((id) => `server.${id}=db${id}:2888:3888\n`).join('');
    const files = ['db1', 'db2', 'db3', 'app1'].flatMap((host) => [
      [`${host}/collected.txt`, `log-lens collect 1\nhost: ${host}\nend\n`],
      [`${host}/etc/zookeeper/zoo.cfg`, `dataDir=/data\nclientPort=2181\n${list}`],
      [`${host}/var/log/syslog`, `2026-03-02T10:00:00+00:00 ${host} systemd[1]: Started Daily Cleanup.\n`],
    ]);
    assert.match(await answer(Object.fromEntries(files) as Files, 'incidents'), /3 servers.*root logger/);
  });
});

describe('a crash loop', () => {
  const lastState = { terminated: { exitCode: 1, startedAt: utc('10:01:30'), finishedAt: utc('10:01:32') } };
  const client = (time: string, text: string): string =>
    `2026-03-02 ${time},000 INFO org.apache.zookeeper.ClientCnxn: ${text}\n`;
  const loopFrom = (firstStart: string): Files => ({
    'pods.json': json(pod('zk-0', { restartCount: 3, lastState })),
    'events.json': json(
      event('Killing', 'Stopping container zookeeper', '09:59:55'),
      event('Started', 'Started container zookeeper', firstStart, '10:01:30'),
    ),
    'zk-0/zookeeper.previous.log': `${utc('10:01:31.000000000')} mkdir: cannot create directory '/bitnami/zookeeper/data': Permission denied\n`,
    'shop/app.log': [
      client(
        '09:50:00',
        'Session establishment complete on server zk/10.0.0.9:2181, sessionid = 0x100000a00000001, negotiated timeout = 30000',
      ),
      client(
        '09:59:56',
        'Unable to read additional data from server sessionid 0x100000a00000001, likely server has closed socket, closing socket connection and attempting reconnect',
      ),
      client('10:00:10', 'Socket error occurred: zk/10.0.0.9:2181: Connection refused'),
    ].join(''),
  });

  it("gives an earlier complaint the start script's error", async () => {
    for (const format of ['text', 'prompt']) {
      const text = await answer(
        loopFrom('10:00:00'),
        'correlate',
        '--at',
        'shop/app.log:3',
        '--format',
        format,
      );
      assert.match(text, /was denied permission.*Permission denied/);
      assert.doesNotMatch(text, /firewall/);
    }
  });

  it('does not reach back over a time in which the pod may have served', async () => {
    const { problems } = await diagnose(loopFrom('09:10:00'));
    const denied = problems.find(({ cause }) => cause.id === 'disk/no-permission');
    assert.equal(denied?.from, Date.parse(utc('10:01:31')));
  });
});

describe('a standalone server that grows into an ensemble', () => {
  const member = (myid: number, minute: string, zxid: string, role: typeof leads): string =>
    serverLog(
      myid,
      starts(`${minute}:00`),
      `${minute}:00.900 INFO FastLeaderElection: New election. My id = ${myid}, proposed zxid=${zxid}`,
      role(`${minute}:02`),
      runs('10:05:00'),
    );

  it('has the only copy if the new servers elect a leader first', async () => {
    const files = {
      'zk1/zookeeper.log': member(1, '10:01', '0x84', follows),
      'zk2/zookeeper.log': member(2, '10:00', '0x0', follows),
      'zk3/zookeeper.log': member(3, '10:00', '0x0', leads),
    };
    const text = await answer(files, 'incidents', '--all');
    assert.match(text, /probably lost all its data.*1\. Before you stop.*older files of server 1/);
    assert.doesNotMatch(text, /came back empty|Choose the server/);
  });

  it('loses nothing if it wins the election', async () => {
    await checkNoDiagnosis('data-damaged/lost-writes', {
      'zk1/zookeeper.log': member(1, '10:00', '0x84', leads),
      'zk2/zookeeper.log': member(2, '10:00', '0x0', follows),
      'zk3/zookeeper.log': member(3, '10:00', '0x0', follows),
    });
  });
});
