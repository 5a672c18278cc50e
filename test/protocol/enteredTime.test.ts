import assert from 'node:assert/strict';
import { it } from 'node:test';
import { parseEnteredTime, type LogTimes } from '../../server/src/protocol/enteredTime.ts';

const at = (time: string): number => Date.parse(`${time}+08:00`);
const logTimes: LogTimes = {
  span: { from: at('2023-10-24T22:00:30'), to: at('2023-10-25T14:59:59') },
  zoneOffsetMinutes: 480,
};
const sharedZone = { name: 'Asia/Shanghai', reason: 'used by all logs', assumed: false };

function read(entered: string, zone: typeof sharedZone | null = null, times = logTimes): string {
  const answer = parseEnteredTime(entered, zone, times);
  return 'time' in answer ? answer.time : answer.problem;
}

it('a time without a date or time zone is completed from the logs', () => {
  assert.equal(read('14:17:48'), '2023-10-25T14:17:48+08:00');
  assert.equal(read('22:00'), '2023-10-24T22:00+08:00');
  assert.equal(read('06:17:48 UTC'), '2023-10-25T06:17:48Z');
  assert.equal(read(' 2023-10-25 14:17:48,213 '), '2023-10-25T14:17:48.213+08:00');
  assert.equal(read('2023-10-25 09:17:48 +0300'), '2023-10-25T09:17:48+0300');
});

it('a time zone that all logs share is left for the language server to apply', () => {
  assert.equal(read('2023-10-25 14:17', sharedZone), '2023-10-25T14:17');
  assert.equal(read('14:17', sharedZone), '2023-10-25T14:17+08:00');
});

it('missing or invalid parts are reported', () => {
  assert.match(read('yesterday'), /^Enter a time/);
  assert.match(read('14:17 h'), /^Enter a time/);
  assert.match(read('2023-10-25 14:17', null, {}), /several time zones/);
  assert.match(read('14:17 UTC', null, {}), /^Add the date/);
  assert.match(read('18:00'), /^No log covers/);
  const long = { ...logTimes, span: { from: at('2023-10-20T00:00'), to: at('2023-10-25T00:00') } };
  assert.match(read('14:17', null, long), /several days/);
});
