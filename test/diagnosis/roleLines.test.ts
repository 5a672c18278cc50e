import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  serverLog,
} from '../support/diagnosis.ts';

const state = (time: string, text: string): string => `${time} INFO QuorumPeer: Peer state changed: ${text}`;
const role = (time: string, name: string): string => `${time} INFO QuorumPeer: ${name}`;

/** The lines of a server that takes a role at a whole second, and serves half a second later. */
const joins = (time: string, name = 'following'): string[] => [
  state(time, name),
  state(`${time}.100`, `${name} - discovery`),
  state(`${time}.500`, `${name} - broadcast`),
];

const logsOf = (...servers: readonly string[][]): Files =>
  Object.fromEntries(servers.map((lines, at) => [`zk-${at + 1}/zookeeper.log`, serverLog(at + 1, ...lines)]));

async function findingsIn(files: Files): Promise<string[]> {
  const { incidents } = await diagnose(files);
  return incidents.map(({ cause, words }) => `${cause.id}: ${words.replaceAll('\u00a0', ' ')}`);
}

const REST = 'The logs do not show whether the quorum was kept. Cause unknown.';

describe('a grep of role changes', () => {
  it('says who looked for a leader, for how long, and who led afterwards', async () => {
    const files = logsOf(
      [...joins('09:00:00'), state('10:00:00', 'looking'), ...joins('10:00:03')],
      [...joins('09:00:00'), state('10:00:00.010', 'looking'), ...joins('10:00:03', 'leading')],
      [...joins('09:00:00', 'leading'), state('10:00:04', 'looking'), ...joins('10:00:40')],
    );
    const [finding, ...others] = await findingsIn(files);
    assert.deepEqual(others, []);
    assert.match(
      finding!,
      /^unknown\/election: Server 3 \(leader\) and servers 1 and 2 looked for a leader\./,
    );
    assert.match(finding!, /Server 2 became the leader after 3\.5 s\. Server 3 was the last to rejoin\./);
    assert.match(finding!, /All rejoined within 40\.5 s\./);
  });

  it('counts failed attempts to join as one outage', async () => {
    const attempt = [state('10:00:01', 'following'), state('10:00:21', 'looking')];
    const files = logsOf([
      ...joins('09:00:00'),
      state('10:00:00', 'looking'),
      ...attempt,
      ...joins('10:05:00'),
    ]);
    assert.deepEqual(await findingsIn(files), [
      `unknown/election: Server 1 looked for a leader. Server 1 rejoined after 5 min 1 s. ${REST}`,
    ]);
  });

  it('gives a lower bound if no line says when the server served again', async () => {
    const start = [role('09:00:00', 'LOOKING'), role('09:00:01', 'FOLLOWING')];
    const files = logsOf([...start, role('10:00:00', 'LOOKING'), role('10:00:26', 'FOLLOWING')]);
    assert.deepEqual(await findingsIn(files), [
      `unknown/election: Server 1 looked for a leader. Server 1 was outside the quorum for at least 26 s. ${REST}`,
    ]);
  });

  it('does not claim that a server is still out where the lines end', async () => {
    const { incidents } = await diagnose(logsOf([...joins('09:00:00'), state('10:00:00', 'looking')]));
    assert.deepEqual(
      incidents.map(({ cause, endUnknown }) => [cause.id, endUnknown]),
      [['unknown/election', true]],
    );
  });

  it('tells a new role without a loss from an election', async () => {
    const election = logsOf([...joins('09:00:00'), state('09:59:59', 'looking'), ...joins('10:00:00')]);
    const restart = logsOf([...joins('09:00:00'), ...joins('10:00:00')]);
    await checkDiagnosis('unknown/election', election, {
      certainty: 'possible',
      words: /looked for a leader/,
      evidence: /looking/,
    });
    await checkNoDiagnosis('unknown/new-role', election);
    await checkDiagnosis('unknown/new-role', restart, {
      certainty: 'possible',
      words: /rejoined, possibly after a restart/,
      evidence: /following/,
    });
    await checkNoDiagnosis('unknown/election', restart);
  });

  it('finds nothing in a normal start', async () => {
    assert.deepEqual(await findingsIn(logsOf(joins('09:00:00'), joins('09:00:00', 'leading'))), []);
    assert.deepEqual(
      await findingsIn(logsOf([role('09:00:00', 'LOOKING'), role('09:00:20', 'LEADING')])),
      [],
    );
  });
});

describe('role lines among others', () => {
  it('give an upper bound, because lines may be missing between them', async () => {
    const waits = '10:15:00 INFO FastLeaderElection: Notification time out: 60000';
    const broken =
      '10:14:50 WARN QuorumCnxManager$RecvWorker: Connection broken for id 5, my id = 1, error = ';
    const [finding] = await findingsIn(
      logsOf([state('10:00:00', 'looking'), broken, waits, role('10:15:02', 'LEADING')]),
    );
    assert.match(finding!, /Server 1 became the leader after at most 15 min 2 s\./);
    assert.doesNotMatch(finding!, /still|did not join/);
  });

  it('end the outage that a lost connection began', async () => {
    const lost = '10:00:00 WARN Follower: Exception when following the leader';
    const [finding, ...others] = await findingsIn(logsOf([lost, ...joins('10:00:30', 'leading')]));
    assert.deepEqual(others, []);
    assert.match(finding!, /rejoined after 30\.5 s/);
  });

  it('change nothing in a complete log', async () => {
    const outage = (isAnnounced: boolean): string[] =>
      [
        '10:01:00 WARN Follower: Exception when following the leader',
        state('10:01:00.010', 'looking'),
        role('10:01:00.020', 'LOOKING'),
        state('10:01:02', 'following'),
        role('10:01:02.001', 'FOLLOWING'),
        state('10:01:02.100', 'following - discovery'),
        '10:01:02.300 INFO Learner: Learner received UPTODATE message',
      ].filter((line) => isAnnounced || !line.includes('Peer state'));
    const expected = await findingsIn(ensemble({ 1: outage(false) }));
    assert.equal(expected.length, 1);
    assert.deepEqual(await findingsIn(ensemble({ 1: outage(true) })), expected);
  });
});

it('does not say that a server did not join if it then joined', async () => {
  const waits = '09:00:01 INFO FastLeaderElection: Notification time out: 400';
  const [finding = ''] = await findingsIn(logsOf([waits, state('09:00:05.100', 'following - broadcast')]));
  assert.match(finding, /Server \d+ joined after/);
  assert.doesNotMatch(finding, /did not join/);
});
