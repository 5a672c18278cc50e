// Stands in for the `collected.txt` at the end of an archive, until the bulky files before it have been read.
import { join, posix } from 'node:path';
import { t } from '#translate';
import { cachedAsync } from '../../log/cached.ts';
import { type BundleLocation, bundleUri } from '../../protocol/documentUris.ts';
import { decodeText } from '../../reading/text/decodeText.ts';
import {
  MANIFEST_NAME,
  type Manifest,
  MAX_MANIFEST_BYTES,
  parseManifest,
} from '../../zookeeper/collection.ts';
import type { Unusable } from '../logFile.ts';
import type { ArchiveListing } from './archiveListing.ts';

/** Describes the host whose logs are `files`. `root` is the path of the archive's root. Rejects with an I/O error. */
export const provisionalManifest = cachedAsync(
  async (files: ArchiveListing['files'], root: string, archive: BundleLocation): Promise<Unusable> => {
    const paths = [...files.keys()];
    const [host = ''] = paths[0]?.split('/') ?? [];
    const path = `${host}/${MANIFEST_NAME}`;
    const start = await files.get(path)?.head(MAX_MANIFEST_BYTES);
    const manifest = (start && parseManifest(`${decodeText(start)}end`)) ?? manifestFromPaths(host, paths);
    return {
      uri: bundleUri({ file: archive.file, inside: [...archive.inside, path] }),
      problem: 'foreign',
      reason: t('description of a collection'),
      fingerprint: '',
      isKnown: true,
      looksLikeLog: false,
      manifest: { ...manifest, folder: join(root, host) },
    };
  },
);

/** Archives of 1.8.0 and earlier say nothing about their host before the bulky files, but are named after it. */
function manifestFromPaths(host: string, paths: readonly string[]): Manifest {
  const count = (name: RegExp): number => paths.filter((path) => name.test(path)).length;
  return {
    host,
    isZonePending: true,
    servers: Math.max(count(/\/jvm-\d+\.args$/), count(/\/myid$/)),
    // It is unknown which files were found through a server.
    otherFolders: [...new Set(paths.map((path) => posix.dirname(path).slice(host.length)))],
    gaps: [],
  };
}
