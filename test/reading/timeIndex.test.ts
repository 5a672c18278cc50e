import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { HeaderFinder } from '../../server/src/log/format.ts';
import { NO_STAMP, stamp, UNDATED } from '../../server/src/log/instant.ts';
import { BLOCK_BYTES, buildTimeIndex, type TimeIndex } from '../../server/src/reading/indexing/timeIndex.ts';
import { dialect, generateLog, sourceOf } from './generatedLog.ts';

const timeIndexOf = (bytes: Uint8Array, maxRead?: number): Promise<TimeIndex> =>
  buildTimeIndex(sourceOf(bytes, maxRead), dialect.headerFinder());

describe('the time index', () => {
  it('starts a block at the first header after each multiple of the block size, and records its timestamp range', async () => {
    const { bytes, records, lineCount } = generateLog({
      seed: 21,
      records: 4_000,
      disorder: 3_000,
      orphans: 5,
    });
    const timeIndex = await timeIndexOf(bytes);
    assert.ok(timeIndex.count >= 6);
    assert.equal(timeIndex.offsets.length, timeIndex.count + 1);
    assert.deepEqual([timeIndex.offsets[0], timeIndex.lines[0]], [0, 0]);
    assert.deepEqual([timeIndex.offsets.at(-1), timeIndex.lines.at(-1)], [bytes.length, lineCount]);
    for (let block = 0; block < timeIndex.count; block++) {
      const [from, to] = [timeIndex.offsets[block]!, timeIndex.offsets[block + 1]!];
      const within = records.filter(({ byteOffset }) => byteOffset >= from && byteOffset < to);
      if (block > 0) {
        assert.deepEqual([within[0]?.byteOffset, within[0]?.line], [from, timeIndex.lines[block]]);
      }
      const stamps = within.map((record) => record.stamp);
      assert.deepEqual(
        [timeIndex.min[block], timeIndex.max[block]],
        [Math.min(...stamps), Math.max(...stamps)],
      );
      const cell = (byte: number): number => Math.floor(byte / BLOCK_BYTES);
      const last = within.at(-1)!.byteOffset;
      assert.equal(cell(last), cell(from), `block ${block}: bytes ${from} to ${last}`);
      if (block + 1 < timeIndex.count) assert.ok(cell(to) > cell(from), `blocks ${block} and the next`);
    }
    const stamps = records.map((record) => record.stamp);
    assert.deepEqual(timeIndex.range, { min: Math.min(...stamps), max: Math.max(...stamps) });
  });

  it('does not depend on the chunk size', async () => {
    const { bytes } = generateLog({
      seed: 22,
      records: 1_500,
      disorder: 500,
      lineEnd: '\r\n',
      lastLineEnd: false,
    });
    const whole = await timeIndexOf(bytes);
    for (const maxRead of [61, 4_096, 65_536, 100_000])
      assert.deepEqual(await timeIndexOf(bytes, maxRead), whole);
  });

  it('of an empty file has one block and no range', async () => {
    const timeIndex = await timeIndexOf(new Uint8Array());
    assert.deepEqual(
      [timeIndex.count, [...timeIndex.offsets], [...timeIndex.lines], timeIndex.range],
      [1, [0, 0], [0, 0], undefined],
    );
  });

  it('of a text without headers has one block, however long it is', async () => {
    const bytes = Buffer.from('\tat a.B.c(D.java:1)\n'.repeat(20_000));
    const timeIndex = await timeIndexOf(bytes);
    assert.deepEqual([timeIndex.count, timeIndex.lines[1], timeIndex.range], [1, 20_000, undefined]);
  });

  it('may start a block at an undated record, which does not affect the timestamp range', async () => {
    const finder: HeaderFinder = {
      stampAt: (bytes, start) =>
        bytes[start] === 0x75 ? UNDATED : bytes[start] === 0x31 ? stamp(1) : NO_STAMP,
    };
    const bytes = Buffer.from(`1 first\n${'u undated\n'.repeat(5_000)}`);
    const timeIndex = await buildTimeIndex(sourceOf(bytes), finder);
    assert.equal(timeIndex.count, 2);
    assert.deepEqual(
      [[...timeIndex.min], [...timeIndex.max]],
      [
        [1, Infinity],
        [1, -Infinity],
      ],
    );
    assert.deepEqual(timeIndex.range, { min: 1, max: 1 });
  });

  it('stops being built when cancelled', async () => {
    const { bytes } = generateLog({ seed: 23, records: 500 });
    const stop = new AbortController();
    const source = sourceOf(bytes, 1_000);
    const building = buildTimeIndex(source, dialect.headerFinder(), {
      signal: stop.signal,
      progress: (read) => {
        if (read >= 3_000) stop.abort(new Error('closed'));
      },
    });
    await assert.rejects(building, /closed/);
    assert.equal(source.reads(), 3);
  });
});
