import assert from 'node:assert/strict';
import { it } from 'node:test';
import { type HostActions, hostActionsBefore } from '../../server/src/facts/actions/hostActions.ts';
import { incidents as listIncidents } from '../../server/src/findings/list/incidents.ts';
import { prepareProblems } from '../../server/src/findings/list/problems.ts';
import { faultsOf, troublesOf } from '../../server/src/findings/verdict/faults.ts';
import { nameActions } from '../../server/src/findings/verdict/precedingActions.ts';
import { incidentsBehind } from '../../server/src/findings/verdict/verdict.ts';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import { randomFrom } from '../support/noisyLogs.mjs';
import { listCases, withRecording } from '../support/recordings.ts';
import { snapshotIn } from './collected.ts';

const TRIALS_PER_FINDING = 200;
const MAX_SHARE = 0.05;

/** Moves all actions but the triggers. They keep their schedule, and their distance from the start of their log. */
const moved = (actions: HostActions, byMs: number, triggers: readonly RegExp[]): HostActions => ({
  ...actions,
  byHost: new Map(
    [...actions.byHost].map(([host, ofHost]) => [
      host,
      ofHost
        .filter(({ message }) => !triggers.some((trigger) => trigger.test(message)))
        .map((action) => ({ ...action, at: action.at + byMs, loggedSince: action.loggedSince + byMs })),
    ]),
  ),
});

it('names an action in at most 5% of the trials, if the actions have nothing to do with the fault', async (test) => {
  const random = randomFrom(90);
  let [trials, named] = [0, 0];
  for (const recording of listCases(['sites', 'secured-sites', 'stack', 'roots'])) {
    const check = recording.truth.checks.find((each) => each.check === 'preceded');
    if (check?.action === undefined) continue;
    const triggers = [new RegExp(check.action)];
    await withRecording(recording, async (folder) => {
      const snapshot = await snapshotIn(folder);
      const { incidents, problems } = await listIncidents(snapshot, { isBrief: true });
      const found = await findIncidents(snapshot);
      const context = { snapshot, cluster: found.cluster };
      const troubles = troublesOf(found, await prepareProblems(found, snapshot), context);
      const actions = await hostActionsBefore([], snapshot);
      // The logs also have the earlier stories of their site.
      const finding = [...incidents, ...problems].sort((a, b) => a.from - b.from).at(-1);
      const faults = finding ? faultsOf(finding, await incidentsBehind(finding, found, {}), context) : [];
      const [fault] = faults;
      const host = fault && ('onset' in fault ? fault.onset.hosts[0] : fault.process.host);
      const covered = actions.covered.get(host ?? '');
      if (!finding || !covered) return;
      for (let trial = 0; trial < TRIALS_PER_FINDING; trial++) {
        const byMs = finding.from - (covered.from + random(covered.to - covered.from));
        trials++;
        if (nameActions(faults, moved(actions, byMs, triggers), troubles, String).length > 0) named++;
      }
    });
  }
  test.diagnostic(`${named} of ${trials} trials named an action`);
  assert.ok(trials >= 15 * TRIALS_PER_FINDING, `only ${trials} trials`);
  assert.ok(named > 0 && named <= MAX_SHARE * trials, `${named} of ${trials} trials named an action`);
});
