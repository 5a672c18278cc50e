import { dirname } from 'node:path';
import { serverFolderOf } from '../../files/genericFolder.ts';
import type { LogFile } from '../../files/logFile.ts';
import type { Activity } from '../../grouping/activity.ts';
import { hostOf, valuesOf } from '../../grouping/groups.ts';
import {
  areUnrelated,
  countOtherAddresses,
  type Identity,
  identityOf,
  shareHost,
} from '../../grouping/identity.ts';
import { addTo, only } from '../../log/lists.ts';
import type { LocatedFact } from '../../log/server.ts';
import type { ClusterFile } from '../nodes/clusterFiles.ts';
import { activityIn, type LogFacts } from '../nodes/logFacts.ts';
import { rotationStem } from '../nodes/nodeNames.ts';
import type { Roster } from '../nodes/roster.ts';

/** A log that identifies its server. */
export interface ServerLog {
  readonly uri: string;
  /** Its path, followed by its name within the file if that holds several logs. */
  readonly location: string;
  /** The folder of its server, above folders such as `var/log`. */
  readonly folder: string;
  /** 0 for a standalone server without an id. */
  readonly myid: number;
  readonly isStandalone: boolean;
  readonly activity: Activity;
  readonly identity: Identity;
  readonly facts: LogFacts;
  /** The server list of the `zoo.cfg` in its folder. */
  readonly serverList: readonly LocatedFact[];
}

/** How many sessions at each end of a log are compared. */
const END_SESSIONS = 20;

/**
 * A possible ensemble: server logs that belong together, with the addresses in them and their configurations.
 */
export class Candidate {
  readonly logs: ServerLog[] = [];
  readonly byMyid = new Map<number, ServerLog[]>();
  /** Election addresses by myid, also of servers without logs. */
  readonly addresses = new Map<number, Set<string>>();
  /** Election and quorum addresses. */
  readonly allAddresses = new Set<string>();
  /** The addresses of all servers, without ports. */
  readonly hosts = new Set<string>();
  /** Some committed sessions, which all servers of an ensemble log. */
  readonly sessions = new Set<string>();
  /** The first and last timestamp. */
  from = Infinity;
  to = -Infinity;
  isStandalone = true;
  hasServerList = false;

  constructor(logs: readonly ServerLog[]) {
    this.add(logs);
  }

  add(logs: readonly ServerLog[]): void {
    for (const log of logs) {
      this.logs.push(log);
      addTo(this.byMyid, log.myid, log);
      this.from = Math.min(this.from, log.activity.from);
      this.to = Math.max(this.to, log.activity.to);
      this.isStandalone &&= log.isStandalone;
      this.hasServerList ||= log.serverList.length > 0;
      for (const host of [...log.identity.addresses, ...identityOf(log.serverList).addresses])
        this.hosts.add(host);
      const { commits } = log.facts;
      for (const { session } of [...commits.slice(0, END_SESSIONS), ...commits.slice(-END_SESSIONS)])
        this.sessions.add(session);
      for (const fact of log.facts.facts) this.#addAddress(fact, log.myid);
      for (const fact of log.serverList) this.#addAddress(fact, log.myid);
    }
  }

  #addAddress({ serverId, trait, value }: LocatedFact, writer: number): void {
    const serverAddresses = this.addresses.get(serverId ?? writer) ?? new Set();
    this.addresses.set(serverId ?? writer, serverAddresses);
    if (!/^(?:election|quorum|leader)$/.test(trait) || !value.includes(':') || hostOf(value) === undefined)
      return;
    const address = value.toLowerCase().replace(/^localhost:/, '127.0.0.1:');
    if (trait === 'election') serverAddresses.add(address);
    this.allAddresses.add(address);
  }
}

export const locationOf = ({ uri, path }: Pick<LogFile, 'uri' | 'path'>): string =>
  path === undefined ? uri : path + (/#.*/s.exec(uri)?.[0] ?? '');

/** Creates one candidate for each server log with its rotated parts. */
export function firstCandidates(
  logs: readonly LogFile[],
  { factsByLog, files }: Pick<Roster, 'factsByLog' | 'files'>,
): Candidate[] {
  const filesByFolder = Map.groupBy(files, ({ path }) => serverFolderOf(path));
  const serverLogs = logs.flatMap((log): ServerLog[] => {
    const facts = factsByLog.get(log.uri);
    const activity = activityIn(log, factsByLog);
    if (!facts || !activity || log.path === undefined) return [];
    const folder = serverFolderOf(log.path);
    const nearbyFiles = filesByFolder.get(folder) ?? [];
    const roles = new Set(facts.roleChanges.flatMap(({ change }) => ('role' in change ? change.role : [])));
    const isStandalone = roles.size === 1 && roles.has('standalone');
    const myidFile = only(nearbyFiles.filter(({ kind }) => kind === 'myid'));
    const myid =
      Number(valuesOf(facts.facts, 'myid')[0]) ||
      (roles.size > 0 && Number(valuesOf(myidFile?.facts ?? [], 'myid')[0])) ||
      0;
    if (myid === 0 && !isStandalone) return [];
    const location = locationOf(log);
    const serverList = serverListIn(nearbyFiles);
    const identity = identityOf(facts.facts);
    return [{ uri: log.uri, location, folder, myid, isStandalone, activity, identity, facts, serverList }];
  });
  const rotations = Map.groupBy(withoutForeignLists(serverLogs), ({ location, myid }) => {
    const [path = '', part] = location.split('#');
    return [dirname(path), rotationStem(path.slice(dirname(path).length)), part, myid].join('\n');
  });
  return [...rotations.values()].flatMap((parts) => {
    // `wget` numbers its downloads like rotated files.
    const first = parts.find(({ identity }) => identity.hostNames.length > 0);
    const byHost = Map.groupBy(parts, ({ identity }) =>
      first && areUnrelated(first.identity, identity) ? identity.hostNames[0] : undefined,
    );
    return [...byHost.values()].map((ofHost) => new Candidate(ofHost));
  });
}

/** Takes a folder's server list from the logs that have other addresses, if it fits another log there. */
function withoutForeignLists(logs: readonly ServerLog[]): ServerLog[] {
  const listed = ({ serverList }: ServerLog): readonly string[] => identityOf(serverList).addresses;
  const fitting = new Set(
    logs.flatMap((log) => (shareHost(log.identity.addresses, listed(log)) ? log.folder : [])),
  );
  return logs.map((log) =>
    fitting.has(log.folder) && countOtherAddresses(log.identity.addresses, listed(log)) > 0
      ? { ...log, serverList: [] }
      : log,
  );
}

/**
 * Returns the server list in a folder. Among several configurations, only those named `zoo.cfg*` are certain
 * to be this server's.
 */
function serverListIn(files: readonly ClusterFile[]): LocatedFact[] {
  const configs = files.filter(({ kind }) => kind === 'zoo.cfg');
  const mainConfigs =
    configs.length === 1 ? configs : configs.filter(({ path }) => /[\\/]zoo\.cfg[^\\/]*$/.test(path));
  return mainConfigs.flatMap(({ facts }) => facts.filter(({ trait }) => trait === 'election'));
}
