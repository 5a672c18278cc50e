import { firstIndexWhere } from '../../log/bisect.ts';
import type { Instant } from '../../log/instant.ts';
import { only } from '../../log/lists.ts';
import type { Server } from '../cluster.ts';
import { isLocalhost, type LinkLine } from './linkLines.ts';

/** One lost connection between a leader and a learner, with the lines that both ends wrote about it. */
export interface Dropout {
  /** The time of its first line. */
  at: Instant;
  /** The learner's myid, if known. */
  myid: number | undefined;
  readonly leaderLines: LinkLine[];
  readonly learnerLines: LinkLine[];
  /** The next line that shows the learner serving again, if it is within {@link REJOIN_MS}. */
  rejoin?: LinkLine;
  /** The learner, on the first of the connections that it lost at that time. */
  learner?: Server;
}

/** The lines of both ends. */
export const linesOf = ({ leaderLines, learnerLines }: Dropout): LinkLine[] => [
  ...leaderLines,
  ...learnerLines,
];

/** The leader's lines about one connection are at most this far apart, in ms. */
const CONNECTION_MS = 60_000;
/** Lines without an address belong to a GOODBYE within this time, in ms. */
const GOODBYE_MS = 1_000;
/** Failed attempts to reconnect belong to a dropout if they are at most this far apart, in ms. */
const MAX_RECONNECT_GAP_MS = 60_000;
/** A paused learner notices up to this much later than its leader, in ms. */
const LEARNER_LATE_MS = 60_000;
/** Without a matching myid or address, leader and learner must log the loss within this time, in ms. */
const COINCIDENCE_MS = 2_000;
/** A later line that shows the learner serving is not taken as the end of its dropout. In ms. */
const REJOIN_MS = 300_000;

/**
 * Groups lines into dropouts. Input and result are in time order. `timeoutMs` is tickTime × syncLimit.
 * `hasAllWarnings` says whether a missing line in a log is evidence.
 */
export function findDropouts(
  lines: readonly LinkLine[],
  timeoutMs: number,
  hasAllWarnings: (uri: string) => boolean,
): Dropout[] {
  const onLeader = leaderDropouts(lines.filter(({ side }) => side === 'leader'));
  const onLearners = learnerDropouts(lines.filter(({ side }) => side === 'learner'));
  identifyByCoincidence(onLeader, onLearners);
  const merged = new Set<Dropout>();
  const linesByLog = Map.groupBy(lines, ({ uri }) => uri);
  const isPair = (leader: Dropout, learner: Dropout): boolean =>
    mayBeSame(leader, learner, timeoutMs) ||
    leader.leaderLines.some(
      ({ uri }) => hasAllWarnings(uri) && isLateTimeout(leader, learner, linesByLog.get(uri) ?? []),
    );
  for (const { leader, learner } of possiblePairs(onLeader, onLearners, timeoutMs, isPair)) {
    if (merged.has(leader) || learner.leaderLines.length > 0) continue;
    merged.add(leader);
    learner.leaderLines.push(...leader.leaderLines);
    learner.myid ??= leader.myid;
    if (leader.at < learner.at) learner.at = leader.at;
  }
  return [...onLeader.filter((dropout) => !merged.has(dropout)), ...onLearners].sort((a, b) => a.at - b.at);
}

/**
 * Groups the leader's lines into one dropout for each connection, which the learner's address and port
 * identify.
 */
function leaderDropouts(lines: readonly LinkLine[]): Dropout[] {
  const dropouts: Dropout[] = [];
  const byAddress = new Map<string | undefined, Dropout>();
  const within = (dropout: Dropout | undefined, { at }: LinkLine, ms: number): Dropout | undefined =>
    dropout && at - dropout.at <= ms ? dropout : undefined;
  for (const line of lines) {
    const { address } = line;
    const sameAddress = within(
      byAddress.get(address),
      line,
      address === undefined ? GOODBYE_MS : CONNECTION_MS,
    );
    const unnamed = within(byAddress.get(undefined), line, GOODBYE_MS);
    // A timeout is logged before the GOODBYE of its connection, so one after it is about another learner.
    const last =
      line.kind === 'timeout' && dropouts.at(-1)?.leaderLines.at(-1)?.kind === 'goodbye'
        ? undefined
        : dropouts.at(-1);
    const previous = address === undefined ? within(last, line, GOODBYE_MS) : undefined;
    let dropout = sameAddress ?? unnamed ?? previous;
    if (!dropout)
      dropouts.push((dropout = { at: line.at, myid: undefined, leaderLines: [], learnerLines: [] }));
    if (dropout === unnamed) byAddress.delete(undefined);
    if (dropout !== previous || dropout === unnamed) byAddress.set(address, dropout);
    dropout.leaderLines.push(line);
    dropout.myid ??= line.learner;
  }
  return dropouts.filter(({ leaderLines }) => !leaderLines.some(({ kind }) => kind === 'not-a-learner'));
}

/**
 * Creates one dropout for each exception of a learner. Failed attempts to reconnect join the previous
 * dropout.
 */
function learnerDropouts(lines: readonly LinkLine[]): Dropout[] {
  const dropouts: Dropout[] = [];
  const latest = new Map<number | string, Dropout>();
  for (const line of lines) {
    const key = line.learner ?? line.node ?? line.uri;
    const previous = latest.get(key);
    if (line.kind === 'rejoined') {
      if (previous && line.at - previous.at <= REJOIN_MS) previous.rejoin = line;
      latest.delete(key);
    } else if (previous && isFailedReconnect(line, previous)) previous.learnerLines.push(line);
    else {
      const dropout = { at: line.at, myid: line.learner, leaderLines: [], learnerLines: [line] };
      dropouts.push(dropout);
      latest.set(key, dropout);
    }
  }
  return dropouts;
}

/** Returns the leader's first line that has the learner's address. */
export const addressLineOf = ({ leaderLines }: Dropout): LinkLine | undefined =>
  leaderLines.find(({ host }) => host !== undefined);

/**
 * Infers the myid at an address if the leader and exactly one learner logged a lost connection at the same
 * moment.
 */
function identifyByCoincidence(onLeader: readonly Dropout[], onLearners: readonly Dropout[]): void {
  const idsByHost = new Map<string, Set<number | undefined>>();
  for (const leader of onLeader) {
    const host = addressLineOf(leader)?.host;
    if (host === undefined || isLocalhost(host) || leader.myid !== undefined) continue;
    const learner = only(dropoutsNear(onLearners, leader.at, COINCIDENCE_MS));
    if (learner && dropoutsNear(onLeader, leader.at, 2 * COINCIDENCE_MS).length === 1)
      idsByHost.set(host, (idsByHost.get(host) ?? new Set()).add(learner.myid));
  }
  for (const leader of onLeader)
    leader.myid ??= only([...(idsByHost.get(addressLineOf(leader)?.host ?? '') ?? [])]);
}

/** How many dropouts on each side of a moment are compared. There may be thousands a minute. */
const MAX_NEAR = 16;

function isFailedReconnect({ kind, at }: LinkLine, { learnerLines }: Dropout): boolean {
  const last = learnerLines.at(-1);
  return kind === 'connect-failed' && last !== undefined && at - last.at <= MAX_RECONNECT_GAP_MS;
}

/** The nearest dropouts within `ms` of a moment. */
function dropoutsNear(dropouts: readonly Dropout[], at: number, ms: number): readonly Dropout[] {
  const firstAfter = (time: number): number => firstIndexWhere(dropouts, (each) => each.at > time);
  const middle = firstAfter(at);
  return dropouts.slice(
    Math.max(firstAfter(at - ms - 1), middle - MAX_NEAR),
    Math.min(firstAfter(at + ms), middle + MAX_NEAR),
  );
}

/** The pairs that may be the two ends of one dropout, closest in time first. */
function possiblePairs(
  onLeader: readonly Dropout[],
  onLearners: readonly Dropout[],
  timeoutMs: number,
  isPair: (leader: Dropout, learner: Dropout) => boolean,
): { leader: Dropout; learner: Dropout }[] {
  const reachMs = Math.max(LEARNER_LATE_MS, timeoutMs + COINCIDENCE_MS);
  const pairs: { leader: Dropout; learner: Dropout; distance: number }[] = [];
  for (const learner of onLearners) {
    for (const leader of dropoutsNear(onLeader, learner.at, reachMs)) {
      if (!isPair(leader, learner)) continue;
      // A match by myid beats any match by time alone.
      const penalty = leader.myid !== undefined && leader.myid === learner.myid ? 0 : reachMs;
      pairs.push({ leader, learner, distance: Math.abs(learner.at - leader.at) + penalty });
    }
  }
  return pairs.sort((a, b) => a.distance - b.distance);
}

function mayBeSame(leader: Dropout, learner: Dropout, timeoutMs: number): boolean {
  const [learnerLine] = learner.learnerLines;
  if (!learnerLine || learnerLine.kind === 'connect-failed') return false;
  const isNamed = leader.myid !== undefined && learner.myid !== undefined;
  if (isNamed && leader.myid !== learner.myid) return false;
  if (
    learnerLine.writer !== undefined &&
    leader.leaderLines.some(({ writer }) => writer === learnerLine.writer)
  )
    return false;
  const lateMs = learner.at - leader.at;
  const seenHost = addressLineOf(leader)?.host;
  const kinds = new Set(leader.leaderLines.map(({ kind }) => kind));
  const gaveUp = kinds.has('timeout') || kinds.has('no-ack');
  // Clients and servers may use different networks, so different addresses do not rule out a match.
  const isDoubtful =
    seenHost === undefined || isLocalhost(seenHost)
      ? !gaveUp
      : learnerLine.host !== undefined && learnerLine.host !== seenHost;
  if (!isNamed && isDoubtful) return Math.abs(lateMs) <= COINCIDENCE_MS;
  // A learner that is still connected notices at its next ping that the leader has closed the socket.
  if (!gaveUp && kinds.has('closed') && learnerLine.kind === 'closed' && lateMs > COINCIDENCE_MS)
    return false;
  // Only a learner that the leader gave up on can notice later than its own timeout allows.
  const mayBeLate = learnerLine.kind !== 'timeout' && (gaveUp || (isNamed && !kinds.has('closed')));
  const noticeMs = timeoutMs + COINCIDENCE_MS;
  return lateMs >= -noticeMs && lateMs <= (mayBeLate ? Math.max(LEARNER_LATE_MS, noticeMs) : noticeMs);
}

/**
 * Whether a leader timed out on a connection that its learner had given up earlier, as it does after a freeze.
 * A server that was running would have logged a lost connection then, as that leader or as another of its learners.
 */
function isLateTimeout(leader: Dropout, learner: Dropout, linesOfLeader: readonly LinkLine[]): boolean {
  if (leader.myid === undefined || leader.myid !== learner.myid || leader.at < learner.at) return false;
  if (leader.leaderLines[0]?.kind !== 'timeout' || learner.learnerLines[0]?.kind !== 'timeout') return false;
  const since = learner.at - COINCIDENCE_MS;
  const next = firstIndexWhere(linesOfLeader, (each) => each.at >= since);
  const nextLine = linesOfLeader[next];
  return !nextLine || nextLine.at >= leader.at - COINCIDENCE_MS;
}
