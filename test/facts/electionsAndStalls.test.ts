import assert from 'node:assert/strict';
import { it } from 'node:test';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import { formatBounds } from '../../server/src/incidents/boundTexts.ts';
import type { Correlation } from '../../server/src/protocol/index.ts';
import { diagnose, ensemble, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { vote } from '../support/peerLines.ts';
import { snapshotOf } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

/** Describes the incidents in the log of server 1, which follows server 3. */
async function seenByFollower(...lines: string[]): Promise<string[]> {
  const joins = [
    vote('10:00:01', 3, { state: 'LEADING' }),
    vote('10:00:01', 2, { state: 'FOLLOWING', leader: 3 }),
  ];
  const log = serverLog(1, starts('10:00:00'), ...joins, follows('10:00:02'), ...lines);
  return (await diagnose({ 'zk-1/zookeeper.log': log })).incidents.map(({ words }) => words);
}

it('takes a vote that is repeated every minute for one search, unless it has newer data', async () => {
  const votes = (zxidAt: (index: number) => string): string[] => [
    ...['10:10:00', '10:11:04', '10:12:08'].map((time, index) =>
      vote(time, 2, { round: 2, zxid: zxidAt(index) }).replace('my state:LOOKING', 'my state:FOLLOWING'),
    ),
    runs('10:12:40'),
  ];
  const [search = '', ...others] = await seenByFollower(...votes(() => '0x100000005'));
  assert.match(search, /outside the quorum for at least 2 min.* do not show whether it has rejoined/);
  assert.deepEqual(others, []);
  assert.equal((await seenByFollower(...votes((index) => `0x10000001${index}`))).length, 3);
});

it('does not say that a leader remained if it was elected again', async () => {
  const wordsAfter = async (...lines: string[]): Promise<string> =>
    String(
      await seenByFollower(
        '10:10:00 WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out',
        '10:10:00 INFO QuorumPeer: LOOKING',
        vote('10:10:00', 1, { round: 2 }),
        vote('10:10:01', 3, { state: 'LEADING' }),
        ...lines,
        follows('10:10:31'),
      ),
    );
  assert.match(await wordsAfter(), /remained the leader/);
  assert.doesNotMatch(
    await wordsAfter(vote('10:10:30', 3, { round: 2 }), vote('10:10:30', 1, { round: 2, leader: 3 })),
    /remained the leader/,
  );
});

const LEADER_AWAY = ensemble({
  1: ['10:01:00 INFO QuorumPeer: LOOKING', follows('10:01:03')],
  2: ['10:01:00 INFO QuorumPeer: LOOKING', leads('10:01:03', 2)],
  3: ['10:01:00 ERROR ServiceUtils: Exiting JVM with code 0', starts('10:04:00'), follows('10:04:01')],
});

it('marks in the timeline only the part of an incident in which writes stopped', async () => {
  const { incidents = [], noWrites = [] } = (await timeline(await snapshotOf(LEADER_AWAY))) ?? {};
  const seconds = [incidents, noWrites].map((spans) =>
    spans.map(({ from, to }) => Math.round((to - from) / 1_000)),
  );
  assert.deepEqual(seconds, [[181], [3]]);
});

it('prints no range whose ends read the same', () =>
  assert.equal(
    formatBounds({ atLeastMs: 97_200_000, atMostMs: 97_300_000, start: 'earliest' }),
    'about 1 d 3 h',
  ));

const FIRST = '0x300000a00010000';
const SECOND = '0x300000a00010001';
const connected = (time: string, id: string, myid = 3): string =>
  `${time} INFO Session establishment complete on server zk-${myid}/10.0.0.${myid}:2181, session id = ${id}, negotiated timeout = 18000`;
const closed = (time: string): string =>
  `${time} INFO Unable to read additional data from server sessionid ${FIRST}, likely server has closed socket, closing socket connection and attempting reconnect`;
const expired = (time: string, id: string): string =>
  `${time} WARN Unable to reconnect to ZooKeeper service, session ${id} has expired`;

async function findingAt(
  line: number,
  lines: readonly string[],
  files = {},
): Promise<Correlation['incident']> {
  const log = lines.map(
    (text) => `[2026-03-02 ${text.replace(' ', ',000] ')} (org.apache.zookeeper.ClientCnxn)\n`,
  );
  const { path: cwd } = new LogFolder({ ...files, 'shop/app.log': log.join('') });
  const { out } = await runCli(
    ['correlate', '.', '--at', `shop/app.log:${line}`, '--zone', 'UTC', '--json'],
    { cwd },
  );
  return (JSON.parse(out) as Correlation).incident;
}

it('does not explain a line with the silence of a session that connected after it', async () => {
  const finding = await findingAt(4, [
    connected('10:00:10', FIRST),
    closed('10:01:00'),
    expired('10:01:02', FIRST),
    '10:01:02 INFO Reinitialising',
    connected('10:01:03', SECOND),
    `15:01:00 WARN Client session timed out, have not heard from server in 18000000ms for session id ${SECOND}`,
    expired('15:01:01', SECOND),
  ]);
  assert.ok(finding && finding.to < Date.parse('2026-03-02T11:00Z'), finding?.words);
});

it('does not tell a client that moved to list more servers', async () => {
  const servers = ensemble({
    1: ['10:01:00 ERROR ServiceUtils: Exiting JVM with code 0', starts('10:01:05'), follows('10:01:06')],
  });
  const config = [1, 2, 3].map((myid) => `server.${myid}=10.0.0.${myid}:2888:3888;2181\n`).join('');
  const adviceAfter = async (myid: number): Promise<string> => {
    const lines = [
      '10:00:10 INFO Initiating client connection, connectString=zk:2181 sessionTimeout=30000',
      connected('10:00:10', FIRST, 1),
      closed('10:01:00'),
      connected('10:01:07', FIRST, myid),
    ];
    return (await findingAt(3, lines, { ...servers, 'zk-1/zoo.cfg': config }))?.cause.fix ?? '';
  };
  assert.match(await adviceAfter(1), /list them all/);
  assert.match(await adviceAfter(2), /^If this was not planned(?!.*list them all)/);
});
