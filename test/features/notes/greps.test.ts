import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Incident, IncidentsAnswer } from '../../../server/src/protocol/incidents.ts';
import { runCli } from '../../support/terminal.ts';

/** Answers `grep PATTERN FILE | log-lens incidents -` for a recorded log. */
async function grep(pattern: RegExp, file: string): Promise<readonly Incident[]> {
  const lines = readFileSync(join(import.meta.dirname, '../../fixtures', file), 'utf8').split('\n');
  const input = `${lines.filter((line) => pattern.test(line)).join('\n')}\n`;
  const { out } = await runCli(['incidents', '-', '--json', '--zone', 'UTC'], { input });
  return (JSON.parse(out) as IncidentsAnswer).incidents;
}

const timeOf = ({ from }: Incident): string => new Date(from).toISOString().slice(11, 19);
const wordsOf = (incidents: readonly Incident[]): string => incidents.map(({ words }) => words).join('\n');

const SLOW_DISK = 'stalledDisks/slow/zk-1/zookeeper.log';
const OBSERVER = 'observers/zk4/server.log';

describe('a grep of a recorded log', () => {
  it("lists an observer's elections, although it lacks the roles between them", async () => {
    const incidents = await grep(/LOOKING|FOLLOWING|LEADING/, OBSERVER);
    assert.deepEqual(incidents.map(timeOf), ['01:42:44', '01:42:59', '01:43:12', '01:43:49', '01:44:34']);
    for (const { brief, words } of incidents) {
      assert.deepEqual(brief, ['The server looked for a leader.', 'Cause unknown.']);
      assert.match(words, /The logs do not show the duration or a recovery\./);
    }
  });

  for (const [pattern, file] of [
    [/LOOKING/, 'limits/zk-1/zookeeper.log'],
    [/LOOKING/, 'cutAndFrozen/zk-3/zookeeper.log'],
    [/election/i, 'lateJoin/zk3/zookeeper.log'],
    [/election/i, 'limits/zk-3/zookeeper.log'],
    [/ERROR/, 'incidents/full-disk/zk-2/zookeeper.log'],
    [/WARN|ERROR/, 'incidents/quorum-lost/zk-1/zookeeper.log'],
  ] as const)
    it(`does not say that a server stayed out: ${pattern} in ${file}`, async () =>
      assert.doesNotMatch(wordsOf(await grep(pattern, file)), /did not join|when the logs end/));

  it('does not call a server down because of a failed start', async () => {
    const words = wordsOf(await grep(/ERROR/, 'failedStarts/zk2/zookeeper.log'));
    assert.match(words, /start attempt failed: .* These lines do not show whether it ran afterwards\.$/);
  });

  it('says that a server is still out only of the election that lasts until the end', async () => {
    for (const pattern of [/WARN|ERROR/, /election/i])
      assert.deepEqual((await grep(pattern, OBSERVER)).filter(({ open }) => open).map(timeOf), ['01:44:34']);
  });

  it('does not take the announcement of a role for a rejoin', async () =>
    assert.match(
      (await grep(/Peer state changed/, 'reconfig/zk1/zookeeper.log')).at(-1)?.words ?? '',
      /^Server 1 tried to join/,
    ));

  it('explains a dropout by its own exception, and not by a later one', async () => {
    const words = wordsOf(await grep(/Exception/, 'leaderCutOff/zk-1/zookeeper.log'));
    assert.match(words, /timed out waiting for the leader\. The leader went silent/);
    assert.doesNotMatch(words, /Nothing is listening/);
  });

  it('does not blame the disk for an fsync that a freeze may have prolonged', async () => {
    const [stall] = await grep(/WARN|ERROR/, 'incidents/quorum-lost/zk-1/zookeeper.log');
    assert.deepEqual([stall?.cause.id, stall?.cause.certainty], ['disk/slow-fsync', 'possible']);
  });

  it("calls a single long fsync in one server's log only a possible cause", async () => {
    const [stall] = await grep(/./, 'incidents/quorum-lost/zk-1/zookeeper.log');
    assert.deepEqual([stall?.cause.id, stall?.cause.certainty], ['disk/slow-fsync', 'possible']);
  });

  it('blames the disk if the server logged during the fsync', async () => {
    const [stall] = await grep(/^(?!.{11}19:1[1-9])/, SLOW_DISK);
    assert.deepEqual([stall?.cause.id, stall?.cause.certainty], ['disk/slow-fsync', 'proven']);
  });

  it('does not call an unnamed server a follower, because it may be an observer', async () => {
    assert.match(
      wordsOf(await grep(/ERROR/, 'observers/zk3/server.log')),
      /^A follower or observer dropped out/,
    );
    assert.match(wordsOf(await grep(/WARN|ERROR/, 'leaderCutOff/zk-1/zookeeper.log')), /^Server 1 /);
  });
});
