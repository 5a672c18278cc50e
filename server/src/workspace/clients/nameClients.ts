import { basename } from 'node:path';
import { folderOwnerOf } from '../../files/genericFolder.ts';
import type { LogFile } from '../../files/logFile.ts';
import { withoutDomain } from '../../grouping/hostWords.ts';
import { isGenericProgram, type Origin, originId } from '../../grouping/origins.ts';
import { only } from '../../log/lists.ts';
import { workloadOf } from '../../zookeeper/kubernetes/podNames.ts';
import { programAmong } from '../../zookeeper/programs/index.ts';
import { rotationStem } from '../nodes/nodeNames.ts';
import { stemOf } from '../origin.ts';
import { processName } from '../processName.ts';
import type { ClientLog } from './clientLog.ts';
import type { ApplicationFiles } from './findApplications.ts';
import { logOf, type ProcessFiles } from './findProcesses.ts';

export type NamedProcess = ProcessFiles &
  Pick<ClientLog, 'id' | 'name' | 'programName' | 'aliases' | 'host' | 'ownUris'>;

interface Choices {
  readonly host?: string;
  /** The ids that it may get, the best first. */
  readonly names: readonly string[];
  /** What those of them stand for that have a program. */
  readonly origins?: readonly Origin[];
  /** The file's name, if it can stand for the path, as a pod's does: `kafka-0`. */
  readonly shortName?: string;
}

/** The end of a start script's name, which a syslog has in place of the program's. */
const SCRIPT_SUFFIX = /(?<=.)(?:-server)?(?:-start|-daemon)?\.sh$/;

/**
 * Names each process by its program and host: `Patroni on db1`. Clients that would share a name get their file's
 * name, or else its path. Without a known host, a client keeps the name of its main log.
 */
export function nameClients(
  processes: readonly ProcessFiles[],
  origins: ReadonlyMap<string, Origin>,
  nameOf: (uri: string) => string,
): NamedProcess[] {
  const byHost = Map.groupBy([...origins], ([, { host }]) => host);
  const byShortName = Map.groupBy(byHost.keys(), shortHost);
  const shortened = (host: string): string =>
    (byShortName.get(shortHost(host)) ?? []).every((other) => other === host || other === shortHost(host))
      ? shortHost(host)
      : host;
  const choicesOf = (process: ProcessFiles): Choices => {
    const { sources } = process;
    const main = sources[0] as ApplicationFiles;
    const { name, parts } = main;
    const log = logOf(main);
    const origin = log.path === undefined || log.quoted ? undefined : origins.get(log.uri);
    if (!origin) return { names: [name] };
    const writers = parts.flatMap((part) => part.writers ?? []);
    const hosts = [...new Set(writers.map(({ host }) => withoutDomain(host)))];
    const tag = only([...new Set(writers.map((writer) => writer.tag))]);
    if (hosts.length > 1) return { names: [nameOf(log.uri)] };
    const host = origin.isCentral ? (hosts[0] ?? '') : shortened(origin.host);
    if (host === '') {
      const stem = stemOf(log);
      const isPod = name.includes('/') && workloadOf(stem) !== stem;
      return { names: [name, nameOf(log.uri)], ...(isPod && { shortName: stem }) };
    }
    const program = (origin.isCentral || log.isOwn ? tag : undefined) ?? origin.program ?? tag ?? '';
    const own = new Set(filesOf(process).map(({ uri }) => uri));
    const isAlone = byHost.get(origin.host)?.every(([uri]) => own.has(uri));
    // `broker-1/server.log` is `broker-1`.
    const isNamedByFolder = origin.isStated
      ? program === origin.host || (isGenericProgram(program) && isAlone)
      : program !== tag &&
        (name === origin.host
          ? isGenericProgram(program) || isAlone
          : isAlone && name.startsWith(`${origin.host}/`) && sources.length > 1);
    if (!isNamedByFolder && name === `${origin.host}/${program}` && isGenericProgram(program))
      return { host, names: [name, nameOf(log.uri)] };
    const ofProgram = {
      ...(program !== tag && origin),
      host,
      ...(program && { program: program.replace(SCRIPT_SUFFIX, '') }),
    };
    const candidates = [isNamedByFolder ? { host } : ofProgram, { host, program: stemOf(log) }];
    return { host, names: [...candidates.map(originId), nameOf(log.uri)], origins: candidates };
  };
  const aliasesOf = (log: LogFile): string[] => {
    const origin = origins.get(log.uri) ?? { host: '' };
    const inFolder = `${folderOwnerOf(log.path ?? '')}/${rotationStem(basename(log.path ?? ''))}`;
    return [
      nameOf(log.uri),
      inFolder,
      `${origin.host} ${stemOf(log)}`,
      ...(origin.program ? [originId(origin)] : []),
    ];
  };
  const isShared = (log: LogFile): boolean => {
    const { program, isCentral = false } = origins.get(log.uri) ?? {};
    return log.dialect.hasPauses ? program === 'zookeeper' : program === undefined || isCentral;
  };
  const choices = processes.map((process) => ({ process, ...choicesOf(process) }));
  const uses = Map.groupBy(
    choices.flatMap(({ names }) => [...new Set(names)]),
    (name) => name,
  );
  const byFileName = Map.groupBy(choices, ({ names }) => names[1]);
  const chosen = choices.map(({ process, host, names, origins: candidates, shortName }) => {
    // Of `store/store.log` and `store/backup.log`, the first keeps the program's name.
    const at = names.findIndex(
      (name) => only(uses.get(name)) ?? only(byFileName.get(name))?.process === process,
    );
    const id = names[at] ?? (process.sources[0] as ApplicationFiles).name;
    const origin = candidates?.[at];
    const known = origin?.program && knownProgramOf(process);
    const spelled = origin ? processName(origin) : (shortName ?? id);
    const preferred = known ? processName({ ...origin, program: known }) : spelled;
    const program = known || origin?.program;
    const withoutHost = origin && program ? processName({ ...origin, program, isOnlyHost: true }) : preferred;
    return { process, host, id, preferred, withoutHost, options: [preferred, spelled] };
  });
  const nameUses = Map.groupBy(
    chosen.flatMap(({ options }) => [...new Set(options)]),
    (name) => name,
  );
  return chosen.map(({ process, host, id, preferred, withoutHost, options }) => {
    // A master and a region server on one host must not both be `HBase on db1`.
    const name = options.find((option) => only(nameUses.get(option))) ?? id;
    const hasHostInName = name === preferred && name !== withoutHost;
    return {
      ...process,
      host,
      id,
      name,
      ...(hasHostInName && { programName: withoutHost }),
      aliases: [
        ...new Set([...process.sources.map(({ name }) => name), ...filesOf(process).flatMap(aliasesOf)]),
      ],
      ownUris: filesOf(process)
        .filter((log) => !isShared(log))
        .map(({ uri }) => uri),
    };
  });
}

/** Names the program that a process's lines show. */
function knownProgramOf({ sources }: ProcessFiles): string | undefined {
  const parts = sources.flatMap((source) => source.parts);
  const isJvm = parts.some(({ lines }) =>
    lines.some(({ library }) => library === 'Java' || library === 'Curator'),
  );
  return programAmong(
    parts.flatMap(({ programs = [] }) => programs),
    isJvm,
  )?.name;
}

const filesOf = ({ sources, otherLogs }: ProcessFiles): LogFile[] => [
  ...sources.flatMap(({ parts, gcLogs }) => [...parts.map(({ log }) => log), ...gcLogs]),
  ...otherLogs,
];

/** Drops the domain of a host name. A folder such as `kafka-3.9` has none. */
const shortHost = (host: string): string =>
  /^[\w-]+(?:\.[a-z][\w-]*)+$/i.test(host) ? withoutDomain(host) : host;
