import assert from 'node:assert/strict';
import { it } from 'node:test';
import { LateAnswers } from '../../server/src/lsp/lateAnswers.ts';

type Answer = readonly string[];

/** Work that offers a partial answer, and ends only when the test resolves it. */
function slowWork() {
  const runs: { resolve: (answer: Answer) => void; reject: (error: Error) => void }[] = [];
  const work = (offer: (partial: Answer) => void): Promise<Answer> => {
    offer(['partial']);
    return new Promise((resolve, reject) => runs.push({ resolve, reject }));
  };
  return { runs, work };
}

const flushPromises = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

it('work that is always too slow gives its partial answer first, and its result the next time', async () => {
  const [answers, { runs, work }] = [new LateAnswers<Answer>(), slowWork()];
  assert.deepEqual(await answers.within(0, ['a'], work), ['partial']);
  assert.deepEqual(await answers.within(0, ['a'], work), ['partial']);
  assert.equal(runs.length, 1);
  runs[0]?.resolve(['full']);
  await flushPromises();
  assert.deepEqual(await answers.within(0, ['a'], work), ['full']);
  assert.deepEqual(await answers.within(0, ['b'], work), ['partial']);
});

it('a result that arrives in time replaces the late result of an earlier request', async () => {
  const [answers, { runs, work }] = [new LateAnswers<Answer>(), slowWork()];
  await answers.within(0, ['a'], work);
  runs[0]?.resolve(['late']);
  await flushPromises();
  assert.deepEqual(await answers.within(0, ['a'], () => Promise.resolve(['fresh'])), ['fresh']);
  assert.deepEqual(await answers.within(0, ['a'], work), ['partial']);
});

it('a late error is delivered to the next request', async () => {
  const [answers, { runs, work }] = [new LateAnswers<Answer>(), slowWork()];
  await answers.within(0, ['a'], work);
  runs[0]?.reject(new Error('too many files'));
  await flushPromises();
  await assert.rejects(answers.within(0, ['a'], work), /too many files/);
});
