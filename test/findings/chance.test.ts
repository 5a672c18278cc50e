import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { chanceOfAtMost, chanceOfExcess } from '../../server/src/facts/recurring/chance.ts';
import {
  findPrecursors,
  type MessageTimes,
  planComparison,
} from '../../server/src/facts/recurring/precursors.ts';

const SPAN = { from: 0, to: 7_200_000 };

/** Creates a seeded generator of random numbers from 0 to 1. */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x9e37_79b9) | 0;
    const mixed = Math.imul(state ^ (state >>> 16), 0x21f0_aaad);
    const again = Math.imul(mixed ^ (mixed >>> 15), 0x735a_2d97);
    return ((again ^ (again >>> 15)) >>> 0) / 2 ** 32;
  };
}

/**
 * Returns the messages reported as regularly preceding 3 to 12 incidents at random times. There are 300
 * unrelated messages: random, periodic and in bursts. `planted` adds one that really precedes each incident.
 */
function precursorsFound(seed: number, planted = false): string[] {
  const random = randomFrom(seed);
  const randomTimes = (count: number): number[] => Array.from({ length: count }, () => random() * SPAN.to);
  const starts = randomTimes(3 + (seed % 10)).sort((a, b) => a - b);
  const messages = Array.from({ length: 300 }, (_, index) => {
    const count = Math.ceil(1_000 ** random());
    const phase = random();
    const kinds = [
      () => randomTimes(count),
      () => Array.from({ length: count }, (__, step) => ((step + phase) * SPAN.to) / count),
      () => randomTimes(Math.ceil(count / 20)).flatMap((at) => randomTimes(20).map((ms) => at + ms / 100)),
    ];
    return { name: `message ${index}`, times: kinds[index % kinds.length]?.() ?? [] };
  });
  if (planted)
    messages.push({ name: 'planted', times: [...starts.map((at) => at - 2_000), ...randomTimes(1)] });
  const comparison = planComparison(
    starts,
    starts.map((from) => ({ from, to: from + 10_000 })),
    SPAN,
  );
  const sampled = messages.map(({ name, times }) => ({
    name,
    times: times.sort((a, b) => a - b),
    covered: [SPAN],
    readMs: 60_000,
  }));
  return findPrecursors(sampled, comparison).map(({ message }) => message.name);
}

describe('the search for messages that precede incidents at random times', () => {
  const seeds = Array.from({ length: 100 }, (_, index) => index + 1);

  it('reports an unrelated message in at most 5 of 100 tries', (test) => {
    const wrong = seeds.filter((seed) => precursorsFound(seed).length > 0);
    test.diagnostic(`${wrong.length} of 100 tries name a message`);
    assert.ok(wrong.length <= 5, `seeds ${wrong.join()}`);
  });

  it('finds a real precursor in at least 90 of 100 tries', (test) => {
    const found = seeds.filter((seed) => precursorsFound(seed, true)[0] === 'planted');
    test.diagnostic(`${found.length} of 100 tries name the planted message`);
    assert.ok(found.length >= 90, String(found.length));
  });
});

describe('the probability functions', () => {
  it('agree with values calculated by hand', () => {
    assert.equal(chanceOfAtMost(1, 4, 0.5).toFixed(4), (5 / 16).toFixed(4));
    assert.equal(
      chanceOfExcess({ hits: 3, total: 4 }, { hits: 1, total: 4 }).toFixed(4),
      (17 / 70).toFixed(4),
    );
  });
});

describe('the search for what three incidents have in common', () => {
  it('does not test messages that come only during them', () => {
    const starts = [200_000, 260_000, 320_000];
    const span = { from: 0, to: 480_000 };
    const incidents = starts.map((from) => ({ from, to: from + 20_000 }));
    const message = (offsetMs: number): MessageTimes => ({
      times: starts.map((at) => at + offsetMs),
      covered: [span],
      readMs: 60_000,
    });
    const job = message(-2_000);
    const effects = Array.from({ length: 200 }, (_, index) => message(1_000 + 50 * index));
    const found = findPrecursors([...effects, job], planComparison(starts, incidents, span));
    assert.deepEqual(
      found.map((precursor) => precursor.message),
      [job],
    );
  });
});
