import { activitiesOf, type Group, idOf, valuesOf } from './groups.ts';
import { ranConcurrently } from './activity.ts';

/**
 * Sets `realId` for each server that also ran with another server's id. The most frequent id cannot be
 * trusted, because in a crash loop a wrong myid soon outnumbers the right one.
 */
export function correctWrongIds(groups: readonly Group[]): void {
  const byId = Map.groupBy(groups, idOf);
  for (const group of groups) {
    const [mostFrequent, ...others] = statedIds(group);
    const unusedId = others.find((id) => !byId.has(id) && timesStated(id, group) > 1);
    if (unusedId === undefined) continue;
    // A copy of a log that covers the same time would state both ids.
    const isOwner = (other: Group): boolean =>
      statedIds(other).length === 1 &&
      activitiesOf(other).some((a) =>
        activitiesOf(group).some(
          (b) => ranConcurrently(a, b) || (group.logs.length === 1 && a.from <= b.from && b.to <= a.to),
        ),
      );
    if (byId.get(mostFrequent)?.some(isOwner)) group.realId = unusedId;
  }
}

/** Counts the lines that state an id. A server that really ran with it logs it more than once. */
const timesStated = (id: number, { ownFacts }: Group): number =>
  ownFacts
    .filter(
      ({ trait, serverId, value }) => trait === 'myid' && serverId === undefined && Number(value) === id,
    )
    .reduce((sum, { count }) => sum + count, 0);

/**
 * Lists a group's ids, the most frequent first. It ignores 0, which a standalone server's threads have
 * whatever its myid.
 */
const statedIds = ({ ownFacts }: Group): number[] =>
  valuesOf(ownFacts, 'myid')
    .map(Number)
    .filter((id) => id > 0);
