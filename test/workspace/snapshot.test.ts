import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incident, ServerLog } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { createWorkspace } from '../support/workspace.ts';

describe('a snapshot of the workspace', () => {
  it('is reused by all requests until a file or setting changes', async () => {
    const folder = new LogFolder(incident);
    const workspace = createWorkspace(folder);
    const first = await workspace.snapshot();
    const uri = folder.uri('node9/zookeeper.log');
    workspace.update({ openUris: [uri] });
    assert.equal(await workspace.snapshot(uri), first);
    assert.equal(await workspace.quickSnapshot(), first);
    workspace.update({ settings: { ...workspace.setup.settings } });
    assert.notEqual(await workspace.snapshot(), first);
    folder.write('node9/new.log', new ServerLog(9, '10.255.0.143:2181').start('11:30:00,000', 'zk-9').text);
    assert.ok((await workspace.snapshot()).logs.some((log) => log.uri === folder.uri('node9/new.log')));
  });

  it('dates a log that has only uptimes, and passes its clock to the ensemble', async () => {
    const line = (time: string, message: string): string =>
      `2023-10-24 ${time} [myid:8] - INFO  [main:QuorumPeerConfig@1] - ${message}\n`;
    const folder = new LogFolder({
      'node8/zookeeper.log':
        line('10:00:01,000', 'Reading configuration from: /etc/zoo.cfg') + line('10:00:03,990', 'LOOKING'),
      'node8/gc.log':
        '[5.000s][info][gc] GC(0) Pause Young (Allocation Failure) 100M->20M(300M) 1000.000ms\n',
    });
    const snapshot = await createWorkspace(folder).snapshot();
    const { clocks } = await snapshot.ensemble();
    assert.match(
      clocks.get(folder.uri('node8/gc.log'))?.zone.reason ?? '',
      /^dated from the server start in/,
    );
  });
});
