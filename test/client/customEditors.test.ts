import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { compressedLogName, isArchive } from '../../client/src/bundles/archiveNames.ts';

interface Manifest {
  readonly contributes: {
    readonly customEditors: readonly { readonly selector: readonly { readonly filenamePattern: string }[] }[];
  };
}

/** Converts a glob with `**`, `*`, `?`, `[0-9]` and `{a,b}` to a regular expression. */
function globToRegExp(glob: string): RegExp {
  const sources: Record<string, string> = {
    '**/': '(?:.*/)?',
    '*': '[^/]*',
    '?': '[^/]',
    '{': '(?:',
    ',': '|',
    '}': ')',
    '.': '\\.',
  };
  return new RegExp(`^${glob.replace(/\*\*\/|[*?{,}.]/g, (token) => sources[token]!)}$`);
}

it('one pattern at most matches a file, and none an archive whose name suggests no logs', () => {
  const manifest = new URL('../../package.json', import.meta.url);
  const { contributes } = JSON.parse(readFileSync(manifest, 'utf8')) as Manifest;
  const patterns = contributes.customEditors.flatMap(({ selector }) =>
    selector.map(({ filenamePattern }) => globToRegExp(filenamePattern)),
  );
  const decoded = [
    'tcpmon-dataf-1.zst',
    'tcpmon-db-host.tar',
    'trace.pcap',
    'trace.pcap01',
    'trace.pcapng',
    'trace.pcap.gz',
    'version-2/log.1',
    'version-2/snapshot.0',
    'log.100000001',
    'snapshot.1a00000000.snappy',
    'zookeeper-logs.tar.gz',
    'prod_zookeeper.zip',
    'zk.tgz',
    'zk3.tar.zst',
    'prod-zk-1.zip',
    'zookeeper.log.tar.gz',
    'zookeeper.log.gz',
    'zookeeper.log.2023-10-25.xz',
    'zookeeper_host9.out.gz',
    'zk-1.log-20231025.zst',
  ];
  const others = [
    'zookeeper.log',
    'zookeeper.log.1',
    'log.txt',
    'snapshot.png',
    'logs.zip',
    'src.tar',
    'zksync.zip',
    'access.log.1.gz',
    'zookeeper.sql.gz',
  ];
  for (const scheme of ['file', 'vscode-remote', 'log-lens-bundle'])
    assert.deepEqual(
      // VS Code asks which editor to use if two patterns match, so a name must not come twice.
      [...decoded, ...others].flatMap((name) =>
        patterns.filter((pattern) => pattern.test(`${scheme}:/collected/${name}`)).map(() => name),
      ),
      decoded,
      scheme,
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

it('a compressed log opens as the text in it, but archives and binary files do not', () => {
  const nameIn = (file: string): string | undefined => compressedLogName(`/collected.log.d/${file}`);
  assert.deepEqual(['zookeeper.log.1.gz', 'zk.out.xz'].map(nameIn), ['zookeeper.log.1', 'zk.out']);
  const others = [
    'zookeeper.log.tar.gz',
    'log.100000001.gz',
    'trace.pcap.gz',
    'tcpmon-dataf-1.zst',
    'zk.log',
  ];
  assert.deepEqual(others.filter(nameIn), []);
});
