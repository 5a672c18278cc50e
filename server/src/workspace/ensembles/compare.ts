import { dirname } from 'node:path';
import { areConcurrent, areDisjoint, areOnDifferentHosts, ranConcurrently } from '../../grouping/activity.ts';
import {
  areUnrelated,
  countOtherAddresses,
  haveOtherHostNames,
  shareNetwork,
} from '../../grouping/identity.ts';
import type { Candidate, ServerLog } from './candidate.ts';

/** The evidence on whether two groups of server logs (candidates) belong to one ensemble. */
export interface CandidateComparison {
  /** They are proven to be two ensembles. */
  readonly isDistinct: boolean;
  /** They share an election or quorum address. */
  readonly isLinked: boolean;
  /** Both ran a server with the same myid at the same time: two ensembles, or a duplicate myid in one. */
  readonly hasDuplicateId: boolean;
  /** They give a server different addresses. */
  readonly hasOtherAddress: boolean;
  /** They are different servers that committed the same session. */
  readonly shareSession: boolean;
  /** Both have a log of the same myid. */
  readonly shareId: boolean;
  /** Their timestamps overlap. */
  readonly shareTime: boolean;
}

/** How many logs of one myid are compared pairwise. A folder may hold thousands. */
const MAX_COMPARED_LOGS = 32;
const MAX_COMPARED_HOSTS = 64;
const MIN_ENSEMBLE_SIZE = 3;

type PairTest = (a: ServerLog, b: ServerLog) => boolean;

/** Compares two candidates. The work grows with the size of `small` only. */
export function compare(large: Candidate, small: Candidate): CandidateComparison {
  const sharedIds = [...small.byMyid.keys()].filter((myid) => large.byMyid.has(myid));
  const hasPair = (myid: number, test: PairTest): boolean =>
    lastLogs(large, myid).some((a) => lastLogs(small, myid).some((b) => test(a, b)));
  const duplicateIds = sharedIds.filter((myid) => hasPair(myid, areTwoProcesses)).length;
  const isLinked = [...small.allAddresses].some((address) => large.allAddresses.has(address));
  const hasLists = large.hasServerList && small.hasServerList;
  // A pod keeps its host name when its address changes.
  const movedServers = [...small.addresses].filter(
    ([myid, addresses]) =>
      addressesDiffer([...addresses], [...(large.addresses.get(myid) ?? [])]) &&
      (hasLists || !hasPair(myid, shareHostName)),
  ).length;
  const shareSession = sharedIds.length === 0 && [...small.sessions].some((id) => large.sessions.has(id));
  const shareTime = large.from <= small.to && small.from <= large.to;
  const anyPair = (test: PairTest): boolean => sharedIds.some((myid) => hasPair(myid, test));
  /** Whether they have no address in common, and a server that moved does not explain that. */
  const isElsewhere = (): boolean => {
    if (Math.max(large.hosts.size, small.hosts.size) > MAX_COMPARED_HOSTS) return false;
    const hosts = [[...large.hosts], [...small.hosts]] as const;
    const count = countOtherAddresses(...hosts);
    if (count === 0) return false;
    const isOtherNetwork = !shareNetwork(...hosts);
    // Servers may share a host, where each has two ports.
    const sizes = [large, small].map((side) =>
      Math.max(side.hosts.size, Math.ceil(side.allAddresses.size / 2)),
    );
    const areMany = (isOtherNetwork ? (sizes[0] ?? 0) + (sizes[1] ?? 0) : count) > MIN_ENSEMBLE_SIZE;
    // A server that binds to a wrong address may know no other.
    if (sharedIds.length === 0)
      return areMany && isOtherNetwork && !shareSession && !(shareTime && sizes.includes(1));
    if (duplicateIds > 0) return areMany && isOtherNetwork;
    const isOtherHost = anyPair((a, b) => haveOtherHostNames(a.identity, b.identity));
    return (areMany || isOtherHost) && !anyPair(shareHostName);
  };
  const isDistinct = (): boolean => {
    if (large.isStandalone && small.isStandalone)
      return (
        anyPair(areTwoStandalones) ||
        anyPair((a, b) => areUnrelated(a.identity, b.identity) && !areConcurrent(a.activity, b.activity))
      );
    if (large.isStandalone) return !isMemberOf(small, large);
    if (small.isStandalone) return !isMemberOf(large, small);
    if (duplicateIds > 1 || (!isLinked && isElsewhere())) return true;
    if (!isLinked && movedServers >= (sharedIds.length > 0 ? 2 : MIN_ENSEMBLE_SIZE)) return true;
    if (!isLinked && haveDisjointIds(large, small)) return true;
    return sharedIds.length > 1 && (repeatsEpoch(large, small) || repeatsEpoch(small, large));
  };
  return {
    isDistinct: isDistinct(),
    isLinked,
    hasDuplicateId: duplicateIds > 0,
    hasOtherAddress: movedServers > 0,
    shareSession,
    shareTime,
    shareId: sharedIds.length > 0,
  };
}

const lastLogs = ({ byMyid }: Candidate, myid: number): ServerLog[] =>
  byMyid.get(myid)?.slice(-MAX_COMPARED_LOGS) ?? [];

const areTwoProcesses: PairTest = (a, b) => ranConcurrently(a.activity, b.activity);

/**
 * Whether two standalone logs are from unrelated servers. Paths that differ only in numbers, such as `zk1`
 * and `zk2`, do not count: those servers were meant to be one ensemble.
 */
const areTwoStandalones: PairTest = (a, b) =>
  a.location.replace(/\d+/g, '') !== b.location.replace(/\d+/g, '') &&
  (areTwoProcesses(a, b) || (a.folder !== b.folder && areOnDifferentHosts(a.activity, b.activity)));

const shareHostName: PairTest = (a, b) =>
  a.activity.hostValues[0]?.some((host) => b.activity.hostValues[0]?.includes(host)) === true;

const isNumeric = (address: string): boolean => /^(?:\[|[\d.:]+$)/.test(address);

/**
 * Whether two address lists conflict. A host name never conflicts with an IP address, nor a short name with
 * its qualified form.
 */
function addressesDiffer(a: readonly string[], b: readonly string[]): boolean {
  const names = (all: readonly string[]): string[] => all.filter((address) => !isNumeric(address));
  const isShortFor = (short: string, long: string): boolean =>
    long.startsWith(short.replace(/:\d+$/, '.')) && long.endsWith(short.slice(short.lastIndexOf(':')));
  if (names(a).length === 0 || names(b).length === 0)
    return areDisjoint(a.filter(isNumeric), b.filter(isNumeric));
  return !names(a).some((x) => names(b).some((y) => x === y || isShortFor(x, y) || isShortFor(y, x)));
}

/** Whether both candidates name at least three servers, and share no server id. */
const haveDisjointIds = (large: Candidate, small: Candidate): boolean =>
  Math.min(large.addresses.size, small.addresses.size) >= MIN_ENSEMBLE_SIZE &&
  ![...small.addresses.keys()].some((myid) => large.addresses.has(myid));

/**
 * Whether a leader in `later` began an epoch that `earlier` had reached before. The epoch of an ensemble only
 * grows.
 */
function repeatsEpoch(earlier: Candidate, later: Candidate): boolean {
  const epochsOf = ({ logs }: Candidate): { epoch: number; at: number; isNew: boolean }[] =>
    logs
      .slice(-MAX_COMPARED_LOGS)
      .flatMap(({ facts }) => facts.roleChanges)
      .flatMap(({ change, stamp: at }) =>
        change.kind === 'epoch' ? [{ epoch: change.epoch, at, isNew: change.hasQuorum === true }] : [],
      )
      .sort((a, b) => a.at - b.at);
  const last = epochsOf(earlier).at(-1);
  const first = epochsOf(later).find(({ isNew }) => isNew);
  return last !== undefined && first !== undefined && first.epoch <= last.epoch && first.at > last.at;
}

/**
 * Whether a standalone server is a member that was started without its server list. It then writes to a
 * member's folder, or to a sibling folder while one of the members has no log.
 */
function isMemberOf(ensemble: Candidate, standalone: Candidate): boolean {
  return standalone.logs.slice(-MAX_COMPARED_LOGS).some((log) => {
    const mayBe = (myid: number): boolean => log.myid === 0 || log.myid === myid;
    const ranMeanwhile = ({ activity }: ServerLog): boolean => areConcurrent(activity, log.activity);
    const isSameServer = (other: ServerLog): boolean =>
      mayBe(other.myid) &&
      !areTwoProcesses(log, other) &&
      (shareHostName(log, other) ||
        (other.folder === log.folder && !areOnDifferentHosts(log.activity, other.activity)));
    if (ensemble.logs.some(isSameServer)) return true;
    const isMissing = (myid: number): boolean => !ensemble.byMyid.get(myid)?.some(ranMeanwhile);
    return (
      ensemble.logs.some((other) => ranMeanwhile(other) && dirname(other.folder) === dirname(log.folder)) &&
      // The logs may name none of the peers.
      (ensemble.addresses.size < MIN_ENSEMBLE_SIZE ||
        [...ensemble.addresses.keys()].some((myid) => mayBe(myid) && isMissing(myid)))
    );
  });
}
