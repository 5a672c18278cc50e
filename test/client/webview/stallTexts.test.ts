import assert from 'node:assert/strict';
import { it } from 'node:test';
import { stallText } from '../../../client/src/webview/labels.ts';

it('a stall is labelled "paused" for a GC, "froze" for a frozen process, else "paused or froze"', () => {
  const causes = ['gc', 'process', 'unknown'] as const;
  assert.deepEqual(
    causes.map((cause) => stallText({ from: 0, to: 10_000, words: '', cause })),
    ['paused 10 s', 'froze 10 s', 'paused or froze 10 s'],
  );
});
