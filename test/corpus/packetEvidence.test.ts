import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { runCli } from '../support/terminal.ts';
import { dataPath } from './dataFolder.ts';

const CORPUS = dataPath('corpus/capture');

/** Summarises each incident as `MYID CAUSE SECONDS`, with the id of the server that failed first. */
async function causesIn(cwd: string, ...paths: readonly string[]): Promise<string[]> {
  const { incidents } = JSON.parse(
    (await runCli(['incidents', '--json', ...paths], { cwd })).out,
  ) as IncidentsAnswer;
  return incidents.map(
    ({ first, cause, from, to }) => `${first.myid!} ${cause.kind} ${Math.round((to - from) / 1000)}`,
  );
}

describe('injected faults', () => {
  it('are found in the logs of two of the servers, with their cause and duration', async () => {
    assert.deepEqual(await causesIn(join(CORPUS, 'run1b'), 'zk-1', 'zk-2'), [
      '3 stood-still 12',
      '1 network 9',
      '3 network 9',
    ]);
  });
});
