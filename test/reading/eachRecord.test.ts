import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { LogRecord } from '../../server/src/log/record.ts';
import { blockOf, recordsOf } from '../../server/src/reading/records/block.ts';
import { chunksOf, eachRecord } from '../../server/src/reading/records/eachRecord.ts';
import { MAX_LINE_BYTES } from '../../server/src/reading/text/lines.ts';
import { seeded, randomInt } from '../log/random.ts';
import { dialect, generateLog, sourceOf } from './generatedLog.ts';

/** Yields the bytes in chunks whose sizes `next` returns. */
async function* inChunks(bytes: Uint8Array, next: () => number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length;) {
    const size = next();
    yield await Promise.resolve(bytes.subarray(at, at + size));
    at += size;
  }
}

async function batchesOf(chunks: AsyncIterable<Uint8Array>): Promise<LogRecord[][]> {
  const batches: LogRecord[][] = [];
  for await (const records of eachRecord(chunks, dialect)) batches.push(records);
  return batches;
}

const readAll = (bytes: Uint8Array): LogRecord[] => recordsOf(blockOf(bytes, dialect), dialect);

describe('the records of a stream', () => {
  const short = generateLog({ seed: 51, records: 60, disorder: 100, orphans: 2 });
  const crlf = generateLog({ seed: 52, records: 40, lineEnd: '\r\n', lastLineEnd: false });
  const long = generateLog({ seed: 53, records: 7_000, disorder: 1_000 });
  // Two concatenated files, each with a byte order mark.
  const marked = Buffer.concat([Buffer.from('\ufeff'), short.bytes, Buffer.from('\ufeff'), crlf.bytes]);

  it('are those that the generator wrote', () => {
    for (const { bytes, records } of [short, crlf, long]) {
      assert.deepEqual(
        readAll(bytes).map(({ stamp, level, line, endLine, byteOffset }) => ({
          stamp,
          level,
          line,
          endLine,
          byteOffset,
        })),
        records.map(({ stamp, level, line, endLine, byteOffset }) => ({
          stamp,
          level,
          line,
          endLine,
          byteOffset,
        })),
      );
    }
  });

  for (const [name, bytes] of Object.entries({
    short: short.bytes,
    'with CRLF': crlf.bytes,
    'joined from marked files': marked,
  })) {
    it(`are the same with small chunks: ${name}`, async () => {
      const expected = readAll(bytes);
      assert.ok(expected.length > 30);
      for (let size = 1; size <= 40; size++) {
        assert.deepEqual((await batchesOf(inChunks(bytes, () => size))).flat(), expected, `${size} bytes`);
      }
    });
  }

  it('are the same with large chunks, and come in batches', async () => {
    const expected = readAll(long.bytes);
    for (const size of [997, 65_536, 262_144, 300_001, 1 << 20]) {
      const batches = await batchesOf(inChunks(long.bytes, () => size));
      assert.ok(batches.length >= 3, `${batches.length} batches`);
      assert.deepEqual(batches.flat(), expected, `${size} bytes`);
    }
  });

  it('are the same with chunks of random sizes', async () => {
    const expected = readAll(long.bytes);
    const random = seeded(54);
    for (let round = 0; round < 4; round++) {
      const chunks = inChunks(long.bytes, () => randomInt(random, 1, 2 ** randomInt(random, 8, 19)));
      assert.deepEqual((await batchesOf(chunks)).flat(), expected);
    }
  });

  it('keep only the start of an extremely long line', async () => {
    const first = '2023-10-24 10:32:31,666 [myid:9] - INFO  [main:QuorumPeer@1000] - ';
    async function* endless(): AsyncGenerator<Uint8Array> {
      yield await Promise.resolve(Buffer.from(first));
      for (let chunks = 0; chunks < 40; chunks++) yield Buffer.alloc(1 << 20, 'x');
      yield Buffer.from(`x\n${first}next\n`);
    }
    const records = (await batchesOf(endless())).flat();
    assert.deepEqual(
      records.map(({ line, byteOffset, message }) => [line, byteOffset, message.length <= MAX_LINE_BYTES]),
      [
        [0, 0, true],
        [1, first.length + (40 << 20) + 2, true],
      ],
    );
    assert.equal(records[1]?.message, 'next');
  });

  it('are empty for empty input', async () => {
    assert.deepEqual((await batchesOf(inChunks(new Uint8Array(), () => 1))).flat(), []);
    assert.deepEqual((await batchesOf(inChunks(Buffer.from('\n\n'), () => 1))).flat(), []);
  });

  it('can be cancelled between two chunks, which closes the stream', async () => {
    const stop = new AbortController();
    let yielded = 0;
    let closed = false;
    async function* endless(): AsyncGenerator<Uint8Array> {
      try {
        for (;;) {
          if (++yielded === 5) stop.abort(new Error('enough'));
          yield await Promise.resolve(short.bytes);
        }
      } finally {
        closed = true;
      }
    }
    const reading = async (): Promise<void> => {
      for await (const records of eachRecord(endless(), dialect, stop.signal)) assert.ok(records.length > 0);
    };
    await assert.rejects(reading(), /enough/);
    assert.deepEqual([yielded, closed], [5, true]);
  });

  it('propagate an error of the stream', async () => {
    async function* broken(): AsyncGenerator<Uint8Array> {
      yield await Promise.resolve(short.bytes);
      throw new Error('EPIPE');
    }
    await assert.rejects(batchesOf(broken()), /EPIPE/);
  });
});

describe('the chunks of a source', () => {
  it('contain all its bytes in order', async () => {
    const { bytes } = generateLog({ seed: 55, records: 100 });
    for (const most of [1_000, Infinity]) {
      const chunks: Uint8Array[] = [];
      for await (const chunk of chunksOf(sourceOf(bytes, most))) chunks.push(chunk);
      assert.deepEqual(Buffer.concat(chunks), Buffer.from(bytes));
    }
  });

  it('end early if the file shrinks', async () => {
    const chunks: number[] = [];
    for await (const chunk of chunksOf({ ...sourceOf(Buffer.from('abc')), size: 100 }))
      chunks.push(chunk.length);
    assert.deepEqual(chunks, [3]);
  });
});
