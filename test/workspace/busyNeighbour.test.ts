import assert from 'node:assert/strict';
import { it } from 'node:test';
import { collected, type FormName, type ProgramLog } from '../../scripts/cases/collectors.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { LogFolder } from '../support/logFolder.ts';
import { filesOfRun, isServerLog } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

const SERVERS = Object.entries(filesOfRun('incidents/rolling-restart'))
  .filter(([path]) => isServerLog(path))
  .map(([path, text]): ProgramLog => ({
    host: path.split('/')[0] ?? '',
    program: 'zookeeper',
    lines: text.trimEnd().split('\n'),
  }));

/** Writes 1.2 MB in the millisecond before each start of a server but the first ones. */
function neighbour(): ProgramLog {
  const starts = SERVERS.flatMap(({ lines }) =>
    lines.filter((line) => line.includes('Reading configuration')).slice(1),
  );
  const times = starts.map((line) => Date.parse(`${line.slice(0, 23).replace(',', '.')}Z`) - 1).sort();
  const lineAt = (ms: number): string => `${new Date(ms).toISOString()} INFO served ${'/orders'.repeat(170)}`;
  return {
    host: 'shop',
    program: 'web',
    lines: times.flatMap((ms) => Array<string>(1_000).fill(lineAt(ms))),
  };
}

async function findingsIn(form: FormName, logs: readonly ProgramLog[]): Promise<string[]> {
  const { out } = await runCli([
    'incidents',
    new LogFolder(collected(form, logs)).path,
    '--json',
    '--zone',
    'UTC',
  ]);
  const { incidents } = JSON.parse(out) as IncidentsAnswer;
  return incidents.map(({ cause, from, to, noWritesMs }) => `${cause.id} ${from} ${to} ${noWritesMs}`);
}

for (const form of ['Compose', 'rsyslog as JSON'] as const)
  it(`a busy neighbour hides no restart: ${form}`, async () =>
    assert.deepEqual(await findingsIn(form, [...SERVERS, neighbour()]), await findingsIn('plain', SERVERS)));
