import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { ServerTrace } from '../../server/src/workspace/clocks/skew/bounds.ts';
import { closureOf, minSlack } from '../../server/src/workspace/clocks/skew/closure.ts';
import { type Skews, skewsFrom } from '../../server/src/workspace/clocks/skew/skews.ts';
import { isClockWrong, messageText, skewText } from '../../server/src/workspace/clocks/skew/skewTexts.ts';
import { seeded, randomInt } from '../log/random.ts';

/** How far a server's clock is ahead, as a function of the real time. */
type ClockOffset = (at: number) => number;

/**
 * Messages between servers at random times, with timestamps from their own clocks. Each arrives 1 to 400 ms
 * after it was sent.
 */
function messages(
  seed: number,
  clocks: readonly ClockOffset[],
  count: number,
  spanMs: number,
): ServerTrace[] {
  const random = seeded(seed);
  return Array.from({ length: count }, (_, index) => {
    const from = randomInt(random, 0, clocks.length - 1);
    const to = (from + randomInt(random, 1, clocks.length - 1)) % clocks.length;
    const sent = randomInt(random, 0, spanMs);
    const received = sent + 1 + randomInt(random, 0, 400);
    const end = (side: ServerTrace['side'], node: number, at: number): ServerTrace => ({
      node,
      side,
      kind: 'vote',
      key: `vote ${index}`,
      at: at + (clocks[node]?.(at) ?? 0),
      location: { uri: `file:///${node}`, line: index, byteOffset: index },
    });
    return [end('cause', from, sent), end('effect', to, received)];
  }).flat();
}

/** Returns a server's skew against the first server. `index` selects a period between its clock steps. */
function skewOf(skews: Skews, node: number, index = 0): { from: number; to: number } {
  const { eras } = skews;
  const reference = eras.findIndex((era) => era.node === 0);
  return skews.ahead(
    eras.findIndex((era) => era.node === node && era.index === index),
    reference,
  );
}

const assertContains = ({ from, to }: { from: number; to: number }, truth: number, width: number): void => {
  assert.ok(from <= truth && truth <= to, `${truth} in ${from} to ${to}`);
  assert.ok(to - from <= width, `${from} to ${to}`);
};

describe('the measured skews', () => {
  it('contain the true offset for any clocks, and narrow with more messages', () => {
    const random = seeded(3);
    for (let round = 0; round < 40; round++) {
      const truth = [0, ...Array.from({ length: 4 }, () => randomInt(random, -3_600_000, 3_600_000))];
      const skews = skewsFrom(
        5,
        messages(
          round,
          truth.map((ms) => () => ms),
          600,
          3_600_000,
        ),
      );
      assert.deepEqual([skews.moves, skews.outliers, skews.slack], [[], [], 0]);
      for (const [node, ms] of truth.entries()) if (node > 0) assertContains(skewOf(skews, node), ms, 150);
      const evidence = skews.evidence(1, 0);
      assert.ok(evidence.length >= 2);
    }
  });

  it('are unbounded without messages', () => {
    const silent = skewsFrom(3, messages(1, [() => 0, () => 5_000], 50, 60_000));
    assert.deepEqual(skewOf(silent, 2), { from: -Infinity, to: Infinity });
    assertContains(skewOf(silent, 1), 5_000, 300);
  });

  it('are split at a clock step, with the times between which it happened', () => {
    const step: ClockOffset = (at) => (at < 1_800_000 ? 200 : -2_800);
    const skews = skewsFrom(4, messages(5, [() => 0, step, () => 50, () => -900], 800, 3_600_000));
    assert.equal(skews.moves.length, 1);
    const [move] = skews.moves;
    assert.equal(move?.node, 1);
    assert.ok(move.after <= 1_800_200 && move.before >= 1_797_200, `${move.after} ${move.before}`);
    assert.ok(move.before - move.after < 60_000);
    assert.ok(move.atLeast < -2_000 && move.atLeast >= -3_800, `${move.atLeast}`);
    assertContains(skewOf(skews, 1, 0), 200, 150);
    assertContains(skewOf(skews, 1, 1), -2_800, 150);
    assertContains(skewOf(skews, 3), -900, 150);
  });

  it('ignore a message that contradicts all others', () => {
    const consistent = messages(9, [() => 0, () => 3_200, () => -400], 300, 3_600_000);
    const [cause, effect] = messages(10, [() => 0, () => 0], 1, 1_000);
    const wrong = [
      { ...cause!, key: 'wrong', node: 0, at: 1_800_000 },
      { ...effect!, key: 'wrong', node: 1, at: 1_740_000 },
    ];
    const skews = skewsFrom(3, [...consistent, ...wrong]);
    assert.deepEqual(skews.moves, []);
    assert.deepEqual(
      skews.outliers.map((outlier) => outlier.cause.key),
      ['wrong'],
    );
    assertContains(skewOf(skews, 1), 3_200, 150);
  });

  it('are widened to allow for clock drift', () => {
    const drift: ClockOffset = (at) => (at / 3_600_000) * 60;
    const skews = skewsFrom(3, messages(11, [() => 0, drift, () => 0], 4_000, 3_600_000));
    assert.deepEqual(skews.moves, []);
    assert.ok(skews.slack > 20 && skews.slack <= 64, `${skews.slack}`);
    for (const truth of [10, 30, 50]) assertContains(skewOf(skews, 1), truth, 80);
  });

  it('ignore a message with two possible senders', () => {
    const [cause, effect] = messages(2, [() => 0, () => 0], 1, 1_000);
    const twice = { ...cause!, at: cause!.at + 60_000 };
    assert.deepEqual(skewOf(skewsFrom(2, [cause!, twice, effect!]), 1), { from: -Infinity, to: Infinity });
  });
});

describe('bounds on differences', () => {
  const edges = [
    { from: 0, to: 1, atMost: 5 },
    { from: 1, to: 2, atMost: 7 },
    { from: 0, to: 2, atMost: 20 },
  ];

  it('are derived from each other, and keep the bounds that they came from', () => {
    const closure = closureOf(3, edges)!;
    assert.equal(closure.atMost(0, 2), 12);
    assert.deepEqual(closure.chain(0, 2), edges.slice(0, 2));
    assert.equal(closure.atMost(2, 0), Infinity);
    assert.deepEqual(closure.chain(2, 0), []);
  });

  it('have no solution if they contradict each other, and the smallest slack that resolves that is found', () => {
    const contradictory = [...edges, { from: 2, to: 0, atMost: -30 }];
    assert.equal(closureOf(3, contradictory), undefined);
    assert.equal(minSlack(3, edges), 0);
    assert.equal(minSlack(3, contradictory), 6);
  });
});

describe('the description of a skew', () => {
  it('gives the amount, the direction and the precision', () => {
    assert.equal(skewText({ from: 3_195, to: 3_205 }, 'node9'), '3.2 s ahead of node9 ± 5 ms');
    assert.equal(skewText({ from: -47_600, to: -47_400 }), '47.5 s behind ± 0.1 s');
    assert.equal(skewText({ from: -4, to: 9 }, 'node9'), 'in sync within 9 ms');
    assert.equal(skewText({ from: 2_000 }, 'node9'), 'at least 2 s ahead of node9');
    assert.equal(skewText({ to: 2_000 }), 'at most 2 s ahead');
    assert.equal(skewText({ to: -2_000 }, 'node9'), 'at least 2 s behind node9');
    assert.equal(skewText({}), 'unknown');
    assert.equal(messageText({ vote: 41, session: 1 }), '41 votes and 1 moved session');
  });

  it('calls a clock wrong only if that is proven and large enough to matter', () => {
    const wrongClocks = [
      { from: 3_195, to: 3_205 },
      { from: -300, to: -101 },
      { from: 200 },
      { from: 50, to: 300 },
    ];
    const acceptableClocks = [{ from: -4, to: 300 }, { from: 20, to: 60 }, { to: 300 }, {}];
    assert.deepEqual([...wrongClocks, ...acceptableClocks].map(isClockWrong), [
      true,
      true,
      true,
      true,
      false,
      false,
      false,
      false,
    ]);
  });
});
