import assert from 'node:assert/strict';
import { describe, it, type TestContext } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { gcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';

const LINE = zookeeperLine('10:32:31,100', 'LOOKING');
const WITH_GC_LOG = { 'zk-9/zookeeper.log': LINE, 'zk-9/gc.log': gcLog('2023-10-24T10:32:31.000+0800') };
const PENDING = /assumed for now, because the other logs are still being read/;

/** Blocks every scan of the workspace, and returns a function that lets them continue. */
function stallScans(context: TestContext): () => void {
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  const stalled = context.mock.method(
    LogCatalogue.prototype,
    'findAll',
    async function (this: LogCatalogue, ...args: Parameters<LogCatalogue['findAll']>) {
      await resumed;
      stalled.mock.restore();
      return this.findAll(...args);
    },
  );
  context.after(resume);
  return resume;
}

/** Opens a log, and returns the hover on its timestamp during a stalled scan, and after that scan. */
async function hoversAroundScan(
  context: TestContext,
  client: Client,
  uri: string,
): Promise<(string | undefined)[]> {
  const resume = stallScans(context);
  await client.open(uri, LINE);
  const during = await client.firstHover(uri, 0, 12);
  resume();
  await client.execute('logLens.correlate', { uri, line: 0 });
  return [during, await client.hover(uri, 0, 12)];
}

describe('the time zone in a hover, before the other logs have been found', () => {
  it('is provisional, and then comes from the GC log', async (context) => {
    const folder = new LogFolder(WITH_GC_LOG);
    const client = await connectClient({ folders: [folder] });
    const [during = '', after = ''] = await hoversAroundScan(
      context,
      client,
      folder.uri('zk-9/zookeeper.log'),
    );
    assert.match(during, PENDING);
    assert.match(after, /\+08:00 from the nearby/);
  });

  it('is provisional for a loose file, although other folders have been scanned', async (context) => {
    const [scanned, loose] = [new LogFolder({ 'zookeeper.log': LINE }), new LogFolder(WITH_GC_LOG)];
    const client = await connectClient({ folders: [scanned] });
    const [, alone = ''] = await hoversAroundScan(context, client, scanned.uri('zookeeper.log'));
    assert.match(alone, /because none was found for this log/);
    const [during = '', after = ''] = await hoversAroundScan(
      context,
      client,
      loose.uri('zk-9/zookeeper.log'),
    );
    assert.match(during, PENDING);
    assert.match(after, /\+08:00 from the nearby/);
  });

  it('is the one that was found before, if a later scan is slow', async (context) => {
    const folder = new LogFolder(WITH_GC_LOG);
    const client = await connectClient({ folders: [folder] });
    const uri = folder.uri('zk-9/zookeeper.log');
    await hoversAroundScan(context, client, uri);
    stallScans(context);
    assert.match((await client.firstHover(uri, 0, 12)) ?? '', /\+08:00 from the nearby/);
  });

  it('is final if the user has set it', async (context) => {
    const folder = new LogFolder(WITH_GC_LOG);
    const client = await connectClient({ folders: [folder], settings: { zones: { '*': '+02:00' } } });
    const [during = ''] = await hoversAroundScan(context, client, folder.uri('zk-9/zookeeper.log'));
    assert.match(during, /\+02:00 set by you/);
  });
});
