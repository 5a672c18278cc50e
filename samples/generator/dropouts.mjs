/** The two dropouts of server 8, as they appear in the ZooKeeper logs of all servers. */
import { randomStream } from './random.mjs';
import { logSlowPing, moveSession } from './background.mjs';
import { exchangeVotes, joinLeader, loseRole, ownVote, receiveVote, quorumVote } from './rejoin.mjs';
import { expiryOf, hex, survivesThePause } from './sessions.mjs';
import {
  DROPPED_SERVER,
  FIRST_DROPOUT,
  LEADER,
  PORTS,
  READ_TIMEOUT,
  SECOND,
  SECOND_DROPOUT,
  STEADY_FOLLOWERS,
} from './story.mjs';
import { nodeOf, nextPingAt, zxid, zxidCounter } from './story.mjs';
import * as traces from './traces.mjs';

const NOT_RUNNING = 'ZooKeeperServer not running';
const goodbye = (port) => `******* GOODBYE /${DROPPED_SERVER.ip}:${port} ********`;

/** Logs the leader's read timeout for the learner on this port. `key` names the lines in the truth file. */
function logLeaderTimeout(log, at, port, key) {
  const handler = `LearnerHandler-/${DROPPED_SERVER.ip}:${port}`;
  const text = 'Unexpected exception causing shutdown while sock still open';
  const trace = traces.LEARNER_READ_TIMED_OUT;
  log.error(at, handler, 'LearnerHandler@629', text, { trace, key: `${key}.readTimedOut` });
  log.warn(at + 1.2, handler, 'LearnerHandler@644', goodbye(port), { key: `${key}.goodbye` });
}

/** Moves the clients with a short timeout, which reconnect elsewhere long before server 8 resumes. */
function moveSessionsDuringPause(serverLogs, sessions, resumedAt, truth) {
  const random = randomStream('first moves');
  const followerLog = serverLogs.get(DROPPED_SERVER.id);
  for (const session of sessions) {
    const { fate, to, id } = session;
    if (fate === 'moves early' || fate === 'expires') {
      const text = `Unable to read additional data from client sessionid ${hex(id)}, likely client has closed socket`;
      followerLog.warn(resumedAt + random.between(2, 7), followerLog.worker(), 'NIOServerCnxn@366', text);
    }
    if (fate === 'moves early') {
      const touched = FIRST_DROPOUT.pauseStart - random.between(200, 1300);
      const at = FIRST_DROPOUT.pauseStart + random.between(1700, 3300);
      if (at >= expiryOf(touched, session.timeout)) {
        throw new Error(`${hex(id)} would have expired before it moved`);
      }
      moveSession(session, to, at, serverLogs, truth, `first.moved.${hex(id)}`);
    }
  }
}

/** Expires the one session whose client was too slow. Server 2 refuses it afterwards. */
function expireSession(serverLogs, session, truth) {
  const id = hex(session.id);
  const leader = serverLogs.get(LEADER.id);
  const touched = nextPingAt(nextPingAt(FIRST_DROPOUT.pauseStart) - 2.5 * SECOND) + 0.8;
  const at = expiryOf(touched, session.timeout) + 2.3;
  const text = `Expiring session ${id}, timeout of ${session.timeout}ms exceeded`;
  leader.info(at, 'SessionTracker', 'ZooKeeperServer@413', text, { key: 'first.expiring' });
  const close = `Submitting global closeSession request for session ${id}`;
  leader.info(at + 0.2, 'SessionTracker', 'QuorumZooKeeperServer@157', close, { key: 'first.expiryClose' });
  session.closedAt = at;
  const returnedAt = FIRST_DROPOUT.expiringSessionReturns;
  const node = nodeOf(session.to);
  const log = serverLogs.get(node.id);
  log.info(returnedAt, log.worker(), 'Learner@113', `Revalidating client: ${id}`, {
    key: 'first.expiredReturns',
  });
  const refused = `Invalid session ${id} for client /${session.client}:41822, probably expired`;
  log.info(returnedAt + 1.4, node.thread, 'ZooKeeperServer@777', refused, { key: 'first.invalidSession' });
  truth.expiry = {
    session: id,
    touched: Math.floor(touched),
    at: Math.floor(at),
    timeout: session.timeout,
    returnedTo: node.id,
  };
}

/** Server 8 pauses for a Full GC, is dropped by the leader, resumes and rejoins. */
export function firstDropOut(serverLogs, sessions, truth) {
  const random = randomStream('first drop-out');
  const followerLog = serverLogs.get(DROPPED_SERVER.id);
  const begin = FIRST_DROPOUT.pauseStart - 2.7;
  const resumedAt = Math.ceil(FIRST_DROPOUT.pauseEnd);
  logSlowPing(
    DROPPED_SERVER,
    followerLog,
    begin,
    resumedAt + 1.3,
    sessions.slice(0, 4),
    'first.lastPing',
    truth,
  );
  logLeaderTimeout(
    serverLogs.get(LEADER.id),
    FIRST_DROPOUT.lastPacket + READ_TIMEOUT + 1,
    PORTS.before,
    'first',
  );
  followerLog.info(
    resumedAt + 2.1,
    followerLog.worker(),
    'NIOServerCnxn@518',
    `Processing ruok command from /10.20.0.5:${random.port()}`,
  );
  moveSessionsDuringPause(serverLogs, sessions, resumedAt, truth);
  expireSession(
    serverLogs,
    sessions.find(({ fate }) => fate === 'expires'),
    truth,
  );

  // After the pause, server 8 reads the proposals that the kernel buffered, up to the second ping. Its reply
  // to that ping fails.
  const lastCounter = zxidCounter(nextPingAt(nextPingAt(FIRST_DROPOUT.pauseStart) + 1) + 0.3);
  const logExtraLines = (at) => {
    const text = 'Closing connection to leader, exception during packet send';
    followerLog.warn(at, `SyncThread:${DROPPED_SERVER.id}`, 'SendAckRequestProcessor@64', text, {
      trace: traces.ACK_INTO_BROKEN_PIPE,
    });
  };
  const exception = { trace: traces.PING_INTO_BROKEN_PIPE, logExtraLines };
  const lookingAt = loseRole(followerLog, resumedAt + 13.4, { exception, lastCounter, key: 'first' });
  for (const session of sessions.filter(survivesThePause).slice(0, 3)) {
    const text = `Exception causing close of session ${hex(session.id)}: ${NOT_RUNNING}`;
    followerLog.warn(
      resumedAt + 14.2 + random.between(0, 1.5),
      followerLog.worker(),
      'NIOServerCnxn@370',
      text,
    );
  }
  const refusedAt = lookingAt + 9;
  followerLog.warn(
    refusedAt,
    followerLog.worker(),
    'NIOServerCnxn@370',
    `Exception causing close of session 0x0: ${NOT_RUNNING}`,
  );
  const peers = [...STEADY_FOLLOWERS, LEADER];
  const settled = exchangeVotes(serverLogs, lookingAt + 1.2, zxid(lastCounter), peers, random, 'first');
  const delays = { connect: 4.3, catchUp: 31.7, write: 118.4 };
  const joined = joinLeader(serverLogs, settled + 0.9, {
    lookingAt,
    lastCounter,
    port: PORTS.between,
    key: 'first',
    delays,
  });

  for (const session of sessions.filter(survivesThePause)) {
    const wait = session.to === DROPPED_SERVER.id ? 260 : 90;
    const at = Math.max(joined.rejoinedAt + (session.to === DROPPED_SERVER.id ? 30 : -200), resumedAt + wait);
    moveSession(
      session,
      session.to,
      at + random.between(0, 900),
      serverLogs,
      truth,
      `first.moved.${hex(session.id)}`,
    );
  }
  return { ...joined, lastCounter, lookingAt };
}

/** Logs the `sent` votes that were queued for the leader and arrive at `delivered`, when the link is back. */
function logQueuedVotes(serverLogs, lastZxid, delivered, sent) {
  const followerLog = serverLogs.get(DROPPED_SERVER.id);
  const leader = serverLogs.get(LEADER.id);
  for (let vote = 0; vote < sent; vote++) {
    const key = vote === 0 ? 'second.voteSeen.9' : undefined;
    receiveVote(leader, LEADER, delivered + 1.4 + vote * 0.3, ownVote(lastZxid), 'LEADING', key);
    const ownState = vote === 0 ? 'LOOKING' : 'FOLLOWING';
    receiveVote(
      followerLog,
      DROPPED_SERVER,
      delivered + 3.1 + (vote === 0 ? 0 : 2.1 + vote * 0.3),
      quorumVote(LEADER),
      ownState,
    );
  }
}

/** No packets pass between servers 8 and 9 for almost 13 s, so both reads time out. */
export function secondDropOut(serverLogs, sessions, truth) {
  const random = randomStream('second drop-out');
  const followerLog = serverLogs.get(DROPPED_SERVER.id);
  const { followerTimedOut, leaderTimedOut, lastPacketAtFollower, votesDelivered } = SECOND_DROPOUT;
  logLeaderTimeout(serverLogs.get(LEADER.id), leaderTimedOut, PORTS.between, 'second');
  const lastCounter = zxidCounter(lastPacketAtFollower);
  const exception = { trace: traces.LEADER_READ_TIMED_OUT };
  const lookingAt = loseRole(followerLog, followerTimedOut, { exception, lastCounter, key: 'second' });

  let at = lookingAt + 1.2;
  let sent = 0;
  for (let wait = 200; at < votesDelivered; wait *= 2) {
    const settled = exchangeVotes(
      serverLogs,
      at,
      zxid(lastCounter),
      STEADY_FOLLOWERS,
      random,
      sent === 0 ? 'second' : undefined,
    );
    sent++;
    at = settled + wait + 0.4;
    if (at < votesDelivered) {
      followerLog.info(
        at,
        DROPPED_SERVER.thread,
        'FastLeaderElection@937',
        `Notification time out: ${wait * 2}`,
      );
      at += 0.3;
    }
  }
  for (let attempt = 0; attempt < 5; attempt++) {
    const text = `Exception causing close of session 0x0: ${NOT_RUNNING}`;
    followerLog.warn(lookingAt + random.between(60, 2700), followerLog.worker(), 'NIOServerCnxn@370', text);
  }
  logQueuedVotes(serverLogs, zxid(lastCounter), votesDelivered, sent);
  const delays = { connect: 5.1, catchUp: 38.2, write: 141.6 };
  const options = { lookingAt, lastCounter, port: PORTS.after, key: 'second', delays };
  const joined = joinLeader(serverLogs, votesDelivered + 4.1, options);
  sessions.forEach((session, index) => {
    const to = [2, 7, 3][index % 3];
    moveSession(
      session,
      to,
      lookingAt + random.between(80, 1400),
      serverLogs,
      truth,
      `second.moved.${hex(session.id)}`,
    );
  });
  return { ...joined, lastCounter, lookingAt, votesSent: sent };
}
