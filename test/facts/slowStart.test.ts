import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';

const reads = (time: string): string =>
  `${time} INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg`;
const binds = (time: string): string =>
  `${time} INFO QuorumCnxManager: My election bind port: /10.0.0.1:3888`;
const looks = (time: string): string => `${time} INFO QuorumPeer: LOOKING`;
const receivesVote = (time: string, myid: number, round: number): string =>
  `${time} INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${myid}, n.state:LOOKING, n.leader:${myid}, n.round:0x${round}, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`;

async function titlesIn(files: Files): Promise<string[]> {
  const { incidents, problems } = await diagnose(files);
  return [...incidents, ...problems].map(({ title }) => title);
}

describe('a slow first start', () => {
  const beginningWith = (first: string, round: number): Files => ({
    'zk-1/zookeeper.log': serverLog(
      1,
      first,
      looks('10:00:01'),
      receivesVote('10:00:14', 2, round),
      follows('10:00:15'),
      runs('10:05:00'),
    ),
    'zk-2/zookeeper.log': serverLog(2, leads('10:00:15'), runs('10:05:00')),
  });

  it('is no incident in a log that begins in the middle of it', async () =>
    assert.deepEqual(await titlesIn(beginningWith(binds('10:00:00'), 1)), []));

  it('differs from a later election of that length', async () =>
    assert.equal((await titlesIn(beginningWith(runs('10:00:00'), 2))).length, 1));

  it('is no incident if the log ends just after it', async () => {
    const log = serverLog(1, reads('10:00:00'), binds('10:00:24'), looks('10:00:25'), runs('10:00:26'));
    assert.deepEqual(await titlesIn({ 'zk-1/zookeeper.log': log }), []);
  });

  it('explains why a peer refuses connections', async () => {
    const refused = `10:00:01 WARN QuorumCnxManager: Cannot open channel to 2 at election address /10.0.0.2:3888
java.net.ConnectException: Connection refused`;
    const dialling = { 'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), refused) };
    assert.deepEqual(await titlesIn(dialling), ['Refused by peers']);
    assert.deepEqual(
      await titlesIn({ ...dialling, 'zk-2/zookeeper.log': serverLog(2, reads('10:00:00')) }),
      [],
    );
  });
});
