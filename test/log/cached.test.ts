import assert from 'node:assert/strict';
import { it } from 'node:test';
import { cachedAsync, cachedByArguments, cachedByKey } from '../../server/src/log/cached.ts';

it('cachedByArguments reuses a result only for equal arguments', () => {
  let calls = 0;
  const sum = cachedByArguments((logs: readonly object[], settings: object) => ({
    asked: ++calls,
    logs,
    settings,
  }));
  const [a, b, settings] = [{}, {}, {}];
  const logs = [a, b];
  const first = sum(logs, settings);
  assert.equal(sum([a, b], settings), first);
  assert.notEqual(sum([b, a], settings), first);
  assert.notEqual(sum([a], settings), first);
  assert.notEqual(sum([a, b], {}), first);
  assert.equal(sum([a, b], settings), first);
  logs.pop();
  assert.notEqual(sum(logs, settings), first, 'a changed list is a different argument');
});

it('cachedByArguments keeps only the last results', () => {
  let calls = 0;
  const count = cachedByArguments((of: number) => ({ of, at: ++calls }));
  for (const key of [1, 2, 3, 4, 5]) count(key);
  assert.equal(count(5).at, 5);
  assert.equal(count(2).at, 2);
  assert.equal(count(1).at, 6);
});

it('cachedAsync shares a result, but tries again after a rejection', async () => {
  let calls = 0;
  const read = cachedAsync(() =>
    ++calls === 1 ? Promise.reject(new Error('once')) : Promise.resolve(calls),
  );
  const log = {};
  await assert.rejects(read(log), /once/);
  assert.deepEqual(await Promise.all([read(log), read(log), read({})]), [2, 2, 3]);
});

it('cachedByKey drops the oldest key when an object has too many', async () => {
  let calls = 0;
  const cache = cachedByKey<number>();
  const log = {};
  const ask = (key: number): Promise<number> => cache(log, String(key), () => Promise.resolve(++calls));
  for (let key = 1; key <= 13; key++) await ask(key);
  assert.equal(await ask(2), 2);
  assert.equal(await ask(1), 14);
});

it('cachedByArguments does not cache an error', () => {
  let calls = 0;
  const failOnce = cachedByArguments(() => {
    if (++calls === 1) throw new Error('once');
    return calls;
  });
  assert.throws(() => failOnce(), /once/);
  assert.equal(failOnce(), 2);
});
