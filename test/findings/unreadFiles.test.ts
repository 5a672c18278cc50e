import assert from 'node:assert/strict';
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it, type TestContext } from 'node:test';
import { gzipSync } from 'node:zlib';
import { TempFile } from '../../server/src/files/archives/tempFile.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { diagnose, ensemble, runs, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { tarball } from '../support/tarball.ts';
import { runCli } from '../support/terminal.ts';
import { createWorkspace } from '../support/workspace.ts';

const snapshotOf = (folder: LogFolder): Promise<Snapshot> => createWorkspace(folder).snapshot();

const LINE = serverLog(1, runs('09:00:00'));

/** Makes a file large without writing it. */
function grow(folder: LogFolder, name: string, mebibytes: number): void {
  truncateSync(join(folder.path, name), mebibytes << 20);
}

async function omissionsIn(folder: LogFolder): Promise<readonly string[] | undefined> {
  return (await incidents(await snapshotOf(folder))).omissions;
}

describe('a full temporary folder', () => {
  const ADVICE =
    /cannot extract into .*: the disk is full\. Set (?:TMPDIR|TEMP) to a folder with more space\./;
  const large = Buffer.alloc(9 << 20, LINE);

  function fillDisk({ mock }: TestContext): void {
    const error = Object.assign(new Error('no space left'), { code: 'ENOSPC', syscall: 'write' });
    mock.method(TempFile.prototype, 'add', () => Promise.reject(error));
  }

  it('makes every answer incomplete, and says what to do', async (context) => {
    fillDisk(context);
    const archive = gzipSync(await tarball({ 'zookeeper.log': large }));
    const { path } = new LogFolder({ ...ensemble(), 'zk-4.tar.gz': archive, 'zk-5.tar.gz': archive });
    const at = ['--at', 'zk-1/zookeeper.log:1'];
    for (const [command = '', ...options] of [
      ['incidents'],
      ['unusual'],
      ['session', '0x100007a1b2c0000'],
      ['correlate', ...at],
      ['correlate', ...at, '--format', 'markdown'],
      ['correlate', ...at, '--format', 'prompt'],
    ]) {
      const { out } = await runCli([command, ...options, '.'], { cwd: path });
      const [first = '', ...more] = out.split('\n').filter((line) => line.includes('Incomplete: '));
      assert.match(first, /Incomplete: zk-4\.tar\.gz, zk-5\.tar\.gz: not read: /, out);
      assert.match(first, ADVICE);
      assert.deepEqual(more, []);
    }
  });

  it('is named if a compressed log meets it only when it is read', async (context) => {
    fillDisk(context);
    const { omissions = [] } = await diagnose({ ...ensemble(), 'zk-1/zookeeper.log.1.gz': gzipSync(large) });
    assert.match(omissions[0] ?? '', /^zk-1\/zookeeper\.log\.1\.gz/);
    assert.match(omissions[0] ?? '', ADVICE);
    assert.equal(omissions.length, 1, omissions.join('\n'));
  });
});

describe('a file above its limit', () => {
  it('an export makes the answer incomplete', async () => {
    const entries = Array.from({ length: 20 }, () => ({ host: 'zk-4', message: LINE.trim() }));
    const folder = new LogFolder({ ...ensemble(), 'export.json': JSON.stringify(entries, undefined, 2) });
    grow(folder, 'export.json', 257);
    assert.deepEqual(await omissionsIn(folder), [
      'export.json: not read: exports larger than 256 MiB are not supported. Export a shorter period, or one host at a time.',
    ]);
  });

  for (const name of ['notes.md', 'notes.txt'])
    it(`${name} with one long block is refused for its size, once`, async () => {
      const prose = Array.from({ length: 5 }, () => 'We looked at the first server again today.\n\n').join(
        '',
      );
      const folder = new LogFolder({ [name]: `# Outage\n\n${prose}\`\`\`\n${LINE.repeat(2_000)}` });
      grow(folder, name, 5);
      const { out, err } = await runCli(['incidents', name, '--json'], { cwd: folder.path });
      const reason = 'notes can be up to 4 MiB; save the log lines in files of their own';
      assert.ok(err.includes(reason), err);
      assert.deepEqual((JSON.parse(out) as { omissions: string[] }).omissions, [
        `${name}: not read: ${reason}.`,
      ]);
    });
});

it('a log that is truncated after it was found makes the answer incomplete, until it is found again', async () => {
  const folder = new LogFolder(ensemble());
  const snapshot = await snapshotOf(folder);
  truncateSync(join(folder.path, 'zk-2/zookeeper.log'), 0);
  assert.deepEqual((await incidents(snapshot)).omissions, [
    'zk-2/zookeeper.log: only partly read: the file was truncated or replaced while it was being read. Try again, with its rotated files.',
  ]);
  assert.equal(await omissionsIn(folder), undefined);
});

it('the tab of a deleted file leaves the answer complete', async () => {
  const folder = new LogFolder(ensemble());
  const workspace = createWorkspace(folder);
  workspace.update({ openUris: [folder.uri('zk-4/zookeeper.log')] });
  const snapshot = await workspace.snapshot();
  assert.equal(snapshot.unreadable.length, 1);
  assert.equal((await incidents(snapshot)).omissions, undefined);
});
