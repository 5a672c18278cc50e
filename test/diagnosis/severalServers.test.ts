import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { serverLog } from '../support/diagnosis.ts';
import { runCli } from '../support/terminal.ts';

const fsync = (time: string, ms: number): string =>
  `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;
const pause = (time: string, ms: number): string =>
  `${time} WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately ${ms} ms, total pause: info level: 0, warn level: 1
GC pool 'G1 Old Generation' had collection(s): count=1 time=${ms}ms`;
const lostLeader = (time: string, exception = 'java.io.EOFException'): string =>
  `${time} WARN Follower: Exception when following the leader\n${exception}`;
const timedOut = (time: string): string =>
  lostLeader(time, 'java.net.SocketTimeoutException: Read timed out');
const goodbye = (time: string, host: number): string =>
  `${time} WARN LearnerHandler: ******* GOODBYE /10.0.0.${host}:4100${host} ********`;
const stepDown = (time: string): string =>
  `${time} INFO Leader: Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [3] ]`;
const elected = (time: string, role: string, ms: number): string =>
  `${time} INFO ${role === 'LEADING' ? 'Leader' : 'Follower'}: ${role} - LEADER ELECTION TOOK - ${ms} MS`;
const probe = (time: string): string =>
  `${time} INFO NIOServerCnxn: Processing ruok command from /10.0.0.9:40000`;

/** Pastes some logs one after another, and returns the id and the text of each finding. */
async function findingsIn(...logs: readonly string[]): Promise<string[]> {
  const { out } = await runCli(['incidents', '-', '--json', '--zone', 'UTC'], { input: logs.join('') });
  const { incidents, problems } = JSON.parse(out) as IncidentsAnswer;
  return [...incidents, ...problems].map(
    ({ cause, words }) => `${cause.id}: ${words.replaceAll('\u00a0', ' ')}`,
  );
}

/** Checks that a paste gives one finding for each pattern, in any order. */
async function check(logs: readonly string[], ...patterns: readonly RegExp[]): Promise<void> {
  const findings = await findingsIn(...logs);
  const message = findings.join('\n');
  assert.equal(findings.length, patterns.length, message);
  for (const pattern of patterns)
    assert.ok(
      findings.some((finding) => pattern.test(finding)),
      `No ${String(pattern)} in:\n${message}`,
    );
}

const withoutDates = (log: string): string => log.replaceAll(/^2026-03-02 \S+ /gm, '');

describe('a leader that loses its quorum in a paste', () => {
  const STEPPED_DOWN = /^unknown\/election: Server 3 .*stepped down because it had too few followers/;

  it('is a finding, alone or after other lines', async () => {
    await check([serverLog(3, stepDown('10:00:20'))], STEPPED_DOWN);
    await check([serverLog(3, probe('10:00:10'), stepDown('10:00:20'))], STEPPED_DOWN);
    await check([serverLog(3, elected('10:00:10', 'LEADING', 200), stepDown('10:00:20'))], STEPPED_DOWN);
    await check([serverLog(3, elected('10:00:10', 'LEADING', 200), stepDown('10:00:40'))], STEPPED_DOWN);
  });

  it('is one finding with the followers that it lost', async () => {
    const followers = [1, 2].map((myid) => serverLog(myid, timedOut('10:00:18')));
    await check([...followers, serverLog(3, stepDown('10:00:20'))], /stepped down.* Servers 1 and 2 lost/);
  });

  it('does not explain a dropout of ten minutes later', () =>
    check(
      [serverLog(1, timedOut('10:10:00')), serverLog(3, stepDown('10:00:20'))],
      STEPPED_DOWN,
      /Server 1 dropped out/,
    ));

  it("is told beside a follower's error without dates", () =>
    check(
      [serverLog(1, timedOut('10:00:18')), serverLog(3, stepDown('10:00:20'))].map(withoutDates),
      STEPPED_DOWN,
      /Server 1 lost the connection/,
    ));
});

describe('an election in a paste', () => {
  const withElection = (ms: number): string[] => [
    serverLog(1, probe('10:00:00'), elected('10:00:40', 'FOLLOWING', ms)),
    serverLog(2, probe('10:00:00'), elected('10:00:06', 'LEADING', 900)),
  ];

  it('is a finding if it took long, but two servers are not taken for the whole ensemble', () =>
    check(withElection(34_500), /Server 1 looked for a leader.* 34\.5 s\. The logs do not show whether/));

  it('is none if it was quick', () => check(withElection(400)));
});

describe('dropouts in a paste', () => {
  it('are told although a line shows how the role began', () =>
    check(
      [serverLog(3, elected('10:00:00', 'LEADING', 200), goodbye('10:00:30', 1))],
      /10\.0\.0\.1 dropped/,
    ));

  for (const [id, stall] of Object.entries({ 'disk/slow-fsync': fsync, 'jvm-pause/gc': pause })) {
    it(`are joined to ${id} on the followers`, async () => {
      const followers = [1, 2].map((id) =>
        serverLog(id, stall('10:00:18', 13_000), lostLeader('10:00:18.100')),
      );
      const leader = [goodbye('10:00:16', 1), goodbye('10:00:16', 2)];
      await check([...followers, serverLog(3, ...leader)], new RegExp(`^${id}: Servers 1 and 2`));
      await check(
        [...followers, serverLog(3, ...leader, stepDown('10:00:17'))],
        new RegExp(`^${id}: Servers 1 and 2.* Server 3 stepped down`),
      );
    });

    it(`are joined to ${id} on the leader, which logs them when it resumes`, async () => {
      const followers = [1, 2].map((myid) => serverLog(myid, timedOut('10:00:20')));
      const leader = [stall('10:00:37', 27_000), goodbye('10:00:37.010', 1), goodbye('10:00:37.010', 2)];
      const joined = new RegExp(`^${id}: Server 3 \\(leader\\).* Servers 1 and 2 lost the leader`);
      await check([...followers, serverLog(3, ...leader)], joined);
      await check([...followers, serverLog(3, ...leader, stepDown('10:00:38'))], joined);
    });
  }

  it('are joined to a fatal error', () => {
    const error = `10:00:19.500 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:3
java.io.IOException: No space left on device`;
    const followers = [1, 2].map((myid) => serverLog(myid, lostLeader('10:00:20')));
    return check([...followers, serverLog(3, error)], /^disk\/full: Server 3 .* Servers 1 and 2/);
  });

  it('are not joined to a stall that is short, comes later, or is on another follower', async () => {
    const apart = [/^unknown\/lost-connection: Server 1/, /^disk\/slow-fsync: Server 3/];
    const follower = serverLog(1, timedOut('10:00:20'));
    await check([follower, serverLog(3, fsync('10:00:20', 2_000))], ...apart);
    await check([follower, serverLog(3, fsync('10:00:50', 27_000))], ...apart);
    await check(
      [follower, serverLog(3, elected('10:00:00', 'FOLLOWING', 200), fsync('10:00:37', 27_000))],
      ...apart,
    );
  });

  it('do not suggest that a leader stopped if it logged them', async () => {
    const followers = [1, 2].map((myid) => serverLog(myid, lostLeader('10:00:20')));
    const leader = serverLog(3, goodbye('10:00:20', 1), goodbye('10:00:20', 2));
    assert.doesNotMatch((await findingsIn(...followers, leader)).join(), /leader itself/);
  });

  it('keep the lines of a server with the id 0', () =>
    check(
      [serverLog(0, fsync('10:05:00', 4_000)), serverLog(1, timedOut('10:06:20'))],
      /Server 0 stalled/,
      /Server 1 dropped out/,
    ));
});

describe('a lesser finding in a paste', () => {
  const LESSER = {
    'connection-limit/per-host':
      '10:00:01 WARN NIOServerCnxnFactory: Too many connections from /10.0.0.50 - max is 60',
    'disk/slow-fsync': fsync('10:00:01', 1_500),
  };
  const GRAVER = {
    'data-damaged/exception':
      '10:00:09 ERROR TxnLogProposalIterator: Unable to read txnlog from disk\njava.io.IOException: CRC check failed',
    'unknown/election': stepDown('10:00:09'),
    'unknown/exception':
      '10:00:09 ERROR FinalRequestProcessor: Failed to process a request\njava.lang.NullPointerException',
  };
  for (const [lesserId, lesser] of Object.entries(LESSER))
    for (const [graverId, graver] of Object.entries(GRAVER))
      it(`${lesserId} does not hide ${graverId}`, async () => {
        const log = serverLog(3, lesser, graver);
        for (const paste of [log, withoutDates(log)])
          await check([paste], new RegExp(`^${lesserId}`), new RegExp(`^${graverId}`));
      });
});

describe('a single line claims no more than it shows', () => {
  const refusal = (last: string): string[] => [
    serverLog(
      2,
      `10:00:00 INFO ZooKeeperServer: Refusing session request for client /10.0.0.50:50000 as it has seen zxid 0x50000f000 our last zxid is ${last} client must try another server`,
    ),
  ];

  it('suspects lost data only of an empty server, or one in an older epoch', async () => {
    await check(refusal('0x500000010'), /may only have been lagging/);
    await check(refusal('0x400000010'), /lost its data/);
    await check(refusal('0x0'), /lost its data/);
  });

  it("is read if it is the only one of its server, beside another server's", () =>
    check([...refusal('0x0'), serverLog(1, timedOut('10:00:20'))], /^newer-zxid/, /Server 1 dropped out/));

  it('does not call the quorum port taken if its name is unresolved', () =>
    check(
      [serverLog(2, "10:00:00 ERROR Leader: Couldn't bind to zk-2.example.com/<unresolved>:2888")],
      /^dns\/own-name-unresolved/,
    ));

  it('tells of a connection with the own id, also on a server that has joined', () =>
    check(
      [
        serverLog(
          1,
          '10:00:00 WARN Follower: Got zxid 0x100000001 expected 0x1',
          '10:00:12 WARN QuorumCnxManager: We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.',
        ),
      ],
      /^duplicate-id\/myid: Server 1 got a connection with its own id/,
    ));

  it('does not take a restart for a slow step', async () => {
    const stopping = '10:00:00 INFO RequestThrottler: Shutting down';
    const start = '10:00:19 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg';
    const looking = '10:00:20 INFO QuorumPeer: LOOKING';
    assert.match((await findingsIn(serverLog(3, stopping, looking))).join(), /slow-steps/);
    assert.doesNotMatch((await findingsIn(serverLog(3, stopping, start, looking))).join(), /slow-steps/);
  });

  it("does not take a client's JAAS warning for a failed start", async () => {
    const warning =
      "March 2nd 2026, 10:00:00.000\tWARN\torg.apache.zookeeper.ClientCnxn\tSASL configuration failed: javax.security.auth.login.LoginException: No JAAS configuration section named 'Client' was found in specified JAAS configuration file: '/etc/jaas.conf'. Will continue connection to Zookeeper server without SASL authentication, if\n";
    assert.doesNotMatch((await findingsIn(warning)).join(), /cannot start/);
  });
});
