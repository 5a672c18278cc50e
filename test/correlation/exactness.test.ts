import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { correlateLogs } from '../../server/src/correlation/correlateLogs.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import type { LogHits } from '../../server/src/protocol/correlation.ts';
import { parseSettings } from '../../server/src/workspace/settings.ts';
import { seeded, randomInt } from '../log/random.ts';
import { type GeneratedLog, generateLog, type LogOptions } from '../reading/generatedLog.ts';
import { LogFolder } from '../support/logFolder.ts';
import { scopeOf } from '../support/workspace.ts';

const PIVOT_COUNT = 1_500;
const WINDOW_MS = 300;
const HOUR = 3_600_000;

/**
 * Logs of a few MB in total, with records out of order (`disorder`, in ms), clock jumps (`steps`), and stack
 * trace lines before the first record (`orphans`).
 */
const LOGS: Readonly<Record<string, LogOptions>> = {
  disorder: { seed: 101, records: 9_000, disorder: 1_900 },
  step: { seed: 102, records: 9_000, disorder: 900, steps: [[0.4, -2_000]] },
  hour: { seed: 103, records: 9_000, disorder: 900, steps: [[0.7, -HOUR]] },
  both: {
    seed: 104,
    records: 9_000,
    disorder: 1_900,
    steps: [
      [0.3, -2_000],
      [0.6, -HOUR],
      [0.8, 2 * HOUR],
    ],
    lineEnd: '\r\n',
    lastLineEnd: false,
    orphans: 30,
  },
};

/** A log's records in order of their stamps. */
interface SortedRecords {
  readonly stamps: Float64Array;
  readonly lines: readonly number[];
}

function sortRecords({ records }: GeneratedLog): SortedRecords {
  const order = [...records].sort((a, b) => a.stamp - b.stamp || a.line - b.line);
  return {
    stamps: Float64Array.from(order, ({ stamp }) => stamp),
    lines: order.map(({ line }) => line),
  };
}

/** The first index in an ascending column whose value is not below `value`. */
function lowerBound(column: Float64Array, value: number): number {
  let [low, high] = [0, column.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (column[middle]! < value) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Checks the hits for one log against those computed directly from its sorted records. */
function check({ stamps, lines }: SortedRecords, pivot: number, answer: LogHits): void {
  const after = lowerBound(stamps, pivot);
  const min = Math.min(pivot - (stamps[after - 1] ?? -Infinity), (stamps[after] ?? Infinity) - pivot);
  assert.equal(answer.provisional, undefined);
  assert.equal(Math.abs(answer.nearest?.deltaMs ?? NaN), min);
  assert.equal(answer.landing === 'exact', min === 0);
  const nearest = lines.indexOf(answer.nearest!.line!);
  assert.equal(Math.abs(stamps[nearest]! - pivot), min, 'the line that is named has that stamp');
  const [from, to] = [lowerBound(stamps, pivot - WINDOW_MS), lowerBound(stamps, pivot + WINDOW_MS + 1)];
  assert.equal(answer.hits.length + answer.more, to - from, 'all records in the window are counted');
  if (answer.more === 0) {
    assert.deepEqual(
      answer.hits.map(({ line }) => line),
      lines.slice(from, to),
    );
  }
}

/**
 * Times throughout the logs and beyond them. A third are where a clock was changed, and some are exactly on a
 * record.
 */
function pivotTimes(logs: readonly GeneratedLog[]): number[] {
  const random = seeded(105);
  const all = logs.flatMap(({ records }) => records.map(({ stamp }) => stamp));
  const [min, max] = [all.reduce((a, b) => Math.min(a, b)), all.reduce((a, b) => Math.max(a, b))];
  const stepStamps = logs.flatMap(({ records }, at) =>
    (Object.values(LOGS)[at]!.steps ?? []).map(
      ([share]) => records[Math.floor(share * records.length)]!.stamp,
    ),
  );
  return Array.from({ length: PIVOT_COUNT }, (_, at) => {
    if (at % 3 === 0)
      return stepStamps[randomInt(random, 0, stepStamps.length - 1)]! + randomInt(random, -5_000, 5_000);
    if (at % 3 === 1) return all[randomInt(random, 0, all.length - 1)]!;
    return randomInt(random, min - 60_000, max + 60_000);
  });
}

describe('a correlation of indexed logs', () => {
  it(`matches a naive reading of all records at ${PIVOT_COUNT} times`, async () => {
    const folder = new LogFolder();
    const generated = new Map(Object.entries(LOGS).map(([name, traits]) => [name, generateLog(traits)]));
    for (const [name, { bytes }] of generated) writeFileSync(folder.at(`${name}.log`), bytes);
    const uris = [...generated.keys()].map((name) => folder.uri(`${name}.log`));
    const { logs } = await new LogCatalogue().findAll(uris);
    assert.equal(logs.length, uris.length);
    const expectedRecords = new Map(
      [...generated].map(([name, log]) => [folder.uri(`${name}.log`), sortRecords(log)]),
    );
    const scope = scopeOf(logs, parseSettings({ zones: { '*': 'UTC' } }));
    for (const [at, moment] of pivotTimes([...generated.values()]).entries()) {
      const time = new Date(moment).toISOString();
      // Returning all hits takes most of the time. They are counted either way.
      const maxPerLog = at % 25 === 0 ? 60 : 1;
      const answer = await correlateLogs({ time }, scope, { windowMs: WINDOW_MS, maxPerLog });
      assert.equal(answer.pivot.instant, moment);
      for (const logAnswer of answer.logs) {
        try {
          check(expectedRecords.get(logAnswer.uri)!, moment, logAnswer);
        } catch (error) {
          throw new Error(`${logAnswer.uri} around ${time}: ${(error as Error).message}`, { cause: error });
        }
      }
    }
  });
});
