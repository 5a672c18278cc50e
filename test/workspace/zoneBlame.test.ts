import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS } from '../support/recordedRuns.ts';
import { shiftTimestamps } from '../support/shiftedLog.ts';

/** Returns the notes about the server logs of a recording, of which the first is ahead. */
async function notesWith(aheadMs: number): Promise<string> {
  const run = RECORDED_RUNS.find((name) => name.endsWith('rolling-restart')) ?? assert.fail('No recording');
  const logs = Object.entries(filesOfRun(run))
    .filter(([path]) => isServerLog(path))
    .map(([path, text], index): [string, string] => [
      path,
      index === 0 ? shiftTimestamps(text, { aheadMs }) : text,
    ]);
  const { notes } = await diagnose(Object.fromEntries(logs), []);
  return notes.join('\n');
}

describe('the offset of a server whose time zone is assumed', () => {
  it('is blamed on the time zone if it is close to one', async () =>
    assert.match(await notesWith(3_604_000), /ahead of .* time zone is probably wrong/));

  it('is only stated if it is minutes from any', async () =>
    assert.match(await notesWith(3_419_000), /ahead of server \d \(corrected\)\.$/m));
});
