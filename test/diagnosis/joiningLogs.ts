// Builds the logs and configurations for the tests of servers that cannot join.
import { ensemble, type Files, leads, runs, serverLog, starts } from '../support/diagnosis.ts';

const TIMES = ['10:04:01', '10:04:10', '10:04:25', '10:04:50'];

/** Repeats lines for each round of an election. */
export const repeated = (...lines: readonly string[]): string[] =>
  TIMES.flatMap((time) => lines.map((line) => `${time} ${line}`));

/** Server 1 restarts at 10:04:00 and never joins again. */
export const restarted = (ownLines: readonly string[], others: { 2?: string[]; 3?: string[] } = {}): Files =>
  ensemble({ 1: [runs('10:03:58'), starts('10:04:00'), ...ownLines], ...others });

export const cannotOpenChannel = (
  peer: number,
  exception: string,
  address = `zk${peer}.test/10.0.0.${peer}:3888`,
): string =>
  `WARN QuorumCnxManager: Cannot open channel to ${peer} at election address ${address}\n${exception}`;

export const cannotReachPeers = (exception: string): string[] =>
  repeated(cannotOpenChannel(2, exception), cannotOpenChannel(3, exception));

export const listens = (time: string, address: string): string =>
  `${time} INFO QuorumCnxManager: My election bind port: ${address}`;

export const vote = (peer: number, state: string): string =>
  `INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${peer}, n.state:${state}, n.leader:3, n.round:0x1, n.peerEpoch:0x1, n.zxid:0x0, message format version:0x2, n.config version:0x0`;

export const dropsConnection = (peer: number): string =>
  `INFO QuorumCnxManager: Have smaller server identifier, so dropping the connection: (myId:1 --> sid:${peer})`;

export const CONNECTION_REQUEST = 'INFO QuorumCnxManager: Received connection request from /10.0.0.1:50000';
export const REFUSED = 'java.net.ConnectException: Connection refused';
export const TIMED_OUT = 'java.net.SocketTimeoutException: connect timed out';
export const UNKNOWN_HOST = 'java.net.UnknownHostException: zk.test';

export const cannotListen = (exception: string, address = 'zk1.test/10.9.9.9:3888'): string[] => [
  listens('10:04:01', address),
  `10:04:01.100 ERROR QuorumCnxManager: Exception while listening\n${exception}`,
];

/** The log of a server that starts once, and exits with an error. */
export const failsToStart = (problem: string, ...exceptions: readonly string[]): Files => ({
  'zk-1/zookeeper.log': serverLog(
    1,
    '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
    '10:00:00.100 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
    `10:00:00.200 ERROR QuorumPeerMain: ${problem}, exiting abnormally`,
    exceptions.join('\nCaused by: '),
  ),
});

export const invalidConfig = (reason: string): Files =>
  failsToStart(
    'Invalid config',
    'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing /conf/zoo.cfg',
    `java.lang.IllegalArgumentException: ${reason}`,
  );

export const zooCfg = (ids: readonly number[], extra = ''): string =>
  `tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/data\nclientPort=2181\n${ids.map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}${extra}`;

/** The three zoo.cfg files, where that of server 1 may differ. */
export const configs = (first = zooCfg([1, 2, 3])): Files => ({
  'zk-1/zoo.cfg': first,
  'zk-2/zoo.cfg': zooCfg([1, 2, 3]),
  'zk-3/zoo.cfg': zooCfg([1, 2, 3]),
});

export const onlyServer1 = (files: Files): Files => ({
  'zk-1/zookeeper.log': files['zk-1/zookeeper.log'] ?? '',
});

/** A log of server 3, the leader, that shows the address on which it listens. */
export const leaderAt = (address: string): Files => ({
  'zk-3/zookeeper.log': serverLog(
    3,
    starts('10:00:00'),
    listens('10:00:01', address),
    leads('10:00:02'),
    runs('10:05:00'),
  ),
});

/** Server 1 elects server 3 again and again, and cannot connect to it. */
export const cannotFollow = (address: string, exception: string): Files =>
  restarted(
    TIMES.flatMap((time) => [
      `${time} ${vote(3, 'LEADING')}`,
      `${time}.100 INFO QuorumPeer: FOLLOWING`,
      `${time}.800 WARN Learner: Unexpected exception, tries=0, connecting to ${address}\n${exception}`,
      `${time}.850 WARN Follower: Exception when following the leader\n${exception}`,
      `${time}.900 INFO QuorumPeer: LOOKING`,
    ]),
  );
