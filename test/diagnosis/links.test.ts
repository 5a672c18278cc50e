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
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const TIMED_OUT = 'java.net.SocketTimeoutException: Read timed out';
const RESET = 'java.net.SocketException: Connection reset';
const CLOSED = 'java.io.EOFException';

const dropsLearner = (time: string, error: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler: \n${error}
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner 1.`;

const losesLeader = (time: string, error: string): string =>
  `${time} WARN Learner: Exception when following the leader\n${error}\n${time}.010 INFO QuorumPeer: LOOKING`;

/** Server 1 and its leader lose their connection at 10:01:10. */
const lostConnection = (learnerError: string, leaderError: string): Files =>
  ensemble({
    1: [losesLeader('10:01:10', learnerError), follows('10:01:12')],
    3: [dropsLearner('10:01:10', leaderError)],
  });

describe('a connection that is reset', () => {
  it('was reset from outside if both ends say so', () =>
    checkDiagnosis('network/reset', lostConnection(RESET, RESET), {
      certainty: 'likely',
      servers: [1],
      words: /firewall, NAT or proxy reset it/,
      evidence: /Connection reset/,
    }));

  it('names the host whose kernel aborted it', () =>
    checkDiagnosis(
      'network/reset',
      lostConnection(RESET, 'java.net.SocketException: Software caused connection abort'),
      {
        certainty: 'likely',
        words: /reset it/,
        evidence: /connection abort/,
        fix: /^The connection was aborted on the host of server 3\./,
      },
    ));

  it('may be reported by the thread that was writing', async () => {
    const writing = (error: string): Files =>
      lostConnection(
        `${CLOSED}\n10:01:10.004 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : FollowerRequestProcessor:1\n${error}`,
        RESET,
      );
    await checkDiagnosis('network/reset', writing(`${RESET} by peer`), {
      certainty: 'likely',
      words: /reset it/,
      evidence: /by peer/,
    });
    await checkNoDiagnosis('network/reset', writing('java.net.SocketException: Socket closed'));
  });

  it('is not blamed on the network if either end logs another reason', async () => {
    await checkNoDiagnosis('network/reset', lostConnection(RESET, TIMED_OUT));
    await checkNoDiagnosis('network/reset', lostConnection(TIMED_OUT, RESET));
    await checkNoDiagnosis('network/reset', lostConnection(RESET, 'java.net.SocketException: Socket closed'));
  });
});

describe('a timeout that the other end notices at once', () => {
  it('shows in which direction nothing arrived', async () => {
    const expected = {
      certainty: 'possible',
      servers: [1],
      evidence: /Read timed out/,
      command: /ping -c 3 -M do/,
    } as const;
    await checkDiagnosis('network/stalled-direction', lostConnection(TIMED_OUT, CLOSED), {
      ...expected,
      words: /packets from server 3 to server 1/,
    });
    await checkDiagnosis('network/stalled-direction', lostConnection(CLOSED, TIMED_OUT), {
      ...expected,
      words: /packets from server 1 to server 3/,
    });
  });

  it('is not reported if both ends time out', () =>
    checkNoDiagnosis('network/stalled-direction', lostConnection(TIMED_OUT, TIMED_OUT)));

  it('is not reported if all followers time out, because the leader may be stuck', () => {
    const follower = [losesLeader('10:01:10', TIMED_OUT), follows('10:01:14')];
    const drops = [
      dropsLearner('10:01:10', CLOSED),
      dropsLearner('10:01:10', CLOSED).replace('learner 1', 'learner 2'),
    ];
    const leader = [...drops, '10:01:11 INFO QuorumPeer: LOOKING', leads('10:01:14', 2)];
    return checkNoDiagnosis('network/stalled-direction', ensemble({ 1: follower, 2: follower, 3: leader }));
  });
});

describe('a server whose log ends before its leader times out', () => {
  const endingAt = (time: string): Files => ({
    ...ensemble({ 3: [dropsLearner('10:01:10', TIMED_OUT)] }),
    'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), runs(time)),
  });

  it('is frozen or down if it stopped logging and responding at the same time', () =>
    checkDiagnosis('frozen/still-silent', endingAt('10:00:59.500'), {
      certainty: 'possible',
      servers: [1],
      words: /Possible causes: a frozen process, or a host that went down/,
      evidence: /Read timed out/,
      fix: /thread dump/,
    }));

  it('is not reported as frozen if its log ends long before', () =>
    checkNoDiagnosis('frozen/still-silent', endingAt('10:00:30')));

  const withCronUntil = (time: string): Files => ({
    ...endingAt('10:00:30'),
    'zk-1/cron': ['10:00:20', time]
      .map((at) => `Mar  2 ${at} zk-1 CRON[41]: (root) CMD (/opt/heartbeat)\n`)
      .join(''),
  });

  it('may be frozen if that log is only quiet, because its host went on logging', () =>
    checkDiagnosis('frozen/still-silent', withCronUntil('10:02:00'), {
      certainty: 'possible',
      words: /Possible causes: a frozen process\./,
      evidence: /Read timed out/,
    }));

  it('is not reported as frozen if the logs of its host end early too', () =>
    checkNoDiagnosis('frozen/still-silent', withCronUntil('10:00:50')));
});

describe('a sync that never ends', () => {
  const sends = (time: string): string =>
    `${time}.200 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant
${time}.210 INFO LearnerHandler: Sending DIFF zxid=0x100000072  for peer sid: 1`;
  const tries = (time: string): string => `${time}.100 INFO QuorumPeer: FOLLOWING`;
  const attempts = (leaderError: string, ownError = TIMED_OUT): Files =>
    ensemble({
      1: ['10:01:10', '10:01:30', '10:01:50'].flatMap((time) => [losesLeader(time, ownError), tries(time)]),
      3: ['10:01:10', '10:01:30', '10:01:50'].flatMap((time) => [
        dropsLearner(time, leaderError),
        sends(time),
      ]),
    });

  for (const error of [CLOSED, TIMED_OUT])
    it(`lost large packets if the learner times out and the leader logs ${error}`, () =>
      checkDiagnosis('network/large-packets', attempts(error), {
        certainty: 'likely',
        servers: [1],
        words: /large packets are lost \(MTU\)/,
        evidence: /Sending DIFF/,
        command: /ping -c 3 -M do -s 1472/,
      }));

  it('is not blamed on lost packets if the learner never times out', () =>
    checkNoDiagnosis('network/large-packets', attempts(TIMED_OUT, CLOSED)));
});

describe('an election without votes', () => {
  const vote = (time: string, sender: number): string =>
    `${time} INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${sender}, n.state:LOOKING, n.leader:${sender}, n.round:0x2, n.peerEpoch:0x1, n.zxid:0x0, message format version:0x2, n.config version:0x0`;
  const lookingLog = (myid: number, error: string, extraLines: readonly string[]): string =>
    serverLog(
      myid,
      starts('10:00:00'),
      follows('10:00:02'),
      losesLeader('10:01:10', error),
      ...['10:01:11', '10:01:13', '10:01:20', '10:01:35'].map((time) => vote(time, myid)),
      ...extraLines,
      runs('10:02:00'),
    );
  const afterLeaderLoss = (error: string, extraLines: readonly string[] = []): Files => ({
    'zk-1/zookeeper.log': lookingLog(1, error, extraLines),
    'zk-2/zookeeper.log': lookingLog(2, error, []),
    'zk-3/zookeeper.log': serverLog(3, starts('10:00:00'), leads('10:00:02'), runs('10:01:09')),
  });

  it('is blamed on a dropped idle connection if no server logs an error', () =>
    checkDiagnosis('network/idle-election-link', afterLeaderLoss(CLOSED), {
      certainty: 'likely',
      words: /could not exchange votes/,
      evidence: /Notification/,
      fix: /tcpKeepAlive=true/,
    }));

  it('only lists an idle connection as a suspect soon after an election', () => {
    const files = Object.entries(afterLeaderLoss(CLOSED)).map(([name, text]): [string, string] => [
      name,
      text.replaceAll('10:00:02', '10:00:42'),
    ]);
    return checkDiagnosis('network/idle-election-link', Object.fromEntries(files), {
      certainty: 'possible',
      words: /could not exchange votes.*Possible causes: packet loss/,
      evidence: /Notification/,
      fix: /^Ping/,
    });
  });

  it('is not blamed on an idle connection if it began with a timeout, as in a partition', () =>
    checkNoDiagnosis('network/idle-election-link', afterLeaderLoss(TIMED_OUT)));

  it('is not blamed on an idle connection if a new connection fails', () =>
    checkNoDiagnosis(
      'network/idle-election-link',
      afterLeaderLoss(CLOSED, [
        '10:01:40 WARN QuorumCnxManager: Cannot open channel to 2 at election address /10.0.0.2:3888\njava.net.SocketTimeoutException: connect timed out',
      ]),
    ));
});

describe('timing settings', () => {
  type Timing = readonly [tickTime: number, syncLimit: number];
  const startsWithTiming = ([tickTime, syncLimit]: Timing): string =>
    starts('10:00:00').replace(
      '10:00:00.400',
      `10:00:00.300 INFO QuorumPeer: tickTime set to ${tickTime}\n10:00:00.301 INFO QuorumPeer: syncLimit set to ${syncLimit}\n$&`,
    );
  /** Server 1 times out at 10:01:10. */
  const withTimings = (ownTiming: Timing, otherTiming: Timing, rejoins = '10:01:11'): Files => ({
    'zk-1/zookeeper.log': serverLog(
      1,
      startsWithTiming(ownTiming),
      follows('10:00:02'),
      losesLeader('10:01:10', TIMED_OUT),
      follows(rejoins),
      runs('10:05:00'),
    ),
    'zk-2/zookeeper.log': serverLog(2, startsWithTiming(otherTiming), follows('10:00:02'), runs('10:05:00')),
    'zk-3/zookeeper.log': serverLog(
      3,
      startsWithTiming(otherTiming),
      leads('10:00:02'),
      dropsLearner('10:01:10', CLOSED),
      runs('10:05:00'),
    ),
  });

  it('explain a follower that waits less than the time between pings', async () => {
    await checkDiagnosis('config-mismatch/tick-time', withTimings([150, 5], [3000, 5]), {
      certainty: 'proven',
      servers: [1],
      words: /between two pings.*pings only every 1\.5 s \(tickTime=3000\)/,
      evidence: /tickTime set to 150/,
      fix: /tickTime=3000 in .* on server 1/,
    });
    await checkNoDiagnosis('config-mismatch/tick-time', withTimings([1000, 5], [3000, 5]));
  });

  it('explain a brief dropout under a short timeout', async () => {
    const files = withTimings([250, 2], [250, 2]);
    await checkDiagnosis('network/stalled-direction', files, {
      certainty: 'possible',
      words: /packets from .* syncLimit is too short/,
      evidence: /tickTime set to 250/,
      fix: /^Ping .*syncLimit=40/,
    });
    const quietLeader = serverLog(3, startsWithTiming([250, 2]), leads('10:00:02'), runs('10:05:00'));
    await checkDiagnosis(
      'config-mismatch/short-timeout',
      { ...files, 'zk-3/zookeeper.log': quietLeader },
      {
        certainty: 'proven',
        servers: [1, 2, 3],
        words: /tickTime × syncLimit is too short.*0\.5 s \(250 ms × 2\)/,
        evidence: /Read timed out/,
        fix: /syncLimit=40/,
      },
    );
    await checkNoDiagnosis('config-mismatch/short-timeout', withTimings([2000, 5], [2000, 5]));
  });

  it('are stated beside a freeze that lasts several timeouts', () => {
    const follower = serverLog(
      1,
      startsWithTiming([250, 2]),
      follows('10:00:02'),
      '10:01:13 INFO JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 3500 ms, total pause: info level: 1, warn level: 0\nNo GCs detected',
      losesLeader('10:01:13', CLOSED),
      follows('10:01:14'),
      runs('10:05:00'),
    );
    const leader = serverLog(
      3,
      startsWithTiming([250, 2]),
      leads('10:00:02'),
      dropsLearner('10:01:10', TIMED_OUT),
      runs('10:05:00'),
    );
    return checkDiagnosis(
      'frozen/process',
      { 'zk-1/zookeeper.log': follower, 'zk-3/zookeeper.log': leader },
      {
        certainty: 'proven',
        words: /froze .* syncLimit is too short/,
        evidence: /Read timed out/,
        fix: /syncLimit=40/,
      },
    );
  });

  it('are not blamed for a single dropout under a limit of 2 s', () =>
    checkNoDiagnosis('config-mismatch/short-timeout', withTimings([1000, 2], [1000, 2])));

  it('are mentioned, but not blamed, if a limit of 2 s keeps being reached', async () => {
    const minutes = ['10:01', '10:02', '10:03'];
    const files = {
      'zk-1/zookeeper.log': serverLog(
        1,
        startsWithTiming([1000, 2]),
        follows('10:00:02'),
        ...minutes.flatMap((minute) => [losesLeader(`${minute}:10`, CLOSED), follows(`${minute}:11`)]),
        runs('10:05:00'),
      ),
      'zk-3/zookeeper.log': serverLog(
        3,
        startsWithTiming([1000, 2]),
        leads('10:00:02'),
        ...minutes.map((minute) => dropsLearner(`${minute}:10`, TIMED_OUT)),
        runs('10:05:00'),
      ),
    };
    await checkNoDiagnosis('config-mismatch/short-timeout', files);
    assert.match(
      (await diagnose(files)).summary[0]?.words ?? '',
      /3 times.*syncLimit is 2 s \(1000 ms × 2\)/,
    );
  });

  it('do not explain a dropout that lasted longer than the usual timeout', () =>
    checkNoDiagnosis('config-mismatch/short-timeout', withTimings([250, 2], [250, 2], '10:01:40')));
});

describe('a quota that is exceeded', () => {
  const exceeds = (limit: string): Files =>
    ensemble({
      3: [
        `10:01:00 WARN RateLogger: Message:Quota exceeded: /queue [current bytes=2100, ${limit}=2048] Value:null`,
        `10:01:01 WARN RateLogger: [4 times] Message: Quota exceeded: /queue [current bytes=2100, ${limit}=2048]`,
      ],
    });

  it('is reported as refusing writes only if it is a hard quota', async () => {
    await checkDiagnosis('client-request/quota', exceeds('hardByteLimit'), {
      certainty: 'proven',
      words: /“\/queue” were refused at its hard quota of 2048 bytes/,
      evidence: /hardByteLimit/,
      fix: /setquota -B/,
    });
    await checkNoDiagnosis('client-request/quota', exceeds('softByteLimit'));
  });
});

describe('the warnings that are already reported as a problem', () => {
  const incidentsOutput = async (limit: string): Promise<string> => {
    const exceeded = `Quota exceeded: /queue [current count=9, ${limit}=8]`;
    const lines = [
      `10:01:00 WARN RateLogger: Message:${exceeded} Value:null`,
      ...[1, 2, 3].map((second) => `10:01:0${second} WARN RateLogger: Message: ${exceeded}`),
    ];
    return (
      await runCli(['incidents', '.', '--zone', 'UTC', '--all'], {
        cwd: new LogFolder(ensemble({ 3: lines })).path,
      })
    ).out;
  };

  it('are counted like those that are not', async () => {
    assert.match(await incidentsOutput('hardCountLimit'), /^Quota exceeded +4 /m);
    assert.match(await incidentsOutput('softCountLimit'), /^Quota exceeded +4 /m);
  });
});
