import assert from 'node:assert/strict';
import { it } from 'node:test';
import { expandWildcards } from '../../server/src/terminal/typedPaths.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { zipFile } from '../support/zipFile.ts';

it('wildcards match names of files and folders, but no hidden ones', () => {
  const folder = new LogFolder({
    'zk (1)/a.log': '',
    'zk (1)/.b.log': '',
    'zk (2)/a.log': '',
    'zk (2)/a-log': '',
    'zk (10)/a.log': '',
  });
  assert.deepEqual(expandWildcards(folder.at('zk (?)/*.log')), [
    folder.at('zk (1)/a.log'),
    folder.at('zk (2)/a.log'),
  ]);
  assert.deepEqual(expandWildcards(folder.at('*/a-log')), [folder.at('zk (2)/a-log')]);
});

it('a command expands wildcards, and names one that matches nothing', async () => {
  const options = { cwd: new LogFolder(incident).path };
  assert.deepEqual(await runCli(['nodes', 'node*'], options), await runCli(['nodes', '.'], options));
  assert.match((await runCli(['nodes', 'host*'], options)).err, /host\*: no such file/);
});

it('the metadata of macOS is skipped without a warning, in folders and archives', async () => {
  const metadata = '\0\x05\x16\x07\0\x02\0\0Mac OS X        \0\x02';
  const files = { ...incident, 'node9/._zookeeper.log': metadata, '__MACOSX/node9/._old.log.gz': metadata };
  const zip = zipFile(Object.entries(files).map(([name, text]) => ({ name, bytes: Buffer.from(text) })));
  for (const { path } of [new LogFolder(files), new LogFolder({ 'logs.zip': zip })]) {
    const { code, out, err } = await runCli(['incidents', path]);
    assert.equal(code, 0);
    assert.doesNotMatch(out + err, /\._|MACOSX/);
  }
});
