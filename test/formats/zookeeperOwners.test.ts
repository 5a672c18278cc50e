import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import {
  SERVER,
  AMBIGUOUS,
  expectedOwner,
  actualOwner,
  variantsOf,
  checkClassesUnder,
} from './zookeeperOwnersHelpers.ts';

describe('the owner of a logging class (server, ambiguous or other)', () => {
  const namesInPatterns = [...`${SERVER.source} ${AMBIGUOUS.source}`.matchAll(/[A-Z]\w+/g)].map(
    ([name]) => name,
  );
  const composedNames = [
    'SaslQuorumServerCallbackHandler',
    'SaslQuorumCallbackHandler',
    'WatchManagerOptimized',
  ];

  it('matches the reference patterns for every name in them, and for every concatenated pair', () => {
    const names = [
      ...namesInPatterns,
      ...composedNames,
      'WatchManager',
      'ClientCnxnSocketNIO',
      'LearnerHandlerBean',
    ];
    const pairs = names.flatMap((first) => names.map((other) => first + other));
    const all = [...names.flatMap(variantsOf), ...pairs];
    assert.deepEqual(
      all.filter((name) => actualOwner(name) !== expectedOwner(name)),
      [],
    );
    for (const owner of ['server', 'ambiguous', 'other'])
      assert.ok(all.filter((name) => actualOwner(name) === owner).length > 30);
  });

  it('is right for every class in the samples', () =>
    checkClassesUnder(join(import.meta.dirname, '../../samples')));
});
