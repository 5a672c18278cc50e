import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { CHUNK_BYTES } from '../../server/src/reading/kernel/kernel.ts';
import { visitLinesWith } from '../../server/src/reading/search/linesWith.ts';
import { oneOf, seeded, randomInt } from '../log/random.ts';
import { sourceOf } from './generatedLog.ts';

interface Seen {
  readonly text: string;
  readonly line: number;
  readonly offset: number;
}

async function seenIn(text: string, needles: readonly string[], maxRead?: number): Promise<Seen[]> {
  const seen: Seen[] = [];
  const texts = needles.map((needle) => ({ needle: Buffer.from(needle) }));
  await visitLinesWith(sourceOf(Buffer.from(text), maxRead), texts, ({ bytes, start, end, line, offset }) => {
    seen.push({ text: Buffer.from(bytes.subarray(start, end)).toString(), line, offset });
  });
  return seen;
}

/** A naive reference implementation. */
function findNaively(text: string, needles: readonly string[]): Seen[] {
  let offset = 0;
  return text.split('\n').flatMap((content, line) => {
    const at = offset;
    offset += Buffer.byteLength(content) + 1;
    const isWanted = needles.some((needle) => content.includes(needle));
    return isWanted ? [{ text: content.replace(/\r$/, ''), line, offset: at }] : [];
  });
}

const ID = '0x2001776d0d90000';

describe('lines that contain one of several texts', () => {
  it('are each visited once, wherever the chunks end', async () => {
    const random = seeded(11);
    for (let round = 0; round < 4; round++) {
      const lines = Array.from({ length: 40_000 }, () => {
        const filler = 'é'.repeat(randomInt(random, 0, 30));
        return oneOf(random, [
          '',
          filler,
          `${filler}${ID}`,
          `${ID} and ${ID}\r`,
          `session ${filler}`,
          `${filler}\r`,
        ]);
      });
      const text = lines.join('\n') + oneOf(random, ['', '\n']);
      assert.ok(Buffer.byteLength(text) > CHUNK_BYTES);
      const needles = ['0x', 'session'];
      assert.deepEqual(
        await seenIn(text, needles, randomInt(random, 1_000, CHUNK_BYTES)),
        findNaively(text, needles),
      );
    }
  });

  it('are skipped if the filter rejects the match', async () => {
    const seen: number[] = [];
    const texts = [
      { needle: Buffer.from('0x'), isWanted: (bytes: Uint8Array, at: number) => bytes[at + 2] === 0x32 },
    ];
    await visitLinesWith(
      sourceOf(Buffer.from(`0x1\n0x2\n0x1 0x2\n`)),
      texts,
      ({ line }) => void seen.push(line),
    );
    assert.deepEqual(seen, [1, 2]);
  });

  it('may be longer than a chunk', async () => {
    const long = 'x'.repeat(CHUNK_BYTES + 5_000);
    const seen = await seenIn(`${ID}\n${long}\n${ID}\n`, [ID]);
    assert.deepEqual(
      seen.map(({ line, offset }) => [line, offset]),
      [
        [0, 0],
        [2, ID.length + long.length + 2],
      ],
    );
  });

  it('are no longer searched after cancellation', async () => {
    const abort = new AbortController();
    const visit = (): void => abort.abort(new Error('enough'));
    const source = sourceOf(Buffer.from(`${ID}\n`.repeat(200_000)));
    await assert.rejects(
      visitLinesWith(source, [{ needle: Buffer.from(ID) }], visit, { signal: abort.signal }),
      /enough/,
    );
  });
});
