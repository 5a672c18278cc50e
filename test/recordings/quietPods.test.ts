// Reduces recordings from Kubernetes to level ERROR, as in a chart's default. `CASES=helm,kubernetes` tries all,
// `TRIALS=3` also leaves some pods at INFO, and `SEED` draws others.
import assert from 'node:assert/strict';
import { readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { categoryOf, isUnknownCause } from '../../server/src/protocol/causeTraits.ts';
import type { IncidentCause, IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { oneOf, seeded } from '../log/random.ts';
import { pathsUnder } from '../support/platform.ts';
import { listCases, withRecording } from '../support/recordings.ts';
import { runCli } from '../support/terminal.ts';

const TRIALS = Number(process.env['TRIALS'] ?? 1);
const random = seeded(Number(process.env['SEED'] ?? 1));
const RECORDINGS = process.env['CASES']
  ? listCases(process.env['CASES'].split(','))
  : ['helm', 'kubernetes'].map((set) => oneOf(random, listCases([set])));

const SERVER_POD = /(?:zookeeper|zk|zk-new)-(\d)(?![a-z\d])/;
/** The prefix of `kubectl logs --prefix`, or the title of a log in a dump. */
const SOURCE = /^\[pod\/\S+|^==== START .*/;
const LEVEL = /\d:\d\d[,.]\d{3}\]? (?:\[myid:\d*\] - )?(DEBUG|INFO|WARN|ERROR)\b/;
/** These say only that a server was gone, or what a client saw. */
const OBSERVATIONS = /^(?:ended\/(?:stopped|unclear)|quorum-lost\/|unreachable-port\/client-)/;

/** Removes the records below ERROR of some pods, with their stack traces. The start script's lines stay. */
function withOnlyErrors(text: string, path: string, isQuiet: (source: string) => boolean): string {
  const kept: string[] = [];
  let source = path;
  let isDropped = false;
  for (const line of text.split('\n')) {
    const next = line.startsWith('==== END') ? path : (SOURCE.exec(line)?.[0] ?? source);
    if (next !== source) isDropped = false;
    source = next;
    const level = LEVEL.exec(line)?.[1];
    if (level) isDropped = level !== 'ERROR' && isQuiet(source);
    if (!isDropped) kept.push(line);
  }
  return kept.join('\n');
}

/** Of the kubelet's folders for pods of one name, finds those that began before the last. */
function replacedLogs(folder: string, paths: readonly string[]): string[] {
  const logs = paths.flatMap((path) => {
    const [, pod, uid] = /_([^_]+)_([\da-f-]{36})/.exec(path) ?? [];
    return pod ? { path, pod, uid, began: readFileSync(join(folder, path), 'utf8').slice(0, 30) } : [];
  });
  return logs
    .filter(({ pod, uid, began }) =>
      logs.some((other) => other.pod === pod && other.uid !== uid && other.began > began),
    )
    .map(({ path }) => path);
}

function reduce(folder: string, ordinals: readonly number[]): void {
  const paths = pathsUnder(folder).filter((path) => statSync(join(folder, path)).isFile());
  const replaced = replacedLogs(folder, paths);
  const isQuiet = (source: string): boolean => ordinals.includes(Number(SERVER_POD.exec(source)?.[1]));
  for (const path of paths) {
    const file = join(folder, path);
    if (replaced.includes(path)) rmSync(file);
    else writeFileSync(file, withOnlyErrors(readFileSync(file, 'utf8'), path, isQuiet));
  }
}

const answerIn = async (cwd: string): Promise<IncidentsAnswer> =>
  JSON.parse((await runCli(['incidents', '.', '--json'], { cwd })).out) as IncidentsAnswer;

const causesIn = ({ incidents, problems }: IncidentsAnswer): IncidentCause[] => [
  ...incidents.flatMap(({ cause, alsoSeen }) => [cause, ...alsoSeen]),
  ...problems.map(({ cause }) => cause),
];

function contradictions(reduced: IncidentsAnswer, whole: IncidentsAnswer): string[] {
  const categories = new Set(causesIn(whole).map(categoryOf));
  const causes = causesIn(reduced)
    .filter((cause) => cause.certainty !== 'possible' && !isUnknownCause(cause))
    .filter((cause) => !categories.has(categoryOf(cause)) && !OBSERVATIONS.test(cause.id));
  const stops = whole.incidents.filter(({ verdict }) => verdict?.state?.writes === 'no');
  const kept = [...reduced.incidents, ...reduced.problems].filter(
    ({ verdict, from, to }) =>
      verdict?.state?.writes === 'yes' && stops.some((stop) => from <= stop.from && stop.from <= to),
  );
  const allClears = reduced.notes.filter((note) => /^No (?:incident found|server dropped out)/.test(note));
  return [
    ...(reduced.servers === whole.servers ? [] : [`${reduced.servers} of ${whole.servers} servers`]),
    ...causes.map(({ id, words }) => `${id}: ${words}`),
    ...kept.map(({ words }) => `quorum kept: ${words}`),
    ...(whole.incidents.length > 0 ? allClears : []),
  ];
}

describe('pods that log only errors', () => {
  for (const recording of RECORDINGS)
    it(`stay servers, and contradict nothing in ${recording.name}`, async () => {
      const whole = await withRecording(recording, answerIn);
      const found: string[] = [];
      for (let trial = 0; trial < TRIALS; trial++) {
        const ordinals = [0, 1, 2, 3, 4].filter(() => trial === 0 || random() < 0.6);
        const reduced = await withRecording(recording, (folder) => {
          reduce(folder, ordinals);
          return answerIn(folder);
        });
        if (trial === 0) assert.doesNotMatch(JSON.stringify(reduced.extents), /leading|following/);
        found.push(...contradictions(reduced, whole).map((text) => `pods ${ordinals.join()}: ${text}`));
      }
      assert.deepEqual(found, []);
    });
});
