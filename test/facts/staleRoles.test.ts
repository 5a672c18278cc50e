import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, ensemble, follows, leads, serverLog, starts } from '../support/diagnosis.ts';

const losesLeader = (time: string): string =>
  `${time} WARN Learner: Exception when following the leader\njava.io.EOFException\n${time}.010 INFO QuorumPeer: LOOKING`;

describe('an earlier role', () => {
  it('is not named as the leader of a server that followed a later one', async () => {
    const { incidents } = await diagnose(
      ensemble({
        1: [
          losesLeader('10:01:00'),
          follows('10:01:02').replace('\n', '\n10:01:02.100 INFO Learner: Set the current epoch to 2\n'),
          losesLeader('10:02:00'),
          follows('10:02:12'),
        ],
        2: [
          losesLeader('10:01:00'),
          leads('10:01:02', 2),
          '10:01:59 INFO QuorumPeer: LOOKING',
          leads('10:02:12', 3),
        ],
        3: ['10:02:10 INFO QuorumPeer: LOOKING', follows('10:02:12')],
      }),
    );
    const titles = incidents
      .flatMap(({ lines }) => lines)
      .filter(({ instant }) => new Date(instant).getUTCMinutes() === 2)
      .map(({ title }) => title);
    assert.match(titles.join('\n'), /server 1 lost the connection to the leader \(server 2\)/);
  });

  it('as a standalone server does not cost server 0 its id', async () => {
    const standalone =
      '09:00:00 INFO ZooKeeperServerMain: Starting server\n09:00:01 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181\n09:00:05 INFO ZooKeeperServer: Established session 0x17a000000000001 with negotiated timeout 30000 for client /10.0.0.9:41000';
    const log = serverLog(
      0,
      standalone,
      starts('10:00:00'),
      follows('10:00:02'),
      losesLeader('10:01:00'),
      follows('10:01:02'),
    );
    const { incidents } = await diagnose({ 'zookeeper.log': log });
    assert.equal(incidents.at(-1)?.first.myid, 0);
  });
});
