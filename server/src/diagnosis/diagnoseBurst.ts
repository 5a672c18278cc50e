// A mass expiry has no rules of its own. Some of its sessions are diagnosed, and their findings are compared.
import type { Cluster } from '../facts/cluster.ts';
import type { BurstOrigin } from '../facts/sessions/burstOrigins.ts';
import type { Disruption } from '../facts/sessions/disruption.ts';
import type { ExpiryBurst } from '../facts/sessions/expiries.ts';
import { overlapMs } from '../log/instant.ts';
import { SAME_EVENT_MS } from '../log/tolerances.ts';
import { diagnoseDisruption } from './diagnose.ts';
import { hedged, withAssumption } from './hedge.ts';
import type { Diagnosed, OutageFinding, SessionFinding } from './rule.ts';
import { clientsSilent, describeSilence } from './rules/clients/clientsSilent.ts';
import { describeFreeze, frozen } from './rules/pauses/frozen.ts';
import { describeGcPause, gcPause } from './rules/pauses/gcPause.ts';
import { isClientPause, isOnlySymptom } from './traits.ts';

/** A few sessions may expire at the same time for reasons of their own. */
const MIN_AGREEING_SHARE = 2 / 3;

export interface BurstDiagnosis {
  readonly cause: Diagnosed<OutageFinding>;
  /** How many sessions were diagnosed, and how many of them have that cause. Absent if they agree on none. */
  readonly sample?: { readonly size: number; readonly agreeing: number };
}

interface DiagnosedSession extends Pick<Disruption, 'client'> {
  readonly cause: Diagnosed<SessionFinding>;
}

/** Finds the cause on which the `expiries` of some sessions agree. Without one, it says what was observed. */
export async function diagnoseBurst(
  burst: ExpiryBurst & BurstOrigin,
  expiries: readonly Disruption[],
  cluster: Cluster,
): Promise<BurstDiagnosis> {
  const sessions: DiagnosedSession[] = [];
  for (const expiry of expiries)
    sessions.push({ client: expiry.client, cause: await diagnoseDisruption(expiry, cluster) });
  for (const session of sessions) {
    if (session.cause.isSymptom || isOnlySymptom(session.cause)) continue;
    const agreeing = sessions.filter((other) => haveSameCause(session, other)).length;
    if (agreeing < MIN_AGREEING_SHARE * sessions.length) continue;
    return {
      cause: await asCauseOfBurst(session.cause, cluster),
      sample: { size: sessions.length, agreeing },
    };
  }
  return { cause: hedged({ id: clientsSilent.id, kind: clientsSilent.kind, ...describeSilence(burst) }) };
}

function haveSameCause(a: DiagnosedSession, b: DiagnosedSession): boolean {
  if (a.cause.id !== b.cause.id || a.cause.servers[0] !== b.cause.servers[0]) return false;
  // Each session of a client measures its pause a little differently.
  if (a.client !== undefined && a.client === b.client) return true;
  if (a.cause.variant !== b.cause.variant || a.cause.certainty !== b.cause.certainty) return false;
  return isSameEvent(a.cause, b.cause);
}

/** Whether two findings of one rule are about the same pause, if they are about one. */
function isSameEvent(a: Diagnosed<SessionFinding>, b: Diagnosed<SessionFinding>): boolean {
  if (a.pause && b.pause) return overlapMs(a.pause, b.pause) >= 0;
  if (a.pause ?? b.pause) return false;
  if (!isClientPause(a)) return true;
  return a.since !== undefined && b.since !== undefined && Math.abs(a.since - b.since) <= SAME_EVENT_MS;
}

/** A server's pause becomes an incident of that server, with the cause that it has in an outage. */
async function asCauseOfBurst(
  cause: Diagnosed<SessionFinding>,
  cluster: Cluster,
): Promise<Diagnosed<OutageFinding>> {
  const { pause, evidence } = cause;
  if (!pause) return { ...cause, verbPhrase: cause.text };
  const isGc = pause.cause === 'gc';
  const { id, kind } = isGc ? gcPause : frozen;
  const finding = await (isGc
    ? describeGcPause(pause, pause.server, cluster)
    : describeFreeze(pause, pause.server, cluster));
  return hedged({ id, kind, ...withAssumption({ ...finding, evidence }, cluster) });
}
