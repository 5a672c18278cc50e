import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { ArchiveFolder, tarGz, zookeeperLines } from '../support/archiveFolder.ts';
import { type CommandResult, runCli } from '../support/terminal.ts';
import { zipFile } from '../support/zipFile.ts';

const LOG = zookeeperLines(0, 300);
const LOG_IN_ARCHIVE = 'var/log/zookeeper/zookeeper.log';

/** Creates a folder with an archive for each of two servers, and a compressed log of a third. */
async function incident(): Promise<ArchiveFolder> {
  const folder = new ArchiveFolder();
  folder.write(
    'zookeeper-log-zk-1.tar.gz',
    await tarGz({ [LOG_IN_ARCHIVE]: LOG, 'etc/zoo.cfg': 'tickTime=2000\n' }),
  );
  folder.write('node2.zip', zipFile([{ name: 'zookeeper.log', bytes: Buffer.from(LOG) }]));
  folder.write('node3/zookeeper.log.1.gz', gzipSync(LOG));
  return folder;
}

const run = (folder: ArchiveFolder, ...args: string[]): Promise<CommandResult> =>
  runCli(args, { cwd: folder.path });
const jsonLines = (text: string): Record<string, unknown>[] =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as Record<string, unknown>);

describe('archives in the terminal', () => {
  it('records: reads all logs or the named one, with paths that other commands accept', async () => {
    const folder = await incident();
    for (const path of [
      'zookeeper-log-zk-1.tar.gz',
      `zookeeper-log-zk-1.tar.gz!/${LOG_IN_ARCHIVE}`,
      'zookeeper-log-zk-1.tar.gz!/',
    ]) {
      const { code, out } = await run(folder, 'records', path, '--zone', 'UTC');
      const found = jsonLines(out);
      assert.equal(code, 0, path);
      assert.equal(found.length, 300, path);
      const { file, line, node, time } = found[299] ?? {};
      assert.deepEqual(
        [file, line, node, time],
        [`zookeeper-log-zk-1.tar.gz!/${LOG_IN_ARCHIVE}`, 300, 'zk-1', '2023-10-24T00:04:59.001Z'],
      );
    }
    const { out } = await run(folder, 'records', 'node3/zookeeper.log.1.gz', '--zone', 'UTC');
    assert.deepEqual(
      [jsonLines(out)[0]?.['file'], jsonLines(out)[0]?.['node']],
      ['node3/zookeeper.log.1.gz!/zookeeper.log.1', 'node3'],
    );
  });

  it('correlate: starts at a compressed log in an archive, by its name there', async () => {
    const folder = new ArchiveFolder();
    folder.write('zk-1.tar.gz', await tarGz({ 'log/zookeeper.log.1.gz': gzipSync(LOG) }));
    folder.write('zk-2/zookeeper.log', LOG.replaceAll('myid:1', 'myid:2'));
    const { code, out, err } = await run(
      folder,
      'correlate',
      '.',
      '--at',
      'zk-1.tar.gz!/log/zookeeper.log.1.gz:100',
    );
    assert.equal(code, 0, err);
    assert.match(out, /^Around .*zookeeper\.log\.1:100/);
  });

  it('correlate: works across archives, files and folders, from a line in an archive', async () => {
    const folder = await incident();
    const startLines = [
      `zookeeper-log-zk-1.tar.gz!/${LOG_IN_ARCHIVE}:100`,
      `${LOG_IN_ARCHIVE}:100`,
      join(folder.path, `zookeeper-log-zk-1.tar.gz!/${LOG_IN_ARCHIVE}:100`),
    ];
    for (const at of startLines) {
      const { code, out, err } = await run(
        folder,
        'correlate',
        'zookeeper-log-zk-1.tar.gz',
        'node2.zip',
        'node3',
        '--zone',
        'UTC',
        '--at',
        at,
        '--json',
      );
      assert.equal(code, 0, err);
      const answer = JSON.parse(out) as {
        pivot: { node: string; line: number };
        logs: { node: string; landing: string }[];
      };
      assert.deepEqual([answer.pivot.node, answer.pivot.line], ['zk-1', 100]);
      assert.deepEqual(answer.logs.map(({ node, landing }) => `${node} ${landing}`).sort(), [
        'node2 exact',
        'node3 exact',
      ]);
    }
    const second = await run(
      folder,
      'correlate',
      'node2.zip',
      'zookeeper-log-zk-1.tar.gz',
      '--zone',
      'UTC',
      '--at',
      `${LOG_IN_ARCHIVE}:100`,
    );
    assert.equal(second.code, 0, second.err);
    const { out } = await run(
      folder,
      'correlate',
      '.',
      '--zone',
      'UTC',
      '--at',
      '2023-10-24T00:01:00Z',
      '--all',
    );
    assert.match(out, /zk-1 · zookeeper-log-zk-1\.tar\.gz!\/var\/log\/zookeeper\/zookeeper\.log:61/);
  });

  it('detect: lists each file in an archive that may be a log, with its format', async () => {
    const folder = await incident();
    const { code, out } = await run(folder, 'detect', 'zookeeper-log-zk-1.tar.gz', '--zone', 'UTC', '--json');
    assert.equal(code, 0);
    const found = JSON.parse(out) as { file: string; format: string | null }[];
    assert.deepEqual(
      found.map(({ file, format }) => [file, format]),
      [
        ['zookeeper-log-zk-1.tar.gz!/etc/zoo.cfg', null],
        [`zookeeper-log-zk-1.tar.gz!/${LOG_IN_ARCHIVE}`, 'zookeeper'],
      ],
    );
  });

  it('reports an exceeded limit, a missing entry and an unsupported format', async () => {
    const folder = await incident();
    folder.write('bomb.log.gz', gzipSync(Buffer.concat([Buffer.from(LOG), Buffer.alloc(150 << 20, 0x20)])));
    const bomb = await run(folder, 'records', 'bomb.log.gz', '--zone', 'UTC');
    assert.match(
      bomb.err,
      /bomb\.log\.gz!\/bomb\.log: only partly read: the uncompressed size exceeds 500 times the compressed size\. Extract the file manually/,
    );
    assert.equal(jsonLines(bomb.out).length, 300);
    const missing = await run(folder, 'records', 'node2.zip!/nothing.log');
    assert.deepEqual([missing.code, missing.out], [2, '']);
    assert.equal(missing.err, 'log-lens: node2.zip!/nothing.log: no such file\n');
    folder.write('a.7z', Buffer.from('7z\xbc\xaf\x27\x1c', 'latin1'));
    const unsupported = await run(folder, 'records', 'a.7z');
    assert.deepEqual(
      [unsupported.code, unsupported.err],
      [2, 'log-lens: a.7z: 7z is not supported. Extract the file with 7z x\n'],
    );
  });

  it("prints the records of another program's compressed log", async () => {
    const folder = new ArchiveFolder();
    const lines = [1, 2, 3].map((second) => `2026-03-02 10:00:0${second},000 INFO shop: order taken\n`);
    folder.write('shop.log.gz', gzipSync(lines.join('')));
    const { out } = await run(folder, 'records', 'shop.log.gz', '--zone', 'UTC');
    assert.equal(jsonLines(out).length, 3);
  });

  it('leaves no files next to the archive or in the temporary folder', async () => {
    const folder = new ArchiveFolder();
    folder.write('zookeeper.log.1.gz', gzipSync(zookeeperLines(0, 100_000)));
    const temporary = mkdtempSync(join(tmpdir(), 'log-lens-tmp-'));
    const before = process.env['TMPDIR'];
    process.env['TMPDIR'] = temporary;
    try {
      const { out } = await run(folder, 'records', 'zookeeper.log.1.gz', '--zone', 'UTC');
      assert.equal(jsonLines(out).length, 100_000);
    } finally {
      if (before === undefined) delete process.env['TMPDIR'];
      else process.env['TMPDIR'] = before;
    }
    assert.deepEqual(readdirSync(temporary), []);
    assert.deepEqual(readdirSync(folder.path), ['zookeeper.log.1.gz']);
  });
});
