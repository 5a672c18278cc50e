import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { summaryText } from '../../../client/src/webview/labels.ts';
import { isOnStrip } from '../../../client/src/webview/laneLayout.ts';
import { decodeTimeline, type TimelineModel, withLanesInPlace } from '../../../client/src/webview/model.ts';
import { bottomOf, rowsOf } from '../../../client/src/webview/rows.ts';
import { provisionalTimeline, timeline } from '../../../server/src/features/timeline/timeline.ts';
import type { Timeline } from '../../../server/src/protocol/index.ts';
import { filesOfRun, snapshotOf } from '../../support/recordedRuns.ts';

const SAMPLE = '../../samples/recorded/incident';

async function timelineOf(run: string, kept = /./): Promise<Timeline> {
  const files = Object.entries(filesOfRun(run)).filter(([name]) => kept.test(name));
  return (await timeline(await snapshotOf(Object.fromEntries(files)))) ?? assert.fail('no timeline');
}

const fullRows = (found: Timeline): (number | undefined)[] =>
  decodeTimeline(found).lanes.flatMap(({ myid, layout }) => (layout.isThin ? [] : [myid]));

const stripsOf = (found: Timeline, server: number): string[] => {
  const { layout } =
    decodeTimeline(found).lanes.find(({ myid }) => myid === server) ?? assert.fail('no lane');
  return ['role', 'pauses', 'errors', 'warnings'].filter((name) => name in layout);
};

describe("a server's row in the timeline", () => {
  it('is thin unless a finding blames or quotes the server, and keeps its marks', async () => {
    const found = await timelineOf(SAMPLE);
    assert.deepEqual(fullRows(found), [4, 5]);
    assert.deepEqual(stripsOf(found, 1), ['role', 'pauses', 'errors', 'warnings']);
  });

  it('is thin if the server had only planned work, but not if it also froze', async () => {
    const found = await timelineOf('incidents/rolling-restart');
    const incidents = found.incidents.map((incident) => ({ ...incident, kind: 'planned-work' }));
    assert.ok(incidents.length > 0);
    const frozen = found.lanes.filter(({ still }) => still.length > 0).map(({ myid }) => myid);
    assert.deepEqual(frozen, [2, 4]);
    assert.deepEqual(fullRows({ ...found, incidents, problems: [] }), frozen);
  });

  it('is drawn before the diagnosis, without an all-clear, and does not move afterwards', async () => {
    const places = (model: TimelineModel): unknown[] => [
      [model.from, model.to],
      model.lanes.map(({ node }) => node),
      rowsOf(model).filter(({ kind }) => kind === 'server'),
    ];
    for (const run of [SAMPLE, 'incidents/rolling-restart']) {
      const snapshot = await snapshotOf(filesOfRun(run));
      const lanes = (await provisionalTimeline(snapshot)) ?? assert.fail('no lanes');
      const first = decodeTimeline(lanes);
      assert.equal(summaryText(first), 'Looking for errors, pauses and causes…');
      if (run === SAMPLE) assert.deepEqual(fullRows(lanes), [4, 5]);
      const complete = decodeTimeline((await timeline(snapshot)) ?? assert.fail('no timeline'));
      const second = withLanesInPlace({ ...complete, problemRows: [[]] }, first);
      assert.deepEqual(places(second), places(first), run);
      assert.deepEqual(places(withLanesInPlace(complete, second)), places(first), run);
    }
  });

  it('has no strip for a log that was not collected', async () => {
    const found = await timelineOf(SAMPLE, /zk-5.zookeeper/);
    assert.deepEqual(stripsOf(found, 5), ['role', 'errors', 'warnings']);
    assert.deepEqual(stripsOf(found, 4), ['role']);
  });

  it('tells the pointer on errors from the pointer on warnings, without a GC log too', async () => {
    const { lanes } = decodeTimeline(await timelineOf(SAMPLE, /zookeeper/));
    const { errors, warnings } = lanes[3]?.layout ?? assert.fail('no lane');
    assert.deepEqual(
      [10, 28, 41].map((y) => [isOnStrip(errors, y), isOnStrip(warnings, y)]),
      [
        [false, false],
        [true, false],
        [false, true],
      ],
    );
  });

  it('leaves room in a small window for a faulty server after nine quiet ones', async () => {
    const found = await timelineOf(SAMPLE);
    const quiet = Array.from({ length: 3 }, () => found.lanes.slice(0, 3)).flat();
    const rows = rowsOf(decodeTimeline({ ...found, lanes: [...quiet, ...found.lanes.slice(3, 4)] }));
    assert.ok(bottomOf(rows.filter(({ kind }) => kind === 'server')) < 400);
  });
});
