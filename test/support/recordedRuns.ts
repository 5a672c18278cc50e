import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { isServerLog } from '../../scripts/lab/chaos/reductions.mjs';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
import type { Files } from './diagnosis.ts';
import { LogFolder } from './logFolder.ts';
import { pathsUnder } from './platform.ts';

const FIXTURES = join(import.meta.dirname, '../fixtures');

/** The recordings of real ensembles, as folders relative to `test/fixtures`. */
export const RECORDED_RUNS = [
  'cutAndFrozen',
  'failedStarts',
  'hangsAndCuts/3.4',
  'hangsAndCuts/no-memory',
  'hangsAndCuts/second',
  'hangsAndCuts/slow-links',
  'incidents/clocks-off',
  'incidents/full-disk',
  'incidents/quorum-lost',
  'incidents/rolling-restart',
  'lateJoin',
  'leaderCutOff',
  'limits',
  'observers',
  'reconfig',
  'stalledDisks/hung',
  'stalledDisks/slow',
  'wrongPorts',
  '../../samples/recorded/incident',
];

export { isServerLog };

/** Returns the decompressed server logs, GC logs and configuration of a recording. */
export function filesOfRun(run: string): Files {
  const folder = join(FIXTURES, run);
  const paths = pathsUnder(folder).sort();
  return Object.fromEntries(
    paths.flatMap((path) => {
      const name = path.replace(/\.gz$/, '');
      if (!isServerLog(name) && !/(?:gc\.log[.\d]*|zoo\.cfg|myid)$/.test(name)) return [];
      const bytes = readFileSync(join(folder, path));
      return [[name, (name === path ? bytes : gunzipSync(bytes)).toString()]];
    }),
  );
}

export const snapshotOf = async (files: Files): Promise<Snapshot> =>
  (await openPaths([new LogFolder(files).path], DEFAULT_SETTINGS)).snapshot;
