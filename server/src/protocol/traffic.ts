import type { ServerName } from './cause.ts';
import type { IncidentLine } from './incidentLine.ts';
import { isSameLine, type LineLocation } from './lineLocation.ts';

export type TrafficOutcome = 'lost' | 'late' | 'unread' | 'reset' | 'delivered' | 'unknown';

/** A measured value, with the line that shows it. */
export interface TrafficFigure extends LineLocation {
  /** A field of tcpmon, such as `RecvQ`, or a name of ours, such as `packetsSent`. */
  name: string;
  /** The end that it describes. */
  of: 'sender' | 'receiver';
  value: number;
  /** The value before the fault, if it was another. */
  first?: number;
  /** The network interface, or the kind of TCP timer. */
  subject?: string;
}

/** One direction of a lost quorum connection, over the timeout that ended it. */
export interface Traffic {
  from: ServerName;
  to: ServerName;
  outcome: TrafficOutcome;
  /** When the connection was lost. */
  lostAt: number;
  /** `server 10 → server 9: lost, 0 of 11 packets arrived`. */
  words: string;
  /** Present if the data shows nothing about it beyond its `figures`. It then gets no row. */
  inconclusive?: true;
  /** The line of the deciding measurement. */
  lines: IncidentLine[];
  figures: TrafficFigure[];
}

/** What tcpmon data and packet captures add to an incident. */
export interface WithTraffic {
  /** Two entries for each connection. Those that show a fault come first. */
  traffic?: Traffic[];
  /** Present if the data of an end begins later, ends earlier or has a hole. It leads to the edge of that data. */
  trafficGap?: LineLocation & { words: string };
  /** Present if a logged line gives the cause, such as a GC pause or a stop. The traffic only confirms it. */
  trafficFolded?: true;
  /** The servers whose packet captures cover the time. */
  capturedOn?: ServerName[];
  /** The servers whose captures miss the time, but go on after it. */
  capturedLaterOn?: ServerName[];
}

/** Lists the servers on which advice need not ask for a capture. */
export const capturingServers = ({ capturedOn = [], capturedLaterOn = [] }: WithTraffic): ServerName[] => [
  ...capturedOn,
  ...capturedLaterOn,
];

export type TrafficRow = LineLocation & { words: string };

/** Lists the lines of the first connection's directions, as far as the data shows what happened. */
export const directionLines = ({ traffic = [] }: WithTraffic = {}): (IncidentLine & TrafficRow)[] =>
  traffic
    .slice(0, 2)
    .filter(({ inconclusive }) => !inconclusive)
    .flatMap(({ words, lines }) => lines.map((line) => ({ ...line, words })));

/** Whether a line shows the traffic of another connection than the first. */
export const isOfOtherConnection = (line: LineLocation, { traffic = [] }: WithTraffic = {}): boolean =>
  traffic.findIndex(({ lines }) => lines.some((other) => isSameLine(other, line))) >= 2;

/** Lists the rows about the traffic: its directions, and what the data misses. */
export const trafficRows = (incident: WithTraffic = {}): TrafficRow[] => [
  ...directionLines(incident),
  ...(incident.trafficGap ? [incident.trafficGap] : []),
];

/** Lists those rows that a first screen shows, because the traffic decides. */
export const openTrafficRows = (incident: WithTraffic = {}): TrafficRow[] =>
  incident.trafficFolded ? [] : trafficRows(incident);

/** Puts first the connection of the asked servers, or else of the first two, that was lost nearest to an instant. */
export function trafficNear(traffic: readonly Traffic[], at: number, myids: readonly number[]): Traffic[] {
  const askedEnds = ({ from, to }: Traffic): number =>
    [from, to].filter(({ myid }) => myid !== undefined && myids.includes(myid)).length;
  const [first] = traffic.toSorted((a, b) => askedEnds(b) - askedEnds(a));
  const ends = [first?.from.node, first?.to.node];
  const distance = ({ from, to, lostAt }: Traffic): number =>
    ends.includes(from.node) && ends.includes(to.node) ? Math.abs(lostAt - at) : Number.MAX_VALUE;
  return traffic.toSorted((a, b) => distance(a) - distance(b));
}
