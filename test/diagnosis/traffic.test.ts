import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { captureOf } from '../support/captureFile.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const TIMEOUT_AT = Date.UTC(2026, 2, 2, 10, 1, 10) / 1000;
const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const [LEADER, LEARNER] = ['10.0.0.3:2888', '10.0.0.1:40000'];

/** Gives the fields that differ from those of a healthy socket, for a second of the fault. It times out at 10. */
type Fault = (second: number) => Record<string, number>;

function exportOf(local: string, peer: string, fault: Fault, until: number): string {
  return Array.from({ length: until + 21 }, (_, index) => index - 20)
    .flatMap((second) => {
      const count = 1_000 + 20 * Math.min(second, 10);
      const counters = { BytesAcked: count, BytesReceived: count, SegsOut: count, SegsIn: count };
      const fields = {
        RecvQ: 0,
        SendQ: 0,
        Rtt: 2,
        RetransTotal: 0,
        ...counters,
        ...(second >= 0 && fault(second)),
      };
      return Object.entries(fields).map(
        ([name, value]) =>
          `tcp,LocalAddr=${local},PeerAddr=${peer},Hostname=zk-${local[7]} ${name}=${value} ${TIMEOUT_AT - 10 + second}\n`,
      );
    })
    .join('');
}

const filesWith = (leader: Fault, learner: Fault | undefined, until = 15): Files => ({
  ...ensemble({
    1: [
      `10:01:10.005 WARN Learner: Exception when following the leader\n${TIMED_OUT}\n10:01:10.010 INFO QuorumPeer: LOOKING`,
      follows('10:01:18'),
    ],
    3: [
      `10:01:10 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}`,
      '10:01:10.001 INFO LearnerHandler: Synchronously closing socket to learner 1.',
    ],
  }),
  'zk-3/zoo.cfg': `tickTime=2000\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`,
  'zk-3/tcpmon.txt': exportOf(LEADER, LEARNER, leader, until),
  ...(learner && { 'zk-1/tcpmon.txt': exportOf(LEARNER, LEADER, learner, until) }),
});

const retransmits: Fault = (second) => ({
  SendQ: 60,
  BytesAcked: 1_000,
  BytesReceived: 1_000,
  RetransTotal: Math.floor(Math.log2(second + 1)) + 2,
  Retrans: 3,
});
const hearsNothing: Fault = () => ({ BytesAcked: 1_000, BytesReceived: 1_000, SegsIn: 1_000 });
const doesNotRead: Fault = (second) => ({ RecvQ: 20 * Math.min(second, 10) });

async function answerOf(files: Files): Promise<string> {
  const { cause, traffic = [] } = (await diagnose(files)).incidents[0]!;
  return [cause.id, ...traffic.map(({ from, to, outcome }) => `${from.myid}>${to.myid} ${outcome}`)].join(
    ', ',
  );
}

describe('the traffic in tcpmon data', () => {
  it('shows the direction of a loss from both ends', async () =>
    assert.equal(
      await answerOf(filesWith(retransmits, hearsNothing)),
      'network/one-way, 3>1 lost, 1>3 delivered',
    ));

  it('does not tell a loss from a delay if it ends soon after the timeout', async () => {
    assert.equal(
      await answerOf(filesWith(retransmits, hearsNothing, 12)),
      'network/one-way, 3>1 unknown, 1>3 delivered',
    );
    await checkDiagnosis('network/timeout', filesWith(retransmits, undefined, 12), {
      certainty: 'proven',
      servers: [1],
      words: /cut off from server 3 by packet loss or delay/,
      evidence: /RetransTotal/,
      fix: /for drops.*what can hold packets/,
    });
  });

  it('is not measured after the leader logged a reset', async () => {
    const resetAt = (time: string): Files => ({
      ...filesWith(() => ({}), retransmits),
      'zk-3/zookeeper.log': ensemble({
        3: [
          `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.net.SocketException: Connection reset`,
          `${time}.001 INFO LearnerHandler: Synchronously closing socket to learner 1.`,
        ],
      })['zk-3/zookeeper.log']!,
    });
    assert.equal(await answerOf(resetAt('10:01:01')), 'network/reset');
    await checkNoDiagnosis('network/reset', resetAt('10:01:10'));
  });

  it("does not clear the leader's packets from the follower's ACKs alone", async () => {
    const { 'zk-3/tcpmon.txt': _ofLeader, ...files } = filesWith(retransmits, () => ({}));
    const early = String(files['zk-1/zookeeper.log']).replace('10:01:10,005', '10:01:09,900');
    assert.match(await answerOf({ ...files, 'zk-1/zookeeper.log': early }), /3>1 unknown/);
  });

  it('shows a freeze of a silent follower only if it read from no client either', async () => {
    const silent = ensemble({
      1: [
        '10:01:14 WARN Learner: Exception when following the leader\njava.io.EOFException\n10:01:14.010 INFO QuorumPeer: LOOKING',
        follows('10:01:15'),
      ],
    });
    const answerWith = (...clients: Fault[]): Promise<string> =>
      answerOf({
        ...filesWith(() => ({}), doesNotRead),
        'zk-1/zookeeper.log': silent['zk-1/zookeeper.log']!,
        ...Object.fromEntries(
          clients.map((fault, index) => [
            `zk-1/tcpmon-${index}.txt`,
            exportOf('10.0.0.1:2181', `10.0.0.9:5000${index}`, fault, 15),
          ]),
        ),
      });
    assert.match(await answerWith(), /^frozen\/not-reading/);
    assert.match(await answerWith(doesNotRead), /^frozen\/process/);
    assert.match(await answerWith(doesNotRead, () => ({})), /^frozen\/not-reading/);
  });

  it('takes a follower to which nothing gets through for cut off, although its log is silent', async () => {
    const silent = ensemble({
      1: [
        '10:01:14 WARN Learner: Exception when following the leader\njava.io.EOFException\n10:01:14.010 INFO QuorumPeer: LOOKING',
        follows('10:01:15'),
      ],
    });
    const files = {
      ...filesWith(retransmits, hearsNothing),
      'zk-1/zookeeper.log': silent['zk-1/zookeeper.log']!,
    };
    assert.match(await answerOf(files), /^network\/one-way/);
    const args = ['correlate', '.', '--at', '10:01:10', '--zone', 'UTC', '--json'];
    const { out } = await runCli(args, { cwd: new LogFolder(files).path });
    assert.doesNotMatch(out, /its log is silent/);
  });

  it('counts the retransmissions of the data that was lost', async () => {
    const { traffic = [] } = (await diagnose(filesWith(retransmits, hearsNothing))).incidents[0]!;
    assert.match(JSON.stringify(traffic), /not received after 5 TCP retransmissions/);
  });

  it('names the drops that an interface counted meanwhile', async () => {
    const drops = Array.from({ length: 35 }, (_, index) => {
      const count = 100 + Math.max(0, index - 20) * 3;
      return `nic,Name=eth0,Hostname=zk-3 TxDropped=${count} ${TIMEOUT_AT - 30 + index}\n`;
    });
    const files = filesWith(retransmits, hearsNothing);
    const { incidents } = await diagnose({
      ...files,
      'zk-3/tcpmon.txt': `${files['zk-3/tcpmon.txt']}${drops.join('')}`,
    });
    assert.match(JSON.stringify(incidents[0]?.cause), /TxDropped rose by 30 on “eth0” of server 3/);
  });

  it('shows a loss from one end, but not its direction', async () =>
    assert.equal(
      await answerOf(filesWith(retransmits, undefined)),
      'network/packet-loss, 3>1 unknown, 1>3 unknown',
    ));

  it("rules out a dead host without its log only if the leader at once times out on that server's next connection", async () => {
    const timesOut = (time: string, myid: number): string =>
      `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;
    const causeAfter = async (...later: string[]): Promise<string | undefined> => {
      const files = {
        ...filesWith(retransmits, undefined),
        ...ensemble({ 3: [timesOut('10:01:10', 1), ...later] }),
      };
      const ofLeader = Object.entries(files).filter(([name]) => name.startsWith('zk-3'));
      return (await diagnose(Object.fromEntries(ofLeader))).incidents[0]?.outages[0]?.fault?.id;
    };
    assert.equal(await causeAfter(timesOut('10:01:23', 1)), 'network/packet-loss');
    for (const later of [[], [timesOut('10:01:23', 2)], [timesOut('10:01:45', 1)]])
      assert.equal(await causeAfter(...later), 'network/host-unreachable');
  });

  it('shows a delay if Rtt rises', () =>
    checkDiagnosis(
      'network/delay',
      filesWith((second) => ({ ...retransmits(second), Rtt: 900 }), hearsNothing),
      {
        certainty: 'proven',
        servers: [1],
        words: /Packets from server 3 reached server 1 too late\. The other direction worked\./,
        evidence: /Rtt/,
        fix: /^Check what can hold packets between server 3 and server 1/,
      },
    ));

  it('shows a process that does not read, whatever the stray retransmissions', async () => {
    for (const perSecond of [0, 1])
      await checkDiagnosis(
        'frozen/not-reading',
        filesWith((second) => ({ RetransTotal: perSecond * second }), doesNotRead),
        {
          certainty: 'proven',
          servers: [1],
          words: /Server 1 did not read .* The network delivered the packets in both directions\./,
          evidence: /RecvQ/,
          fix: /thread dump.*CPU limits/,
        },
      );
  });

  it('takes a loss neither for a delay nor for a process that does not read', async () => {
    await checkNoDiagnosis('network/delay', filesWith(retransmits, hearsNothing));
    await checkNoDiagnosis('frozen/not-reading', filesWith(retransmits, hearsNothing));
  });

  it('blames neither if all was acknowledged and read', async () =>
    assert.match(
      await answerOf(
        filesWith(
          () => ({}),
          () => ({}),
        ),
      ),
      /^unknown\/.*, 3>1 delivered, 1>3 delivered$/,
    ));

  it('says that the data ends before the fault', async () => {
    const { cause, trafficGap } = (await diagnose(filesWith(retransmits, undefined, -5))).incidents[0]!;
    assert.deepEqual(
      [cause.id, trafficGap?.words],
      ['network/timeout', 'The tcpmon data of server 3 ends 15 s before the timeout.'],
    );
  });

  /** Keeps the seconds of the follower's data that `keeps` accepts. The timeout is at 0. */
  async function gapWith(
    keeps: (second: number) => boolean,
    leader: Fault = retransmits,
  ): Promise<string | undefined> {
    const files = filesWith(leader, hearsNothing, 100);
    const lines = String(files['zk-1/tcpmon.txt']).split(/(?<=\n)/);
    const kept = lines.filter((line) => keeps(Number(line.split(' ').at(-1)) - TIMEOUT_AT));
    return (await diagnose({ ...files, 'zk-1/tcpmon.txt': kept.join('') })).incidents[0]!.trafficGap?.words;
  }

  for (const [keeps, expected] of [
    [(second) => second >= 20, 'begins only 20 s after the timeout.'],
    [(second) => second >= -3, 'begins only 3 s before the timeout.'],
    [(second) => second <= -12, 'ends 12 s before the timeout.'],
    [(second) => second <= -7 || second >= 1, 'has no samples for 8 s, from 7 s before the timeout.'],
    [
      (second) => second % 5 === 0 && Math.abs(second + 5) >= 10,
      'has no samples for 20 s, from 15 s before the timeout.',
    ],
    [
      (second) => (second + 12) % 15 === 0,
      'has a sample only every 15 s. The nearest earlier one is 12 s before the timeout.',
    ],
  ] satisfies [(second: number) => boolean, string][])
    it(`says beside the other end's data that one end's ${expected}`, async () =>
      assert.equal(await gapWith(keeps), `The tcpmon data of server 1 ${expected}`));

  it('sees no gap in sparse samples, in a skipped second, or beside the timeout', async () => {
    assert.equal(await gapWith((second) => (second + 4) % 5 === 0), undefined);
    assert.equal(await gapWith((second) => second !== -4), undefined);
    assert.equal(await gapWith((second) => (second + 4) % 5 === 0 && (second < 0 || second > 40)), undefined);
    assert.equal(await gapWith((second) => second <= 0 || second > 30), undefined);
  });

  it('doubts an assumed time zone if the data misses the timeout by hours', async () => {
    const { incidents } = await diagnose(filesWith(retransmits, undefined), []);
    assert.match(incidents[0]!.trafficGap!.words, /ends 4 h 59 min before the timeout\. Check the time zone/);
  });

  it('does not doubt a time zone that the user has set', async () => {
    const { incidents } = await diagnose(filesWith(retransmits, undefined), ['--zone', 'America/New_York']);
    assert.match(incidents[0]!.trafficGap!.words, /ends 4 h 59 min before the timeout\.$/);
  });

  it('asks for no capture on a server that has begun one since', async () => {
    const packets = ['10:00:00', '10:00:01'].map(
      (time) => `${time}.000000 ${LEADER} > ${LEARNER} [P.] PING 0x1`,
    );
    const files = {
      ...filesWith(retransmits, undefined, -5),
      'zk-3/quorum.pcap': Buffer.from(captureOf(packets.join('\n'))),
    };
    const { cause, trafficGap } = (await diagnose(files)).incidents[0]!;
    assert.match(trafficGap!.words, /The capture of server 3 begins only .* after the timeout\.$/);
    assert.match(cause.steps!.map(({ words }) => words).join(), /capture the quorum ports on server 1\./);
  });
});
