import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { AHEAD_BYTES, CHUNK_BYTES } from '../../server/src/reading/kernel/kernel.ts';
import { findText, type FoundLine } from '../../server/src/reading/search/findText.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { sourceOf } from './generatedLog.ts';

async function find(text: string, needles: readonly string[], most?: number): Promise<FoundLine[]> {
  const found: FoundLine[] = [];
  const bytes = needles.map((needle) => Buffer.from(needle));
  await findText(sourceOf(Buffer.from(text), most), bytes, (some) =>
    some.forEach((match) => found.push(match)),
  );
  return found;
}

/** A naive reference implementation. */
function findNaively(text: string, needles: readonly string[]): FoundLine[] {
  const found: FoundLine[] = [];
  let offset = 0;
  text.split('\n').forEach((content, line) => {
    const places = new Set<number>();
    for (const wanted of needles) {
      for (let at = content.indexOf(wanted); at >= 0; at = content.indexOf(wanted, at + 1))
        places.add(offset + at);
    }
    const inOrder = [...places].sort((a, b) => a - b);
    const named = inOrder.map((at) => needles.findIndex((needle) => content.startsWith(needle, at - offset)));
    if (inOrder.length > 0)
      found.push({ line, offset, matchOffsets: inOrder, needles: named, bytes: Buffer.from(content) });
    offset += content.length + 1;
  });
  return found;
}

/** Asserts that the results are equal, and that any bytes they include are those of the line. */
function assertSame(found: readonly FoundLine[], wanted: readonly FoundLine[]): void {
  const places = (some: readonly FoundLine[]) => some.map((match) => ({ ...match, bytes: undefined }));
  assert.deepEqual(places(found), places(wanted));
  found.forEach(({ bytes }, at) => {
    if (bytes) assert.ok(Buffer.from(bytes).equals(wanted[at]?.bytes ?? Buffer.from('?')));
  });
}

const ID = '0x2001776d0d90000';

describe('finding a text in a file of any size', () => {
  it('reports each match with its line, wherever the chunks end', async () => {
    const random = seeded(5);
    for (let round = 0; round < 6; round++) {
      const lines = Array.from({ length: 60_000 }, () => {
        const filler = 'x'.repeat(randomInt(random, 0, 60));
        return oneOf(random, [
          '',
          filler,
          filler,
          `${filler}${ID}`,
          `${ID}${filler}${ID}`,
          `${filler}2001776d0d9000`,
        ]);
      });
      const text = lines.join('\n');
      assert.ok(text.length > 1.5 * CHUNK_BYTES);
      const needles = [ID, '144221', '2001776d0d90000'];
      assertSame(await find(text, needles, round % 2 ? 300_007 : undefined), findNaively(text, needles));
    }
  });

  it('handles any number of search strings, even overlapping ones', async () => {
    const random = seeded(6);
    const word = (letters: string, min: number, most: number): string =>
      Array.from({ length: randomInt(random, min, most) }, () => oneOf(random, letters.split(''))).join('');
    for (let round = 0; round < 40; round++) {
      const letters = oneOf(random, ['ab', 'ab0-', 'abcdefghij0123456789']);
      const min = oneOf(random, [1, 2, 5, 8]);
      const needles = [
        ...new Set(Array.from({ length: randomInt(random, 1, 20) }, () => word(letters, min, 20))),
      ];
      const lines = Array.from({ length: 400 }, () =>
        oneOf(random, [word(letters, 0, 80), word('xyz', 0, 80) + oneOf(random, needles), '']),
      );
      const text = lines.join('\n');
      assertSame(await find(text, needles), findNaively(text, needles));
    }
  });

  it('finds a match across the end of a chunk, and at the end of the file', async () => {
    const others = Array.from({ length: 9 }, (_, at) => `${at} other`);
    for (let shift = -20; shift <= 20; shift += 4) {
      for (const end of [CHUNK_BYTES, CHUNK_BYTES - AHEAD_BYTES]) {
        const text = `${'x'.repeat(end + shift)}${ID}`;
        for (const needles of [[ID], [...others, ID]])
          assertSame(await find(text, needles), findNaively(text, needles));
      }
    }
  });

  it('gives the same results range by range, however the ranges align with chunks', async () => {
    const text = `some ${ID} text\n`.repeat(100_000);
    const source = sourceOf(Buffer.from(text));
    for (const step of [CHUNK_BYTES, CHUNK_BYTES + 5_000, 2 * CHUNK_BYTES - AHEAD_BYTES - 9]) {
      let [line, places] = [0, 0];
      for (let from = 0; from < source.size; from += step) {
        const range = { from, to: Math.min(source.size, from + step) };
        const count = (some: readonly FoundLine[]): void =>
          some.forEach((match) => {
            assert.equal(match.offset, (line + match.line) * (text.length / 100_000));
            places += match.matchOffsets.length;
          });
        line += (await findText(source, [Buffer.from(ID)], count, {}, range)).lineEnds;
      }
      assert.deepEqual([line, places], [100_000, 100_000]);
    }
  });

  it('finds all of a very large number of matches', async () => {
    const text = 'aaaa'.repeat(CHUNK_BYTES / 3);
    const found = await find(text, ['aaaa']);
    assert.equal(
      found.reduce((sum, { matchOffsets }) => sum + matchOffsets.length, 0),
      text.length - 3,
    );
    assert.ok(found.every(({ line, offset }) => line === 0 && offset === 0));
  });

  it('finds nothing in an empty file, and stops when cancelled', async () => {
    assert.deepEqual(await find('', [ID]), []);
    const control = { signal: AbortSignal.abort(new Error('enough')) };
    await assert.rejects(
      findText(sourceOf(Buffer.from(ID)), [Buffer.from(ID)], () => undefined, control),
      /enough/,
    );
  });
});
