import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { pack } from 'tar-stream';
import { findLogsInArchives } from '../../server/src/files/archives/bundleDiscovery.ts';
import { Bundles } from '../../server/src/files/archives/bundles.ts';
import { UnpackedStore, STORE_LIMITS } from '../../server/src/files/archives/unpackedStore.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog } from '../../server/src/files/logFile.ts';
import { parseBundleUri, bundleUri } from '../../server/src/protocol/documentUris.ts';
import { BUNDLE_LIMITS, type Limits } from '../../server/src/decoders/unpack/limits.ts';
import { nodeNames } from '../../server/src/workspace/nodes/nodeNames.ts';
import { ArchiveFolder, tarGz, zookeeperLines } from '../support/archiveFolder.ts';
import { readAll } from '../support/memorySource.ts';
import { NEEDS_UNLINK } from '../support/platform.ts';
import { tarball } from '../support/tarball.ts';
import { zipFile } from '../support/zipFile.ts';
import { zstdFrame } from '../support/zstdFrame.ts';

const LOG = zookeeperLines(0, 200);
const bytes = (text: string): Buffer => Buffer.from(text);

/** Lists the paths of the logs in an archive, and the notes about it. */
async function listArchive(
  folder: ArchiveFolder,
  name: string,
  bundles = new Bundles(),
): Promise<{ uris: string[]; notes: string[] }> {
  const inside = await findLogsInArchives(bundles, { named: [folder.uri(name)] });
  return {
    uris: inside.uris.map((uri) => parseBundleUri(uri)?.inside.join('!/') ?? uri),
    notes: [...inside.notes.map(({ reason: note }) => note), ...inside.unusable.map(({ reason }) => reason)],
  };
}

async function textOf(uri: string, bundles = new Bundles()): Promise<string> {
  const location = parseBundleUri(uri);
  assert.ok(location);
  const volume = await bundles.contentOf(location);
  return volume.withSource(async ({ source }) => (await readAll(source)).toString());
}

const bundlesWithLimits = (limits: Partial<Limits>): Bundles =>
  new Bundles(new UnpackedStore(), { ...BUNDLE_LIMITS, ...limits });

describe('URIs of archive entries', () => {
  const locations = [
    { file: 'file:///c/node8.tar.gz', inside: ['var/log/zookeeper.log'] },
    { file: 'file:///c/a%20b/%C3%A4%23%3F%25.zip', inside: ['x!/y', 'z!!', ''] },
    { file: 'file:///c/%21/b%21.zip', inside: ['a.tar!', 'b!!/c'] },
    { file: 'file://server/share/a.zip', inside: ['a'] },
    { file: 'file:///c%3A/logs/a.zip', inside: ["it's (1)*+,;=@$&:[]"] },
  ];
  for (const location of locations) {
    it(`round-trip ${location.file} and ${JSON.stringify(location.inside)}, also in another encoding`, () => {
      const uri = bundleUri(location);
      assert.deepEqual(parseBundleUri(uri), location);
      assert.equal(bundleUri(parseBundleUri(uri.replaceAll('%21', '!').replaceAll('%28', '('))!), uri);
    });
  }

  it('are not confused with other URIs', () => {
    for (const uri of [
      'file:///c/a.zip',
      'log-lens-slice:/a',
      'log-lens-bundle:/c/a.zip',
      'log-lens-bundle:',
    ]) {
      assert.equal(parseBundleUri(uri), undefined);
    }
  });
});

describe('an archive', () => {
  it('is read as tar, tar.gz, tar.zst or zip, nested up to three levels deep', async () => {
    const folder = new ArchiveFolder();
    const files = { 'var/log/zookeeper.log': bytes(LOG), 'var/log/shot.png': bytes('x') };
    const tar = await tarball(files);
    const members = Object.entries(files).map(([name, content]) => ({ name, bytes: content }));
    folder.write('a.tar', tar);
    folder.write('a.tar.gz', gzipSync(tar));
    folder.write('a.tgz', gzipSync(tar));
    folder.write('a.tar.zst', zstdFrame(tar));
    folder.write('a.zip', zipFile(members));
    for (const name of ['a.tar', 'a.tar.gz', 'a.tgz', 'a.tar.zst', 'a.zip']) {
      assert.deepEqual(await listArchive(folder, name), { uris: ['var/log/zookeeper.log'], notes: [] }, name);
      assert.equal(await textOf(folder.entryUri(name, 'var/log/zookeeper.log')), LOG, name);
    }
    folder.write(
      'deep.zip',
      zipFile([{ name: 'b.tar.gz', bytes: await tarGz({ 'c.tar.gz': await tarGz({ 'z.log': LOG }) }) }]),
    );
    assert.deepEqual(await listArchive(folder, 'deep.zip'), {
      uris: ['b.tar.gz!/c.tar.gz!/z.log'],
      notes: [],
    });
    assert.equal(await textOf(folder.entryUri('deep.zip', 'b.tar.gz', 'c.tar.gz', 'z.log')), LOG);
  });

  it('is not read beyond three levels, and a note says so', async () => {
    const folder = new ArchiveFolder();
    const inner = await tarGz({ 'd.tar.gz': await tarGz({ 'z.log': LOG }), 'y.log': LOG });
    folder.write('deep.zip', zipFile([{ name: 'b.tar.gz', bytes: await tarGz({ 'c.tar.gz': inner }) }]));
    const note = 'nested archives are read only 3 levels deep. Extract the outer ones manually';
    assert.deepEqual(await listArchive(folder, 'deep.zip'), {
      uris: ['b.tar.gz!/c.tar.gz!/y.log'],
      notes: [note],
    });
    await assert.rejects(textOf(folder.entryUri('deep.zip', 'b.tar.gz', 'c.tar.gz', 'd.tar.gz', 'z.log')), {
      message: note,
    });
  });

  it('that is a single compressed log contains that log, named without the extension', async () => {
    const folder = new ArchiveFolder();
    folder.write('zookeeper.log.2.gz', gzipSync(LOG));
    folder.write('zookeeper.log.3.zst', zstdFrame(bytes(LOG)));
    folder.write('plain.gz', bytes(LOG));
    assert.deepEqual(await listArchive(folder, 'zookeeper.log.2.gz'), {
      uris: ['zookeeper.log.2'],
      notes: [],
    });
    assert.deepEqual(await listArchive(folder, 'zookeeper.log.3.zst'), {
      uris: ['zookeeper.log.3'],
      notes: [],
    });
    assert.deepEqual((await findLogsInArchives(new Bundles(), { named: [folder.uri('plain.gz')] })).uris, [
      folder.uri('plain.gz'),
    ]);
    assert.equal(await textOf(folder.entryUri('zookeeper.log.2.gz', 'zookeeper.log.2')), LOG);
  });

  it('is listed again after it changes, and reported if it is missing', async () => {
    const folder = new ArchiveFolder();
    const bundles = new Bundles();
    folder.write('a.tar.gz', await tarGz({ 'old.log': LOG }));
    assert.deepEqual((await listArchive(folder, 'a.tar.gz', bundles)).uris, ['old.log']);
    folder.write('a.tar.gz', await tarGz({ 'new.log': LOG, 'other.log': LOG }));
    assert.deepEqual((await listArchive(folder, 'a.tar.gz', bundles)).uris, ['new.log', 'other.log']);
    assert.deepEqual(await listArchive(folder, 'none.zip', bundles), { uris: [], notes: ['no such file'] });
  });

  it('reports damage and returns the intact part', async () => {
    const folder = new ArchiveFolder();
    const archive = await tarGz({ 'a.log': LOG, 'b.log': zookeeperLines(0, 20_000) });
    folder.write('cut.tar.gz', archive.subarray(0, archive.length - 1_000));
    assert.deepEqual(await listArchive(folder, 'cut.tar.gz'), {
      uris: ['a.log', 'b.log'],
      notes: ['the gzip data is truncated'],
    });
    folder.write('a.zip', bytes('PK\x03\x04 and no more'));
    assert.deepEqual(await listArchive(folder, 'a.zip'), {
      uris: [],
      notes: ['the zip directory is corrupt or truncated, so files may be missing'],
    });
    folder.write('a.xz', Buffer.from([0xfd, 0x37, 0x7a, 0x58, 0x5a, 0]));
    assert.deepEqual((await listArchive(folder, 'a.xz')).notes, ['the xz data is truncated']);
    folder.write('log.gz', gzipSync(zookeeperLines(0, 20_000)).subarray(0, 20_000));
    const log = await new LogCatalogue().find(folder.entryUri('log.gz', 'log'));
    assert.ok(isLog(log));
    assert.ok((await log.timeIndex()).count > 0);
    assert.equal(log.compressed?.problem(), 'the gzip data is truncated');
  });
});

describe('the protection against malicious archives', () => {
  const EXTRACT_HINT = '. Extract the file manually to read all of it';

  it('stops a gzip bomb at the compression ratio limit', async () => {
    const folder = new ArchiveFolder();
    const repetitive = Buffer.alloc(200 << 20, 'x');
    const compressed = gzipSync(repetitive);
    folder.write('same.gz', compressed);
    folder.write('same.tar.gz', gzipSync(await tarball({ 'a.log': bytes(LOG), 'b.log': repetitive })));
    const bundles = new Bundles();
    const note = `the uncompressed size exceeds 500 times the compressed size${EXTRACT_HINT}`;
    const volume = await bundles.contentOf(parseBundleUri(folder.entryUri('same.gz', 'same'))!);
    const [size, problem] = await volume.withSource((content) =>
      Promise.resolve([content.source.size, content.problem] as const),
    );
    assert.equal(problem, note);
    assert.ok(size <= 500 * compressed.length, `${size} bytes came out`);
    assert.deepEqual(await listArchive(folder, 'same.tar.gz', bundles), {
      uris: ['a.log', 'b.log'],
      notes: [note],
    });
    assert.equal(await textOf(folder.entryUri('same.tar.gz', 'a.log'), bundles), LOG);
  });

  it('allows preallocated files before a log, up to a separate limit for zeros', async () => {
    const folder = new ArchiveFolder();
    const files = { 'version-2/log.1': Buffer.alloc(200 << 20), 'zookeeper.log': LOG };
    folder.write('a.tar.gz', await tarGz(files));
    const uris = Object.keys(files);
    const bundles = new Bundles();
    assert.deepEqual(await listArchive(folder, 'a.tar.gz', bundles), { uris, notes: [] });
    assert.equal(await textOf(folder.entryUri('a.tar.gz', 'zookeeper.log'), bundles), LOG);
    assert.deepEqual(await listArchive(folder, 'a.tar.gz', bundlesWithLimits({ zeros: 100 << 20 })), {
      uris: ['version-2/log.1'],
      notes: [`the uncompressed data contains more than 100 MiB of zero bytes${EXTRACT_HINT}`],
    });
  });

  it('stops at the limits on size and file count, in any archive format', async () => {
    const folder = new ArchiveFolder();
    const files = { 'a.log': LOG, 'b.log': LOG, 'c.log': LOG };
    folder.write('a.tar.gz', await tarGz(files));
    folder.write(
      'a.zip',
      zipFile(Object.entries(files).map(([name, text]) => ({ name, bytes: bytes(text) }))),
    );
    for (const name of ['a.tar.gz', 'a.zip']) {
      assert.deepEqual(
        await listArchive(folder, name, bundlesWithLimits({ entries: 2 })),
        { uris: ['a.log', 'b.log'], notes: [`the archive contains more than 2 files${EXTRACT_HINT}`] },
        name,
      );
    }
    const small = bundlesWithLimits({ bytes: 1 << 20 });
    folder.write('large.gz', gzipSync(zookeeperLines(0, 20_000)));
    const log = await small.openLog(
      folder.entryUri('large.gz', 'large'),
      parseBundleUri(folder.entryUri('large.gz', 'large'))!,
      undefined,
    );
    assert.ok(isLog(log));
    await log.timeIndex();
    assert.equal(log.compressed?.problem(), `the uncompressed size exceeds 1 MiB${EXTRACT_HINT}`);
  });

  it('stops a zip entry at its declared size', async () => {
    const folder = new ArchiveFolder();
    folder.write('a.zip', zipFile([{ name: 'a.log', bytes: Buffer.alloc(50 << 20), declaredSize: 10 }]));
    const volume = await new Bundles().contentOf(parseBundleUri(folder.entryUri('a.zip', 'a.log'))!);
    const [size, problem] = await volume.withSource((content) =>
      Promise.resolve([content.source.size, content.problem] as const),
    );
    assert.deepEqual(
      [size, problem],
      [10, `the file is larger than the 10 bytes declared in the zip directory${EXTRACT_HINT}`],
    );
  });

  it('skips and reports links, devices and paths that lead outside', async () => {
    const folder = new ArchiveFolder();
    const tar = pack();
    tar.entry({ name: '../../etc/passwd' }, 'root');
    tar.entry({ name: '/var/log/./zookeeper.log' }, LOG);
    tar.entry({ name: 'link.log', type: 'symlink', linkname: '/etc/passwd' });
    tar.entry({ name: 'hard.log', type: 'link', linkname: '/etc/shadow' });
    tar.entry({ name: 'dev/null', type: 'character-device' });
    tar.finalize();
    const parts: Buffer[] = [];
    for await (const part of tar as AsyncIterable<Buffer>) parts.push(part);
    folder.write('evil.tar', Buffer.concat(parts));
    assert.deepEqual(await listArchive(folder, 'evil.tar'), {
      uris: ['var/log/zookeeper.log'],
      notes: [
        'skipped 1 file (../../etc/passwd) whose path is invalid or points outside the archive',
        'skipped 2 links (link.log, …)',
        'skipped 1 file (dev/null) that is not a regular file',
      ],
    });
    for (const path of ['link.log', '../../etc/passwd', '/etc/passwd', 'dev/null']) {
      await assert.rejects(textOf(folder.entryUri('evil.tar', path)), { code: 'ENOENT' });
    }
    folder.write(
      'evil.zip',
      zipFile([
        { name: '..\\up.log', bytes: bytes(LOG) },
        { name: 'C:\\logs\\a.log', bytes: bytes(LOG) },
      ]),
    );
    assert.deepEqual((await listArchive(folder, 'evil.zip')).uris, ['logs/a.log']);
  });

  it('uses the last of several files with the same name, and says so', async () => {
    const folder = new ArchiveFolder();
    folder.write(
      'a.zip',
      zipFile([
        { name: 'a.log', bytes: bytes('old') },
        { name: './a.log', bytes: bytes(LOG) },
      ]),
    );
    assert.deepEqual(await listArchive(folder, 'a.zip'), {
      uris: ['a.log'],
      notes: ['1 file name (a.log) occurs more than once in the archive, so the last copy is used'],
    });
    assert.equal(await textOf(folder.entryUri('a.zip', 'a.log')), LOG);
  });
});

describe('decompressed data', () => {
  it('is stored only in the storage folder, in files that are already unlinked', NEEDS_UNLINK, async () => {
    const storage = new ArchiveFolder();
    const folder = new ArchiveFolder();
    const large = zookeeperLines(0, 100_000);
    folder.write('a.tar.gz', await tarGz({ 'a.log': large }));
    const store = new UnpackedStore();
    store.useFolder(storage.at('kept'));
    const bundles = new Bundles(store);
    assert.equal(await textOf(folder.entryUri('a.tar.gz', 'a.log'), bundles), large);
    assert.ok(store.usage.disk > large.length);
    assert.equal(store.usage.memory, 0);
    assert.deepEqual(readdirSync(storage.at('kept')), []);
    assert.deepEqual(readdirSync(folder.path), ['a.tar.gz']);
  });

  it('is decompressed once for concurrent callers, and again after eviction', async () => {
    let decompressions = 0;
    const store = new UnpackedStore({ ...STORE_LIMITS, memory: 1000, small: 100_000 });
    const ask = (key: string): Promise<string> =>
      store.withSource(
        key,
        async (add) => {
          decompressions++;
          await add(bytes(key.repeat(900)));
        },
        async ({ source }) => (await readAll(source)).toString(),
      );
    assert.deepEqual(new Set(await Promise.all([ask('a'), ask('a'), ask('a')])), new Set(['a'.repeat(900)]));
    assert.equal(decompressions, 1);
    await ask('b');
    assert.equal(decompressions, 2);
    assert.equal(store.usage.memory, 900);
    await ask('a');
    assert.equal(decompressions, 3);
  });

  it('stays readable if it is evicted during a read', async () => {
    const storage = new ArchiveFolder();
    const store = new UnpackedStore({ memory: 0, disk: 10, small: 0 });
    store.useFolder(storage.path);
    const producerOf = (key: string) => (add: (chunk: Uint8Array) => Promise<void>) =>
      add(bytes(key.repeat(20)));
    const text = await store.withSource('a', producerOf('a'), async ({ source }) => {
      await store.withSource('b', producerOf('b'), () => Promise.resolve());
      return (await readAll(source)).toString();
    });
    assert.equal(text, 'a'.repeat(20));
    assert.equal(store.has('a'), false);
  });

  it('still reaches other callers if the first one cancels', async () => {
    const folder = new ArchiveFolder();
    folder.write('a.gz', gzipSync(zookeeperLines(0, 200_000)));
    const log = await new LogCatalogue().find(folder.entryUri('a.gz', 'a'));
    assert.ok(isLog(log));
    const controller = new AbortController();
    const first = log.timeIndex({ signal: controller.signal });
    const second = log.timeIndex();
    controller.abort(new Error('enough'));
    await assert.rejects(first, /enough/);
    assert.ok((await second).count > 0);
  });
});

describe('server names from archives', () => {
  const names: Record<string, string | undefined> = {
    'zookeeper-log-zk-bj-08.tar.gz': 'zk-bj-08',
    'node8.zip': 'node8',
    'node-7-logs.tgz': 'node-7',
    'zk-sh-01_zookeeper_logs_2023-10-24.tar.zst': 'zk-sh-01',
    'host.example.org-20231024-103000.tar': 'host.example.org',
    'zookeeper-logs.tar.gz': 'case',
  };
  for (const [name, node] of Object.entries(names)) {
    it(`${name} belongs to ${node}`, async () => {
      const folder = new ArchiveFolder();
      const tar = await tarball({ 'var/log/zookeeper/zookeeper.log': bytes(LOG) });
      const compressed = name.endsWith('zip')
        ? zipFile([{ name: 'var/log/zookeeper/zookeeper.log', bytes: bytes(LOG) }])
        : name.endsWith('.tar')
          ? tar
          : name.endsWith('zst')
            ? zstdFrame(tar)
            : gzipSync(tar);
      folder.write(`case/${name}`, compressed);
      const log = await new LogCatalogue().find(
        folder.entryUri(`case/${name}`, 'var/log/zookeeper/zookeeper.log'),
      );
      assert.ok(isLog(log));
      assert.equal(nodeNames([log]).get(log.path ?? ''), node);
    });
  }

  it('come from the folders inside, or from the outer folder for a single compressed log', async () => {
    const folder = new ArchiveFolder();
    folder.write(
      'incident.zip',
      zipFile(['node2', 'node3'].map((node) => ({ name: `${node}/log/zookeeper.log`, bytes: bytes(LOG) }))),
    );
    folder.write('node9/log/zookeeper.log.2.gz', gzipSync(LOG));
    const catalogue = new LogCatalogue();
    const { logs } = await catalogue.findAll([
      folder.entryUri('incident.zip', 'node2/log/zookeeper.log'),
      folder.entryUri('incident.zip', 'node3/log/zookeeper.log'),
      folder.entryUri('node9/log/zookeeper.log.2.gz', 'zookeeper.log.2'),
    ]);
    const serverNames = nodeNames(logs);
    assert.deepEqual(
      logs.map(({ path }) => serverNames.get(path ?? '')),
      ['node2', 'node3', 'node9'],
    );
  });
});
