import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import type { Snapshot } from '../../../server/src/workspace/snapshot.ts';

/** Opens a folder whose local times are in UTC. */
export const snapshotIn = async ({ path }: { readonly path: string }): Promise<Snapshot> =>
  (await openPaths([path], { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: 'UTC' }] })).snapshot;

/** Returns the 0-based number of the first line that has a text. */
export const lineWith = (log: string | undefined, text: string): number =>
  (log ?? '').split('\n').findIndex((line) => line.includes(text));
