// What tcpmon data and captures show of a connection, without its ordinary packets and unchanged samples.
import { readSegments } from '../../facts/links/readSegments.ts';
import { cachedByKey } from '../../log/cached.ts';
import type { TcpSegment } from '../../log/connection.ts';
import { formatEndpoint } from '../../log/endpoint.ts';
import { stamp } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS } from '../../log/tolerances.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { SECOND_MS } from '../../protocol/units.ts';
import type { DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { ConnectionSide } from './connectionsAround.ts';
import type { SocketQuery } from './readSockets.ts';

/** A packet or a sample. `from` is its sender, or the socket that was sampled. */
export interface Sighting extends LineLocation {
  readonly at: number;
  readonly from: string;
}

export interface SocketEvent extends Sighting {
  readonly kind: 'SYN' | 'retransmission' | 'zero-window' | 'FIN' | 'RST' | 'state';
  /** More than 1 if a sample counts several retransmissions. */
  readonly count: number;
  /** The new state of a socket: `FIN_WAIT1`. */
  readonly state?: string | undefined;
  readonly isSample?: true;
  /** True if the samples before it are missing, so that it may have happened earlier. */
  readonly isAfterGap?: boolean;
}

/** What one end sent, according to one capture. */
export interface CapturedSender {
  readonly from: string;
  readonly to: string;
  readonly first: Sighting;
  /** Up to the moment of the query: its last packet, the last with new data, and the last that is only an ACK. */
  last?: Sighting;
  lastData?: Sighting;
  lastAck?: Sighting;
  readonly events: SocketEvent[];
  isWindowClosed: boolean;
}

/** Of each sender, the events after this many are left out. */
export const MAX_EVENTS = 20_000;

/** Lists the retransmissions and changes of state in the samples of one end, in time order. */
export function eventsInSamples({ local, samples, retransmitted }: ConnectionSide): SocketEvent[] {
  const ofSocket = { from: formatEndpoint(local), isSample: true, count: 1 } as const;
  const withState = samples.filter(({ values }) => values.state !== undefined);
  const changes = withState
    .filter(({ values }, index) => index > 0 && values.state !== withState[index - 1]?.values.state)
    .map(({ uri, line, lines, at, values: { state } }): SocketEvent => ({
      ...ofSocket,
      kind: 'state',
      state,
      uri,
      line: lines.state ?? line,
      at,
    }));
  const increases = retransmitted.map(({ uri, line, from, to, segments }): SocketEvent => ({
    ...ofSocket,
    kind: 'retransmission',
    count: segments,
    uri,
    line,
    at: to,
    isAfterGap: to - from > SECOND_MS,
  }));
  return [...increases, ...changes].sort(byTime);
}

export const byTime = (a: Sighting, b: Sighting): number => a.at - b.at;

const cache = cachedByKey<CapturedSender[]>();

/** Reads both directions of an endpoint's connections from a capture. Rejects with an I/O error. */
export function readSenders(capture: DatedLog, query: SocketQuery): Promise<CapturedSender[]> {
  const { end, peer, window, at } = query;
  const key = [
    formatEndpoint(end),
    peer && formatEndpoint(peer),
    window.from,
    window.to,
    at,
    capture.clock.offsetMs,
  ];
  // A hover may time out before the read ends. The cache then serves the next hover.
  return cache(capture.log, key.join(' '), async () => {
    const senders = new Map<string, CapturedSender>();
    await eachPacket(capture, query, (packet, line, time) => {
      const { from, to } = packet;
      const sighting = { uri: capture.log.uri, line, at: time, from };
      const sender = senders.get(`${from} ${to}`) ?? {
        from,
        to,
        first: sighting,
        events: [],
        isWindowClosed: false,
      };
      senders.set(`${from} ${to}`, sender);
      const kind = kindOf(packet, sender);
      if (kind && sender.events.length < MAX_EVENTS) sender.events.push({ ...sighting, kind, count: 1 });
      sender.isWindowClosed = packet.hasZeroWindow;
      if (time > at) return;
      sender.last = sighting;
      if (packet.bytes > 0 && !packet.isRetransmission) sender.lastData = sighting;
      if (packet.bytes === 0 && !packet.opens && !packet.ends) sender.lastAck = sighting;
    });
    return [...senders.values()];
  });
}

function kindOf(packet: TcpSegment, { isWindowClosed }: CapturedSender): SocketEvent['kind'] | undefined {
  if (packet.ends === 'RST') return 'RST';
  if (packet.isRetransmission) return 'retransmission';
  if (packet.opens) return 'SYN';
  return packet.hasZeroWindow && !isWindowClosed && !packet.ends ? 'zero-window' : packet.ends;
}

async function eachPacket(
  capture: DatedLog,
  { end, peer, window }: SocketQuery,
  visit: (packet: TcpSegment, line: number, at: number) => void,
): Promise<void> {
  const { log, clock } = capture;
  const own = formatEndpoint(end);
  const other = peer && formatEndpoint(peer);
  const isFromEnd = (from: string, to: string): boolean => from === own && to === (other ?? to);
  const isWanted = (from: string, to: string): boolean => isFromEnd(from, to) || isFromEnd(to, from);
  const span = { from: clock.toStamp(window.from), to: clock.toStamp(window.to) };
  if ((log.compressed?.firstStamp ?? span.from) > span.to) return;
  // A capture that was saved as text has no raw packets.
  if (!log.decoded?.packets) {
    const segments = await readSegments(capture, window, ({ from, to }) => isWanted(from, to));
    for (const segment of segments) visit(segment, segment.line, segment.at);
    return;
  }
  await log.decoded.packets({
    span,
    withHandshakes: true,
    isWanted,
    visit: (packet) => visit(packet, packet.line, clock.toInstant(stamp(packet.at))),
  });
}

/** Finds the FIN or RST that ended a connection. `events` are in time order. */
export const closeAmong = (events: readonly SocketEvent[]): SocketEvent | undefined =>
  events.find(({ kind }) => kind === 'FIN' || kind === 'RST');

/**
 * Lists the troubles that led up to the loss of a connection, and those after it. A healthy link has single
 * retransmissions, so those before a calm are left out. An RST after a FIN only cleans up.
 */
export function troublesOf(events: readonly SocketEvent[], at: number, timeoutMs: number): SocketEvent[] {
  const close = closeAmong(events);
  const troubles = events.filter(
    (event) =>
      event.kind === 'retransmission' ||
      event.kind === 'zero-window' ||
      (event === close && event.kind === 'RST'),
  );
  const lastStray = troubles.findLastIndex((trouble, index) => {
    const calmMs = Math.min(at, troubles[index + 1]?.at ?? at) - trouble.at;
    const previousMs = trouble.at - (troubles[index - 1]?.at ?? trouble.at);
    // The kernel doubles its wait with each attempt.
    const isBackingOff = previousMs < calmMs && calmMs <= 4 * previousMs;
    const isInLastTimeout = at - trouble.at <= timeoutMs + CLOCK_TOLERANCE_MS;
    return calmMs > timeoutMs / 2 && !isBackingOff && !isInLastTimeout;
  });
  return troubles.slice(lastStray + 1);
}
