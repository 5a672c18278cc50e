// Witnesses are found by their text, so that a mistake in the message catalogue cannot hide one.
import { bisect } from '../../server/src/log/bisect.ts';
import type { Span } from '../../server/src/log/instant.ts';

/** A dated record. Every list of lines is in time order. */
export interface Line {
  readonly uri: string;
  readonly line: number;
  readonly instant: number;
  readonly format: string;
  readonly message: string;
  readonly level?: string | undefined;
  readonly thread?: string;
  readonly logger?: string;
  readonly pauseMs?: number;
}

export interface Vote extends Line {
  readonly sender: number;
  readonly state: string;
  readonly round: number;
  readonly epoch: number;
}

/** The tolerance for clocks, and for the time that it takes to notice an event. */
export const SLACK_MS = 2_000;
export const MINUTE_MS = 60_000;

export const CLIENT_CONNECTED = /^Session establishment complete/;
export const CLIENT_EXPIRED = /^Unable to reconnect to ZooKeeper service, session \w+ has expired/;
export const SERVER_STARTED = /^(?:Reading configuration from|Starting quorum peer|Starting server$)/;

/** The lines in a span, less a margin at both ends. */
export function during<Item extends Line>(
  lines: readonly Item[],
  { from, to }: Span,
  marginMs = SLACK_MS,
): Item[] {
  const instantAt = (index: number): number => lines[index]?.instant ?? Infinity;
  return lines.slice(
    bisect(lines.length, (index) => instantAt(index) > from + marginMs),
    bisect(lines.length, (index) => instantAt(index) >= to - marginMs),
  );
}

export const near = <Item extends Line>(lines: readonly Item[], at: number, ms: number): Item[] =>
  during(lines, { from: at, to: at }, -ms);

export const covers = ({ from, to }: Span, at: number, extraMs = 0): boolean =>
  from - extraMs < at && at < to + extraMs;

export const matching = (lines: readonly Line[], pattern: RegExp): Line[] =>
  lines.filter(({ message }) => pattern.test(message));

/** The sessions that servers created. Renewing an old one needs no quorum. */
export function newSessions(lines: readonly Line[]): Line[] {
  const renewed = new Set<string>();
  return lines.filter(({ message }) => {
    const [, verb, id = ''] = /(renew|Established) session (0x\w+)/.exec(message) ?? [];
    if (verb === 'renew') renewed.add(id);
    return verb === 'Established' && !renewed.has(id);
  });
}

/** Finds a line that shows a process older than a minute, which is more than a failed start. */
export function longRun(lines: readonly Line[]): Line | undefined {
  const firstTimes = new Map(lines.toReversed().map(({ uri, instant }) => [uri, instant]));
  return lines.find(({ uri, instant }) => instant - (firstTimes.get(uri) ?? instant) > MINUTE_MS);
}

/** Reads a value of a vote, which is `n.sid:3` from ZooKeeper 3.6 and `3 (n.sid)` before. */
function voteField({ message }: Line, name: string): string | undefined {
  if (!message.startsWith('Notification:')) return undefined;
  const end = message.indexOf(` (${name})`);
  const value = end < 0 ? message.split(`${name}:`)[1] : message.slice(message.lastIndexOf(' ', end - 1) + 1);
  return /^\w+/.exec(value ?? '')?.[0].toLowerCase();
}

/** The role that the writer of a line says it has. */
export const statedRole = (line: Line): string | undefined =>
  /^(?:LOOKING|FOLLOWING|LEADING)$/.test(line.message)
    ? line.message.toLowerCase()
    : voteField(line, 'my state');

export const votesIn = (lines: readonly Line[]): Vote[] =>
  lines.flatMap((line) => {
    const state = voteField(line, 'n.state');
    if (state === undefined) return [];
    const number = (name: string): number => Number(voteField(line, `n.${name}`));
    return { ...line, state, sender: number('sid'), round: number('round'), epoch: number('peerEpoch') };
  });
