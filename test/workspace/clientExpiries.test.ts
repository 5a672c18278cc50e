import assert from 'node:assert/strict';
import { it } from 'node:test';
import { type ClientEvent, trackSessions } from '../../server/src/workspace/clients/clientSessions.ts';
import { oneOf, randomInt, seeded } from '../log/random.ts';

type Line = Pick<ClientEvent, 'kind' | 'library' | 'session'> & { at: number };

const sessionsOf = (lines: Line[]) =>
  trackSessions(
    lines
      .toSorted((a, b) => a.at - b.at)
      .map(
        (line, index) => ({ ...line, uri: 'app.log', line: index, resolutionMs: 1, text: '' }) as ClientEvent,
      ),
  );

it('counts each expiry once, whether the library, the application or both log it, in either order', () => {
  const random = seeded(5);
  for (let trial = 0; trial < 200; trial++) {
    const count = randomInt(random, 1, 5);
    const lines = Array.from({ length: count }, (_, index): Line[] => {
      const at = (index + 1) * 3_600_000;
      const ofLibrary: Line = { kind: 'expired', library: 'Java', session: BigInt(index + 1), at };
      const ofApplication: Line = { kind: 'expired', at: at + randomInt(random, -900, 900) };
      return oneOf(random, [[ofLibrary], [ofApplication], [ofApplication, ofLibrary]]);
    }).flat();
    const expired = sessionsOf(lines).filter(({ events }) => events.some(({ kind }) => kind === 'expired'));
    assert.equal(expired.length, count, `trial ${trial}`);
  }
});

it('gives no old id to the session of a client that connected anew', () => {
  const sessions = sessionsOf([
    { kind: 'connection-refused', library: 'Java', session: 7n, at: 0 },
    { kind: 'established', at: 3_600_000 },
    { kind: 'expired', at: 7_200_000 },
  ]);
  assert.deepEqual(
    sessions.map(({ id, events }) => [id, events.at(-1)?.kind]),
    [
      [7n, 'connection-refused'],
      [undefined, 'expired'],
    ],
  );
});
