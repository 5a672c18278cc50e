import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { LIMITS, type Limits } from '../../../server/src/decoders/unpack/limits.ts';
import { unpackFile } from '../../support/unpackFile.ts';
import { readAll, MemorySource } from '../../support/memorySource.ts';
import { zstdFrame } from '../../support/zstdFrame.ts';

const TEXT =
  'zstd is told by its first four bytes; zstd is told by its first four bytes, and by nothing else; the rest of this ' +
  'text is here so that there is something to match: zstd zstd zstd zstd.\n';
/**
 * {@link TEXT} compressed by zstd 1.5 from a file and from a pipe. Only the frame from the file states the
 * uncompressed size.
 */
const FROM_FILE = Buffer.from(
  'KLUv/SS5PQMA4sYTFrAnHYhtml5uxkTanaS9oaRrC8gOGQQAwYAILwntTcy9FzrN7JXo4g89XXQa491j6SxqpCycots5hQEW7hEGz2CG95WhX0QYPBA7XTzuRAcAKAkCho8QhuQMPEkDGuEinkj1BHeZkhc=',
  'base64',
);
const FROM_PIPE = Buffer.from(
  'KLUv/QRYLQMAEgcUFpA36VW/FGCNMXa/rX30/65e9GNsV5wAwaAINcpXUo7Tek3143Sopt0DdVp15C7pTNULYkIXFqvespgDF6QijI/hkMtjyKyNMD6S67SPMhEGACgJAoaPEMZUzEEDt8QTqZ53mZIX',
  'base64',
);

async function unpack(
  bytes: Uint8Array,
  limits: Partial<Limits> = {},
): Promise<{ text: Buffer; problem?: string | undefined }> {
  const { source, problem } = await unpackFile(new MemorySource(bytes), 'zstd', { ...LIMITS, ...limits });
  return { text: await readAll(source), problem };
}

const unpackText = async (bytes: Uint8Array): Promise<[string, string | undefined]> => {
  const { text, problem } = await unpack(bytes);
  return [text.toString(), problem];
};

describe('zstd', () => {
  it('decompresses the output of zstd, and verifies its checksum', async () => {
    assert.deepEqual(await unpackText(FROM_FILE), [TEXT, undefined]);
    assert.deepEqual(await unpackText(FROM_PIPE), [TEXT, undefined]);
    assert.deepEqual(await unpackText(new Uint8Array()), ['', undefined]);
  });

  it('decompresses concatenated frames, and ignores skippable ones', async () => {
    const skippable = Buffer.from([0x5a, 0x2a, 0x4d, 0x18, 3, 0, 0, 0, 1, 2, 3]);
    assert.deepEqual(
      await unpackText(Buffer.concat([FROM_PIPE, skippable, zstdFrame(Buffer.from('more')), skippable])),
      [`${TEXT}more`, undefined],
    );
  });

  it('gives the data before trailing garbage', async () => {
    const [text, problem] = await unpackText(
      Buffer.concat([FROM_PIPE, Buffer.from('stale bytes of an older seal')]),
    );
    assert.deepEqual([text, problem], [TEXT, 'the last 28 bytes are not zstd data']);
  });

  it('reports every truncation, and gives the complete blocks before it', async () => {
    const data = Buffer.alloc(300_000, 'tcpmon ');
    const frame = zstdFrame(data);
    for (const length of [...Array(20).keys()]
      .slice(1)
      .concat(131_000, 131_080, 131_090, 299_999, frame.length - 1)) {
      const { text, problem } = await unpack(frame.subarray(0, length));
      assert.match(problem ?? '', /is truncated in|is truncated between|not zstd data/, `${length} bytes`);
      assert.equal(text.length % (128 << 10) === 0 || text.length === data.length, true);
      assert.ok(data.subarray(0, text.length).equals(text));
    }
  });

  it('reports a problem whenever a changed byte alters the output', async () => {
    for (let at = 4; at < FROM_PIPE.length; at++) {
      const changed = Buffer.from(FROM_PIPE);
      changed[at]! ^= 0x10;
      const [text, problem] = await unpackText(changed);
      assert.ok(problem !== undefined || text === TEXT, `byte ${at} gives ${JSON.stringify(text)}`);
    }
    const wrong = await unpackText(zstdFrame(Buffer.from('abc'), { checksum: 7 }));
    assert.deepEqual(wrong, ['abc', 'checksum mismatch in zstd frame 1, so some values may be corrupt']);
  });

  it('reports which limit was reached', async () => {
    const bomb = zstdFrame(Buffer.from('x'), { repeated: 4 << 20 });
    const cases: [Partial<Limits>, RegExp][] = [
      [{ bytes: 1 << 20 }, /^the uncompressed size exceeds 1 MiB$/],
      [{ ratio: 100, ratioFrom: 1 << 20 }, /^the uncompressed size exceeds 100 times the compressed size$/],
    ];
    for (const [limits, pattern] of cases) {
      const { text, problem } = await unpack(bomb, limits);
      assert.match(problem ?? '', pattern);
      assert.ok(text.length <= 1 << 20);
    }
    const many = Buffer.concat(Array.from({ length: 5 }, () => FROM_PIPE));
    assert.match((await unpack(many, { entries: 4 })).problem ?? '', /more than 4 zstd frames/);
  });

  it('rejects a frame whose header asks for a window above the limit', async () => {
    const { problem } = await unpack(zstdFrame(Buffer.from('abc'), { exponent: 20 }));
    assert.equal(problem, 'the compression window of 1024 MiB exceeds the limit of 128 MiB');
  });

  it('rejects a dictionary, an invalid header and an invalid block', async () => {
    const changed = (at: number, to: number): Buffer => {
      const bytes = zstdFrame(Buffer.from('abc'));
      bytes[at] = to;
      return bytes;
    };
    assert.match((await unpack(changed(4, 0x05))).problem ?? '', /dictionary/);
    assert.match((await unpack(changed(4, 0x0c))).problem ?? '', /invalid zstd frame header/);
    assert.match((await unpack(changed(6, 0x06))).problem ?? '', /invalid zstd block header/);
  });

  it('rejects when it is cancelled', async () => {
    const abort = new AbortController();
    const work = unpackFile(
      new MemorySource(zstdFrame(new Uint8Array(), { repeated: 256 << 20 })),
      'zstd',
      LIMITS,
      {
        signal: abort.signal,
      },
    );
    setImmediate(() => abort.abort(new Error('enough')));
    await assert.rejects(work, /enough/);
  });
});

describe('the zstd decoder', () => {
  it('frees its window after a corrupt block', async () => {
    const intact = zstdFrame(Buffer.alloc(40, 0xff), { exponent: 17 });
    // The first block claims to be compressed. Twenty windows of 128 MiB exceed the decoder's memory.
    const corrupt = intact.with(6, intact[6]! | 4);
    for (let round = 0; round < 40; round++)
      assert.match((await unpackFile(new MemorySource(corrupt), 'zstd')).problem ?? '', /corrupt/);
    assert.equal((await unpackFile(new MemorySource(intact), 'zstd')).source.size, 40);
  });
});
