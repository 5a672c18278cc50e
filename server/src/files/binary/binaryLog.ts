import { type ByteSource, withFile } from '../../reading/source/byteSource.ts';
import { MAGIC_BYTES } from '../../unpack/archiveFormat.ts';
import type { LogFile, Unusable } from '../logFile.ts';
import type { WithSource } from './binaryKind.ts';
import { kindsOf } from './binaryKinds.ts';

/**
 * Opens a binary file, such as a packet capture, as a log of its decoded text. Undefined for any other file.
 * Pass `withSource` for a file that is not on disk.
 */
export async function binaryLog(
  uri: string,
  path: string,
  source: ByteSource,
  fingerprint: string,
  withSource: WithSource = (use) => withFile(path, use),
): Promise<LogFile | Unusable | undefined> {
  const bytes = new Uint8Array(Math.min(MAGIC_BYTES, source.size));
  const head = bytes.subarray(0, await source.read(bytes, 0));
  const file = { path, source, head, key: `${path}\n${fingerprint}`, read: withSource };
  for (const kind of kindsOf(path, head)) {
    const opened = await kind.open(file);
    if (opened === undefined) continue;
    if ('refusal' in opened)
      return { uri, problem: 'foreign', reason: opened.refusal, fingerprint, isKnown: true };
    const { recognition, read, timeIndex, timeIndexIfBuilt, compressed, ...decoded } = opened;
    const { dialect } = recognition;
    const log = { uri, path, recognition, dialect, size: source.size, fingerprint, read, timeIndex, decoded };
    return {
      ...log,
      ...(timeIndexIfBuilt && { timeIndexIfBuilt }),
      ...(compressed && { compressed }),
    };
  }
  return undefined;
}
