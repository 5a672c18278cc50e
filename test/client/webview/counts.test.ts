import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { countPerPixel, Pauses } from '../../../client/src/webview/counts.ts';
import {
  clampSpan,
  distributeOverRows,
  panSpan,
  withMargin,
  zoomSpan,
} from '../../../client/src/webview/span.ts';
import { TimeFormatter } from '../../../client/src/webview/times.ts';
import { packTimes, unpackTimes } from '../../../server/src/protocol/packedTimes.ts';
import { seeded } from '../../log/random.ts';

describe('event times on the canvas', () => {
  const next = seeded(7);

  it('are counted per pixel with the same result as a naive count, at every zoom', () => {
    const times = Float64Array.from({ length: 5_000 }, () => Math.floor(next() * 60_000)).sort();
    for (let round = 0; round < 50; round++) {
      const from = Math.floor(next() * 50_000);
      const width = 10 + Math.floor(next() * 300);
      const view = { from, to: from + width * (1 + Math.floor(next() * 40)) };
      const perPixel = (view.to - view.from) / width;
      const counts = new Float64Array(width);
      const max = countPerPixel(times, view, counts);
      const pixelOf = (at: number): number =>
        at === view.to ? width - 1 : Math.floor((at - from) / perPixel);
      const naive = counts.map((_, pixel) => times.filter((at) => pixelOf(at) === pixel).length);
      assert.deepEqual(counts, naive);
      assert.equal(max, Math.max(...naive));
    }
  });

  it('give the fraction of each pixel that was paused', () => {
    const pauses = new Pauses([
      { from: 10, to: 15 },
      { from: 30, to: 60 },
    ]);
    const fractions = new Float64Array(4);
    pauses.fillPausedFractions({ from: 0, to: 80 }, fractions);
    assert.deepEqual([...fractions], [0.25, 0.5, 1, 0]);
    assert.deepEqual(pauses.at(17, 3), { from: 10, to: 15 });
    assert.equal(pauses.at(20, 3), undefined);
  });

  it('survive encoding and decoding, rounded to milliseconds', () => {
    const from = Date.UTC(2026, 10, 23);
    const times = [from, from + 0.4, from + 3, from + 127, from + 300, from + 40_000_000];
    assert.deepEqual(
      [...unpackTimes(packTimes(times, from), from)],
      times.map((at) => Math.round(at)),
    );
  });
});

describe('the visible range', () => {
  const whole = { from: 0, to: 1_000 };

  it('keeps the instant under the pointer in place when zooming', () => {
    const zoomed = zoomSpan({ from: 200, to: 600 }, 0.5, 300, whole);
    assert.deepEqual(zoomed, { from: 250, to: 450 });
  });

  it('stacks problems in rows without overlaps', () => {
    const spans = [
      [0, 90],
      [10, 20],
      [15, 25],
      [30, 40],
    ].map(([from = 0, to = 0]) => ({ from, to }));
    assert.deepEqual(distributeOverRows(spans, 2), [[spans[0]], [spans[1], spans[3]]]);
  });

  it('stays within the logs', () => {
    assert.deepEqual(panSpan({ from: 100, to: 300 }, -2, whole), { from: 0, to: 200 });
    assert.deepEqual(zoomSpan({ from: 100, to: 300 }, 100, 200, whole), whole);
    assert.deepEqual(clampSpan({ from: 990, to: 1_200 }, whole), { from: 790, to: 1_000 });
    assert.deepEqual(withMargin({ from: 400, to: 500 }, 0.3, whole), { from: 370, to: 530 });
  });
});

describe('the axis', () => {
  it('has round local times, also across the end of daylight saving time', () => {
    const end = Date.UTC(2026, 9, 25, 1);
    const times = new TimeFormatter({
      name: 'Europe/Berlin',
      offsets: [
        { from: end - 86_400_000, minutes: 120 },
        { from: end, minutes: 60 },
      ],
    });
    assert.deepEqual(
      [times.time(end - 1), times.time(end), times.offset(end)],
      ['02:59:59.999', '02:00:00.000', '+01:00'],
    );
    const ticks = times.ticks({ from: end - 7_200_000, to: end - 3_600_000 }, 660);
    assert.deepEqual(ticks.map(({ label }) => label).slice(0, 3), ['01:00', '01:15', '01:30']);
    const across = times.ticks({ from: end - 7_200_000, to: end + 5_400_000 }, 660);
    assert.deepEqual(
      across.map(({ label, at }) => [label, (at - end) / 60_000]),
      [
        ['01:00', -120],
        ['01:30', -90],
        ['02:00', -60],
        ['02:30', -30],
        ['02:00', 0],
        ['02:30', 30],
        ['03:00', 60],
        ['03:30', 90],
      ],
    );
    const minutesFromEnd = (from: number, to: number): number[] =>
      times
        .ticks({ from: end + from * 60_000, to: end + to * 60_000 }, 440)
        .map(({ at }) => (at - end) / 60_000);
    assert.deepEqual(minutesFromEnd(-50, -10), [-45, -30, -15]);
    assert.deepEqual(minutesFromEnd(-20, 20), [-15, 0, 15]);
  });
});
