import { t } from '#translate';
import type { FileLocation, LocatedFact, Trait } from '../../log/server.ts';
import { addTo } from '../../log/lists.ts';
import { type Group, ownHosts, valuesOf } from '../../grouping/groups.ts';
import { TIMINGS } from './clusterFiles.ts';

/** Two facts about a server that cannot both be true. */
export interface Conflict {
  /** One sentence, without file names or line numbers. */
  readonly words: string;
  /** The locations of the two facts. */
  readonly at: readonly FileLocation[];
}

/**
 * Finds contradictions among the facts about one server. `sameId` are all groups of logs with its myid, and
 * `peerFacts` is what other servers state about it.
 */
export function conflictsOf(
  group: Group,
  sameId: readonly Group[],
  peerFacts: readonly LocatedFact[],
  myid: number | undefined,
): Conflict[] {
  return [
    ...otherIds(group, myid),
    ...sharedIds(group, sameId, myid),
    ...differingAddresses(peerFacts, myid),
    ...TIMINGS.flatMap((trait) => differingTimings(group.ownFacts, trait)),
  ];
}

/** Finds logs or files that state a different id. */
function otherIds({ ownFacts }: Group, myid: number | undefined): Conflict[] {
  const ids = ownFacts.filter(({ trait, serverId }) => trait === 'myid' && serverId === undefined);
  const matchingFact = ids.find(({ value }) => Number(value) === myid);
  return ids
    .filter(({ value }) => Number(value) !== myid)
    .map(({ value, count, at }) => ({
      words:
        count === 1
          ? t('myid {0} appears here once, but this is server {1}', value, myid ?? t('unknown'))
          : t('myid {0} appears here {1} times, but this is server {2}', value, count, myid ?? t('unknown')),
      at: matchingFact ? [at, matchingFact.at] : [at],
    }));
}

/** Finds other servers that have the same id. */
function sharedIds(group: Group, sameId: readonly Group[], myid: number | undefined): Conflict[] {
  if (myid === undefined) return [];
  return sameId
    .filter((other) => other !== group && group.logs.length > 0)
    .map((other) => ({
      words: t('{0} also has myid {1}, but different addresses', displayName(other), myid),
      at: [...idLocations(group, myid), ...idLocations(other, myid)],
    }));
}

const displayName = (group: Group): string =>
  group.names[0] ?? valuesOf(group.ownFacts, 'host')[0] ?? [...ownHosts(group)][0] ?? t('another server');

const idLocations = ({ ownFacts }: Group, myid: number): FileLocation[] =>
  ownFacts
    .filter(({ trait, value }) => trait === 'myid' && Number(value) === myid)
    .slice(0, 1)
    .map(({ at }) => at);

/**
 * Finds configurations that disagree on a server's quorum address. One `server.N` line may list several
 * addresses, so each file's set is compared.
 */
function differingAddresses(peerFacts: readonly LocatedFact[], myid: number | undefined): Conflict[] {
  const bySource = new Map<string, LocatedFact[]>();
  for (const fact of peerFacts) if (fact.trait === 'quorum') addTo(bySource, fact.at.uri, fact);
  const byAddresses = new Map<string, LocatedFact>();
  for (const facts of bySource.values()) {
    const addresses = [...new Set(facts.map(({ value }) => value))].sort().join(', ');
    const [first] = facts;
    if (first && !byAddresses.has(addresses)) byAddresses.set(addresses, first);
  }
  if (byAddresses.size < 2) return [];
  return [
    {
      words: t(
        'server {0} is configured with different addresses: {1}',
        myid ?? '',
        [...byAddresses.keys()].join(t(' and ')),
      ),
      at: [...byAddresses.values()].map(({ at }) => at),
    },
  ];
}

/**
 * Finds sources that give one server different timings, because a configuration changed or belongs to another
 * server.
 */
function differingTimings(ownFacts: readonly LocatedFact[], trait: Trait): Conflict[] {
  const values = new Map<string, LocatedFact>();
  for (const fact of ownFacts)
    if (fact.trait === trait && fact.serverId === undefined && !values.has(fact.value))
      values.set(fact.value, fact);
  if (values.size < 2) return [];
  return [
    {
      words: t('{0} has conflicting values: {1}', trait, [...values.keys()].join(t(' and '))),
      at: [...values.values()].map(({ at }) => at),
    },
  ];
}
