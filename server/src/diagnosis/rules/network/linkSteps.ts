// The steps that rules about a broken link share.
import { t } from '#translate';
import { pingLargePackets } from '../../../advice/inspect.ts';
import type { AdviceStep, Steps } from '../../../advice/step.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { type Direction, trafficOf } from '../../../facts/links/traffic/traffic.ts';
import { lastUnansweredVote } from '../../../facts/links/votes.ts';
import { serverName } from '../../../facts/names.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import type { OutageFinding } from '../../rule.ts';

const STANDARD_MTU = 1500;

export const figureOf = (way: Direction | undefined, name: string): number | undefined =>
  way?.figures.find((figure) => figure.name === name)?.value;

/** Builds a ping of the size that was lost, or else of the sender's largest packets, if either was measured. */
export async function pingMeasuredSize(
  from: Server,
  to: Server,
  outage: ServerOutage,
  cluster: Cluster,
): Promise<Steps> {
  const way = (await trafficOf(outage, cluster))?.directions.find((direction) => direction.from === from);
  const lostBytes = figureOf(way, 'smallestLostBytes');
  const areAllJumbo = lostBytes !== undefined && lostBytes > STANDARD_MTU;
  const bytes = way?.sign === 'only-large' || areAllJumbo ? lostBytes : figureOf(way, 'Mss');
  return pingLargePackets(from, to, cluster, bytes);
}

/** Builds the step for packets that waited, although no other traffic is known to have filled the link. */
export const checkWhatHoldsPackets = ({ from, to }: Direction): AdviceStep => ({
  text: t(
    'Check what can hold packets between {0} and {1}: traffic shaping, a full link or switch, pause frames, or network interrupts that get no CPU time.',
    serverName(from),
    serverName(to),
  ),
  command: 'tc -s qdisc',
  servers: [from, to],
});

/**
 * Marks a server that still gets no answer to its votes, and so needs a way back in. ZooKeeper keeps an election connection
 * until TCP gives it up, which takes about 15 minutes.
 */
export async function withWayBack(
  finding: OutageFinding,
  { server, isOpen }: ServerOutage,
  peer: Server,
): Promise<OutageFinding> {
  const election = server.periods.at(-1);
  if (!isOpen || election?.role !== 'looking') return finding;
  return (await lastUnansweredVote(server, peer, election))
    ? { ...finding, hasUnansweredVotes: true }
    : finding;
}
