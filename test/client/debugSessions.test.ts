import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { DebugSessions } from '../../client/src/navigation/debugSessions.ts';

/** Replays events such as `start app, end app`. */
function isDebuggingAfter(events: string, activeId?: string): boolean {
  const sessions = new DebugSessions();
  for (const [, event, id = ''] of events.matchAll(/(start|end) (\w+)/g)) {
    if (event === 'start') sessions.start(id);
    else sessions.end(id);
  }
  return sessions.isAnyRunning(activeId);
}

describe('The user debugs', () => {
  it('from the start of a session until its end', () => {
    assert.equal(isDebuggingAfter(''), false);
    assert.equal(isDebuggingAfter('start app', 'app'), true);
    assert.equal(isDebuggingAfter('start app, end app'), false);
  });

  it('no longer if the active session has ended', () => {
    assert.equal(isDebuggingAfter('start app, start child, end child, end app', 'app'), false);
  });

  it('while another session than the active one runs', () => {
    assert.equal(isDebuggingAfter('start tests, start app, end app', 'app'), true);
  });

  it('in a session whose start was not reported', () => {
    assert.equal(isDebuggingAfter('', 'app'), true);
  });

  it('after a restart, which keeps the id', () => {
    assert.equal(isDebuggingAfter('start app, end app, start app', 'app'), true);
  });
});
