// Hosts that one playbook manages log the same lines at the same time. Only their folders then tell them apart.
import { dirname, sep } from 'node:path';
import { foldersFrom } from '../../files/genericFolder.ts';
import { isFromOtherProgram } from '../../files/logFile.ts';
import { cached, cachedByText } from '../../log/cached.ts';
import { linesOf } from './compareLogs.ts';
import { PROCESS_ID, type Sample } from './samples.ts';

/** A folder with server logs in or below it. */
interface ServerFolder {
  /** The folder itself, and those above it. */
  readonly paths: readonly string[];
  readonly myids: ReadonlySet<string>;
  /** The lines at the ends of the server logs. */
  readonly keys: ReadonlySet<string>;
}

/**
 * Returns a test for whether two logs of other programs belong to different hosts, whatever lines they share. They
 * do if they are in the folders of different servers, and their lines name no host or process.
 */
export function createHostTest(samples: readonly Sample[]): (a: Sample, b: Sample) => Promise<boolean> {
  const serverFolderAbove = createFolderLookup(samples);
  const folderOf = ({ log }: Sample): ServerFolder | undefined =>
    log.path !== undefined && isFromOtherProgram(log) ? serverFolderAbove(dirname(log.path)) : undefined;
  return async (a, b) => {
    const first = folderOf(a);
    const second = folderOf(b);
    if (!first || !second || !areDifferentServers(first, second)) return false;
    return !(await namesItsWriter(a)) && !(await namesItsWriter(b));
  };
}

/** Returns a function that finds the nearest folder with server logs, from a folder upwards. */
function createFolderLookup(samples: readonly Sample[]): (folder: string) => ServerFolder | undefined {
  const placed = samples.flatMap((sample) => {
    const { path, dialect } = sample.log;
    if (path === undefined || !dialect.catalogue) return [];
    return foldersFrom(dirname(path)).map((folder) => ({ folder, sample }));
  });
  const byFolder = Map.groupBy(placed, ({ folder }) => folder);
  const describe = cachedByText((folder): ServerFolder => {
    const logs = byFolder.get(folder) ?? [];
    return {
      paths: foldersFrom(folder),
      myids: new Set(logs.flatMap(({ sample }) => sample.myid ?? [])),
      keys: new Set(logs.flatMap(({ sample }) => sample.probes.map(({ key }) => key))),
    };
  });
  return (folder) => {
    const nearest = foldersFrom(folder).find((other) => byFolder.has(other));
    return nearest === undefined ? undefined : describe(nearest);
  };
}

/** Two downloads from one server have its myid, or else a line of its log, in common. */
function areDifferentServers(a: ServerFolder, b: ServerFolder): boolean {
  if (contains(a, b) || contains(b, a)) return false;
  if (a.myids.size > 0 && b.myids.size > 0) return !overlap(a.myids, b.myids);
  return !overlap(a.keys, b.keys);
}

const contains = ({ paths: [own = ''] }: ServerFolder, other: ServerFolder): boolean =>
  other.paths.includes(own);

const overlap = (a: ReadonlySet<string>, b: ReadonlySet<string>): boolean =>
  [...a].some((value) => b.has(value));

/** Any word after a date may pass for the host of a syslog, as `SUBDEBUG` does in dnf's log. */
const namesHost = ({ host, log: { path = '' } }: Sample): boolean =>
  host !== undefined && (/\d/.test(host) || dirname(path).split(sep).includes(host));

/** Whether the first lines of a log name a host, a process or a session. An unreadable log names none. */
const namesItsWriter = cached(async (sample: Sample): Promise<boolean> => {
  if (namesHost(sample)) return true;
  const block = await linesOf(sample)
    .block(0)
    .catch(() => undefined);
  return block?.lines.some((line) => PROCESS_ID.test(line)) === true;
});
