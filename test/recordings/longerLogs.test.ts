import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { stamp } from '../../server/src/log/instant.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import type { Files } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

/**
 * The number of evenly spread points at which each recording is truncated. Set CUTS to try more.
 */
const CUTS = Number(process.env['CUTS'] ?? 4);

const RECORD_START = /^(?=\[?\d{4}-\d\d-\d\d)/m;

interface TimedRecord {
  readonly text: string;
  readonly at: number;
}

/** Splits each server log into records with epoch times, since servers may log in different time zones. */
async function recordsByPath(files: Files): Promise<Map<string, TimedRecord[]>> {
  const dated = await (await snapshotOf(files)).datedLogs();
  const logs = Object.entries(files).filter(([path]) => isServerLog(path));
  return new Map(
    logs.map(([path, content]) => {
      const { clock } = dated.find(({ log }) => log.uri.endsWith(path.replaceAll('\\', '/'))) ?? {};
      assert.ok(clock, path);
      const records = content.split(RECORD_START).map((text) => {
        const [, day, time, ms] = /(\d{4}-\d\d-\d\d).(\d\d:\d\d:\d\d).(\d{3})/.exec(text) ?? [];
        return { text, at: clock.toInstant(stamp(Date.parse(`${day}T${time}.${ms}Z`))) };
      });
      return [path, records];
    }),
  );
}

/** Returns copies of the files with the server logs truncated at ever later times, then the originals. */
async function cutsOf(files: Files): Promise<Files[]> {
  const logs = await recordsByPath(files);
  const times = [...logs.values()]
    .flatMap((records) => records.map(({ at }) => at))
    .filter(Number.isFinite)
    .sort((a, b) => a - b);
  const cuts = Array.from({ length: CUTS }, (_, index) => {
    const end = times[Math.floor(((index + 1) * times.length) / (CUTS + 1))] ?? 0;
    const cut = [...logs].map(([path, records]): [string, string] => [
      path,
      records.flatMap(({ text, at }) => (at > end ? [] : text)).join(''),
    ]);
    return { ...files, ...Object.fromEntries(cut) };
  });
  return [...cuts, files];
}

/** Cause ids that name only a symptom, such as a crash, and so may be replaced by a real cause. */
const SYMPTOM_IDS = /^(?:unknown\/|ended\/(?:unclear|start-failed|crashed))/;

const causesOf = ({ incidents: found, problems }: IncidentsAnswer) => [
  ...found.flatMap(({ cause, alsoSeen, from, to }) =>
    [cause, ...alsoSeen].map((finding) => ({ ...finding, from, to })),
  ),
  ...problems.map(({ cause, from, to }) => ({ ...cause, from, to })),
];

/** Later lines may date the start of an outage more exactly, by up to this much, in ms. */
const TOLERANCE_MS = 1_000;

/** Lists the proven causes in `shorter` that `longer` no longer has for that time. */
function lostCauses(shorter: IncidentsAnswer, longer: IncidentsAnswer): string[] {
  const kept = causesOf(longer);
  // GC logs are not cut, so they may continue after the server logs.
  return causesOf(shorter)
    .filter(({ from }) => from <= (shorter.span?.to ?? Infinity))
    .filter(({ id, certainty }) => certainty === 'proven' && !SYMPTOM_IDS.test(id))
    .filter(
      ({ id, from, to }) =>
        !kept.some(
          (other) => other.id === id && other.from <= to + TOLERANCE_MS && from <= other.to + TOLERANCE_MS,
        ),
    )
    .map(({ id, words, from }) => `${id} at ${new Date(from).toISOString()}: ${words}`);
}

describe('longer logs never lose a proven cause', () => {
  for (const run of RECORDED_RUNS)
    it(run, async () => {
      const earlier: IncidentsAnswer[] = [];
      for (const files of await cutsOf(filesOfRun(run))) {
        const answer = await incidents(await snapshotOf(files), { isBrief: true });
        const lost = new Set(earlier.flatMap((shorter) => lostCauses(shorter, answer)));
        assert.deepEqual([...lost], []);
        earlier.push(answer);
      }
    });
});
