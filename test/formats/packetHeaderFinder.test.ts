import assert from 'node:assert/strict';
import { it } from 'node:test';
import { headerFinder } from '../../server/src/formats/packets/headerFinder.ts';

it('does not read a truncated line as a TCP segment, whatever bytes follow it', () => {
  const line = '2023-10-24T02:32:32.109123Z 10.0.0.3:43002 > 10.0.0.5:2888 [.] length 0 win 501';
  assert.equal(headerFinder.stampAt(Buffer.from(line), 0, line.length), 1698114752109.123);
  assert.equal(headerFinder.stampAt(Buffer.from(line), 0, line.indexOf('>') + 2), NaN);
});
