import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Span } from '../../server/src/log/instant.ts';
import { filesOfRun, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

/** Prints what Incidents and Nodes state about a recording, without advice. Times are seconds from its start. */
async function statementsAbout(run: string): Promise<string> {
  const snapshot = await snapshotOf(filesOfRun(run));
  const [answer, { cluster }] = [await incidents(snapshot), await nodes(snapshot)];
  const during = ({ from, to }: Span): string =>
    [from, to].map((at) => ((at - (answer.span?.from ?? 0)) / 1_000).toFixed(1)).join('–');
  return [
    '# Incidents',
    ...answer.incidents.flatMap((incident) => [
      `${during(incident)} ${incident.kind}, ${incident.cause.id} (${incident.cause.certainty})`,
      ...incident.words.split(/(?<=\.) (?=[A-Z])/).map((sentence) => `  ${sentence}`),
      ...incident.outages.map((outage) => `  - ${during(outage)} ${outage.node}`),
    ]),
    '# Problems',
    ...answer.problems.map((problem) => `${during(problem)} ${problem.cause.id}`),
    '# Leaders',
    ...cluster.stretches.map((period) => `${during(period)} ${period.title}: ${period.details}`),
    '',
  ].join('\n');
}

describe('the whole answer about a recording (UPDATE_EXPECT=1 rewrites it)', () => {
  for (const run of RECORDED_RUNS)
    it(run, async () => {
      const name = run.replaceAll('../', '').replaceAll('/', '-');
      const path = join(import.meta.dirname, 'expected', `${name}.txt`);
      const actual = await statementsAbout(run);
      if (process.env['UPDATE_EXPECT'] === '1') writeFileSync(path, actual);
      assert.equal(actual, readFileSync(path, 'utf8'));
    });
});
