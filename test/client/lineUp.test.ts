import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findMoment } from '../../client/src/views/lineUp/moment.ts';
import { countCoveredLines } from '../../client/src/views/lineUp/underPick.ts';
import type { KeyLine, Landing, LogHits, PivotHit } from '../../server/src/protocol/index.ts';

const pivot = { uri: 'leader.log', line: 227 } as PivotHit;

const log = (uri: string, landing: Landing, line: number | undefined, deltaMs: number): LogHits =>
  ({ uri, landing, explanation: `${landing} by ${deltaMs} ms`, nearest: { line, deltaMs } }) as LogHits;

const keyLine = (uri: string, line: number, deltaMs: number): KeyLine => ({ uri, line, deltaMs }) as KeyLine;

/** Returns the line at which a file is shown, and why it does not cover the moment. */
function momentOf(file: string, logs: LogHits[], keyLines: KeyLine[] = []): unknown[] {
  const { location, gap } = findMoment({ pivot, logs, keyLines }, (uri) => uri.split('#')[0] === file);
  return [location?.line, gap];
}

describe('the line of a file for a moment', () => {
  const follower = log('follower.log', 'after', 120, 2_800);

  it('is the closest key line, or else the nearest record', () => {
    const keyLines = [keyLine('follower.log', 180, 9_000), keyLine('follower.log', 132, 2_900)];
    assert.deepEqual(momentOf('follower.log', [follower], keyLines), [132, undefined]);
    assert.deepEqual(momentOf('follower.log', [follower], [keyLine('gc.log', 7, 0)]), [120, undefined]);
  });

  it('is no key line that is minutes away', () => {
    const rejoined = keyLine('follower.log', 900, 600_000);
    assert.deepEqual(momentOf('follower.log', [follower], [rejoined]), [120, undefined]);
  });

  it('is the starting line in its own log', () => {
    assert.deepEqual(momentOf('leader.log', [], [keyLine('leader.log', 225, -6_600)]), [227, undefined]);
  });

  it('comes with the reason if the file does not cover the moment', () => {
    const old = log('old.log', 'ends-before', 99, -70_000);
    assert.deepEqual(momentOf('old.log', [old]), [99, 'ends-before by -70000 ms']);
  });

  it('is in a log that covers the moment, if the file has several', () => {
    const logs = [log('pods.log#a', 'ends-before', 10, -6_000), log('pods.log#b', 'silent', 40, 20_000)];
    assert.deepEqual(momentOf('pods.log', logs), [40, undefined]);
  });

  it('is unknown in another file, and in a log that has no line numbers yet', () => {
    const logs = [follower, log('large.log', 'exact', undefined, 0)];
    assert.deepEqual(momentOf('pom.xml', logs), [undefined, undefined]);
    assert.deepEqual(momentOf('large.log', logs), [undefined, undefined]);
  });
});

describe('the lines under the quick pick', () => {
  it('are those at the top of the window, in any arrangement of groups', () => {
    const stacked = { size: 650, groups: [{ size: 200 }, { size: 200 }, { size: 310 }] };
    const grid = { orientation: 0, groups: [{ size: 650 }, stacked] };
    assert.deepEqual(
      [1, 2, 3, 4].map((column) => countCoveredLines(grid, column, 14)),
      [16, 16, 5, 0],
    );
  });

  it('are fewer in a larger font', () => {
    assert.equal(countCoveredLines(undefined, 1, 24), 9);
  });
});
