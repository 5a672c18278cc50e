import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';

const newLog = (time: string, zxid: string): string =>
  `${time} INFO FileTxnLog: Creating new log file: log.${zxid}`;
const snapshot = (time: string, zxid: string): string =>
  `${time} INFO FileTxnSnapLog: Snapshotting: 0x${zxid} to /data/version-2/snapshot.${zxid}`;

/** The lines of a server that restarts with data up to `zxid`. */
const restartsAt = (time: string, myid: number, zxid: string): string =>
  `${starts(time)}\n${time}.500 INFO FastLeaderElection: New election. My id = ${myid}, proposed zxid=0x${zxid}`;

/** The lines of a server that becomes a follower, with `line` showing how it synced with the leader. */
const syncs = (time: string, line: string): string => follows(time).replace('\n', `\n${time}.100 ${line}\n`);
const truncates = (zxid: string): string =>
  `WARN Learner: Truncating log to get in sync with the leader 0x${zxid}`;
const getsSnapshot = (zxid: string): string => `INFO Learner: Getting a snapshot from leader 0x${zxid}`;

const WRITES = [newLog('10:00:05', '100000001'), snapshot('10:00:30', '100000200'), runs('10:01:00')];

/** Servers 2 and 3 restart with data up to `zxid`, and elect 3 before server 1 returns with all the data. */
const restartedWith = (zxid: string, sync: string): Files =>
  ensemble({
    1: [...WRITES, restartsAt('10:01:20', 1, '100000300'), syncs('10:01:22', sync)],
    2: [...WRITES, restartsAt('10:01:05', 2, zxid), follows('10:01:07')],
    3: [...WRITES, restartsAt('10:01:05', 3, zxid), leads('10:01:07', 2)],
  });

describe('the rule for lost writes', () => {
  it('finds a majority with empty databases that overwrites the data of the other server', async () => {
    await checkDiagnosis('data-damaged/lost-writes', restartedWith('0', truncates('100000000')), {
      certainty: 'proven',
      servers: [1, 3],
      words:
        /^Committed data was lost\. Server 3 had reached at least zxid 0x100000200, but became the leader with an empty database\. Server 1 then discarded/,
      evidence: /Truncating log/,
      fix: /copy version-2.* Stop all servers.* copy the chosen data into its place/,
    });
  });

  it('finds an ensemble that restarts from older data', async () => {
    await checkDiagnosis('data-damaged/lost-writes', restartedWith('100000100', truncates('100000100')), {
      certainty: 'proven',
      words: /became the leader with data that ends at 0x100000100/,
      evidence: /proposed zxid=0x100000100/,
    });
  });

  it('takes no failed sync with an outdated candidate for a loss', async () => {
    const diff = 'INFO Learner: Getting a diff from the leader 0x100000100';
    const before = [...WRITES, restartsAt('10:01:20', 1, '100000100')];
    const failed = [
      '10:01:22 INFO QuorumPeer: FOLLOWING',
      '10:01:22.050 INFO QuorumPeer: Peer state changed: following - discovery',
      `10:01:22.100 ${diff}`,
      '10:01:32 WARN Follower: Exception when following the leader',
      '10:01:32.100 INFO QuorumPeer: LOOKING',
      syncs('10:01:40', getsSnapshot('200000005')),
    ];
    await checkNoDiagnosis('data-damaged/lost-writes', ensemble({ 1: [...before, ...failed] }));
    await checkDiagnosis('data-damaged/lost-writes', ensemble({ 1: [...before, syncs('10:01:22', diff)] }), {
      certainty: 'proven',
      words: /took over a leader's data that ends at 0x100000100/,
      evidence: /Getting a diff/,
    });
  });

  it('needs only the log of the server that discarded its data', async () => {
    const { 'zk-1/zookeeper.log': log = '' } = restartedWith('0', getsSnapshot('100000000'));
    await checkDiagnosis(
      'data-damaged/lost-writes',
      { 'zk-1/zookeeper.log': log },
      {
        certainty: 'proven',
        words: /took over a leader's data that ends at 0x100000000/,
        evidence: /Getting a snapshot/,
      },
    );
  });

  it('warns against starting the server that still has the data', async () => {
    const files = {
      ...restartedWith('0', ''),
      'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), ...WRITES),
    };
    await checkDiagnosis('data-damaged/lost-writes', files, {
      certainty: 'proven',
      words: /empty database/,
      evidence: /proposed zxid=0x0/,
      fix: /Do not start server 1 yet: the only copy may be there.* Choose the server/,
    });
  });

  it('finds a standalone server that restarts empty', async () => {
    const run = (minute: string, zxid: string): string[] => [
      `${minute}:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`,
      `${minute}:00.100 INFO ZooKeeperServerMain: Starting server`,
      `${minute}:00.300 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181`,
      newLog(`${minute}:05`, zxid),
      runs(`${minute}:50`),
    ];
    const restarted = (zxid: string): Files => ({
      'zookeeper.log': serverLog(1, ...run('10:00', '1f4'), ...run('10:01', zxid)),
    });
    await checkDiagnosis('data-damaged/lost-writes', restarted('1'), {
      certainty: 'proven',
      words: /at least zxid 0x1f4, but restarted with an empty database/,
      evidence: /log\.1$/m,
    });
    await checkNoDiagnosis('data-damaged/lost-writes', restarted('1f5'));
  });

  it('ignores a restart of all servers with their data', async () => {
    await checkNoDiagnosis(
      'data-damaged/lost-writes',
      restartedWith('100000300', 'INFO Learner: Getting a diff from the leader 0x100000300'),
    );
  });

  it('ignores lines that only seem older because the clock was set back', async () => {
    const joined = syncs('10:03:02', 'INFO Learner: Getting a diff from the leader 0x100000300');
    const lines = [
      ...WRITES,
      restartsAt('10:03:00', 1, '100000300'),
      joined,
      snapshot('10:00:45', '100000900'),
    ];
    await checkNoDiagnosis('data-damaged/lost-writes', ensemble({ 1: lines }));
  });

  it('ignores the resync of one follower whose data was deleted', async () => {
    const emptied = [...WRITES, restartsAt('10:01:05', 1, '0'), syncs('10:01:07', getsSnapshot('100000300'))];
    await checkNoDiagnosis('data-damaged/lost-writes', ensemble({ 1: emptied, 2: WRITES, 3: WRITES }));
  });

  it('ignores the truncation of proposals that a deposed leader never committed', async () => {
    const deposed = [
      ...WRITES,
      newLog('10:01:02', '100000301'),
      '10:01:10 INFO QuorumPeer: LOOKING',
      '10:01:10.100 INFO FastLeaderElection: New election. My id = 3, proposed zxid=0x100000350',
      syncs('10:01:30', truncates('100000300')),
    ];
    await checkNoDiagnosis('data-damaged/lost-writes', ensemble({ 1: WRITES, 2: WRITES, 3: deposed }));
  });
});

describe('diverged data', () => {
  const mismatch = [
    runs('10:01:00'),
    '10:01:05 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
    '10:01:05.100 ERROR DataTree: First digest mismatch on txn: 7,12,4294967624,1772445600000,1',
    '10:01:05.400 INFO QuorumPeer: LOOKING',
  ];

  it('is blamed on the learner if the mismatch is in its own files', async () => {
    const diff = syncs('10:01:07', 'INFO Learner: Getting a diff from the leader 0x100000300');
    await checkDiagnosis('data-damaged/diverged', ensemble({ 1: [...mismatch, diff] }), {
      certainty: 'proven',
      words: /has diverged from the leader's/,
      evidence: /digest mismatch/,
      fix: /If the leader has the data to keep, only resync/,
    });
  });

  it('is repaired by a snapshot from the leader', async () => {
    const { problems } = await diagnose(
      ensemble({ 1: [...mismatch, syncs('10:01:07', getsSnapshot('100000300'))] }),
    );
    assert.match(problems[0]?.words ?? '', /The difference ended when server 1 got a full snapshot/);
    assert.match(problems[0]?.cause.fix ?? '', /^The logs do not show that the leader's data was right/);
  });
});
