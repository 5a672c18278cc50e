import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { parseGcDate } from '../../server/src/formats/gc/stamps.ts';
import { isoDateAt } from '../../server/src/formats/isoDate.ts';

function read(text: string): string | undefined {
  const ms = isoDateAt(new TextEncoder().encode(text), 0, text.length);
  return Number.isNaN(ms) ? undefined : new Date(ms).toISOString().slice(0, 19);
}

describe('an ISO date', () => {
  it('is rejected if the day or time does not exist', () => {
    const invalidDays = [
      '2023-02-29T10:00:00',
      '1900-02-29T10:00:00',
      '2023-04-31T10:00:00',
      '2023-06-00T10:00:00',
    ];
    const invalidTimes = ['2023-10-24T24:30:00', '2023-10-24T24:00:01', '2023-10-24T25:00:00'];
    for (const text of [...invalidDays, ...invalidTimes]) {
      assert.equal(read(text), undefined, text);
      assert.equal(parseGcDate(`${text}.000`), NaN, text);
    }
  });

  it('may be a leap day, the end of a day, or a leap second', () => {
    assert.equal(read('2024-02-29T10:00:00'), '2024-02-29T10:00:00');
    assert.equal(read('2000-02-29T10:00:00'), '2000-02-29T10:00:00');
    assert.equal(read('2023-10-24T24:00:00'), '2023-10-25T00:00:00');
    assert.equal(read('2023-12-31T23:59:60'), '2024-01-01T00:00:00');
  });
});
