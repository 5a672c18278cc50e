// Finds the lines of other logs about the connection or the session that a line is about.
import {
  follow,
  followConnection,
  type FollowedConnection,
  hasSockets,
} from '../../correlation/connections/followConnection.ts';
import type { Cluster } from '../../facts/cluster.ts';
import type { ConnectionEnd } from '../../facts/links/connectionEnds.ts';
import { connectionsOf, type ConnectionTable, MAX_LEAD_MS } from '../../facts/links/connections.ts';
import type { LinkLine } from '../../facts/links/linkLines.ts';
import type { LogMessage, MessageKind } from '../../facts/messages/logMessage.ts';
import { messagesOf } from '../../facts/messages/messages.ts';
import { type Disruption, refusalOf } from '../../facts/sessions/disruption.ts';
import { FAILURES } from '../../facts/sessions/episodes.ts';
import { connectionErrors } from '../../facts/sessions/serverLines.ts';
import { recordOnLine } from '../../files/blockCache.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import { isLog } from '../../files/logFile.ts';
import { instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import { isWarning, type LogRecord } from '../../log/record.ts';
import { ELECTION_RETRY_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { Mark, PivotHit } from '../../protocol/correlation.ts';
import { isInPivot } from '../../protocol/correlationLayout.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { endpointsOnPastedLine } from '../../search/pastedEndpoints.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { type Substitute, substituteAfterFailedConnect } from './failedConnect.ts';
import { namedSession } from './namedSession.ts';

/** A line that a log should mark, and why. */
export type RelatedLine = LineLocation & Pick<Mark, 'rule' | 'isOtherEnd'>;

/** What the logs have about the connection that a line is about. */
export interface OfConnection {
  /** The line of each server that logged its loss. If it was not lost then, the lines about its start. */
  readonly lines: readonly RelatedLine[];
  /** The myid of its learner, if the line is about one connection. */
  readonly learner?: number | undefined;
  /** Present if its socket is known. */
  readonly followed?: FollowedConnection | undefined;
  readonly substitute?: Substitute | undefined;
}

/** Finds the lines about the connection of a server's line, a tcpmon row or a packet. */
export async function linesOfConnection(
  pivot: PivotHit,
  cluster: Cluster,
  snapshot: Snapshot,
): Promise<OfConnection> {
  const record = await serverRecordOf(pivot, snapshot);
  if (!record) return linesOfSockets(pivot, cluster);
  if (isOneOf(ELECTION_KINDS, record))
    return { lines: (await electionLines(pivot, record, cluster)).map(asOtherEnd) };
  const substitute = await substituteAfterFailedConnect(pivot, record, cluster);
  if (substitute) return { lines: [], substitute };
  const isTrouble = isWarning(record) || isOneOf(CLOSING_KINDS, record);
  if (!isTrouble && record.kind !== 'learner-connected') return { lines: [] };
  const table = await connectionsOf(cluster);
  const own = isTrouble
    ? endsAt(pivot, record, table.ends, cluster)
    : table.ends.filter(({ start }) => isInPivot(start, pivot));
  const connections = own.map((end) => table.of(end));
  const others = connections.flatMap(({ ends }) => ends.filter((end) => !own.includes(end)));
  const lines = isTrouble ? lossLines(others, table).map(asOtherEnd) : startLines(others, pivot);
  const connection = only(connections);
  if (!connection?.socket) return { lines, learner: connection?.learner };
  const sockets = { end: connection.socket, at: instant(pivot.instant) };
  const followed = follow(isTrouble ? connection : { ...connection, loss: undefined }, sockets);
  return { lines, learner: connection.learner, followed };
}

/** Finds the servers' lines about the connection of a packet or a sample, also one that was pasted into notes. */
async function linesOfSockets(pivot: PivotHit, cluster: Cluster): Promise<OfConnection> {
  const source = findLogOrDataFile(cluster.logs, pivot.uri ?? '');
  const isPacketOrSample = source ? hasSockets(source.log.dialect) : pivot.uri === undefined;
  const [end, peer] = isPacketOrSample
    ? endpointsOnPastedLine(pivot.text).map(({ endpoint }) => endpoint)
    : [];
  if (!end || !peer) return { lines: [] };
  const followed = await followConnection({ end, peer, at: instant(pivot.instant), source }, cluster);
  const { connection, isAtLoss } = followed;
  if (!connection) return { lines: [], followed };
  const { ends, learner } = connection;
  if (!isAtLoss) return { lines: startLines(ends, pivot), learner, followed };
  const table = await connectionsOf(cluster);
  const ownId = pivot.member?.myid;
  const lines = lossLines(ends, table).map((line) =>
    ownId !== undefined && line.writer === ownId ? asSameConnection(line) : asOtherEnd(line),
  );
  return { lines, learner, followed };
}

const lossLines = (ends: readonly ConnectionEnd[], table: ConnectionTable): LinkLine[] =>
  ends.flatMap((end) => firstLineOf(end, table.ends) ?? []);

const startLines = (ends: readonly ConnectionEnd[], pivot: PivotHit): RelatedLine[] =>
  ends.flatMap(({ start }) =>
    start && pivot.instant - start.at <= MAX_LEAD_MS ? asSameConnection(start) : [],
  );

/** The warnings about the election connection with one other server. */
const ELECTION_KINDS: readonly MessageKind[] = [
  'peer-connection-broken',
  'peer-write-failed',
  'peer-unreachable',
  'peer-send-worker-interrupted',
  'peer-send-worker-ended',
];

/** The messages that a leader or a learner logs as it closes a connection. They may name none. */
const CLOSING_KINDS: readonly MessageKind[] = [
  'leader-lost-learner',
  'learner-goodbye',
  'learner-socket-closing',
  'learner-transaction-timeout',
  'learner-write-failed',
  'leader-gave-up',
  'learner-lost-leader',
  'leader-write-failed',
  'learner-disconnected',
  'learner-shutdown',
];

const isOneOf = (kinds: readonly MessageKind[], { kind }: LogRecord): boolean =>
  kinds.some((other) => other === kind);

const asSameConnection = ({ uri, line }: LineLocation): RelatedLine => ({ uri, line, rule: 'connection' });

const asOtherEnd = (line: LineLocation): RelatedLine => ({ ...asSameConnection(line), isOtherEnd: true });

/** Reads the pivot's record, if a server logged it. An unreadable log is reported elsewhere. */
async function serverRecordOf({ uri, line }: PivotHit, snapshot: Snapshot): Promise<LogRecord | undefined> {
  const log = uri === undefined ? undefined : snapshot.findAny(uri);
  if (!log || !isLog(log) || !log.dialect.catalogue || line === undefined) return undefined;
  return recordOnLine(log, line).catch(() => undefined);
}

/** A leader's warning about one learner belongs to the loss of that connection within this time. */
const SAME_LOSS_MS = 60_000;

/** Finds the ends that a line is about. It may be all that a leader dropped at once, if the line names none. */
function endsAt(
  pivot: PivotHit,
  record: LogRecord,
  ends: readonly ConnectionEnd[],
  { ensemble }: Cluster,
): ConnectionEnd[] {
  const member = ensemble.memberOf(pivot.uri ?? '');
  const isOwn = ({ uri }: LinkLine): boolean =>
    uri === pivot.uri || (member !== undefined && ensemble.memberOf(uri) === member);
  const distanceMs = ({ lines }: ConnectionEnd): number =>
    Math.min(...lines.filter(isOwn).map(({ at }) => Math.abs(at - pivot.instant)));
  const near = ends
    .filter((end) => distanceMs(end) <= SAME_LOSS_MS)
    .sort((a, b) => distanceMs(a) - distanceMs(b));
  const { address, peerMyid } = record.fields;
  const named = near.find(({ lines }) =>
    lines.some((line) => line.side === 'leader' && line.address !== undefined && line.address === address),
  );
  if (named) return [named];
  if (!isOneOf(CLOSING_KINDS, record)) return [];
  const closing = near.filter((end) => distanceMs(end) <= SAME_EVENT_MS);
  const ownLoss = closing.find(({ lines }) => lines.some((line) => isInPivot(line, pivot))) ?? closing[0];
  if (ownLoss?.side === 'learner') return [ownLoss];
  return closing.filter(
    ({ side, learner }) => side === 'leader' && (peerMyid === undefined || learner === peerMyid),
  );
}

/** Returns an end's first line. If the leader dropped several learners at once, it is the first that names this one. */
function firstLineOf(end: ConnectionEnd, ends: readonly ConnectionEnd[]): LinkLine | undefined {
  const [first] = end.lines;
  if (!first || end.side === 'learner') return first;
  const isOneOfSeveral = ends.some(
    (other) =>
      other !== end &&
      other.lines[0]?.uri === first.uri &&
      Math.abs(other.closedAt - first.at) <= SAME_EVENT_MS,
  );
  return (isOneOfSeveral && end.lines.find(({ address }) => address !== undefined)) || first;
}

/** Finds the first of the warnings that the other server logged about an election connection, nearest to the pivot. */
async function electionLines(
  { uri = '', instant: at }: PivotHit,
  { fields }: LogRecord,
  { ensemble, servers }: Cluster,
): Promise<LogMessage[]> {
  const ownId = ensemble.memberOf(uri)?.node.myid;
  const peer = servers.find(({ myid }) => myid === fields['peerMyid']);
  if (ownId === undefined || peer?.myid === undefined || peer.myid === ownId) return [];
  const span = { from: instant(at - ELECTION_RETRY_MS), to: instant(at + ELECTION_RETRY_MS) };
  const messages = await messagesOf(peer, ELECTION_KINDS, span);
  const aboutOwn = messages.filter((message) => message.fields['peerMyid'] === ownId);
  const [nearest] = nearestFirst(aboutOwn, at);
  if (!nearest) return [];
  const sameEvent = aboutOwn.filter((message) => Math.abs(message.at - nearest.at) <= SAME_EVENT_MS);
  // The other warnings only follow from a broken connection.
  const broken = sameEvent.filter(({ kind }) => kind === 'peer-connection-broken');
  return nearestFirst(broken.length > 0 ? broken : sameEvent, at).slice(0, 1);
}

const nearestFirst = <Line extends { readonly at: number }>(lines: readonly Line[], at: number): Line[] =>
  lines.toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at));

/**
 * Lists the lines that report the loss or the end of a session, the best of each log first. If the pivot is about that
 * session itself, the first is its other end: a server's line for a client's, and the reverse.
 */
export async function linesOfSession(
  pivot: PivotHit,
  disruption: Disruption,
  cluster: Cluster,
): Promise<RelatedLine[]> {
  const { events, end, id, outcome } = disruption;
  // kazoo logs no id. If the servers never expired the one that was inferred, that is another client's.
  if (outcome === 'expired' && !end && events[0]?.library === 'kazoo') return [];
  const errors = nearestFirst(await connectionErrors(disruption, cluster), pivot.instant);
  const onServers = [end, ...errors, refusalOf(disruption)].filter((line) => line !== undefined);
  const failures = events.filter(({ kind }) => FAILURES.has(kind));
  const isAtEnd = end !== undefined && pivot.instant >= end.at;
  const expiry = isAtEnd ? failures.filter(({ kind }) => kind === 'expired') : [];
  const onClient = [...expiry, ...nearestFirst(failures, pivot.instant)].slice(0, 1);
  const clientLine = events.find((event) => isInPivot(event, pivot));
  // From the application's own line, the user asks for the cause.
  const isLibraryLine = clientLine?.library !== undefined && !clientLine.state;
  const isAboutSession = isLibraryLine || (id !== undefined && namedSession(pivot) === id);
  const isOnServer = !clientLine && cluster.coverage.of(pivot.uri ?? '') !== 'none';
  return (isOnServer ? [...onClient, ...onServers] : [...onServers, ...onClient])
    .filter(({ uri }) => uri !== pivot.uri)
    .map(({ uri, line }, index) => ({
      uri,
      line,
      rule: 'session',
      ...(isAboutSession && index === 0 && { isOtherEnd: true }),
    }));
}
