import { basename, dirname } from 'node:path';
import type { LogFile } from '../../files/logFile.ts';
import type { Origin } from '../../grouping/origins.ts';
import { cached } from '../../log/cached.ts';
import { addTo, only } from '../../log/lists.ts';
import type { DatedClientLine } from '../../passes/clientLines.ts';
import type { Copies } from '../copies/distinctLogs.ts';
import { stemOf } from '../origin.ts';
import type { ApplicationFiles } from './findApplications.ts';

/** The logs of one program on one host, through all its restarts. */
export interface ProcessFiles {
  /** The logs with lines of its client, the main one first. */
  readonly sources: readonly ApplicationFiles[];
  /** The logs and rotated files without such lines. */
  readonly otherLogs: readonly LogFile[];
}

type Sources = ApplicationFiles[];

/** What Kafka writes beside its server.log. */
const KAFKA_LOG = /^(?:kafkaServer|controller|state-change|log-cleaner|kafka-(?:request|authorizer))$/;
/** What a program adds to the name of its log for its errors or its console, or a user for a pod's previous run. */
const STREAM_SUFFIX = /(?:-\d{4,5}-console|[._-](?:err|error|console|stdout|stderr|previous))$/;

/**
 * Decides which logs one process wrote: those that share a session, records, or a name such as `store.log` and
 * `store.err.log`. Each keeps only the lines about its own sessions.
 */
export function findProcesses(
  applications: readonly ApplicationFiles[],
  otherLogs: readonly LogFile[],
  origins: ReadonlyMap<string, Origin>,
  copies: Copies,
): ProcessFiles[] {
  if (applications.length === 0) return [];
  const keys = new Map(otherLogs.map((log) => [log.uri, nameKeyOf(log)]));
  const isOfProgram = ({ uri }: LogFile): boolean =>
    origins.get(uri)?.program !== undefined && !origins.get(uri)?.isCentral;
  /** A copy goes with its originals. What a whole host's log adds to them may be another program's. */
  const keyOf = (log: LogFile): string => {
    const originals = isOfProgram(log) ? copies.get(log.uri)?.sources : undefined;
    return only([...new Set(originals?.map((uri) => keys.get(uri)))]) ?? nameKeyOf(log);
  };
  const hostOf = (source: ApplicationFiles): string | undefined => origins.get(logOf(source).uri)?.host;
  const isSameWriter = (a: ApplicationFiles, b: ApplicationFiles, id: bigint): boolean =>
    hostOf(a) === hostOf(b) ||
    ([a, b].every((source) => claimsOf(source).get(id) === ESTABLISHED) &&
      stemOf(logOf(a)) !== stemOf(logOf(b)));
  const ranked = applications.toSorted(
    (a, b) => rankOf(a, hostOf(a)) - rankOf(b, hostOf(b)) || linesOf(b).length - linesOf(a).length,
  );
  const byName = new Map<string, Sources>();
  const bySession = new Map<bigint, { source: ApplicationFiles; process: Sources }>();
  const byMain = new Map<ApplicationFiles, Sources>();
  const mixed = new Set<Sources>();
  for (const source of ranked) {
    const ids = logOf(source).quoted ? [] : librarySessionsOf(source);
    const known = ids.flatMap((id) => {
      const first = bySession.get(id);
      return first && !mixed.has(first.process) && isSameWriter(first.source, source, id)
        ? [first.process]
        : [];
    });
    // Saved grep output and a syslog may hold the lines of several processes, which must not become one.
    const isMixed = new Set(known).size > 1 || writersOf(source).size > 1;
    // Kafka's controller has no session of its own, as that of another program may.
    const name =
      ids.length > 0 && stemOf(logOf(source)) === 'controller' ? logOf(source).uri : keyOf(logOf(source));
    const process = (isMixed ? undefined : (known[0] ?? byName.get(name))) ?? [];
    if (process.push(source) === 1) byMain.set(source, process);
    if (isMixed) mixed.add(process);
    else if (!byName.has(name) && (writersOf(source).size === 0 || isOfProgram(logOf(source))))
      byName.set(name, process);
    for (const id of ids) if (!bySession.has(id)) bySession.set(id, { source, process });
  }
  const read = new Set(applications.flatMap(({ parts }) => parts.map(({ log }) => log.uri)));
  const quiet = Map.groupBy(
    otherLogs.filter(({ uri }) => !read.has(uri)),
    (log) => byName.get(keyOf(log)),
  );
  const processes = applications.map((source) => byMain.get(source)).filter((found) => found !== undefined);
  const owners = findOwners(processes, mixed);
  return processes.flatMap((process) => {
    const isOwn = (id: bigint): boolean => owners.get(id)?.has(process) !== false;
    const sources = process.flatMap((source) => withoutMentions(source, isOwn));
    return sources.length > 0 ? { sources, otherLogs: quiet.get(process) ?? [] } : [];
  });
}

export const logOf = ({ parts }: ApplicationFiles): LogFile => parts[0]?.log as LogFile;

const linesOf = cached(
  ({ parts }: ApplicationFiles) => only(parts)?.lines ?? parts.flatMap(({ lines }) => lines),
);

const writersOf = ({ parts }: ApplicationFiles): Set<string> =>
  new Set(parts.flatMap(({ writers = [] }) => writers.map(({ host, tag }) => `${host} ${tag}`)));

/** A program's own log file comes before its other streams, a syslog, and a file of no host. */
function rankOf(source: ApplicationFiles, host: string | undefined): number {
  const log = logOf(source);
  const isMain =
    /\.log\b/.test(basename(log.uri)) && !KAFKA_LOG.test(stemOf(log)) && !STREAM_SUFFIX.test(stemOf(log));
  const rankByName = isMain ? 0 : 1;
  return (host ? 0 : 3) + (writersOf(source).size > 0 ? 2 : rankByName);
}

/** Returns a key that is equal for the files that one process names alike. */
function nameKeyOf(log: LogFile): string {
  if (log.path === undefined || log.quoted) return log.uri;
  return `${dirname(log.path)} ${stemOf(log).replace(KAFKA_LOG, 'server').replace(STREAM_SUFFIX, '')}`;
}

/** How well a log shows that a session is its own. */
const NAMED = 1;
const BY_LIBRARY = 2;
const ESTABLISHED = 3;

const claimsOf = cached((source: ApplicationFiles): ReadonlyMap<bigint, number> => {
  const claims = new Map<bigint, number>();
  for (const { session, kind, library } of linesOf(source)) {
    const mention = library ? BY_LIBRARY : NAMED;
    const claim = kind === 'established' ? ESTABLISHED : mention;
    if (session) claims.set(session, Math.max(claim, claims.get(session) ?? 0));
  }
  return claims;
});

/** Leaves out a session that the client asks for by its id, because it took that over from another process. */
function librarySessionsOf(source: ApplicationFiles): bigint[] {
  const takenOver = new Set(
    linesOf(source).flatMap(({ kind, session }) => (kind === 'requested' ? [session] : [])),
  );
  return [...claimsOf(source)].flatMap(([id, claim]) => (claim > NAMED && !takenOver.has(id) ? id : []));
}

/** Finds the processes with the best claim to each session. Excerpts may all be of one process, so they have none. */
function findOwners(processes: readonly Sources[], mixed: ReadonlySet<Sources>): Map<bigint, Set<Sources>> {
  if (processes.length < 2) return new Map();
  const claims = new Map<bigint, { process: Sources; claim: number }[]>();
  for (const process of processes)
    for (const source of process.filter((other) => !logOf(other).quoted))
      for (const [id, claim] of claimsOf(source))
        addTo(claims, id, { process, claim: mixed.has(process) ? Math.min(claim, BY_LIBRARY) - 0.5 : claim });
  return new Map(
    Array.from(claims, ([id, all]) => {
      const best = all.reduce((max, { claim }) => Math.max(max, claim), 0);
      return [id, new Set(all.filter(({ claim }) => claim === best).map(({ process }) => process))];
    }),
  );
}

/** Drops the records about the sessions of other processes, and a log that has no other session. */
function withoutMentions(source: ApplicationFiles, isOwn: (id: bigint) => boolean): ApplicationFiles[] {
  const ids = [...claimsOf(source).keys()];
  if (ids.every(isOwn)) return [source];
  const isMention = ({ session }: DatedClientLine): boolean => session !== undefined && !isOwn(session);
  // The attempts to connect name no session.
  const copied = new Set(
    linesOf(source).flatMap((line) =>
      line.kind === 'established' && isMention(line) ? (line.library ?? []) : [],
    ),
  );
  const isCopied = ({ library }: DatedClientLine): boolean => library !== undefined && copied.has(library);
  const hasOwn = ids.some(isOwn);
  if (!hasOwn && copied.size > 0 && linesOf(source).every((line) => !line.library || isCopied(line)))
    return [];
  const parts = source.parts.flatMap((part) => {
    const stamps = new Set(part.lines.filter(isMention).map(({ stamp }) => stamp));
    const lines = part.lines.filter((line) =>
      line.session ? isOwn(line.session) : !stamps.has(line.stamp) && (hasOwn || !isCopied(line)),
    );
    return lines.length > 0 ? { ...part, lines } : [];
  });
  return parts.length > 0 ? [{ ...source, parts }] : [];
}
