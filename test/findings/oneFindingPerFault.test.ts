// One fault gets one finding, and each part of its block says one thing.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, ensemble, type Files, follows, runs, starts } from '../support/diagnosis.ts';
import { sudo, syslog } from '../support/hostLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

async function printed(files: Files, ...args: string[]): Promise<string> {
  const [command = 'incidents', ...options] = args;
  const { out, err } = await runCli([command, '.', '--zone', 'UTC', ...options], {
    cwd: new LogFolder(files).path,
  });
  return `${out}${err}`;
}

const kazoo = (host: string, lines: readonly string[]): Files => ({
  [`${host}/agent.log`]: lines
    .map((line) => `2026-03-02 ${line.replace(': ', ' kazoo.client: ')}\n`)
    .join(''),
});
const connecting = (time: string, myid: number): string =>
  `${time} INFO: Connecting to 10.0.0.${myid}(10.0.0.${myid}):2181, use_ssl: False`;
const connected = (time: string): string =>
  `${time} INFO: Zookeeper connection established, state: CONNECTED`;
const dropped = (time: string): string =>
  `${time} WARNING: Connection dropped: outstanding heartbeat ping not received`;

const CONFIG = { 'zk-1/zoo.cfg': [1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('') };
const timesOut = (time: string): string => `${time} WARN Learner: Exception when following the leader
java.net.SocketTimeoutException: Read timed out
${time}.100 INFO QuorumPeer: LOOKING`;
const expires = (time: string, id: number): string =>
  `${time} INFO ZooKeeperServer: Expiring session 0x100007a1b2c000${id}, timeout of 6000ms exceeded`;

describe("a client's lost connection", () => {
  const moves = [dropped('10:02:00,000'), connecting('10:02:00,010', 3), connected('10:02:00,020')];
  const first = [connecting('10:00:10,000', 1), connected('10:00:10,020')];
  const both = [
    connecting('10:00:10,000', 2),
    connecting('10:00:10,002', 1),
    connected('10:00:10,020'),
    connected('10:00:10,022'),
  ];
  const wordsWith = async (start: readonly string[]): Promise<string | undefined> =>
    (await diagnose({ ...ensemble(), ...CONFIG, ...kazoo('app', [...start, ...moves]) })).problems[0]?.words;

  it('names its server if the log has one session', async () =>
    assert.match((await wordsWith(first)) ?? '', /server 1 did not answer/));

  it('names no server if two sessions share the log', async () =>
    assert.match((await wordsWith(both)) ?? '', /timed out without an answer from its server/));

  it('is not blamed on its link while slow fsyncs hold up the servers', async () => {
    const fsyncs = ['10:01:57', '10:02:00', '10:02:03', '10:02:06'].map(
      (time) =>
        `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:2 took 2900ms which will adversely effect operation latency.`,
    );
    const session = '0x100007a1b2c0001';
    const client = {
      'app/app.log': [
        `10:00:10,000 INFO Session establishment complete on server 10.0.0.1/10.0.0.1:2181, sessionid = ${session}, negotiated timeout = 6000`,
        `10:02:00,000 WARN Client session timed out, have not heard from server in 4001ms for sessionid ${session}`,
        '10:02:00,100 INFO Opening socket connection to server 10.0.0.3/10.0.0.3:2181. Will not attempt to authenticate using SASL (unknown error)',
        `10:02:02,100 WARN Client session timed out, have not heard from server in 2000ms for sessionid ${session}`,
      ]
        .map(
          (line) =>
            `2026-03-02 ${line.replace(/INFO|WARN/, '$& [main-SendThread] org.apache.zookeeper.ClientCnxn:')}\n`,
        )
        .join(''),
    };
    const answerWith = (lines: readonly string[]): Promise<string> =>
      printed({ ...ensemble({ 2: lines }), ...CONFIG, ...client });
    assert.match(await answerWith([runs('10:02:00')]), /cut off from the servers/);
    assert.doesNotMatch(await answerWith(fsyncs), /cut off/);
  });
});

it('an expired session counts under the later of two incidents', async () => {
  const { incidents } = await diagnose(
    ensemble({
      1: [timesOut('10:01:00'), follows('10:04:00')],
      2: [timesOut('10:03:00'), follows('10:03:02')],
      3: [expires('10:01:03', 1), expires('10:03:01', 2)],
    }),
  );
  assert.deepEqual(
    incidents.map(({ sessionsExpired }) => sessionsExpired),
    [1, 1],
  );
});

it('a stop before a failed start is a further fault, with its time', async () => {
  const fails = `10:01:10 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
10:01:10.100 ERROR QuorumPeerMain: Invalid config, exiting abnormally
Caused by: java.lang.NumberFormatException: For input string: "10s"`;
  assert.match(
    await printed(ensemble({ 1: [fails, starts('10:02:00'), follows('10:02:02')] })),
    /^#1 .* could not start, because the configuration was invalid\.\n +Also +10:0\d:\d\d {2}Before that/m,
  );
});

it('the command that collects more has the hosts of the missing files, and the day', async () =>
  assert.match(
    await printed({ ...ensemble({ 1: [timesOut('10:01:00'), follows('10:01:02')] }), ...CONFIG }),
    /\$ log-lens collect 10\.0\.0\.1 10\.0\.0\.3 --sudo --since 2026-03-02 /,
  ));

it('a CPU limit is no secret, and is checked first', async () => {
  const froze = `10:01:00 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 14000 ms, total pause: info level: 0, warn level: 1
No GCs detected`;
  const text = await printed({
    ...ensemble({ 1: [froze, timesOut('10:01:00'), follows('10:01:02')] }),
    ...syslog('zk-1', [sudo('10:00:45.500', 'systemctl set-property zookeeper CPUQuota=1%')]),
  });
  assert.match(text, /What to do +1\. Check whether “systemctl set-property zookeeper CPUQuota=1%”/);
});

it('harmless files get no note', async () => {
  const status = [
    'No custom configurators were discovered',
    'Found resource [logback.xml]',
    'End of configuration',
  ]
    .map((text) => `10:00:00,100 |-INFO in ch.qos.logback.classic.LoggerContext[default] - ${text}\n`)
    .join('');
  const text = await printed({
    ...ensemble({ 1: [timesOut('10:01:00'), follows('10:01:02')] }),
    'zk-1/zookeeper.out': status,
    'zk-1/messages': ['09:40:01', '09:40:02']
      .map((time) => `Mar  2 ${time} zk-1 systemd[1]: Started Session 4 of user ops.\n`)
      .join(''),
  });
  assert.doesNotMatch(text, /not read|overlaps/);
});

it("an ensemble's first start is no period without writes", async () =>
  assert.doesNotMatch(await printed(ensemble(), 'correlate', '--at', '10:00:20'), /without writes/));

it('a job that ran without harm shortly before is not named', async () => {
  const run = (time: string): string => sudo(time, 'heartbeat');
  const { incidents } = await diagnose({
    ...ensemble({ 1: [timesOut('10:01:00'), follows('10:01:02')] }),
    ...syslog('zk-1', [run('10:00:19.500'), run('10:00:49.500')]),
  });
  assert.deepEqual(
    incidents.map(({ precededBy }) => precededBy),
    [undefined],
  );
});

describe('several findings that ask for logs', () => {
  const files = {
    ...ensemble({
      1: [timesOut('10:01:00'), follows('10:01:02')],
      2: [runs('10:04:50'), starts('10:05:00'), follows('10:05:02')],
    }),
    ...CONFIG,
  };
  const commandsIn = (text: string): number => text.split('log-lens collect').length - 1;

  it('have one command that collects more logs', async () =>
    assert.equal(commandsIn(await printed(files)), 1));

  it('each have it with --all', async () =>
    assert.equal(commandsIn(await printed(files, 'incidents', '--all')), 2));
});
