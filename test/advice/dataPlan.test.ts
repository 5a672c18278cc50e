import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { adviceFor, config, environment, failingServers, failsToLoad } from '../support/advice.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';

const CRC = 'CRC check failed';
const DAMAGED = 'data-damaged/transaction-log';
const LOST = 'data-damaged/lost-writes';
const DIVERGED = 'data-damaged/diverged';

const votes = (time: string, myid: number, zxid: string): string =>
  `${starts(time)}\n${time}.500 INFO FastLeaderElection: New election. My id = ${myid}, proposed zxid=${zxid}`;
const snapshots = (time: string, zxid: string): string =>
  `${time} INFO FileTxnSnapLog: Snapshotting: 0x${zxid} to /srv/zk/version-2/snapshot.${zxid}`;
const directories = (time: string, path: string): string =>
  `${time} INFO ZooKeeperServer: Created server with tickTime 2000 minSessionTimeout 4000 maxSessionTimeout 40000 datadir ${path}/version-2 snapdir ${path}/version-2`;

/** Three servers that elect server 3. Each log ends with its own lines. */
const endingWith = (...all: readonly (readonly string[])[]): Files =>
  Object.fromEntries(
    all.flatMap((lines, index) => [
      [
        `zk-${index + 1}/zookeeper.log`,
        serverLog(
          index + 1,
          starts('10:00:00'),
          index === 2 ? leads('10:00:02') : follows('10:00:02'),
          ...lines,
        ),
      ],
      [`zk-${index + 1}/zoo.cfg`, config()],
    ]),
  );

describe('the plan for damaged data', () => {
  const damaged = [runs('10:02:00'), failsToLoad('10:03:00', CRC)];
  const waits = (lastSeen: string): string[] => [
    runs(lastSeen),
    votes('10:03:00', 1, '0x100000010'),
    runs('10:03:40'),
  ];

  it('starts an intact server first, and warns of one that left earlier', async () =>
    assert.match(
      await adviceFor(DAMAGED, endingWith(waits('10:01:00'), [runs('10:02:00')], damaged)),
      /^Check .* Start server 2, .* probably on server 2\. The data of server 1 may be older.*\nStop server 3/,
    ));

  it('copies from the only intact server only if it was in the last quorum', async () => {
    assert.match(
      await adviceFor(DAMAGED, endingWith(waits('10:02:00'), damaged, damaged)),
      /on servers 2 and 3 with that of server 1/,
    );
    assert.match(
      await adviceFor(DAMAGED, endingWith(waits('10:01:00'), damaged, damaged)),
      /do not show an intact server with the newest data/,
    );
  });

  it('has no command that moves data if the other logs are missing', async () => {
    const advice = await adviceFor(DAMAGED, endingWith(damaged));
    assert.match(advice, /Go on only if .* Node count and znodes that you expect/);
    assert.doesNotMatch(advice, /\$ mv/);
  });

  it('takes the directories from an earlier run only if dataDir is unchanged', async () => {
    const adviceWith = (path: string): Promise<string> => {
      const failure = failsToLoad('10:01:10', CRC, '3.8.4').replace(
        '10:01:10.400',
        `10:01:10.350 INFO FileSnap: Reading snapshot ${path}/version-2/snapshot.0\n$&`,
      );
      const log = serverLog(
        1,
        starts('10:00:00'),
        follows('10:00:02'),
        directories('10:00:02.400', '/srv/a'),
        failure,
      );
      return adviceFor(DAMAGED, { ...ensemble(), 'zk-1/zookeeper.log': log });
    };
    assert.match(await adviceWith('/srv/a'), /last successful start\. \$ mv \/srv\/a\/version-2 /);
    assert.doesNotMatch(await adviceWith('/srv/b'), /\$ mv/);
  });

  it('offers snapshot.trust.empty only if the data may be from 3.4', async () => {
    const adviceAfter = (version: string): Promise<string> => {
      const lines = [
        environment('10:00:02.400', `zookeeper.version=${version}`),
        failsToLoad('10:03:00', 'No snapshot found, but there are log entries.', '3.8.4'),
      ];
      return adviceFor('data-damaged/no-snapshot', endingWith(lines, lines, lines));
    };
    assert.match(await adviceAfter('3.4.14'), /Set snapshot\.trust\.empty/);
    assert.doesNotMatch(await adviceAfter('3.8.4'), /trust/);
  });
});

describe('the plan for running servers with bad data', () => {
  const ACL = ['10:02:00 ERROR ReferenceCountedACLCache: ERROR: ACL not available for long 7'];
  const MISMATCH = 'WARN RateLogger: Message:Digests are not matching. Value is Zxid. Value:4294967300';

  it('resyncs one at a time from an unaffected leader', async () =>
    assert.match(
      await adviceFor('data-damaged/missing-acl', ensemble({ 1: ACL, 2: ACL })),
      /right data is on server 3.*\nStop server 1,[^]*Then do the same on server 2/,
    ));

  it('stops none if all are affected, or if most disagree with the leader', async () => {
    const lines = [`10:02:00 ${MISMATCH}`];
    assert.doesNotMatch(
      await adviceFor('data-damaged/missing-acl', ensemble({ 1: ACL, 2: ACL, 3: ACL })),
      /Stop|Move/,
    );
    assert.doesNotMatch(await adviceFor(DIVERGED, ensemble({ 1: lines, 2: lines })), /Stop|Move/);
  });

  it('is the same for a second finding', async () => {
    const files = {
      ...failingServers([1], CRC),
      'zk-2/zookeeper.log': ensemble({ 2: [`10:00:30 ${MISMATCH}`] })['zk-2/zookeeper.log']!,
    };
    const advice = await adviceFor(DAMAGED, files);
    assert.match(advice, /\nStop server 1,[^]*Then do the same on server 2/);
    assert.equal(await adviceFor(DIVERGED, files), advice);
  });

  it('is not needed if the digests match again after duplicate transactions', async () => {
    const duplicate =
      '10:02:00.300 ERROR FileTxnSnapLog: 4294967310(highestZxid) > 4294967300(next log) for type 5';
    const mismatch = `10:02:00.301 ${MISMATCH}`;
    const count =
      '10:02:00.350 WARN RateLogger: [9 times] Message: Digests are not matching. Value is Zxid. Last value:4294967309';
    const loading = (...lines: readonly string[]): Files =>
      ensemble({
        1: [starts('10:02:00').replace('10:02:00.400', `${lines.join('\n')}\n$&`), follows('10:02:02')],
      });
    await checkNoDiagnosis(DIVERGED, loading(duplicate, mismatch, count));
    for (const files of [
      loading(duplicate, mismatch),
      loading(mismatch, count),
      loading(duplicate, mismatch, count, `10:02:00.360 ${MISMATCH}`),
    ])
      assert.match(await adviceFor(DIVERGED, files), /Stop server 1/);
  });
});

describe('the plan for lost data', () => {
  const before = snapshots('10:01:00', '100000040');

  it('keeps another finding from emptying the only copy', async () => {
    const refuses = (time: string): string =>
      `${time} INFO QuorumPeer: FOLLOWING\n${time}.100 WARN Follower: Exception when following the leader\njava.io.IOException: Leaders epoch, 1 is less than accepted epoch, 2\n${time}.200 INFO QuorumPeer: LOOKING`;
    const files = endingWith(
      [
        before,
        votes('10:02:10', 1, '0x100000040'),
        refuses('10:02:11'),
        refuses('10:02:12'),
        refuses('10:02:50'),
      ],
      [before, votes('10:02:00', 2, '0x0'), follows('10:02:02'), runs('10:02:50')],
      [before, votes('10:02:00', 3, '0x0'), leads('10:02:02'), runs('10:02:50')],
    );
    assert.match(await adviceFor('epoch/ahead-of-leader', files), /^Do not empty .* server 1\.[^\n]*$/);
    assert.match(await adviceFor(LOST, files), /with that of server 1[^]*Node count.* at least 0x100000040/);
    assert.match(await adviceFor(LOST, files), /^[^\n]*only copy.*Stop it now if it runs/);
  });

  it('keeps another finding from starting the server with the only copy', async () => {
    const files = endingWith(
      [before, failsToLoad('10:01:30', 'Input/output error')],
      [before, votes('10:02:00', 2, '0x0'), follows('10:02:02'), runs('10:02:50')],
      [before, votes('10:02:00', 3, '0x0'), leads('10:02:02'), runs('10:02:50')],
    );
    assert.match(
      await adviceFor('disk/io-error', files),
      /^Look for disk errors.*\nDo not empty or start [^\n]*$/,
    );
  });

  it('reports discarded transactions only if a repaired server helped to elect the leader', async () => {
    const after = (...failure: readonly string[]): Files =>
      endingWith(
        [before, votes('10:02:00', 1, '0x100000040'), follows('10:02:02'), runs('10:05:00')],
        [before, votes('10:03:00', 2, '0x100000070'), follows('10:03:02'), runs('10:05:00')],
        [before, ...failure, votes('10:02:00', 3, '0x100000040'), leads('10:02:02', 2), runs('10:05:00')],
      );
    await checkDiagnosis(LOST, after(failsToLoad('10:01:30', CRC)), {
      certainty: 'possible',
      servers: [2],
      words: /^Server 2 discarded transactions/,
      evidence: /0x100000070/,
    });
    await checkNoDiagnosis(LOST, after());
  });

  const runsAlone = (time: string, path: string, zxid: string): string =>
    [
      `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`,
      `${time}.100 INFO ZooKeeperServerMain: Starting server`,
      directories(`${time}.200`, path),
      `${time}.300 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181`,
      snapshots(`${time}.400`, zxid),
      runs(`${time}.900`),
    ].join('\n');
  const restarted = (from: string, to: string, zxid: string, ...later: readonly string[]): Files => ({
    'zookeeper.log': serverLog(
      1,
      runsAlone('10:00:00', from, '40'),
      runsAlone('10:02:00', to, zxid),
      ...later,
    ),
  });

  it('names a changed dataDir before any write, unless the data moved too', async () => {
    await checkDiagnosis(LOST, restarted('/srv/a', '/srv/b', '0'), {
      certainty: 'proven',
      words: /dataDir changed from “\/srv\/a” to “\/srv\/b”/,
      evidence: /Snapshotting: 0x0/,
      fix: /Go back to dataDir=“\/srv\/a”/,
    });
    await checkNoDiagnosis(LOST, restarted('/srv/a', '/srv/b', '40'));
  });

  it('takes the data and its copy out of /tmp', async () =>
    assert.match(
      await adviceFor(LOST, restarted('/tmp/zk', '/tmp/zk', '0')),
      /mktemp -d ~[^]*Move “\/tmp\/zk” out of \/tmp/,
    ));

  it('leaves an ensemble alone that was formed after the loss', async () =>
    assert.match(
      await adviceFor(LOST, restarted('/srv/a', '/srv/a', '0', starts('10:04:00'), follows('10:04:02'))),
      /leave the data as it is\.$/,
    ));
});
