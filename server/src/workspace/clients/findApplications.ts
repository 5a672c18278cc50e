import { basename, join } from 'node:path';
import { withoutArchiveExtension } from '../../files/archives/bundleName.ts';
import { folderOwnerOf, serverFolderOf } from '../../files/genericFolder.ts';
import type { LogFile, Unusable } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { alreadyRead, readOnce } from '../../files/passResults.ts';
import { takeWithin } from '../../log/runningTotals.ts';
import { type ClientLines, MAX_LINES } from '../../passes/clientLines.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import { writerStem } from '../nodes/nodeNames.ts';
import { newestFirst } from '../rotation/sharedLimits.ts';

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
/** Fewer bytes cannot hold too many lines. */
const MIN_LIMITED_BYTES = 100 * MAX_LINES;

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
  const logsByFolder = Map.groupBy(
    logs.filter((log) => !clientLogSet.has(log)),
    folderOf,
  );
  const serverFiles = nonLogFiles.filter(({ uri }) => SERVER_FILE.test(uri));
  const serverFolders = new Set(serverFiles.map(({ uri }) => serverFolderOf(uri)));
  return [...Map.groupBy(parts, ({ log }) => folderOf(log))].flatMap(([folder, inFolder]) => {
    const siblings = logsByFolder.get(folder) ?? [];
    const gcLogs = siblings.filter(({ dialect }) => dialect.hasPauses);
    const isOnServerHost =
      siblings.some(({ dialect }) => dialect.sessions) ||
      (gcLogs.length > 0 && ZOOKEEPER_NAME.test(basename(folder))) ||
      gcLogs.some((log) => ZOOKEEPER_NAME.test(stemOf(log))) ||
      inFolder.some(({ log }) => serverFolders.has(serverFolderOf(log.uri)));
    const programs = [...Map.groupBy(inFolder, ({ log }) => stemOf(log))];
    const isNamedAfter = (gcLog: LogFile, stem: string): boolean =>
      !ZOOKEEPER_NAME.test(stemOf(gcLog)) &&
      wordsOf(stem).every((word) => wordsOf(stemOf(gcLog)).includes(word));
    const hasOwner = (gcLog: LogFile): boolean => programs.some(([stem]) => isNamedAfter(gcLog, stem));
    return programs.map(([stem, programLogs]): ApplicationFiles => {
      const isJvm = programLogs.some(({ lines }) =>
        lines.some(({ kind, library = 'Java' }) => kind !== 'reaction' && /Java|Curator/.test(library)),
      );
      const namedGcLogs = [
        ...gcLogs.filter((gcLog) => isNamedAfter(gcLog, stem)),
        ...logs.filter(
          (log) => !gcLogs.includes(log) && programLogs.some((part) => isTaggedAfter(log, part.log)),
        ),
      ];
      const unownedGcLogs = isOnServerHost ? [] : gcLogs.filter((gcLog) => !hasOwner(gcLog));
      const owner = programLogs[0]?.log.path === undefined ? '' : folderOwnerOf(join(folder, stem));
      const statedHost =
        programLogs[0]?.log.path === undefined ? programLogs[0]?.log.stated?.host : undefined;
      const isOnlyProgram = owner !== '' && programs.length === 1 && !isOnServerHost;
      const nameByFolder = isOnlyProgram ? owner : join(owner, stem).replace('\\', '/');
      const ownGcLogs = namedGcLogs.length > 0 ? namedGcLogs : unownedGcLogs;
      return {
        name: statedHost || nameByFolder,
        parts: programLogs,
        gcLogs: isJvm ? ownGcLogs : [],
        isOnServerHost,
      };
    });
  });
}

/** Whether a GC log in a syslog or an export has the host of a program, and a tag like `shop-gc` for `shop`. */
function isTaggedAfter({ dialect, stated }: LogFile, { stated: owner }: LogFile): boolean {
  if (!dialect.hasPauses || !stated?.program || !owner?.program || !owner.host) return false;
  const tag = wordsOf(stated.program);
  const isNamed =
    !ZOOKEEPER_NAME.test(stated.program) && wordsOf(owner.program).every((word) => tag.includes(word));
  return isNamed && stated.host === owner.host;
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
  const all = logs.filter(({ dialect }) => dialect.clients).sort((a, b) => a.size - b.size);
  const isRead = (log: LogFile): boolean => alreadyRead(log, 'clientLines') !== undefined;
  const unread = all.filter(
    (log) => !isRead(log) && (log.size <= MAX_COMPRESSED_BYTES || log.compressed?.isUnpacked() !== false),
  );
  // The logs that share a file are searched together.
  const files = [...Map.groupBy(unread, ({ uri }) => fileOf(uri)).values()];
  const affordable = new Set(takeWithin(files, MAX_TOTAL_BYTES, (parts) => parts.at(-1)?.size ?? 0).flat());
  const candidates = all.filter((log) => readAll || isRead(log) || affordable.has(log));
  const series = [...Map.groupBy(candidates, (log) => `${folderOf(log)}\n${stemOf(log)}`).values()];
  const parts = (await mapConcurrently(series, CONCURRENCY, readRotated)).flat();
  const byLog = new Map(parts.map((part) => [part.log, part]));
  return candidates
    .flatMap((log) => byLog.get(log) ?? [])
    .map((result) => (logs.length > 1 && !result.log.quoted ? withoutRemoteErrors(result) : result))
    .filter(({ lines }) => lines.length > 0);
}

/** Reads the files of one log from the newest on, until they have as many lines as a single file may. */
async function readRotated(files: readonly LogFile[]): Promise<ApplicationFiles['parts']> {
  const mayExceed = files.reduce((sum, { size }) => sum + size, 0) > MIN_LIMITED_BYTES;
  const parts: ApplicationFiles['parts'][number][] = [];
  let count = 0;
  for (const log of mayExceed ? await newestFirst(files) : files) {
    // An unreadable log is reported by the answers that need it.
    const part = { log, ...(await readOnce(log, 'clientLines').catch((): ClientLines => ({ lines: [] }))) };
    count += part.lines.length;
    const isFull = mayExceed && count > 2 * MAX_LINES && parts.length + 1 < files.length;
    if (isFull) return [...parts, { ...part, droppedUntil: part.droppedUntil ?? part.lines[0]?.stamp }];
    parts.push(part);
  }
  return parts;
}

/** Drops the errors of other processes. A paste or a single log keeps them, because they are what is asked about. */
function withoutRemoteErrors<Log extends ClientLines>(log: Log): Log {
  if (!log.lines.some(({ isRemote }) => isRemote)) return log;
  const lines = log.lines.filter(({ isRemote }) => !isRemote);
  return { ...log, lines: lines.every(({ isAmbiguous }) => isAmbiguous) ? [] : lines };
}

const folderOf = ({ path, uri }: LogFile): string => (path === undefined ? uri : serverFolderOf(path));

const stemOf = ({ path, uri }: LogFile): string => writerStem(withoutArchiveExtension(basename(path ?? uri)));

/** Splits a file name into words: `kafkaServer-gc.log` gives `kafka`, `server` and `gc`. */
const wordsOf = (name: string): string[] =>
  name
    .replace(/\.(?:log|out|txt)$/, '')
    .split(/[^a-zA-Z\d]+|(?<=[a-z])(?=[A-Z])/)
    .map((word) => word.toLowerCase());
