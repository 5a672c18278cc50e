import { t } from '#translate';
import { shift } from '../../log/instant.ts';
import { formatDuration, formatSpan } from '../../protocol/spans.ts';
import { type Cluster, isServing, periodAt, type Server } from '../cluster.ts';
import { formatServerList, serverName } from '../names.ts';
import { leadershipFollowedIn } from '../state/roles/leaders.ts';
import type { TroubleMessage } from './troubleMessage.ts';

/** A message about trouble, and the server that wrote it. */
export interface ServerTrouble {
  readonly server: Server;
  readonly trouble: TroubleMessage;
}

/**
 * Describes trouble of one kind on one or more servers: `servers 2 and 3 timed out waiting for the leader
 * (server 7)`.
 */
export function troubleText(reported: readonly ServerTrouble[], cluster: Cluster): string {
  const [first] = reported as [ServerTrouble];
  const troubles = reported.map(({ trouble }) => trouble);
  const servers = [...new Set(reported.map(({ server }) => server))];
  const serverList = formatServerList(servers);
  const withCount = (text: string): string =>
    troubles.length > servers.length ? t('{0} ({1} times)', text, troubles.length) : text;
  const durations = troubles.flatMap(({ ms }) => ms ?? []);
  const durationText = durations.length === 0 ? '' : rangeOf(Math.min(...durations), Math.max(...durations));
  // Look 1 ms earlier, because a killed leader counts as leading only until the first server loses it.
  const leader = cluster.servers.find(
    (server) =>
      !servers.includes(server) && periodAt(server, shift(first.trouble.at, -1))?.role === 'leading',
  );
  // A server that lost its followers may still count itself as leading.
  const role = leader && periodAt(first.server, shift(first.trouble.at, -1));
  const followed = role && isServing(role) ? leadershipFollowedIn(role, cluster)?.server : undefined;
  const leaderName = leader && serverName(followed ?? leader);
  switch (first.trouble.category) {
    case 'learner-silence':
      return troubles.every(({ lacksAck }) => lacksAck)
        ? t('{0} (leader) timed out waiting for an ACK from {1}', serverList, learnersOf(troubles, cluster))
        : t('{0} (leader) timed out waiting for {1}', serverList, learnersOf(troubles, cluster));
    case 'learner-hung-up':
      return t('{0} (leader) lost its connection to {1}', serverList, learnersOf(troubles, cluster));
    case 'leader-silence':
      return withCount(
        leaderName
          ? t('{0} timed out waiting for the leader ({1})', serverList, leaderName)
          : t('{0} timed out waiting for the leader', serverList),
      );
    case 'leader-hung-up':
      return withCount(
        leaderName
          ? t('{0} lost the connection to the leader ({1})', serverList, leaderName)
          : t('{0} lost the connection to the leader', serverList),
      );
    case 'paused':
      return withCount(t('{0} detected a JVM or host pause of {1}', serverList, durationText));
    case 'disk-full':
      return withCount(t('{0} ran out of disk space', serverList));
    case 'disk-failed':
      return withCount(t('{0} had a disk error', serverList));
    case 'disk-slow':
      return withCount(t('fsync on {0} took {1}', serverList, durationText));
    case 'out-of-memory':
      return withCount(t('{0} ran out of memory', serverList));
    case 'too-many-clients':
      return withCount(t('{0} refused clients (too many connections)', serverList));
    case 'sessions-expired':
      return expiryText(troubles, serverList);
    case 'zxids-used-up':
      return withCount(t('{0} stepped down as leader (zxid rollover)', serverList));
    case 'failed':
      return withCount(t('{0} reported a severe error', serverList));
  }
}

function expiryText(troubles: readonly TroubleMessage[], serverList: string): string {
  const effective = troubles.filter(({ tookEffect }) => tookEffect === 'yes');
  const count = effective.reduce((sum, trouble) => sum + trouble.count, 0);
  if (count === 1) return t('{0} expired a session', serverList);
  const times = effective.map(({ at }) => at);
  const spreadMs = Math.max(...times) - Math.min(...times);
  // The text stands beside the time of the first.
  if (spreadMs >= 1_000)
    return t('{0} expired {1} sessions within {2}', serverList, count, formatDuration(spreadMs));
  if (count > 1) return t('{0} expired {1} sessions', serverList, count);
  return troubles.every(({ tookEffect }) => tookEffect === 'no')
    ? t('{0} logged expiries that never took effect', serverList)
    : t('{0} logged expiries that may not have taken effect', serverList);
}

function learnersOf(troubles: readonly TroubleMessage[], { servers }: Cluster): string {
  const ids = new Set(troubles.map(({ learnerId }) => learnerId));
  const knownServers = servers.filter(({ myid }) => myid !== undefined && ids.has(myid));
  if (knownServers.length > 0) return formatServerList(knownServers);
  return ids.size === 1 ? t('a follower or observer') : t('its followers or observers');
}

const rangeOf = (min: number, max: number): string =>
  min === max ? formatSpan(min) : t('{0} to {1}', formatSpan(min), formatSpan(max));
