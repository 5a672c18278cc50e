import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import type { Cluster, Server } from '../cluster.ts';
import { attachmentsOf, type RawLine, reportUnassigned } from './attachments.ts';
import { sectionsByServer } from './metricSections.ts';

/** A number in the output of a four-letter word, and its line. */
export interface Metric extends RawLine {
  readonly value: number;
}

/**
 * The metrics of one server from `mntr`, `srvr`, `stat` and `cons`. If there are several outputs, the highest
 * value is used.
 */
export interface ServerMetrics {
  readonly server: Server;
  readonly outstanding: Metric | undefined;
  /** The average request latency in ms, since the server's start or the last reset of its statistics. */
  readonly averageLatency: Metric | undefined;
  readonly openFiles: Metric | undefined;
  readonly maxOpenFiles: Metric | undefined;
  readonly znodes: Metric | undefined;
  readonly watches: Metric | undefined;
  readonly dataBytes: Metric | undefined;
  /**
   * The client host with the most queued requests. `value` is its share of all queued requests, from 0 to 1.
   */
  readonly busiestClient: (Metric & { readonly host: string }) | undefined;
}

/** Reads the metrics of each server from the four-letter word output that was collected with the logs. */
export const serverMetrics = cached(async (cluster: Cluster): Promise<ServerMetrics[]> => {
  const files = await attachmentsOf(cluster, 'four-letter-word');
  const [onlyServer] = cluster.servers.length === 1 ? cluster.servers : [];
  const sections = files.flatMap((file) => {
    const owner = file.server ?? onlyServer;
    const byServer = sectionsByServer(file, owner, cluster);
    if (!owner && byServer.every(({ server }) => !server)) reportUnassigned(file, cluster);
    else if (byServer.some(({ server }) => !server))
      cluster.omissions.add(
        t(
          "{0} seems to have the metrics of several servers. Those without a server's name above them were not used.",
          file.label,
        ),
      );
    return byServer;
  });
  return [...Map.groupBy(sections, ({ server }) => server)].flatMap(([server, serverSections]) =>
    server
      ? metricsIn(
          server,
          serverSections.flatMap(({ lines }) => lines),
        )
      : [],
  );
});

function metricsIn(server: Server, lines: readonly RawLine[]): ServerMetrics {
  const highest = (pattern: RegExp): Metric | undefined =>
    lines
      .flatMap((line) => {
        const value = Number(pattern.exec(line.text)?.[1]);
        return Number.isFinite(value) ? { ...line, value } : [];
      })
      .sort((a, b) => b.value - a.value)[0];
  return {
    server,
    outstanding: highest(/^(?:Outstanding:|zk_outstanding_requests)\s+(\d+)$/),
    averageLatency: highest(/^(?:Latency min\/avg\/max: \d+\/|zk_avg_latency\s+)([\d.]+)/),
    openFiles: highest(/^zk_open_file_descriptor_count\s+(\d+)$/),
    maxOpenFiles: highest(/^zk_max_file_descriptor_count\s+(\d+)$/),
    znodes: highest(/^(?:Node count:|zk_znode_count)\s+(\d+)$/),
    watches: highest(/^zk_watch_count\s+(\d+)$/),
    dataBytes: highest(/^zk_approximate_data_size\s+(\d+)$/),
    busiestClient: busiestClient(lines),
  };
}

const CONNECTION = /^ ?\/(\S{1,60}):\d{1,5}\[\d\]\(queued=(\d+),/;

function busiestClient(lines: readonly RawLine[]): ServerMetrics['busiestClient'] {
  const hosts = new Map<string, Metric & { readonly host: string }>();
  let total = 0;
  for (const line of lines) {
    const [, host, queued] = CONNECTION.exec(line.text) ?? [];
    if (host === undefined) continue;
    const previous = hosts.get(host) ?? { ...line, host, value: 0 };
    hosts.set(host, { ...previous, value: previous.value + Number(queued) });
    total += Number(queued);
  }
  const [busiest] = [...hosts.values()].sort((a, b) => b.value - a.value);
  return busiest && total > 0 ? { ...busiest, value: busiest.value / total } : undefined;
}
