import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { SkipReason } from '../../../server/src/decoders/unpack/archiveFormat.ts';
import { unpackDeflate } from '../../../server/src/decoders/unpack/inflate.ts';
import { LIMITS, type Limits } from '../../../server/src/decoders/unpack/limits.ts';
import { checkedBytes, compressedBytesOf, zipEntries } from '../../../server/src/decoders/unpack/zip.ts';
import { readAll, MemorySource } from '../../support/memorySource.ts';
import { zipFile } from '../../support/zipFile.ts';

interface ListedFiles {
  readonly files: Record<string, string>;
  readonly passed: Partial<Record<SkipReason, string[]>>;
  readonly problem: string | undefined;
}

async function extract(zip: Uint8Array, limits: Partial<Limits> = {}): Promise<ListedFiles> {
  const source = new MemorySource(zip);
  const files: Record<string, string> = {};
  const passed: Partial<Record<SkipReason, string[]>> = {};
  const onSkipped = (reason: SkipReason, name: string): void => void (passed[reason] ??= []).push(name);
  try {
    for await (const entry of zipEntries(source, { ...LIMITS, ...limits }, {}, onSkipped)) {
      const compressed = await compressedBytesOf(source, entry);
      const parts: Uint8Array[] = [];
      const stored = async function* (): AsyncGenerator<Uint8Array> {
        yield await readAll(compressed);
      };
      const chunks = entry.isDeflated ? unpackDeflate(compressed) : stored();
      for await (const part of checkedBytes(chunks, entry)) parts.push(part.slice());
      files[entry.name] = Buffer.concat(parts).toString();
    }
  } catch (error) {
    assert.ok(error instanceof Error && /^(?:Damaged|LimitReached)$/.test(error.name), String(error));
    return { files, passed, problem: error.message };
  }
  return { files, passed, problem: undefined };
}

const text = (content: string): Buffer => Buffer.from(content);

describe('zip', () => {
  it('lists deflated and stored files in directory order, with either kind of slash', async () => {
    const zip = zipFile([
      { name: 'var/log/', bytes: text('') },
      { name: 'var/log/ä.log', bytes: text('one '.repeat(20_000)) },
      { name: 'var\\log\\b.log', bytes: text('two'), isStored: true },
      { name: 'empty', bytes: text('') },
    ]);
    assert.deepEqual(await extract(zip), {
      files: { 'var/log/ä.log': 'one '.repeat(20_000), 'var/log/b.log': 'two', empty: '' },
      passed: {},
      problem: undefined,
    });
  });

  it('decodes names in a Windows code page, or in unmarked UTF-8', async () => {
    const content = text('one');
    // 故障日志/节点1.log and 拒绝.log in GBK.
    const gbk = ['b9cad5cfc8d5d6be2fbddab5e3312e6c6f67', 'bedcbef82e6c6f67'].map((hex) =>
      Buffer.from(hex, 'hex'),
    );
    const zips: [Uint8Array[], string[]][] = [
      [gbk, ['故障日志/节点1.log', '拒绝.log']],
      [
        [text('日志/ü.log'), text('b.log')],
        ['日志/ü.log', 'b.log'],
      ],
      [[Buffer.from('Z\x81rich.log', 'latin1')], ['Zürich.log']],
    ];
    for (const [names, expected] of zips) {
      const { files, problem } = await extract(zipFile(names.map((name) => ({ name, bytes: content }))));
      assert.deepEqual([Object.keys(files), problem], [expected, undefined]);
    }
  });

  it('reads a Zip64 directory', async () => {
    const { files, problem } = await extract(zipFile([{ name: 'a', bytes: text('one') }], true));
    assert.deepEqual({ files, problem }, { files: { a: 'one' }, problem: undefined });
  });

  it('reports and skips links, devices and encrypted files', async () => {
    const { files, passed } = await extract(
      zipFile([
        { name: 'link', bytes: text('/etc/passwd'), mode: 0o120777, isStored: true },
        { name: 'pipe', bytes: text(''), mode: 0o010644 },
        { name: 'secret', bytes: text('x'), flags: 1 },
        { name: 'a.log', bytes: text('one') },
      ]),
    );
    assert.deepEqual(files, { 'a.log': 'one' });
    assert.deepEqual(passed, { link: ['link'], device: ['pipe'], encrypted: ['secret'] });
  });

  it('reports and skips overlapping files, as in a zip bomb', async () => {
    const kernel = Buffer.alloc(1 << 20);
    const names = Array.from({ length: 50 }, (_, index) => `bomb-${index}`);
    const { files, passed } = await extract(
      zipFile([
        { name: 'a.log', bytes: text('one') },
        ...names.map((name, index) => ({ name, bytes: kernel, isShared: index > 0 })),
      ]),
    );
    assert.deepEqual(files, { 'a.log': 'one' });
    assert.deepEqual(passed, { overlap: names });
  });

  it('stops at the file limit and reports it, even if the directory lists a million files', async () => {
    const bytes = text('');
    const members = Array.from({ length: 1_000_000 }, (_, index) => ({
      name: `${index}`,
      bytes,
      isStored: true,
      isShared: index > 0,
    }));
    const { files, passed, problem } = await extract(zipFile(members, true));
    assert.equal(problem, 'the archive contains more than 10000 files');
    assert.equal(Object.keys(files).length + (passed.overlap?.length ?? 0), 10_000);
  });

  it('reports a truncated directory, and entries with a wrong offset', async () => {
    const zip = zipFile([
      { name: 'a', bytes: text('one') },
      { name: 'b', bytes: text('two') },
    ]);
    assert.deepEqual((await extract(zip.subarray(0, -30))).files, {});
    assert.equal(
      (await extract(zip.subarray(0, -30))).problem,
      'the zip directory is corrupt or truncated, so files may be missing',
    );
    const odd = Buffer.from(zip);
    odd.write('??', 0);
    assert.equal((await extract(odd)).problem, 'invalid zip entry header');
  });

  it('reports a wrong checksum or size', async () => {
    const zip = zipFile([{ name: 'a.log', bytes: text('one two three'), isStored: true }]);
    zip.write('T', zip.indexOf('two'));
    assert.equal((await extract(zip)).problem, 'zip checksum mismatch, so some lines may be corrupt');
    const short = zipFile([{ name: 'a.log', bytes: text('one'), declaredSize: 10 }]);
    assert.equal(
      (await extract(short)).problem,
      'the file is 7 bytes smaller than declared in the zip directory',
    );
    const long = zipFile([{ name: 'a.log', bytes: text('one two'), declaredSize: 3 }]);
    assert.equal(
      (await extract(long)).problem,
      'the file is larger than the 3 bytes declared in the zip directory',
    );
  });
});
