// Pairs the two ends of each connection between a leader and a learner, however much later one of them noticed its loss.
import { cachedAsync } from '../../log/cached.ts';
import type { Span } from '../../log/instant.ts';
import { listsBy } from '../../log/listsBy.ts';
import { CLOCK_TOLERANCE_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import type { RolePeriod } from '../../workspace/nodes/roles.ts';
import { isAfterStepBack } from '../clocks/doubtfulLines.ts';
import { type Cluster, type Server, USUAL_TIMING } from '../cluster.ts';
import { type Message, messagesOf } from '../messages/messages.ts';
import { pairsAcrossTimeZones } from './acrossTimeZones.ts';
import { findDropouts } from './dropouts.ts';
import { type LinkLine, readLinkLines } from './linkLines.ts';

/** One connection between a leader and a learner, as one of them logged it. */
export interface ConnectionEnd {
  readonly side: LinkLine['side'];
  /** The learner's myid, if known. */
  readonly learner: number | undefined;
  /** The lines that report its loss, in time order. Empty if there are none. */
  readonly lines: readonly LinkLine[];
  /** When it was opened: an instant, or any time before its log begins. Absent if that log cannot show it. */
  readonly opened?: Span | undefined;
  /** It was open until this time at most. */
  readonly closedAt: number;
  /** The end on the other side whose loss was logged at about the same time. */
  coincident?: ConnectionEnd;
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
  return [...ends, ...[...starts.values()].flatMap(endsWithoutLoss)];
});

function setCoincident({ onLeader, onLearner }: Record<'onLeader' | 'onLearner', ConnectionEnd>): void {
  onLeader.coincident = onLearner;
  onLearner.coincident = onLeader;
}

/**
 * Finds the other end of a connection. Complete logs identify it by when it was opened. Otherwise it is the one that
 * was lost at about the same time.
 */
export function otherEndOf(end: ConnectionEnd, ends: readonly ConnectionEnd[]): ConnectionEnd | undefined {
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
  return {
    myid: server.myid,
    logStart: roles[0]?.from ?? Infinity,
    accepted: listsBy(await messagesOf(server, ['learner-connected']), ({ fields }) => fields['address']),
    periods: roles.filter(({ role }) => role === 'following' || role === 'observing'),
    lost: new Set(),
  };
}

function leaderEnd(lines: readonly LinkLine[], myid: number | undefined, starts?: Starts): ConnectionEnd {
  const closedAt = lines[0]?.at ?? Infinity;
  const end = { side: 'leader', learner: myid, lines, closedAt } as const;
  const address = lines.find((line) => line.address !== undefined)?.address;
  if (!starts || address === undefined) return end;
  const accepted = starts.accepted.get(address)?.findLast(({ at }) => at <= closedAt);
  if (accepted) {
    starts.lost.add(accepted);
    return { ...end, learner: learnerIn(accepted), opened: { from: accepted.at, to: accepted.at } };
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
  const opened = period && startOfPeriod(period);
  return { side: 'learner', learner: line.learner, lines: [line], opened, closedAt: line.at };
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
  return {
    side: 'learner',
    learner: line.learner,
    lines: [line],
    opened: period && startOfPeriod(period),
    closedAt: Infinity,
  };
}

/** Lists the connections that went on, or ended with their process. They keep their other ends from a wrong pair. */
function endsWithoutLoss({ myid, accepted, periods, lost }: Starts): ConnectionEnd[] {
  const onLeader = [...accepted]
    .flatMap(([address, messages]) => (address === undefined ? [] : messages))
    .filter((message) => !lost.has(message))
    .map((message): ConnectionEnd => ({
      side: 'leader',
      learner: learnerIn(message),
      lines: [],
      opened: { from: message.at, to: message.at },
      closedAt: Infinity,
    }));
  const onLearner = periods
    .filter((period) => !lost.has(period))
    .map((period): ConnectionEnd => ({
      side: 'learner',
      learner: myid,
      lines: [],
      opened: startOfPeriod(period),
      closedAt: period.to,
    }));
  return [...onLeader, ...onLearner];
}

const learnerIn = ({ fields: { peerMyid } }: Message): number | undefined =>
  typeof peerMyid === 'number' ? peerMyid : undefined;

const startOfPeriod = ({ from, beganBefore }: RolePeriod): Span => ({
  from: beganBefore ? -Infinity : from,
  to: from,
});

/** Finds the end that was opened nearest to this one, if this one is also the nearest to it. */
function openedWith(end: ConnectionEnd, ends: readonly ConnectionEnd[]): ConnectionEnd | undefined {
  const nearest = nearestByStart(end, ends);
  return nearest && nearestByStart(nearest, ends) === end ? nearest : undefined;
}

function nearestByStart(end: ConnectionEnd, ends: readonly ConnectionEnd[]): ConnectionEnd | undefined {
  if (end.learner === undefined) return undefined;
  const closingMs = (other: ConnectionEnd): number => Math.abs(other.closedAt - end.closedAt);
  const [nearest] = ends
    .filter(({ side, learner }) => side !== end.side && learner === end.learner)
    .filter((other) => startsApartMs(end, other) <= MAX_CONNECT_MS)
    .sort((a, b) => startsApartMs(end, a) - startsApartMs(end, b) || closingMs(a) - closingMs(b));
  return nearest;
}

/** Returns how far apart two ends were opened at least. Infinity unless they were open at the same time. */
function startsApartMs(a: ConnectionEnd, b: ConnectionEnd): number {
  if (!a.opened || !b.opened) return Infinity;
  const bothOpenFrom = Math.max(a.opened.to, b.opened.to);
  if (bothOpenFrom > Math.min(a.closedAt, b.closedAt) + CLOCK_TOLERANCE_MS) return Infinity;
  return Math.max(0, a.opened.from - b.opened.to, b.opened.from - a.opened.to);
}
