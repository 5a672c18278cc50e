/**
 * Sessions: how ZooKeeper 3.5.9 creates their ids, which ones exist during the sample hour, and where each is
 * connected.
 */
import { randomStream } from './random.mjs';
import {
  DROPPED_SERVER,
  FIRST_DROPOUT,
  HOUR_START,
  MINUTE,
  NODES,
  SECOND,
  SECOND_DROPOUT,
  TICK_TIME,
  HOUR_END,
} from './story.mjs';
import { LEADER, nearDropOut, nodeOf } from './story.mjs';

/**
 * Creates an id: 8 bits of myid, 40 bits of the host's uptime in ms when the server took its role, and a
 * 16-bit counter.
 */
export function createId(node, servingSince, counter) {
  const uptime = BigInt(Math.floor(servingSince - node.upSince)) & 0xffffffffffn;
  return (BigInt(node.id) << 56n) | (uptime << 16n) | BigInt(counter);
}

export const hex = (id) => `0x${id.toString(16)}`;

/**
 * Returns an id's bucket in a Java HashMap of 16 buckets, which determines the order of sessions in a ping
 * reply.
 */
function bucket(id) {
  const hash = Number(BigInt.asUintN(32, id ^ (id >> 32n)));
  return (hash ^ (hash >>> 16)) & 15;
}

/**
 * Returns the body of a learner's ping reply, which the sample's patched servers log: twelve bytes of id and
 * timeout for each session.
 */
export function pingPayload(sessions) {
  const ordered = [...sessions].sort((a, b) => bucket(a.id) - bucket(b.id));
  const bytes = Buffer.alloc(ordered.length * 12);
  ordered.forEach(({ id, timeout }, index) => {
    bytes.writeBigUInt64BE(id, index * 12);
    bytes.writeInt32BE(timeout, index * 12 + 8);
  });
  return bytes;
}

/**
 * Returns when the leader expires a session that was last active at `touched`. Expiry is rounded up to the
 * next multiple of `tickTime` in the uptime of the leader's host.
 */
export function expiryOf(touched, timeout) {
  const uptime = touched - LEADER.upSince;
  return LEADER.upSince + (Math.floor((uptime + timeout) / TICK_TIME) + 1) * TICK_TIME;
}

/**
 * @typedef {object} Session
 * @property {bigint} id
 * @property {number} timeout
 * @property {number} createdOn server that created the id
 * @property {number} createdAt
 * @property {{from: number, node: number}[]} stays the servers that it connects to, in time order
 * @property {string} client the client's address
 * @property {number} cxid the number of its latest request
 * @property {number} [closedAt]
 */

/**
 * Returns a session counter (`next`) for each time that a server took its role. Server 8 has two more than
 * the others, because it rejoins at `joins`.
 */
export function rolesOf(node, joins) {
  const later = node === DROPPED_SERVER ? joins : [];
  return [node.servingSince, ...later].map((servingSince) => ({ servingSince, next: 0 }));
}

const CLIENT_NETWORK = '10.20.1';
const client = (random) => `${CLIENT_NETWORK}.${random.integer(11, 38)}`;

/** Returns the sessions that existed when the hour began. Their counters are high, as after almost a day. */
function longSessions(roles) {
  const random = randomStream('long sessions');
  const sessions = [];
  const add = (createdOn, at, timeout, extra = {}) => {
    const role = roles.get(createdOn)[0];
    role.next += random.integer(700, 3100);
    const id = createId(nodeOf(createdOn), role.servingSince, role.next);
    const stays = [{ from: HOUR_START - MINUTE, node: at }];
    const createdAt = HOUR_START - random.between(1, 600) * MINUTE;
    sessions.push({
      id,
      timeout,
      createdOn,
      createdAt,
      stays,
      client: client(random),
      cxid: random.integer(900, 90000),
      ...extra,
    });
  };
  for (const { id } of NODES) {
    for (let count = 0; count < 7; count++) {
      const moved = random.happens(0.3) && id !== DROPPED_SERVER.id;
      const others = NODES.filter((other) => other.id !== id && other !== DROPPED_SERVER);
      add(id, moved ? random.pick(others).id : id, random.pick([4000, 4000, 10000, 30000, 40000]));
    }
  }
  return sessions;
}

/** Returns the sessions that are connected to server 8 when it pauses. `fate` says what happens to each. */
function sessionsOnDroppedServer(roles) {
  const random = randomStream('sessions of the dropped');
  const plan = [
    { createdOn: 8, timeout: 4000, fate: 'moves early', to: 2 },
    { createdOn: 8, timeout: 4000, fate: 'moves early', to: 3 },
    { createdOn: 3, timeout: 4000, fate: 'moves early', to: 7 },
    { createdOn: 8, timeout: 4000, fate: 'moves early', to: 7 },
    { createdOn: 7, timeout: 4000, fate: 'moves early', to: 9 },
    { createdOn: 8, timeout: 4000, fate: 'expires', to: 2 },
    { createdOn: 8, timeout: 30000, fate: 'moves late', to: 3 },
    { createdOn: 2, timeout: 30000, fate: 'moves late', to: 2 },
    { createdOn: 8, timeout: 40000, fate: 'moves late', to: 7 },
    { createdOn: 9, timeout: 30000, fate: 'comes back', to: 8 },
    { createdOn: 8, timeout: 40000, fate: 'comes back', to: 8 },
    { createdOn: 8, timeout: 30000, fate: 'comes back', to: 8 },
  ];
  return plan.map(({ createdOn, timeout, fate, to }) => {
    const role = roles.get(createdOn)[0];
    role.next += random.integer(700, 3100);
    return {
      id: createId(nodeOf(createdOn), role.servingSince, role.next),
      timeout,
      createdOn,
      createdAt: HOUR_START - random.between(1, 500) * MINUTE,
      stays: [{ from: HOUR_START - MINUTE, node: DROPPED_SERVER.id }],
      client: client(random),
      cxid: random.integer(900, 90000),
      fate,
      to,
    };
  });
}

/**
 * Returns the sessions of short jobs, which connect and soon close. Such jobs account for most of the
 * increase in a server's session counter.
 */
function shortSessions(roles) {
  const random = randomStream('short sessions');
  const sessions = [];
  for (const node of NODES) {
    for (
      let at = HOUR_START + random.between(2, 30) * SECOND;
      at < HOUR_END;
      at += random.wait(38 * SECOND, 3 * SECOND)
    ) {
      const duration = random.wait(9 * SECOND, 0.4 * SECOND);
      if (nearDropOut(at) || nearDropOut(at + duration) || at + duration > HOUR_END) {
        continue;
      }
      const role = roles.get(node.id).findLast(({ servingSince }) => servingSince < at);
      const id = createId(node, role.servingSince, role.next++);
      const stays = [{ from: at, node: node.id }];
      const isOldClient = random.happens(0.3);
      const from = `${isOldClient ? `${CLIENT_NETWORK}.14` : client(random)}:${random.port()}`;
      sessions.push({
        id,
        timeout: 10000,
        createdOn: node.id,
        createdAt: at,
        stays,
        isOldClient,
        client: from,
        cxid: 0,
        closedAt: at + duration,
      });
    }
  }
  return sessions;
}

/**
 * Returns all sessions of the hour.
 *
 * @param {number[]} joins the two times at which server 8 rejoined
 */
export function allSessions(joins) {
  const roles = new Map(NODES.map((node) => [node.id, rolesOf(node, joins)]));
  const long = longSessions(roles).filter(({ stays }) => stays[0].node !== DROPPED_SERVER.id);
  const dropped = sessionsOnDroppedServer(roles);
  for (const counters of roles.values()) {
    counters[0].next += 40;
  }
  return { long, dropped, short: shortSessions(roles) };
}

/** Returns the server that a session is connected to, if any. */
export function serverOf(session, instant) {
  if (instant < session.createdAt || instant >= (session.closedAt ?? Infinity)) {
    return undefined;
  }
  return session.stays.findLast(({ from }) => from <= instant)?.node;
}

/** Whether a session's timeout is long enough to survive the network cut. */
export const survivesTheCut = ({ timeout }) =>
  timeout > 2 * (SECOND_DROPOUT.followerTimedOut - SECOND_DROPOUT.cut);
export const survivesThePause = ({ timeout }) => timeout > 2 * FIRST_DROPOUT.pauseSeconds * SECOND;
