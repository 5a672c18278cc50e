import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import {
  type BundleBytes,
  type BundleEntry,
  type BundleStat,
  type OpenedBundle,
} from '../../server/src/protocol/bundle.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { bundleRequests, commands } from '../../server/src/protocol/index.ts';
import { ArchiveFolder, tarGz, zookeeperLines } from '../support/archiveFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { tarball } from '../support/tarball.ts';

const LOG = zookeeperLines(0, 100);
const LOG_PATH = 'var/log/zookeeper/zookeeper.log';

interface TestContext {
  readonly client: Client;
  readonly folder: ArchiveFolder;
  readonly ask: <Answer>(method: string, uri: string, params?: object) => Promise<Answer>;
}

async function withBundle(test: (context: TestContext) => Promise<void>): Promise<void> {
  const folder = new ArchiveFolder();
  folder.write(
    'zk-1.tar.gz',
    await tarGz({ [LOG_PATH]: LOG, 'var/a.txt': 'ä', 'old.log.gz': gzipSync(LOG), 'etc/zoo.cfg': '' }),
  );
  const client = await connectClient({ clientCommands: true });
  try {
    await test({
      client,
      folder,
      ask: (method, uri, params = {}) => client.connection.sendRequest(method, { uri, ...params }),
    });
  } finally {
    client.dispose();
  }
}

describe('an archive opened in an editor', () => {
  it('counts the logs of other programs', () =>
    withBundle(async ({ folder, ask }) => {
      const log = [1, 2, 3, 4, 5]
        .map((second) => `2026-03-02 10:00:0${second},000 INFO Saved cart\n`)
        .join('');
      folder.write('shop.tar.gz', await tarGz({ 'shop-1/app.log': log, 'shop-1/readme.txt': 'Our shop' }));
      assert.equal((await ask<OpenedBundle>(bundleRequests.open, folder.uri('shop.tar.gz'))).logs, 1);
    }));

  it("is recognised as one of collect's by its layout, whatever its name", () =>
    withBundle(async ({ folder, ask }) => {
      const isCollected = async (bytes: Uint8Array): Promise<boolean> => {
        folder.write('a.tar.gz', bytes);
        return ask(bundleRequests.isCollected, folder.uri('a.tar.gz'));
      };
      const packed = async (...names: string[]): Promise<Buffer> => {
        const files = names.map((name, index) => [name, Buffer.from(zookeeperLines(0, 20 * index))] as const);
        return gzipSync(await tarball(Object.fromEntries(files), false));
      };
      const logs = Array.from({ length: 40 }, (_, index) => `db1/var/log/${index}.log`);
      const collected = await packed(...logs, 'db1/collected.txt');
      assert.equal(await isCollected(collected), true);
      assert.equal(await isCollected(collected.subarray(0, collected.length / 2)), false);
      assert.equal(await isCollected(await packed('db1/jvm-7036.args', ...logs)), true);
      assert.equal(await isCollected(await packed(...logs)), false);
      assert.equal(await isCollected(await packed('src/main.c', 'db1/collected.txt')), false);
      assert.equal(await isCollected(Buffer.from('Not found')), false);
      assert.equal(await ask(bundleRequests.isCollected, folder.uri('absent.tar.gz')), false);
    }));

  it('names the current file of its server log', () =>
    withBundle(async ({ folder, ask }) => {
      const files = { 'a/zk.out': LOG, 'a/zookeeper.log.1': LOG, 'a/zookeeper.log': zookeeperLines(100, 9) };
      folder.write('a.tar.gz', await tarGz(files));
      const { serverLog } = await ask<OpenedBundle>(bundleRequests.open, folder.uri('a.tar.gz'));
      assert.equal(serverLog, folder.entryUri('a.tar.gz', 'a/zookeeper.log'));
    }));

  it('lists its contents folder by folder', () =>
    withBundle(async ({ folder, ask }) => {
      const opened = await ask<OpenedBundle>(bundleRequests.open, folder.uri('zk-1.tar.gz'));
      const { uri, files, logs, notes } = opened;
      assert.deepEqual([uri, files, logs, notes], [folder.entryUri('zk-1.tar.gz', ''), 4, 2, []]);
      const list = async (at: string): Promise<string[]> =>
        (await ask<BundleEntry[]>(bundleRequests.list, at)).map(({ kind, name }) => `${kind} ${name}`);
      assert.deepEqual(await list(uri), ['folder etc', 'folder var', 'bundle old.log.gz']);
      assert.deepEqual(await list(folder.entryUri('zk-1.tar.gz', 'var')), ['folder log', 'file a.txt']);
      assert.deepEqual(await list(folder.entryUri('zk-1.tar.gz', 'old.log.gz', '')), ['file old.log']);
      const stat = (...inside: string[]): Promise<BundleStat> =>
        ask(bundleRequests.stat, folder.entryUri('zk-1.tar.gz', ...inside));
      assert.deepEqual((await stat('')).kind, 'folder');
      assert.deepEqual((await stat('var/log')).kind, 'folder');
      const { kind, bytes, changedMs } = await stat(LOG_PATH);
      assert.deepEqual([kind, bytes, changedMs > 0], ['file', LOG.length, true]);
      await assert.rejects(stat('var/lo'), /zk-1\.tar\.gz!\/var\/lo: no such file\./);
      await assert.rejects(stat('var/lo'), { data: { code: 'ENOENT' } });
    }));

  it("returns ranges of its files' bytes", () =>
    withBundle(async ({ folder, ask }) => {
      const read = async (from: number, bytes: number, ...inside: string[]): Promise<string> => {
        const uri = folder.entryUri('zk-1.tar.gz', ...inside);
        const { base64 } = await ask<BundleBytes>(bundleRequests.read, uri, { from, bytes });
        return Buffer.from(base64, 'base64').toString();
      };
      assert.equal(await read(0, 1 << 20, LOG_PATH), LOG);
      assert.equal(await read(5, 10, 'old.log.gz', 'old.log'), LOG.slice(5, 15));
      assert.equal(await read(LOG.length, 10, LOG_PATH), '');
      await assert.rejects(read(0, 10, 'none'), /no such file/);
    }));

  it('supports hovers and correlations under its own URI, until it is closed', () =>
    withBundle(async ({ client, folder, ask }) => {
      const uri = folder.entryUri('zk-1.tar.gz', LOG_PATH);
      await ask(bundleRequests.open, folder.uri('zk-1.tar.gz'));
      await client.open(uri, LOG);
      assert.match((await client.hover(uri, 3, 5)) ?? '', /2023-10-24/);
      const answer = (await client.execute(commands.correlate, {
        uri,
        line: 3,
        scope: 'workspace',
      })) as Correlation;
      assert.equal(answer.pivot.uri, uri);
      assert.equal(answer.pivot.node, 'zk-1');
      assert.deepEqual(
        answer.logs.map((log) => [log.uri, log.landing]),
        [[folder.entryUri('zk-1.tar.gz', 'old.log.gz', 'old.log'), 'exact']],
      );
      await client.close(uri);
      const time = '2023-10-24T00:00:30.001Z';
      const countLogs = async (): Promise<number> =>
        (
          (await client.execute(commands.correlate, {
            time,
            scope: 'workspace',
            provisional: false,
          })) as Correlation
        ).logs.length;
      // The second log is a copy of the first.
      assert.equal(await countLogs(), 1);
      await ask(bundleRequests.close, folder.uri('zk-1.tar.gz'));
      assert.equal(await countLogs(), 0);
    }));

  it('explains in one sentence why it cannot be opened', () =>
    withBundle(async ({ folder, ask }) => {
      folder.write('plain.zip', Buffer.from('no zip'));
      await assert.rejects(
        ask(bundleRequests.open, folder.uri('plain.zip')),
        /plain\.zip.*: the file is not compressed or an archive, despite its name\.$/,
      );
      await assert.rejects(ask(bundleRequests.open, folder.uri('none.zip')), /no such file\.$/);
      await assert.rejects(
        ask(bundleRequests.open, 'untitled:Untitled-1'),
        /only archives on this machine's disk/,
      );
    }));
});
