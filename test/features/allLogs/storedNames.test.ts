import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { snapshotIn } from '../../recordings/collected.ts';
import { ensemble } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { listCases, withRecording } from '../../support/recordings.ts';

async function select(folder: string, servers: string[]): Promise<{ labels: unknown[]; notes: string }> {
  const { rows, sources, notes } = await allLogs(await snapshotIn(folder), { filter: { servers } });
  const labels = new Set(rows.map(({ source }) => sources[source]?.server ?? ''));
  return { labels: [...labels].sort(), notes: notes.join(' ') };
}

describe('a name in a stored filter', () => {
  it("selects a node's own log, and its pods that are no servers", async () => {
    const [recording] = listCases(['kubernetes/client-evicted-node']);
    const { labels } = await withRecording(recording!, (folder) => select(folder, ['pool-a-7x2kq']));
    assert.deepEqual(labels, [
      'coredns-5d656bfdbb-465j5',
      'exporter-8fbb6555-6kfk7',
      'exporter-8fbb6555-wcf64',
      'pool-a-7x2kq',
    ]);
  });

  it('is ignored with a note if no log has it', async () => {
    const { labels, notes } = await select(new LogFolder(ensemble()).path, ['case', '2']);
    assert.deepEqual(labels, ['2']);
    assert.match(notes, /The filter for case is ignored/);
  });
});
