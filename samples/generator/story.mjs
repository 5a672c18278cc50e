/** Defines the servers and events of the sample incident. Every generated log line is derived from them. */
import { HOUR, MINUTE, SECOND, shanghaiTime } from './clock.mjs';

/** The hour that the logs cover. */
export const HOUR_START = shanghaiTime('14:00:00');
export const HOUR_END = shanghaiTime('15:00:00');

/** Timing of the cluster, as in zoo.cfg. */
export const TICK_TIME = 2000;
export const SYNC_LIMIT = 5;
export const READ_TIMEOUT = TICK_TIME * SYNC_LIMIT;

/** The cluster was upgraded the day before, and server 9 won the election that followed. */
const ELECTED = shanghaiTime('14:52:04.000', '2023-10-24');
const DAY_BEFORE = '2023-10-24';

const days = (count, time) => count * 24 * HOUR + (shanghaiTime(time) - shanghaiTime('00:00:00'));

/**
 * The five servers. `upSince` is the host's boot time, from which the timestamp in a session id counts.
 * `servingSince` is when the server took the role that it has when the hour begins.
 */
export const NODES = [
  node(2, '10.20.0.96', 'zk-2-node-96', 'Asia/Shanghai', days(27, '17:52:16.919'), 128, '14:31:22.605', 32),
  node(3, '10.20.0.97', 'zk-3-node-97', 'UTC', days(128, '12:45:03.042'), 131, '14:36:41.118', 32),
  node(
    7,
    '10.20.0.109',
    'zk-7-node-109',
    'America/New_York',
    days(41, '06:20:58.377'),
    154,
    '14:51:55.846',
    48,
  ),
  node(8, '10.20.0.141', 'zk-8-node-141', 'Asia/Shanghai', days(0, '03:11:27.240'), 137, '14:46:09.412', 32),
  node(
    9,
    '10.20.0.143',
    'zk-9-node-143',
    'Asia/Shanghai',
    days(136, '00:30:48.721'),
    309,
    '14:41:30.977',
    32,
  ),
];

/** `enteredAfter` is the ms from the election until the server served. `workers` counts its NIO threads. */
function node(id, ip, host, zone, hostUptime, enteredAfter, jvmStart, workers) {
  const servingSince = ELECTED + enteredAfter;
  return {
    id,
    ip,
    host,
    zone,
    workers,
    servingSince,
    upSince: servingSince - hostUptime,
    jvmStart: shanghaiTime(jvmStart, DAY_BEFORE),
    thread: `QuorumPeer[myid=${id}](plain=${ip}:2181)(secure=disabled)`,
  };
}

export const nodeOf = (id) => NODES.find((candidate) => candidate.id === id);
export const LEADER = nodeOf(9);
export const DROPPED_SERVER = nodeOf(8);
export const STEADY_FOLLOWERS = [nodeOf(2), nodeOf(3), nodeOf(7)];

/** Epoch 273 began with the election. The winning vote has a zxid of the previous epoch. */
export const EPOCH = 0x111;
export const ROUND = 0x2a;
export const WINNING_ZXID = '0x1100018f3a7';

/** Returns the leader's zxid counter at an instant. It rises by about 23 a second, and never decreases. */
export function zxidCounter(instant) {
  const seconds = (instant - ELECTED) / SECOND;
  return Math.floor(seconds * 23.4 + 38 * Math.sin(seconds / 15.5) + 60);
}

/** Formats a zxid of the current epoch as the logs print it. */
export function zxid(counter) {
  return `0x${EPOCH.toString(16)}${counter.toString(16).padStart(8, '0')}`;
}

export const zxidAt = (instant) => zxid(zxidCounter(instant));

/** The leader pings its learners twice per tick. Each iteration of its loop takes 0.35 ms extra. */
const REFERENCE_PING = shanghaiTime('14:17:38.2105');
const PING_INTERVAL = TICK_TIME / 2 + 0.35;

/** Returns the first ping that is sent at or after an instant. */
export function nextPingAt(instant) {
  return REFERENCE_PING + Math.ceil((instant - REFERENCE_PING) / PING_INTERVAL) * PING_INTERVAL;
}

/** The local port of server 8's quorum socket before, between and after the two dropouts. */
export const PORTS = { before: 37630, between: 42652, after: 45186 };

/**
 * The first dropout. Server 8 pauses for 12.87 s in a Full GC. It had just answered a ping, so the leader's
 * read times out 10 s after that answer.
 */
const pauseStart = shanghaiTime('14:17:38.214');
const pauseSeconds = 12.8713889;
export const FIRST_DROPOUT = {
  pauseStart,
  pauseSeconds,
  pauseEnd: pauseStart + pauseSeconds * SECOND,
  lastPacket: shanghaiTime('14:17:38.212'),
  readTimedOut: shanghaiTime('14:17:48.213'),
  expiringSessionReturns: shanghaiTime('14:17:46.871'),
};

/**
 * The second dropout. From `cut` to `restored`, no packets pass between servers 8 and 9, while both reach all
 * others. Both reads time out, and server 8 finds its leader again only once the link is back.
 */
export const SECOND_DROPOUT = {
  congestedFrom: shanghaiTime('14:41:56'),
  cut: shanghaiTime('14:42:07.280'),
  restored: shanghaiTime('14:42:20.100'),
  lastPacketAtLeader: shanghaiTime('14:42:07.262'),
  lastPacketAtFollower: shanghaiTime('14:42:07.246'),
  followerTimedOut: shanghaiTime('14:42:17.247'),
  leaderTimedOut: shanghaiTime('14:42:17.263'),
  votesDelivered: shanghaiTime('14:42:20.272'),
  leaderRto: 310,
  followerRto: 288,
};

/** Returns the times at which an unacknowledged segment, first sent at `first`, is retransmitted. */
export function retransmissions(first, rto, until) {
  const moments = [];
  for (let times = 1; ; times++) {
    const moment = first + rto * (2 ** times - 1);
    if (moment >= until) {
      return moments;
    }
    moments.push(moment);
  }
}

/**
 * The slow pings. `pause` is the ms of the GC pause that delayed a ping. A ping with `took` instead was
 * delayed by something else, most likely the disk that the server's log is on.
 */
export const SLOW_PINGS = [
  { node: 8, at: shanghaiTime('14:05:51'), pause: 213.8847 },
  { node: 8, at: shanghaiTime('14:09:37'), pause: 331.6918 },
  { node: 2, at: shanghaiTime('14:11:20'), pause: 411.7653 },
  { node: 8, at: shanghaiTime('14:12:44'), pause: 463.2071 },
  { node: 8, at: shanghaiTime('14:15:19'), pause: 727.4936 },
  { node: 8, at: shanghaiTime('14:16:50'), pause: 1115.2684 },
  { node: 7, at: shanghaiTime('14:26:05'), took: 128 },
  { node: 3, at: shanghaiTime('14:34:12'), pause: 1188.2767 },
  { node: 8, at: shanghaiTime('14:51:33'), took: 187 },
].map((slow) => ({ ...slow, ping: nextPingAt(slow.at) + 1 }));

/** Whether an instant is in or near a dropout. Background traffic avoids these times, for readability. */
export const nearDropOut = (instant) =>
  (instant > FIRST_DROPOUT.pauseStart - 3 * SECOND && instant < FIRST_DROPOUT.pauseEnd + 4 * SECOND) ||
  (instant > SECOND_DROPOUT.cut - 3 * SECOND && instant < SECOND_DROPOUT.votesDelivered + 4 * SECOND);

/** Returns when a server's purge task runs in the sample hour. It runs hourly from the JVM's start. */
export const purgeAt = ({ jvmStart }) => {
  const first = jvmStart + 1.4 * SECOND;
  return first + Math.ceil((HOUR_START - first) / HOUR) * HOUR;
};

/** When the operator on call queried every server with `srvr`. */
export const MANUAL_CHECKS = [shanghaiTime('14:19:31'), shanghaiTime('14:44:52')];

export { HOUR, MINUTE, SECOND, shanghaiTime };
