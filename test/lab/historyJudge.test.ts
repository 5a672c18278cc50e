import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { judgeHistory } from '../../scripts/lab/chaos/judge/history.mjs';

const END = 120_000;
const GAP = { from: 30_000, to: 50_000 };

/** Server 1 is down from second 30 to 50, and no writes are possible. */
const TRUTH = {
  start: 0,
  end: END,
  faults: [],
  steps: [],
  gaps: { zk1: [GAP], any: [GAP] },
  modeChanges: {
    zk1: [
      { at: 0, mode: 'leader' },
      { at: GAP.from, mode: 'out' },
      { at: GAP.to, mode: 'leader' },
    ],
  },
};

function falseClaims(down: typeof GAP, noWrites: typeof GAP): string[] {
  const roles = [
    { from: 0, to: down.from, role: 'leading', serving: true },
    { ...down, role: 'down', serving: false },
    { from: down.to, to: END, role: 'leading', serving: true },
  ];
  return judgeHistory({ servers: [{ node: 'zk1', roles }], noWrites: [noWrites] }, TRUTH)
    .filter(({ verdict }) => verdict === 'false')
    .map(({ text }) => text.replace(/,.*/, ''));
}

describe('the judge of the history', () => {
  it('accepts one that is a few seconds off', () =>
    assert.deepEqual(falseClaims({ from: 33_000, to: 52_000 }, { from: 28_000, to: 48_000 }), []));

  it('fails a rejoin that is too early', () =>
    assert.deepEqual(falseClaims({ ...GAP, to: 40_000 }, GAP), ['zk1 served']));

  it('fails an outage that is too long', () =>
    assert.deepEqual(falseClaims({ ...GAP, to: 60_000 }, GAP), ['zk1 was out']));

  it('fails a stop of writes that is too long', () =>
    assert.deepEqual(falseClaims(GAP, { ...GAP, from: 20_000 }), ['writes stopped']));

  it('fails writes that resume too early', () => {
    const short = { ...GAP, to: 40_000 };
    assert.deepEqual(falseClaims(short, short), ['zk1 served', 'writes were possible', 'there was a leader']);
  });

  it('fails a missing election, even if that is shorter than a timeout', () => {
    const late = { ...GAP, from: GAP.from + 5_000 };
    assert.deepEqual(falseClaims(late, late), ['there was a leader']);
  });
});
