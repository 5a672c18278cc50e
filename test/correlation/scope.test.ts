import assert from 'node:assert/strict';
import { it } from 'node:test';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { ensemble } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';

it('Correlate reads the logs of the workspace, or only the open ones', async () => {
  const folder = new LogFolder(ensemble());
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()], settings: DEFAULT_SETTINGS });
  const snapshot = await workspace.snapshot();
  const serversIn = async (scope: 'workspace' | 'open'): Promise<unknown[]> => {
    const params = { uri: folder.uri('zk-1/zookeeper.log'), line: 0, provisional: false, scope };
    const { logs } = await correlate(snapshot, params, [folder.uri('zk-2/zookeeper.log')]);
    return logs.map(({ uri }) => uri.split('/').at(-2)).sort();
  };
  assert.deepEqual(await serversIn('workspace'), ['zk-2', 'zk-3']);
  assert.deepEqual(await serversIn('open'), ['zk-2']);
});
