import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { TimeFormatter } from '../../../client/src/webview/times.ts';

/**
 * Returns the ticks of a span as `label = hours since its start`. At the instant `changes`, the UTC offset
 * changes from `minutes[0]` to `minutes[1]`.
 */
function ticks(from: string, hours: number, changes: string, minutes: readonly [number, number]): string[] {
  const begin = Date.parse(from);
  const offsets = [
    { from: begin, minutes: minutes[0] },
    { from: Date.parse(changes), minutes: minutes[1] },
  ];
  const times = new TimeFormatter({ name: 'Europe/Berlin', offsets });
  return times
    .ticks({ from: begin, to: begin + hours * 3_600_000 }, 1_000)
    .map(({ at, label }) => `${label} = ${(at - begin) / 3_600_000}`);
}

describe('the time axis', () => {
  it('shows the date at the end of a span only if it differs from the start date', () => {
    const times = new TimeFormatter({ name: 'UTC', offsets: [{ from: 0, minutes: 0 }] });
    assert.equal(times.end({ from: 0, to: 3_600_000 }), '01:00:00.000');
    assert.equal(times.end({ from: 0, to: 90_000_000 }), '1970-01-02 01:00:00.000');
  });

  it('leaves room for each label, whatever the span', () => {
    const times = new TimeFormatter({ name: 'UTC', offsets: [{ from: 0, minutes: 0 }] });
    for (let to = 100; to < 1e9; to *= 1.1) {
      const { length } = times.ticks({ from: 0, to }, 1_240);
      assert.ok(length >= 3 && length <= 17, `${length} ticks in ${to} ms`);
    }
  });

  it('has at least two labels when it is narrow', () => {
    const times = new TimeFormatter({ name: 'UTC', offsets: [{ from: 0, minutes: 0 }] });
    for (let length = 100; length < 1e9; length *= 1.1)
      assert.ok(times.ticks({ from: 1_234, to: 1_234 + length }, 240).length >= 2, `${length} ms`);
  });

  it('has an extra hour on the day that daylight saving time ends', () => {
    assert.deepEqual(ticks('2023-10-29T00:00:00+02:00', 8, '2023-10-29T01:00:00Z', [120, 60]), [
      '2023-10-29 = 0',
      '01:00 = 1',
      '02:00 = 2',
      '02:00 = 3',
      '03:00 = 4',
      '04:00 = 5',
      '05:00 = 6',
      '06:00 = 7',
      '07:00 = 8',
    ]);
  });

  it('skips the missing hour on the day that daylight saving time begins', () => {
    assert.deepEqual(ticks('2023-03-26T00:00:00+01:00', 7, '2023-03-26T01:00:00Z', [60, 120]), [
      '2023-03-26 = 0',
      '01:00 = 1',
      '03:00 = 2',
      '04:00 = 3',
      '05:00 = 4',
      '06:00 = 5',
      '07:00 = 6',
      '08:00 = 7',
    ]);
  });
});
