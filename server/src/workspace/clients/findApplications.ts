import { basename, join } from 'node:path';
import { folderOwnerOf, serverFolderOf } from '../../files/genericFolder.ts';
import type { LogFile, Unusable } from '../../files/logFile.ts';
import { alreadyRead, readOnce } from '../../files/passResults.ts';
import { listsBy } from '../../log/listsBy.ts';
import type { ClientLines } from '../../passes/clientLines.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { rotationStem } from '../nodes/nodeNames.ts';

/** One log with lines of a ZooKeeper client. `findProcesses` joins those of one process. */
export interface ApplicationFiles {
  /** Its folder, plus its file name if the folder has other logs too. `nameClients` adds the host. */
  readonly name: string;
  /** One log with its rotated parts. */
  readonly parts: readonly (ClientLines & { readonly log: LogFile })[];
  readonly gcLogs: readonly LogFile[];
  /** Whether it shares a server's folder. If so, `gcLogs` has only those named after the application. */
  readonly isOnServerHost: boolean;
}

/**
 * The maximum total size of the logs that are searched, and of a compressed one. `readAll` lifts both limits.
 */
const MAX_TOTAL_BYTES = 2 ** 30;
const MAX_COMPRESSED_BYTES = 4 << 20;
const CONCURRENCY = 2;

const ZOOKEEPER_NAME = /zookeeper|(?:^|[^a-z])(?:zk|zoo)(?![a-z])/i;
const SERVER_FILE = /\/(?:myid|zoo\.cfg|zookeeper\.properties)$/;

/** Finds the client applications among the logs. Never rejects. */
export async function findApplications(
  files: {
    readonly logs: readonly LogFile[];
    readonly otherLogs: readonly LogFile[];
    readonly nonLogFiles: readonly Unusable[];
  },
  readAll = false,
): Promise<ApplicationFiles[]> {
  const { logs, otherLogs, nonLogFiles } = files;
  const clientLogs = await readClientLogs([...otherLogs, ...logs], readAll);
  // Lines quoted in notes would count twice if their original log is present.
  const originals = clientLogs.filter(({ log }) => !log.quoted);
  const parts = originals.length > 0 ? originals : clientLogs;
  if (parts.length === 0) return [];
  const clientLogSet = new Set(parts.map(({ log }) => log));
  const logsByFolder = listsBy(
    logs.filter((log) => !clientLogSet.has(log)),
    folderOf,
  );
  const serverFiles = nonLogFiles.filter(({ uri }) => SERVER_FILE.test(uri));
  const serverFolders = new Set(serverFiles.map(({ uri }) => serverFolderOf(uri)));
  return [...listsBy(parts, ({ log }) => folderOf(log))].flatMap(([folder, inFolder]) => {
    const siblings = logsByFolder.get(folder) ?? [];
    const gcLogs = siblings.filter(({ dialect }) => dialect.hasPauses);
    const isOnServerHost =
      siblings.some(({ dialect }) => dialect.sessions) ||
      (gcLogs.length > 0 && ZOOKEEPER_NAME.test(basename(folder))) ||
      gcLogs.some((log) => ZOOKEEPER_NAME.test(stemOf(log))) ||
      inFolder.some(({ log }) => serverFolders.has(serverFolderOf(log.uri)));
    const programs = [...listsBy(inFolder, ({ log }) => stemOf(log))];
    const isNamedAfter = (gcLog: LogFile, stem: string): boolean =>
      !ZOOKEEPER_NAME.test(stemOf(gcLog)) &&
      wordsOf(stem).every((word) => wordsOf(stemOf(gcLog)).includes(word));
    const hasOwner = (gcLog: LogFile): boolean => programs.some(([stem]) => isNamedAfter(gcLog, stem));
    return programs.map(([stem, programLogs]): ApplicationFiles => {
      const isJvm = programLogs.some(({ lines }) =>
        lines.some(({ kind, library = 'Java' }) => kind !== 'reaction' && /Java|Curator/.test(library)),
      );
      const namedGcLogs = gcLogs.filter((gcLog) => isNamedAfter(gcLog, stem));
      const unownedGcLogs = isOnServerHost ? [] : gcLogs.filter((gcLog) => !hasOwner(gcLog));
      const owner = programLogs[0]?.log.path === undefined ? '' : folderOwnerOf(join(folder, stem));
      return {
        name:
          owner && programs.length === 1 && !isOnServerHost ? owner : join(owner, stem).replace('\\', '/'),
        parts: programLogs,
        gcLogs: isJvm ? (namedGcLogs.length > 0 ? namedGcLogs : unownedGcLogs) : [],
        isOnServerHost,
      };
    });
  });
}

/** Returns the URIs of the logs that must not be mistaken for a server's. */
export const clientUrisOf = (applications: readonly ApplicationFiles[] = []): ReadonlySet<string> =>
  new Set(
    applications
      .flatMap(({ parts, gcLogs, isOnServerHost }) => [
        ...parts.map(({ log }) => log),
        ...(isOnServerHost ? [] : gcLogs),
      ])
      .map(({ uri }) => uri),
  );

async function readClientLogs(
  logs: readonly LogFile[],
  readAll: boolean,
): Promise<ApplicationFiles['parts']> {
  let bytes = 0;
  const isAffordable = (log: LogFile): boolean =>
    alreadyRead(log, 'clientLines') !== undefined ||
    ((log.size <= MAX_COMPRESSED_BYTES || log.compressed?.isUnpacked() !== false) &&
      (bytes += log.size) <= MAX_TOTAL_BYTES);
  const candidates = logs
    .filter(({ dialect }) => dialect.clients)
    .sort((a, b) => a.size - b.size)
    .filter((log) => readAll || isAffordable(log));
  const results = await mapConcurrently(candidates, CONCURRENCY, async (log) => ({
    log,
    // An unreadable log is reported by the answers that need it.
    ...(await readOnce(log, 'clientLines').catch(() => ({ lines: [] }))),
  }));
  return results
    .map((result) => (logs.length > 1 && !result.log.quoted ? withoutRemoteErrors(result) : result))
    .filter(({ lines }) => lines.length > 0);
}

/** Drops the errors of other processes. A paste or a single log keeps them, because they are what is asked about. */
function withoutRemoteErrors<Log extends ClientLines>(log: Log): Log {
  if (!log.lines.some(({ isRemote }) => isRemote)) return log;
  const lines = log.lines.filter(({ isRemote }) => !isRemote);
  return { ...log, lines: lines.every(({ isAmbiguous }) => isAmbiguous) ? [] : lines };
}

const folderOf = ({ path, uri }: LogFile): string => (path === undefined ? uri : serverFolderOf(path));

const stemOf = ({ path, uri }: LogFile): string => rotationStem(basename(path ?? uri));

/** Splits a file name into words: `kafkaServer-gc.log` gives `kafka`, `server` and `gc`. */
const wordsOf = (name: string): string[] =>
  name
    .replace(/\.(?:log|out|txt)$/, '')
    .split(/[^a-zA-Z\d]+|(?<=[a-z])(?=[A-Z])/)
    .map((word) => word.toLowerCase());
