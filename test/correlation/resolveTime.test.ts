import assert from 'node:assert/strict';
import { it } from 'node:test';
import { resolveRange, resolveTime } from '../../server/src/correlation/resolveTime.ts';
import { formatIso } from '../../server/src/log/zone.ts';

/** Reads a time beside logs of October 2023 in Berlin. `logs` has their first and last day and time. */
function read(text: string, logs: string): Promise<string> {
  const [from = 0, to = 0] = logs.split(' ').map((time) => Date.parse(`2023-10-${time}+02:00`));
  return resolveTime(text, {
    zone: () => Promise.resolve({ name: 'Europe/Berlin', reason: '', assumed: true }),
    span: () => Promise.resolve({ from, to }),
  }).then(
    (time) =>
      `${formatIso(time.from, time.zone.name).slice(8).replace('.000', '')} ${time.lengthMs / 60_000} min`,
    (error: unknown) => (error as Error).message,
  );
}

const ONE_DAY = '24T09:39 24T09:41';
const ONE_NIGHT = '24T22:00 25T15:00';
const THREE_DAYS = '23T12:00 25T15:00';

for (const [text, logs, expected] of [
  ['9:40', ONE_DAY, '24T09:40:00+02:00 1 min'],
  ['18:00:05', ONE_DAY, '24T18:00:05+02:00 0 min'],
  ['9:30/9:59', ONE_DAY, '24T09:30:00+02:00 30 min'],
  ['2023-10-29', ONE_DAY, '29T00:00:00+02:00 1500 min'],
  ['2023-10-29 02:59', ONE_DAY, '29T02:59:00+02:00 1 min'],
  ['14:17', ONE_NIGHT, '25T14:17:00+02:00 1 min'],
  ['23:00 UTC', ONE_NIGHT, '24T23:00:00Z 1 min'],
  ['21:00/00:59', ONE_NIGHT, '24T21:00:00+02:00 240 min'],
  ['Oct 24 14:17', THREE_DAYS, '24T14:17:00+02:00 1 min'],
  ['23/10/24 14:17:00', THREE_DAYS, '24T14:17:00+02:00 0 min'],
  ['2023/10/24 14:00:00/14:30:00', THREE_DAYS, '24T14:00:00+02:00 30 min'],
] as const)
  it(`completes "${text}" from the logs`, async () => assert.equal(await read(text, logs), expected));

it('guesses no day', async () => {
  assert.match(await read('9:40', THREE_DAYS), /dates to "9:40": 2023-10-24, 2023-10-25\.$/);
  assert.match(await read('18:00', ONE_NIGHT), /several days/);
  assert.match(await read('9:00/10:00', THREE_DAYS), /several days/);
  assert.match(await read('24/10/22 14:17:00', THREE_DAYS), /^No log covers/);
  assert.match(await read('24/10/23 14:17:00', THREE_DAYS), /^24T14:17:00/, 'only one order is in the logs');
  assert.match(await read('10:00/9:00', ONE_DAY), /ends before it starts/);
});

it('names the end of a range that is no time', async () => {
  const defaults = {
    zone: () => Promise.resolve({ name: 'UTC', reason: '', assumed: true }),
    span: () => Promise.resolve(undefined),
  };
  await assert.rejects(resolveRange('breakfast', '2023-10-24 10:00', defaults), /"breakfast"/);
  await assert.rejects(resolveRange('2023-10-24 09:00', 'lunch', defaults), /"lunch"/);
});
