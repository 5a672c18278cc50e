import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { basename } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { isLog } from '../../server/src/files/logFile.ts';
import type { Correlation, LogHits } from '../../server/src/protocol/correlation.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { listUnreadFiles } from '../../server/src/workspace/unreadFiles.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { ArchiveFolder, tarGz, zookeeperLines } from '../support/archiveFolder.ts';
import { correlateIn } from '../support/workspace.ts';

function workspaceOf(folder: ArchiveFolder): Workspace {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({
    folders: [folder.uri()],
    settings: { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] },
  });
  return workspace;
}

/** Indexes the answers by log name. */
const byName = (answer: Correlation): Record<string, LogHits> =>
  Object.fromEntries(
    answer.logs.map((log) => [decodeURIComponent(log.uri.slice(log.uri.lastIndexOf('/') + 1)), log]),
  );

const HOUR = 3600;

/** Writes a rotation set with one hour per file. All but the newest are compressed. */
function writeRotationSet(folder: ArchiveFolder, count: number, order = (index: number) => index): void {
  folder.write('node8/log/zookeeper.log', zookeeperLines(count * HOUR, HOUR));
  for (let number = 1; number <= count; number++) {
    const from = order(count - number) * HOUR;
    folder.write(`node8/log/zookeeper.log.${number}.gz`, gzipSync(zookeeperLines(from, HOUR)));
  }
}

async function decompressedNames(workspace: Workspace): Promise<string[]> {
  const { logs } = await workspace.snapshot();
  return logs.flatMap(({ compressed, path }) => (compressed?.isUnpacked() ? [basename(path ?? '')] : []));
}

describe('a correlation with compressed logs', () => {
  it('decompresses only the rotated file that covers the time, and says why it skips the others', async () => {
    const folder = new ArchiveFolder();
    writeRotationSet(folder, 6);
    const workspace = workspaceOf(folder);
    const answer = await correlateIn(workspace, { time: '2023-10-24T02:30:00.001Z', scope: 'workspace' });
    const logs = byName(answer);
    const covering = logs['zookeeper.log.4'];
    assert.deepEqual([covering?.landing, covering?.node, covering?.hits.length], ['exact', 'node8', 11]);
    assert.deepEqual(await decompressedNames(workspace), ['zookeeper.log.4']);
    assert.deepEqual(
      ['zookeeper.log.6', 'zookeeper.log.5', 'zookeeper.log.3', 'zookeeper.log.1'].map((name) => [
        logs[name]?.landing,
        logs[name]?.explanation,
      ]),
      [
        [
          'ends-before',
          'skipped, because the next file, zookeeper.log.5, starts 1 h 30 min earlier (2023-10-24 01:00:00.001 UTC)',
        ],
        [
          'ends-before',
          'skipped, because the next file, zookeeper.log.4, starts 30 min earlier (2023-10-24 02:00:00.001 UTC)',
        ],
        ['starts-after', 'skipped, because it starts 30 min later (2023-10-24 03:00:00.001 UTC)'],
        ['starts-after', 'skipped, because it starts 2 h 30 min later (2023-10-24 05:00:00.001 UTC)'],
      ],
    );
    assert.equal(logs['zookeeper.log']?.landing, 'starts-after');
  });

  it('decompresses both files at the boundary between two', async () => {
    const folder = new ArchiveFolder();
    writeRotationSet(folder, 4);
    const workspace = workspaceOf(folder);
    const logs = byName(await correlateIn(workspace, { time: '2023-10-24T01:00:01Z', scope: 'workspace' }));
    assert.deepEqual((await decompressedNames(workspace)).sort(), ['zookeeper.log.3', 'zookeeper.log.4']);
    assert.deepEqual([logs['zookeeper.log.4']?.hits.length, logs['zookeeper.log.3']?.hits.length], [4, 6]);
  });

  it('decompresses all files if their records are not in rotation order', async () => {
    const folder = new ArchiveFolder();
    writeRotationSet(folder, 3, (index) => [1, 0, 2][index] ?? 0);
    const workspace = workspaceOf(folder);
    const logs = byName(
      await correlateIn(workspace, { time: '2023-10-24T00:30:00.001Z', scope: 'workspace' }),
    );
    assert.equal(logs['zookeeper.log.2']?.landing, 'exact');
    assert.equal((await decompressedNames(workspace)).length, 3);
  });

  it('gives the same result as with uncompressed logs', async () => {
    const [compressedFolder, plainFolder] = [new ArchiveFolder(), new ArchiveFolder()];
    writeRotationSet(compressedFolder, 5);
    plainFolder.write('node8/log/zookeeper.log', zookeeperLines(5 * HOUR, HOUR));
    for (let number = 1; number <= 5; number++)
      plainFolder.write(`node8/log/zookeeper.log.${number}`, zookeeperLines((5 - number) * HOUR, HOUR));
    for (const time of [
      '2023-10-23T00:00:00Z',
      '2023-10-24T00:00:00Z',
      '2023-10-24T03:59:58Z',
      '2023-10-25T00:00:00Z',
    ]) {
      const [fromCompressed, fromPlain] = await Promise.all(
        [compressedFolder, plainFolder].map((folder) =>
          correlateIn(workspaceOf(folder), { time, scope: 'workspace' }),
        ),
      );
      const hits = (answer: Correlation | undefined) =>
        Object.entries(byName(answer!))
          .filter(([, log]) => log.hits.length > 0)
          .map(([name, log]) => [name, log.landing, log.hits])
          .sort();
      assert.deepEqual(hits(fromCompressed), hits(fromPlain), time);
      assert.deepEqual(fromCompressed?.logs[0]?.nearest, fromPlain?.logs[0]?.nearest, time);
    }
  });

  it('correlates a line in an archive with logs in other archives and on disk', async () => {
    const folder = new ArchiveFolder();
    folder.write(
      'zookeeper-log-zk-1.tar.gz',
      await tarGz({ 'var/log/zookeeper/zookeeper.log': zookeeperLines(0, 100) }),
    );
    folder.write(
      'zookeeper-log-zk-2.tar.gz',
      await tarGz({ 'var/log/zookeeper/zookeeper.log': zookeeperLines(0, 100) }),
    );
    folder.write('node3/zookeeper.log', zookeeperLines(0, 100));
    folder.write('broken.zip', Buffer.from('PK\x03\x04'));
    const uri = folder.entryUri('zookeeper-log-zk-1.tar.gz', 'var/log/zookeeper/zookeeper.log');
    const workspace = workspaceOf(folder);
    const answer = await correlateIn(workspace, { uri, line: 50, scope: 'workspace' });
    assert.equal(answer.pivot.node, 'zk-1');
    assert.deepEqual(answer.logs.map(({ node, landing }) => [node, landing]).sort(), [
      ['node3', 'exact'],
      ['zk-2', 'exact'],
    ]);
    assert.match(answer.scope.reason, /broken\.zip: the zip directory is corrupt or truncated/);
  });

  it('works for an archive outside the workspace, and includes opened archives', async () => {
    const [folder, elsewhere] = [new ArchiveFolder(), new ArchiveFolder()];
    folder.write('node3/zookeeper.log', zookeeperLines(0, 100));
    elsewhere.write(
      'a/node1.tar.gz',
      await tarGz({ 'zookeeper.log': zookeeperLines(0, 100), 'zookeeper.out': zookeeperLines(0, 100) }),
    );
    elsewhere.write('b/node2.zip', await tarGz({ 'zookeeper.log': zookeeperLines(0, 100) }));
    const workspace = workspaceOf(folder);
    const ask = async (): Promise<string[]> => {
      const answer = await correlateIn(workspace, {
        uri: elsewhere.entryUri('a/node1.tar.gz', 'zookeeper.log'),
        line: 50,
        scope: 'workspace',
      });
      return answer.logs.map(({ node }) => node ?? '').sort();
    };
    assert.deepEqual(await ask(), ['node1', 'node3']);
    workspace.update({ openBundles: [elsewhere.uri('b/node2.zip')] });
    assert.deepEqual(await ask(), ['node1', 'node2', 'node3']);
  });

  it('reports a log that was only partly read', async () => {
    const folder = new ArchiveFolder();
    folder.write('node1/zookeeper.log.1.gz', gzipSync(zookeeperLines(0, 20_000)).subarray(0, 30_000));
    const answer = await correlateIn(workspaceOf(folder), {
      time: '2023-10-24T00:10:00Z',
      scope: 'workspace',
    });
    assert.match(answer.logs[0]?.explanation ?? '', /only partly read: the gzip data is truncated/);
  });

  it('includes a compressed log that is open in the editor', async () => {
    const folder = new ArchiveFolder();
    folder.write('node1/zookeeper.log.1.gz', gzipSync(zookeeperLines(0, 100)));
    folder.write('node2/zookeeper.log', zookeeperLines(0, 100));
    const workspace = workspaceOf(folder);
    const uri = folder.entryUri('node1/zookeeper.log.1.gz', 'zookeeper.log.1');
    workspace.update({ openUris: [uri, folder.uri('node2/zookeeper.log')] });
    const answer = await correlateIn(workspace, { uri, line: 10, scope: 'open' });
    assert.equal(answer.scope.name, 'open');
    assert.deepEqual(
      answer.logs.map(({ node }) => node),
      ['node2'],
    );
    assert.ok(isLog(await workspace.catalogue.find(uri)));
  });

  it('does not list a compressed log as unread because the compressed file is in a tab', async () => {
    const folder = new ArchiveFolder();
    folder.write('node1/zookeeper.log.1.gz', gzipSync(zookeeperLines(0, 100)));
    const workspace = workspaceOf(folder);
    workspace.update({ previewUris: [folder.uri('node1/zookeeper.log.1.gz')] });
    const snapshot = await workspace.snapshot();
    assert.equal(snapshot.logs.length, 1);
    assert.deepEqual(listUnreadFiles(snapshot), []);
  });

  it('does not decompress hundreds of megabytes to date another log, and says so', async () => {
    const folder = new ArchiveFolder();
    folder.write('node8/zookeeper.log', zookeeperLines(0, 100));
    // It begins like a log. The rest is padding.
    folder.write('node8/zookeeper.log.1.gz', gzipSync(zookeeperLines(-600, 500) + ' '.repeat(300 << 20)));
    folder.write(
      'node8/gc.log',
      '[0.010s][info][gc] Using G1\n[1.000s][info][gc] GC(0) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(256M) 3.000ms\n',
    );
    const workspace = workspaceOf(folder);
    const logs = byName(
      await correlateIn(workspace, { time: '2023-10-24T00:00:30.001Z', scope: 'workspace' }),
    );
    assert.equal(logs['gc.log']?.landing, 'no-time');
    assert.match(
      logs['gc.log'].explanation,
      /the server's compressed logs \(300 MiB\) are too large to search/,
    );
    assert.deepEqual(await decompressedNames(workspace), []);
  });

  it('skips large archives that the user did not open, and says how many', async () => {
    const folder = new ArchiveFolder();
    folder.write('node3/zookeeper.log', zookeeperLines(0, 100));
    folder.write('large.tar.gz', await tarGz({ 'zookeeper.log': zookeeperLines(0, 100) }));
    // Only its size matters here.
    truncateSync(folder.at('large.tar.gz'), 257 << 20);
    const workspace = workspaceOf(folder);
    const ask = (): Promise<Correlation> =>
      correlateIn(workspace, { time: '2023-10-24T00:00:30.001Z', scope: 'workspace' });
    const { logs, scope } = await ask();
    assert.equal(logs.length, 1);
    assert.match(
      scope.reason,
      /; 1 archive was not opened automatically \(the limit is 2000 files and 256 MiB\)\. Open it as a log bundle$/,
    );
    workspace.update({ openBundles: [folder.uri('large.tar.gz')] });
    assert.deepEqual((await ask()).logs.map(({ node }) => node).sort(), ['large', 'node3']);
  });

  it('opens the archives of a collection at any size, and reports the progress', async () => {
    const folder = new ArchiveFolder();
    for (const name of ['collected/zk1.tar.gz', 'collected/zk2.tar.gz', 'other.tar.gz']) {
      folder.write(
        name,
        await tarGz({ 'zookeeper.log': zookeeperLines(name.length + Number(name.includes('2')), 100) }),
      );
      truncateSync(folder.at(name), 257 << 20);
    }
    folder.write('collected/.log-lens', '');
    const workspace = workspaceOf(folder);
    const shares: number[] = [];
    workspace.update({ watchExtraction: () => (share) => shares.push(share) });
    const { logs } = await workspace.snapshot();
    assert.deepEqual(logs.map(({ uri }) => /\w+(?=\.tar)/.exec(uri)?.[0]).sort(), ['zk1', 'zk2']);
    assert.ok(shares[0]! < 1);
    assert.equal(shares.indexOf(1), shares.length - 1);
  });
});
