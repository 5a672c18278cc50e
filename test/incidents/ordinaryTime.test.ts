import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import { instant } from '../../server/src/log/instant.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import type { Files } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';
import { shiftTimestamps } from '../support/shiftedLog.ts';

const HOUR_MS = 3_600_000;

/** A number from 0 to 1. Set SEED to choose others. */
const random = (key: string): number =>
  createHash('sha1')
    .update(`${process.env['SEED'] ?? 1}${key}`)
    .digest()
    .readUInt32BE() /
  2 ** 32;

/** The first sentence of the summary, which names the servers and the cause. */
const firstFinding = async (snapshot: Snapshot): Promise<string | undefined> =>
  (await incidents(snapshot)).summary[0]?.words.split('. ')[0];

/** Splits each server log at a moment before the first incident, at which the ensemble was healthy, if any. */
async function splitLogs(run: string, files: Files, snapshot: Snapshot): Promise<[string, string, string][]> {
  const { cluster, history, serverIncidents } = await findIncidents(snapshot);
  const until = Math.min(...serverIncidents.map(({ from }) => from)) - 1_000;
  const healthy = history
    .phasesIn({ from: 0, to: until })
    .findLast(({ writes, states }) => writes === 'yes' && states.every(({ serving }) => serving !== 'no'));
  const at = healthy ? healthy.from + (0.3 + 0.4 * random(run)) * (healthy.to - healthy.from) : 0;
  return Object.entries(files).flatMap(([name, content]): [string, string, string][] => {
    const { clock } = cluster.logs.find(({ log }) => log.uri.endsWith(`/${name}`)) ?? {};
    if (!clock || !isServerLog(name)) return [];
    const [text, cut] = [content, clock.toStamp(instant(at))];
    const index =
      [...text.matchAll(/^\[?([\d-]{10})[ T]([\d:]{8})[,.](\d{3})/gm)].find(
        ([, day, time, ms]) => Date.parse(`${day}T${time}.${ms}Z`) > cut,
      )?.index ?? text.length;
    return [[name, text.slice(0, index), text.slice(index)]];
  });
}

describe('quiet hours or an earlier healthy day leave the first finding as it is', () => {
  for (const run of RECORDED_RUNS)
    it(run, async () => {
      // The uptimes in GC logs would contradict the added time.
      const files = Object.fromEntries(
        Object.entries(filesOfRun(run)).filter(([name]) => !name.includes('gc.log')),
      );
      const snapshot = await snapshotOf(files);
      const expected = await firstFinding(snapshot);
      assert.ok(expected);
      const [quiet, earlierDay] = [{ ...files }, { ...files }];
      const quietMs = Math.round((2 + 20 * random(`hours of ${run}`)) * HOUR_MS);
      for (const [name, healthy, rest] of await splitLogs(run, files, snapshot)) {
        quiet[name] = shiftTimestamps(healthy, { aheadMs: -quietMs }) + rest;
        // Writes on that day would be lost, because the recording starts with an empty database.
        const idle = healthy.replace(
          /^.*(?:Creating new log file|Snapshotting|Getting a|maxCommittedLog).*\n/gm,
          '',
        );
        // Number 2 leaves a gap in the rotation, and number 1 shows a restart.
        const number = random(`gap in ${run}`) < 0.5 ? 1 : 2;
        if (idle)
          earlierDay[`${name}.${number}`] = shiftTimestamps(idle, { aheadMs: -quietMs - 24 * HOUR_MS });
      }
      assert.deepEqual(
        {
          quiet: await firstFinding(await snapshotOf(quiet)),
          earlierDay: await firstFinding(await snapshotOf(earlierDay)),
        },
        { quiet: expected, earlierDay: expected },
      );
    });
});
