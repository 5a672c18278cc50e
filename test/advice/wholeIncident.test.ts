import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Step } from '../../server/src/protocol/incidents.ts';
import { captureOf } from '../support/captureFile.ts';
import { type AnyFiles, diagnose, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { sudo, syslog } from '../support/hostLogs.ts';

const IDS = [1, 2, 3, 4, 5];
const LEADER = 5;
const MEMBERS = IDS.map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('');
const CONFIG = `tickTime=2000\nsyncLimit=5\n${MEMBERS}`;
const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';

const ownVote = (time: string, myid: number): string =>
  `${time} INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${myid}, n.state:LOOKING, n.leader:${myid}, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x0, message format version:0x2, n.config version:0x0`;

const TIMES_OUT = `10:01:10 WARN Learner: Exception when following the leader\n${TIMED_OUT}
10:01:10.010 INFO QuorumPeer: LOOKING`;

const drops = (myid: number): string =>
  `10:01:10.${myid}00 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${TIMED_OUT}
10:01:10.${myid}01 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`;

/** Five servers, of which server 5 leads. `linesOf` has what each logs after it has joined. */
const fiveServers = (linesOf: (myid: number) => string[]): Record<string, string> =>
  Object.fromEntries(
    IDS.flatMap((myid) => [
      [`zk-${myid}/zoo.cfg`, CONFIG],
      [
        `zk-${myid}/zookeeper.log`,
        serverLog(
          myid,
          starts('10:00:00'),
          myid === LEADER ? leads('10:00:02') : follows('10:00:02'),
          ...linesOf(myid),
          runs('10:05:00'),
        ),
      ],
    ]),
  );

const cutOff = (ids: readonly number[], later: readonly string[] = []): Record<string, string> =>
  fiveServers((myid) => {
    if (myid === LEADER) return ids.map(drops);
    const votes = ['10:01:11', '10:01:20', '10:02:30'].map((time) => ownVote(time, myid));
    return ids.includes(myid) ? [TIMES_OUT, ...votes, ...later] : [];
  });

const stepsIn = async (files: AnyFiles): Promise<Step[]> =>
  (await diagnose(files)).incidents[0]?.cause.steps ?? assert.fail('no steps');

const myidsOf = (step: Step | undefined): unknown[] | undefined => step?.servers?.map(({ myid }) => myid);

describe('the steps for servers that were cut off together', () => {
  it('name each of them, restart each, and end with a check of each', async () => {
    const steps = await stepsIn(cutOff([1, 2]));
    assert.ok(steps.some(({ words }) => words.startsWith('Check what servers 1 and 2 share')));
    assert.match(steps.at(-2)?.words ?? '', /restart each of servers 1 and 2 that is still out/);
    assert.equal(steps.at(-1)?.words, 'It worked if srvr reports a Mode on servers 1 and 2.');
    assert.deepEqual(myidsOf(steps.at(-1)), [1, 2]);
  });

  it('begin with a ping from the leader while they are out', async () => {
    const [first] = await stepsIn(cutOff([1, 2]));
    assert.equal(first?.command, 'ping -c 20 10.0.0.1; ping -c 20 10.0.0.2');
    assert.deepEqual(myidsOf(first), [LEADER]);
  });

  it('have no ping, restart or final check once they are back', async () => {
    const steps = await stepsIn(cutOff([1, 2], [follows('10:02:40')]));
    assert.doesNotMatch(steps.map(({ words }) => words).join(' '), /Ping|restart|It worked/);
  });
});

describe('the first step for a server that may still be out', () => {
  it('is a ping if no log shows it back', async () => {
    const logs = fiveServers((myid) => (myid === LEADER ? [drops(1)] : []));
    const { 'zk-1/zookeeper.log': _own, ...others } = logs;
    assert.equal((await stepsIn(others))[0]?.command, 'ping -c 20 10.0.0.1');
  });

  it('is its CPU limit if it resumed from a freeze, and did not get back', async () => {
    const resumes = `10:01:15 WARN Follower: Exception when following the leader\njava.io.EOFException
10:01:15 INFO QuorumPeer: LOOKING`;
    const frozen = (...later: string[]): Record<string, string> =>
      fiveServers((myid) => {
        if (myid === LEADER) return [drops(1)];
        return myid === 1 ? [runs('10:01:00'), resumes, ...later] : [];
      });
    const steps = await stepsIn(frozen('10:04:00 INFO FastLeaderElection: Notification time out: 60000 ms'));
    assert.match(steps[0]?.command ?? '', /nr_throttled/);
    assert.equal(steps.at(-1)?.words, 'It worked if srvr reports a Mode on server 1.');
    assert.doesNotMatch(JSON.stringify(await stepsIn(frozen(follows('10:01:16')))), /nr_throttled/);
  });
});

describe('a command that ran just before a link failed', () => {
  const stepsAfter = (command: string): Promise<Step[]> =>
    stepsIn({ ...cutOff([1]), ...syslog('zk-5', [sudo('10:00:59.500', command)]) });

  it('is checked first if it can cut that link', async () => {
    for (const [command, show] of [
      ['iptables -A INPUT -s 10.0.0.1 -p tcp --dport 2888 -j DROP', 'iptables-save -c'],
      ['iptables -A INPUT -p tcp --dport 2000:2999 -j DROP', 'iptables-save -c'],
      ['nft add rule inet filter input tcp dport 2888 drop', 'nft list ruleset'],
      ['tc qdisc add dev eth0 root netem loss 90%', 'tc -s qdisc'],
    ] as const) {
      const [first] = await stepsAfter(command);
      assert.match(first?.words ?? '', /on zk-5 is still in effect/);
      assert.equal(first?.command, show);
    }
  });

  it('gets no step if it is for another port or host, or drops nothing', async () => {
    for (const command of [
      'iptables -A INPUT -p tcp --dport 8080 -j DROP',
      'iptables -A INPUT -p tcp --dport 2000:2800 -j DROP',
      'iptables -A INPUT -s 10.0.0.2 -j DROP',
      'iptables -A INPUT -s 192.0.2.0/24 -j DROP',
      'iptables -D INPUT -s 10.0.0.1 -j DROP',
      'iptables -A INPUT -s 10.0.0.1 -j ACCEPT',
    ])
      assert.doesNotMatch(JSON.stringify(await stepsAfter(command)), /iptables -[AD]/, command);
  });

  it('gives way to a link that went down, which is checked first', async () => {
    const down = '10:00:59.900 kernel: ixgbe 0000:3b:00.0 eth0: NIC Link is Down';
    const steps = await stepsIn({
      ...cutOff([1]),
      ...syslog('zk-1', [down]),
      ...syslog('zk-5', [sudo('10:00:59.950', 'useradd exporter')]),
    });
    assert.match(steps[0]?.words ?? '', /^Check the cable, .* of zk-1, whose link went down\.$/);
  });

  it("is not taken for a disk's link", async () => {
    const steps = await stepsIn({
      ...cutOff([1]),
      ...syslog('zk-1', ['10:00:59.900 kernel: ata2: SATA link down']),
    });
    assert.doesNotMatch(JSON.stringify(steps), /link went down/);
  });
});

describe('a leader without a log that fell silent', () => {
  const captureOn = (myid: number): AnyFiles => {
    const own = `10.0.0.${myid}:40001`;
    const leader = `10.0.0.${LEADER}:2888`;
    const resent = [1, 1.2, 1.6, 2.4, 4, 7.2, 9.9].map(
      (second) => `10:01:${second.toFixed(6).padStart(9, '0')} ${own} > ${leader} [P.] seq 21 PING 0x1`,
    );
    const packets = [`10:01:00.000000 ${leader} > ${own} [P.] seq 1 PING 0x1`, ...resent];
    return { [`zk-${myid}/quorum.pcap`]: Buffer.from(captureOf(packets.join('\n'))) };
  };
  const logs = Object.entries(
    fiveServers((myid) => [
      `10:00:30 INFO Learner: Successfully connected to leader, using address: /10.0.0.${LEADER}:2888`,
      TIMES_OUT,
      myid === 4 ? leads('10:01:11', 2) : follows('10:01:11'),
    ]),
  )
    .filter(([path]) => !path.startsWith(`zk-${LEADER}/`))
    .map(([path, text]) => [path, text.replaceAll('2026-03-02', '2026-12-18')] as const);

  it("is unreachable by any follower's capture", async () => {
    const files = { ...Object.fromEntries(logs), ...captureOn(2), ...captureOn(3) };
    const [incident] = (await diagnose(files)).incidents;
    assert.equal(incident?.cause.id, 'network/host-unreachable');
    assert.match(incident.words, /Server 5 \(leader\) became unreachable from servers 2 and 3/);
    assert.match(incident.cause.steps?.at(-1)?.words ?? '', /Zxid and Node count on server 5 keep up/);
  });
});
