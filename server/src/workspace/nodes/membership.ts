import { isBelow } from '../../log/compareKnown.ts';
import { type QuorumConfig, quorumConfigOf } from '../../zookeeper/quorumConfig.ts';
import { cached } from '../../log/cached.ts';
import type { Instant } from '../../log/instant.ts';
import type { FileLocation } from '../../log/server.ts';
import { type ConfigFile, configFilesOf } from './configFiles.ts';
import { type Ensemble, type Member, roleAt } from './ensemble.ts';

/** A committed `reconfig`. */
export interface Reconfiguration {
  readonly at: Instant;
  readonly location: FileLocation;
  /** Undefined if its zoo.cfg.dynamic.* is missing. */
  readonly before: QuorumConfig | undefined;
  readonly after: QuorumConfig | undefined;
}

/** The members of an ensemble, according to configuration files and logs. */
export interface Membership {
  /** The dynamic configuration when the logs begin. A static zoo.cfg is not used here: it may have been edited since. */
  readonly initial: QuorumConfig | undefined;
  /** In time order. */
  readonly reconfigurations: readonly Reconfiguration[];
  /** From a static zoo.cfg. */
  readonly groups: QuorumConfig['groups'];
  /** Whether a log shows groups and weights that no collected file lists. */
  readonly areWeightsUnknown: boolean;
  readonly hasOracle: boolean;
  /** Whether any configuration file lists the servers. */
  readonly isListed: boolean;
}

export const membershipOf = cached(readMembership);

function readMembership(ensemble: Ensemble): Membership {
  const files = configFilesOf(ensemble.roster);
  const staticLists = files.filter(({ servers, version }) => servers.length > 0 && version === undefined);
  const versions = dynamicVersions(files, staticLists);
  const reconfigurations: Reconfiguration[] = [];
  // Old files may have been deleted, so files and log lines are paired from the newest backwards.
  for (const { at, location, epoch } of loggedReconfigurations(ensemble).reverse()) {
    while (isBelow(epoch, versions.at(-1)?.epoch)) versions.pop();
    const newest = versions.at(-1);
    const after = newest?.isChange && newest.epoch === (epoch ?? newest.epoch) ? versions.pop() : undefined;
    reconfigurations.push({ at, location, before: versions.at(-1)?.config, after: after?.config });
  }
  const leader = lastLeader(ensemble);
  const staticList = staticLists.find(({ owner }) => owner === leader?.node) ?? staticLists[0];
  const isLogged = (voting: string): boolean =>
    ensemble.members.some(({ node }) =>
      node.facts.some(({ trait, value }) => trait === 'voting' && value === voting),
    );
  return {
    initial: versions.at(-1)?.config,
    reconfigurations: reconfigurations.reverse(),
    groups: staticList ? quorumConfigOf(staticList).groups : [],
    isListed: files.some(({ servers }) => servers.length > 0),
    areWeightsUnknown: isLogged('weights') && files.every((file) => quorumConfigOf(file).groups.length === 0),
    hasOracle: isLogged('oracle') || files.some(({ values }) => values.has('oraclePath')),
  };
}

/**
 * Returns the distinct dynamic configurations, oldest first. Those next to a zoo.cfg that lists the servers
 * itself are leftovers, and are ignored. `isChange` marks a version that a `reconfig` created: the counter in
 * its zxid is above 0.
 */
function dynamicVersions(
  files: readonly ConfigFile[],
  staticLists: readonly ConfigFile[],
): { config: QuorumConfig; epoch: number; isChange: boolean }[] {
  const isInUse = (file: ConfigFile): boolean => !staticLists.some(({ owner }) => owner === file.owner);
  return [...new Map(files.filter(isInUse).map((file) => [file.version, file]))].flatMap(([zxid, file]) =>
    zxid === undefined || file.servers.length === 0
      ? []
      : { config: quorumConfigOf(file), epoch: Number(zxid >> 32n), isChange: BigInt.asUintN(32, zxid) > 0n },
  );
}

/** Servers apply a reconfiguration within this time of each other, in ms. */
const APPLYING_MS = 3_000;

/**
 * Finds the reconfigurations in the logs, preferring the leader's line. Every server logs one, but a server
 * that was down does so only when it catches up.
 */
function loggedReconfigurations({ members, roster, clocks }: Ensemble): {
  at: Instant;
  location: FileLocation;
  epoch: number | undefined;
}[] {
  const lines = members.flatMap((member) =>
    member.node.logs.flatMap(({ uri }) =>
      (roster.factsByLog.get(uri)?.roleChanges ?? []).flatMap(({ change, stamp, location }) => {
        const at = change.kind === 'reconfigured' ? clocks.get(uri)?.toInstant(stamp) : undefined;
        if (at === undefined || !Number.isFinite(at)) return [];
        const { role, epoch, servingFrom = -Infinity } = roleAt(member, at) ?? {};
        const isLoggedAtCommit =
          role === 'leading' ||
          (servingFrom <= at && !members.some((other) => roleAt(other, at)?.role === 'leading'));
        return isLoggedAtCommit ? { at, location, epoch } : [];
      }),
    ),
  );
  lines.sort((a, b) => a.at - b.at);
  let first: (typeof lines)[number] | undefined;
  return lines.filter((line) => {
    if (first && first.location.uri !== line.location.uri && line.at - first.at < APPLYING_MS) return false;
    first = line;
    return true;
  });
}

const ledUntil = ({ periods }: Member): number =>
  periods.findLast(({ role }) => role === 'leading')?.to ?? -Infinity;

const lastLeader = ({ members }: Ensemble): Member | undefined =>
  members.filter((member) => ledUntil(member) > -Infinity).sort((a, b) => ledUntil(b) - ledUntil(a))[0];

/**
 * Whether a server exists only in the wrong server list of a few others. It has no log, and the last leader
 * does not know it.
 */
export function isOnlyInWrongList({ node }: Member, ensemble: Ensemble): boolean {
  const leader = node.logs.length === 0 ? lastLeader(ensemble) : undefined;
  // A `seen` fact means that the server connected to another one, so it does exist.
  if (!leader || node.facts.some(({ trait }) => trait === 'seen')) return false;
  const files = configFilesOf(ensemble.roster);
  const inLogs = node.facts.flatMap(({ at }) => ensemble.memberOf(at.uri)?.node ?? []);
  const inFiles = files.filter(({ servers }) => servers.some(({ id }) => id === node.myid));
  const sources = new Set([...inLogs, ...inFiles.map(({ owner }) => owner)]);
  if (sources.has(undefined) || sources.has(leader.node)) return false;
  // In an election a server logs each voter that it cannot reach.
  const isLeaderListKnown =
    files.some(({ owner, servers }) => owner === leader.node && servers.length > 0) ||
    (inLogs.length > 0 && leader.periods.some(({ role }) => role === 'starting'));
  const withLogs = ensemble.members.filter((member) => member.node.logs.length > 0);
  return isLeaderListKnown && sources.size <= withLogs.length / 2;
}

/** Finds the reconfigurations that removed a server, each with the time at which it was added again. */
export function removalsOf(
  myid: number | undefined,
  { reconfigurations }: Membership,
): (Reconfiguration & { readonly until: number })[] {
  if (myid === undefined) return [];
  return reconfigurations.flatMap((change, index) => {
    if (change.after?.roles.has(myid) !== false || change.before?.roles.has(myid) === false) return [];
    const readded = reconfigurations.slice(index + 1).find(({ after }) => after?.roles.has(myid) !== false);
    return { ...change, until: readded?.at ?? Infinity };
  });
}
