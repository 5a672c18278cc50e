import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/features/incidents/incidents.ts';
import type { Incident, IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import type { Files } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

/** Set SEED to cut the logs at other positions. */
const SEED = Number(process.env['SEED'] ?? 1);

type Random = () => number;

function randomFrom(seed: number): Random {
  let state = seed * 7_919 + 104_729;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}

/** Returns the files with `change` applied to the list of records of each server log. */
const withRecords = (files: Files, change: (records: string[]) => string[]): Files =>
  Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path,
      isServerLog(path) ? change(text.split(/^(?=\[?\d{4}-\d\d-\d\d)/m)).join('') : text,
    ]),
  );

const MUTATIONS: Readonly<Record<string, (files: Files, random: Random) => Files>> = {
  'without one server': (files, random) => {
    const logs = Object.keys(files).filter(isServerLog);
    const [server = ''] = logs[Math.floor(random() * logs.length)]?.split(/[\\/]/) ?? [];
    return Object.fromEntries(Object.entries(files).filter(([path]) => !path.startsWith(server)));
  },
  'without the starts of the logs': (files, random) =>
    withRecords(files, (records) => records.slice(random() * records.length)),
  'without the ends of the logs': (files, random) =>
    withRecords(files, (records) => records.slice(0, 1 + random() * records.length)),
  'at level WARN': (files) =>
    withRecords(files, (records) => records.filter((record) => /^.{0,50}\b(?:WARN|ERROR)\b/.test(record))),
};

/** Cause ids that name only a symptom, such as a failed start, and so contradict no real cause. */
const SYMPTOM_IDS = /^(?:unknown\/|ended\/(?:unclear|start-failed))/;

const provenCause = ({ cause: { id, certainty } }: Incident): string | undefined =>
  certainty === 'proven' && !SYMPTOM_IDS.test(id) ? id : undefined;

/** Lists the proven causes and "No incident found" periods in `reduced` that `complete` contradicts. */
function contradictions(complete: IncidentsAnswer, reduced: IncidentsAnswer): string[] {
  const changed = reduced.incidents.flatMap((incident) => {
    const id = provenCause(incident);
    const overlapping = complete.incidents.filter(
      ({ from, to }) => from <= incident.to && incident.from <= to,
    );
    const knownIds = overlapping.flatMap(({ cause, alsoSeen }) =>
      [cause, ...alsoSeen].map((other) => other.id),
    );
    const isKept = [incident.cause, ...incident.alsoSeen].some((cause) => knownIds.includes(cause.id));
    return id !== undefined && overlapping.some(provenCause) && !isKept
      ? `${knownIds.join(', ')} became ${id}: ${incident.words}`
      : [];
  });
  const allClear = reduced.notes.find((note) => note.startsWith('No incident found between'));
  const [from = NaN, to = NaN] = (allClear?.match(/\d{4}-\S+ \S+ (?:UTC|[+-]\d\d:\d\d)/g) ?? []).map(
    Date.parse,
  );
  // A server notices an outage only after a timeout, and a truncated log may end before that.
  const hidden = complete.incidents
    .flatMap(({ outages }) => outages)
    .filter((outage) => outage.from >= from && outage.to <= to)
    .map(({ node, how }) => `${node} ${how}, but: ${allClear}`);
  return [...changed, ...hidden];
}

describe('with less evidence, no proven cause changes, and no outage is reported as "No incident found"', () => {
  for (const [index, run] of RECORDED_RUNS.entries())
    it(run, async () => {
      const files = filesOfRun(run);
      const random = randomFrom(SEED * 100 + index);
      const complete = await incidents(await snapshotOf(files));
      assert.ok(complete.servers > 1);
      const violations: string[] = [];
      for (const [name, mutate] of Object.entries(MUTATIONS)) {
        const reduced = await incidents(await snapshotOf(mutate(files, random)));
        violations.push(
          ...contradictions(complete, reduced).map((contradiction) => `${name}: ${contradiction}`),
        );
      }
      assert.deepEqual(violations, []);
    });
});
