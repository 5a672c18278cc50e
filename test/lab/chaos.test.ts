import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { judge } from '../../scripts/lab/chaos/judge.mjs';
import { gapsIn } from '../../scripts/lab/chaos/truth.mjs';

describe('the write gaps that the chaos mode records as ground truth', () => {
  it('are the pauses of a second or more between writes', () =>
    assert.deepEqual(gapsIn([200, 400, 3400, 4300], 0, 4500), [{ from: 400, to: 3400, isOpen: false }]));

  it('include one that lasts until the logs are collected', () =>
    assert.deepEqual(gapsIn([200, 9000], 0, 5000), [{ from: 200, to: 5000, isOpen: true }]));

  it('cover the whole run if nothing was written', () =>
    assert.deepEqual(gapsIn([], 0, 5000), [{ from: 0, to: 5000, isOpen: true }]));
});

describe('the verdict on a run in which a follower is frozen from second 10 to 40', () => {
  const span = { from: 10_000, to: 40_000 };
  const action = { fault: 'freeze', server: 'zk1', peer: 'zk3' };
  const truth = {
    actions: [
      { ...action, at: span.from },
      { ...action, at: span.to, isRepair: true },
    ],
    gaps: { zk1: [span], zk2: [], zk3: [], any: [] },
    modes: { zk1: 'follower', zk2: 'follower', zk3: 'leader' },
    stalls: [],
    start: 0,
    end: 90_000,
  };
  const cause = { id: 'frozen/process', certainty: 'likely', servers: [{ myid: 1 }] };
  const right = { ...span, cause, outages: [{ myid: 1, ...span }], noWrites: { atLeastMs: 0, atMostMs: 0 } };
  const cases: readonly (readonly [string, object, string[]])[] = [
    ['accepts the right answer', {}, []],
    ['accepts a wide bound', { noWrites: { atLeastMs: 0, atMostMs: 30_000 } }, []],
    [
      'rejects another cause',
      { cause: { ...cause, id: 'ended/killed' } },
      ['wrong cause: ended/killed (likely)', 'not named: freeze of zk1'],
    ],
    [
      'rejects an invented outage',
      { outages: [{ myid: 2, ...span }] },
      ['zk2 served for 30.0 s of its outage'],
    ],
    [
      'rejects an early end',
      { outages: [{ myid: 1, ...span, to: 15_000 }] },
      ['zk1 had not rejoined at the end of its outage'],
    ],
    ['rejects "still down"', { open: true }, ['all servers had rejoined when the logs end']],
    [
      'rejects a lost quorum',
      { noWrites: { atLeastMs: 9_000, atMostMs: 9_000 } },
      ['no writes for 9.0 s to 9.0 s, really 0.0 s'],
    ],
  ];
  for (const [name, change, expected] of cases)
    it(name, () => {
      const answer = { incidents: [{ ...right, ...change }], problems: [], span: { from: 0, to: truth.end } };
      const { falsehoods, missed } = judge(answer, truth);
      assert.deepEqual([...falsehoods, ...missed], expected);
    });
});
