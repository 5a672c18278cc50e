import assert from 'node:assert/strict';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { describe, it } from 'node:test';
import { pack } from 'tar-stream';
import { pathShortener } from '../../server/src/workspace/places.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

describe('the short name of a file', () => {
  const paths = [
    'zk1.tar.gz!/zk1/var/log/zookeeper/zookeeper.log',
    'zk2.tar.gz!/zk2/var/log/zookeeper/zookeeper.log',
    'zk2.tar.gz!/zk2/opt/old/zookeeper.log',
    'zk3.tar.gz!/var/log/gc.log',
    'zk4/var/log/syslog',
  ];

  it('has its host and its name, if it is in an archive and no other file fits', () =>
    assert.deepEqual(paths.map(pathShortener(paths)), ['zk1/zookeeper.log', ...paths.slice(1)]));
});

describe('--at', () => {
  /** Packs the logs of each host as `collect` does. */
  async function collection(): Promise<string> {
    const archives: Record<string, Buffer> = {};
    for (const host of new Set(Object.keys(incident).map((name) => name.split('/')[0]))) {
      const tar = pack();
      for (const [name, text] of Object.entries(incident))
        if (name.startsWith(`${host}/`)) tar.entry({ name: name.replace('/', '/var/log/') }, text);
      tar.finalize();
      archives[`${host}.tar`] = await buffer(tar);
    }
    return new LogFolder(archives).path;
  }

  it('accepts the short places of an answer, and lists the files that fit a name', async () => {
    const folder = await collection();
    const [place = ''] = /[^\s(]+zookeeper\.log:\d+/.exec((await runCli(['incidents', folder])).out) ?? [];
    assert.match(place, /^[\w-]+\/zookeeper\.log:\d+$/);
    assert.ok((await runCli(['correlate', folder, '--at', place])).out.includes(place));
    assert.match(
      (await runCli(['correlate', folder, '--at', 'zookeeper.log:2'])).err,
      /fits \d files: [\w-]+\/zookeeper\.log:2, /,
    );
  });

  it('accepts the line of a Kubernetes report', async () => {
    const folder = join(import.meta.dirname, '../../samples/recorded/kubernetes');
    const [place = ''] = /pods\.json:\d+/.exec((await runCli(['incidents', folder])).out) ?? [];
    assert.match(
      (await runCli(['correlate', folder, '--at', place])).out,
      /Server 3 \(solr-solrcloud-zookeeper-2, leader\) was killed/,
    );
  });
});
