import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { withRecording } from '../support/recordings.ts';
import { linesIn, snapshotIn, someRecordings, writeLike } from './collected.ts';

type Logs = readonly (readonly [path: string, lines: readonly string[]])[];
type Addition = (logs: Logs) => Logs;

/** Set `ROUNDS` to try more additions on each recording. */
const ROUNDS = Number(process.env['ROUNDS'] ?? 1);
const SETS = ['faults', 'versions', 'messy', 'followed', 'sites', 'stack'];
const LOGS = /(?<!auth|dpkg)\.(?:log|out)$/;

const part = (lines: readonly string[], from: number, to: number): string[] =>
  lines.slice(Math.floor(from * lines.length), Math.ceil(to * lines.length));
const warnings = (lines: readonly string[]): string[] => lines.filter((line) => /WARN|ERROR/.test(line));
const renamed = (path: string, ending: string): string => path.replace(/\.\w+$/, ending);
const isGc = (path: string): boolean => path.includes('gc');

/** Writes a program's lines as a syslog without a time zone has them. */
function inSyslog(path: string, lines: readonly string[]): string[] {
  let date: string | undefined;
  return lines.flatMap((line) => {
    const [, day, time] = /^\[?(\d{4}-\d\d-\d\d)[ T]([\d:]{8})/.exec(line) ?? [];
    if (day) date = `${new Date(day).toUTCString().slice(8, 11)} ${day.slice(8)} ${time}`;
    return date ? `${date} ${path.split('/')[0]} run.sh[812]: ${line.replaceAll('\t', '#011')}` : [];
  });
}

const ADDITIONS: Record<string, Addition> = {
  'grep output beside each log': (logs) =>
    logs.map(([path, lines]) => [renamed(path, '-errors.txt'), warnings(lines)]),
  'the output of grep -r': (logs) => [
    ['warnings.txt', logs.flatMap(([path, lines]) => warnings(lines).map((line) => `${path}:${line}`))],
  ],
  'overlapping downloads': (logs) =>
    logs.flatMap(([path, lines]): Logs =>
      lines.length < 30
        ? []
        : [
            [path, part(lines, 0, 0.85)],
            [renamed(path, ' (1)$&'), part(lines, 0.3, 1)],
          ],
    ),
  'the console in a file': (logs) =>
    logs.map(([path, lines]) => [renamed(path, '-console.out'), part(lines, 0.4, 1)]),
  'the console in the journal': (logs) =>
    logs.flatMap(([path, lines]): Logs =>
      isGc(path) ? [] : [[renamed(path, '-journal.txt'), inSyslog(path, lines)]],
    ),
  'an earlier collection': (logs) => logs.map(([path, lines]) => [`monday/${path}`, part(lines, 0, 0.7)]),
  'the output of grep -h': (logs) => [['errors.txt', logs.flatMap(([, lines]) => warnings(lines))]],
};

async function findingsIn(folder: string): Promise<string[]> {
  const answer = await incidents(await snapshotIn(folder), { isBrief: true });
  const findings = [...answer.incidents, ...answer.problems].map(
    ({ cause, from, to, ...rest }) =>
      `${cause.id} ${cause.certainty} ${cause.servers.map(({ myid }) => myid).join()} ${from} ${to} ${'count' in rest ? rest.count : rest.noWritesMs}`,
  );
  return [`${answer.servers} servers`, ...(answer.omissions ?? []), ...findings.sort()];
}

describe('lines that are already there change no finding', () => {
  const additions = Object.entries(ADDITIONS);
  for (const [index, recording] of someRecordings(SETS, 4).entries()) {
    let expected: Promise<string[]> | undefined;
    for (let round = 0; round < ROUNDS; round++) {
      const [name, add] = additions[(index + round) % additions.length] ?? assert.fail();
      const title = `${recording.name}, with ${name}`;
      it(title, async () => {
        const before = await (expected ??= withRecording(recording, findingsIn));
        await withRecording(recording, async (folder) => {
          const logs = linesIn(folder, LOGS);
          for (const [path, lines] of add(logs))
            if (lines.length > 0) writeLike(folder, logs[0]?.[0] ?? '', path, lines);
          const after = await findingsIn(folder);
          assert.deepEqual(after, before);
        });
      });
    }
  }
});
