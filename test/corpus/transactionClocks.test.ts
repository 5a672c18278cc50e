import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { clocksToMeasure } from '../../server/src/workspace/clocks/clockNotes.ts';
import { skewsFrom } from '../../server/src/workspace/clocks/skew/skews.ts';
import { transactionTraces } from '../../server/src/workspace/clocks/skew/transactionTraces.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { LogFolder } from '../support/logFolder.ts';
import { shiftTimestamps } from '../support/shiftedLog.ts';
import { dataPath } from './dataFolder.ts';

const SHANGHAI = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] };

async function snapshotOf(folder: LogFolder): Promise<Snapshot> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()], settings: SHANGHAI });
  return workspace.snapshot();
}

const CORPUS = dataPath('corpus/capture/run1b');
const AHEAD_MS = 3_000;

describe('the clocks of a real ensemble', () => {
  it('are measured to within 20 ms from transactions alone', async () => {
    const folder = new LogFolder();
    for (const node of ['zk-1', 'zk-2', 'zk-3']) {
      const log = readFileSync(join(CORPUS, node, 'zookeeper.log'), 'utf8');
      folder.write(
        `${node}/zookeeper.log`,
        shiftTimestamps(log, { aheadMs: node === 'zk-1' ? AHEAD_MS : 0 }),
      );
      for (const name of readdirSync(join(CORPUS, node, 'version-2')))
        folder.write(`${node}/version-2/${name}`, readFileSync(join(CORPUS, node, 'version-2', name)));
    }
    const ensemble = await (await snapshotOf(folder)).ensemble();
    const { members } = ensemble;
    const skews = skewsFrom(members.length, await transactionTraces(members, clocksToMeasure(ensemble)));
    // An era is a period in which a server's clock was not changed. This finds the index of its first.
    const eraOf = (name: string): number => {
      const node = members.findIndex((member) => member.node.name === name);
      return skews.eras.findIndex((era) => era.node === node);
    };
    // A server logs a transaction after it was created, which gives an upper bound for its clock offset.
    const { to } = skews.ahead(eraOf('zk-1'), eraOf('zk-3'));
    assert.ok(to >= AHEAD_MS && to <= AHEAD_MS + 20, `${to}`);
  });
});
