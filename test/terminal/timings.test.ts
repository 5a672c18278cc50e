import assert from 'node:assert/strict';
import { it } from 'node:test';
import { StepTimer } from '../../server/src/terminal/timings.ts';

it('counts the time of steps that run together only once', async (context) => {
  let now = 0;
  context.mock.method(performance, 'now', () => now);
  const timer = new StepTimer();
  const { promise, resolve } = Promise.withResolvers<undefined>();
  const outer = timer.time('outer', () => {
    now += 10;
    return Promise.all(['first', 'second'].map((name) => timer.time(name, () => promise)));
  });
  now += 100;
  resolve(undefined);
  await outer;
  const rows = timer.report(now, now).split('\n').slice(1, 4);
  assert.deepEqual(
    rows.map((row) => row.trim().replace(/ .* /, ' ')),
    ['50 first', '50 second', '10 outer'],
  );
});
