// The lines of a mass expiry an hour after an outage, in the form of `roleLines`.
import { SERVERS } from './outages.mjs';

const HOUR_MS = 3_600_000;
const SESSIONS = 100;
/** The sessions find their new server this long after the outage began. */
const MOVED_AFTER_MS = 20_000;
/** The follower's freeze outlasts the session timeout, but not tickTime × syncLimit. */
const FROZEN_BEFORE_MS = 4_500;
const FROZEN_AFTER_MS = 2_500;

const sessionsOf = (creator) =>
  Array.from({ length: SESSIONS }, (_, index) => `0x${creator}0000a4c${(0x1d00000 + index).toString(16)}`);

/** Returns the lines with which the leader expires many sessions that it created. */
export function massExpiryLines(id, { at, next: leader }) {
  if (id !== leader) return [];
  return sessionsOf(leader).map((session, index) => [
    at + HOUR_MS + index,
    `INFO  [SessionTracker:ZooKeeperServer@643] - Expiring session ${session}, timeout of 4000ms exceeded`,
  ]);
}

/** Returns the lines of a follower that gets those sessions after the outage, and is frozen when they expire. */
export function followerStallLines(id, { at, next: leader, server: failed }) {
  const follower = SERVERS.find((server) => server !== leader && server !== failed);
  if (id !== follower) return [];
  const resumedAt = at + HOUR_MS + FROZEN_AFTER_MS;
  const sessionLines = sessionsOf(leader).flatMap((session, index) => {
    const client = `/10.1.0.${1 + index}`;
    const revalidation = `INFO  [NIOWorkerThread-1:Learner@161] - Revalidating client: ${session}`;
    const hangUp = `WARN  [NIOWorkerThread-1:NIOServerCnxn@373] - Unexpected exception\nEndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = ${client}:40000, session = ${session}`;
    const refusal = `INFO  [QuorumPeer[myid=${id}]:ZooKeeperServer@1087] - Invalid session ${session} for client ${client}:41000, probably expired`;
    return [
      [at + MOVED_AFTER_MS + index, revalidation],
      [resumedAt + index, hangUp],
      [resumedAt + 1_000 + index, revalidation],
      [resumedAt + 1_001 + index, refusal],
    ];
  });
  return [
    [at + HOUR_MS - FROZEN_BEFORE_MS, undefined, 'down'],
    [resumedAt, undefined, 'following'],
    ...sessionLines,
  ];
}
