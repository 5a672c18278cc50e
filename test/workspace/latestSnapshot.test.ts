import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { MANY_FILES } from '../../server/src/files/discover.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { TooManyFiles, type Workspace } from '../../server/src/workspace/workspace.ts';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { createWorkspace } from '../support/workspace.ts';

const LINE = zookeeperLine('10:32:31,100', 'LOOKING');
const TARGET_LOG = 'zk-9/zookeeper.log';

function manyLogs(): LogFolder {
  const names = Array.from({ length: MANY_FILES }, (_, index) => `zk-${index % 9}/zookeeper.log.${index}`);
  // Equal files would be compared as possible copies, which takes long.
  const texts = names.map(
    (name, index) => [name, zookeeperLine('10:32:31,100', `Message ${index}`)] as const,
  );
  return new LogFolder({
    ...Object.fromEntries(texts),
    [TARGET_LOG]: LINE,
    'zk-9/gc.log': gcLog('2023-10-24T10:32:31.000+0800'),
  });
}

async function logAt(workspace: Workspace, uri: string): Promise<LogFile> {
  const log = await workspace.catalogue.find(uri);
  assert.ok(isLog(log));
  return log;
}

describe('quickSnapshot in a workspace with a thousand logs', () => {
  it('returns the previous snapshot at once, and includes a new log once its server is identified', async () => {
    const folder = manyLogs();
    const workspace = createWorkspace(folder);
    const log = await logAt(workspace, folder.uri(TARGET_LOG));
    const first = await workspace.snapshot(log);
    await first.ensemble();
    const added = folder.write('zk-10/zookeeper.log', LINE);
    let latest: Snapshot = await workspace.quickSnapshot(log);
    assert.equal(latest, first);
    for (; latest === first; latest = await workspace.quickSnapshot(log)) await setTimeout(20);
    assert.ok(latest.ensembleIfBuilt?.memberOf(added));
  });

  it('never returns an outdated version of the requested log, or outdated settings', async () => {
    const folder = manyLogs();
    const workspace = createWorkspace(folder);
    await (await workspace.snapshot()).ensemble();
    const grown = await logAt(workspace, folder.write(TARGET_LOG, LINE + LINE));
    assert.equal((await workspace.quickSnapshot(grown)).find(grown.uri), grown);
    workspace.update({ settings: { ...workspace.setup.settings } });
    assert.equal((await workspace.quickSnapshot(grown)).settings, workspace.setup.settings);
  });

  it('does not reuse a running scan if the settings or the requested log have changed since it began', async () => {
    const folder = manyLogs();
    const workspace = createWorkspace(folder);
    const targetLog = await logAt(workspace, folder.uri(TARGET_LOG));
    const scan = workspace.logsFirst.bind(workspace);
    const earlier = await scan(targetLog);
    /** Makes two requests with a change between them, while the scan for the first is running. */
    const askDuringScan = async (change: () => Promise<LogFile>): Promise<[Snapshot, LogFile]> => {
      let end = (): void => undefined;
      workspace.update({ settings: { ...workspace.setup.settings } });
      workspace.logsFirst = () => new Promise((resolve) => (end = () => resolve(earlier)));
      const first = workspace.quickSnapshot(targetLog);
      await setTimeout(0);
      workspace.logsFirst = scan;
      const log = await change();
      const second = workspace.quickSnapshot(log);
      await setTimeout(0);
      end();
      await first;
      return [await second, log];
    };
    const [reconfigured] = await askDuringScan(() => {
      workspace.update({ settings: { ...workspace.setup.settings } });
      return Promise.resolve(targetLog);
    });
    assert.equal(reconfigured.settings, workspace.setup.settings);
    const [later, grown] = await askDuringScan(() => logAt(workspace, folder.write(TARGET_LOG, LINE + LINE)));
    assert.equal(later.find(grown.uri), grown);
  });

  it('returns the logs in the same folder if the scan stalls, but waits for all logs to identify servers', async (context) => {
    const folder = manyLogs();
    const workspace = createWorkspace(folder, { zones: [] });
    const { catalogue } = workspace;
    const log = await logAt(workspace, folder.uri(TARGET_LOG));
    const find = catalogue.find.bind(catalogue);
    let recover = (): void => undefined;
    const recovered = new Promise<void>((resolve) => (recover = resolve));
    const stalled = new Promise<void>((resolve) => {
      context.mock.method(catalogue, 'find', async (uri: string) => {
        if (!uri.includes('/zk-8/')) return find(uri);
        resolve();
        return recovered.then(() => find(uri));
      });
    });
    await Promise.all([workspace.quickSnapshot(log), stalled]);

    const partial = await workspace.quickSnapshot(log);
    assert.deepEqual(
      partial.logs.map(({ uri }) => partial.nameOf(uri).replace('\\', '/')),
      [TARGET_LOG, 'zk-9/gc.log'],
    );
    assert.equal((await partial.datedLog(log.uri))?.clock.zone.assumed, false);
    assert.equal(await partial.sessionsSoon(), undefined);
    const servers = partial.ensemble();
    recover();
    assert.equal((await servers).clocks.size, MANY_FILES + 2);
  });
});

it('quickSnapshot on a slow disk uses the servers from the previous scan', async (context) => {
  const workspace = createWorkspace(new LogFolder({ [TARGET_LOG]: LINE }));
  const servers = await (await workspace.snapshot()).ensemble();
  context.mock.method(workspace.catalogue, 'find', () => new Promise(() => undefined));
  assert.equal((await workspace.quickSnapshot()).ensembleIfBuilt, servers);
});

it('a workspace that reaches its file limit opens no files', async () => {
  const workspace = createWorkspace(new LogFolder({ 'a.log': LINE, 'b.log': LINE }));
  workspace.update({ fileLimit: 2 });
  await assert.rejects(workspace.snapshot(), TooManyFiles);
  await assert.rejects(workspace.quickSnapshot(), TooManyFiles);
  assert.deepEqual(workspace.catalogue.known(), []);
});
