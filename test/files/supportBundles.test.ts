import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { BUNDLE_LIMITS, entryCounter } from '../../server/src/decoders/unpack/limits.ts';
import { type Choice, chooseFiles, MAX_FILES } from '../../server/src/files/chooseFiles.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { tarGz, zookeeperLines } from '../support/archiveFolder.ts';
import { diagnose, ensemble, follows, runs, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { zipFile } from '../support/zipFile.ts';

type Files = Record<string, string>;

const LOG = zookeeperLines(0, 5);
const many = (count: number, pathOf: (index: number) => string, text = 'speed 1000, duplex full\n'): Files =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [pathOf(index), text]));

async function choose(files: Files): Promise<Choice & { reads: number }> {
  let reads = 0;
  const choice = await chooseFiles(Object.keys(files), (path) => {
    reads++;
    return Promise.resolve(Buffer.from(files[path] ?? ''));
  });
  return { ...choice, reads };
}

describe('the choice among thousands of files', () => {
  it('keeps logs and evidence under any name, and reads no file of the kernel', async () => {
    const wanted = {
      'commands/kernel/ring': '[  512.000001] Out of memory: Killed process 7 (java)\n',
      'commands/saved': LOG,
      'etc/kafka/ensemble.properties': 'dataDir=/data\nclientPort=2181\n',
      'etc/zookeeper/myid': '1\n',
      'proc/7/root/zookeeper.log': LOG,
      'var/log/secure': 'Mar  2 10:00:00 a sshd[1]: one\nMar  2 10:00:01 a sshd[1]: two\n',
    };
    const others = { ...many(12_000, (n) => `proc/${n}/stat`), ...many(5, (n) => `commands/link${n}`) };
    assert.deepEqual(await choose({ ...others, ...wanted }), { chosen: Object.keys(wanted), reads: 9 });
  });

  it('keeps all of a few files, also in a folder named like one of the system', async () => {
    assert.equal((await choose(many(900, (n) => `sys/${n}`))).chosen.length, 900);
  });

  it('finds the one log among similar names', async () => {
    const files = { ...many(1_200, (n) => `out/${n}`), 'out/417': LOG };
    assert.deepEqual((await choose(files)).chosen, ['out/417']);
  });

  it('judges too many similar names by samples, and says so', async () => {
    const files = { ...many(30_000, (n) => `counters/${n}`), ...many(100, (n) => `parts/${n}`, LOG) };
    const { chosen, note, reads } = await choose(files);
    assert.deepEqual([chosen.length, reads, note?.incomplete], [100, 57, undefined]);
    assert.match(note?.reason ?? '', /^skipped 29968 files \(counters\/1, …\), because others/);
  });

  it("spends the limit on ZooKeeper's files and on rare names first", async () => {
    const last = ['var/log/syslog', 'var/log/zookeeper.log'];
    const { chosen, note } = await choose({
      ...many(MAX_FILES, (n) => `var/log/jobs/${n}.log`),
      ...many(2, (n) => last[n] ?? ''),
    });
    assert.deepEqual([chosen.slice(-2), note?.incomplete], [last, true]);
    assert.match(note?.reason ?? '', /^skipped 2 files \(var\/log\/jobs\/.*too many files$/);
  });
});

describe('a support bundle', () => {
  const bundle = (count: number): Files => ({
    ...many(count, (n) => `sys/module/${n}`),
    'var/log/console': LOG,
  });
  const members = Object.entries(bundle(1_100)).map(([name, text]) => ({ name, bytes: Buffer.from(text) }));
  for (const [form, files] of Object.entries({
    folder: () => Promise.resolve(bundle(1_100)),
    tar: async () => ({ 'report.tar.gz': await tarGz(bundle(10_100)) }),
    zip: () => Promise.resolve({ 'report.zip': zipFile(members) }),
  }))
    it(`gives the editor only its log, as a ${form}`, async () => {
      const workspace = new Workspace({ unsaved: () => undefined });
      workspace.update({ folders: [new LogFolder(await files()).uri()] });
      const { logs, nonLogFiles, leftOut, isCut } = await workspace.snapshot();
      assert.deepEqual([logs.length, nonLogFiles, leftOut, isCut], [1, [], [], false]);
    });

  it('cannot fill the memory with names', () => {
    const count = entryCounter(BUNDLE_LIMITS);
    assert.throws(() => {
      for (let index = 0; index < 9_000; index++) count(4_000);
    }, /file names in the archive exceed 32 MiB/);
  });

  it('may have over a hundred syslogs', async () => {
    const syslogs = Array.from({ length: 103 }, (_, n): [string, string] => [
      `web-${n}/syslog`,
      `Mar  2 10:00:00 web-${n} systemd[1]: Started one.\nMar  2 10:00:01 web-${n} systemd[1]: Started two.\n`,
    ]);
    const restarted = ensemble({ 1: [runs('10:01:00'), starts('10:01:20'), follows('10:01:22')] });
    assert.doesNotMatch(
      JSON.stringify(await diagnose({ ...restarted, ...Object.fromEntries(syslogs) })),
      /Only the newest/,
    );
  });
});
