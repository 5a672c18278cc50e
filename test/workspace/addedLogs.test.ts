import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { oneOf, seeded } from '../log/random.ts';
import type { Files } from '../support/diagnosis.ts';
import { filesOfRun, isServerLog, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';

type Random = () => number;

/** Set `SEEDS` to try more additions on each recording. */
const SEEDS = Number(process.env['SEEDS'] ?? 1);

/** Lists the findings of the ensemble that has the file at `path`. */
async function findingsOf(files: Files, path: string): Promise<string[]> {
  const ensembles = await (await snapshotOf(files)).ensembles();
  const own = ensembles.find(({ logs }) => logs.some(({ uri }) => uri.endsWith(path)));
  assert.ok(own);
  const answer = await incidents(own, { isBrief: true });
  return [...answer.incidents, ...answer.problems].map(
    ({ cause, from, to, ...rest }) =>
      `${cause.id} ${cause.certainty} ${cause.servers.map(({ myid }) => myid).join()} ${from} ${to} ${'count' in rest ? rest.count : rest.noWritesMs}`,
  );
}

/** Chooses where an added file lands: beside one of the logs, above them, or in a folder of its own. */
function placeFor(path: string, number: number, random: Random): string {
  const numbered = path.replace(/\.log/, ` (${number}).log`);
  const name = numbered.slice(numbered.lastIndexOf('/') + 1);
  return oneOf(random, [numbered, name, `backup/${name}`]);
}

/** A second download of a log, or an earlier and shorter one. */
function copyIn(files: Files, random: Random): Files {
  const [path, text] = oneOf(
    random,
    Object.entries(files).filter(([name]) => name.includes('.log')),
  );
  const end = random() < 0.5 ? text.length : text.indexOf('\n', text.length * (0.3 + 0.6 * random())) + 1;
  return { [placeFor(path, 1, random)]: text.slice(0, end) };
}

/** The recordings whose logs have their servers' addresses. Without any, a stray log cannot be told apart. */
const WITH_ADDRESSES = RECORDED_RUNS.filter(
  (run) => !/no-memory|slow-links|limits|stalledDisks|wrongPorts/.test(run),
);

/** A log of another recording, moved to another host and network. */
function strayFor(run: string, path: string, random: Random): Files {
  const other = filesOfRun(
    oneOf(
      random,
      WITH_ADDRESSES.filter((candidate) => candidate !== run),
    ),
  );
  const [, text] = oneOf(
    random,
    Object.entries(other).filter(([name]) => isServerLog(name)),
  );
  const moved = text
    .replaceAll(/host\.name=\S+/g, 'host.name=billing')
    .replaceAll(/\b(?:10|127|172|192)\.\d{1,3}\.\d{1,3}\.(?=\d)/g, '198.51.100.');
  return { [placeFor(path, 2, random)]: moved };
}

describe("a copy and another ensemble's log change no finding", () => {
  for (const [index, run] of RECORDED_RUNS.entries())
    it(`of ${run}`, async () => {
      const files = filesOfRun(run);
      const paths = Object.keys(files).filter(isServerLog);
      const expected = await findingsOf(files, paths[0] ?? '');
      for (let round = 1; round <= SEEDS; round++) {
        const seed = 1_000 * round + index;
        const random = seeded(seed);
        const added = { ...copyIn(files, random), ...strayFor(run, oneOf(random, paths), random) };
        const input = `seed ${seed}: ${Object.keys(added).join(', ')}`;
        assert.deepEqual(
          { input, findings: await findingsOf({ ...files, ...added }, paths[0] ?? '') },
          { input, findings: expected },
        );
      }
    });
});
