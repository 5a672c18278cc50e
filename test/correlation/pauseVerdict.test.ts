import assert from 'node:assert/strict';
import { it } from 'node:test';
import { decidePause } from '../../server/src/facts/pauses/pauseVerdict.ts';
import type { GcVerdict } from '../../server/src/protocol/correlation.ts';

it('replaces the caveat on a GC verdict when the verdict is decided again, instead of appending another', () => {
  const gc: GcVerdict = { node: 'zk-1', verdict: 'none', words: 'no pause', pauses: [], logs: [] };
  const quiet = new Set(['zk-1']);
  const withCaveat = decidePause(gc, { quiet });
  assert.equal(withCaveat.words, 'no pause; the server logged too little to rule out a short freeze');
  assert.deepEqual(decidePause(withCaveat, { quiet }), withCaveat);
  assert.deepEqual(decidePause(withCaveat, {}), gc);
});
