import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { bytesSource } from '../../../server/src/reading/source/byteSource.ts';
import { archiveFormatOf } from '../../../server/src/decoders/unpack/archiveFormat.ts';
import { unpackFile } from '../../support/unpackFile.ts';

const HEADER = [0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0, 0, 0, 0, 1, 0, 0, 0, 1];
/** The literal `abc`, then a copy of nine bytes from distance three. */
const BLOCK = [12, (3 - 1) << 2, 0x61, 0x62, 0x63, ((9 - 4) << 2) | 1, 3];

const stream = (...blocks: readonly (readonly number[])[]): Uint8Array =>
  Uint8Array.from([...HEADER, ...blocks.flatMap((block) => [0, 0, 0, block.length, ...block])]);

async function unpack(bytes: Uint8Array): Promise<{ text: string; problem: string | undefined }> {
  assert.equal(archiveFormatOf(bytes), 'snappy');
  const { source, problem } = await unpackFile(bytesSource(bytes), 'snappy');
  const text = new Uint8Array(source.size);
  await source.read(text, 0);
  return { text: Buffer.from(text).toString(), problem };
}

describe("snappy-java's streams", () => {
  it('are decompressed block by block', async () => {
    assert.deepEqual(await unpack(stream(BLOCK, BLOCK)), { text: 'abc'.repeat(8), problem: undefined });
    assert.deepEqual(await unpack(stream()), { text: '', problem: undefined });
  });

  it('yield the blocks before a truncated or corrupt one, and report the damage', async () => {
    const whole = stream(BLOCK, BLOCK);
    const cut = await unpack(whole.subarray(0, whole.length - 2));
    assert.deepEqual(cut, {
      text: 'abc'.repeat(4),
      problem: 'the snappy data is truncated in the middle of a block',
    });
    const farBack = await unpack(stream(BLOCK, [...BLOCK.slice(0, -1), 9]));
    assert.deepEqual(farBack, { text: 'abc'.repeat(4), problem: 'the snappy data is corrupt at byte 27' });
    const tooLong = await unpack(stream([0xff, 0xff, 0xff, 0xff, 0x0f, 0]));
    assert.deepEqual(tooLong, { text: '', problem: 'the snappy data is corrupt at byte 16' });
  });
});
