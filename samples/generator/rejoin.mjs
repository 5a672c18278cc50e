/**
 * Logs how a 3.5.9 follower loses its role, looks for a leader and rejoins, on every server involved. Both
 * dropouts use these steps. A `key` parameter names the logged lines in the truth file.
 */
import { DROPPED_SERVER, EPOCH, LEADER, ROUND, WINNING_ZXID, zxid, zxidCounter } from './story.mjs';
import { FOLLOWER_SHUT_DOWN } from './traces.mjs';

const ID = DROPPED_SERVER.id;
const PEER = DROPPED_SERVER.thread;
const hexNumber = (value) => `0x${value.toString(16)}`;

/** Formats a vote. `ownState` is the state of the server that logs it. */
function notification({ leader, zxid: voted, round, state, sid }, ownState) {
  return (
    `Notification: 2 (message format version), ${leader} (n.leader), ${voted} (n.zxid), ${hexNumber(round)} (n.round), ` +
    `${state} (n.state), ${sid} (n.sid), ${hexNumber(EPOCH)} (n.peerEPoch), ${ownState} (my state)0 (n.config version)`
  );
}

/** Logs a vote that a server has received. */
export function receiveVote(log, node, at, vote, ownState, key) {
  log.info(at, `WorkerReceiver[myid=${node.id}]`, 'FastLeaderElection@697', notification(vote, ownState), {
    key,
  });
}

/** Server 8's vote for itself. Its round is one after that of the last election. */
export const ownVote = (lastZxid) => ({
  leader: ID,
  zxid: lastZxid,
  round: ROUND + 1,
  state: 'LOOKING',
  sid: ID,
});

/** The reply of a server in the existing quorum. */
export const quorumVote = (node) => ({
  leader: LEADER.id,
  zxid: WINNING_ZXID,
  round: ROUND,
  state: node === LEADER ? 'LEADING' : 'FOLLOWING',
  sid: node.id,
});

/**
 * Logs the follower's shutdown, from the exception to `LOOKING`.
 *
 * @returns {number} the instant of `LOOKING`
 */
export function loseRole(log, at, { exception, lastCounter, key }) {
  const { trace, logExtraLines = () => {} } = exception;
  log.warn(at, PEER, 'Follower@96', 'Exception when following the leader', {
    trace,
    key: `${key}.exception`,
  });
  logExtraLines(at + 0.4);
  log.info(at + 1.1, PEER, 'Follower@201', 'shutdown called', { trace: FOLLOWER_SHUT_DOWN });
  const down = at + 3.2;
  log.info(down, PEER, 'LearnerZooKeeperServer@165', 'Shutting down');
  log.info(down + 0.1, PEER, 'ZooKeeperServer@573', 'shutting down');
  log.info(down + 0.3, PEER, 'FollowerRequestProcessor@139', 'Shutting down');
  log.info(down + 0.4, PEER, 'CommitProcessor@362', 'Shutting down');
  log.info(
    down + 0.8,
    `FollowerRequestProcessor:${ID}`,
    'FollowerRequestProcessor@110',
    'FollowerRequestProcessor exited loop!',
  );
  log.info(down + 1.2, `CommitProcessor:${ID}`, 'CommitProcessor@195', 'CommitProcessor exited loop!');
  log.info(down + 1.6, PEER, 'FinalRequestProcessor@514', 'shutdown of request processor complete');
  log.info(down + 6.9, PEER, 'SyncRequestProcessor@191', 'Shutting down');
  log.info(down + 13.4, `SyncThread:${ID}`, 'SyncRequestProcessor@169', 'SyncRequestProcessor exited!');
  const lookingAt = Math.floor(down + 14.6) + 0.2;
  log.warn(lookingAt, PEER, 'QuorumPeer@1303', 'PeerState set to LOOKING');
  log.info(lookingAt + 0.1, PEER, 'QuorumPeer@1178', 'LOOKING', { key: `${key}.looking` });
  const text = `New election. My id =  ${ID}, proposed zxid=${zxid(lastCounter)}`;
  log.info(lookingAt + 0.9, PEER, 'FastLeaderElection@903', text, { key: `${key}.newElection` });
  return lookingAt;
}

/** Server 8 sends its vote to itself and to the reachable servers, which reply at once. */
export function exchangeVotes(serverLogs, at, lastZxid, reachable, random, key) {
  const followerLog = serverLogs.get(ID);
  receiveVote(followerLog, DROPPED_SERVER, at + 0.5, ownVote(lastZxid), 'LOOKING');
  let latest = at;
  for (const node of reachable) {
    const arrives = at + random.between(0.7, 2.1);
    const ownState = node === LEADER ? 'LEADING' : 'FOLLOWING';
    receiveVote(
      serverLogs.get(node.id),
      node,
      arrives,
      ownVote(lastZxid),
      ownState,
      key && `${key}.voteSeen.${node.id}`,
    );
    const answered = arrives + random.between(0.6, 1.9);
    receiveVote(followerLog, DROPPED_SERVER, answered, quorumVote(node), 'LOOKING');
    latest = Math.max(latest, answered);
  }
  return latest;
}

/**
 * Logs the steps from the deciding vote until server 8 is available again.
 *
 * @param {number} at when server 8 has seen a quorum of votes for the leader
 * @returns {{rejoinedAt: number, servingSince: number, leaderCounter: number}} when server 8 got UPTODATE,
 * when it took its role (for its session ids), and the leader's zxid counter when it connected
 */
export function joinLeader(serverLogs, at, { lookingAt, lastCounter, port, key, delays }) {
  const followerLog = serverLogs.get(ID);
  const leader = serverLogs.get(LEADER.id);
  followerLog.info(at, PEER, 'QuorumPeer@1254', 'FOLLOWING', { key: `${key}.following` });
  const created =
    'Created server with tickTime 2000 minSessionTimeout 4000 maxSessionTimeout 40000 ' +
    'datadir /var/lib/zookeeper/version-2 snapdir /var/lib/zookeeper/version-2';
  followerLog.info(at + 0.4, PEER, 'ZooKeeperServer@181', created);
  const elected = at + 1.2;
  const took = Math.floor(elected) - Math.floor(lookingAt);
  const text = `FOLLOWING - LEADER ELECTION TOOK - ${took} MS`;
  followerLog.info(elected, PEER, 'Follower@69', text, { key: `${key}.electionTook` });

  const handler = `LearnerHandler-/${DROPPED_SERVER.ip}:${port}`;
  const connectedAt = elected + delays.connect;
  leader.info(
    connectedAt,
    handler,
    'LearnerHandler@406',
    `Follower sid: ${ID} : info : ${DROPPED_SERVER.ip}:2888:3888:participant`,
    {
      key: `${key}.learnerInfo`,
    },
  );
  leader.info(
    connectedAt + 1.9,
    handler,
    'ZKDatabase@295',
    'On disk txn sync enabled with snapshotSizeFactor 0.33',
  );
  const leaderCounter = zxidCounter(connectedAt);
  const window =
    `Synchronizing with Follower sid: ${ID} maxCommittedLog=${zxid(leaderCounter)} minCommittedLog=${zxid(leaderCounter - 500)} ` +
    `lastProcessedZxid=${zxid(leaderCounter)} peerLastZxid=${zxid(lastCounter)}`;
  leader.info(connectedAt + 2.1, handler, 'LearnerHandler@708', window, { key: `${key}.synchronizing` });
  leader.info(connectedAt + 2.2, handler, 'LearnerHandler@769', `Using committedLog for peer sid: ${ID}`);
  const diff = `Sending DIFF zxid=${zxid(leaderCounter)} for peer sid: ${ID}`;
  leader.info(connectedAt + 2.4, handler, 'LearnerHandler@859', diff, { key: `${key}.sendingDiff` });

  const received = connectedAt + 3.6;
  followerLog.info(received, PEER, 'Learner@391', `Getting a diff from the leader ${zxid(leaderCounter)}`, {
    key: `${key}.diff`,
  });
  const gap = `Got zxid ${zxid(lastCounter + 1)} expected 0x1`;
  followerLog.warn(received + 2.2, PEER, 'Learner@454', gap);
  const accepted = received + delays.catchUp;
  followerLog.info(accepted, PEER, 'Learner@546', 'Learner received NEWLEADER message', {
    key: `${key}.newLeader`,
  });
  followerLog.info(
    accepted + 1.1,
    PEER,
    'QuorumPeer@1590',
    "Dynamic reconfig is disabled, we don't store the last seen config.",
  );
  const rejoinedAt = accepted + delays.write;
  followerLog.info(rejoinedAt, PEER, 'Learner@529', 'Learner received UPTODATE message', {
    key: `${key}.upToDate`,
  });
  followerLog.info(
    rejoinedAt + 1.8,
    PEER,
    'CommitProcessor@256',
    'Configuring CommitProcessor with 16 worker threads.',
  );
  const next = zxidCounter(rejoinedAt + 40);
  followerLog.warn(rejoinedAt + 41.5, PEER, 'Follower@125', `Got zxid ${zxid(next)} expected 0x1`);
  return { rejoinedAt, servingSince: received + 1, leaderCounter };
}
