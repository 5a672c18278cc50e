import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { diagnose, ensemble, type Files, follows, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

async function textOf(files: Files, command: string, ...options: readonly string[]): Promise<string> {
  const { out, err } = await runCli([command, '.', '--zone', 'UTC', ...options], {
    cwd: new LogFolder(files).path,
  });
  return `${out} ${err}`.replace(/\s+/g, ' ');
}

const timesOut = (time: string): string => `${time}.000 Opening socket connection to server zk1/10.0.0.1:2181.
${time}.900 Client session timed out, have not heard from server in 900ms for session id 0x0`;

const fsync = (time: string, ms: number): string =>
  `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency.File size is 67108880 bytes. See the ZooKeeper troubleshooting guide`;

const SLOW_DISK = [
  fsync('10:01:00', 6_000),
  fsync('10:02:05', 7_000),
  fsync('10:03:00', 6_100),
  fsync('10:04:00', 6_200),
];
const DROPS_OUT = [fsync('10:02:00', 15_000), '10:02:00.100 INFO QuorumPeer: LOOKING', follows('10:02:01')];

/** Returns the logs of two followers. The disk of the first stalls, and the second logs `lines`. */
function besideIncident(lines: readonly string[]): Files {
  const { 'zk-3/zookeeper.log': _, ...followers } = ensemble({ 1: DROPS_OUT, 2: lines });
  return followers;
}

describe('a client beside healthy servers', () => {
  it('ranks above one that ended, if it keeps failing', async () => {
    const { summary } = await diagnose({
      ...serversWithSessions({
        3: [`10:01:07 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
      }),
      'ended/app.log': kafkaLog(javaConnects('10:01:00')),
      'failing/app.log': kafkaLog(...['10:02:00', '10:02:10', '10:02:20'].map(timesOut)),
    });
    assert.deepEqual(
      summary.map(({ cause }) => cause.id),
      ['unknown/client-unreachable', 'client-ended/not-closed'],
    );
    assert.match(summary[0]?.words ?? '', /failing/);
    assert.doesNotMatch(summary[0]?.cause.fix ?? '', /Add the servers' logs/);
  });

  it('has no problem if it only waited for their start', async () => {
    const client = kafkaLog(timesOut('09:59:58'), timesOut('10:00:00'), javaConnects('10:01:00'));
    assert.deepEqual((await diagnose({ ...serversWithSessions(), 'app/app.log': client })).problems, []);
  });
});

describe('a client that logs only its failures', () => {
  const timeout = (time: string): string =>
    `${time} Client session timed out, have not heard from server in 6001ms for session id 0x0`;

  it('has one attempt for both lines of a timeout, even seconds apart', async () => {
    const log = kafkaLog(...['10:00:00', '10:00:02', '10:00:09'].map(timeout));
    assert.match(
      await textOf({ 'app.log': log }, 'incidents'),
      /could not connect.*Client session[^()]*\(app\.log:\d · 2×\)/,
    );
  });

  it('may have connected if its log goes on', async () => {
    const text = await textOf({ 'app.log': kafkaLog(timeout('10:00:00'), '10:00:30 Started') }, 'incidents');
    assert.match(text, /The client had failed connection attempts/);
  });
});

describe('an explained incident', () => {
  it('does not hide the same fault on another server', async () => {
    const text = await textOf(besideIncident(SLOW_DISK), 'incidents');
    assert.match(text, /^1 incident · 1 problem .*Server 1 stalled.*4 fsyncs on server 2 took/);
  });

  it('does not hide a later stall or later warnings', async () => {
    const warnings = [1, 2, 3].map((second) => `10:03:0${second} WARN Plugin: Lookup took ${second}0 s`);
    const text = await textOf(besideIncident([...warnings, fsync('10:04:00', 8_000)]), 'incidents');
    assert.match(text, /An fsync on server 2 took 8 s.*Not explained.*3× Lookup took/);
  });

  it('accounts for its own warnings', async () => {
    const warning = '10:02:00.050 WARN QuorumCnxManager: Interrupting SendWorker';
    const files = ensemble({ 1: [starts('10:02:00'), follows('10:02:01')], 2: [warning, warning, warning] });
    assert.doesNotMatch(await textOf(files, 'incidents'), /Not explained/);
  });
});

describe('correlate', () => {
  const files = ensemble({ 3: SLOW_DISK });

  it('names a problem on each of its lines, but not between them', async () => {
    const line =
      (files['zk-3/zookeeper.log'] ?? '').split('\n').findIndex((text) => text.includes('6100ms')) + 1;
    assert.match(
      await textOf(files, 'correlate', '--at', `zk-3/zookeeper.log:${line}`),
      /What happened 4 fsyncs on server 3.* ZooKeeper kept its quorum\./,
    );
    assert.doesNotMatch(await textOf(files, 'correlate', '--at', '2026-03-02T10:03:30Z'), /The disk of/);
  });
});

it('an all-clear says what was counted, over the span of the logs', async () => {
  const relative =
    "10:01:00 WARN QuorumPeerConfig: zoo.cfg is relative. Prepend ./ to indicate that you're sure!";
  const expiry = `10:01:07 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`;
  assert.match(
    await textOf(ensemble({ 3: [relative, expiry] }), 'incidents'),
    /between \S+ 10:00:00.000 UTC and \S+ 10:05:00.000 UTC\. Counted in the server logs: starts 3, elections 1, expired sessions 1, errors 0\./,
  );
});
