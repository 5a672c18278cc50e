import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { allDatedLogs, hasLabelIn } from '../../server/src/features/allLogs/sources.ts';
import { type Correlation, type CursorAnswer, commands, requests } from '../../server/src/protocol/index.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import {
  FIRST_SESSION,
  gcLogUntil,
  hbaseLog,
  javaConnects,
  kafkaLog,
  logWriter,
  SECOND_SESSION,
  serversWithSessions,
} from '../support/clientLogs.ts';
import type { Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

const START = javaConnects('10:01:00');
const LOSS = `10:02:00.100 Client session timed out, have not heard from server in 21000ms for session id ${FIRST_SESSION}
10:02:01 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`;
const OTHER_START = javaConnects('10:03:00', SECOND_SESSION);

const syslog = (writer: string): ReturnType<typeof logWriter> =>
  logWriter((time, ms, text) => `2026-03-02T${time}.${ms}+00:00 ${writer}[7]: ${text}`);

const BROKER = {
  'mq1/kafka/logs/server.log': kafkaLog('10:00:10 Starting', START, LOSS),
  'mq1/kafka/logs/kafkaServer.out': kafkaLog(START, LOSS),
  'mq1/kafka/logs/controller.log': kafkaLog(
    '10:01:01 Elected',
    '10:02:02 KeeperErrorCode = Session expired for /controller',
  ),
  'mq1/kafka/logs/state-change.log': kafkaLog('10:01:02 Became leader', '10:02:03 Became follower'),
  'mq1/kafka/logs/kafkaServer-gc.log': gcLogUntil('10:02:00'),
  'mq1/syslog': syslog('mq1 kafka-server-start.sh')(START, LOSS),
};

const folderOf = (files: Files): LogFolder => new LogFolder({ ...serversWithSessions(), ...files });

const open = (files: Files): Promise<Snapshot> =>
  createWorkspace(folderOf(files), { zones: [{ pattern: '*', value: 'UTC' }] }).snapshot('');

/** Checks each client's id, and how many events each of its sessions has. */
async function checkClients(files: Files, ...expected: string[]): Promise<void> {
  const { clients = [] } = await (await open(files)).ensemble();
  const found = clients.map(
    ({ id, sessions }) => `${id}: ${sessions.map(({ events }) => events.length).join(' ')}`,
  );
  assert.deepEqual(found.sort(), expected);
}

const run = async (files: Files, command: string, ...options: string[]): Promise<string> =>
  (await runCli([command, '.', '--zone', 'UTC', ...options], { cwd: folderOf(files).path })).out;

describe('one process', () => {
  it('is one client with all its logs', async () => {
    await checkClients(BROKER, 'mq1 kafka: 6');
    assert.match(await run(BROKER, 'incidents'), /^1 problem ·[^]*paused 20 s for GC/);
  });

  it('has the lines that only its console kept', async () => {
    const log = { 'mq1/kafka/server.log': kafkaLog(LOSS) };
    await checkClients({ ...log, 'mq1/kafka/nohup.out': kafkaLog(START, LOSS) }, 'mq1 kafka: 6');
    await checkClients({ ...log, 'mq1/syslog': BROKER['mq1/syslog'] }, 'mq1 kafka: 6');
  });

  it('has the same name in a syslog alone', () =>
    checkClients({ 'mq1/syslog': syslog('mq1.example.org kafka-server-start.sh')(START) }, 'mq1 kafka: 4'));

  it('is not joined with another that has a similar name', async () => {
    for (const [a, b] of [
      ['controller', 'server'],
      ['shop-8081.err', 'shop-8082.err'],
    ])
      await checkClients(
        { [`h1/store/${a}.log`]: kafkaLog(START), [`h1/store/${b}.log`]: kafkaLog(OTHER_START) },
        `h1 ${a}: 4`,
        `h1 ${b}: 4`,
      );
  });

  it('is not joined with another by a log that has the lines of both', async () => {
    const logs = {
      'h1/hbase/master.log': hbaseLog(START, LOSS),
      'h1/hbase/region.log': hbaseLog(OTHER_START),
    };
    for (const both of [
      { 'h1/syslog': syslog('h1 master')(START, LOSS) + syslog('h1 region')(OTHER_START) },
      { 'h1/syslog': syslog('h1 java')(START, LOSS, OTHER_START) },
      { 'found.txt': kafkaLog(START, LOSS, OTHER_START) },
    ])
      await checkClients({ ...logs, ...both }, 'h1 master: 6', 'h1 region: 4');
  });
});

describe("another process's error", () => {
  const abort = `***** ABORTING region server rs1: regionserver:16020-${FIRST_SESSION} received expired from ZooKeeper, aborting *****`;

  it('leaves the session with the process that established it', () =>
    checkClients(
      {
        'rs1/app.log': hbaseLog(START, LOSS),
        'hm1/app.log': hbaseLog(`10:02:02 Task failed: ${abort}`, OTHER_START),
      },
      'hm1: 4',
      'rs1: 6',
    ));

  it('makes no client of its receiver', async () => {
    const error = 'Cannot talk to ZooKeeper - Updates are disabled.';
    const logOf = (text: string): Files => ({
      'web1/app.log': hbaseLog('10:01:00 Started', text, '10:03:00 Done'),
    });
    await checkClients(
      logOf(`10:02:02 rs1 reported a fatal error:\n${abort}\nCause:\nKeeperErrorCode = Session expired`),
    );
    await checkClients(
      logOf(`10:02:02 Failed\na.RemoteSolrException: Error from server at http://s1/solr: ${error}`),
    );
    await checkClients(logOf(`10:02:02 Failed\na.SolrException: ${error}`), 'web1: ');
  });
});

describe("a broker's GC log on a server's host", () => {
  const GC_LOG = 'zk-1/kafkaServer-gc.log';
  const files = { 'zk-1/kafka.log': kafkaLog(START, LOSS), [GC_LOG]: gcLogUntil('10:02:00') };

  it("has the client's name in Correlate and at the cursor", async () => {
    const folder = folderOf(files);
    const editor = await connectClient({ folders: [folder] });
    const params = { uri: folder.uri(GC_LOG), line: 0 };
    await editor.open(params.uri, files[GC_LOG]);
    const { pivot } = (await editor.execute(commands.correlate, {
      ...params,
      provisional: false,
    })) as Correlation;
    const cursor = await editor.connection.sendRequest<CursorAnswer>(requests.cursor, params);
    editor.dispose();
    assert.deepEqual(
      [pivot.client, pivot.writerName, pivot.member],
      ['zk-1 kafka', 'Kafka on zk-1', undefined],
    );
    assert.deepEqual([cursor.client, cursor.member], ['Kafka on zk-1', undefined]);
  });

  it("is still found by the server's names", async () => {
    for (const name of ['1', 'zk-1']) assert.match(await run(files, 'merge', '--server', name), /Full GC/);
  });
});

describe('the name that the user reads', () => {
  const namesIn = async (files: Files): Promise<string[]> =>
    ((await (await open(files)).ensemble()).clients ?? []).map(({ name }) => name).sort();
  const ROUTINE = [1, 2, 3, 4].map((second) => `10:00:0${second} Selected source 10.0.0.9`);
  const SYSLOG = { 'mq1/syslog': syslog('mq1 chronyd')(...ROUTINE) };
  const HBASE_START = '10:00:30 org.apache.hadoop.hbase.regionserver.HRegionServer: Starting';

  it('has the proper name of a known program, and any other as it is spelled', async () => {
    assert.deepEqual(await namesIn(BROKER), ['Kafka on mq1']);
    assert.deepEqual(await namesIn({ ...SYSLOG, 'mq1/ingest.log': kafkaLog(START) }), ['ingest on mq1']);
    assert.deepEqual(await namesIn({ ...SYSLOG, 'mq1/rs.log': hbaseLog(HBASE_START, START) }), [
      'HBase on mq1',
    ]);
  });

  it('tells two processes of one program on one host apart', async () => {
    const files = {
      'mq1/master.log': hbaseLog(HBASE_START, START),
      'mq1/region.log': hbaseLog(HBASE_START, OTHER_START),
    };
    assert.deepEqual(await namesIn({ ...SYSLOG, ...files }), ['master on mq1', 'region on mq1']);
  });

  it("is the pod's if its file has no folder of its own, while the id stays the path", async () => {
    const files = { 'kafka-0.log': kafkaLog(START), 'import-8mfsj.log': kafkaLog(OTHER_START) };
    const { clients = [] } = await (await open(files)).ensemble();
    assert.deepEqual(clients.map(({ name }) => name).sort(), ['import-8mfsj', 'kafka-0']);
    for (const { id, name } of clients) assert.ok(id.endsWith(`/${name}.log`), id);
  });

  it('is in the texts, while `node` keeps the id', async () => {
    const text = await run(BROKER, 'incidents');
    assert.match(text, /Kafka on mq1/);
    assert.doesNotMatch(text, /mq1 kafka/);
    const json = await run(BROKER, 'incidents', '--json');
    assert.match(json, /"node": ?"mq1 kafka"/);
    assert.doesNotMatch(json, /"node": ?"Kafka/);
  });

  it('is found in the rows of a search, and so is the id', async () => {
    for (const name of ['Kafka on mq1', 'mq1 kafka'])
      assert.match(await run(BROKER, 'merge', '--grep', `(${name})`), /has expired/, name);
  });

  it("is the host's for a command, which a search finds as it is shown and as it was", async () => {
    const task = '10:01:58 Invoked with chain=INPUT protocol=tcp jump=DROP table=filter wait=None';
    const files = {
      ...BROKER,
      'zk-1/syslog': syslog('zk-1 chronyd')(...ROUTINE) + syslog('zk-1 ansible-iptables')(task),
    };
    assert.match(
      await run(files, 'correlate', '--at', '2026-03-02 10:01:59', '--all'),
      / zk-1 +Ansible: iptables chain=INPUT jump=DROP protocol=tcp /,
    );
    for (const text of ['Ansible: iptables chain=INPUT jump=DROP', 'ansible-iptables: Invoked with'])
      assert.match(await run(files, 'merge', '--grep', text), /DROP/, text);
  });
});

describe('the names of single logs', () => {
  it("work in --server, as does the client's", async () => {
    for (const name of ['mq1 server', 'mq1 kafkaServer', 'mq1 kafka', 'Kafka on mq1', 'kafka'])
      assert.match(await run(BROKER, 'merge', '--server', name), /Full GC/, name);
  });

  it('work in --server after any name of their host', async () => {
    for (const host of ['zk-1', 'server 1', '10.0.0.1'])
      assert.match(
        await run({ 'zk-1/mirror.log': kafkaLog(START) }, 'merge', '--server', `${host} mirror`),
        /Initiating/,
      );
  });

  it('work in --server if the log is a copy', async () => {
    const files = { 'zk-1/mirror.log': kafkaLog(START, LOSS), 'zk-1/nohup.out': kafkaLog(START) };
    assert.match(await run(files, 'merge', '--server', 'zk-1 nohup'), /Initiating/);
  });

  it('work in --offset, --zone and --assign', async () => {
    const timeWith = async (...options: string[]): Promise<string | undefined> =>
      /(\d\d:\d\d:\d\d).*Elected/.exec(await run(BROKER, 'merge', ...options))?.[1];
    for (const name of ['mq1', 'kafka', 'controller.log'])
      assert.equal(await timeWith('--offset', `${name}=+2s`), '10:00:59');
    assert.equal(await timeWith('--zone', 'controller.log=+01:00'), '09:01:01');
    assert.equal(await timeWith('--assign', 'kafka=2', '--server', '2'), '10:01:01');
  });

  it('work in a stored filter', async () => {
    const snapshot = await open(BROKER);
    const logs = await allDatedLogs(snapshot, {});
    for (const label of ['mq1 server', 'mq1 kafkaServer'])
      assert.deepEqual(
        logs
          .filter((dated) => hasLabelIn([label], dated, snapshot))
          .map(({ log }) => log.uri.split('/').at(-1)),
        ['kafkaServer-gc.log'],
      );
  });
});

describe("a file's name", () => {
  const clientsOf = async (first: string, second: string): Promise<string[]> => {
    const { clients = [] } = await (
      await open({ [first]: kafkaLog(START), [second]: kafkaLog(OTHER_START) })
    ).ensemble();
    return clients.map(({ name }) => name).sort();
  };

  for (const nameOf of [
    (host: string) => `server.log.${host}`,
    (host: string) => `kafka_20260302_${host}.log`,
  ])
    it(`does not join the clients of two hosts: ${nameOf('mq-01')}`, async () =>
      assert.match((await clientsOf(nameOf('mq-01'), nameOf('mq-02'))).join('|'), /mq-01.*\|.*mq-02/));

  for (const older of [
    'server.log.old',
    'server.log.02-Mar-2026',
    'server.log.2026-03-02-AM',
    'server.log.2026-03-02-09',
    'server-2026-03-02T09-00-00.000.log',
    'server-previous.log',
  ])
    it(`joins an older file: ${older}`, async () =>
      assert.equal((await clientsOf(`mq/${older}`, 'mq/server.log')).length, 1));

  it("does not put a numbered client on a server's host", async () =>
    assert.doesNotMatch((await clientsOf('server-1.log', 'server-2.log')).join(), /zk-/));
});
