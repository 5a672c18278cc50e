import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { eachLine, MAX_LINE_BYTES } from '../../server/src/reading/text/lines.ts';
import type { TaskControl } from '../../server/src/reading/yielder.ts';
import { seeded, randomInt } from '../log/random.ts';
import { sourceOf } from './generatedLog.ts';

/** Returns each visited line as `offset:text`. */
async function visited(
  bytes: Uint8Array,
  maxRead?: number,
  range: TaskControl & { from?: number; to?: number } = {},
) {
  const lines: string[] = [];
  await eachLine(
    sourceOf(bytes, maxRead),
    (buffer, start, end, offset) => {
      lines.push(`${offset}:${Buffer.from(buffer.subarray(start, end)).toString('latin1')}`);
    },
    range,
  );
  return lines;
}

/** A naive reference implementation of `visited`. */
function expected(bytes: Uint8Array): string[] {
  const text = Buffer.from(bytes).toString('latin1');
  const lines: string[] = [];
  let offset = 0;
  for (const line of text.split('\n')) {
    if (offset < text.length) lines.push(`${offset}:${line.replace(/^\xef\xbb\xbf/, '').replace(/\r$/, '')}`);
    offset += line.length + 1;
  }
  return lines;
}

const bytesOf = (text: string): Uint8Array => Buffer.from(text);

describe('lines of a source', () => {
  const texts: Record<string, [text: string, ...lines: string[]]> = {
    'nothing at all': [''],
    'one line end': ['\n', '0:'],
    'one line without its end': ['abc', '0:abc'],
    'one line with its end': ['abc\n', '0:abc'],
    'no last line end': ['a\nbc', '0:a', '2:bc'],
    'blank lines': ['\n\na\n\n', '0:', '1:', '2:a', '4:'],
    CRLF: ['a\r\nb\r\n', '0:a', '3:b'],
    'a carriage return within, doubled, alone or last': ['a\rb\r\r\n\r\nc\r', '0:a\rb\r', '6:', '8:c'],
    'a byte order mark': ['\ufeffa\nb', '0:a', '5:b'],
    'a byte order mark and nothing else': ['\ufeff', '0:'],
    'files joined into one, each with its mark': ['\ufeffa\n\ufeffb\r\n', '0:a', '5:b'],
  };
  for (const [name, [text, ...lines]] of Object.entries(texts)) {
    it(`${name}, with any chunk size`, async () => {
      for (let maxRead = 1; maxRead <= 10; maxRead++)
        assert.deepEqual(await visited(bytesOf(text), maxRead), lines);
    });
  }

  it('do not depend on the chunk size, for random texts', async () => {
    const random = seeded(5);
    const letters = ['a', 'bc', '\n', '\r\n', '\r', '', '\ufeff', 'é', '\0'];
    for (let round = 0; round < 400; round++) {
      const text = Array.from(
        { length: randomInt(random, 0, 40) },
        () => letters[randomInt(random, 0, 8)],
      ).join('');
      const bytes = bytesOf(text);
      for (const maxRead of [1, 2, 3, 7, 1_000])
        assert.deepEqual(await visited(bytes, maxRead), expected(bytes), JSON.stringify(text));
    }
  });

  it('may be longer than any buffer', async () => {
    const long = 'x'.repeat(2_600_000);
    const text = `a\n${long}\r\nb\n${long}`;
    for (const maxRead of [700_000, Infinity]) {
      assert.deepEqual(await visited(bytesOf(text), maxRead), expected(bytesOf(text)));
    }
  });

  it('are truncated if they are extremely long', async () => {
    const text = Buffer.concat([Buffer.alloc(MAX_LINE_BYTES + (3 << 20), 'x'), Buffer.from('\nnext')]);
    const lines: [length: number, offset: number][] = [];
    await eachLine(sourceOf(text), (_, start, end, offset) => lines.push([end - start, offset]));
    assert.deepEqual(lines, [
      [MAX_LINE_BYTES, 0],
      [4, text.length - 4],
    ]);
  });

  it('may end exactly at the end of a buffer', async () => {
    for (const length of [2 ** 20 - 2, 2 ** 20 - 1, 2 ** 20, 2 ** 20 + 1]) {
      const text = `${'x'.repeat(length - 1)}\n${'y'.repeat(10)}\n`;
      assert.deepEqual(await visited(bytesOf(text)), expected(bytesOf(text)), `${length}`);
    }
  });

  it('keep their offsets in the source if only a range is read', async () => {
    const bytes = bytesOf('abc\ndef\nghi\n');
    assert.deepEqual(await visited(bytes, 2, { from: 4 }), ['4:def', '8:ghi']);
    assert.deepEqual(await visited(bytes, 2, { from: 4, to: 8 }), ['4:def']);
    assert.deepEqual(await visited(bytes, 5, { to: 6 }), ['0:abc', '4:de']);
  });

  it('end early if the file shrinks', async () => {
    const source = { ...sourceOf(bytesOf('a\nbc')), size: 100 };
    const lines: number[] = [];
    await eachLine(source, (_, start, end) => lines.push(end - start));
    assert.deepEqual(lines, [1, 2]);
  });

  it('report progress', async () => {
    const reported: number[] = [];
    await visited(bytesOf('abc\ndef\nghi\n'), 5, { progress: (read) => reported.push(read) });
    assert.deepEqual(reported, [5, 10, 12]);
  });
});

describe('reading lines', () => {
  const bytes = bytesOf('abc\n'.repeat(100));

  it('reads nothing if it is cancelled before it starts', async () => {
    const source = sourceOf(bytes);
    const pass = eachLine(source, () => assert.fail('visited'), {
      signal: AbortSignal.abort(new Error('not now')),
    });
    await assert.rejects(pass, /not now/);
    assert.equal(source.reads(), 0);
  });

  it('reads no further chunk once it is cancelled', async () => {
    const source = sourceOf(bytes, 40);
    const stop = new AbortController();
    let lines = 0;
    const pass = eachLine(
      source,
      () => {
        if (++lines === 15) stop.abort(new Error('enough'));
      },
      { signal: stop.signal },
    );
    await assert.rejects(pass, /enough/);
    assert.deepEqual([source.reads(), lines], [2, 20]);
  });

  it('propagates an I/O error', async () => {
    const source = { size: 10, read: () => Promise.reject(new Error('EIO')) };
    await assert.rejects(
      eachLine(source, () => undefined),
      /EIO/,
    );
  });
});
