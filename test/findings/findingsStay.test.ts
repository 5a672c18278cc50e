import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { withWhatHappenedAround } from '../../server/src/features/correlate/correlateInEnsemble.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { CorrelateParams } from '../../server/src/protocol/correlation.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { oneOf, randomInt, seeded } from '../log/random.ts';
import type { Files } from '../support/diagnosis.ts';
import { filesOfRun, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

/** Set SEED for other choices, and EVERY_LINE=1 to correlate every cited line. */
const SEED = Number(process.env['SEED'] ?? 1);
const EVERY_LINE = process.env['EVERY_LINE'] === '1';

/** Failures of a client that no fault of the recordings explains, by their cause. */
const FAILURES = Object.entries({
  'auth/client-no-permission':
    'Update failed\norg.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /jobs',
  'client-request/failed':
    'Update failed\norg.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for /jobs',
  'unknown/client-unreachable':
    'Client session timed out, have not heard from server in 3001ms for session id 0x0',
});

const clientLog = (failure: string, times: readonly number[]): Files => ({
  'worker/app.log': times
    .flatMap((at) =>
      ['Opening socket connection to server 192.0.2.7/192.0.2.7:2181.', failure].map(
        (text) => `${new Date(at).toISOString()} WARN [main] org.apache.zookeeper.ClientCnxn - ${text}\n`,
      ),
    )
    .join(''),
});

const namesOf = (answer: IncidentsAnswer): string[] =>
  [...answer.incidents, ...answer.problems].map(({ cause, from }) => `${cause.id} ${from}`);

for (const [index, run] of RECORDED_RUNS.entries())
  describe(`${run} (seed ${SEED})`, () => {
    const random = seeded(SEED * 1_000 + index);
    let files = filesOfRun(run);

    it("keeps the findings of the servers and of a client when each other's logs are added", async () => {
      const ofServers = await incidents(await snapshotOf(files));
      const { from = 0, to = 0 } = ofServers.span ?? {};
      const [id, failure] = oneOf(random, FAILURES);
      const client = clientLog(failure, [
        from - randomInt(random, 90_000, 600_000),
        randomInt(random, from, to),
      ]);
      const ofClient = await incidents(await snapshotOf(client));
      assert.equal(ofClient.problems[0]?.cause.id, id);
      files = { ...files, ...client };
      const both = await incidents(await snapshotOf(files));
      assert.deepEqual(namesOf(both).sort(), [...namesOf(ofServers), ...namesOf(ofClient)].sort());
    });

    it('names a finding on the lines that it cites, and in the timeout before it', async () => {
      const snapshot = await snapshotOf(files);
      const list = await incidents(snapshot);
      for (const { title, cause, from, lines } of [...list.incidents, ...list.problems]) {
        const cited = lines.filter(({ undated }) => !undated).map(({ uri, line }) => ({ uri, line }));
        const before = { time: new Date(from - randomInt(random, 0, 2_000)).toISOString() };
        const starts: CorrelateParams[] = [...cited, before];
        for (const start of EVERY_LINE ? starts : [oneOf(random, starts)]) {
          const { incident } = await withWhatHappenedAround(
            await correlate(snapshot, { ...start, provisional: false }),
            snapshot,
          );
          assert.ok(
            incident?.title === title || incident?.alsoSeen.some(({ id }) => id === cause.id),
            `${JSON.stringify(start)}: ${incident?.title} instead of ${title}`,
          );
        }
      }
    });
  });

it("lists the sample's expired session without the client's GC log and the transaction logs", async () => {
  const run = '../../samples/recorded/client-pause';
  const servers = Object.entries(filesOfRun(run)).filter(([path]) => path.startsWith('zk-'));
  const broker = readFileSync(join(import.meta.dirname, run, 'broker-1/server.log'), 'utf8');
  const { problems } = await incidents(
    await snapshotOf({ ...Object.fromEntries(servers), 'broker-1/server.log': broker }),
  );
  assert.match(
    problems.map(({ words }) => words).join(),
    /broker-1 lost its session.* Session 0x\w+ expired/,
  );
});
