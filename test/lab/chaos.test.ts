import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gapsIn } from '../../scripts/lab/chaos/truth.mjs';

describe('the write gaps that the chaos mode records as ground truth', () => {
  it('are the pauses of a second or more between writes', () =>
    assert.deepEqual(gapsIn([200, 400, 3400, 4300], 0, 4500), [{ from: 400, to: 3400, isOpen: false }]));

  it('include one that lasts until the logs are collected', () =>
    assert.deepEqual(gapsIn([200, 9000], 0, 5000), [{ from: 200, to: 5000, isOpen: true }]));

  it('cover the whole run if nothing was written', () =>
    assert.deepEqual(gapsIn([], 0, 5000), [{ from: 0, to: 5000, isOpen: true }]));
});
