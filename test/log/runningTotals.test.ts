import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { runningMaxima, takeWithin } from '../../server/src/log/runningTotals.ts';

describe('takeWithin', () => {
  const take = (sizes: number[], maxTotal: number): number[] => takeWithin(sizes, maxTotal, (size) => size);

  it('takes an item that reaches the limit exactly', () => assert.deepEqual(take([2, 3, 1], 5), [2, 3]));

  it('takes nothing after the first item that does not fit', () => assert.deepEqual(take([2, 9, 1], 5), [2]));
});

describe('runningMaxima', () => {
  it('never falls', () => assert.deepEqual(runningMaxima([-2, 5, 3, 7]), [-2, 5, 5, 7]));
});
