import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { Readable } from 'node:stream';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { findLogsInArchives } from '../../server/src/files/archives/bundleDiscovery.ts';
import { Bundles } from '../../server/src/files/archives/bundles.ts';
import { untilBulkyRest } from '../../server/src/files/archives/collectedArchive.ts';
import { STORE_LIMITS, UnpackedStore } from '../../server/src/files/archives/unpackedStore.ts';
import { ArchiveFolder, zookeeperLines } from '../support/archiveFolder.ts';
import { tarball } from '../support/tarball.ts';

const LOGS = {
  'zk/jvm-7.args': Buffer.from('java\n'),
  'zk/zookeeper.log': Buffer.from(zookeeperLines(0, 9)),
};
const collected = (captureBytes: number): Promise<Buffer> =>
  tarball(
    {
      ...LOGS,
      'zk/quorum.pcap0': Buffer.alloc(captureBytes, 'packet'),
      'zk/collected.txt': Buffer.from('end'),
    },
    false,
  );

describe('an archive of collect', () => {
  it('is listed up to a large capture, and in full when a later file is needed', async () => {
    const folder = new ArchiveFolder();
    const file = folder.write('zk.tar.gz', gzipSync(await collected(17 << 20), { level: 1 }));
    const bundles = new Bundles();
    const names = async (): Promise<string[]> => [
      ...(await bundles.listSoFar({ file, inside: [] })).files.keys(),
    ];
    const keyOfLog = async (): Promise<string> =>
      (await bundles.contentOf({ file, inside: ['zk/zookeeper.log'] })).key;
    const key = await keyOfLog();
    assert.deepEqual(await names(), Object.keys(LOGS));
    const manifest = await bundles.contentOf({ file, inside: ['zk/collected.txt'] });
    assert.equal(Buffer.from(await manifest.head(9)).toString(), 'end');
    assert.equal((await names()).length, 4);
    assert.equal(await keyOfLog(), key);
  });

  it('belongs to the host that its folder names, before its manifest has been read', async () => {
    const file = new ArchiveFolder().write(
      '10.0.0.8.tar.gz',
      gzipSync(await collected(17 << 20), { level: 1 }),
    );
    const { unusable } = await findLogsInArchives(new Bundles(), { named: [file] }, { depth: 'start' });
    const stated = unusable.map(({ manifest }) => [
      manifest?.host,
      manifest?.servers,
      manifest?.isZonePending,
    ]);
    assert.deepEqual(stated, [['zk', 1, true]]);
  });

  it('is listed at once if its capture is small', async () => {
    const folder = new ArchiveFolder();
    const file = folder.write('zk.tar.gz', gzipSync(await collected(1 << 20)));
    assert.equal((await new Bundles().listStart({ file, inside: [] })).files.size, 4);
  });

  it('is decompressed up to the header of its capture, however the chunks are cut', async () => {
    const tar = await collected(4_000);
    const end = tar.indexOf('zk/quorum.pcap0') + 512;
    for (const size of [1, 100, 511, 512, 513, 1_700]) {
      const chunks = Array.from({ length: Math.ceil(tar.length / size) }, (_, index) =>
        tar.subarray(index * size, (index + 1) * size),
      );
      let bytes = 0;
      for await (const chunk of untilBulkyRest(Readable.from(chunks), 1 << 30)) bytes += chunk.length;
      assert.equal(bytes, Math.ceil(end / size) * size);
    }
  });

  it('is opened at any size without the marker of its folder, unlike another archive', async () => {
    const folder = new ArchiveFolder();
    const other = await tarball({ 'zookeeper.log': LOGS['zk/zookeeper.log'] });
    const others = [
      folder.write('other.tar.gz', gzipSync(other)),
      folder.write('zk.tar.gz', gzipSync(await collected(9))),
    ];
    for (const name of ['other.tar.gz', 'zk.tar.gz']) truncateSync(folder.at(name), 257 << 20);
    const { notOpened, uris } = await findLogsInArchives(new Bundles(), { named: [], others });
    assert.deepEqual(notOpened, [others[0]]);
    assert.ok(uris.includes(folder.entryUri('zk.tar.gz', 'zk/zookeeper.log')));
  });

  it('stays extracted beside others that together exceed the limit of the temporary folder', async () => {
    const folder = new ArchiveFolder();
    const store = new UnpackedStore({ ...STORE_LIMITS, disk: 1_000, small: 0 });
    store.useFolder(folder.at('temp'));
    const bundles = new Bundles(store);
    const archive = gzipSync(await collected(9), { level: 0 });
    const files = ['a', 'b', 'c'].map((host) => folder.write(`${host}.tar.gz`, archive));
    const logs = await Promise.all(
      files.map((file) => bundles.contentOf({ file, inside: ['zk/zookeeper.log'] })),
    );
    assert.deepEqual(
      logs.map((log) => log.isUnpacked()),
      [true, true, true],
    );
  });
});
