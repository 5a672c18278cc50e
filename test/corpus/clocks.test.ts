import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { ClocksAnswer } from '../../server/src/protocol/clocks.ts';
import { formatSpan } from '../../server/src/protocol/spans.ts';
import { clocksOf, withZone, clockOf, assertSkew } from '../features/clocks/clocksHelpers.ts';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus/ensemble-a');

describe('the clocks of five real servers, in logs with 80 incidents,', () => {
  const nodes = ['node2', 'node3', 'node7', 'node8', 'node9'];
  const files = Object.fromEntries(
    nodes.flatMap((node) =>
      ['log/zookeeper.log', 'gc.log', 'zoo.cfg'].map((path) => [
        `${node}/${path}`,
        readFileSync(join(CORPUS, node, path), 'utf8'),
      ]),
    ),
  );

  it('agree if the logs are unmodified', async (test) => {
    const answer = await clocksOf(files);
    for (const node of nodes.filter((name) => name !== answer.reference?.node)) {
      assertSkew(answer, node, 0, 100);
      test.diagnostic(`${node}: ${spanOf(answer, node)}`);
    }
    assert.ok(answer.nodes.every(({ steps }) => steps.length === 0));
    assert.deepEqual(answer.notes, []);
  });

  it('show one clock set back by 2 s and one set forward by 2.5 s', async (test) => {
    const at = Date.parse('2026-11-23T08:18:00+08:00');
    const logs = Object.fromEntries(Object.entries(files).filter(([path]) => path.endsWith('.log')));
    const answer = await clocksOf(
      logs,
      {
        node3: { aheadMs: (instant) => (instant < at ? 0 : -2_000) },
        node7: { aheadMs: (instant) => (instant < at + 60_000 ? 0 : 2_500) },
      },
      withZone('+08:00'),
    );
    const [back, moved] = [clockOf(answer, 'node3'), clockOf(answer, 'node7')];
    assert.deepEqual(
      back.steps.map(({ is, by }) => [is, by <= -1_000 && by >= -2_010]),
      [['back', true]],
    );
    assert.ok(Math.abs((back.steps[0]?.after ?? 0) - at) < 1_000, 'it says when');
    assert.deepEqual(
      moved.steps.map(({ is, by }) => [is, by > 2_000 && by <= 2_600]),
      [['moved', true]],
    );
    for (const [node, truths] of [
      [back, [0, -2_000]],
      [moved, [0, 2_500]],
    ] as const)
      for (const [index, truth] of truths.entries()) {
        const { from = -Infinity, to = Infinity } = node.eras?.[index]?.skew ?? {};
        assert.ok(from <= truth && truth <= to && to - from < 1_000, `${node.words}: ${from} to ${to}`);
        test.diagnostic(`${node.node}, stretch ${index + 1}: ${from} to ${to} ms, truth ${truth}`);
      }
    for (const node of ['node2', 'node8', 'node9'].filter((name) => name !== answer.reference?.node))
      assertSkew(answer, node, 0, 200);
  });

  it('are measured across three time zones, with two wrong clocks', async (test) => {
    const shifts = {
      node2: { zone: 'UTC' },
      node3: { aheadMs: 3_200 },
      node9: { aheadMs: -47_500, zone: 'America/New_York' },
    };
    const answer = await clocksOf(files, shifts);
    assert.equal(
      clockOf(answer, 'node9').logs.find(({ uri }) => uri.endsWith('zookeeper.log'))?.zone.name,
      '-05:00',
    );
    const truth: Record<string, number> = { node3: 3_200, node9: -47_500 };
    for (const node of nodes.filter((name) => name !== answer.reference?.node)) {
      if (node !== 'node8') assertSkew(answer, node, truth[node] ?? 0, 1_000);
      test.diagnostic(`${node}: ${spanOf(answer, node)}`);
    }
    assert.equal(clockOf(answer, 'node8').zoneTold?.name, '+08:00', 'no log of node 8 writes an offset');
  });
});

function spanOf(answer: ClocksAnswer, name: string): string {
  const { skew, words } = clockOf(answer, name);
  const { from = -Infinity, to = Infinity } = skew ?? {};
  return `${from} to ${to} ms, ${formatSpan(to - from)} wide: ${words}`;
}
