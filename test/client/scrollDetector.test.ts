import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { ScrollDetector } from '../../client/src/views/lineUp/scrollDetector.ts';

function openedAt(first: number): ScrollDetector {
  const detector = new ScrollDetector();
  assert.equal(detector.viewChanged({ first, last: first + 40 }, 0), false);
  return detector;
}

describe('a change of the visible lines', () => {
  it('is scrolling if both edges move the same way', () => {
    const detector = openedAt(100);
    assert.equal(detector.viewChanged({ first: 103, last: 143 }, 5_000), true);
    assert.equal(detector.viewChanged({ first: 0, last: 40 }, 5_100), true);
  });

  it('is no scrolling if the editor was resized', () => {
    const detector = openedAt(100);
    assert.equal(detector.viewChanged({ first: 100, last: 120 }, 5_000), false);
    assert.equal(detector.viewChanged({ first: 101, last: 119 }, 6_000), false);
  });

  it('is no scrolling just after a cursor move', () => {
    const detector = openedAt(100);
    detector.cursorMoved(5_000);
    assert.equal(detector.viewChanged({ first: 140, last: 180 }, 5_050), false);
  });

  it('is no scrolling if it shows a revealed line late, also one that cannot be centred', () => {
    const detector = openedAt(100);
    detector.revealed(2, 1_000);
    detector.revealed(500, 1_500);
    assert.equal(detector.viewChanged({ first: 0, last: 40 }, 4_000), false);
    assert.equal(detector.viewChanged({ first: 480, last: 520 }, 5_000), false);
    assert.equal(detector.viewChanged({ first: 483, last: 523 }, 6_000), true);
  });
});
