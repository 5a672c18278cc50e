import assert from 'node:assert/strict';
import { it } from 'node:test';
import { compareNames } from '../../server/src/facts/pauses/gcNodes.ts';

it('sorts names by the numbers in them', () => {
  const names = [
    'zk-10',
    'zk-9',
    'ZK-2',
    'zk',
    'node-08',
    'node-8',
    '10.0.0.10',
    '10.0.0.9',
    'zk-9-b',
    'zk-9-a',
    '',
  ];
  assert.deepEqual(names.sort(compareNames), [
    '',
    '10.0.0.9',
    '10.0.0.10',
    'node-08',
    'node-8',
    'zk',
    'ZK-2',
    'zk-9',
    'zk-9-a',
    'zk-9-b',
    'zk-10',
  ]);
});
