import assert from 'node:assert/strict';
import { it } from 'node:test';
import { CutExport } from '../../server/src/decoders/unpack/limits.ts';
import { cachedLog } from '../../server/src/files/exports/cachedExport.ts';
import type { LogCache } from '../../server/src/passes/passRunner.ts';

const LOG = Buffer.alloc(600_000, '2026-03-02 10:00:00,000 INFO Started\n');

function emptyCache(): LogCache {
  const entries = new Map<string, Uint8Array>();
  return {
    load: (name) => Promise.resolve(entries.get(name)),
    save: (name, bytes) => Promise.resolve(void entries.set(name, bytes)),
  };
}

/** Reads the log through the cache. A conversion, if there is one, ends with `error`. */
async function read(
  cache: LogCache,
  error?: Error,
): Promise<{ converted: boolean; log: Buffer; thrown?: unknown }> {
  let converted = false;
  async function* convert(): AsyncGenerator<Uint8Array> {
    converted = true;
    yield await Promise.resolve(LOG);
    if (error) throw error;
  }
  const chunks: Uint8Array[] = [];
  try {
    for await (const chunk of cachedLog(cache, convert)) chunks.push(chunk);
    return { converted, log: Buffer.concat(chunks) };
  } catch (thrown) {
    return { converted, log: Buffer.concat(chunks), thrown };
  }
}

it('an export is converted once', async () => {
  const cache = emptyCache();
  assert.deepEqual(await read(cache), { converted: true, log: LOG });
  assert.deepEqual(await read(cache), { converted: false, log: LOG });
});

it('a cut export is still cut when it comes from the cache', async () => {
  const cache = emptyCache();
  const thrown = new CutExport('the export has 200 of 2,614 lines', 'start');
  assert.deepEqual(await read(cache, thrown), { converted: true, log: LOG, thrown });
  assert.deepEqual(await read(cache), { converted: false, log: LOG, thrown });
});

it('a conversion that was cancelled is not cached', async () => {
  const cache = emptyCache();
  await read(cache, new Error('cancelled'));
  assert.deepEqual(await read(cache), { converted: true, log: LOG });
});
