import { t } from '#translate';
import { withDataFilesAround } from '../../files/captures/dataFilesAround.ts';
import type { LogFile } from '../../files/logFile.ts';
import { cachedByKey } from '../../log/cached.ts';
import type { Clock } from '../../log/clock.ts';
import { type Endpoint, isSameEndpoint, formatEndpoint } from '../../log/endpoint.ts';
import { type Instant, type Interval, shift } from '../../log/instant.ts';
import type { LineLocation } from '../../protocol/lineLocation.ts';
import { mapConcurrently } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { type ConnectionSample, type MeasuredSockets, readSockets, type SocketQuery } from './readSockets.ts';

/** An increase in the number of retransmitted segments between two measurements. */
export interface RetransmissionIncrease extends LineLocation {
  readonly from: Instant;
  readonly to: Instant;
  readonly segments: number;
}

/** The measurements of a connection at one of its ends. */
export interface ConnectionSide {
  readonly local: Endpoint;
  /** In time order. Empty if no log of this end contains the connection. */
  readonly samples: readonly ConnectionSample[];
  readonly retransmitted: readonly RetransmissionIncrease[];
  /** Logs of the end's host with data in the window, with or without the connection. */
  readonly logs: readonly LogFile[];
}

/** The measurements of a connection at both ends. */
export interface MeasuredConnection {
  readonly sides: readonly [ConnectionSide, ConnectionSide];
}

/** The connections of one endpoint around a moment, from all logs that measure connections. */
export interface ConnectionsAround {
  readonly at: Instant;
  readonly window: Interval;
  readonly connections: readonly MeasuredConnection[];
  /** A lower bound on the number of connections that were skipped. */
  readonly skippedConnections: number;
  /** True when not everything in the window was read. */
  readonly isTruncated: boolean;
  /** Logs that measure connections and have data in the window. */
  readonly logsWithData: readonly LogFile[];
  /** All logs that measure connections. */
  readonly socketLogs: readonly LogFile[];
  /** Logs that were not read, and why. */
  readonly skipped: readonly { readonly log: LogFile; readonly reason: string }[];
}

/** The window extends further back than forward, because the trouble precedes the loss of a connection. */
const BEFORE_MS = 60_000;
const AFTER_MS = 10_000;

export const connectionWindowAround = (at: Instant): Interval => ({
  from: shift(at, -BEFORE_MS),
  to: shift(at, AFTER_MS),
});

/** The number of logs read concurrently. */
const CONCURRENCY = 2;

/**
 * Finds the connections of the endpoint `end` around a time in all logs, or only the connection to `peer`.
 * Rejects with the signal's reason.
 */
export async function connectionsAround(
  logs: readonly LogFile[],
  clocks: ReadonlyMap<string, Clock>,
  endpointQuery: SocketQuery,
  control: TaskControl = {},
): Promise<ConnectionsAround> {
  const { end, window, at } = endpointQuery;
  const socketLogs = logs.filter(({ dialect }) => dialect.connections?.reader);
  const dated = socketLogs.flatMap((log) => {
    const clock = clocks.get(log.uri);
    return clock ? { log, clock } : [];
  });
  const clockOf = new Map(
    (await withDataFilesAround(dated, window, control)).map(({ log, clock }) => [log, clock]),
  );
  const nearLogs = [...clockOf.keys()];
  const skipped: { log: LogFile; reason: string }[] = [];
  const queryLog = async (log: LogFile, query: SocketQuery): Promise<MeasuredSockets | undefined> => {
    const clock = clockOf.get(log);
    if (!clock) return undefined;
    if (log.compressed?.isUnpacked() === false) {
      skipped.push({ log, reason: t('not decompressed yet') });
      return undefined;
    }
    try {
      return await readSocketsCached(log, clock, query, control);
    } catch (error) {
      control.signal?.throwIfAborted();
      skipped.push({ log, reason: error instanceof Error ? error.message : String(error) });
      return undefined;
    }
  };
  const measured = await mapConcurrently(nearLogs, CONCURRENCY, (log) => queryLog(log, endpointQuery));
  const answers = nearLogs.flatMap((log, index): LogSockets[] => {
    const sockets = measured[index];
    return sockets ? [{ log, sockets }] : [];
  });
  const peers = peersOf(answers, end);
  const hosts = new Map(answers.map(({ log, sockets }) => [log, sockets.hosts]));
  const [onlyPeer] = peers;
  if (onlyPeer && peers.length === 1) {
    // A log without the connection may still come from the other end's host. Query it again to find out.
    for (const { log, sockets } of answers) {
      const isHostKnown = sockets.hosts.has(end.host) || sockets.hosts.has(onlyPeer.host);
      const secondResult = isHostKnown ? undefined : await queryLog(log, { end: onlyPeer, window, at });
      if (secondResult) hosts.set(log, secondResult.hosts);
    }
  }
  const sideOf = (local: Endpoint, remote: Endpoint): ConnectionSide =>
    joinSide(
      local,
      remote,
      answers.filter(({ log }) => hosts.get(log)?.has(local.host)),
    );
  const connections = peers.map((other): MeasuredConnection => ({
    sides: [sideOf(end, other), sideOf(other, end)],
  }));
  // The maximum and not the sum, because the logs of both ends may have skipped the same connections.
  const skippedConnections = Math.max(0, ...answers.map(({ sockets }) => sockets.skippedConnections));
  const logsWithData = answers.filter(({ sockets }) => sockets.hasSamples).map(({ log }) => log);
  const isTruncated = answers.some(({ sockets }) => sockets.isTruncated);
  return {
    at,
    window,
    connections,
    skippedConnections,
    isTruncated,
    logsWithData,
    socketLogs,
    skipped,
  };
}

interface LogSockets {
  readonly log: LogFile;
  readonly sockets: MeasuredSockets;
}

/** Lists the other ends of the connections. */
function peersOf(answers: readonly LogSockets[], end: Endpoint): Endpoint[] {
  const peers = new Map<string, Endpoint>();
  for (const { sockets } of answers) {
    for (const { local, peer } of sockets.series) {
      const other = isSameEndpoint(local, end) ? peer : local;
      peers.set(formatEndpoint(other), other);
    }
  }
  return [...peers.values()];
}

/** Joins the measurements of a connection in all logs of one end's host. */
function joinSide(local: Endpoint, remote: Endpoint, answers: readonly LogSockets[]): ConnectionSide {
  const bySecond = new Map<Instant, ConnectionSample>();
  for (const series of answers.flatMap(({ sockets }) => sockets.series)) {
    if (!isSameEndpoint(series.local, local) || !isSameEndpoint(series.peer, remote)) continue;
    for (const sample of series.samples) bySecond.set(sample.at, sample);
  }
  const samples = [...bySecond.values()].sort((a, b) => a.at - b.at);
  return {
    local,
    samples,
    retransmitted: increasesIn(samples),
    logs: answers.filter(({ sockets }) => sockets.hasSamples).map(({ log }) => log),
  };
}

/** A lower count is that of a new connection between the same endpoints. */
function increasesIn(samples: readonly ConnectionSample[]): RetransmissionIncrease[] {
  const increases: RetransmissionIncrease[] = [];
  let last: { readonly at: Instant; readonly count: number } | undefined;
  for (const { at, values, uri, line, lines } of samples) {
    const { retransmitted: count } = values;
    if (count === undefined) continue;
    if (last && count > last.count)
      increases.push({
        from: last.at,
        to: at,
        segments: count - last.count,
        uri,
        line: lines.retransmitted ?? line,
      });
    last = { at, count };
  }
  return increases;
}

const cache = cachedByKey<MeasuredSockets | undefined>();

/** Like {@link readSockets}, but caches the latest results for each log. */
async function readSocketsCached(
  log: LogFile,
  clock: Clock,
  query: SocketQuery,
  control: TaskControl,
): Promise<MeasuredSockets | undefined> {
  const { end, peer, window } = query;
  const key = [
    formatEndpoint(end),
    peer ? formatEndpoint(peer) : '',
    window.from,
    window.to,
    clock.offsetMs,
  ].join(' ');
  // The read ignores `control`: the first caller may cancel while others still wait for it.
  const measured = await cache(log, key, () => readSockets(log, clock, query));
  control.signal?.throwIfAborted();
  return measured;
}
