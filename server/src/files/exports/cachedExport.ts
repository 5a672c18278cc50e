// Caches what converting an export gives, so that only the first question waits for it.
import { deserialize, serialize } from 'node:v8';
import { t } from '#translate';
import { CompressedBytes, type CompressedPieces } from '../../decoders/unpack/compressedBytes.ts';
import { type Cut, CutExport, Damaged } from '../../decoders/unpack/limits.ts';
import type { LogCache } from '../../passes/passRunner.ts';
import { chunksOf } from '../../reading/records/eachRecord.ts';

/** A larger entry would push too many others out of the cache. */
const MAX_DEFLATED_BYTES = 64 << 20;

/** Why some entries of an export are missing. */
interface Damage {
  readonly problem: string;
  readonly cut: Cut | undefined;
}

interface CachedLog {
  readonly pieces: CompressedPieces;
  readonly damage: Damage | undefined;
}

/** Yields the chunks of `write` and throws its {@link Damaged}, from the cache if it has them. */
export async function* cachedLog(
  cache: LogCache,
  write: () => AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  // The problem is in the user's language, so each language has its own entry.
  const name = `converted log ${t('Incomplete')}`;
  const saved = await cache.load(name);
  const log = saved ? (deserialize(saved) as CachedLog) : yield* recorded(write());
  if (saved) yield* chunksOf(CompressedBytes.fromPieces(log.pieces));
  else {
    const bytes = serialize(log);
    if (bytes.length <= MAX_DEFLATED_BYTES) await cache.save(name, bytes);
  }
  if (!log.damage) return;
  const { problem, cut } = log.damage;
  throw cut ? new CutExport(problem, cut) : new Damaged(problem);
}

/** Passes chunks on, and returns a copy of them with any damage. */
async function* recorded(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, CachedLog> {
  const copy = new CompressedBytes();
  let damage: Damage | undefined;
  try {
    for await (const chunk of chunks) {
      await copy.add(chunk);
      yield chunk;
    }
  } catch (error) {
    if (!(error instanceof Damaged)) throw error;
    damage = { problem: error.message, cut: error instanceof CutExport ? error.cut : undefined };
  }
  copy.end();
  return { pieces: copy.toPieces(), damage };
}
