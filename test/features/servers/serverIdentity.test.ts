import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { nodes } from '../../../server/src/features/servers/nodes.ts';
import type { NodesAnswer } from '../../../server/src/protocol/nodes.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { ArchiveFolder } from '../../support/archiveFolder.ts';

async function answerOf(folder: ArchiveFolder): Promise<NodesAnswer> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()] });
  return nodes(await workspace.snapshot());
}

describe('the server address in the name of the QuorumPeer thread', () => {
  const cases: [printed: string, addresses: string[]][] = [
    ['10.0.0.4', ['10.0.0.4']],
    ['/10.0.0.4', ['10.0.0.4']],
    ['zk4/10.0.0.4', ['10.0.0.4']],
    ['/0:0:0:0:0:0:0:0', []],
    ['/0.0.0.0', []],
    ['0.0.0.0/0.0.0.0', []],
    ['zk4/<unresolved>', []],
  ];
  for (const [printed, addresses] of cases)
    it(`is ${addresses[0] ?? 'none'} for ${printed}`, async () => {
      const thread = `QuorumPeer[myid=4](plain=${printed}:2181)(secure=disabled)`;
      const line = `2023-10-25 06:00:10,000 [myid:4] - INFO  [${thread}:QuorumPeer@1129] - LOOKING\n`;
      const folder = new ArchiveFolder();
      folder.write('zookeeper.log', Buffer.from(line.repeat(2)));
      const { nodes: all } = await answerOf(folder);
      assert.deepEqual(
        all.map((node) => [node.myid, node.addresses]),
        [[4, addresses]],
      );
    });
});
