import * as zlib from 'node:zlib';
import { pack } from 'tar-stream';

/** A tar.gz of these files. */
export async function tarGz(files: Readonly<Record<string, Buffer>>): Promise<Buffer> {
  const tar = pack();
  for (const [name, bytes] of Object.entries(files)) tar.entry({ name }, bytes);
  tar.finalize();
  const parts: Buffer[] = [];
  for await (const part of tar as AsyncIterable<Buffer>) parts.push(part);
  return zlib.gzipSync(Buffer.concat(parts));
}
