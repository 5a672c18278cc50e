import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { type VerdictRow, verdictRows } from '../../client/src/views/pickVerdict.ts';
import { finalCorrelation } from '../../server/src/features/assistants/correlateAnswer.ts';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { FileNames } from '../../server/src/workspace/fileNames.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { snapshotIn } from './collected.ts';

async function rowsAt(folder: string, file: string, line: number): Promise<VerdictRow[]> {
  const context = { snapshot: await snapshotIn(folder), names: new FileNames([]), control: {} };
  return verdictRows(await finalCorrelation(context, { uri: uriOfFile(join(folder, file)), line: line - 1 }));
}

const rowsOfCase = (name: string, file: string, line: number): Promise<VerdictRow[]> =>
  withRecording(listCases([name])[0]!, (folder) => rowsAt(folder, file, line));

describe("the pick on an application's error", () => {
  it('breaks a long report of Kubernetes at its colon', async () => {
    const folder = join(import.meta.dirname, '../../samples/recorded/kubernetes');
    const rows = await rowsAt(folder, 'indexer-558984c754-4db9j/app.log', 65);
    assert.equal(rows.at(-1)?.rest, 'container zookeeper, exitCode 137, limits.memory 256Mi”.');
  });

  it('begins with lost data, and has the quorum last', async () => {
    const rows = await rowsOfCase('helm/grow-to-three-chart', 'crm-eu/mailer-c77cbc6bc-56skk/app.log', 66);
    assert.equal(rows[0]?.text, 'ZooKeeper probably lost all its data.');
    assert.deepEqual(
      rows.map(({ role }) => role),
      ['loss', 'cause', 'state'],
    );
  });

  it('claims no time without writes while the new pods started beside the old one', async () => {
    const rows = await rowsOfCase('helm/grow-to-three-chart', 'crm-eu/mailer-c77cbc6bc-56skk/app.log', 66);
    assert.equal(rows.at(-1)?.description, 'State unknown: server 1. The leader was server 3.');
  });

  it('says why the server could not start, although no log covers that time', async () => {
    const rows = await rowsOfCase(
      'helm/no-snapshot-quiet-chart',
      'reports/exporter-6fffbcf595-j6bj6/app.log',
      105,
    );
    assert.match(rows[1]?.text ?? '', /server 1 found transaction logs but no valid snapshot/);
  });
});
