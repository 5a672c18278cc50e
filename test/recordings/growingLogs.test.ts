import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { describe, it } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { CpuBudget } from '../../server/src/workspace/watching/cpuBudget.ts';
import type { LogChanges } from '../../server/src/protocol/index.ts';
import { randomInt, seeded } from '../log/random.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { Replay } from '../support/replay.mjs';

const FIRST_SEED = Number(process.env['SEED'] ?? 1);
const TRIALS = Number(process.env['TRIALS'] ?? 3);

/** Asks as the views do when they are told to, which is never a reason to read more. */
const answersOf = async (client: Client): Promise<object> => ({
  incidents: await client.execute('logLens.incidents', { isUpdate: true }),
  nodes: await client.execute('logLens.nodes', { isUpdate: true }),
  timeline: await client.connection.sendRequest('logLens/timeline', {}),
  allLogs: await client.connection.sendRequest('logLens/merged', { filter: { hidesRoutine: true } }),
  correlation: await client.execute('logLens.correlate', {
    time: '17:48:45',
    scope: 'workspace',
    provisional: false,
    isUpdate: true,
  }),
});

describe('after appends and rotations, a running server answers like a new one', () => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + TRIALS; seed++)
    it(`seed ${seed}`, { timeout: 300_000 }, async (test) => {
      test.mock.method(CpuBudget.prototype, 'tryStart', () => true);
      const random = seeded(seed);
      const below = (limit: number): number => randomInt(random, 0, limit - 1);
      const folder = new LogFolder();
      const replay = new Replay('samples/recorded/incident', (name) => folder.at(name));
      replay.until('48:50');
      const running = await connectClient({ folders: [folder], watchesLogs: true });
      test.after(() => running.connection.sendRequest('shutdown').then(() => running.dispose()));
      const changes: LogChanges[] = [];
      running.connection.onNotification('logLens/changed', (change: LogChanges) => void changes.push(change));
      await answersOf(running);
      for (let second = 49 * 60; second < 51 * 60; second += 5 + below(40)) {
        changes.length = 0;
        const log = folder.at(`zk-${1 + below(5)}/${below(4) ? 'zookeeper' : 'gc'}.log`);
        const rotates = below(2) === 0 && existsSync(log);
        if (rotates) replay.rotate(log, below(2) === 0);
        const time = new Date(second * 1000).toISOString().slice(14, 19);
        const hasGrown = replay.until(time, below(2) * below(120));
        if (!rotates && !hasGrown) continue;
        while (!changes.some(({ isDue }) => isDue)) await setTimeout(20, undefined, { signal: test.signal });
        const fresh = await connectClient({ folders: [folder] });
        const expected = await answersOf(fresh).finally(() => fresh.dispose());
        assert.deepEqual(await answersOf(running), expected);
      }
    });
});
