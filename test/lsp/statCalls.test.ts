import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { after, describe, it } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { incident } from '../support/ensemble.ts';
import { gcLog } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

/** Counts the `stat` calls for each file and folder while `work` runs. */
async function statsDuring(work: () => Promise<unknown>): Promise<ReadonlyMap<string, number>> {
  const stats = new Map<string, number>();
  const { statSync } = fs;
  const { stat } = fs.promises;
  const count = (path: unknown): void => void stats.set(String(path), (stats.get(String(path)) ?? 0) + 1);
  Object.assign(fs, {
    statSync: (...args: Parameters<typeof statSync>) => {
      count(args[0]);
      return statSync(...args);
    },
  });
  Object.assign(fs.promises, {
    stat: (...args: Parameters<typeof stat>) => {
      count(args[0]);
      return stat(...args);
    },
  });
  syncBuiltinESMExports();
  try {
    await work();
  } finally {
    Object.assign(fs, { statSync });
    Object.assign(fs.promises, { stat });
    syncBuiltinESMExports();
  }
  return stats;
}

const PIVOT = 'node9/zookeeper.log';

describe('one request', async () => {
  const folder = new LogFolder({ ...incident, 'node9/gc.log': gcLog('2023-10-24T10:00:00.000+0800') });
  fs.writeFileSync(folder.at('node9/zookeeper.log.1.gz'), gzipSync(incident[PIVOT]));
  const client = await connectClient({ folders: [folder], settings: { zones: { '*': '+08:00' } } });
  after(() => client.dispose());
  const uri = folder.uri(PIVOT);
  await client.open(uri, incident[PIVOT]);
  const lines = incident[PIVOT].split('\n');
  const line = lines.findIndex((text) => text.includes('GOODBYE'));
  const params = { textDocument: { uri }, position: { line, character: 3 } };
  const context = { includeDeclaration: true };
  const requests: Record<string, () => Promise<unknown>> = {
    hover: () => client.firstHover(uri, line, 3),
    correlation: () => client.execute('logLens.correlate', { uri, line, scope: 'workspace' }),
    references: () => client.connection.sendRequest('textDocument/references', { ...params, context }),
    records: () => client.execute('logLens.records', { uri }),
    nodes: () => client.execute('logLens.nodes', {}),
    sessions: () => client.execute('logLens.sessions', {}),
    cursor: () => client.connection.sendRequest('logLens/cursor', { uri, line }),
    slice: () =>
      client.connection.sendRequest('logLens/slice', { source: uri, at: { time: '2023-10-24T10:32:31Z' } }),
  };

  for (const [name, ask] of Object.entries(requests))
    it(`checks each file once: ${name}`, async () => {
      await ask();
      // Wait until the background work that the answer started has finished, since it checks files too.
      while ((await statsDuring(() => setTimeout(300))).size > 0);
      const stats = await statsDuring(ask);
      assert.deepEqual(
        [...stats].filter(([, count]) => count > 1),
        [],
      );
      assert.equal(stats.get(folder.at(PIVOT)), 1);
    });
});
