import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { describe, it } from 'node:test';
import { collected, mainLogsIn, type ProgramLog, rowsOf } from '../../scripts/cases/collectors.ts';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Event, eventsOf, PLATFORMS } from '../support/platforms.ts';
import { withRecording } from '../support/recordings.ts';
import { type CommandOptions, runCli } from '../support/terminal.ts';
import { someRecordings } from './collected.ts';

const SEED = process.env['SEED'] ?? '1';

/** Returns a number from 0 to 1 that depends only on the seed and a key. */
const chance = (...key: unknown[]): number =>
  createHash('sha1')
    .update([SEED, ...key].join())
    .digest()
    .readUInt32BE() /
  2 ** 32;

const shuffled = <Item>(items: readonly Item[], keyOf: (item: Item, at: number) => unknown): Item[] =>
  items
    .map((item, at) => ({ item, rank: chance(keyOf(item, at)) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);

const inTurn = (events: readonly Event[]): Event[] => shuffled(events, ({ host, program }) => host + program);

const ORDERS = Object.entries<(events: readonly Event[]) => readonly Event[]>({
  'oldest first': (events) => events,
  'newest first': (events) => events.toReversed(),
  'one source after another': inTurn,
  'one source after another, newest first': (events) => inTurn(events).reverse(),
  unsorted: (events) => shuffled(events, (_, at) => at),
});

const NEIGHBOUR_LINES = 5_000;

/** Writes 5 MB in four bursts, each at the time of some line of the logs. */
function neighbourOf(logs: readonly ProgramLog[], key: string): ProgramLog {
  const rows = rowsOf(logs);
  const starts = [1, 2, 3, 4]
    .map((burst) => rows[Math.floor(chance(key, burst) * rows.length)]?.at ?? 0)
    .sort();
  const lines = starts.flatMap((start) =>
    Array.from(
      { length: NEIGHBOUR_LINES / starts.length },
      (_, at) => `${new Date(start + (at >> 7)).toISOString()} INFO served ${'/orders'.repeat(140)}`,
    ),
  );
  return { host: 'shop', program: 'web', lines };
}

async function findingsIn(path: string, options?: CommandOptions): Promise<string[]> {
  const { out } = await runCli(['incidents', path, '--json', '--no-cache', '--zone', '*=UTC'], options);
  const { incidents, problems, servers } = JSON.parse(out) as IncidentsAnswer;
  const findings = [...incidents, ...problems].map(
    ({ cause, from, to }) =>
      `${cause.certainty} ${cause.id} of ${cause.servers.map(({ myid }) => myid).join()} from ${from} to ${to}`,
  );
  return [`${servers} servers`, ...findings.sort()];
}

describe('no platform, order, neighbour or pipe changes a cause, a server or a time', () => {
  // The folders of `healthy-two-ensembles` are not hosts.
  const all = someRecordings(['faults', 'sites'], 1).filter(({ name }) =>
    /^faults\/(?!healthy-two)|kafka-2\.8|hbase-rs|hbase-quorum/.test(name),
  );
  const recordings = shuffled(all, ({ name }) => name);
  for (const [at, [file, write]] of Object.entries(PLATFORMS).entries()) {
    const recording = recordings[at % recordings.length]!;
    const [orderName, order] = ORDERS[Math.floor(chance(file, 'order') * ORDERS.length)]!;
    const isPiped = chance(file, 'pipe') < 1 / 3;
    it(`${recording.name} as ${file}, ${orderName}${isPiped ? ', piped' : ''}`, () =>
      withRecording(recording, async (folder) => {
        const logs = mainLogsIn(folder);
        const text = write(order(eventsOf([...logs, neighbourOf(logs, file)])));
        const found = await (isPiped
          ? findingsIn('-', { input: text })
          : findingsIn(new LogFolder({ [file]: text }).path));
        assert.deepEqual(found, await findingsIn(new LogFolder(collected('plain', logs)).path));
      }));
  }
});
