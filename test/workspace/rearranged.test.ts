import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { oneOf, seeded } from '../log/random.ts';
import type { Files } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, snapshotOf } from '../support/recordedRuns.ts';

interface HostFile {
  readonly host: string;
  readonly name: string;
  readonly text: string;
}

type Random = () => number;
type Layout = (files: readonly HostFile[], random: Random) => (readonly [path: string, text: string])[];

const recordsOf = (text: string): string[] => text.split(/(?<=\n)(?=\[?\d{4}-\d\d-\d\d)/);
const shuffled = <Item>(items: readonly Item[], random: Random): Item[] =>
  items
    .map((item) => ({ item, key: random() }))
    .sort((a, b) => a.key - b.key)
    .map(({ item }) => item);

const tidy: Layout = (files) => files.map(({ host, name, text }) => [`${host}/${name}`, text]);

const LAYOUTS: Readonly<Record<string, Layout>> = {
  'with the host in each name': (files, random) => {
    const [separator, isPrefix] = [oneOf(random, ['-', '_', '.']), random() < 0.5];
    return files.map(({ host, name, text }) => [
      isPrefix ? host + separator + name : name.replace('.', `${separator}${host}.`),
      text,
    ]);
  },
  'in a folder for each kind': (files) =>
    files.map(({ host, name, text }) => [name.replace('.', `/${host}.`), text]),
  'as a browser names downloads': (files, random) =>
    shuffled(files, random).map(({ name, text }, at, all) => {
      const copies = all.slice(0, at).filter((other) => other.name === name).length;
      return [`Downloads/${copies === 0 ? name : name.replace(/\.\w+$/, ` (${copies})$&`)}`, text];
    }),
  'joined by cat': (files, random) => {
    const logs = shuffled(files, random).filter(({ name }) => isServerLog(name));
    return [
      ['all.log', logs.map(({ text }) => text).join('')],
      ...files.flatMap(({ host, name, text }) =>
        isServerLog(name) ? [] : [[`${host}-${name}`, text] as const],
      ),
    ];
  },
  'rotated at any record': (files, random) =>
    tidy(files, random).flatMap(([path, text]) => {
      if (!isServerLog(path)) return [[path, text]];
      const records = recordsOf(text);
      const cut = Math.floor(records.length * (0.1 + 0.8 * random()));
      return [
        [`${path}.1`, records.slice(0, cut).join('')],
        [path, records.slice(cut).join('')],
      ];
    }),
};

/** Drops a server's first start and election. */
function withoutStart(file: HostFile): HostFile {
  const records = recordsOf(file.text);
  const joined = records.findIndex((record) => record.includes(' - broadcast'));
  return isServerLog(file.name) ? { ...file, text: records.slice(joined + 1).join('') } : file;
}

/** Lists the category, servers and seconds without writes of each incident. */
async function answerOf(files: Files): Promise<string[]> {
  return (await incidents(await snapshotOf(files))).incidents.map(
    ({ cause, noWritesMs }) =>
      `${cause.id.split('/')[0]} ${cause.servers.map(({ myid }) => myid).join()} ${Math.round(noWritesMs / 1000)}`,
  );
}

const RUNS = ['../../samples/recorded/incident', 'incidents/loss-freeze-kill', 'incidents/quorum-lost'];

for (const [seed, run] of RUNS.entries())
  for (const beginsLate of [false, true])
    describe(`the logs of ${run}${beginsLate ? ' without their starts' : ''} give the same incidents`, () => {
      const files = Object.entries(filesOfRun(run))
        .filter(([path]) => path.includes('.log'))
        .map(([path, text]) => ({ host: path.split('/')[0] ?? '', name: path.split('/').at(-1) ?? '', text }))
        .map((file) => (beginsLate ? withoutStart(file) : file));
      const answerIn = (layout: Layout): Promise<string[]> =>
        answerOf(Object.fromEntries(layout(files, seeded(2 * seed + Number(beginsLate) + 1))));
      let expected: string[] | undefined;
      for (const [title, layout] of Object.entries(LAYOUTS))
        it(title, async () => {
          expected ??= await answerIn(tidy);
          assert.notDeepEqual(expected, []);
          assert.deepEqual(await answerIn(layout), expected);
        });
    });
