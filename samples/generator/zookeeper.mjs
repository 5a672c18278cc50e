/** Generates the ZooKeeper logs of all servers in the sample incident. */
import * as background from './background.mjs';
import { firstDropOut, secondDropOut } from './dropouts.mjs';
import { LogBuilder } from './logBuilder.mjs';
import { allSessions, hex, survivesTheCut, serverOf } from './sessions.mjs';
import { DROPPED_SERVER, LEADER, NODES, SECOND_DROPOUT } from './story.mjs';

/** Finds the two instants at which server 8 takes a new role, by a dry run of both dropouts. */
function dryRun() {
  const scratchLogs = () => new Map(NODES.map((node) => [node.id, new LogBuilder(node)]));
  const { dropped } = allSessions([]);
  const first = firstDropOut(scratchLogs(), dropped, emptyTruth());
  const second = secondDropOut(scratchLogs(), [], emptyTruth());
  return [first.servingSince, second.servingSince];
}

const emptyTruth = () => ({ pings: [], moves: [], fsyncs: [], expiry: undefined });

/**
 * Returns the text of each server's log, with the sessions and the ground truth of the hour.
 *
 * @param {{node: object, pauses: object[]}[]} gcFiles the GC logs; a server logs nothing during its pauses
 */
export function zookeeperLogs(gcFiles) {
  const joins = dryRun();
  const truth = emptyTruth();
  const serverLogs = new Map(NODES.map((node) => [node.id, new LogBuilder(node)]));
  const { long, dropped, short } = allSessions(joins);

  background.ordinaryMoves(long, serverLogs, truth);
  const first = firstDropOut(serverLogs, dropped, truth);
  const onDroppedServer = dropped.filter(
    (session) => serverOf(session, SECOND_DROPOUT.cut) === DROPPED_SERVER.id,
  );
  if (!onDroppedServer.every(survivesTheCut)) {
    throw new Error('a session would expire while node 8 is cut off');
  }
  const second = secondDropOut(serverLogs, onDroppedServer, truth);
  background.returnsToServer8(
    [...onDroppedServer.slice(1), ...dropped.filter(({ fate }) => fate === 'moves late').slice(1)],
    serverLogs,
    truth,
  );

  const sessions = [...long, ...dropped, ...short];
  for (const node of NODES) {
    const log = serverLogs.get(node.id);
    background.probes(node, log);
    background.snapshots(node, log);
    background.purge(node, log);
    background.slowDisk(node, log, truth);
  }
  background.logShortSessions(short, serverLogs);
  background.failedRequests(sessions, serverLogs.get(LEADER.id));
  background.slowPings(NODES, sessions, serverLogs, truth);

  const logs = NODES.map((node) => {
    const { pauses } = gcFiles.find((log) => log.node === node);
    return { node, ...serverLogs.get(node.id).render(pauses) };
  });
  return { logs, sessions: sessions.map(describeSession), truth, first, second };
}

function describeSession(session) {
  const stamp = Number((session.id >> 16n) & 0xffffffffffn);
  return {
    id: hex(session.id),
    myid: session.createdOn,
    stamp,
    counter: Number(session.id & 0xffffn),
    timeout: session.timeout,
    stays: session.stays.map(({ from, node }) => ({ from: Math.floor(from), node })),
    ...(session.fate && { fate: session.fate }),
  };
}
