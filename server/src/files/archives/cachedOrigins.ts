import { deserialize, serialize } from 'node:v8';
import { parseFingerprint } from '../../reading/source/quickFileCalls.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { type Origins, originsOf } from '../exports/exports.ts';
import type { LogFile } from '../logFile.ts';
import type { LogReader } from '../logReader.ts';

/** A smaller export is converted in a moment. */
const MIN_CACHED_EXPORT_BYTES = 1 << 20;

/** Works like {@link originsOf}, with the cache for a large export on disk. */
export async function cachedOrigins(
  { uri, fingerprint, read }: Pick<LogFile, 'uri' | 'fingerprint' | 'read'>,
  reader: LogReader | undefined,
  control?: TaskControl,
): Promise<Origins> {
  const isLarge = (parseFingerprint(fingerprint)?.size ?? 0) >= MIN_CACHED_EXPORT_BYTES;
  const cache = isLarge ? reader?.cacheOf(uri, fingerprint) : undefined;
  const saved = await cache?.load('origins');
  if (saved) return deserialize(saved) as Origins;
  const origins = await read((source) => originsOf(source, control));
  await cache?.save('origins', serialize(origins));
  return origins;
}
