import type { LogFile } from '../../files/logFile.ts';
import { withoutDomain } from '../../grouping/hostWords.ts';
import { isGenericProgram, type Origin, originLabel } from '../../grouping/origins.ts';
import { listsBy, only } from '../../log/listsBy.ts';
import { stemOf } from '../origin.ts';
import type { ApplicationFiles } from './findApplications.ts';

/**
 * Names each client by its host and program: `db1 patroni`. Clients that would share a name get their file's
 * name, or else its path. Without a known host, a client keeps its name.
 */
export function nameClients(
  applications: readonly ApplicationFiles[],
  origins: ReadonlyMap<string, Origin>,
  nameOf: (uri: string) => string,
): ApplicationFiles[] {
  const byHost = listsBy([...origins], ([, { host }]) => host);
  const namesOf = ({ name, parts, gcLogs }: ApplicationFiles): string[] => {
    const log = parts[0]?.log;
    const origin = log?.path === undefined || log.quoted ? undefined : origins.get(log.uri);
    if (!log || !origin) return [name];
    const writers = parts.flatMap((part) => part.writers ?? []);
    const hosts = [...new Set(writers.map(({ host }) => withoutDomain(host)))];
    const tag = only([...new Set(writers.map((writer) => writer.tag))]);
    if (hosts.length > 1) return [nameOf(log.uri)];
    const host = origin.isCentral ? (hosts[0] ?? '') : origin.host;
    if (host === '') return [name, nameOf(log.uri)];
    const program = (origin.isCentral ? undefined : origin.program) ?? tag ?? '';
    if (name === `${host}/${program}` && isGenericProgram(program)) return [name, nameOf(log.uri)];
    const own = new Set([...parts.map((part) => part.log), ...gcLogs].map(({ uri }) => uri));
    // `broker-1/server.log` is `broker-1`.
    const isNamedByFolder =
      name === host &&
      program !== tag &&
      (isGenericProgram(program) || byHost.get(host)?.every(([uri]) => own.has(uri)));
    return [
      isNamedByFolder ? host : originLabel(program === tag ? { host, program } : origin),
      `${host} ${stemOf(log)}`,
      nameOf(log.uri),
    ];
  };
  const choices = applications.map((application) => [...new Set(namesOf(application))]);
  const fileNameOf = (log: LogFile): string => `${origins.get(log.uri)?.host} ${stemOf(log)}`;
  const byFileName = listsBy(applications, ({ parts: [part] }) => part && fileNameOf(part.log));
  const uses = listsBy(choices.flat(), (name) => name);
  // Of `store.log` and `store.err.log`, the first keeps the program's name.
  const isUnique = (name: string, { parts: [part] }: ApplicationFiles): boolean =>
    uses.get(name)?.length === 1 ||
    (part !== undefined && fileNameOf(part.log) === name && only(byFileName.get(name)) !== undefined);
  return applications.map((application, index) => ({
    ...application,
    name: choices[index]?.find((name) => isUnique(name, application)) ?? application.name,
  }));
}
