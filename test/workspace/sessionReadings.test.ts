import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Ensemble } from '../../server/src/workspace/nodes/ensemble.ts';
import { SessionReadings } from '../../server/src/workspace/sessions/sessionReadings.ts';

const emptyEnsemble = { members: [], roster: { unassignedLogs: [] } } as unknown as Ensemble;

describe('the sessions for a hover', () => {
  it('are returned as soon as the servers are known', async () => {
    const sessions = new SessionReadings(async () => {
      await new Promise((resolve) => setImmediate(resolve));
      return emptyEnsemble;
    });
    assert.notEqual(await sessions.knownSoFar(), undefined);
  });

  it('are awaited for up to a second', async (test) => {
    test.mock.timers.enable({ apis: ['setTimeout'] });
    let provide: (ensemble: Ensemble) => void = () => undefined;
    const sessions = new SessionReadings(() => new Promise((resolve) => (provide = resolve)));
    const answer = sessions.knownSoFar();
    test.mock.timers.tick(900);
    provide(emptyEnsemble);
    assert.notEqual(await answer, undefined);
  });

  it('are found in the background if identifying the servers takes more than a second', async (test) => {
    test.mock.timers.enable({ apis: ['setTimeout'] });
    let provide: (ensemble: Ensemble) => void = () => undefined;
    const servers = new Promise<Ensemble>((resolve) => (provide = resolve));
    const sessions = new SessionReadings(() => servers);
    const answer = sessions.knownSoFar();
    test.mock.timers.tick(1_000);
    assert.equal(await answer, undefined);
    provide(emptyEnsemble);
    assert.notEqual(await sessions.knownSoFar(), undefined);
  });

  it('are unknown if the servers cannot be identified', async () => {
    const sessions = new SessionReadings(() => Promise.reject(new Error('no')));
    assert.equal(await sessions.knownSoFar(), undefined);
  });
});
