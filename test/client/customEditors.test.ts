import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { isArchive } from '../../client/src/archiveNames.ts';

interface Manifest {
  readonly contributes: {
    readonly customEditors: readonly { readonly selector: readonly { readonly filenamePattern: string }[] }[];
  };
}

it('a single pattern matches all decoded files, because VS Code asks which editor to use if two match', () => {
  const manifest = new URL('../../package.json', import.meta.url);
  const { contributes } = JSON.parse(readFileSync(manifest, 'utf8')) as Manifest;
  assert.deepEqual(
    contributes.customEditors.map(({ selector }) => selector.length),
    [1],
  );
});

it('archives open in the bundle view, but tcpmon backups and single compressed files do not', () => {
  const archives = [
    'logs.tar.gz',
    'LOGS.ZIP',
    'a.tgz',
    'a.tar',
    'a.tar.zst',
    'tcpmon-x/a.tar',
    'tcpmon-logs.zip',
  ];
  const others = ['tcpmon-db-host.tar', 'tcpmon-dataf-1.zst', 'trace.pcap.gz', 'snapshot.100000000.gz'];
  assert.deepEqual(
    [...archives, ...others].filter((name) => isArchive(`/collected/${name}`)),
    archives,
  );
});
