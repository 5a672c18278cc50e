import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import { isServing, type Server } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { nextPeriod } from '../state/roles/periods.ts';
import { bannerOf, runAt } from './banners.ts';
import type { ServerConfig } from './settings.ts';

/** Where a server keeps its data. */
export interface Directories {
  readonly dataDir?: string | undefined;
  /** Equal to `dataDir` if zoo.cfg does not set it. */
  readonly dataLogDir?: string | undefined;
  /** True if the last start failed before it logged the directories, so that they are from an earlier one. */
  readonly hasEarlierDirectories?: boolean;
  /** Other directories from which it last served, and which may still hold its data. */
  readonly formerDirectories?: readonly string[];
}

/** Whether the system clears a directory, at a reboot or after some days. */
export const isTemporary = (directory: string | undefined): boolean =>
  /^(?:\/private)?\/tmp(?:\/|$)/.test(directory ?? '');

const directoryIn = (line: Message | undefined, field: string): string | undefined =>
  /^(.+)[/\\]version-2(?:[/\\]|$)/.exec(String(line?.fields[field]).trim())?.[1];

const isSamePath = (a: string | undefined, b: string | undefined): boolean =>
  a?.match(/[^/\\]+/g)?.join('/') === b?.match(/[^/\\]+/g)?.join('/');

/** The lines with both directories. ZooKeeper logs dataLogDir as "datadir", and dataDir as "snapdir". */
const directoryLinesOf = cached(async (server: Server): Promise<Message[]> =>
  (await messagesOf(server, ['server-created'])).filter((line) => directoryIn(line, 'dataDir')),
);

/** The first line of each run that has other directories than the run before. */
export const directoryChangesOf = async (server: Server): Promise<Message[]> =>
  (await directoryLinesOf(server)).filter(
    (line, index, all) =>
      index > 0 &&
      ['dataDir', 'snapDir'].some((field) => line.fields[field] !== all[index - 1]?.fields[field]),
  );

/** The directories that the process which ran at an instant logged. By default that is the last process. */
export async function directoriesAt(server: Server, at?: Instant): Promise<Directories> {
  const run = runAt(server, at);
  if (!run) return {};
  const end = nextPeriod(server, 'starting', run.from + 1)?.from ?? Infinity;
  const isInRun = (line: Message): boolean => line.at >= run.from && line.at < end;
  const both = (await directoryLinesOf(server)).findLast(isInRun);
  if (both) return { dataDir: directoryIn(both, 'snapDir'), dataLogDir: directoryIn(both, 'dataDir') };
  const snapshot =
    (await snapshotReadAt(server, at)) ?? (await messagesOf(server, ['snapshot-started'])).findLast(isInRun);
  return { dataDir: directoryIn(snapshot, 'path') };
}

/** The line on which the process that ran at an instant loaded its snapshot. */
export async function snapshotReadAt(server: Server, at: Instant | undefined): Promise<Message | undefined> {
  const run = runAt(server, at);
  return run && (await bannerOf(run, server)).findLast(({ kind }) => kind === 'snapshot-reading');
}

/** The directories of the last run. A collected zoo.cfg may be stale, so it only adds what that run did not log. */
export async function lastDirectoriesOf(
  server: Server,
  settings: ServerConfig | undefined,
): Promise<Directories> {
  const logged = await directoriesAt(server);
  const service = server.periods.findLast(isServing);
  const served = service ? await directoriesAt(server, service.from) : {};
  const [setDir, setLogDir] = ['dataDir', 'dataLogDir'].map((key) => settings?.values.get(key)?.value);
  const dataDir = logged.dataDir ?? setDir ?? served.dataDir;
  const dataLogDir =
    logged.dataLogDir ?? (setDir && isSamePath(setDir, dataDir) ? (setLogDir ?? dataDir) : undefined);
  // A member logs dataLogDir only when it joins. The earlier one is assumed if dataDir is unchanged.
  if (dataLogDir === undefined && served.dataLogDir !== undefined && served.dataDir === dataDir)
    return { ...served, hasEarlierDirectories: true };
  const formerDirectories = [served.dataDir, served.dataLogDir].flatMap((path) =>
    path === undefined || isSamePath(path, dataDir) || isSamePath(path, dataLogDir) ? [] : path,
  );
  return { dataDir, dataLogDir, formerDirectories };
}
