import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { printedForms } from '../../server/src/cluster/ids.ts';
import {
  CELL_BYTES,
  findCellsWith,
  filtersOf,
  joinFilters,
  isIndexedId,
} from '../../server/src/reading/indexing/idFilters.ts';
import { scanUnit } from '../../server/src/reading/indexing/scan.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { dialect, sourceOf } from './generatedLog.ts';
import { idsIn, plainFilters } from './plainIds.ts';

const bytesOf = (text: string): Uint8Array => Buffer.from(text, 'latin1');

async function scan(text: string, from = 0, to = text.length, maxRead?: number): Promise<Uint8Array> {
  const unit = { from, to, line: 0, startsBlock: from === 0, lines: false, ids: true };
  return (await scanUnit(sourceOf(bytesOf(text), maxRead), undefined, unit)).filters;
}

/** Generates text with ids in all forms and near misses. Some cross the ends of cells and reads. */
function trickyText(seed: number, size: number): string {
  const random = seeded(seed);
  const parts: string[] = [];
  const hex = (length: number): string =>
    Array.from({ length }, () => oneOf(random, '0123456789abcdef'.split(''))).join('');
  const digits = (length: number): string => Array.from({ length }, () => randomInt(random, 0, 9)).join('');
  const base64 = (length: number): string =>
    Array.from({ length }, () => oneOf(random, 'ABCxyz0189+/abcdef'.split(''))).join('');
  for (let length = 0; length < size;) {
    const part = oneOf<() => string>(random, [
      () => `0x${hex(randomInt(random, 1, 20))}`,
      () => `0X${hex(randomInt(random, 8, 17)).toUpperCase()}`,
      () => `0x0x${hex(15)}`,
      () => hex(randomInt(random, 7, 18)),
      () => hex(12) + hex(4).toUpperCase(),
      () => digits(randomInt(random, 8, 22)),
      () => `-${digits(randomInt(random, 12, 21))}`,
      () => `0x-${digits(19)}`,
      () => `${digits(16)}abc`,
      () => `data: ${base64(randomInt(random, 0, 90))}==`,
      () => `data:${base64(randomInt(random, 10, 40))}`,
      () => `metadata: ${base64(48)}`,
      () => '-'.repeat(randomInt(random, 1, 70)),
      () => 'Expiring session, timeout of 4000ms exceeded',
      () => '\n2023-10-24 10:32:31,666 [myid:8] - INFO  [x:Y@1] - ',
    ])();
    parts.push(part, oneOf(random, [' ', ' ', ',', '', '\n']));
    length += part.length + 1;
  }
  return parts.join('').slice(0, size);
}

// A file has one Bloom filter for each cell, a range of CELL_BYTES, which shows the ids that may occur in it.
describe('id filters', () => {
  it('from the WebAssembly scanner equal those of a naive implementation, however small the reads', async () => {
    for (const [seed, size, maxRead] of [
      [1, 900_000, undefined],
      [2, 2 * CELL_BYTES, 70_001],
      [3, CELL_BYTES + 1, undefined],
      [4, 63, undefined],
      [5, 0, undefined],
    ] as const) {
      const text = trickyText(seed, size);
      assert.deepEqual(Buffer.from(await scan(text, 0, size, maxRead)), plainFilters(text), `${size} bytes`);
    }
  });

  it('are the same however the file is split into ranges', async () => {
    const payload = `data: ${'CQK8fRWReIEAAAu4'.repeat(1_100)} `;
    const text = [6, 7, 8, 9]
      .map((seed) => trickyText(seed, CELL_BYTES - 300) + payload)
      .join('')
      .slice(0, 4 * CELL_BYTES - 70);
    const all = Buffer.from(await scan(text));
    assert.deepEqual(all, plainFilters(text));
    for (const cells of [1, 2, 3]) {
      const parts: Uint8Array[] = [];
      for (let from = 0; from < text.length; from += cells * CELL_BYTES)
        parts.push(await scan(text, from, Math.min(text.length, from + cells * CELL_BYTES)));
      assert.deepEqual(Buffer.concat(parts), all, `${cells} at once`);
      const grown = joinFilters(filtersOf([all]), cells, filtersOf([await scan(text, cells * CELL_BYTES)]));
      assert.deepEqual(grown, filtersOf([all]));
    }
  });

  it('are the same whether or not the time index is built in the same scan', async () => {
    const text = trickyText(11, 700_000);
    const unit = { from: 0, to: text.length, line: 0, startsBlock: true, lines: true, ids: true };
    const { filters } = await scanUnit(sourceOf(bytesOf(text)), dialect.headerShape, unit);
    assert.deepEqual(filters, await scan(text));
  });

  it('have no false negatives and few false positives', async () => {
    const text = trickyText(12, 6 * CELL_BYTES);
    const filters = filtersOf([await scan(text)]);
    const occurrences = idsIn(text);
    assert.ok(occurrences.length > 10_000);
    for (const { id, at } of occurrences)
      assert.ok(findCellsWith(filters, id).includes(Math.floor(at / CELL_BYTES)));
    const quiet = filtersOf([await scan('Expiring session 0x2001776d0d90000 '.padEnd(5 * CELL_BYTES))]);
    assert.deepEqual(findCellsWith(quiet, 0x2001776d0d90000n), [0]);
    assert.ok(quiet.bits.length < 5 * 20);
  });

  it('match every id if a flood of ids saturates a cell', async () => {
    const random = seeded(13);
    const storm = Array.from(
      { length: (2 * CELL_BYTES) / 20 },
      () => `0x${randomInt(random, 2 ** 40, 2 ** 52).toString(16)} `,
    ).join('');
    const filters = filtersOf([await scan(storm.padEnd(3 * CELL_BYTES))]);
    assert.equal(filters.starts[1], 0);
    assert.ok(findCellsWith(filters, 0x123456789abcdefn).includes(0));
  });
});

describe('the ids that can be looked up', () => {
  const isIndexed = (id: bigint): boolean => isIndexedId(id, printedForms(id));
  it('are those that are indexed in all their printed forms', () => {
    assert.ok(isIndexed(0x2001776d0d90000n));
    assert.ok(isIndexed(0xff01776d0d90000fn));
    assert.ok(isIndexedId(0x1110000000an, ['1110000000a']));
    assert.equal(isIndexedId(0x11100000003n, ['11100000003']), false);
    assert.equal(isIndexed(5n), false);
    assert.equal(isIndexed(2n ** 33n), false);
  });
});
