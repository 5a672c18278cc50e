import assert from 'node:assert/strict';
import { it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { unpackStream } from '../../../server/src/decoders/unpack/unpackers.ts';
import { bytesSource } from '../../../server/src/reading/source/byteSource.ts';

it('decompressing keeps only the last pieces in memory, and each is intact until the next', async () => {
  const text = Buffer.from(Array.from({ length: 1_000_000 }, (_, line) => line).join('\n'));
  const pieces: Uint8Array[] = [];
  const copies: Uint8Array[] = [];
  for await (const piece of unpackStream('gzip')(bytesSource(gzipSync(text, { level: 1 })))) {
    pieces.push(piece);
    copies.push(piece.slice());
  }
  assert.ok(Buffer.concat(copies).equals(text));
  const keptBytes = pieces.reduce((sum, { length }) => sum + length, 0);
  assert.ok(keptBytes < text.length / 2, `${keptBytes} bytes are kept`);
});
