import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { withoutColourCodes } from '../../server/src/log/copiedText.ts';
import { visibleText } from '../../server/src/protocol/visibleText.ts';
import { asMessage } from '../../server/src/zookeeper/kubernetes/output.ts';

describe('colour codes', () => {
  const coloured = (escape: string): string => `probe failed: ${escape}[38;5;1mERROR${escape}[0m no answer`;

  it('are removed whole from any text that is shown', () =>
    assert.equal(visibleText(coloured('\x1b')), 'probe failed: ERROR no answer'));

  it('are removed from an event, also if their ESC was lost or spelled out', () => {
    for (const escape of ['\x1b', '', '^[', '#033', '\\x1b'])
      assert.equal(asMessage(coloured(escape)), 'probe failed: ERROR no answer');
  });

  it('are not confused with durations', () => {
    for (const text of ['rate(errors[5m]) > 0', 'waited [0ms]', '[10m ago] took [0m]'])
      assert.equal(withoutColourCodes(text), text);
  });
});
