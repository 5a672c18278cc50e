import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  incidentInFocus,
  rowsAbout,
  rowsOfAllTime,
  viewOfIncident,
} from '../../../client/src/webview/focus.ts';
import { type ChartModel, decodeTimeline, type TimelineModel } from '../../../client/src/webview/model.ts';
import { absenceTexts } from '../../../client/src/webview/noData.ts';
import { rowsOf } from '../../../client/src/webview/rows.ts';
import { timeline } from '../../../server/src/features/timeline/timeline.ts';
import { type Incident, uncoveredIn } from '../../../server/src/protocol/index.ts';
import { incident as logs } from '../../support/ensemble.ts';
import { snapshotOf } from '../../support/recordedRuns.ts';

const chartOf = (name: string, covered: ChartModel['covered'], times: number[] = []): ChartModel => ({
  name,
  unit: '',
  isSum: name !== 'heap-after-gc',
  covered,
  leftOut: [],
  lines: [{ node: 'node8', times: Float64Array.from(times), values: times.map(() => 1) }],
});

describe('a chart without a value in view', () => {
  const lanes = [
    { node: 'node8', myid: 8 },
    { node: 'node9', myid: 9 },
  ];
  const view = { from: 100, to: 200 };
  const textsFor = (covered: ChartModel['covered'], more: Partial<ChartModel> = {}): string[] =>
    absenceTexts({ ...chartOf('RetransTotal', covered), ...more }, lanes, view, false);

  it('says "none" only of the servers whose data covers the view', () => {
    assert.deepEqual(textsFor([{ from: 0, to: 300 }]), ['none in this range']);
    assert.deepEqual(textsFor([{ node: 'node9', from: 0, to: 300 }]), [
      'none: Server 9',
      'no data: Server 8',
    ]);
  });

  it('does not say "none" if the data begins later, has a gap, or was not read', () => {
    const halves = [
      { from: 0, to: 140 },
      { from: 160, to: 300 },
    ];
    assert.deepEqual(textsFor([{ from: 250, to: 300 }]), []);
    assert.deepEqual(textsFor(halves), []);
    assert.deepEqual(uncoveredIn(view, halves), [{ from: 140, to: 160 }]);
    assert.deepEqual(textsFor([{ from: 0, to: 300 }], { percentRead: 50 }), []);
    assert.deepEqual(textsFor([{ from: 0, to: 300 }], { leftOut: ['node8'] }), ['none: Server 9']);
  });
});

describe('the rows for a selected incident', () => {
  async function modelOf(): Promise<{ model: TimelineModel; incident: Incident }> {
    const model = decodeTimeline((await timeline(await snapshotOf(logs))) ?? assert.fail('no timeline'));
    const incident = model.incidents[0] ?? assert.fail('no incident');
    const all = [{ from: model.from, to: model.to }];
    const charts = [
      chartOf('heap-after-gc', all, [model.from, model.to]),
      chartOf('during', all, [incident.from]),
      chartOf('earlier', all, [model.from]),
      chartOf('uncovered', [{ from: model.from, to: model.from + 1 }], [model.from]),
    ];
    const counted = [{ is: 'disk-slow' as const, times: Float64Array.of(model.from) }];
    return { model: { ...model, charts, counted }, incident };
  }

  const namesOf = (model: TimelineModel, incident: Incident): string[] =>
    rowsOf(model, rowsAbout(incident, model)).map(({ kind, index }) =>
      kind === 'chart' ? (model.charts[index]?.name ?? '') : kind,
    );

  it('are every server, and the lanes that have something or lack the data', async () => {
    const { model, incident } = await modelOf();
    assert.equal(
      namesOf(model, { ...incident, cause: { ...incident.cause, id: 'jvm-pause/gc' } }).join(' '),
      'incidents server server server heap-after-gc during uncovered',
    );
  });

  it('have the heap only if a pause or memory is involved, also before one is selected', async () => {
    const { model, incident } = await modelOf();
    const showsHeap = (id: string, cause: 'gc' | 'unknown'): boolean[] => {
      const changed = { ...incident, outages: [], cause: { ...incident.cause, id } };
      const still = [{ from: incident.from, to: incident.to, words: '', cause }];
      const lanes = model.lanes.map((lane) => ({ ...lane, still }));
      const timelineOfOne = { ...model, lanes, incidents: [changed], problems: [] };
      return [rowsAbout(changed, timelineOfOne), rowsOfAllTime(timelineOfOne)].map((test) =>
        test('chart', 0),
      );
    };
    assert.deepEqual(showsHeap('network/packet-loss', 'unknown'), [false, false]);
    assert.deepEqual(showsHeap('disk/slow-fsync', 'unknown'), [false, false]);
    assert.deepEqual(showsHeap('memory/heap', 'unknown'), [true, true]);
    assert.deepEqual(showsHeap('network/packet-loss', 'gc'), [true, true]);
  });

  it('are all rows again once the view shows another time', async () => {
    const { model, incident } = await modelOf();
    assert.equal(incidentInFocus(model, 0, viewOfIncident(incident, model)), incident);
    assert.equal(incidentInFocus(model, 0, model), undefined);
  });
});
