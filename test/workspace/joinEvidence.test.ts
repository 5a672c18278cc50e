import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { snapshotOf } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

/** A follower's log of five minutes. `addresses` are its own and its leader's. */
const followerLog = (myid: number, hour: number, host: string, ...[own, leader]: string[]): string =>
  serverLog(
    myid,
    starts(`${hour}:00:00`),
    `${hour}:00:01 INFO Environment: Server environment:host.name=${host}`,
    ...(own ? [`${hour}:00:01 INFO QuorumCnxManager: My election bind port: /${own}:3888`] : []),
    follows(`${hour}:00:02`),
    ...(leader
      ? [`${hour}:00:03 INFO Learner: Successfully connected to leader, using address: /${leader}:2888`]
      : []),
    runs(`${hour}:05:00`),
  );
const FIRST = followerLog(1, 10, 'oslo', '10.0.1.1', '10.0.1.3');
const PEER = followerLog(2, 10, 'rome', '10.0.1.2', '10.0.1.3');
const STRAY = followerLog(1, 11, 'billing', '10.0.2.1', '10.0.2.3');

const nameOf = (uri: string): string => decodeURIComponent(basename(uri));

async function output(
  files: Readonly<Record<string, string | Uint8Array>>,
  command: string,
  ...options: string[]
): Promise<string> {
  const { out, err } = await runCli([command, '.', ...options], { cwd: new LogFolder(files).path });
  return (out + err).replaceAll(/\n +/g, ' ');
}

async function myidOf(name: string, files: Files): Promise<number | undefined> {
  const { owners } = (await (await snapshotOf(files)).ensemble()).roster;
  return [...owners].find(([uri]) => nameOf(uri) === name)?.[1].node?.myid;
}

describe('a later log with the same myid', () => {
  for (const name of ['zookeeper (1).log', 'zookeeper.log.1'])
    it(`named ${name} is another ensemble's if its host and addresses differ`, async () => {
      const { ensembles, incidents } = await diagnose({ 'zookeeper.log': FIRST, [name]: STRAY });
      assert.deepEqual([ensembles.length, incidents], [2, []]);
    });

  it("is the same server's on a new host if it has the same leader", async () => {
    const moved = followerLog(1, 11, 'bern', '10.0.2.1', '10.0.1.3');
    const { incidents } = await diagnose({ 'zookeeper.log': FIRST, 'zookeeper (1).log': moved });
    assert.deepEqual(
      incidents.map(({ cause }) => cause.certainty),
      ['proven'],
    );
  });

  it('proves nothing without a link, until the user assigns it', async () => {
    const files = { 'zookeeper.log': FIRST, 'zookeeper (1).log': followerLog(1, 11, 'bern') };
    const [incident] = (await diagnose(files)).incidents;
    assert.equal(incident?.cause.certainty, 'possible');
    assert.match(
      incident.words,
      /zookeeper\.log and .*zookeeper \(1\)\.log are assumed to come from one server/,
    );
    assert.doesNotMatch(await output(files, 'incidents', '--assign', '*.log=1'), /are assumed/);
  });
});

it('a neighbour of an open log takes part if something links it, or once it is opened', async () => {
  const folder = new LogFolder({
    'a.log': FIRST,
    'b.log': PEER,
    'c.log': STRAY,
    'd.log': followerLog(1, 12, 'bern'),
  });
  const workspace = new Workspace({ unsaved: () => undefined });
  const leftOutWith = async (...names: string[]): Promise<string[]> => {
    workspace.update({ openUris: names.map((name) => folder.uri(name)) });
    const { logs, leftOut } = await workspace.snapshot();
    assert.equal(logs.length + leftOut.length, 4);
    return leftOut.map(({ uri }) => nameOf(uri));
  };
  assert.deepEqual(await leftOutWith('a.log'), ['c.log', 'd.log']);
  assert.deepEqual(await leftOutWith('a.log', 'c.log'), ['d.log']);
});

describe('a loose GC log', () => {
  const gcLog = (pauseMs = 4): string =>
    `[2026-03-02T09:59:59.000+0000][0.010s][info][gc] Using G1\n[2026-03-02T10:04:00.000+0000][241.010s][info][gc] GC(0) Pause Full (Allocation Failure) 25M->6M(512M) ${pauseMs}.000ms\n`;
  const restarted = serverLog(
    2,
    starts('10:00:00'),
    follows('10:00:02'),
    starts('10:02:00'),
    follows('10:02:02'),
    runs('10:05:00'),
  );

  it('belongs to the server beside it, unless that restarted while the JVM ran on', async () => {
    assert.equal(await myidOf('gc.log', { 'zookeeper.log': FIRST, 'gc.log': gcLog() }), 1);
    assert.match(
      await output({ 'zookeeper.log': restarted, 'gc.log': gcLog() }, 'incidents'),
      /gc\.log: server unknown, because .* another process/,
    );
  });

  it('does not go to the last of the servers that started together, if a log is missing', async () => {
    const files = { 'a.log': FIRST, 'b.log': restarted, 'gc.log': gcLog() };
    assert.equal(await myidOf('gc.log', files), undefined);
    assert.equal(
      await myidOf('gc.log', { ...files, 'c.log': restarted.replaceAll(/(?<=myid[:=])2/g, '3') }),
      1,
    );
  });

  it('goes where the user says, with a note if the server logged during its pause', async () => {
    const log = serverLog(1, starts('10:00:00'), follows('10:00:02'), runs('10:03:50'), runs('10:05:00'));
    const answerWith = (pauseMs: number): Promise<string> =>
      output({ 'zookeeper.log': log, 'gc.log': gcLog(pauseMs) }, 'incidents', '--assign', 'gc.log=1');
    assert.match(
      await answerWith(21_000),
      /You assigned gc\.log to server 1, but zookeeper\.log has lines from within/,
    );
    assert.doesNotMatch(await answerWith(2_000), /You assigned/);
  });
});

const syslog = (...hosts: string[]): string =>
  hosts.map((host, at) => `Mar  2 10:01:0${at} ${host} backup[7]: step ${at}\n`).join('');

it('a syslog belongs to the host that all its lines name', async () => {
  const files = { 'a.log': FIRST, 'b.log': PEER };
  assert.equal(await myidOf('messages', { ...files, messages: syslog('rome', 'rome', 'rome') }), 2);
  assert.equal(await myidOf('messages', { ...files, messages: syslog('rome', 'oslo', 'rome') }), undefined);
});

it('servers on one host keep their own roles', async () => {
  const leader = serverLog(
    3,
    starts('10:00:00'),
    '10:00:01 INFO Environment: Server environment:host.name=oslo',
    leads('10:00:02'),
    runs('10:05:00'),
  );
  const answer = await output({ 'a.log': FIRST, 'b.log': leader }, 'correlate', '--at', 'a.log:5');
  assert.match(answer, /server 3 +looking → leader/);
});

describe('a copy', () => {
  const lines = FIRST.split(/(?<=\n)/);
  for (const [title, name, text] of [
    ['that is equal', 'zookeeper (1).log', FIRST],
    ['that is shorter', 'old/zookeeper.log', lines.slice(0, -1).join('')],
    ['that is compressed', 'zookeeper.log.gz', gzipSync(FIRST)],
    ['that begins later', 'zookeeper.out', lines.slice(2).join('')],
  ] as const)
    it(`${title} adds no row to the merge`, async () =>
      assert.equal(
        (await output({ 'zookeeper.log': FIRST, [name]: text }, 'merge')).match(/Successfully connected/g)
          ?.length,
        1,
      ));

  it('is not listed in a correlation, but can start one', async () => {
    const files = { 'a.log': FIRST, 'a (1).log': FIRST, 'b.log': PEER };
    assert.doesNotMatch(await output(files, 'correlate', '--at', 'b.log:5'), /\(1\)/);
    assert.match(await output(files, 'correlate', '--at', 'a (1).log:5'), /b\.log/);
  });

  it("is none if it lies in another server's folder", async () => {
    const messages = syslog('localhost', 'localhost', 'localhost');
    const files = {
      'zk-1/a.log': FIRST,
      'zk-2/a.log': PEER,
      'zk-1/messages': messages,
      'zk-2/messages': messages,
    };
    assert.equal((await output(files, 'merge')).match(/step 1/g)?.length, 2);
  });
});
