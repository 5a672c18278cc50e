import { t } from '#translate';
import { isAtMost } from '../../../log/compareKnown.ts';
import type { Instant } from '../../../log/instant.ts';
import type { LineLocation } from '../../../protocol/incidents.ts';
import { membershipOf, type Reconfiguration, removalsOf } from '../../../workspace/nodes/membership.ts';
import type { Cluster } from '../../cluster.ts';
import { lineOfRole } from '../../evidence.ts';
import type { TroubleMessage } from '../../messages/troubleMessage.ts';
import { capitalised, formatServerList } from '../../names.ts';
import { troublesAtStart } from '../outages/failures.ts';
import type { ServerOutage } from '../outages/outages.ts';

/** The reconfigurations that the logs show, in time order. */
const reconfigurationsOf = ({ ensemble }: Cluster): readonly Reconfiguration[] =>
  membershipOf(ensemble).reconfigurations;

export const lineOfReconfiguration = (
  { at, location }: Reconfiguration,
  cluster: Cluster,
): Promise<LineLocation | undefined> => lineOfRole({ role: 'unknown', from: at, to: at, location }, cluster);

/** Describes a reconfiguration: `Reconfiguration: servers 4 and 5 removed`. */
export function reconfigurationText(change: Reconfiguration): string {
  const difference = describeDifference(change);
  return difference === undefined
    ? t('Reconfiguration (add zoo.cfg.dynamic.* to see what changed)')
    : t('Reconfiguration: {0}', difference);
}

/** Says what a reconfiguration changed, if that is known: `servers 4 and 5 removed`. */
function describeDifference({ before, after }: Reconfiguration): string | undefined {
  if (!after) return undefined;
  const namesOf = (ids: readonly number[]): string =>
    formatServerList(ids.map((myid) => ({ myid, node: '' })));
  if (!before) return t('now {0}', namesOf([...after.roles.keys()]));
  const ids = [...new Set([...before.roles.keys(), ...after.roles.keys()])];
  const describeChange = (
    oldRole: string | undefined,
    newRole: string | undefined,
    describe: (names: string) => string,
  ): string[] => {
    const changedIds = ids.filter(
      (id) => before.roles.get(id) === oldRole && after.roles.get(id) === newRole,
    );
    return changedIds.length > 0 ? [describe(namesOf(changedIds))] : [];
  };
  const parts = [
    ...describeChange(undefined, 'voter', (names) => t('{0} added', names)),
    ...describeChange(undefined, 'observer', (names) => t('{0} added as observer', names)),
    ...describeChange('observer', 'voter', (names) => t('{0} promoted to voter', names)),
    ...describeChange('voter', 'observer', (names) => t('{0} demoted to observer', names)),
    ...['voter', 'observer'].flatMap((oldRole) =>
      describeChange(oldRole, undefined, (names) => t('{0} removed', names)),
    ),
  ];
  return parts.join(t('; ')) || t('addresses or weights changed');
}

/** The reconfigurations as changes to show next to the incidents. */
export async function reconfigurationChanges(
  cluster: Cluster,
): Promise<(LineLocation & { at: Instant; words: string; title: string })[]> {
  const changes = [];
  const newest = cluster.omissions.keepNewest(
    reconfigurationsOf(cluster),
    MAX_CHANGES,
    ({ at }) => ({ from: at, to: at }),
    () => t('Only the last {0} reconfigurations are listed.', MAX_CHANGES),
  );
  for (const change of newest) {
    const line = await lineOfReconfiguration(change, cluster);
    const words = reconfigurationText(change);
    const difference = change.before && describeDifference(change);
    if (line)
      changes.push({ ...line, at: change.at, words, title: difference ? capitalised(difference) : words });
  }
  return changes;
}

const MAX_CHANGES = 100;

/**
 * The tolerance for clock skew, in ms. It also covers a server that is stopped right after its removal, whose
 * outage may seem to start slightly too early.
 */
const REMOVAL_SLACK_MS = 2_000;

/** Finds the reconfiguration that removed a server before or during its outage. */
export const removalDuring = (
  { server, from, to, isOpen }: ServerOutage,
  { ensemble }: Cluster,
): Reconfiguration | undefined =>
  removalsOf(server.myid, membershipOf(ensemble)).find(
    ({ at, until }) => from < until && (isOpen === true || at <= to),
  );

/** Whether a server no longer belonged to the ensemble when its outage began. */
export const wasRemoved = (outage: ServerOutage, cluster: Cluster): boolean =>
  isAtMost(removalDuring(outage, cluster)?.at, outage.from + REMOVAL_SLACK_MS);

/** A removed server is usually stopped within this time, in ms. */
const RETIRING_MS = 600_000;

/** Finds a reconfiguration of unknown content shortly before a server left permanently. */
export const possibleRemoval = (
  { from, isOpen }: ServerOutage,
  cluster: Cluster,
): Reconfiguration | undefined =>
  reconfigurationsOf(cluster).findLast(
    ({ at, after }) => isOpen === true && !after && at <= from && from <= at + RETIRING_MS,
  );

/**
 * The evidence that a reconfiguration ended a server's role. `stated` is the server's own message that says
 * so, and `reconfiguration` is one at about that time. At least one is set.
 */
export interface Handover {
  readonly stated: TroubleMessage | undefined;
  readonly reconfiguration: Reconfiguration | undefined;
}

/** Finds out whether a reconfiguration ended a role, as it does when the leader, a port or a voting right changes. */
export function handoverOf(outage: ServerOutage, cluster: Cluster): Handover | undefined {
  const { from, nextRole, server } = outage;
  if (nextRole.role === 'down' || outage.stall) return undefined;
  const losses = troublesAtStart(outage, 'leader-hung-up', 'leader-silence', 'learner-silence');
  const stated = losses.find(({ text }) =>
    /changes proposed in reconfig|learned about role change/.test(text),
  );
  // A leader that has handed over steps down at its next check of the quorum, within two ticks.
  const reconfiguration = reconfigurationsOf(cluster).findLast(
    ({ at }) => at - REMOVAL_SLACK_MS <= from && from <= at + 4 * server.pingMs + REMOVAL_SLACK_MS,
  );
  if (!stated && (!reconfiguration || losses.some(({ category }) => category !== 'leader-hung-up')))
    return undefined;
  return { stated, reconfiguration };
}
