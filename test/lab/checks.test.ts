import assert from 'node:assert/strict';
import { it } from 'node:test';
import { checkLeaderIsNamed } from '../../scripts/lab/checks.mjs';

it('the lab accepts only a first sentence that singles out the lossy leader', () => {
  for (const words of [
    'Server 5 lost its connection to other servers 6 times.',
    'Servers 1, 2, 3 and 4 lost server 5.',
  ])
    assert.equal(checkLeaderIsNamed(words, 5, 5), undefined);
  for (const words of [
    'Server 3 was cut off from server 5.',
    'Servers 1, 2, 3 and 4 dropped out. Server 5 led.',
  ])
    assert.match(checkLeaderIsNamed(words, 5, 5) ?? '', /does not point to server 5/);
});
