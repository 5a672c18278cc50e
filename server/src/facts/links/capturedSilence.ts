import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import { instant, shift } from '../../log/instant.ts';
import type { PacketLine, PacketVerdict } from '../../protocol/correlation.ts';
import type { FindingAtLine } from '../../protocol/incidents.ts';
import type { Traffic } from '../../protocol/traffic.ts';
import type { Cluster, Server, ServerPause } from '../cluster.ts';
import { serverName } from '../names.ts';
import type { ServerOutage } from '../state/outages/outages.ts';
import { leaderLinkOf } from './leaderLink.ts';
import { packetVerdicts } from './packetVerdicts.ts';
import { capturesOf, noteSkippedCaptures } from './usableCaptures.ts';

/** The maximum number of outages per ensemble for which packets are read. */
const MAX_OUTAGES = 100;

const budgetOf = cached((_cluster: Cluster) => ({ outages: MAX_OUTAGES }));

/** Finds the silences in packet captures that may be freezes, and were long enough to cause an outage. */
export const capturedSilences = cached(
  async (outage: ServerOutage, cluster: Cluster): Promise<PacketVerdict[]> => {
    const captures = capturesOf(cluster);
    noteSkippedCaptures({ from: outage.from - outage.server.timeoutMs, to: outage.from }, cluster);
    if (captures.length === 0 || outage.stall) return [];
    const { leader, leaderTimeout, leaderKeptLeading, isOneOfSeveral } = leaderLinkOf(outage, cluster);
    // If the leader neither timed out on this server nor kept leading, its own outage explains this one.
    if (isOneOfSeveral || (leader && !leaderTimeout && !leaderKeptLeading)) return [];
    if (budgetOf(cluster).outages-- <= 0) {
      cluster.omissions.add(t('Packet captures were read for only {0} outages.', MAX_OUTAGES), outage);
      return [];
    }
    const { timeoutMs, pingMs } = outage.server;
    const window = { from: shift(outage.from, -timeoutMs), to: shift(outage.from, timeoutMs / 2) };
    const verdicts = await packetVerdicts(captures, window, cluster, { onlyFreezes: true });
    return verdicts.filter(({ from, to }) => to - from >= timeoutMs - pingMs);
  },
);

/**
 * Converts a captured silence to a freeze, if the process stopped while its host kept acknowledging.
 * Undefined for any other kind of silence, or if the address belongs to no known server.
 */
export function capturedFreeze(verdict: PacketVerdict, cluster: Cluster): ServerPause | undefined {
  const server = serverAtSocket(verdict.silent, cluster);
  const [, ackLine] = verdict.lines;
  if (verdict.kind !== 'process-stopped' || !server || !ackLine) return undefined;
  const location = { uri: ackLine.uri, line: ackLine.line };
  const how = t('its process sent no data, but its host kept acknowledging TCP packets');
  return {
    server,
    from: instant(verdict.from),
    to: instant(verdict.to),
    cause: 'process',
    how,
    location,
  };
}

/**
 * Merges the freezes in packet captures into the pauses from the logs, longest first. A captured freeze
 * replaces one that was only inferred.
 */
export function withCapturedFreezes(
  loggedPauses: readonly ServerPause[],
  verdicts: readonly PacketVerdict[],
  cluster: Cluster,
): ServerPause[] {
  let all = [...loggedPauses];
  for (const freeze of verdicts.flatMap((verdict) => capturedFreeze(verdict, cluster) ?? [])) {
    const isSame = ({ server, from, to }: ServerPause): boolean =>
      server === freeze.server && from < freeze.to && freeze.from < to;
    if (!all.some((pause) => isSame(pause) && pause.location))
      all = [...all.filter((pause) => !isSame(pause)), freeze];
  }
  return all.sort((a, b) => b.to - b.from - (a.to - a.from));
}

/** The packets that prove a verdict, with servers named in place of their sockets. */
export const namedLines = (verdict: PacketVerdict, cluster: Cluster): PacketLine[] =>
  verdict.lines.map((line) => ({ ...line, title: withServerNames(line.title, verdict, cluster) }));

/** Replaces the two socket addresses of a verdict in a text with the names of their servers. */
export const withServerNames = (
  original: string,
  { silent, other }: PacketVerdict,
  cluster: Cluster,
): string =>
  [silent, other].reduce((text, socket) => {
    const server = serverAtSocket(socket, cluster);
    const annotated = cluster.ensemble.addresses.named(socket);
    return server
      ? text.replace(text.includes(annotated) ? annotated : socket, () => serverName(server))
      : text;
  }, original);

/** Finds the server that a socket address belongs to. */
function serverAtSocket(address: string, cluster: Cluster): Server | undefined {
  const owner = cluster.ensemble.addresses.serverAt(address);
  return owner && cluster.members.find(({ myid }) => myid === owner.myid);
}

/** Returns what an incident measured between the servers of a silence. */
export function trafficAt(
  { silent, other }: PacketVerdict,
  incident: FindingAtLine | undefined,
  cluster: Cluster,
): Traffic[] {
  const nodes = new Set([silent, other].map((socket) => serverAtSocket(socket, cluster)?.node));
  return incident?.traffic?.filter(({ from, to }) => nodes.has(from.node) && nodes.has(to.node)) ?? [];
}
