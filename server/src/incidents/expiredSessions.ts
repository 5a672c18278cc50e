import { t } from '#translate';
import { type BurstDiagnosis, diagnoseBurst } from '../diagnosis/diagnoseBurst.ts';
import type { Cluster } from '../facts/cluster.ts';
import { messagesOf } from '../facts/messages/messages.ts';
import { keepNewest } from '../facts/omissions.ts';
import { serverPausesIn } from '../facts/pauses/serverPauses.ts';
import { evenSample } from '../facts/recurring/precursors.ts';
import { resetBefore } from '../facts/sessions/aftermath.ts';
import { type BurstOrigin, findBurstOrigin } from '../facts/sessions/burstOrigins.ts';
import { clientsOf } from '../facts/sessions/clientLogs.ts';
import { type Disruption, expiryOf, READ_TIMEOUT_SHARE } from '../facts/sessions/disruption.ts';
import { expiredIdsIn, type ExpiryBurst, expiryBursts, sessionIdOf } from '../facts/sessions/expiries.ts';
import { findDisruptions } from '../facts/sessions/findDisruptions.ts';
import { findLateHangUp } from '../facts/sessions/lateHangUps.ts';
import { fsyncStallsOf } from '../facts/sessions/serverStalls.ts';
import { type Instant, type Interval, shift } from '../log/instant.ts';
import { SAME_EVENT_MS } from '../log/tolerances.ts';
import { MINUTE_MS } from '../protocol/units.ts';
import { mapConcurrently } from '../reading/promises.ts';
import type { SessionCatalogue } from '../workspace/sessions/sessionCatalogue.ts';
import type { Snapshot } from '../workspace/snapshot.ts';

/** Many sessions that expired at once although no server dropped out. */
export type ExpiredSessions = ExpiryBurst & BurstOrigin & BurstDiagnosis;

/** Only this many of the latest bursts are analysed. */
const MAX_BURSTS = 500;
/** How many sessions of a burst are diagnosed. */
const SAMPLE_SIZE = 6;
/** Of all but this many of the latest bursts, only the first session is diagnosed. */
const MAX_SAMPLED_BURSTS = 30;
/** The uncertainty of the time at which a client was last heard from. */
const LAST_HEARD_SLACK_MS = 2_000;

/** Large logs are searched for the sessions of a burst this long before and after it. */
const MARGIN_MS = 10 * MINUTE_MS;

/** Finds the bursts of expired sessions that neither a start nor the `incidents` explain. */
export async function findExpiredSessions(
  cluster: Cluster,
  incidents: readonly Interval[],
  snapshot: Snapshot,
): Promise<ExpiredSessions[]> {
  const unexplained = expiryBursts(cluster).filter(({ from, to, first }) => {
    // A session expires one timeout after its client was last heard from.
    const lastHeard = from - (first.ms ?? 0);
    return !incidents.some(
      (incident) => lastHeard <= incident.to + LAST_HEARD_SLACK_MS && to >= incident.from,
    );
  });
  const newest = keepNewest(unexplained, MAX_BURSTS, cluster, () =>
    t('Only the last {0} bursts of expired sessions are listed.', MAX_BURSTS),
  );
  const sampled: { burst: ExpiryBurst & BurstOrigin; sample: bigint[] }[] = [];
  for (const [index, burst] of newest.entries()) {
    if (await wasRestored(burst, cluster)) continue;
    const isRecent = newest.length - index <= MAX_SAMPLED_BURSTS;
    const ids = isRecent ? await allIdsOf(burst) : firstIdOf(burst);
    const origin = await findBurstOrigin(burst, ids, cluster);
    // An even sample has the last item, and the evidence should be about the first session.
    const sample = evenSample(ids.toReversed(), SAMPLE_SIZE).reverse();
    sampled.push({ burst: { ...burst, ...origin }, sample });
  }
  if (sampled.length === 0) return [];
  const ids = sampled.flatMap(({ sample }) => sample);
  const bursts = sampled.map(({ burst }) => burst);
  const catalogue = await snapshot.sessions.about(
    ids,
    {},
    { spans: bursts.map(timeOf), connectionsUntil: await findLastLearnerStall(bursts, cluster) },
  );
  return mapConcurrently(sampled, 1, async ({ burst, sample }) => {
    const expiries = await mapConcurrently(sample, 1, (id) => findExpiries(id, catalogue, cluster));
    return { ...burst, ...(await diagnoseBurst(burst, expiries.flat(), cluster)) };
  });
}

/** The time in which the clients of a burst fell silent, and came back to find their sessions gone. */
const timeOf = ({ from, to, first }: ExpiryBurst): Interval => ({
  from: shift(from, -(first.ms ?? 0) - MARGIN_MS),
  to: shift(to, MARGIN_MS),
});

/**
 * Finds the time of the last burst that a learner's stall may explain. It then matters which server had each
 * session, and a session may have moved there long before.
 */
async function findLastLearnerStall(
  bursts: readonly ExpiryBurst[],
  cluster: Cluster,
): Promise<Instant | undefined> {
  for (const burst of bursts.toSorted((a, b) => b.from - a.from))
    if (await mayBeLearnerStall(burst, cluster)) return burst.from;
  return undefined;
}

/** Whether a server other than the leader may have stalled before a burst. */
async function mayBeLearnerStall(burst: ExpiryBurst, cluster: Cluster): Promise<boolean> {
  const { from, to, first, server: leader } = burst;
  const silence = { from: shift(from, -(first.ms ?? 0) - LAST_HEARD_SLACK_MS), to };
  if ((await serverPausesIn(cluster, silence)).some(({ server }) => server !== leader)) return true;
  for (const server of cluster.servers.filter((other) => other !== leader)) {
    if (fsyncStallsOf(server, silence).length > 0) return true;
    const stalled = { from: shift(from, -READ_TIMEOUT_SHARE * (first.ms ?? 0)), to: from };
    if (await findLateHangUp(server, stalled, leader, cluster)) return true;
  }
  return false;
}

const allIdsOf = ({ server, from, to }: ExpiryBurst): Promise<bigint[]> =>
  expiredIdsIn(server, { from, to: shift(to, SAME_EVENT_MS) });

const firstIdOf = ({ first }: ExpiryBurst): bigint[] => [sessionIdOf(first) ?? []].flat();

/** Finds the disruption in which a session expired, with the lines of its client if there are any. */
async function findExpiries(
  id: bigint,
  catalogue: SessionCatalogue,
  cluster: Cluster,
): Promise<Disruption[]> {
  const [owner] = clientsOf(cluster).flatMap((client) =>
    client.sessions.filter((session) => session.id === id).map((session) => ({ client, session })),
  );
  const records = { id, life: catalogue.life(id), creator: catalogue.creatorOf(id), ...owner };
  return (await findDisruptions(records, cluster, [])).filter(expiryOf);
}

/** Whether the sessions of a burst were loaded at a start, and not used again. */
async function wasRestored({ from, to, first }: ExpiryBurst, cluster: Cluster): Promise<boolean> {
  const [reset, last] = [from, to].map((at) => resetBefore(at, first.ms ?? 0, cluster));
  if (!reset?.start || !last) return false;
  const opened = await messagesOf(reset.server, ['session-established', 'session-tracked'], {
    from: reset.at,
    to: from,
  });
  const id = /0x[\da-f]+/.exec(first.text)?.[0];
  return id !== undefined && !opened.some(({ text }) => text.includes(id));
}
