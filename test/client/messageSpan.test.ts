import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { messageSpan } from '../../client/src/navigation/messageSpan.ts';

describe('the part of a line that is scrolled into view', () => {
  const shown = (line: string, message?: string): string => line.slice(...messageSpan(line, message));

  it('starts after the prefix', () => {
    assert.equal(
      shown('2024-03-01 10:00:01,250 [myid:1] - INFO  [main:Leader@1] - Shutting down', 'Shutting down'),
      'Shutting down',
    );
  });

  it('starts at the given message in an unknown layout, and otherwise at the start of the line', () => {
    const line = '{"thread":"main","message":"Shutting down"}';
    assert.equal(shown(line, 'Shutting down'), 'Shutting down"}');
    assert.equal(shown(line), line);
  });
});
