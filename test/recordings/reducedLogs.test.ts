import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { audit } from '../../scripts/audit/audit.ts';
import { readCollection } from '../../scripts/audit/collection.ts';
import { reductionsOf } from '../../scripts/lab/chaos/reductions.mjs';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import type { Incident, IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { doubledOutages, stateContradictions } from '../support/contradictions.ts';
import { filesOfRun, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

/** Set SEED to cut the logs at other positions. */
const SEED = Number(process.env['SEED'] ?? 1);

/** The contradictions that remain with the default seed. Remove a line when it is fixed, and add none. */
const KNOWN_FAILURES = readFileSync(join(import.meta.dirname, 'knownContradictions.txt'), 'utf8').split('\n');

const wholeRuns = new Map<string, Snapshot>();

/** Opens all logs of a recording, once for all tests that compare with them. */
async function wholeRun(run: string): Promise<Snapshot> {
  const snapshot = wholeRuns.get(run) ?? (await snapshotOf(filesOfRun(run)));
  wholeRuns.set(run, snapshot);
  return snapshot;
}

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

const audited = async (snapshot: Snapshot, findings: IncidentsAnswer, pivots = 0): Promise<string[]> =>
  audit(await readCollection(snapshot, { findings, pivots })).map(({ text }) => text);

describe('less evidence contradicts no line, proven cause, outage or state, and lists no outage twice', () => {
  for (const [index, run] of RECORDED_RUNS.entries())
    it(run, async () => {
      const files = filesOfRun(run);
      const whole = await wholeRun(run);
      const complete = await incidents(whole);
      assert.ok(complete.servers > 1);
      const violations = [...doubledOutages(complete), ...(await audited(whole, complete, 1))];
      for (const [name, reducedFiles] of Object.entries(reductionsOf(files, SEED * 100 + index))) {
        const part = await snapshotOf(reducedFiles);
        const reduced = await incidents(part);
        const found = [
          ...contradictions(complete, reduced),
          ...stateContradictions((await findIncidents(whole)).history, (await findIncidents(part)).history),
          ...doubledOutages(reduced),
          ...(/^(?:without|only) /.test(name) ? await audited(part, reduced) : []),
        ];
        violations.push(...found.map((contradiction) => `${run}, ${name}: ${contradiction}`));
      }
      assert.deepEqual(
        violations,
        KNOWN_FAILURES.filter((line) => SEED === 1 && line.startsWith(`${run}, `)),
      );
    });
});

describe('no state is contradicted if', () => {
  for (const [situation, run, seed, name] of [
    ['a log begins after its server rejoined', 'limits', 2, 'all begin late'],
    ['a log ends in an election', 'incidents/rolling-restart', 2, 'zk-3 ends early'],
    ['a log ends before a new leader serves', 'limits', 2, 'all end early'],
    ['a start leaves no vote', 'observers', 2, 'only zk2'],
    ['a leader without a log steps down for lack of a frozen follower', 'failedStarts', 3, 'without zk3'],
    ['no line names the leader', 'hangsAndCuts/3.4', 4, 'without zk-5.log'],
    ['votes stop, and no log is from the leader', 'hangsAndCuts/3.4', 4, 'only zk-5.log'],
    ['a leader ends before the other log begins', 'failedStarts', 5, 'zk2 begins late, without zk1'],
    ["a leader's log lacks its stepping down", 'failedStarts', 3, 'all end early'],
    ['a frozen leader was replaced', 'hangsAndCuts/3.4', 5, 'zk-4.log begins late, without zk-1.log'],
    ['a log shows no role before a failure', 'hangsAndCuts/no-memory', 2, 'only zk-3.log'],
    ['peers receive votes in different orders', 'hangsAndCuts/second', 4, 'without zk-2.log'],
    ['only the leader shows a slow sync', 'hangsAndCuts/slow-links', 2, 'only zk-5.log'],
    ['a follower joins the next leader late', 'incidents/clocks-off', 3, 'without zk-5'],
    ['the only log is that of a frozen leader', 'incidents/clocks-off', 5, 'only zk-3'],
    ['a freeze interrupts an fsync', 'incidents/quorum-lost', 2, 'only zk-2'],
    ['a log ends in a sync', 'leaderCutOff', 5, 'zk-1 ends early'],
    ["a frozen leader's successor has no log", 'observers', 2, 'without zk2'],
    ["an observer's log ends in its start", 'observers', 3, 'all end early'],
  ] as const)
    it(situation, async () => {
      const files = filesOfRun(run);
      const reduced = reductionsOf(files, seed * 100 + RECORDED_RUNS.indexOf(run))[name];
      assert.ok(reduced);
      const whole = await findIncidents(await wholeRun(run));
      const part = await findIncidents(await snapshotOf(reduced));
      assert.deepEqual(stateContradictions(whole.history, part.history), []);
    });
});

it('does not say that the quorum was kept if a follower slept through a change of leader', async () => {
  const files = reductionsOf(filesOfRun('hangsAndCuts/3.4'), 100 + RECORDED_RUNS.indexOf('hangsAndCuts/3.4'));
  const answer = await incidents(await snapshotOf(files['only zk-3.log'] ?? {}));
  const change = answer.incidents.findLast(({ words }) => words.startsWith('Server 5 (leader) dropped out'));
  assert.match(change?.words ?? '', /Whether the quorum was kept is unknown without the log of server 5/);
});

it('a cause that several servers share is stated in the plural', async () => {
  const files = reductionsOf(filesOfRun('reconfig'), 400 + RECORDED_RUNS.indexOf('reconfig'));
  const answer = await incidents(await snapshotOf(files['only zk1'] ?? {}));
  assert.match(
    answer.incidents.map(({ words }) => words).join(' '),
    /Servers 2 and 3 dropped out after a reconfiguration/,
  );
});
