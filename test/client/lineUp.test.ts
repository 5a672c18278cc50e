import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { markLabel } from '../../client/src/views/lineUp/markLabel.ts';
import { nextPane } from '../../client/src/views/lineUp/nextPane.ts';
import { countCoveredRows, withTopRowClear } from '../../client/src/views/lineUp/underPick.ts';
import {
  betterPartOf,
  type Correlation,
  type LogHits,
  logInFile,
  type Mark,
  type PivotHit,
} from '../../server/src/protocol/index.ts';

const pivot = { uri: 'leader.log', line: 227 } as PivotHit;

const log = (uri: string, marked?: Partial<Mark>, newest?: string): LogHits =>
  ({ uri, marked, nearest: { deltaMs: 0 }, ...(newest && { set: { newest } }) }) as LogHits;

const NEAREST = { rule: 'nearest', deltaMs: 1 } as const;
const OTHER_END = { rule: 'connection', isOtherEnd: true, deltaMs: 60_000 } as const;

describe('the log that stands for a file with several', () => {
  const chosen = (...logs: LogHits[]): string | undefined =>
    logInFile({ logs }, (uri) => uri.startsWith('pods.log#'))?.uri;

  it('has the other end, or else the best mark', () => {
    const warning = log('pods.log#c', { rule: 'warning', deltaMs: 900 });
    assert.equal(chosen(log('pods.log#a', NEAREST), log('pods.log#b', OTHER_END), warning), 'pods.log#b');
    assert.equal(chosen(log('pods.log#a', NEAREST), warning), 'pods.log#c');
    assert.equal(chosen(log('pods.log#a'), log('pods.log#b', NEAREST)), 'pods.log#b');
    assert.equal(chosen(log('other.log', OTHER_END)), undefined);
  });
});

describe('the rotated part that takes a pane', () => {
  const part = (uri: string, marked?: Partial<Mark>): LogHits => log(uri, marked, uri.replace(/\.\d$/, ''));
  const replacing = (shown: LogHits, ...others: LogHits[]): string | undefined =>
    betterPartOf(shown, { logs: [shown, ...others] })?.uri;

  it('is the one of the same log that covers the moment', () => {
    const others = [part('zk2/zk.log.1', NEAREST), part('zk1/zk.log.2'), part('zk1/zk.log.1', NEAREST)];
    assert.equal(replacing(part('zk1/zk.log'), ...others), 'zk1/zk.log.1');
  });

  it('is the one with the other end, even if the shown one covers the moment', () => {
    assert.equal(replacing(part('zk1/zk.log.1', NEAREST), part('zk1/zk.log', OTHER_END)), 'zk1/zk.log');
    assert.equal(replacing(part('zk1/zk.log', OTHER_END), part('zk1/zk.log.1', NEAREST)), undefined);
  });

  it('is never that of another log', () => {
    assert.equal(replacing(part('zk1/zk.log'), part('zk2/zk.log.1', NEAREST)), undefined);
    assert.equal(replacing(log('zk1/zk.log'), log('zk2/zk.log', NEAREST)), undefined);
  });
});

describe('the next pane', () => {
  /** Lists the columns that three steps visit. */
  function visited(originColumn: number, otherEnd: number | undefined, step: 1 | -1): number[] {
    const panes = [1, 2, 3].map((column) => ({ column, isOtherEnd: column === otherEnd }));
    let activeColumn = originColumn;
    return panes.map(
      () => (activeColumn = nextPane(panes, { originColumn, activeColumn }, step)?.column ?? 0),
    );
  }

  it('is the other end, then the others, and then the start', () => {
    assert.deepEqual(visited(1, 3, 1), [3, 2, 1]);
    assert.deepEqual(visited(1, 3, -1), [2, 3, 1]);
  });

  it('is the one to the right without an other end', () => {
    assert.deepEqual(visited(2, undefined, 1), [3, 1, 2]);
    assert.deepEqual(visited(2, undefined, -1), [1, 3, 2]);
  });
});

describe('the label of a marked line', () => {
  const labelOf = (
    fields: Partial<LogHits>,
    answer: Partial<Correlation> = {},
    uri = 'follower.log',
    line = 120,
  ): string => {
    const nearest = { line: 120, instant: 10_300, deltaMs: 300 };
    const follower = { uri: 'follower.log', member: { myid: 8, name: 'zk-8' }, hits: [], nearest, ...fields };
    const start = { ...pivot, instant: 10_000, member: { myid: 9, name: 'zk-9' } };
    return markLabel(
      { pivot: start, logs: [follower], ...answer } as Correlation,
      (other) => other === uri,
      line,
    );
  };

  it('names the server, and the distance from the moment', () => {
    assert.equal(labelOf({}), 'server 8 · +300 ms');
    assert.equal(labelOf({}, {}, 'leader.log', 227), 'server 9 · starting line');
  });

  it('gives no distance for a line that the answer does not date', () => {
    assert.equal(labelOf({}, {}, 'follower.log', 5), 'server 8');
  });

  it('gives the distance to the start of a pause', () => {
    const at = { uri: 'follower.log', line: 120 };
    const pause = { keyLines: [{ ...at, instant: 800 }], still: [{ at }] } as Partial<Correlation>;
    assert.equal(labelOf({}, pause), 'server 8 · began 9.2 s before');
  });

  it('says how wrong the clock was then, and if that is not corrected', () => {
    assert.equal(labelOf({ offsetMs: 2_300 }), 'server 8 · +300 ms · clock 2.3 s fast');
    assert.equal(labelOf({ offsetMs: 2_300, clockStepMs: -2_300 }), 'server 8 · +300 ms');
    assert.equal(labelOf({ clockAheadMs: -4_000 }), 'server 8 · +300 ms · clock 4.0 s slow (not corrected)');
  });
});

describe('the rows under the quick pick', () => {
  it('are those at the top of the window, in any arrangement of groups', () => {
    const stacked = { size: 650, groups: [{ size: 200 }, { size: 200 }, { size: 310 }] };
    const grid = { orientation: 0, groups: [{ size: 650 }, stacked] };
    assert.deepEqual(
      [1, 2, 3, 4].map((column) => countCoveredRows(grid, column, 14)),
      [16, 16, 5, 0],
    );
  });

  it('leave room for the mark of the first of three stacked groups, if the others keep theirs', () => {
    const heights = (...sizes: number[]): unknown =>
      withTopRowClear({ orientation: 1, groups: sizes.map((size) => ({ size })) })?.groups.map(
        ({ size }) => size,
      );
    assert.deepEqual(heights(236, 237, 237), [390, 160, 160]);
    assert.equal(heights(400, 400, 400), undefined);
    assert.equal(heights(150, 150, 150), undefined);
    assert.equal(heights(355, 355), undefined);
  });

  it('are fewer in a larger font', () => {
    assert.equal(countCoveredRows(undefined, 1, 24), 9);
  });
});
