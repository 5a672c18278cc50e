import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { correlateAt } from '../support/workspace.ts';
import {
  LEADER,
  LEARNER,
  SOCKET,
  RETRANSMITTED,
  unixSeconds,
  CONFIG,
  incidentFolder,
  correlateSecondTimeout,
  retransmissions,
} from './retransmissionWindowHelpers.ts';

describe('the correlation window of a read timeout that follows TCP retransmissions', () => {
  it('extends back to the first retransmission on the connection that timed out', async () => {
    const folder = incidentFolder();
    folder.write(`${LEADER}/tcpmon.txt`, tcpmon());
    const answer = await correlateSecondTimeout(folder);
    const found = retransmissions(answer);
    const own = found.filter(({ text }) => text.includes(SOCKET));
    assert.deepEqual(
      own.map(({ instant }) => instant / 1000),
      RETRANSMITTED.map(unixSeconds),
    );
    // Another learner's retransmission is shown if it falls in the window, but does not widen it.
    assert.deepEqual(
      found.filter((hit) => !own.includes(hit)).map(({ instant }) => instant / 1000),
      [unixSeconds('02:32:10')],
    );
  });

  it('is not widened by much earlier retransmissions on a socket with the same address', async () => {
    const folder = incidentFolder();
    const early = tcpmon().replaceAll(
      / 16981147(\d\d)$/gm,
      (_, lastDigits: string) => ` ${1698114700 + Number(lastDigits) - 100}`,
    );
    folder.write(`${LEADER}/tcpmon.txt`, early);
    const { window } = await correlateAt(folder, `${LEADER}/zookeeper.log`, 3);
    assert.equal(window.reason, '10 s before: tickTime 2000 × syncLimit 5');
  });

  it("is also extended from the learner's log, where the leader's quorum port identifies the connection", async () => {
    const folder = incidentFolder();
    folder.write(`${LEADER}/tcpmon.txt`, tcpmon());
    folder.write(`${LEADER}/myid`, '9\n');
    const servers = 'server.8=10.255.0.141:2888:3888\nserver.9=10.255.0.143:2888:3888\n';
    folder.write(`${LEARNER}/zoo.cfg`, `${CONFIG}${servers}`);
    folder.write(
      `${LEARNER}/zookeeper.log`,
      '2023-10-24T10:32:31,690 [myid:] - WARN  [QuorumPeer[myid=8](plain=10.255.0.141:2181)(secure=disabled):Follower@100] - Exception when following the leader\n' +
        'java.net.SocketException: Connection reset\n',
    );
    const { window } = await correlateAt(folder, `${LEARNER}/zookeeper.log`, 0);
    assert.match(
      window.reason,
      /^10 s before: .* syncLimit 5, assuming a timeout closed the connection; extended to 42\.7 s for TCP retransmissions on …:2888 → …:41168$/,
    );
  });
});

/** Returns a tcpmon export of two of the leader's quorum sockets, with one line each per second. */
function tcpmon(): string {
  const rises = new Set(RETRANSMITTED.map(unixSeconds));
  const lines: string[] = [];
  let [own, other] = [487, 12];
  for (let at = unixSeconds('02:31:20'); at <= unixSeconds('02:32:50'); at++) {
    own += rises.has(at) ? 1 : 0;
    other += at === unixSeconds('02:31:30') || at === unixSeconds('02:32:10') ? 1 : 0;
    for (const [peer, total] of [
      ['::ffff:10.255.0.141:41168', own],
      ['::ffff:10.255.0.109:55012', other],
    ])
      lines.push(
        `tcp,LocalAddr=::ffff:10.255.0.143:2888,PeerAddr=${peer},Hostname=${LEADER},Process=cmd:java;pid:5283;fd:167 RetransTotal=${total} ${at}`,
      );
  }
  return `${lines.join('\n')}\n`;
}
