import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { ensembleOf } from '../../server/src/workspace/nodes/ensemble.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { ServerLog } from '../support/ensemble.ts';
import { gcLog } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { correlateIn } from '../support/workspace.ts';

const startupLog = (id: number, host: string): string =>
  new ServerLog(id, `10.255.0.${id}:2181`).start('10:30:00,000', host).text;

/** Server 8's log is in another folder than its GC log. Only its startup lines show that it runs on zk-8. */
const files = {
  'from-colleague/zookeeper.log': startupLog(8, 'zk-8'),
  'zk-8/gc.log': gcLog('2023-10-24T10:00:00.000+0800'),
  'zk-9/zookeeper.log': startupLog(9, 'zk-9'),
  'zk-9/gc.log': gcLog('2023-10-24T02:00:00.000+0000'),
  'zk-9/tcpmon.log':
    '2023-10-24T10:40:01+08:00 INF cmd/export.go:69 > File exported with target time point file=a\n'.repeat(
      3,
    ),
};

describe('the time zone of a log whose server is identified from its content', () => {
  it("is that of its server's GC log in any folder, in preference to other programs on the host", async () => {
    const folder = new LogFolder(files);
    const catalogue = new LogCatalogue();
    const { logs } = await catalogue.findAll(Object.keys(files).map((path) => folder.uri(path)));
    const sources = { logs, nonLogFiles: [], bundles: catalogue.bundles, nameOf: (uri: string) => uri };
    const { clocks } = await ensembleOf({ ...sources, settings: DEFAULT_SETTINGS });
    const zoneOf = (path: string): unknown => {
      const zone = clocks.get(folder.uri(path))?.zone;
      return zone && [zone.name, zone.reason, zone.assumed];
    };
    assert.deepEqual(zoneOf('from-colleague/zookeeper.log'), [
      '+08:00',
      "from the same server's JVM GC log (gc.log)",
      false,
    ]);
    assert.deepEqual(zoneOf('zk-9/zookeeper.log'), ['+00:00', 'from the nearby JVM GC log (gc.log)', false]);
  });

  it('is the same in a correlation, once the servers are known', async () => {
    const folder = new LogFolder(files);
    const workspace = new Workspace({ unsaved: () => undefined });
    workspace.update({ folders: [folder.uri('')] });
    const ask = async (): Promise<unknown> => {
      const uri = folder.uri('from-colleague/zookeeper.log');
      const { pivot } = await correlateIn(workspace, { uri, line: 0, scope: 'workspace' });
      return [pivot.zone.name, pivot.zone.assumed];
    };
    assert.deepEqual(((await ask()) as unknown[])[1], true);
    await (await workspace.snapshot()).ensemble();
    assert.deepEqual(await ask(), ['+08:00', false]);
  });
});

describe('a GC log among the logs of several servers', () => {
  const sample = (path: string): string =>
    readFileSync(join(import.meta.dirname, '../../samples/generated', path), 'utf8');

  for (const [whose, host, zoneOf8] of [
    ["another server's", 'zk-8-node-141', 'from the nearby'],
    ["an unknown server's", 'zk-9-node-143', 'assumed'],
  ])
    it(`undoes no clock correction if it is ${whose}`, async () => {
      const folder = new LogFolder({
        'node7.log': sample('zk-7-node-109/zookeeper.log'),
        'node8.log': sample('zk-8-node-141/zookeeper.log'),
        'node9.log': sample('zk-9-node-143/zookeeper.log'),
        'gc.log': sample(`${host}/gc.log.0.current`),
      });
      const { out } = await runCli(['clocks', '.'], { cwd: folder.path });
      assert.match(out, /node7\.log +7 +14:00 to 14:59 +\+08:00 assumed from gc\.log.*corrected by \+12 h/);
      assert.ok(out.match(/node8\.log +8 .*/)?.[0].includes(`+08:00 ${zoneOf8}`), out);
    });
});
