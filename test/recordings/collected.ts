import { mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import { pathsUnder } from '../support/platform.ts';
import { type Case, listCases } from '../support/recordings.ts';

/** Lists every nth recording of some sets, or all of those that `CASES` names, such as `sites,faults`. */
export function someRecordings(sets: readonly string[], step: number): Case[] {
  const named = process.env['CASES']?.split(',');
  return listCases(named ?? sets).filter((_, at) => named ?? at % step === 0);
}

export const snapshotIn = async (folder: string): Promise<Snapshot> =>
  (await openPaths([folder], DEFAULT_SETTINGS, { readAll: true })).snapshot;

/** Reads the lines of the files whose path matches, with their line ends. */
export const linesIn = (folder: string, pattern: RegExp): [path: string, lines: string[]][] =>
  pathsUnder(folder)
    .filter((path) => pattern.test(path) && statSync(join(folder, path)).isFile())
    .sort()
    .map((path) => [path, readFileSync(join(folder, path), 'latin1').split(/(?<=\n)/)]);

/** Writes a file with the modification time of another, by which a syslog is dated. */
export function writeLike(folder: string, model: string, path: string, lines: readonly string[]): void {
  const { mtime } = statSync(join(folder, model));
  mkdirSync(dirname(join(folder, path)), { recursive: true });
  writeFileSync(join(folder, path), lines.join(''), 'latin1');
  utimesSync(join(folder, path), mtime, mtime);
}
