import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { extentOf } from '../../../client/src/webview/layout.ts';

describe('the extent of a moment in the timeline', () => {
  const viewport = { view: { from: 0, to: 1_000 }, width: 1_180 };
  const extentAt = (at: number): unknown => extentOf(viewport, { from: at, to: at });

  it('is two pixels wide, also at both edges', () =>
    assert.deepEqual([0, 500, 1_000].map(extentAt), [
      { x: 180, width: 2 },
      { x: 680, width: 2 },
      { x: 1_178, width: 2 },
    ]));

  it('is absent outside the view', () =>
    assert.deepEqual([-10, 1_001].map(extentAt), [undefined, undefined]));
});
