// A host that loses packets leaves other lines each time, and its peers drop out. So its links are judged together.
import { t } from '#translate';
import { advise } from '../advice/advise.ts';
import { capturePackets } from '../advice/collect.ts';
import { pingLargePackets } from '../advice/inspect.ts';
import type { DiagnosedOutage } from '../diagnosis/rule.ts';
import { isNetworkFault, mayBePacketLoss } from '../diagnosis/traits.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { leaderLinkOf } from '../facts/links/leaderLink.ts';
import { serverName } from '../facts/names.ts';
import { peerReportOf } from '../facts/state/outages/outages.ts';
import type { Incident, ServerName, Step } from '../protocol/incidents.ts';
import { capturingServers } from '../protocol/traffic.ts';
import { countDropouts, isDropout } from './harm.ts';
import {
  commonServersOf,
  distinctServers,
  failedServersOf,
  groupByServer,
  groupRepeats,
  hasServer,
  MIN_OCCURRENCES,
} from './recurring/repeats.ts';

/** Returns a learner's leader if their link timed out or broke. A connection that just closed may be a restart. */
export function leaderBeyondFailedLink(outage: DiagnosedOutage, cluster: Cluster): Server | undefined {
  if (outage.lostRole.role === 'leading' || !mayBePacketLoss(outage.cause)) return undefined;
  const report = peerReportOf(outage);
  if (report) return report.how === 'silence' ? report.reporter : undefined;
  const { leader, lost, leaderTimeout } = leaderLinkOf(outage, cluster);
  return isNetworkFault(outage.cause) || leaderTimeout || lost?.category === 'leader-silence'
    ? leader
    : undefined;
}

/** Dropouts that are one fault. `host` is set if different servers dropped out. */
export interface LinkSeries {
  readonly incidents: Incident[];
  readonly host?: ServerName;
}

/** Finds the failed links of an ensemble that share a host, or whose guessed causes differ for one server. */
export function findLinkSeries(all: readonly Incident[]): LinkSeries[] {
  const failures = all.filter(
    (incident) => isDropout(incident) && !incident.open && mayBePacketLoss(incident.cause),
  );
  const shared = seriesOfSharedHost(failures);
  const taken = new Set(shared?.incidents);
  const ofOneServer = groupByServer(failures.filter((incident) => !taken.has(incident)))
    .map((own) => (pointsToNetwork(own) ? own : own.filter(({ cause }) => isNetworkFault(cause))))
    .filter((own) => own.length >= MIN_OCCURRENCES && groupRepeats(own).length > 1);
  return [...(shared ? [shared] : []), ...ofOneServer.map((incidents) => ({ incidents }))];
}

export const pointsToNetwork = (incidents: readonly Incident[]): boolean =>
  countDropouts(incidents.filter(({ cause }) => isNetworkFault(cause))) >= countDropouts(incidents) / 2;

/** Returns the servers whose host alone could have caused a dropout. No single follower costs the quorum. */
export function suspectsOf(incident: Incident): ServerName[] {
  const failed = failedServersOf(incident);
  const leader = incident.firstWasLeader ? incident.first : incident.outages[0]?.leader;
  if (!leader) return failed;
  return incident.kind === 'quorum-lost' && failed.length > 1
    ? [leader]
    : distinctServers([...failed, leader]);
}

/** A host accounts for some failures if it is involved in more than this share. */
const MOST = 0.75;

/** Links that fail within this time fail together. */
const TOGETHER_MS = 10_000;

/**
 * Every link ends at the leader, so sharing them does not make it a suspect. Its links must have failed together,
 * or it must have had the trouble as a follower too.
 */
function isSuspect(host: ServerName, incidents: readonly Incident[]): boolean {
  const links = incidents.flatMap(({ outages }) => outages).sort((a, b) => a.from - b.from);
  return (
    incidents.some((incident) => hasServer(failedServersOf(incident), host)) ||
    links.some(({ node, from }, index) => {
      const next = links[index + 1];
      return next !== undefined && next.node !== node && next.from - from <= TOGETHER_MS;
    })
  );
}

/** Finds the host that accounts for most failures, and for more than any other. */
function seriesOfSharedHost(failures: readonly Incident[]): LinkSeries | undefined {
  const bySuspect = (incidents: readonly Incident[]): ServerName[][] =>
    [...Map.groupBy(incidents.flatMap(suspectsOf), ({ node }) => node).values()].sort(
      (a, b) => b.length - a.length,
    );
  const host = bySuspect(failures)[0]?.[0];
  if (!host) return undefined;
  const incidents = failures.filter((incident) => hasServer(suspectsOf(incident), host));
  const { length } = incidents;
  const rivalCount = bySuspect(incidents)[1]?.length ?? 0;
  const isShared =
    length >= MIN_OCCURRENCES &&
    isSuspect(host, incidents) &&
    length >
      MOST * failures.filter((incident) => incident.firstWasLeader ?? incident.outages[0]?.leader).length &&
    rivalCount <= Math.min(MOST * length, length - 2) &&
    incidents.filter((incident) => !hasServer(failedServersOf(incident), host)).length >= 2;
  return isShared
    ? { incidents, host: { node: host.node, ...(host.myid !== undefined && { myid: host.myid }) } }
    : undefined;
}

/** Builds the steps for a whole series, which begin at the host that its links share. */
export async function linkSeriesSteps({ incidents, host }: LinkSeries, cluster: Cluster): Promise<Step[]> {
  const server = cluster.members.find(({ node }) => node === (host ?? commonServersOf(incidents)[0])?.node);
  if (!server) return [];
  const ends = incidents.flatMap((incident) => [...suspectsOf(incident), ...incident.outages]);
  const peer = cluster.members.find(
    (other) => other !== server && ends.some(({ node }) => node === other.node),
  );
  const check = {
    text: t(
      'Check the host of {0} and its switch port for dropped packets, errors and overload. If they are healthy, check the network to its peers, and their hosts.',
      serverName(server),
    ),
    command: 'ip -s link',
    powershell: 'Get-NetAdapterStatistics',
    servers: [server],
  };
  const { steps = [] } = await advise(
    (deployment) => [
      check,
      peer &&
        pointsToNetwork(incidents) && [
          pingLargePackets(peer, server, cluster),
          capturePackets({ ...deployment, capturedOn: incidents.flatMap(capturingServers) }, [server, peer]),
        ],
    ],
    [server],
    cluster,
  );
  return steps;
}
