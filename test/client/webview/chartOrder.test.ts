import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { orderCharts } from '../../../client/src/webview/chartOrder.ts';
import { HEAP_AFTER_GC, TRANSACTIONS } from '../../../server/src/log/measure.ts';

describe('the order of the charts', () => {
  const charts = [HEAP_AFTER_GC, TRANSACTIONS, 'RetransTotal', 'silent'].map((name) => ({ name }));

  it('puts the network charts first for a network fault', () =>
    assert.deepEqual(
      orderCharts(charts, { kind: 'network' }).map(({ name }) => name),
      ['RetransTotal', 'silent', HEAP_AFTER_GC, TRANSACTIONS],
    ));

  it('is unchanged for other causes, and without an incident', () => {
    assert.deepEqual(orderCharts(charts, { kind: 'jvm-pause' }), charts);
    assert.deepEqual(orderCharts(charts, undefined), charts);
  });
});
