import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { archiveFormatOf } from '../../../server/src/decoders/unpack/archiveFormat.ts';
import { CompressedBytes } from '../../../server/src/decoders/unpack/compressedBytes.ts';
import { LIMITS, type Limits } from '../../../server/src/decoders/unpack/limits.ts';
import { tarEntries } from '../../../server/src/decoders/unpack/tar.ts';
import { UnpackedCache } from '../../../server/src/decoders/unpack/unpackedCache.ts';
import { unpackFile } from '../../support/unpackFile.ts';
import { seeded, randomInt } from '../../log/random.ts';
import { readAll, MemorySource } from '../../support/memorySource.ts';
import { SPARSE_TARS } from '../../support/sparseTars.ts';
import { tarball } from '../../support/tarball.ts';
import { zstdFrame } from '../../support/zstdFrame.ts';

interface ListedFiles {
  readonly files: Readonly<Record<string, string>>;
  readonly problem: string | undefined;
}

async function entriesOf(tar: Uint8Array, limits: Partial<Limits> = {}): Promise<ListedFiles> {
  const files: Record<string, string> = {};
  try {
    for await (const { name, source } of tarEntries(new MemorySource(tar), { ...LIMITS, ...limits }))
      files[name] = (await readAll(source)).toString();
  } catch (error) {
    assert.ok(error instanceof Error && /^(?:Damaged|LimitReached)$/.test(error.name), String(error));
    return { files, problem: error.message };
  }
  return { files, problem: undefined };
}

const LONG = `${'a-folder-of-a-name-that-is-long/'.repeat(8)}tcpmon-dataf-7.zst`;

/** Builds a GNU tar header for a member, or for the long name of the next one. */
function gnuHeader(name: string, size: number, type: string, magic = 'ustar  \0'): Buffer {
  const header = Buffer.alloc(512);
  header.write(name.slice(0, 100), 0);
  header.write('0000644\0', 100);
  header.write(`${size.toString(8).padStart(11, '0')} `, 124);
  header.write('14515627202 ', 136);
  header.write('        ', 148);
  header.write(type, 156);
  header.write(magic, 257);
  header.write(
    `${header
      .reduce((sum, byte) => sum + byte, 0)
      .toString(8)
      .padStart(6, '0')}\0 `,
    148,
  );
  return header;
}

const blocks = (text: string): Buffer =>
  Buffer.concat([Buffer.from(text), Buffer.alloc((512 - (text.length % 512)) % 512)]);

describe('tar', () => {
  const files = {
    'tcpmon-dataf-1.zst': 'one',
    'db/tcpmon-dataf-2': 'x'.repeat(70_000),
    empty: '',
    [LONG]: 'long',
  };
  const bytes = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)]));

  it('lists files with PAX names', async () => {
    for (const isPax of [true, false]) {
      const tar = await tarball(bytes, isPax);
      assert.equal(archiveFormatOf(tar), 'tar');
      assert.deepEqual(await entriesOf(tar), { files, problem: undefined });
    }
  });

  it('lists files in V7 format, after a volume label, and after the folder listing of tar -g', async () => {
    const archives = [
      [gnuHeader('a.log', 3, '\0', ''), blocks('one')],
      [gnuHeader('backup', 0, 'V', ''), gnuHeader('a.log', 3, '0'), blocks('one')],
      [gnuHeader('./', 7, 'D'), blocks('Ya.log\0'), gnuHeader('a.log', 3, '0'), blocks('one')],
    ].map((parts) => Buffer.concat(parts));
    for (const tar of archives) {
      assert.equal(archiveFormatOf(tar), 'tar');
      assert.deepEqual(await entriesOf(tar), { files: { 'a.log': 'one' }, problem: undefined });
      for await (const entry of tarEntries(new MemorySource(tar), LIMITS, {}, (reason) =>
        assert.fail(reason),
      ))
        assert.ok(entry);
    }
  });

  it('identifies the legacy lz4 format', () =>
    assert.equal(archiveFormatOf(Buffer.from('02214c18', 'hex')), 'legacy lz4'));

  it('lists files with GNU long names, and skips folders', async () => {
    const tar = Buffer.concat([
      gnuHeader('db/', 0, '5'),
      gnuHeader('././@LongLink', LONG.length + 1, 'L'),
      blocks(`${LONG}\0`),
      gnuHeader(LONG, 4, '0'),
      blocks('long'),
      Buffer.alloc(1024),
    ]);
    assert.deepEqual(await entriesOf(tar), { files: { [LONG]: 'long' }, problem: undefined });
  });

  it('gives what remains of a truncated tar, and reports the truncation', async () => {
    const tar = await tarball(bytes);
    for (let length = 1; length < tar.length - 1024; length += 777) {
      const found = await entriesOf(tar.subarray(0, length));
      for (const [name, text] of Object.entries(found.files)) assert.ok(files[name]?.startsWith(text), name);
      const isWhole = Object.entries(found.files).every(([name, text]) => files[name] === text);
      assert.ok(
        isWhole || found.problem === 'the archive is truncated, so its last file is incomplete',
        `${length} bytes`,
      );
    }
  });

  it('quotes the error that tcpmon appended when it failed', async () => {
    const whole = await tarball({ 'tcpmon-dataf-1.zst': Buffer.from('one') });
    const cut = Buffer.concat([
      whole.subarray(0, -1024),
      Buffer.from('{"error":"open x: too many open files"}'),
    ]);
    assert.deepEqual(await entriesOf(cut), {
      files: { 'tcpmon-dataf-1.zst': 'one' },
      problem: 'tcpmon failed while writing the archive: "open x: too many open files"',
    });
  });

  it('reports non-tar data after the last file', async () => {
    const tar = Buffer.concat([
      (await tarball({ a: Buffer.from('one') })).subarray(0, -1024),
      Buffer.alloc(2048, 'x'),
    ]);
    assert.deepEqual(await entriesOf(tar), {
      files: { a: 'one' },
      problem: 'the archive is corrupt after its last intact file',
    });
    assert.deepEqual(await entriesOf(Buffer.alloc(1024)), { files: {}, problem: undefined });
    assert.deepEqual(await entriesOf(Buffer.alloc(0)), { files: {}, problem: undefined });
  });

  it('resumes after a damaged header, up to a limit', async () => {
    const tar = await tarball(bytes, false);
    for (const [at, missing] of [
      [0, 'tcpmon-dataf-1.zst'],
      [1024, 'db/tcpmon-dataf-2'],
    ] as const) {
      const damaged = Buffer.from(tar).fill(0x78, at + 100, at + 120);
      const others = Object.fromEntries(Object.entries(files).filter(([name]) => name !== missing));
      assert.deepEqual(await entriesOf(damaged), {
        files: others,
        problem: 'part of the archive is corrupt, so files may be missing',
      });
    }
    const damages = Array.from({ length: 3000 }, (_, index) =>
      Buffer.concat([gnuHeader(`file${index}`, 0, '0'), Buffer.alloc(512, 'x')]),
    );
    const found = await entriesOf(Buffer.concat(damages));
    assert.equal(found.problem, 'part of the archive is corrupt, so files may be missing');
    assert.equal(Object.keys(found.files).length, 50, 'reading stops at the 50th damaged header');
  });

  it('restores the zeros of sparse files, in each GNU tar format', async () => {
    for (const [format, tar] of Object.entries(SPARSE_TARS)) {
      const { files: sparse, problem } = await entriesOf(tar);
      assert.equal(problem, undefined, format);
      assert.deepEqual(Object.keys(sparse), ['hole.log', 'many.log'], format);
      assert.equal(sparse['hole.log'], `${'\0'.repeat(100_000)}after a hole\n`, format);
      const many = sparse['many.log'] ?? '';
      assert.equal(many.length, 8 * 65_536, format);
      assert.equal(many.replaceAll('\0', ''), many.match(/stretch \d\n/g)?.join(''), format);
      assert.equal(many.indexOf('stretch 5'), 5 * 65_536, format);
    }
  });

  it('stops at too many files', async () => {
    const found = await entriesOf(await tarball(bytes), { entries: 2 });
    assert.equal(found.problem, 'the archive contains more than 2 files');
    assert.equal(Object.keys(found.files).length, 2);
  });
});

describe('gzip', () => {
  const text = 'a line of a log\n'.repeat(50_000);
  const unpack = async (
    bytes: Uint8Array,
    limits: Partial<Limits> = {},
  ): Promise<[string, string | undefined]> => {
    const { source, problem } = await unpackFile(new MemorySource(bytes), 'gzip', { ...LIMITS, ...limits });
    return [(await readAll(source)).toString(), problem];
  };

  it('decompresses all members', async () => {
    assert.deepEqual(await unpack(Buffer.concat([gzipSync(text), gzipSync('more')])), [
      `${text}more`,
      undefined,
    ]);
  });

  it('gives the data before a truncation, damage or a limit', async () => {
    const compressed = gzipSync(text);
    const [cut, problem] = await unpack(compressed.subarray(0, -20));
    assert.ok(text.startsWith(cut));
    assert.equal(problem, 'the gzip data is truncated');
    const changed = Buffer.from(compressed);
    changed[compressed.length - 6]! ^= 1;
    assert.deepEqual(await unpack(changed), [text, 'gzip checksum mismatch, so some lines may be corrupt']);
    const limits = { ratio: 9, ratioFrom: 1 << 18 };
    assert.equal(
      (await unpack(compressed, limits))[1],
      'the uncompressed size exceeds 9 times the compressed size',
    );
  });
});

describe('bytes that are kept compressed in memory', () => {
  it('can be read at any offset', async () => {
    const random = seeded(11);
    const bytes = Buffer.from(Array.from({ length: 1_500_000 }, (_, index) => (index * (index >> 9)) & 31));
    const pieces = new CompressedBytes();
    for (let at = 0; at < bytes.length;) {
      const size = randomInt(random, 0, 200_000);
      await pieces.add(bytes.subarray(at, at + size));
      at += size;
    }
    pieces.end();
    assert.equal(pieces.size, bytes.length);
    for (let round = 0; round < 100; round++) {
      const at = randomInt(random, 0, bytes.length + 10);
      const into = Buffer.alloc(randomInt(random, 0, 600_000));
      const read = await pieces.read(into, at);
      assert.ok(bytes.subarray(at, at + into.length).equals(into.subarray(0, read)));
    }
  });
});

describe('the cache of decompressed files', () => {
  it('decompresses once, keeps the most recently used files, and stays within its limit', async () => {
    const random = seeded(3);
    const noise = Buffer.from(Array.from({ length: 1 << 20 }, () => randomInt(random, 0, 255)));
    const unpackings: string[] = [];
    const cache = new UnpackedCache(5 << 20);
    const get = (key: string): ReturnType<UnpackedCache['get']> =>
      cache.get(key, () => {
        unpackings.push(key);
        return unpackFile(new MemorySource(zstdFrame(noise)), 'zstd');
      });
    const [first, again] = await Promise.all([get('a'), get('a')]);
    assert.equal(first, again);
    assert.ok(
      first.source.memoryBytes > 1 << 20 && first.source.memoryBytes < 2.5 * (1 << 20),
      `${first.source.memoryBytes} bytes`,
    );
    await get('b');
    assert.equal(await get('a'), first);
    assert.deepEqual(unpackings, ['a', 'b']);
    await get('c');
    assert.ok(cache.memoryBytes <= 5 << 20, `${cache.memoryBytes} bytes`);
    assert.equal(await get('a'), first, 'b was asked for before a, and made room');
    await get('b');
    assert.deepEqual(unpackings, ['a', 'b', 'c', 'b']);
  });

  it('keeps the most recent file even if it exceeds the limit', async () => {
    const cache = new UnpackedCache(1);
    const unpack = () => unpackFile(new MemorySource(zstdFrame(Buffer.from('x'))), 'zstd');
    const file = await cache.get('a', unpack);
    assert.equal(await cache.get('a', unpack), file);
  });

  it('decompresses again after a failure', async () => {
    const cache = new UnpackedCache();
    await assert.rejects(
      cache.get('a', () => Promise.reject(new Error('no such file'))),
      /no such file/,
    );
    const file = await cache.get('a', () =>
      unpackFile(new MemorySource(zstdFrame(Buffer.from('x'))), 'zstd'),
    );
    assert.equal(file.source.size, 1);
  });
});
