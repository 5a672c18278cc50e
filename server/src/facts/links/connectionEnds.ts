// Pairs the two ends of each connection between a leader and a learner, however much later one of them noticed its loss.
import { cachedAsync } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { isAfterStepBack } from '../clocks/doubtfulLines.ts';
import { type Cluster, type Server, USUAL_TIMING } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { pairsAcrossTimeZones } from './acrossTimeZones.ts';
import { findDropouts } from './dropouts.ts';
import { type LinkLine, readLinkLines } from './linkLines.ts';

export interface DatedLine extends LineLocation {
  readonly at: number;
}

/** One connection between a leader and a learner, as one of them logged it. */
export interface ConnectionEnd {
  readonly side: LinkLine['side'];
  /** The learner's myid, if known. */
  readonly learner: number | undefined;
  /** The myid of the server at this end, if known. */
  readonly writer: number | undefined;
  /** The learner's address and port, as the leader logged them. */
  readonly address?: string | undefined;
  /** The line that reports its start. */
  readonly start?: DatedLine | undefined;
  /** The lines that report its loss, in time order. Empty if there are none. */
  readonly lines: readonly LinkLine[];
  /** When it was opened: an instant, or any time before its log begins. Absent if that log cannot show it. */
  readonly opened?: Span | undefined;
  /** It was open until this time at most. */
  readonly closedAt: number;
  /** The end on the other side whose loss was logged at about the same time. */
  coincident?: ConnectionEnd;
  /** The losses of the same learner before and after it, in the order of its log. */
  previous?: ConnectionEnd;
  next?: ConnectionEnd;
}

/** A learner connects within this time after it has taken its role, including its retries. */
const MAX_CONNECT_MS = 20_000;

/** Lists the ends of all connections that the server logs of a cluster show. */
export const connectionEndsOf = cachedAsync(async (cluster: Cluster): Promise<ConnectionEnd[]> => {
  const { ensemble, coverage, logs, servers } = cluster;
  const serverLogs = logs.filter(({ log }) => coverage.of(log.uri) !== 'none');
  const lines = await readLinkLines(serverLogs, ensemble);
  const timeoutMs = servers[0]?.timeoutMs ?? USUAL_TIMING.timeoutMs;
  const dropouts = findDropouts(lines, timeoutMs, (uri) => coverage.of(uri) === 'warnings');
  const starts = new Map<string | undefined, Starts>();
  for (const server of servers) starts.set(server.node, await startsOf(server, cluster));
  const startsAt = ({ uri, node }: LinkLine): Starts | undefined =>
    coverage.of(uri) === 'complete' ? starts.get(node) : undefined;

  const ends: ConnectionEnd[] = [];
  for (const { leaderLines, learnerLines, myid } of dropouts) {
    const [dropped] = leaderLines;
    const [lost] = learnerLines;
    const onLeader = dropped && leaderEnd(leaderLines, myid, startsAt(dropped));
    const isLoss = lost !== undefined && lost.kind !== 'connect-failed';
    const isMisdated = isLoss && (await isAfterStepBack({ ...lost, instant: lost.at }, cluster));
    const onLearner = isLoss ? (isMisdated ? misdatedEnd : learnerEnd)(lost, startsAt(lost)) : undefined;
    if (onLeader && onLearner) setCoincident({ onLeader, onLearner });
    ends.push(...[onLeader, onLearner].filter((end) => end !== undefined));
  }
  const mayBeShifted =
    serverLogs.some(({ clock }) => clock.zone.assumed) && !ends.some((end) => end.coincident);
  if (mayBeShifted) {
    const onLeaders = ends.filter(({ side }) => side === 'leader');
    const onLearners = ends.filter(({ side }) => side === 'learner');
    for (const pair of pairsAcrossTimeZones(onLeaders, onLearners)) setCoincident(pair);
  }
  linkInFileOrder(ends);
  return [...ends, ...[...starts.values()].flatMap(endsWithoutLoss)];
});

function setCoincident({ onLeader, onLearner }: Record<'onLeader' | 'onLearner', ConnectionEnd>): void {
  onLeader.coincident = onLearner;
  onLearner.coincident = onLeader;
}

function linkInFileOrder(ends: readonly ConnectionEnd[]): void {
  const named = ends.filter(({ learner }) => learner !== undefined);
  for (const series of Map.groupBy(
    named,
    ({ side, learner, lines }) => `${side} ${learner} ${lines[0]?.uri}`,
  ).values()) {
    series.sort((a, b) => (a.lines[0]?.line ?? 0) - (b.lines[0]?.line ?? 0));
    for (const [index, end] of series.entries()) {
      const previous = series[index - 1];
      if (!previous) continue;
      previous.next = end;
      end.previous = previous;
    }
  }
}

/** How many losses back a series is followed. */
const MAX_SERIES = 10;

/**
 * Finds the other end of a connection. Complete logs identify it by when it was opened. Otherwise it is the one that
 * was lost at about the same time. After a clock has stepped, only the order of the losses and their intervals agree.
 */
export function otherEndOf(
  end: ConnectionEnd,
  ends: readonly ConnectionEnd[],
  depth = 0,
): ConnectionEnd | undefined {
  const { previous } = end;
  const earlier = previous && depth < MAX_SERIES ? otherEndOf(previous, ends, depth + 1) : undefined;
  if (!previous || !earlier?.next) return otherEndByTime(end, ends);
  const offsetMs = lostApartMs(previous, earlier);
  const keepsOffset = Math.abs(lostApartMs(end, earlier.next) - offsetMs) <= SAME_EVENT_MS;
  return Math.abs(offsetMs) > CLOCK_TOLERANCE_MS && keepsOffset ? earlier.next : otherEndByTime(end, ends);
}

const lostApartMs = (a: ConnectionEnd, b: ConnectionEnd): number =>
  (a.lines[0]?.at ?? 0) - (b.lines[0]?.at ?? 0);

function otherEndByTime(end: ConnectionEnd, ends: readonly ConnectionEnd[]): ConnectionEnd | undefined {
  const sameStart = openedWith(end, ends);
  if (sameStart) return sameStart;
  const { coincident } = end;
  return coincident && !openedWith(coincident, ends) ? coincident : undefined;
}

/** What one server's log shows of the starts of its connections. */
interface Starts {
  readonly myid: number | undefined;
  readonly logStart: number;
  /** Its lines that a learner has connected, by the learner's address and port. A layout without threads has none. */
  readonly accepted: ReadonlyMap<unknown, readonly Message[]>;
  /** Its periods as a learner. Each has one connection. */
  readonly periods: readonly RolePeriod[];
  /** The starts whose loss is logged. */
  readonly lost: Set<Message | RolePeriod>;
}

async function startsOf(server: Server, { ensemble }: Cluster): Promise<Starts> {
  const roles = ensemble.memberOf(server.logs[0]?.log.uri ?? '')?.periods ?? [];
  const asLearner = roles.filter(({ role }) => role === 'following' || role === 'observing');
  return {
    myid: server.myid,
    logStart: roles[0]?.from ?? Infinity,
    accepted: Map.groupBy(await messagesOf(server, ['learner-connected']), ({ fields }) => fields['address']),
    // After a clock was set back, all periods have the time of the step, which identifies none of them.
    periods: asLearner.filter(({ from }, index) => from !== asLearner[index - 1]?.from),
    lost: new Set(),
  };
}

function leaderEnd(lines: readonly LinkLine[], myid: number | undefined, starts?: Starts): ConnectionEnd {
  const closedAt = lines[0]?.at ?? Infinity;
  const address = lines.find((line) => line.address !== undefined)?.address;
  const end = { side: 'leader', learner: myid, writer: lines[0]?.writer, address, lines, closedAt } as const;
  if (!starts || address === undefined) return end;
  // The order in a file holds also after its clock was set back.
  const accepted = starts.accepted
    .get(address)
    ?.findLast(({ uri, line, at }) => (uri === lines[0]?.uri ? line < lines[0].line : at <= closedAt));
  if (accepted) {
    starts.lost.add(accepted);
    return { ...end, ...startIn(accepted), closedAt: closedAt < accepted.at ? Infinity : closedAt };
  }
  const mayBeUnnamed = starts.accepted.has(undefined);
  return mayBeUnnamed ? end : { ...end, opened: { from: -Infinity, to: starts.logStart } };
}

function learnerEnd(line: LinkLine, starts?: Starts): ConnectionEnd {
  // A role that was taken after the clock was set back has the time of the last line before that.
  const period = starts?.periods.findLast(
    (other) => other.from <= line.at && line.at <= other.to + SAME_EVENT_MS && !isLoggedAfter(other, line),
  );
  if (period) starts?.lost.add(period);
  return { ...learnerEndIn(period, line.learner), lines: [line], closedAt: line.at };
}

const isLoggedAfter = ({ location }: RolePeriod, { uri, line }: LinkLine): boolean =>
  location?.uri === uri && Number(location.line) > line;

/** After its clock was set back, only its place in the file shows which connection a learner's line is about. */
function misdatedEnd(line: LinkLine, starts?: Starts): ConnectionEnd {
  const last = starts?.periods.findLast(
    (other) => other.location?.uri === line.uri && !isLoggedAfter(other, line),
  );
  const period = last && !starts?.lost.has(last) ? last : undefined;
  if (period) starts?.lost.add(period);
  return { ...learnerEndIn(period, line.learner), lines: [line], closedAt: Infinity };
}

/** Lists the connections that went on, or ended with their process. They keep their other ends from a wrong pair. */
function endsWithoutLoss({ myid, accepted, periods, lost }: Starts): ConnectionEnd[] {
  const onLeader = [...accepted]
    .flatMap(([address, messages]) => (address === undefined ? [] : messages))
    .filter((message) => !lost.has(message))
    .map((message): ConnectionEnd => ({
      side: 'leader',
      writer: myid,
      address: String(message.fields['address']),
      ...startIn(message),
      lines: [],
      closedAt: Infinity,
    }));
  const onLearner = periods
    .filter((period) => !lost.has(period))
    .map((period): ConnectionEnd => ({ ...learnerEndIn(period, myid), lines: [], closedAt: period.to }));
  return [...onLeader, ...onLearner];
}

/** Reads the leader's line that a learner has connected. */
const startIn = ({
  uri,
  line,
  at,
  fields: { peerMyid },
}: Message): Pick<ConnectionEnd, 'learner' | 'start' | 'opened'> => ({
  learner: typeof peerMyid === 'number' ? peerMyid : undefined,
  start: { uri, line, at },
  opened: { from: at, to: at },
});

/** Describes the connection that a learner had in one of its periods. */
function learnerEndIn(
  period: RolePeriod | undefined,
  myid: number | undefined,
): Omit<ConnectionEnd, 'lines' | 'closedAt'> {
  const end = { side: 'learner', learner: myid, writer: myid } as const;
  if (!period) return end;
  const { from, beganBefore, location } = period;
  if (beganBefore) return { ...end, opened: { from: -Infinity, to: from } };
  const start =
    location?.line === undefined ? undefined : { uri: location.uri, line: location.line, at: from };
  return { ...end, start, opened: { from, to: from } };
}

/** Finds the end that was opened nearest to this one, if this one is also the nearest to it. */
function openedWith(end: ConnectionEnd, ends: readonly ConnectionEnd[]): ConnectionEnd | undefined {
  const nearest = nearestByStart(end, ends);
  return nearest && nearestByStart(nearest, ends) === end ? nearest : undefined;
}

function nearestByStart(end: ConnectionEnd, ends: readonly ConnectionEnd[]): ConnectionEnd | undefined {
  if (end.learner === undefined) return undefined;
  const closingMs = (other: ConnectionEnd): number => Math.abs(other.closedAt - end.closedAt);
  // Connections may follow each other faster than a leader accepts them. An end may also close much later.
  const apartMs = (other: ConnectionEnd): number =>
    startsApartMs(end, other) + (closingMs(other) < SAME_EVENT_MS ? closingMs(other) : SAME_EVENT_MS);
  const [nearest] = ends
    .filter(({ side, learner }) => side !== end.side && learner === end.learner)
    .filter((other) => startsApartMs(end, other) <= MAX_CONNECT_MS)
    .sort((a, b) => apartMs(a) - apartMs(b) || closingMs(a) - closingMs(b));
  return nearest;
}

/** Returns how far apart two ends were opened at least. Infinity unless they were open at the same time. */
function startsApartMs(a: ConnectionEnd, b: ConnectionEnd): number {
  if (!a.opened || !b.opened) return Infinity;
  const bothOpenFrom = Math.max(a.opened.to, b.opened.to);
  if (bothOpenFrom > Math.min(a.closedAt, b.closedAt) + CLOCK_TOLERANCE_MS) return Infinity;
  return Math.max(0, a.opened.from - b.opened.to, b.opened.from - a.opened.to);
}
