import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { archiveFormatOf } from '../../../server/src/decoders/unpack/archiveFormat.ts';
import { LIMITS, type Limits } from '../../../server/src/decoders/unpack/limits.ts';
import {
  isCompressionFormat,
  type CompressionFormat,
} from '../../../server/src/decoders/unpack/unpackers.ts';
import { unpackFile } from '../../support/unpackFile.ts';
import { COMPRESSED, UNCOMPRESSED_TEXT } from '../../support/compressedText.ts';
import { readAll, MemorySource } from '../../support/memorySource.ts';

async function unpack(
  bytes: Uint8Array,
  format: CompressionFormat,
  limits: Partial<Limits> = {},
): Promise<{ readonly text: string; readonly problem: string | undefined }> {
  const { source, problem } = await unpackFile(new MemorySource(bytes), format, { ...LIMITS, ...limits });
  return { text: (await readAll(source)).toString(), problem };
}

const intact = { text: UNCOMPRESSED_TEXT, problem: undefined };

for (const [name, bytes] of Object.entries({ ...COMPRESSED, gzip: gzipSync(UNCOMPRESSED_TEXT) })) {
  const format = name as CompressionFormat;

  describe(format, () => {
    it('is identified by its first bytes, and decompressed', async () => {
      assert.equal(archiveFormatOf(bytes), format);
      assert.ok(isCompressionFormat(format));
      assert.deepEqual(await unpack(bytes, format), intact);
    });

    it('may consist of several concatenated streams', async () => {
      const twice = Buffer.concat([bytes, bytes]);
      assert.deepEqual(await unpack(twice, format), {
        ...intact,
        text: UNCOMPRESSED_TEXT + UNCOMPRESSED_TEXT,
      });
    });

    it('gives all data before a truncation or trailing garbage, and reports the problem', async () => {
      const garbage = await unpack(Buffer.concat([bytes, Buffer.from('no more of it')]), format);
      assert.equal(garbage.text, UNCOMPRESSED_TEXT);
      assert.match(garbage.problem ?? '', /bytes (?:of trailing garbage after the|are not) \w+ data/);
      for (let length = 1; length < bytes.length; length += 37) {
        const { text, problem } = await unpack(bytes.subarray(0, length), format);
        assert.ok(UNCOMPRESSED_TEXT.startsWith(text));
        assert.match(problem ?? '', /truncated|corrupt|are not \w+ data/, `${length} bytes`);
      }
    });

    it('never returns wrong data without reporting a problem', async () => {
      for (let at = 0; at < bytes.length; at += 13) {
        const changed = Buffer.from(bytes);
        changed[at]! ^= 0x10;
        const { text, problem } = await unpack(changed, format);
        assert.ok(problem !== undefined || text === UNCOMPRESSED_TEXT, `byte ${at}`);
      }
    });

    it('stops at a limit', async () => {
      assert.match(
        (await unpack(bytes, format, { bytes: 1000 })).problem ?? '',
        /^the uncompressed size exceeds/,
      );
    });
  });
}

describe('bzip2, lz4 and xz', () => {
  for (const format of ['bzip2', 'lz4', 'xz'] as const) {
    it(`keep the last block if only the end of the ${format} data is corrupt`, async () => {
      const changed = Buffer.from(COMPRESSED[format]);
      changed[changed.length - 2]! ^= 1;
      const { text, problem } = await unpack(changed, format);
      assert.equal(text, UNCOMPRESSED_TEXT);
      assert.match(problem ?? '', format === 'lz4' ? /checksum mismatch/ : /data is corrupt/);
    });

    it(`skip zeros after the ${format} data`, async () =>
      assert.deepEqual(await unpack(Buffer.concat([COMPRESSED[format], Buffer.alloc(512)]), format), intact));
  }

  it('skip the skippable frames of lz4', async () => {
    const skippable = Buffer.from('502a4d180400000001020304', 'hex');
    const { lz4 } = COMPRESSED;
    assert.deepEqual(await unpack(Buffer.concat([lz4, skippable, lz4, skippable]), 'lz4'), {
      ...intact,
      text: UNCOMPRESSED_TEXT.repeat(2),
    });
  });

  it('refuse an xz window that needs too much memory', async () => {
    // `echo a | xz --lzma2=preset=0,dict=768MiB`
    const bytes = Buffer.from(
      '/Td6WFoAAATm1rRGAgAhASMAAADnJxBkAQABYQoAAAATRz+4k51F1AABGgLcLqV+H7bzfQEAAAAABFla',
      'base64',
    );
    assert.deepEqual(await unpack(bytes, 'xz'), {
      text: '',
      problem: 'the compression window is 256 MiB or larger',
    });
  });
});

describe('damaged gzip data', () => {
  it('is decompressed up to the damage, and further if possible', async () => {
    const text = Array.from({ length: 60_000 }, (_, line) => `${line} ${(line * 7919) % 10_007}\n`).join('');
    const compressed = gzipSync(text);
    const at = Math.floor(compressed.length * 0.9);
    const { text: recovered, problem } = await unpack(
      Buffer.from(compressed).fill(0xff, at, at + 40),
      'gzip',
    );
    assert.match(problem ?? '', /the gzip data is corrupt|gzip checksum mismatch/);
    assert.ok(recovered.length > 0.89 * text.length, `${recovered.length} of ${text.length}`);
    assert.equal(
      recovered.slice(0, Math.floor(0.89 * text.length)),
      text.slice(0, Math.floor(0.89 * text.length)),
    );

    // Level 0 stores the text as it is, so a changed byte leaves the rest decodable.
    const stored = gzipSync(UNCOMPRESSED_TEXT, { level: 0 });
    stored.write('#', stored.indexOf(UNCOMPRESSED_TEXT));
    assert.deepEqual(await unpack(Buffer.concat([stored, gzipSync('the next member\n')]), 'gzip'), {
      text: `#${UNCOMPRESSED_TEXT.slice(1)}the next member\n`,
      problem: 'gzip checksum mismatch, so some lines may be corrupt',
    });
  });
});
