import assert from 'node:assert/strict';
import { it } from 'node:test';
import { decidePause } from '../../server/src/facts/pauses/pauseVerdict.ts';
import type { GcVerdict } from '../../server/src/protocol/correlation.ts';

it('deciding a GC verdict again starts from the text of the GC log, so that notes do not pile up', () => {
  const gc: GcVerdict = { node: 'zk-1', verdict: 'none', words: 'no pause', pauses: [], logs: [] };
  const quiet = new Set(['zk-1']);
  const doubted = decidePause(gc, { quiet });
  assert.equal(doubted.words, 'no pause; the server logged too little to rule out a short freeze');
  assert.deepEqual(decidePause(doubted, { quiet }), doubted);
  assert.deepEqual(decidePause(doubted, {}), gc);
});
