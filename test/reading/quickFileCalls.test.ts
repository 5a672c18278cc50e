import assert from 'node:assert/strict';
import { beforeEach, describe, it, mock } from 'node:test';
import { QuickFileCalls } from '../../server/src/reading/source/quickFileCalls.ts';

let now = 0;
mock.method(performance, 'now', () => now);

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Makes a call that takes `ms`. Returns where it ran: `here` (this thread) or `elsewhere` (thread pool). */
const threadOfCall = async (calls: QuickFileCalls, ms = 0): Promise<string> =>
  calls.run(
    'zookeeper.log',
    () => {
      now += ms;
      return 'here';
    },
    () => Promise.resolve('elsewhere'),
  );

describe('small file system calls', () => {
  beforeEach(nextTurn);

  it('are synchronous, except for a while after a slow one', async () => {
    const calls = new QuickFileCalls();
    assert.equal(await threadOfCall(calls, 8), 'here');
    await nextTurn();
    assert.equal(await threadOfCall(calls), 'elsewhere');
    await nextTurn();
    assert.equal(await threadOfCall(new QuickFileCalls()), 'here', 'another disk is not slow for that');
    now += 300;
    await nextTurn();
    assert.equal(await threadOfCall(calls), 'here');
  });

  it('yield to the event loop after a few milliseconds', async () => {
    let others = 0;
    setImmediate(() => others++);
    let here = 0;
    while ((await threadOfCall(new QuickFileCalls(), 1)) === 'here') assert.ok(++here < 100);
    assert.equal(others, 0, 'those here took no turn');
    await nextTurn();
    assert.equal(await threadOfCall(new QuickFileCalls()), 'here');
  });

  it('propagate errors, whether synchronous or not', async () => {
    const calls = new QuickFileCalls();
    const fail = (where: string) => () => {
      throw new Error(where);
    };
    assert.throws(() => calls.run('zookeeper.log', fail('here'), fail('elsewhere')), /here/);
    await threadOfCall(calls, 8);
    assert.throws(() => calls.run('zookeeper.log', fail('here'), fail('elsewhere')), /elsewhere/);
  });
});
