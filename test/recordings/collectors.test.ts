import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import {
  collected,
  COLLECTORS,
  type FormName,
  mainLogsIn,
  type ProgramLog,
} from '../../scripts/cases/collectors.ts';
import { LogFolder } from '../support/logFolder.ts';
import { withRecording } from '../support/recordings.ts';
import { runCli } from '../support/terminal.ts';
import { someRecordings } from './collected.ts';

const SEED = process.env['SEED'] ?? '1';

/** Picks some items by the seed and a key. */
function some<Item>(items: readonly Item[], count: number, keyOf: (item: Item) => string): Item[] {
  const rank = (item: Item): string =>
    createHash('sha1')
      .update(SEED + keyOf(item))
      .digest('hex');
  return items
    .toSorted((a, b) => rank(a).localeCompare(rank(b)))
    .slice(0, process.env['CASES'] ? Infinity : count);
}

/** Lists the servers and findings, with the hosts that their names point at. */
async function answerOf(form: FormName, logs: readonly ProgramLog[]): Promise<string[]> {
  const { path } = new LogFolder(collected(form, logs));
  const { out } = await runCli(['incidents', path, '--json', '--no-cache', '--zone', '*=UTC']);
  const answer = JSON.parse(out) as IncidentsAnswer;
  const hostIn = (name: string): string =>
    (/[!/]|[\da-f]{12}/.test(name) ? undefined : logs.find(({ host }) => name.includes(host))?.host) ?? name;
  return [
    ...answer.ensembles.flatMap(({ servers }) =>
      servers.map(({ myid, node }) => `server ${myid} on ${hostIn(node)}`),
    ),
    ...answer.incidents.flatMap(({ affectedClients = [] }) =>
      affectedClients.map(({ name }) => `client on ${hostIn(name)}`),
    ),
    ...answer.problems.map(({ subject = '' }) => `problem of ${hostIn(subject)}`),
    ...[...answer.incidents, ...answer.problems].map(
      ({ cause, from }) =>
        `${cause.certainty} ${cause.id} of ${cause.servers.map(({ myid }) => myid).join()} at ${from}`,
    ),
  ].sort();
}

describe("a collector's form changes no server, finding or host", () => {
  const pick = (set: string, names: RegExp): ReturnType<typeof someRecordings> =>
    some(
      someRecordings([set], 1).filter(({ name }) => name.startsWith(set) && names.test(name)),
      3,
      ({ name }) => name,
    );
  for (const recording of [...pick('faults', /./), ...pick('sites', /kafka-2\.8|hbase-rs|hbase-quorum/)])
    it(recording.name, () =>
      withRecording(recording, async (folder) => {
        const logs = mainLogsIn(folder);
        const expected = await answerOf('plain', logs);
        assert.ok(expected.some((row) => row.startsWith('server')));
        for (const form of some(COLLECTORS, 6, (name) => recording.name + name))
          assert.deepEqual([form, await answerOf(form, logs)], [form, expected]);
      }),
    );
});
