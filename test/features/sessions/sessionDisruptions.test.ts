import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { explainSessionId } from '../../../server/src/features/sessions/session.ts';
import { isSmallEnoughToAnalyse, withDisruptions } from '../../../server/src/findings/clients/disruptions.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../../server/src/workspace/snapshot.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../../support/clientLogs.ts';
import { ensemble, type Files } from '../../support/diagnosis.ts';
import { reconnects, timesOut } from '../../support/hostLogs.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { explainSession } from '../../support/sessionDiagnosis.ts';

function snapshotOf(files: Files): Promise<Snapshot> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [new LogFolder(files).uri()], settings: DEFAULT_SETTINGS });
  return workspace.snapshot();
}

/** A client that loses its connection once a minute from 10:02, and gets it back each time. */
function clientWithLosses(count: number): Files {
  const lines = Array.from({ length: count }, (_, index) => {
    const minute = `10:${String(2 + index).padStart(2, '0')}`;
    return `${timesOut(`${minute}:04`, 4_002)}\n${reconnects(`${minute}:05`)}`;
  });
  return { 'app/app.log': kafkaLog(javaConnects('10:01:00'), ...lines) };
}

describe('the disruptions of a session', () => {
  it('are the latest 50, with a count of the earlier ones', async () => {
    const { disruptions = [], earlierDisruptions } = await explainSession(clientWithLosses(53));
    assert.deepEqual([disruptions.length, earlierDisruptions?.count], [50, 3]);
  });

  it('have no such count if all are listed', async () => {
    const { disruptions = [], earlierDisruptions } = await explainSession(clientWithLosses(2));
    assert.deepEqual([disruptions.length, earlierDisruptions], [2, undefined]);
  });

  it('are none without an analysis, if no log has a line about that session', async () => {
    const snapshot = await snapshotOf(serversWithSessions());
    const lookup = { catalogue: await snapshot.sessions.all(), nameOf: String };
    const withoutAnalysis = async (id: string): Promise<unknown> =>
      (await withDisruptions(explainSessionId(id, lookup)!, snapshot, 0)).disruptions;
    assert.deepEqual(await withoutAnalysis('0x100007a1b2c0009'), []);
    assert.equal(await withoutAnalysis(FIRST_SESSION), undefined);
  });

  it('are searched for at once only in logs of at most the given size', async () => {
    const files = ensemble();
    const bytes = Object.values(files).join('').length;
    const snapshot = await snapshotOf(files);
    assert.equal(isSmallEnoughToAnalyse(snapshot, bytes), true);
    assert.equal(isSmallEnoughToAnalyse(snapshot, bytes - 1), false);
  });
});

describe('the search for a session', () => {
  it('finds its id in a line that does not call it a session', async () => {
    const snapshot = await snapshotOf(
      ensemble({ 1: [`10:02:00 INFO Plugin: The lock now belongs to ${FIRST_SESSION}`] }),
    );
    const lookup = { catalogue: await snapshot.sessions.all(), nameOf: String };
    const { logs } = explainSessionId(FIRST_SESSION, lookup)!;
    assert.equal(logs?.seen?.lines, 1);
  });
});
