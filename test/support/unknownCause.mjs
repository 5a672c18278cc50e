const START = Date.parse('2026-03-02T10:00:00Z');
const END_SECONDS = 600;

const timeAt = (seconds) => new Date(START + seconds * 1000).toISOString().slice(11, 23).replace('.', ',');

const inOrder = (events, format) =>
  events
    .toSorted(([a], [b]) => a - b)
    .map((event) => `${format(event)}\n`)
    .join('');

const every = (period, eventAt) =>
  Array.from({ length: Math.floor(END_SECONDS / period) }, (_, index) => [
    4 + index * period,
    ...eventAt(index),
  ]);

/**
 * Returns logs in which the leader times out on server 1, whose own log is missing. Its syslog shows a job 11 s
 * before each timeout, which no rule knows.
 * @param {readonly number[]} jobs when the job runs, in seconds after 10:00:00
 */
export function unknownCauseLogs(jobs = [130, 310]) {
  const handler = (index) => `LearnerHandler-/10.0.0.1:${41_000 + index}:LearnerHandler`;
  const joins = (at, myid, thread) => [
    at,
    'INFO',
    thread,
    `Follower sid: ${myid} : info : 10.0.0.${myid}:2888:3888:participant`,
  ];
  const serverLog = (myid, events) =>
    inOrder(
      [
        [0, 'INFO', 'main:QuorumPeerConfig', 'Reading configuration from: /conf/zoo.cfg'],
        [0.4, 'INFO', 'main:QuorumPeer', 'LOOKING'],
        ...every(3, (index) => [
          'INFO',
          'NIOWorkerThread-1:NIOServerCnxn',
          `Processing ruok command from /10.0.0.9:${50_000 + index}`,
        ]),
        ...events,
      ],
      ([at, level, source, text]) =>
        `2026-03-02 ${timeAt(at)} [myid:${myid}] - ${level.padEnd(5)} [${source}@100] - ${text}`,
    );
  const config = `tickTime=2000\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`;
  return {
    'zk-1/myid': '1\n',
    'zk-1/messages': inOrder(
      [
        ...every(20, (index) => [`systemd[1]: Started Session ${70 + index} of user nagios.`]),
        ...jobs.map((at, index) => [
          at,
          `fwreload[${900 + index}]: replacing firewall rules, ${4_100 + 1_700 * index} entries`,
        ]),
      ],
      ([at, text]) => `Mar  2 ${timeAt(at).slice(0, 8)} zk-1 ${text}`,
    ),
    'zk-2/zookeeper.log': serverLog(2, [
      [2, 'INFO', 'main:QuorumPeer', 'FOLLOWING'],
      [2.3, 'INFO', 'main:Learner', 'Learner received UPTODATE message'],
      ...every(25, (index) => ['INFO', 'main:Exporter', `Pushed metrics in ${20 + (index % 7)} ms`]),
    ]),
    'zk-3/zoo.cfg': config,
    'zk-3/zookeeper.log': serverLog(3, [
      [2, 'INFO', 'main:QuorumPeer', 'LEADING'],
      joins(2.1, 1, handler(0)),
      joins(2.1, 2, 'LearnerHandler-/10.0.0.2:40000:LearnerHandler'),
      [
        2.2,
        'INFO',
        'main:Leader',
        'Have quorum of supporters, sids: [[1, 2, 3]]; starting up and setting last processed zxid: 0x100000000',
      ],
      ...jobs.flatMap((at, index) => [
        [
          at + 11.25,
          'ERROR',
          handler(index),
          'Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out',
        ],
        [at + 11.375, 'WARN', handler(index), `******* GOODBYE /10.0.0.1:${41_000 + index} ********`],
        joins(at + 14.5, 1, handler(index + 1)),
      ]),
    ]),
  };
}
