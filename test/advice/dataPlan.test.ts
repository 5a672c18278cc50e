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

  it('starts an intact server first', async () =>
    assert.match(
      await adviceFor(DAMAGED, endingWith(waits('10:01:00'), [runs('10:02:00')], damaged)),
      /\nStart server 2, if still down\.\nGo on only if .*\nStop server 3/,
    ));

  it('lets the operator choose the source if no quorum is left, and names both folders', async () =>
    assert.match(
      await adviceFor(DAMAGED, endingWith(waits('10:02:00'), damaged, damaged)),
      /Choose the server that has the data to keep.*\n\[outage\] Stop all servers.*\n.*move version-2 in both dataDir and dataLogDir aside\. \$ mv .*\n.*\$ ssh CHOSEN_HOST /,
    ));

  it('offers to move a log aside only if it may hold nothing but zeros', async () => {
    const adviceOn = (magic: number): Promise<string> =>
      adviceFor(
        DAMAGED,
        failingServers(
          [1],
          `Transaction log: /srv/txn/version-2/log.2f has invalid magic number ${magic} != 1514884167`,
        ),
      );
    assert.match(
      await adviceOn(0),
      /\nCompare .*\n.*still no Mode.*\n.* only zeros, move only that file .*\$ od .*\/log\.2f /,
    );
    assert.doesNotMatch(await adviceOn(77), /only zeros/);
  });

  it('leaves version-2 alone if only myid is missing', async () =>
    assert.match(
      await adviceFor('data-damaged/wiped', failingServers([1, 2, 3], 'myid file is missing')),
      /If version-2 is still there, leave it as it is\..*\nWrite only /,
    ));

  it('has no command that moves data if the other logs are missing', async () => {
    const advice = await adviceFor(DAMAGED, endingWith(damaged));
    assert.match(advice, /Go on only if .* all the data to keep/);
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
    assert.match(await adviceWith('/srv/a'), /last successful start\.[^]*\$ mv \/srv\/a\/version-2 /);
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

describe('a start without a quorum', () => {
  const FULL = 'disk/full';
  const written = snapshots('10:00:30', '100000040');
  const stale = [written, failsToLoad('10:00:40', 'No space left on device')];
  const last = [written, runs('10:02:00'), failsToLoad('10:02:05', 'An unknown error')];
  const backWith = (zxid: string): string[] => [
    written,
    runs('10:02:00'),
    votes('10:02:05', 1, zxid),
    runs('10:03:00'),
  ];

  it('begins with the last leader if another server is empty', async () =>
    assert.match(
      await adviceFor(FULL, endingWith(backWith('0x0'), stale, last)),
      /^Before you stop.*\n.*empty database on server 1\. .* missing on server 2\.[^]*\nStart server 3 first.*\nRestart server 2\.[^]*znodes that you noted/,
    ));

  it('does so if the log of the leader falls quiet early', async () =>
    assert.match(
      await adviceFor(FULL, endingWith(backWith('0x0'), stale, [written, runs('10:01:00')])),
      /\nStart server 3 first/,
    ));

  it('does so if a server came back with less data', async () =>
    assert.match(
      await adviceFor(FULL, endingWith(backWith('0x100000010'), stale, last)),
      /missing on servers 1 and 2\.[^]*\nStart server 3 first/,
    ));

  it('does so if one server is stale and the others are down', async () =>
    assert.match(await adviceFor(FULL, endingWith(last, stale, last)), /\nStart server 3 first/));

  it('suggests no server if all that served last are empty or damaged', async () =>
    assert.match(
      await adviceFor(
        FULL,
        endingWith(backWith('0x0'), stale, [written, runs('10:02:00'), failsToLoad('10:02:05', CRC)]),
      ),
      /\nBegin with the server that has the data to keep/,
    ));

  it('needs no copy with a quorum, beside the running last leader, or if all stopped together', async () => {
    const running = [written, runs('10:05:00')];
    const waiting = [written, '10:02:02 INFO QuorumPeer: LOOKING', runs('10:03:00')];
    for (const files of [
      endingWith(running, stale, running),
      endingWith(last, stale, waiting),
      endingWith(stale, stale, stale),
    ])
      assert.doesNotMatch(await adviceFor(FULL, files), /Before you stop|must run first/);
  });

  it('has the volume mounted before chown if version-2 is gone', async () => {
    const adviceOn = (error: string): Promise<string> =>
      adviceFor(
        'disk/no-permission',
        failingServers([1, 2, 3], `${error} data directory /srv/txn/version-2`),
      );
    assert.match(
      await adviceOn('Unable to create'),
      /^Check .* servers 1, 2 and 3 .* mount any missing volume.*\nBefore you stop[^]*\nSkip this step if only the mount/,
    );
    assert.match(await adviceOn('Cannot write to'), /^Give the user that runs servers 1, 2 and 3 /);
  });
});

describe('a start after a missed restart', () => {
  const down = [runs('10:01:00'), failsToLoad('10:01:05', 'No space left on device')];
  const back = (time: string, myid: number): string[] => [
    votes(`${time}:00`, myid, '0x100000040'),
    myid === 3 ? leads(`${time}:02`, 2) : follows(`${time}:02`),
    runs('10:05:00'),
  ];

  it('comes after a copy, and after a restore if the others lost data', async () =>
    assert.match(
      await adviceFor('disk/full', endingWith(down, back('10:02', 2), back('10:02', 3))),
      /^Before you stop.*\nCompare .*Server 1 missed a restart.*\n\[outage\] Skip this step and the next, unless .* servers 2 and 3\.[^$\n]*\n\[data\] [^$\n]*\n[^]*Restart server 1\.[^]*same or only behind/,
    ));

  it('needs no copy if another server handed the data on, or if it joined after that restart', async () => {
    for (const files of [
      endingWith(down, back('10:02', 2), [runs('10:05:00')]),
      endingWith(down, back('10:02', 2), [runs('10:02:50'), ...back('10:03', 3)]),
      endingWith(
        [...back('10:02', 1), failsToLoad('10:05:05', 'No space left on device')],
        ...[2, 3].map((myid) => [...back('10:02', myid), runs('10:07:00')]),
      ),
    ])
      assert.doesNotMatch(await adviceFor('disk/full', files), /Before you stop/);
  });
});

describe('the plan for running servers with bad data', () => {
  const ACL = ['10:02:00 ERROR ReferenceCountedACLCache: ERROR: ACL not available for long 7'];
  const MISMATCH = 'WARN RateLogger: Message:Digests are not matching. Value is Zxid. Value:4294967300';

  it('gives the same steps whichever servers log the mismatch', async () => {
    const lines = [`10:02:00 ${MISMATCH}`];
    const advice = await adviceFor(DIVERGED, ensemble({ 2: lines }));
    assert.match(
      advice,
      /do not show whose data is right.*\n.*If the leader has the data to keep, .* one at a time/,
    );
    assert.doesNotMatch(advice, /servers? \d/);
    for (const files of [ensemble({ 3: lines }), ensemble({ 1: lines, 2: lines })])
      assert.equal(await adviceFor(DIVERGED, files), advice);
  });

  it('is not repeated if only replayed transactions mismatch after a restart', async () => {
    const count = (zxid: number): string =>
      `10:03:05 WARN RateLogger: [4 times] Message: Digests are not matching. Value is Zxid. Last value:${zxid}`;
    const adviceAfter = (...lines: readonly string[]): Promise<string> => {
      const replay = votes('10:03:00', 2, '0x100000008').replace(
        '10:03:00.400',
        `10:03:00.300 ${MISMATCH}\n$&`,
      );
      return adviceFor(
        DIVERGED,
        ensemble({ 2: [`10:02:00 ${MISMATCH}`, replay, follows('10:03:02'), ...lines] }),
      );
    };
    assert.doesNotMatch(await adviceAfter(count(0x100000008)), /resync/);
    for (const lines of [[], [count(0x100000009)], [count(0x100000008), `10:04:00 ${MISMATCH}`]])
      assert.match(await adviceAfter(...lines), /resync/);
  });

  it('ends at the comparison if a znode fails on all servers', async () =>
    assert.match(
      await adviceFor('data-damaged/missing-acl', ensemble({ 1: ACL, 2: ACL, 3: ACL })),
      /\nCompare .*Go on only if that znode still fails on some servers, but not on all/,
    ));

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
    await checkNoDiagnosis(DIVERGED, loading(duplicate, mismatch.replace('Message:', 'Message: '), count));
    for (const files of [
      loading(duplicate, mismatch),
      loading(mismatch, count),
      loading(duplicate, mismatch, count, `10:02:00.360 ${MISMATCH}`),
    ])
      assert.match(await adviceFor(DIVERGED, files), /resync/);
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
    assert.match(
      await adviceFor(LOST, files),
      /\nCompare .*Do not start server 1 yet: the only copy.*\n.*Choose the server/,
    );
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

  it('finds a changed dataLogDir on a follower, and sets later snapshots aside', async () => {
    const logsIn = (time: string, path: string): string =>
      directories(time, '/srv/zk').replace('/srv/zk', path);
    const withLeaderAt = (zxid: string): Files => ({
      'zk-1/zookeeper.log': serverLog(
        1,
        starts('10:00:00'),
        follows('10:00:02'),
        logsIn('10:00:02.400', '/srv/old'),
        before,
        votes('10:02:00', 1, '0x0'),
        follows('10:02:02'),
        logsIn('10:02:02.400', '/srv/new'),
        runs('10:03:00'),
      ),
      'zk-3/zookeeper.log': serverLog(3, votes('10:02:00', 3, zxid), leads('10:02:02', 2), runs('10:03:00')),
    });
    assert.match(
      await adviceFor(LOST, withLeaderAt('0x0')),
      /^.*\$ tar .*\/srv\/old\/version-2[^]*Go back to dataLogDir=“\/srv\/old”.* later zxid than snapshot\.0 /,
    );
    await checkNoDiagnosis(LOST, withLeaderAt('0x100000040'));
  });

  it('copies the directory that the last run logged, whatever zoo.cfg says', async () =>
    assert.match(
      await adviceFor(LOST, {
        ...restarted('/srv/a', '/srv/b', '0'),
        'zoo.cfg': 'tickTime=2000\nclientPort=2181\ndataDir=/srv/a\n',
      }),
      /\$ tar cf - \/srv\/b\/version-2 \/srv\/a\/version-2 \|/,
    ));

  it('finds a changed dataLogDir from a start that replayed nothing', async () => {
    const logOf = (myid: number, folder: string, zxid: string, snapshotTime: string): string => {
      const joins = (time: string, path: string, epoch: number): string[] => [
        myid === 3 ? leads(time, epoch) : follows(time),
        directories(`${time}.050`, '/srv/zk').replace('/srv/zk', `${path}${myid}`),
      ];
      const lines = [
        starts('10:00:00'),
        ...joins('10:00:02', '/srv/old', 2),
        snapshots(snapshotTime, '100000040'),
        votes('10:02:00', myid, zxid),
        '10:02:00.300 INFO FileSnap: Reading snapshot /srv/zk/version-2/snapshot.100000040',
        ...joins('10:02:02', folder, 3),
        runs('10:03:00'),
      ];
      return serverLog(myid, ...lines.join('\n').split('\n').sort());
    };
    const after = (folder: string, zxid: string, snapshotTime = '10:01:00'): Files =>
      Object.fromEntries(
        [1, 2, 3].map((myid) => [`zk-${myid}/zookeeper.log`, logOf(myid, folder, zxid, snapshotTime)]),
      );
    await checkDiagnosis(LOST, after('/srv/new', '0x100000040'), {
      certainty: 'likely',
      words: /^Committed data was probably lost when dataLogDir changed/,
      evidence: /Reading snapshot/,
      fix: /each server's former dataLogDir\. .* later zxid than snapshot\.100000040 /,
    });
    // The logs were moved too, nothing was changed, or nothing was written after the election.
    await checkNoDiagnosis(LOST, after('/srv/new', '0x100000055'));
    await checkNoDiagnosis(LOST, after('/srv/old', '0x100000040'));
    await checkNoDiagnosis(LOST, after('/srv/new', '0x100000040', '10:00:02.100'));
  });

  it('takes the data and its copy out of /tmp', async () =>
    assert.match(
      await adviceFor(LOST, restarted('/tmp/zk', '/tmp/zk', '0')),
      /ssh OTHER_HOST[^]*Move “\/tmp\/zk” out of \/tmp/,
    ));

  it('leaves an ensemble alone that was formed after the loss', async () =>
    assert.match(
      await adviceFor(LOST, restarted('/srv/a', '/srv/a', '0', starts('10:04:00'), follows('10:04:02'))),
      /leave the data as it is\.$/,
    ));
});
