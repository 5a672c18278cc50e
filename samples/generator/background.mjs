/**
 * Generates the routine log lines of the sample's hour, which are unrelated to its incidents.
 *
 * Log levels are those of 3.5.9: connections are not logged at INFO, and sessions only when they close, move
 * or break.
 */
import { localTime, javaDate } from './clock.mjs';
import { randomStream } from './random.mjs';
import {
  HOUR_START,
  HOUR,
  LEADER,
  MANUAL_CHECKS,
  MINUTE,
  NODES,
  SECOND,
  SLOW_PINGS,
  HOUR_END,
} from './story.mjs';
import { nearDropOut, purgeAt, zxid, zxidAt, zxidCounter } from './story.mjs';
import { hex, pingPayload, serverOf } from './sessions.mjs';

const DATA = '/var/lib/zookeeper/version-2';

/**
 * Logs four-letter commands from the exporter on each host, a load balancer, and an operator after each
 * dropout.
 */
export function probes(node, log) {
  const random = randomStream(`probes ${node.id}`);
  const command = (at, word, from) =>
    log.info(
      at,
      log.worker(),
      'NIOServerCnxn@518',
      `Processing ${word} command from /${from}:${random.port()}`,
    );
  for (
    let at = HOUR_START + random.between(0, 20) * SECOND;
    at < HOUR_END;
    at += 20 * SECOND + random.between(-40, 45)
  ) {
    command(at, 'mntr', '127.0.0.1');
  }
  for (
    let at = HOUR_START + random.between(0, 60) * SECOND;
    at < HOUR_END;
    at += MINUTE + random.between(-15, 90)
  ) {
    command(at, 'ruok', '10.20.0.5');
    if (random.happens(0.7)) {
      const check = at + random.between(3, 22) * SECOND;
      const text =
        'Unable to read additional data from client sessionid 0x0, likely client has closed socket';
      log.warn(check, log.worker(), 'NIOServerCnxn@366', text);
    }
  }
  for (const checkTime of MANUAL_CHECKS) {
    command(checkTime + NODES.indexOf(node) * 230 + random.between(0, 90), 'srvr', '10.20.0.143');
  }
}

/** Logs the sessions of short jobs: a warning when an old client library connects, and the close of each. */
export function logShortSessions(sessions, serverLogs) {
  for (const session of sessions) {
    const log = serverLogs.get(session.createdOn);
    if (session.isOldClient) {
      const text = `Connection request from old client /${session.client}; will be dropped if server is in r-o mode`;
      log.warn(session.createdAt, log.worker(), 'ZooKeeperServer@1028', text);
    }
    const text = `Submitting global closeSession request for session ${hex(session.id)}`;
    log.info(session.closedAt, log.worker(), 'QuorumZooKeeperServer@157', text);
  }
}

const PATHS = [
  '/meta/leases/volume-',
  '/locks/vm-',
  '/services/scheduler/worker-',
  '/config/pool-',
  '/queue/item-',
];
const FAILURES = [
  { type: 'create', code: 'NodeExists' },
  { type: 'delete', code: 'NoNode' },
  { type: 'setData', code: 'BadVersion' },
  { type: 'create', code: 'NoNode' },
];

/**
 * Logs requests that fail through the client's own fault. The leader logs each one and uses a zxid for it.
 */
export function failedRequests(sessions, log) {
  const random = randomStream('failed requests');
  let lastCounter = 0;
  for (
    let at = HOUR_START + random.between(1, 9) * SECOND;
    at < HOUR_END;
    at += random.wait(10.5 * SECOND, 0.2 * SECOND)
  ) {
    const unreachable = nearDropOut(at) ? 8 : undefined;
    const alive = sessions.filter((session) => {
      const server = serverOf(session, at);
      return server && server !== unreachable && server === serverOf(session, at + 5);
    });
    const recent = alive.filter(({ closedAt }) => closedAt);
    const session = random.pick(recent.length && random.happens(0.5) ? recent : alive);
    const { type, code } = random.pick(FAILURES);
    const path = `${random.pick(PATHS)}${String(random.integer(1, 480)).padStart(4, '0')}`;
    session.cxid += random.integer(1, 6);
    lastCounter = Math.max(lastCounter + 1, zxidCounter(at));
    const multi = random.happens(0.12);
    const request =
      `sessionid:${hex(session.id)} type:${multi ? 'multi' : type} cxid:0x${session.cxid.toString(16)} ` +
      `zxid:${zxid(lastCounter)} txntype:-1 reqpath:n/a`;
    const text =
      `Got user-level KeeperException when processing ${request}${multi ? ' aborting remaining multi ops.' : ''} ` +
      `Error Path:${path} Error:KeeperErrorCode = ${code} for ${path}`;
    log.info(
      at,
      `ProcessThread(sid:${LEADER.id} cport:-1):`,
      `PrepRequestProcessor@${multi ? 816 : 879}`,
      text,
    );
  }
}

/** Logs the snapshot and new transaction log that a server starts every 50,000 to 100,000 transactions. */
export function snapshots(node, log) {
  const random = randomStream(`snapshots ${node.id}`);
  for (
    let at = HOUR_START + random.between(3, 40) * MINUTE;
    at < HOUR_END;
    at += random.between(37, 70) * MINUTE
  ) {
    const moment = nearDropOut(at) ? at + 2 * MINUTE : at;
    const rolled = zxidCounter(moment);
    const file = `${DATA}/snapshot.${zxid(rolled).slice(2)}`;
    log.info(moment, 'Snapshot Thread', 'FileTxnSnapLog@404', `Snapshotting: ${zxid(rolled)} to ${file}`);
    const next = `Creating new log file: log.${zxid(rolled + 1).slice(2)}`;
    log.info(moment + random.between(6, 61), `SyncThread:${node.id}`, 'FileTxnLog@218', next);
  }
}

/** Logs the hourly purge of old snapshots and transaction logs. */
export function purge(node, log) {
  const random = randomStream(`purge ${node.id}`);
  const at = purgeAt(node);
  log.info(at, 'PurgeTask', 'DatadirCleanupManager$PurgeTask@138', 'Purge task started.');
  log.info(at + 1.3, 'PurgeTask', 'FileTxnSnapLog@115', 'zookeeper.snapshot.trust.empty : false');
  let step = at + random.between(4, 9);
  for (const kind of ['log', 'snapshot'].filter(() => random.happens(0.7))) {
    const fileTime = at - random.between(11, 13) * HOUR;
    const text = `Removing file: ${javaDate(fileTime, node.zone)}\t${DATA}/${kind}.${zxidAt(fileTime).slice(2)}`;
    log.info(step, 'PurgeTask', 'PurgeTxnLog@156', text);
    step += random.between(2, 80);
  }
  log.info(step, 'PurgeTask', 'DatadirCleanupManager$PurgeTask@144', 'Purge task completed.');
}

/** Logs occasional slow fsyncs. The timestamp is the end of the write. */
export function slowDisk(node, log, truth) {
  const random = randomStream(`slow disk ${node.id}`);
  for (
    let at = HOUR_START + random.between(2, 17) * MINUTE;
    at < HOUR_END;
    at += random.between(16, 44) * MINUTE
  ) {
    if (nearDropOut(at)) {
      continue;
    }
    const took = random.integer(1004, 1790);
    const text =
      `fsync-ing the write ahead log in SyncThread:${node.id} took ${took}ms which will adversely effect operation ` +
      'latency. File size is 67108880 bytes. See the ZooKeeper troubleshooting guide';
    const key = `fsync.${node.id}.${localTime(at, 'Asia/Shanghai').slice(11, 16).replace(':', '')}`;
    log.warn(at, `SyncThread:${node.id}`, 'FileTxnLog@343', text, { key });
    truth.fsyncs.push({ node: node.id, end: Math.floor(at), took, key });
  }
}

/** Logs two lines for each slow learner ping. They imitate a patched ZooKeeper; stock builds lack them. */
export function slowPings(nodes, sessions, serverLogs, truth) {
  const random = randomStream('slow pings');
  for (const slowPing of SLOW_PINGS) {
    const node = nodes.find(({ id }) => id === slowPing.node);
    const connected = sessions.filter((session) => serverOf(session, slowPing.ping) === node.id);
    const touched = connected.filter(() => random.happens(0.5)).slice(0, 6);
    const end = slowPing.pause
      ? Math.floor(slowPing.ping + 2.6 + slowPing.pause) + 2
      : slowPing.ping + slowPing.took;
    const key = `slowPing.${node.id}.${localTime(slowPing.ping, 'Asia/Shanghai').slice(11, 16).replace(':', '')}`;
    logSlowPing(
      node,
      serverLogs.get(node.id),
      slowPing.ping,
      end,
      touched.length ? touched : connected.slice(0, 4),
      key,
      truth,
    );
  }
}

/** Logs one slow ping as a line at `begin` and one at `end`. `touched` are the sessions in its payload. */
export function logSlowPing(node, log, begin, end, touched, key, truth) {
  const took = Math.floor(end) - Math.floor(begin);
  const payload = pingPayload(touched);
  const text = `Learner ping writePacket() takes 0ms, data len: ${payload.length}, view: 0ms, data: ${payload.toString('base64')}`;
  log.warn(begin, node.thread, 'Learner@661', text, { key: `${key}.sent` });
  log.warn(end, node.thread, 'Follower@123', `Follower ping() takes ${took}`, { key: `${key}.took` });
  truth.pings.push({
    node: node.id,
    begin: Math.floor(begin),
    end: Math.floor(end),
    took,
    key,
    sessions: touched.map(({ id, timeout }) => ({ id: hex(id), timeout })),
  });
}

/** Logs clients that lose their connection in normal operation and reconnect elsewhere. */
export function ordinaryMoves(sessions, serverLogs, truth) {
  const random = randomStream('ordinary moves');
  for (
    let at = HOUR_START + 5 * MINUTE;
    at < HOUR_END - 3 * MINUTE;
    at += random.wait(4.2 * MINUTE, MINUTE)
  ) {
    const session = random.pick(sessions);
    if (nearDropOut(at) || nearDropOut(at + 20 * SECOND)) {
      continue;
    }
    const from = serverOf(session, at);
    const to = random.pick(NODES.filter(({ id }) => id !== from && id !== 8));
    logDisconnect(session, at, serverLogs);
    moveSession(session, to.id, at + random.between(40, 1300), serverLogs, truth);
  }
}

/** Logs applications that are restarted minutes after the second dropout, and connect to server 8 again. */
export function returnsToServer8(sessions, serverLogs, truth) {
  const random = randomStream('comebacks');
  for (const session of sessions) {
    const at = MANUAL_CHECKS[1] + random.between(60, 260) * SECOND;
    logDisconnect(session, at, serverLogs);
    moveSession(session, 8, at + random.between(40, 1300), serverLogs, truth);
  }
}

/** Logs that a client has closed its connection. */
function logDisconnect(session, at, serverLogs) {
  const log = serverLogs.get(serverOf(session, at));
  const text = `Unable to read additional data from client sessionid ${hex(session.id)}, likely client has closed socket`;
  log.warn(at, log.worker(), 'NIOServerCnxn@366', text);
}

/** Moves a session to server `id`. A learner logs that it revalidates the session; the leader does not. */
export function moveSession(session, id, at, serverLogs, truth, key) {
  session.stays.push({ from: at, node: id });
  if (id !== LEADER.id) {
    const log = serverLogs.get(id);
    log.info(at, log.worker(), 'Learner@113', `Revalidating client: ${hex(session.id)}`, { key });
  }
  truth.moves.push({ session: hex(session.id), at: Math.floor(at), to: id, logged: id !== LEADER.id });
}
