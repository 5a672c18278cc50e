import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { drawPicture } from '../../../server/src/features/report/picture.ts';

/** Returns the times below a chart that starts at 10:00:00. */
function axisLabels(spanMs: number): string[] {
  const from = Date.UTC(2026, 2, 2, 10);
  const svg = drawPicture({ from, to: from + spanMs, zone: 'UTC', clients: [], incidents: [], servers: [] });
  return [...svg.matchAll(/>(10:[\d:.]+)</g)].map(([, label = '']) => label);
}

describe('the axis of a chart', () => {
  it('omits a last label that would overlap the one before it', () => {
    assert.deepEqual(axisLabels(4_000).slice(-2), ['10:00:03.000', '10:00:03.500']);
  });

  it('keeps a last label that has room', () => {
    assert.deepEqual(axisLabels(8_000).slice(-2), ['10:00:07', '10:00:08']);
  });
});

it('a compact chart names servers that share a myid by their folders', () => {
  const lane = (node: string, myid: number) => ({ node, myid, roles: [], still: [], lines: [] });
  const servers = [lane('zoo1', 1), lane('zoo2', 2), lane('zoo3', 2)];
  const svg = drawPicture(
    { from: 0, to: 9_000, zone: 'UTC', clients: [], incidents: [], servers },
    'compact',
  );
  assert.deepEqual(svg.match(/Server \d|zoo\d/g), ['Server 1', 'zoo2', 'zoo3']);
});
