import assert from 'node:assert/strict';
import { it } from 'node:test';
import { shortMessage } from '../../client/src/views/pickLines.ts';

it('a row of the pick capitalises a word, but not the name of a container', () => {
  assert.equal(shortMessage({ brief: 'became the leader', text: 'LEADING' }), 'Became the leader · LEADING');
  assert.equal(
    shortMessage({ brief: 'zoo2 became the leader', text: 'LEADING' }),
    'zoo2 became the leader · LEADING',
  );
});
