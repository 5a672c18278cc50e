import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { constants, zstdCompressSync } from 'node:zlib';
import { pack } from 'tar-stream';

/** The archives that the walkthrough of an installed extension opens, and their source folders. */
export const packedSamples = {
  'sample-incident.tar.zst': 'samples/recorded/incident',
  'kafka-incident.tar.zst': 'samples/recorded/kafka',
  'kubernetes-incident.tar.zst': 'samples/recorded/kubernetes',
  'firewall-incident.tar.zst': 'samples/recorded/firewall',
  'tcpmon-incident.tar.zst': 'samples/generated',
};

/** The leader's port for its followers. */
const quorumPort = ':2888';

/** Builds a .tar.zst archive of a sample folder. The output is reproducible. */
export async function packSample(folder) {
  const tar = pack();
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const files = entries
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name));
  for (const file of files.sort()) {
    const name = file.slice(folder.length + 1).replaceAll('\\', '/');
    const bytes = await readFile(file);
    tar.entry(
      { name, mtime: new Date('2023-10-25T07:00:00Z') },
      isExport(name) ? keepQuorumSockets(bytes.toString()) : bytes,
    );
  }
  tar.finalize();
  const parts = [];
  for await (const part of tar) parts.push(part);
  // zstd, because the servers' logs are very similar, and gzip's window is too small to exploit that.
  return zstdCompressSync(Buffer.concat(parts), { params: { [constants.ZSTD_c_compressionLevel]: 12 } });
}

const isExport = (name) => name.endsWith('/tcpmon-export.txt');

/** Drops client sockets, which make up most of a tcpmon export and are irrelevant to the incident. */
const keepQuorumSockets = (text) =>
  text
    .split('\n')
    .filter((line) => line.includes(quorumPort) || line === '')
    .join('\n');
