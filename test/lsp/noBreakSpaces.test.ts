import assert from 'node:assert/strict';
import { it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/index.ts';
import { openEditor } from '../support/testEditor.ts';

it('a log with no-break spaces has hovers, and can be correlated', async (t) => {
  const line =
    '2024-05-06 07:08:09,000 [myid:3] - INFO  [SessionTracker:ZooKeeperServer@398] - Expiring session 0x30000af48080001, timeout of 6000ms exceeded\n';
  const { client, folder, hover } = await openEditor({ 'copied.log': line.replaceAll(' ', '\u00a0') });
  t.after(() => client.dispose());
  assert.match(await hover('copied.log', 0, '0x3'), /myid/);
  const { pivot } = (await client.execute('logLens.correlate', {
    uri: folder.uri('copied.log'),
    line: 0,
  })) as Correlation;
  assert.equal(pivot.line, 0);
});
