import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { between, type RecordFilter, collectLogs, incidentsIn, instantOf } from '../support/partialLogs.ts';
import { runCli } from '../support/terminal.ts';

it('blames the frozen or cut-off leader, not a server whose log is missing', async () => {
  for (const [run, time, leader, missing] of [
    ['second', '31:29', 5, 1],
    ['second', '31:29', 5, 4],
    ['first', '15:21', 4, 1],
    ['first', '17:01', 5, 1],
  ] as const) {
    const around = between(instantOf(time) - 4_000, instantOf(time) + 35_000);
    const incidents = await incidentsIn(run, [around, (records, myid) => (myid === missing ? [] : records)]);
    assert.deepEqual(
      incidents.map(({ first }) => first.myid),
      [leader],
      `${time} without ${missing}`,
    );
  }
});

it('a leader counts as available once it has a quorum, in versions that log no state change (up to 3.5.9)', async () => {
  const titles = async (...steps: RecordFilter[]): Promise<string[]> =>
    (await incidentsIn('second', steps)).map(({ title }) => title);
  assert.deepEqual(
    await titles((records) => records.filter((record) => !record.includes('Peer state changed'))),
    await titles(),
  );
});

describe('the history of leaders', () => {
  const leaderHistory = async (from: string, to: string): Promise<string[]> => {
    const { out } = await runCli([
      'nodes',
      collectLogs('first', [between(instantOf(from), instantOf(to))]),
      '--zone',
      'UTC',
    ]);
    return out.match(/Leader: server \d|No leader|No quorum/g) ?? [];
  };

  it('does not report a lost quorum while followers wait for a leader that is gone', async () => {
    assert.deepEqual(await leaderHistory('16:10', '17:40'), [
      'Leader: server 5',
      'No leader',
      'Leader: server 4',
    ]);
  });

  it("does not credit a leader of unknown epoch with the next leader's followers", async () => {
    // Server 4 is already cut off when these logs begin, but still believes that it leads.
    assert.deepEqual(await leaderHistory('15:10', '16:00'), ['No leader', 'Leader: server 5']);
  });
});

it('a 3.4 follower is unavailable while it receives its snapshot, and between failed attempts', async () => {
  const incidents = await incidentsIn('slow-links', []);
  assert.deepEqual(
    incidents.map(({ first, from, to }) => [first.myid, Math.round((to - from) / 1000)]),
    [
      [4, 43],
      [2, 29],
    ],
  );
});

it('a write that runs out of memory is the cause, not the damaged file that it leaves', async () => {
  assert.deepEqual(
    (await incidentsIn('no-memory', [])).map(({ title, cause }) => [title, cause.words]),
    [['Out of memory · server 3', 'ran out of memory']],
  );
});

it('overlapping crashes are not a rolling restart', async () => {
  const incidents = await incidentsIn('first', []);
  assert.notEqual(incidents.length, 0);
  assert.ok(incidents.every(({ kind }) => kind !== 'rolling-restart'));
});

it('stopping all servers in turn at the end of the logs is not an incident', async () => {
  const incidents = await incidentsIn('second', []);
  assert.notEqual(incidents.length, 0);
  assert.ok(incidents.every(({ from }) => from < instantOf('33:20')));
});
