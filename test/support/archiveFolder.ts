import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { gzipSync } from 'node:zlib';
import { bundleUri } from '../../server/src/protocol/documentUris.ts';
import { LogFolder } from './logFolder.ts';
import { tarball } from './tarball.ts';

/** Generates `count` ZooKeeper lines, one per second, starting `from` seconds into 2023-10-24. */
export function zookeeperLines(from: number, count: number, message = 'Committing global session'): string {
  const lines: string[] = [];
  for (let second = from; second < from + count; second++) {
    const time = new Date(Date.UTC(2023, 9, 24, 0, 0, second)).toISOString().slice(0, 19).replace('T', ' ');
    lines.push(
      `${time},001 [myid:8] - INFO  [CommitProcessor:8:o.a.z.s.q.LearnerSessionTracker@116] - ${message} 0x800001e9504${second.toString(16)}\n`,
    );
  }
  return lines.join('');
}

/** A temporary folder that can also address the entries of its archives. */
export class ArchiveFolder extends LogFolder {
  /** Returns the URI of an entry in the archive `name`. */
  entryUri(name: string, ...entryPath: string[]): string {
    return bundleUri({ file: uriOfFile(this.at(name)), inside: entryPath });
  }
}

/** Builds a tar.gz archive from file names and their contents. */
export const tarGz = async (files: Readonly<Record<string, string | Uint8Array>>): Promise<Buffer> =>
  gzipSync(
    await tarball(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]))),
  );
