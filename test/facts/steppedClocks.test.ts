// A step of one host's clock must not lengthen an outage, nor move a line among the events of another time.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const TIMING =
  '10:00:00.300 INFO QuorumPeer: tickTime set to 2000\n10:00:00.301 INFO QuorumPeer: syncLimit set to 5';

/** Three servers that elect server 3. Each log ends with its own lines. */
const servers = (...lines: readonly (readonly string[])[]): Files =>
  Object.fromEntries(
    lines.map((own, index) => [
      `zk-${index + 1}/zookeeper.log`,
      serverLog(
        index + 1,
        starts('10:00:00').replace('10:00:00.400', `${TIMING}\n$&`),
        (index === 2 ? leads : follows)('10:00:02'),
        ...own,
      ),
    ]),
  );

const timesOut = (time: string): string =>
  `${time} WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out
${time}.100 INFO QuorumPeer: LOOKING`;
const waits = (time: string, ms: number): string =>
  `${time} INFO FastLeaderElection: Notification time out: ${ms} ms`;
const commits = (time: string, session: number): string =>
  `${time} INFO LearnerSessionTracker: Committing global session 0x2000000a000000${session}`;

/** How long the only outage lasted at least, in whole seconds. */
async function outageSeconds(files: Files): Promise<number> {
  const [incident, ...others] = (await diagnose(files)).incidents;
  assert.deepEqual(others, []);
  return Math.floor((incident?.longestOutage?.atLeastMs ?? 0) / 1000);
}

describe('an outage that lasts when the logs end', () => {
  const search = [timesOut('10:01:10'), waits('10:01:11', 800), waits('10:01:12', 1600)];
  const others = [runs('10:01:20')];

  it('does not include a step that the timer of the election shows', async () => {
    const stepped = servers([...search, waits('10:01:54', 3200)], others, others);
    assert.equal(await outageSeconds(stepped), 12);
    assert.match((await diagnose(stepped)).notes.join(' '), /The clock of server 1 may have stepped/);
  });

  it('includes a long wait for votes', async () => {
    const waiting = [...search, waits('10:01:13', 51_200), waits('10:02:04', 60_000)];
    assert.equal(await outageSeconds(servers(waiting, others, others)), 64);
  });

  /** Server 1 has no log. The leader last heard it at 10:01:00. */
  const withoutServer1 = (ofFollower: readonly string[], ofLeader: readonly string[]): Files => {
    const dropped = [
      '10:00:02.250 INFO LearnerHandler: Follower sid: 1 : info : 10.0.0.1:2888:3888:participant',
      commits('10:00:30', 1),
      '10:01:10 ERROR LearnerHandler: Unexpected exception in LearnerHandler: \njava.net.SocketTimeoutException: Read timed out',
    ];
    const files = servers([], [commits('10:00:30', 1), ...ofFollower], [...dropped, ...ofLeader]);
    return Object.fromEntries(
      Object.entries(files)
        .slice(1)
        .map(([name, text]) => [
          name,
          text.replaceAll('[main:LearnerHandler', '[LearnerHandler-/10.0.0.1:4001:LearnerHandler'),
        ]),
    );
  };

  it('does not include a step that a single commit shows', async () => {
    const lastCommitAt = (time: string): Files =>
      withoutServer1([commits(time, 2)], [commits('10:01:25', 2)]);
    assert.equal(await outageSeconds(lastCommitAt('10:02:05')), 25);
    assert.equal(await outageSeconds(lastCommitAt('10:01:33')), 33);
  });

  it('does not include a step that the uptime in a GC log shows', async () => {
    const gc = (time: string, uptime: number): string =>
      `[2026-03-02T${time}.000+0000][${uptime}.000s][info][gc] GC(${uptime}) Pause Young (Allocation Failure) 30M->6M(96M) 4.100ms\n`;
    const withUptime = (uptime: number): Files => ({
      ...withoutServer1(others, [runs('10:01:20'), runs('10:02:05')]),
      'zk-3/gc.log': gc('10:00:30', 30) + gc('10:01:00', 60) + gc('10:02:06', uptime),
    });
    assert.equal(await outageSeconds(withUptime(86)), 20);
    assert.equal(await outageSeconds(withUptime(126)), 65);
  });
});

describe('a line after the clock was set back', () => {
  const files = servers(
    [runs('10:00:40'), ...['10:00:01.000', '10:00:01.010', '10:00:01.020', '10:00:01.030'].map(runs)],
    [runs('10:01:00')],
    [runs('10:01:00')],
  );
  const stateAt = async (line: number): Promise<Correlation['state']> => {
    const args = ['correlate', '.', '--json', '--zone', 'UTC', '--at', `zk-1/zookeeper.log:${line}`];
    const { out } = await runCli(args, { cwd: new LogFolder(files).path });
    return (JSON.parse(out) as Correlation).state;
  };

  it('does not get the state of the time that it shows', async () => {
    const state = await stateAt(9);
    assert.equal(state?.writes, 'unknown');
    assert.match(state.details, /set back before this line/);
    assert.equal((await stateAt(8))?.writes, 'yes');
  });
});

describe('a vote that a peer received before its sender began the election', () => {
  const elects = (time: string, myid: number, zxid: string): string =>
    `${time} INFO FastLeaderElection: New election. My id = ${myid}, proposed zxid=${zxid}`;
  const vote = (time: string, sender: number, round: number, zxid: string): string =>
    `${time} INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${sender}, n.state:LOOKING, n.leader:${sender}, n.round:0x${round}, n.peerEpoch:0x1, n.zxid:${zxid}, message format version:0x2, n.config version:0x0`;
  const firstElection = (myid: number, round: number): string[] => [
    elects('10:00:10', myid, '0x100000001'),
    vote('10:00:10.010', 1, round, '0x100000001'),
    vote('10:00:10.020', 2, round, '0x100000001'),
    follows('10:00:11'),
  ];
  async function clocksWith(round: number): Promise<string> {
    const files = servers(
      [
        ...firstElection(1, round),
        elects('10:01:50', 1, '0x100000024'),
        vote('10:01:50.010', 1, round, '0x100000024'),
      ],
      [...firstElection(2, round), vote('10:01:30', 1, round, '0x100000024'), runs('10:02:00')],
      [runs('10:02:00')],
    );
    return (await runCli(['clocks', '.', '--zone', 'UTC'], { cwd: new LogFolder(files).path })).out;
  }

  it('shows a step if a running server repeats its round', async () => {
    assert.match(await clocksWith(2), /the clock was changed/);
  });

  it('shows no step in round 1, because the log then lacks a start', async () => {
    assert.doesNotMatch(await clocksWith(1), /the clock was changed/);
  });
});
