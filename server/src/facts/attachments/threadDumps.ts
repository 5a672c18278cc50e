import { cached } from '../../log/cached.ts';
import { type Instant, stamp } from '../../log/instant.ts';
import type { Cluster, Server } from '../cluster.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { attachmentsOf, type RawLine, reportUnassigned } from './attachments.ts';
import { DUMP_START, dumpsInLog } from './dumpsInLogs.ts';

/** The stacks of a ZooKeeper server's threads at one moment, from `jstack` or `jcmd Thread.print`. */
export interface ThreadDump {
  readonly server: Server;
  /** Undefined if it has no date. */
  readonly at: Instant | undefined;
  readonly threads: readonly DumpedThread[];
  /** The line that reports a deadlock, and the threads in it. */
  readonly deadlock: { readonly line: RawLine; readonly threads: readonly string[] } | undefined;
}

export interface DumpedThread {
  /** The thread's name without its number or port: `SyncThread`. */
  readonly name: string;
  /** Innermost first. */
  readonly frames: readonly RawLine[];
}

/** Finds the dumps in separate files and in the servers' logs. */
export const threadDumps = cached(async (cluster: Cluster): Promise<ThreadDump[]> => {
  const [onlyServer] = cluster.servers.length === 1 ? cluster.servers : [];
  const dumps = (await attachmentsOf(cluster, 'thread-dump')).flatMap((file) =>
    serverDumpsIn(file.lines).flatMap((dump) => {
      const myid = Number(
        dump.lines.map(({ text }) => /^"QuorumPeer\[myid=(\d+)/.exec(text)?.[1]).find(Boolean),
      );
      const server = cluster.servers.find((other) => other.myid === myid) ?? file.server ?? onlyServer;
      if (!server) reportUnassigned(file, cluster);
      return server ? dumpOf(dump, server) : [];
    }),
  );
  for (const server of cluster.servers)
    for (const { log } of server.logs) {
      const parts = (await dumpsInLog(log).catch(cluster.omissions.onUnreadable(log))) ?? [];
      dumps.push(...parts.flatMap(serverDumpsIn).map((dump) => dumpOf(dump, server)));
    }
  return dumps;
});

/** The lines of one dump, and the line above it. */
interface DumpText {
  readonly above: RawLine | undefined;
  readonly lines: readonly RawLine[];
}

/** Splits lines into dumps, and leaves out those of clients, whose threads are in other packages. */
function serverDumpsIn(all: readonly RawLine[]): DumpText[] {
  const lines = all.filter(({ text }) => text !== '');
  const starts = lines.flatMap(({ text }, index) => (text.startsWith(DUMP_START) ? index : []));
  return starts
    .map((start, index) => ({ above: lines[start - 1], lines: lines.slice(start, starts[index + 1]) }))
    .filter((dump) => dump.lines.some(({ text }) => text.includes('org.apache.zookeeper.server.')));
}

const dumpOf = ({ above, lines }: DumpText, server: Server): ThreadDump => ({
  server,
  at: timeOf(above, server),
  ...threadsIn(lines),
});

/** The dumps that were taken of a server during its outage. */
export const dumpsDuring = async (
  { server, from, to, isOpen }: ServerOutage,
  cluster: Cluster,
): Promise<ThreadDump[]> =>
  (await threadDumps(cluster)).filter(
    ({ server: { node }, at }) =>
      node === server.node && at !== undefined && at >= from - 1_000 && (isOpen ?? at <= to),
  );

/** Parses the local time that the JVM prints on the line above a dump. */
function timeOf(line: RawLine | undefined, { logs }: Server): Instant | undefined {
  const local = Date.parse(
    `${/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/.exec(line?.text ?? '')?.[0].replace(' ', 'T')}Z`,
  );
  return Number.isNaN(local) ? undefined : logs[0]?.clock.toInstant(stamp(local));
}

function threadsIn(lines: readonly RawLine[]): Pick<ThreadDump, 'threads' | 'deadlock'> {
  const end = lines.findIndex(({ text }) => text.startsWith('Found one Java-level deadlock'));
  const nameIn = ({ text }: RawLine): string | undefined => /^"([A-Za-z]+)/.exec(text)?.[1];
  const threads: { name: string; frames: RawLine[] }[] = [];
  for (const line of end < 0 ? lines : lines.slice(0, end)) {
    const name = nameIn(line);
    if (name !== undefined) threads.push({ name, frames: [] });
    else if (line.text.trimStart().startsWith('at ')) threads.at(-1)?.frames.push(line);
  }
  const line = lines[end];
  return {
    threads,
    deadlock: line && {
      line,
      threads: [...new Set(lines.slice(end).flatMap((other) => nameIn(other) ?? []))],
    },
  };
}
