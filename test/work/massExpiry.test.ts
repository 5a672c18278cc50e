import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { LogFolder } from '../support/logFolder.ts';
import { countAsyncSteps } from '../support/steps.ts';
import { runCli } from '../support/terminal.ts';
import { busyLogs, countedRun } from '../support/work.ts';

/** 25 MB, in which the sessions that server 4 created moved to server 1 an hour before its freeze. */
const STALL = { size: 5e6, files: 1, hasMassExpiry: true, hasFollowerStall: true };
const FROZEN = 'frozen/process 1';
const UNKNOWN = 'client-silent/many-sessions';

/** Returns the cause of the mass expiry, with the servers that it blames. */
function causeIn(json: string): string {
  const { incidents } = JSON.parse(json) as IncidentsAnswer;
  const expiry = incidents.find(({ kind }) => kind === 'sessions-expired');
  assert.ok(expiry);
  return [expiry.cause.id, ...expiry.cause.servers.map(({ myid }) => myid)].join(' ');
}

/** Runs the built command, which reads in threads and keeps a cache. */
async function causeOf(logs: LogFolder, cache = new LogFolder()): Promise<string> {
  const env = { LOG_LENS_CACHE: cache.path };
  return causeIn((await runCli(['incidents', '.', '--json'], { cwd: logs.path, env })).out);
}

function rewriteLogs(logs: LogFolder, server: string, change: (text: string) => string): void {
  for (const name of readdirSync(join(logs.path, server))) {
    const path = join(logs.path, server, name);
    writeFileSync(path, change(readFileSync(path, 'utf8')));
  }
}

/** The lines on which the sessions moved, an hour before they expired. */
const MOVES = /(?<=^\S+ 12:\S+ .*)Learner@161\] - Revalidating client: (\w+)/gm;

describe("a mass expiry after a follower's stall, in large logs", () => {
  it('is explained by a move long before', async () => {
    const logs = busyLogs(STALL);
    assert.equal(await causeOf(logs), FROZEN);
    rewriteLogs(logs, 'zk-1', (text) => text.replace(MOVES, 'Widget@1] - Nothing happened'));
    assert.equal(await causeOf(logs), UNKNOWN);
  });

  for (const [name, reword] of Object.entries({
    'a decimal id': (id: string) => `Learner@161] - Revalidating client: ${BigInt(id)}`,
    'only an established session': (id: string) =>
      `ZooKeeperServer@617] - Established session ${id} with negotiated timeout 4000 for client /10.1.0.1:40000`,
  }))
    it(`finds a move with ${name}`, async () => {
      const logs = busyLogs(STALL);
      rewriteLogs(logs, 'zk-1', (text) => text.replace(MOVES, (_, id: string) => reword(id)));
      assert.equal(await causeOf(logs), FROZEN);
    });

  // Such files are read in batches, and one begins five minutes after the expiry.
  it('finds a move in another of many small files', async () =>
    assert.equal(await causeOf(busyLogs({ ...STALL, size: 10e6, hours: 30, files: 90 })), FROZEN));

  it('looks at no other session, and reads no later line', async () => {
    const logs = busyLogs(STALL);
    const steps = await countAsyncSteps(async () => {
      const run = await countedRun(logs.path, 'incidents', '--json');
      assert.equal(causeIn(run.out), FROZEN);
      const searches = [...run.steps].filter(([step]) => step.includes('sessions'));
      const bytes = searches.reduce((sum, [, work]) => sum + work.bytes, 0);
      assert.ok(bytes > 10e6 && bytes < 15e6, `${bytes} bytes`);
    });
    // Each match of a search text is a step, and nearly every line has a session id.
    const matches = [...steps].filter(([name]) => /^findMatches\d? /.test(name));
    const count = matches.reduce((sum, [, each]) => sum + each, 0);
    assert.ok(count > 0 && count < 15_000, `${count} steps`);
  });

  it('is not searched again for a correlation', async () => {
    const logs = busyLogs(STALL);
    const cache = new LogFolder();
    assert.equal(await causeOf(logs, cache), FROZEN);
    const { out, err } = await runCli(['correlate', '.', '--at', 'zk-2/zookeeper.log:1', '--timings'], {
      cwd: logs.path,
      env: { LOG_LENS_CACHE: cache.path },
    });
    assert.match(out, /^Around /);
    assert.match(err, /bytes read/);
    assert.doesNotMatch(err, /(?:pass|thread) sessions/);
  });
});
