import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { allDatedLogs, hasLabelIn } from '../../server/src/features/allLogs/sources.ts';
import { originOf } from '../../server/src/workspace/origin.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { gcLogUntil, javaConnects, kafkaLog, logWriter, serversWithSessions } from '../support/clientLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

type Files = Readonly<Record<string, string>>;

const SERVERS = serversWithSessions();
const plainLog = (text: string): string => `2026-03-02 10:01:00 opened ${text}\n2026-03-02 10:01:05 closed\n`;
const syslog = (writer: string, lines = '10:01:00 opened\n10:01:05 closed'): string =>
  logWriter((time, ms, text) => `2026-03-02T${time}.${ms}+00:00 ${writer}[7]: ${text}`)(lines);
const connects = (second: number): string => javaConnects(`10:01:0${second}`, `0x100007a1b2c001${second}`);

async function open(files: Files): Promise<{ folder: LogFolder; snapshot: Snapshot }> {
  const folder = new LogFolder(files);
  const snapshot = await createWorkspace(folder, { zones: [{ pattern: '*', value: 'UTC' }] }).snapshot('');
  await snapshot.ensemble();
  return { folder, snapshot };
}

/** Checks the `host|program` of each path. A path that is not in `files` gets two plain lines. */
async function checkOrigins(expected: Files, files: Files = SERVERS): Promise<void> {
  const paths = Object.keys(expected);
  const { folder, snapshot } = await open({
    ...Object.fromEntries(paths.map((path) => [path, plainLog(path)])),
    ...files,
  });
  const found = paths.map((path) => {
    const { host, program = '' } = originOf(folder.uri(path), snapshot);
    return [path, `${host}|${program}`];
  });
  assert.deepEqual(Object.fromEntries(found), expected);
}

async function checkClients(files: Files, expected: readonly string[]): Promise<void> {
  const { snapshot } = await open({ ...SERVERS, ...files });
  assert.deepEqual(
    snapshot.ensembleIfBuilt?.clients?.map(({ name }) => name.replaceAll('\\', '/')).sort(),
    expected,
  );
}

const serversIn = (path: string): Files =>
  Object.fromEntries(Object.entries(SERVERS).map(([name, text]) => [name.replace(/^(zk-\d)\//, path), text]));

describe('the host and program of a log', () => {
  it('are read from host/program/file', () =>
    checkOrigins({
      'red/mysql/main.log': 'red|mysql',
      'blue/mysql/main.log': 'blue|mysql',
      'edge/nginx/error.log': 'edge|nginx',
      'www1/nginx/error.log': 'www1|nginx',
      'www1/apache2/error.log': 'www1|apache2',
      'www1/haproxy.log.1': 'www1|haproxy',
      'www1/auth.log': 'www1|',
    }));

  it('are not swapped if a host has no number, but its program has', () =>
    checkOrigins({ 'edge/syslog': 'edge|', 'edge/apache2/error.log': 'edge|apache2' }));

  it('are read from host/var/log/program, also below a date', () =>
    checkOrigins({
      'edge/var/log/apache2/error.log': 'edge|apache2',
      'sql1/2026-03-02/var/log/mysql/error.log': 'sql1|mysql',
      'sql1/2026-03-02/var/log/messages': 'sql1|',
    }));

  it('are read from program/host/file', () =>
    checkOrigins({
      'mysql/red/main.log': 'red|mysql',
      'mysql/blue/main.log': 'blue|mysql',
      'kafka/mq1/server.log': 'mq1|kafka',
      'solr/mq1/server.log': 'mq1|solr',
      'apps/checkout-1/app.log': 'checkout-1|app.log',
      'apps/cart/app.log': 'cart|app.log',
      'nginx/www1.log': 'www1|nginx',
      'nginx/www2.log': 'www2|nginx',
    }));

  for (const [program, server] of [
    ['zookeeper', 'zk-1'],
    ['zookeeper-server', 'zk-1'],
  ])
    it(`make one host of a server in host/${program} and the logs around it`, () =>
      checkOrigins(
        {
          [`zk-1/${program}/zookeeper.log`]: `${server}|zookeeper`,
          'zk-1/syslog': `${server}|`,
          'zk-1/chrony/tracking.log': `${server}|chrony`,
        },
        serversIn(`$1/${program}/`),
      ));

  it('prefer the host on the lines, unless several folders have it', () =>
    checkOrigins(
      { 'primary/mysql/main.log': 'sql7|mysql', 'vm1/syslog': 'vm1|', 'vm2/syslog': 'vm2|' },
      {
        ...SERVERS,
        'primary/syslog': syslog('sql7.example.com cron'),
        'vm1/syslog': syslog('ubuntu cron'),
        'vm2/syslog': syslog('ubuntu sshd'),
      },
    ));

  it('take a folder for the program if nothing shows that it is a host', () =>
    checkOrigins({ 'mysql/mysql-slow.log': '|mysql', 'dpkg.log': '|dpkg' }, {}));

  it('do not take a level for a host', () =>
    checkOrigins({ 'cart/web.log': 'cart|web' }, { ...SERVERS, 'cart/web.log': syslog('INFO main') }));

  it('come from file names and lines in a flat folder, or stay unknown', () =>
    checkOrigins(
      {
        'sql1-mysql.log': 'sql1|mysql',
        'sql2-mysql.log': 'sql2|mysql',
        messages: 'edge|',
        'log4j2.log': '|log4j2',
        'job-1.log': '|job-1',
        'job-2.log': '|job-2',
      },
      { ...serversIn('$1-'), messages: syslog('edge cron') },
    ));
});

describe('the name of a client', () => {
  it('has its host and program', () =>
    checkClients(
      {
        'mq1/kafka/server.log': kafkaLog(connects(1)),
        'mq2/kafka/server.log': kafkaLog(connects(2)),
        'zk-1/mirror.log': kafkaLog(connects(3)),
        'zk-2/server.log': kafkaLog(connects(5)),
        'apps/checkout-1/app.log': kafkaLog(connects(4)),
      },
      ['Kafka on mq1', 'Kafka on mq2', 'checkout-1', 'mirror on zk-1', 'zk-2/server.log'],
    ));

  it('is only its program if all logs have one host', async () => {
    const { snapshot } = await open({
      'zookeeper.log': SERVERS['zk-1/zookeeper.log'] ?? '',
      'mirror.log': kafkaLog(connects(1)),
    });
    assert.equal(snapshot.ensembleIfBuilt?.clients?.[0]?.name, 'mirror');
  });

  it('has its file if two share a program', () =>
    checkClients(
      { 'h1/hbase/master.log': kafkaLog(connects(1)), 'h1/hbase/region.log': kafkaLog(connects(2)) },
      ['master on h1', 'region on h1'],
    ));

  it('is that of its log of errors too', () =>
    checkClients(
      { 'h1/store/store.log': kafkaLog(connects(1)), 'h1/store/store.err.log': kafkaLog(connects(2)) },
      ['store on h1'],
    ));

  it('has its tag in a syslog, unless several programs are clients', () =>
    checkClients(
      {
        'sql1/syslog': syslog('sql1 cron') + syslog('sql1 keeper', connects(6)),
        'sql2/syslog': syslog('sql2 keeper', connects(1)) + syslog('sql2 mirror', connects(2)),
      },
      ['keeper on sql1', 'sql2'],
    ));

  it('has the host of its own lines in a central syslog', () =>
    checkClients({ 'logger/all.log': syslog('www1 cron') + syslog('sql1 keeper', connects(6)) }, [
      'keeper on sql1',
    ]));

  it('is on its GC log, which does not become that of a server on its host', async () => {
    const { folder, snapshot } = await open({
      ...SERVERS,
      'zk-1/kafka/server.log': kafkaLog(connects(1)),
      'zk-1/kafka/gc.log': gcLogUntil('10:02:00'),
    });
    assert.equal((await snapshot.datedLog(folder.uri('zk-1/kafka/gc.log')))?.node, 'zk-1 kafka');
  });
});

describe("the name of a program's folder", () => {
  const files = { ...SERVERS, 'sql1/mysql/main.log': plainLog('a'), 'sql2/mysql/main.log': plainLog('b') };
  const merge = async (...options: string[]): Promise<string> => {
    const args = ['merge', '.', '--zone', 'UTC', '--grep', 'opened', ...options];
    const { out } = await runCli(args, { cwd: new LogFolder(files).path });
    return Array.from(
      out.matchAll(/ (\d\d:\d\d:\d\d).*opened (\w)/g),
      ([, time, text]) => `${time} ${text}`,
    ).join(', ');
  };

  it('works in options, as does the host', async () => {
    assert.equal(await merge('--server', 'mysql'), '10:01:00 a, 10:01:00 b');
    assert.equal(await merge('--server', 'sql2'), '10:01:00 b');
    assert.equal(await merge('--server', 'sql1 mysql'), '10:01:00 a');
    assert.equal(await merge('--zone', 'mys*=+01:00'), '09:01:00 a, 09:01:00 b');
    assert.equal(await merge('--offset', 'mysql=+2s'), '10:00:58 a, 10:00:58 b');
    assert.equal(await merge('--offset', 'sql1=+2s'), '10:00:58 a, 10:01:00 b');
    assert.equal(await merge('--assign', 'mysql=2', '--server', '2'), '10:01:00 a, 10:01:00 b');
  });

  it('works in a stored filter', async () => {
    const { snapshot } = await open(files);
    const logs = (await allDatedLogs(snapshot, {})).filter((dated) => hasLabelIn(['mysql'], dated, snapshot));
    assert.deepEqual(
      logs.map(({ node }) => node),
      ['sql1', 'sql2'],
    );
  });
});
