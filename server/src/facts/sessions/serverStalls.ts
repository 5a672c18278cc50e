// Finds the stall of a server during which a session timed out.
import { t } from '#translate';
import { cached } from '../../log/cached.ts';
import { type Interval, overlapMs, shift } from '../../log/instant.ts';
import { CLOCK_TOLERANCE_MS, PAUSE_TOLERANCE_MS, RESUME_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import { type Cluster, periodAt, type Server, type ServerPause, troublesBetween } from '../cluster.ts';
import type { Message } from '../messages/messages.ts';
import type { TroubleMessage } from '../messages/troubleMessage.ts';
import { serverPausesIn } from '../pauses/serverPauses.ts';
import { type Disruption, expiryOf, READ_TIMEOUT_SHARE } from './disruption.ts';
import { findLateHangUp } from './lateHangUps.ts';

/** The session timeout that ran out, up to the client's first failure or else the expiry. */
interface Silence extends Interval {
  /** A stall explains it if it takes this much of it, and lasts until its end. */
  readonly minStallMs: number;
}

function silenceOf(disruption: Disruption): Silence | undefined {
  const { events, timeoutMs, tickMs } = disruption;
  const [loss] = events;
  const to = loss?.at ?? expiryOf(disruption)?.at;
  if (to === undefined || !timeoutMs) return undefined;
  // An idle client pings after a third of its timeout, and a follower passes that on twice in each tick.
  const minStallMs = Math.max(timeoutMs / 4, loss ? 0 : READ_TIMEOUT_SHARE * timeoutMs - tickMs / 2);
  return { from: shift(to, -timeoutMs), to, minStallMs };
}

/** Whether some stalls of one server are long and late enough to explain a silence. */
function explainsSilence(stalls: readonly Interval[], silence: Silence, { events }: Disruption): boolean {
  const lengths = stalls.map((stall) => Math.max(0, overlapMs(stall, silence)));
  const longestMs = Math.max(...lengths) + PAUSE_TOLERANCE_MS;
  const totalMs = lengths.reduce((sum, ms) => sum + ms, PAUSE_TOLERANCE_MS);
  const endedBeforeMs = silence.to - Math.max(...stalls.map(({ to }) => to));
  if (events.length > 0) return longestMs >= silence.minStallMs && endedBeforeMs <= CLOCK_TOLERANCE_MS;
  // A client that has given up its connection may come back too late.
  if (longestMs >= READ_TIMEOUT_SHARE * (silence.to - silence.from)) return true;
  return totalMs >= silence.minStallMs && endedBeforeMs <= SAME_EVENT_MS;
}

/** Returns the leader or standalone server that expired a session. */
function expiringServerOf(disruption: Disruption, { servers }: Cluster): Server | undefined {
  const uri = expiryOf(disruption)?.uri;
  return servers.find(({ logs }) => logs.some(({ log }) => log.uri === uri));
}

/** Finds the pause or freeze of the client's server, or of the leader, that explains why the session timed out. */
export const findCausingServerPause = cached(
  async (disruption: Disruption, cluster: Cluster): Promise<ServerPause | undefined> => {
    const silence = silenceOf(disruption);
    if (!silence) return undefined;
    const servers = [disruption.server, expiringServerOf(disruption, cluster)];
    const isRelevant = ({ server, from }: ServerPause): boolean =>
      servers.includes(server) || periodAt(server, from)?.role === 'leading';
    const pauses = (await serverPausesIn(cluster, silence)).filter(isRelevant);
    const ofOutages = disruption.outages.flatMap(({ origin }) => origin.pause ?? []).filter(isRelevant);
    const single = [...pauses, ...ofOutages].find((pause) => explainsSilence([pause], silence, disruption));
    if (single || disruption.events.length > 0) return single;
    return pauses.find(({ server }) => {
      const series = pauses.filter((pause) => pause.server === server);
      return explainsSilence(series, silence, disruption);
    });
  },
);

/** A long fsync. Either the disk or the whole process stalled. */
export interface FsyncStall extends Interval {
  readonly server: Server;
  readonly fsync: TroubleMessage;
}

export function fsyncStallsOf(server: Server | undefined, { from, to }: Interval): FsyncStall[] {
  if (!server) return [];
  return troublesBetween(server, { from, to: shift(to, server.timeoutMs) })
    .filter(({ category }) => category === 'disk-slow')
    .map((fsync) => ({ server, fsync, from: shift(fsync.at, -(fsync.ms ?? 0)), to: fsync.at }));
}

/** Whether the fsyncs of some servers took most of the time in which a client waited before it gave up. */
export function wasHeldUpByFsync({ from, events: [loss] }: Disruption, servers: readonly Server[]): boolean {
  if (!loss || loss.at <= from) return false;
  const waiting = { from, to: loss.at };
  return servers.some((server) => {
    const stalledMs = fsyncStallsOf(server, waiting).map((stall) => Math.max(0, overlapMs(stall, waiting)));
    return stalledMs.reduce((sum, ms) => sum + ms, 0) >= (loss.at - from) / 2;
  });
}

/** Finds the fsync of the leader, or of the client's server, during which a session expired. */
export function findCausingFsync(disruption: Disruption, cluster: Cluster): FsyncStall | undefined {
  const silence = silenceOf(disruption);
  const expiry = expiryOf(disruption);
  if (!silence || !expiry) return undefined;
  // A leader that expires sessions in the middle of an fsync is running, and reads its followers' pings.
  const ofLeader = fsyncStallsOf(expiringServerOf(disruption, cluster), silence).filter(
    ({ to }) => to <= expiry.at + RESUME_MS,
  );
  const stalls = [...ofLeader, ...fsyncStallsOf(disruption.server, silence)];
  return stalls.find((stall) => explainsSilence([stall], silence, disruption));
}

/** Infers a freeze that no line reports, from the closed connections that a server found when it resumed. */
export async function inferCausingFreeze(
  disruption: Disruption,
  cluster: Cluster,
): Promise<{ pause: ServerPause; hangUp: Message } | undefined> {
  const silence = silenceOf({ ...disruption, events: [] });
  const leader = expiringServerOf(disruption, cluster);
  if (!silence || !leader) return undefined;
  const stalled = { from: shift(silence.to, -silence.minStallMs), to: silence.to };
  for (const server of new Set([leader, disruption.server ?? leader])) {
    const hangUp = await findLateHangUp(server, stalled, leader, cluster);
    if (!hangUp) continue;
    const how = t('its log is silent, and it then found several connections closed at once');
    const pause: ServerPause = {
      server,
      from: stalled.from,
      to: hangUp.at,
      cause: 'process',
      isLowerBound: true,
      how,
    };
    return { pause, hangUp };
  }
  return undefined;
}
