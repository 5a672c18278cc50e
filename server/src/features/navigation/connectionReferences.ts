// The story of a connection in every file: the servers' lines, its handshake, its troubles and its end.
import type { Location } from 'vscode-languageserver-types';
import { connectionsAround } from '../../correlation/connections/connectionsAround.ts';
import type { SocketQuery } from '../../correlation/connections/readSockets.ts';
import { eventsInSamples, MAX_EVENTS, readSenders } from '../../correlation/connections/socketEvents.ts';
import { connectionsOf, spanOf } from '../../facts/links/connections.ts';
import { readLines, recordOnLine } from '../../files/blockCache.ts';
import { findLogOrDataFile } from '../../files/captures/dataFilesAround.ts';
import type { LogFile } from '../../files/logFile.ts';
import { instant, type Span } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { DAY_MS, MINUTE_MS, SECOND_MS } from '../../protocol/units.ts';
import { clocksByUri, type DatedLog } from '../../workspace/clocks/datedLogs.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { toSliceLocations } from '../slices/sliceLocations.ts';
import type { ConnectionOfAddress } from './connectionAt.ts';

interface Control {
  readonly signal: AbortSignal;
  /** Gets the logs that are unreadable, or not covered in full. */
  readonly onSkipped: (uri: string) => void;
}

/** Samples are decoded one by one, so they are searched only this far on each side of the moment. */
const SAMPLES_REACH_MS = 15 * MINUTE_MS;
/** The same for packets. tcpdump's files rarely cover more. */
const PACKETS_REACH_MS = 30 * DAY_MS;

/** Lists the lines of a connection, given the mentions of its address in text logs. Rejects with the signal's reason. */
export const referencesOfConnection = async (
  mentions: readonly Location[],
  ofAddress: ConnectionOfAddress,
  snapshot: Snapshot,
  control: Control,
): Promise<Location[]> => [
  ...(await withLinesOfBothEnds(mentions, ofAddress)),
  ...(await referencesInRecordings(ofAddress, snapshot, control)),
];

/**
 * Completes the mentions of an address in text logs. Those of other connections from the same port are left out, and
 * the follower's lines are added, which name no port.
 */
async function withLinesOfBothEnds(
  mentions: readonly Location[],
  { connection, cluster, query }: ConnectionOfAddress,
): Promise<Location[]> {
  if (!connection || !cluster) return [...mentions];
  const table = await connectionsOf(cluster);
  const isOfOtherConnection = async ({ uri, range }: Location): Promise<boolean> => {
    // The time zone of a quoted line may be another.
    const dated = cluster.logs.find(({ log }) => log.uri === uri && !log.quoted);
    const record = dated && (await recordOnLine(dated.log, range.start.line).catch(() => undefined));
    const other = record && table.withSocket([query.end], dated.clock.toInstant(record.stamp));
    return other !== undefined && !other.ends.some((end) => connection.ends.includes(end));
  };
  const own: Location[] = [];
  for (const mention of mentions) if (!(await isOfOtherConnection(mention))) own.push(mention);
  const isListed = ({ uri, line }: LineLocation): boolean =>
    own.some((other) => other.uri === uri && other.range.start.line === line);
  const ofEnds = connection.ends.flatMap(({ start, lines }): readonly LineLocation[] =>
    start ? [start, ...lines] : lines,
  );
  return [...own, ...ofEnds.filter((line) => !isListed(line)).map((line) => locationOf(line))];
}

/** Finds the events of a connection in tcpmon data and captures, and its first line in each. */
async function referencesInRecordings(
  { connection, query, recordings }: ConnectionOfAddress,
  snapshot: Snapshot,
  { signal, onSkipped }: Control,
): Promise<Location[]> {
  const span = connection ? spanOf(connection) : { from: -Infinity, to: Infinity };
  const captures = recordings.filter(({ log }) => log.dialect.connections?.segment);
  const samples = recordings.filter((dated) => !captures.includes(dated));
  const lines = await linesInSamples(samples, within(query, span, SAMPLES_REACH_MS), { signal, onSkipped });
  for (const capture of captures) {
    signal.throwIfAborted();
    const senders = await readSenders(capture, within(query, span, PACKETS_REACH_MS)).catch(() => undefined);
    if (!senders || senders.some(({ events }) => events.length >= MAX_EVENTS)) onSkipped(capture.log.uri);
    lines.push(...(senders ?? []).flatMap(({ first, events }) => [first, ...events]));
  }
  const locations: Location[] = [];
  for (const [uri, ofLog] of Map.groupBy(lines, (line) => line.uri)) {
    const log = findLogOrDataFile(recordings, uri)?.log;
    const numbers = [...new Set(ofLog.map(({ line }) => line))].sort((a, b) => a - b);
    if (log) locations.push(...(await locationsIn(log, numbers, snapshot, signal)));
  }
  return locations;
}

const within = (query: SocketQuery, { from, to }: Span, reachMs: number): SocketQuery => ({
  ...query,
  window: {
    from: instant(Math.max(from, query.at - reachMs)),
    to: instant(Math.min(to, query.at + reachMs)),
  },
});

async function linesInSamples(
  recordings: readonly DatedLog[],
  query: SocketQuery,
  { signal, onSkipped }: Control,
): Promise<LineLocation[]> {
  const logs = recordings.map(({ log }) => log);
  const found = await connectionsAround(logs, clocksByUri(recordings), query, { signal });
  for (const { log } of found.skipped) onSkipped(log.uri);
  const sides = found.connections.flatMap((connection) => connection.sides);
  const isCut = found.isTruncated || found.skippedConnections > 0;
  for (const { samples } of sides) {
    const [first] = samples;
    const last = samples.at(-1);
    if (!first || !last) continue;
    const hasEarlierEvents =
      first.at - query.window.from <= SECOND_MS && Number(first.values.retransmitted) > 0;
    const goesOn = query.window.to - last.at <= SECOND_MS;
    if (isCut || hasEarlierEvents || goesOn) onSkipped(first.uri);
  }
  return sides.flatMap((side) => [...side.samples.slice(0, 1), ...eventsInSamples(side)]);
}

/** Matches the end of a line from its flags or its value on, which a narrow list would otherwise cut off. */
const OUTCOME = /(?:\[[SFRP.]{1,5}\]|\b(?:RetransTotal|State)\b).*\S/;

/** Converts ascending line numbers to locations that an editor can open. Rejects with an I/O error. */
async function locationsIn(
  log: LogFile,
  lines: readonly number[],
  snapshot: Snapshot,
  signal: AbortSignal,
): Promise<Location[]> {
  const locations: Location[] = [];
  for (const line of lines) {
    signal.throwIfAborted();
    const [text = ''] = await readLines(log, line, line);
    const { index = 0, 0: outcome = '' } = OUTCOME.exec(text) ?? {};
    locations.push(locationOf({ uri: log.uri, line }, index, index + outcome.length));
  }
  return log.decoded ? toSliceLocations(log, locations, { signal }, snapshot) : locations;
}

const locationOf = ({ uri, line }: LineLocation, start = 0, end = start): Location => ({
  uri,
  range: { start: { line, character: start }, end: { line, character: end } },
});
