import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { correlate } from '../../../server/src/features/correlate/correlate.ts';
import { withWhatHappenedAround } from '../../../server/src/features/correlate/correlateInEnsemble.ts';
import { rowsBefore } from '../../../server/src/features/correlate/rowsBefore.ts';
import { findUnusual } from '../../../server/src/features/unusual/unusual.ts';
import { incidents } from '../../../server/src/findings/list/incidents.ts';
import type { Span } from '../../../server/src/log/instant.ts';
import type { Snapshot } from '../../../server/src/workspace/snapshot.ts';
import type { Files } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { noisyApplication, noisyLogs, randomFrom, wordFrom } from '../../support/noisyLogs.mjs';
import { filesOfRun, RECORDED_RUNS, snapshotOf } from '../../support/recordedRuns.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';
import { snapshotIn } from '../allLogs/support.ts';

/** Writes a log that warns and fails at several steady rates, from ten minutes before a span until after it. */
function steadyWarnings({ from, to }: Span, seed: number): string {
  const random = randomFrom(seed);
  const scale = Math.max(1, (to - from) / 1_800_000);
  const messages = [
    [1_500, () => `ERROR collector failed for ${wordFrom(random)} after ${20 + random(50)} ms`],
    [7_000, () => 'WARN Certificate expires soon'],
    [35_000, () => 'ERROR Could not reach the licence server'],
    [90_000, () => `WARN Queue holds ${100 + random(200)} entries`],
  ] as const;
  const lines: string[] = [];
  for (const [periodMs, text] of messages)
    for (
      let at = from - 600_000 * scale;
      at < to + 60_000 * scale;
      at += scale * (periodMs / 2 + random(periodMs))
    )
      lines.push(`${new Date(at).toISOString()} ${text()}\n`);
  return lines.sort().join('');
}

/** Returns the rows, and Correlate's lines at the start of the first findings and at a time without any. */
async function answersOf(snapshot: Snapshot): Promise<{ span: Span; rows: string[]; keyLines: string[][] }> {
  const findings = await incidents(snapshot);
  const { span = { from: 0, to: 0 } } = findings;
  const keyLines: string[][] = [];
  for (const at of [...findings.incidents.slice(0, 2).map(({ from }) => from), span.from + 1_000]) {
    const around = await correlate(snapshot, { time: new Date(at).toISOString(), provisional: false });
    const answer = await withWhatHappenedAround(around, snapshot);
    keyLines.push(
      [...(answer.keyLines ?? []), ...(await rowsBefore(answer, snapshot)).rows].map(({ text }) => text),
    );
  }
  const { rows, omitted } = await findUnusual(snapshot, {
    findings: [...findings.incidents, ...findings.problems],
  });
  return {
    span,
    keyLines,
    rows: [...rows.map(({ label, lines }) => `${label} ${lines[0]?.text}`), `${omitted}`],
  };
}

describe('steady warnings change no key line and add no row', () => {
  const fixtures: [string, () => Files][] = [
    ...RECORDED_RUNS.map((run): [string, () => Files] => [run, () => filesOfRun(run)]),
    ['a job before each timeout', unknownCauseLogs],
    ['noisy logs', noisyLogs],
  ];
  for (const [seed, [name, read]] of fixtures.entries())
    it(name, async () => {
      const files = read();
      const before = await answersOf(await snapshotOf(files));
      const host =
        Object.keys(files)
          .find((path) => /\/zookeeper[^/]*$/.test(path))
          ?.replace(/[^/]*$/, '') ?? '';
      const noise = {
        [`${host}agent.log`]: steadyWarnings(before.span, seed),
        'monitor/monitor.log': steadyWarnings(before.span, 100 + seed),
      };
      assert.deepEqual(await answersOf(await snapshotOf({ ...files, ...noise })), before);
    });

  it('and leave room for the one error that is not steady', async () => {
    const failures = Array.from(
      { length: 2_400 },
      (_, index) => [index / 4, 'ERROR [poll] com.example.Poll - No answer'] as const,
    );
    const log = noisyApplication(1, [
      ...failures,
      [304, 'ERROR [main] com.example.Ledger - The journal is corrupt'],
    ]);
    const snapshot = await snapshotIn(new LogFolder({ ...unknownCauseLogs([]), 'shop/app.log': log }));
    const around = await correlate(snapshot, { time: '2026-03-02T10:05:08Z', provisional: false });
    const { rows } = await rowsBefore(await withWhatHappenedAround(around, snapshot), snapshot);
    assert.deepEqual(
      rows.map(({ text }) => text),
      ['The journal is corrupt'],
    );
  });
});
