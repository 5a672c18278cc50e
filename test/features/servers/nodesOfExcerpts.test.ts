import assert from 'node:assert/strict';
import { it } from 'node:test';
import { nodes } from '../../../server/src/features/servers/nodes.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { incident } from '../../support/ensemble.ts';
import { LogFolder } from '../../support/logFolder.ts';

/** Returns the roles whose duration is marked as unknown. */
async function withoutDuration(folder: LogFolder): Promise<string[]> {
  const { snapshot } = await openPaths([folder.path], DEFAULT_SETTINGS);
  const roles = (await nodes(snapshot)).nodes.flatMap((node) => node.roles);
  return roles.filter(({ durationUnknown }) => durationUnknown).map(({ role }) => role);
}

it('a role that an excerpt shows for one instant has an unknown duration', async () => {
  const folder = new LogFolder({
    'zk-3/zookeeper.log':
      '2024-02-01 09:00:00,000 [myid:3] - WARN  [QuorumPeer[myid=3](plain=10.0.0.3:2181)(secure=disabled):Follower@100] - Exception when following the leader\n',
  });
  assert.deepEqual(await withoutDuration(folder), ['following', 'looking']);
});

it('no role in a complete log has an unknown duration', async () => {
  assert.deepEqual(await withoutDuration(new LogFolder(incident)), []);
});
