// The one measurement of a lost quorum connection. Rules and views read it, and it knows no causes.
import { t } from '#translate';
import { cached } from '../../../log/cached.ts';
import { lengthOf } from '../../../log/instant.ts';
import type { TrafficOutcome } from '../../../protocol/traffic.ts';
import { MINUTE_MS, SECOND_MS } from '../../../protocol/units.ts';
import { isNearStepBack, stepsBackOf } from '../../clocks/steppedClocks.ts';
import type { Cluster, Server } from '../../cluster.ts';
import { asEvidence, type Evidence } from '../../evidence.ts';
import { serverName } from '../../names.ts';
import type { ServerOutage } from '../../state/outages/outages.ts';
import { capturesOf } from '../usableCaptures.ts';
import {
  type ByEnd,
  byEnd,
  certainLossMs,
  type End,
  ENDS,
  isBroken,
  isFault,
  lacksPackets,
  type Measurement,
  otherEnd,
  type Reading,
} from './direction.ts';
import { measureSamples } from './fromSamples.ts';
import { type LostLink, lostLinkOf } from './lostLink.ts';
import type { Recording } from './readCaptures.ts';
import { readSamples } from './readSamples.ts';
import { socketFlowOf } from './socketFlow.ts';
import { trafficInCaptures } from './trafficInCaptures.ts';

export interface Direction extends Measurement {
  readonly from: Server;
  readonly to: Server;
}

export interface LinkTraffic {
  readonly link: LostLink;
  /** Both directions, the more telling one first. Empty if the data does not have the connection at that time. */
  readonly directions: readonly Direction[];
  /** The data that may be from its two hosts. */
  readonly recordings: readonly Recording[];
  /** The servers whose captures cover the time. */
  readonly captured: readonly Server[];
}

const tcpDataOf = cached((cluster: Cluster) => [
  ...cluster.logs.filter(({ log }) => log.dialect.connections?.fields),
  ...capturesOf(cluster).filter(({ log }) => log.decoded?.packets),
]);

/** By the first line about the loss, which stays the same when diagnosis copies an outage. */
const resultsOf = cached((_cluster: Cluster) => new Map<LostLink['trouble'], Promise<LinkTraffic>>());

/** Measures the connection with whose loss an outage began. Undefined without tcpmon data or captures. */
export async function trafficOf(outage: ServerOutage, cluster: Cluster): Promise<LinkTraffic | undefined> {
  const link = tcpDataOf(cluster).length > 0 && !outage.stall ? lostLinkOf(outage, cluster) : undefined;
  return link && trafficOn(link, cluster);
}

/** Measures a lost connection, once. Undefined without tcpmon data or captures. */
export async function trafficOn(link: LostLink, cluster: Cluster): Promise<LinkTraffic | undefined> {
  if (tcpDataOf(cluster).length === 0) return undefined;
  const results = resultsOf(cluster);
  if (!results.has(link.trouble)) results.set(link.trouble, measure(link, cluster));
  return results.get(link.trouble);
}

async function measure(link: LostLink, cluster: Cluster): Promise<LinkTraffic> {
  const { servers, timeout } = link;
  const ambiguous = await ambiguousEndsOf(link);
  const recordings = tcpDataOf(cluster).flatMap((dated): Recording[] => {
    const owner = cluster.ensemble.memberOf(dated.log.uri)?.node;
    const host = ENDS.find((end) => servers[end].node === owner?.name);
    if (host && ambiguous.includes(host)) return [];
    return host || owner?.myid === undefined ? [{ ...dated, host }] : [];
  });
  const { packets, capturedAt } = await trafficInCaptures(
    recordings.filter(({ log }) => log.decoded?.packets),
    link,
    cluster.omissions,
  );
  // Without a timeout, there is only something to measure if the connection was reset.
  const isWanted = timeout.waiter ?? ENDS.some((end) => packets?.[end].outcome === 'reset');
  const both = isWanted ? combine(packets, await sampled(recordings, link, cluster)) : undefined;
  const directions = ENDS.flatMap((end) =>
    both ? { ...both[end], from: servers[end], to: servers[otherEnd(end)] } : [],
  );
  return {
    link,
    directions: directions.sort((a, b) => rankOf(a) - rankOf(b)),
    recordings,
    captured: capturedAt.map((end) => servers[end]),
  };
}

/** Finds the ends whose clock stepped around a loss. Their data mixes it with another time. */
async function ambiguousEndsOf({ servers, timeout }: LostLink): Promise<End[]> {
  const ends: End[] = [];
  for (const end of ENDS) {
    const { clockSteppedAt = Infinity } = servers[end];
    const steps = await stepsBackOf(servers[end]);
    const isShownTwice = steps.some(({ from, to }) => from <= timeout.to && timeout.from <= to);
    if (isShownTwice || isNearStepBack(servers[end], timeout) || clockSteppedAt < timeout.to) ends.push(end);
  }
  return ends;
}

/** Reads the samples around the timeout, and further back if the connection had stalled before. */
async function sampled(
  recordings: readonly Recording[],
  link: LostLink,
  { omissions }: Cluster,
): Promise<ByEnd<Measurement> | undefined> {
  const { timeout } = link;
  const logs = recordings.filter(({ log }) => log.dialect.connections?.fields);
  const reachMs = Math.max(2 * lengthOf(timeout), certainLossMs(timeout) + 3 * SECOND_MS);
  const span = { from: timeout.from - 5 * SECOND_MS, to: timeout.from + reachMs };
  const near = await readSamples(logs, link, span, omissions);
  const beganEarlier = ENDS.some((end) => {
    const { stall } = socketFlowOf(near[end].socket, timeout);
    return stall !== undefined && stall.from < span.from + 2 * SECOND_MS;
  });
  const longer = beganEarlier
    ? await readSamples(logs, link, { ...span, from: span.from - MINUTE_MS }, omissions)
    : near;
  return measureSamples(
    byEnd((end) => (longer[end].socket.length > 0 ? longer : near)[end]),
    timeout,
  );
}

/** Orders readings: a fault of the network, one of the process, a sign of either, and then the rest. */
export function rankOf(reading: Reading): number {
  const { outcome, sign } = reading;
  if (isBroken(reading) || outcome === 'reset') return reading.mayBeLate ? 0.5 : 0;
  if (outcome === 'unread') return 1;
  if (sign) return reading.mayBeLate ? 2.5 : 2;
  return outcome === 'delivered' ? 3 : 4;
}

/** Settles the doubt about missing packets, on a connection that is known to have lost some. */
function asLoss(reading: Measurement): Measurement {
  const { sign, text, at, figures } = reading;
  return sign === 'missing' ? { outcome: 'lost', text, at, figures } : reading;
}

/** Joins the two kinds of data. Captures know more about the wire, and tcpmon about what happens inside a host. */
export function combine(
  packets: ByEnd<Measurement> | undefined,
  samples: ByEnd<Measurement> | undefined,
): ByEnd<Measurement> | undefined {
  if (!packets || !samples) return packets ?? samples;
  const isExplained = ENDS.some((end) => rankOf(packets[end]) === 0);
  const hasLoss = ENDS.some((end) => lacksPackets(packets[end]) && !packets[end].mayBeLate);
  return byEnd((end) => {
    const wire = packets[end];
    const socket = hasLoss ? asLoss(samples[end]) : samples[end];
    const isSocketBetter =
      wire.outcome === 'unknown'
        ? socket.outcome !== 'unknown' || rankOf(socket) < rankOf(wire)
        : rankOf(wire) > 0 && (socket.outcome === 'unread' || (isFault(socket) && !isExplained));
    const best = isSocketBetter ? socket : wire;
    const isDropped = wire.sign === 'dropped-by-host' && best.outcome === 'lost';
    return {
      ...(isDropped ? wire : best),
      outcome: best.outcome,
      figures: [...wire.figures, ...socket.figures],
    };
  });
}

/** Whether the measurement shows that the network carried both directions. */
export const clearsNetwork = ([first, second]: readonly Reading[]): boolean =>
  [first, second].every(
    (way) => way && (way.outcome === 'unread' || way.outcome === 'delivered' || way.sign === 'no-reply'),
  );

const OUTCOME_WORDS: Readonly<Record<TrafficOutcome, (figures: string) => string>> = {
  lost: (figures) => t('lost, {0}', figures),
  late: (figures) => t('late, {0}', figures),
  unread: (figures) => t('unread, {0}', figures),
  reset: (figures) => t('reset, {0}', figures),
  delivered: (figures) => t('delivered, {0}', figures),
  unknown: (figures) => figures || t('the data does not show what happened'),
};

/** Says what happened to the packets of a direction: `lost, 0 of 11 packets arrived`. */
export function outcomeText({ outcome, sign, text }: Reading): string {
  if (sign === 'missing') return t('lost or delayed, {0}', text);
  // Packets that arrived would not read as lost.
  return sign === 'dropped-by-host' ? text : OUTCOME_WORDS[outcome](text);
}

export const directionText = (direction: Direction): string =>
  t('{0}: {1}', `${serverName(direction.from)} → ${serverName(direction.to)}`, outcomeText(direction));

export const directionEvidence = (direction: Direction): Evidence | undefined =>
  asEvidence(direction.at, directionText(direction));
