import assert from 'node:assert/strict';
import { mkdirSync, rmSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { describe, it, mock } from 'node:test';
import { fileURLToPath } from 'node:url';
import { discover, expandPath, Listings, MAX_FILES } from '../../server/src/files/discover.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_LINKS, relativePath } from '../support/platform.ts';

const names = async (folder: LogFolder): Promise<string[]> =>
  (await discover(folder.path)).uris.map((uri) => relativePath(folder.path, fileURLToPath(uri)));

describe('file discovery', () => {
  it('finds files at any depth and with any extension, sorted by path', async () => {
    const folder = new LogFolder({
      'node9/log/zookeeper.log': '',
      'node2/gc.log.0.current': '',
      'node2/zookeeper.log.2023-10-24': '',
      'metrics.txt': '',
      'with blank & (parentheses)/zookeeper.out': '',
    });
    assert.deepEqual(await names(folder), [
      'metrics.txt',
      'node2/gc.log.0.current',
      'node2/zookeeper.log.2023-10-24',
      'node9/log/zookeeper.log',
      'with blank & (parentheses)/zookeeper.out',
    ]);
  });

  it('skips tool folders and binary file types', async () => {
    const folder = new LogFolder({
      'node_modules/a/zookeeper.log': '',
      '.git/zookeeper.log': '',
      '.vscode/zookeeper.log': '',
      'bundle.tar.gz': '',
      'tcpmon-dataf-198.zst.tmp.zst': '',
      'photo.JPG': '',
      'shot.png': '',
      '.hidden/zookeeper.log': '',
    });
    assert.deepEqual(await names(folder), ['.hidden/zookeeper.log']);
  });

  it("treats tcpmon's own archives as logs, not as archives to extract", async () => {
    const names = ['tcpmon-dataf-198', 'tcpmon-dataf-198.zst', 'tcpmon-datastore-a.tar', 'tcpmon-db-b.tar'];
    const folder = new LogFolder(Object.fromEntries([...names, 'other.tar'].map((name) => [name, ''])));
    const { uris, archives } = await discover(folder.path);
    assert.deepEqual(
      uris.map((uri) => relativePath(folder.path, fileURLToPath(uri))),
      names,
    );
    assert.deepEqual(archives, [folder.uri('other.tar')]);
  });

  it('does not follow links, so a link to its own folder does not loop', NEEDS_LINKS, async () => {
    const folder = new LogFolder({ 'node2/zookeeper.log': '' });
    symlinkSync(folder.at('node2'), folder.at('again'));
    symlinkSync(folder.path, folder.at('node2/round'));
    symlinkSync(folder.at('node2/zookeeper.log'), folder.at('link.log'));
    symlinkSync(folder.at('nowhere'), folder.at('broken.log'));
    assert.deepEqual(await names(folder), ['node2/zookeeper.log']);
  });

  it('sees new and deleted files although listings are cached', async () => {
    const folder = new LogFolder({ 'node2/zookeeper.log': '', 'node3/zookeeper.log': '' });
    const longAgo = new Date(Date.now() - 60_000);
    for (const name of ['node2', 'node3', '.']) utimesSync(folder.at(name), longAgo, longAgo);
    const listings = new Listings();
    const discoveredNames = async (): Promise<string[]> =>
      (await discover(folder.path, undefined, listings)).uris.map((uri) =>
        relativePath(folder.path, fileURLToPath(uri)),
      );
    assert.deepEqual(await discoveredNames(), ['node2/zookeeper.log', 'node3/zookeeper.log']);
    writeFileSync(folder.at('node3/gc.log'), '');
    assert.deepEqual(await discoveredNames(), ['node2/zookeeper.log', 'node3/gc.log', 'node3/zookeeper.log']);
    // A change within the same clock tick, which the folder's modification time does not show.
    writeFileSync(folder.at('node3/zookeeper.log.1'), '');
    rmSync(folder.at('node2'), { recursive: true });
    assert.deepEqual(await discoveredNames(), [
      'node3/gc.log',
      'node3/zookeeper.log',
      'node3/zookeeper.log.1',
    ]);
  });

  it("sees new files even if this machine's clock is wrong", async () => {
    const folder = new LogFolder({ 'node2/zookeeper.log': '' });
    const listings = new Listings();
    const now = Date.now;
    const longAgo = new Date(now() - 60_000);
    for (const hours of [0, 24, -48]) {
      const clock = mock.method(Date, 'now', () => now() + hours * 3_600_000);
      utimesSync(folder.at('node2'), longAgo, longAgo);
      await discover(folder.path, undefined, listings);
      const added = folder.write(`node2/gc-${hours}.log`, '');
      const { uris } = await discover(folder.path, undefined, listings);
      clock.mock.restore();
      assert.ok(uris.includes(added), `${hours} hours off`);
    }
  });

  it('finds nothing in a folder that cannot be listed', async () => {
    const folder = new LogFolder({ file: '' });
    for (const name of ['missing', 'file']) {
      const { uris, isTruncated, archives } = await discover(folder.at(name));
      assert.deepEqual({ uris, isTruncated, archives }, { uris: [], isTruncated: false, archives: [] });
    }
  });

  it('stops at the file limit, and says so', async () => {
    const folder = new LogFolder();
    mkdirSync(folder.at('many'));
    for (let i = 0; i <= MAX_FILES; i++) writeFileSync(folder.at(`many/${i}.log`), '');
    const { uris, isTruncated } = await discover(folder.path);
    assert.equal(uris.length, MAX_FILES);
    assert.equal(isTruncated, true);
  });

  it('stops when it is cancelled', async () => {
    const folder = new LogFolder({ 'a.log': '' });
    await assert.rejects(discover(folder.path, AbortSignal.abort(new Error('enough'))), /enough/);
  });
});

describe('a path named by the user', () => {
  it('expands to the file itself, whatever its extension, or to the files in a folder', async () => {
    const folder = new LogFolder({ 'node2/zookeeper.log': '', 'odd.png': '' });
    const single = await expandPath(folder.at('odd.png'));
    assert.deepEqual(
      [single.uris, single.isTruncated, single.archives],
      [[folder.uri('odd.png')], false, []],
    );
    const all = await expandPath(folder.path);
    assert.deepEqual(
      [all.uris, all.isTruncated, all.archives],
      [[folder.uri('node2/zookeeper.log')], false, []],
    );
  });

  it('is rejected if it does not exist', async () => {
    await assert.rejects(expandPath(new LogFolder().at('missing')), { code: 'ENOENT' });
  });
});
