// Holds the cause of an outage against its effect. No rule does that by itself.
import { t } from '#translate';
import { checkThrottling } from '../advice/inspect.ts';
import { type Advice, sentences } from '../advice/step.ts';
import { type Cluster, type Server, shortestTimeoutOf } from '../facts/cluster.ts';
import { isIdleGc } from '../facts/pauses/gcProfile.ts';
import {
  type CpuSign,
  isStarved,
  quotaSign,
  type Starvation,
  starvationOf,
} from '../facts/pauses/starvation.ts';
import type { Disruption } from '../facts/sessions/disruption.ts';
import type { DatedOutage } from '../facts/state/history/buildHistory.ts';
import { STATE_TOLERANCE_MS } from '../facts/state/history/coverage.ts';
import type { ServerOutage } from '../facts/state/outages/outages.ts';
import { lengthOf } from '../log/instant.ts';
import { hedged } from './hedge.ts';
import type { Diagnosed, OutageFinding, SessionFinding } from './rule.ts';
import { isLossOfContact, isSlowFsync, isStandstill } from './traits.ts';

/** A pause explains a timeout from this share of it, because the last ping came earlier. */
const MIN_TIMEOUT_SHARE = 0.5;

/** Lowers a stall to a possible cause if it came too late, was too short, or is itself a symptom. */
export async function heldAgainstEffect<Finding extends OutageFinding>(
  finding: Finding,
  { outage, stoppedAt }: DatedOutage,
  cluster: Cluster,
): Promise<Finding> {
  const stall = finding.stall ?? finding.pause;
  if (!stall || finding.certainty === 'possible') return finding;
  const cameFirst = stall.from <= stoppedAt + outage.server.pingMs + STATE_TOLERANCE_MS;
  const isLargeEnough =
    lengthOf(stall) >= MIN_TIMEOUT_SHARE * shortestTimeoutOf(outage.server) ||
    finding.pause?.isLowerBound === true ||
    finding.pause?.isUnfinished === true;
  const starvation = await starvationOf(outage, cluster);
  const isSymptom = isStarved(starvation) || (!finding.pause && starvation.repeated.length > 0);
  return cameFirst && isLargeEnough && !isSymptom ? finding : { ...finding, certainty: 'possible' };
}

/**
 * Lowers a GC that something else held up. That comes after the best cause is chosen, because the server did stall,
 * and so no other rule has a better claim.
 */
export async function withoutIdleGc(cause: Diagnosed<OutageFinding>): Promise<Diagnosed<OutageFinding>> {
  const pause = cause.longerPause ?? cause.pause;
  if (cause.kind !== 'jvm-pause' || cause.certainty !== 'proven' || !pause || !(await isIdleGc(pause)))
    return cause;
  const suspects = t('too little CPU, swapping, a freeze of its host, or a slow disk under the GC log');
  return hedged({ ...cause, certainty: 'possible', guess: { suspects } });
}

/** Adds too little CPU to the possible causes of an unproven finding, if one sign speaks for it. */
export async function withCpuSuspect(
  cause: Diagnosed<OutageFinding>,
  outage: ServerOutage,
  cluster: Cluster,
): Promise<Diagnosed<OutageFinding>> {
  const isOpenToDoubt = cause.certainty !== 'proven' || cause.isSymptom || cause.isMechanism;
  if (!isOpenToDoubt || !(isLossOfContact(cause) || isSlowFsync(cause))) return cause;
  return withSign(cause, onlySignOf(await starvationOf(outage, cluster)), outage.server);
}

/** Does the same for a client whose server did not answer, if a command had set that server's CPU quota. */
export async function withQuotaSuspect(
  cause: Diagnosed<SessionFinding>,
  { from }: Disruption,
  cluster: Cluster,
): Promise<Diagnosed<SessionFinding>> {
  const [server, other] = cause.servers;
  if (!server || other || cause.certainty === 'proven' || cause.behind || !isStandstill(cause)) return cause;
  return withSign(cause, await quotaSign(server, from, cluster), server);
}

function withSign<Finding extends OutageFinding | SessionFinding>(
  cause: Finding,
  sign: CpuSign | undefined,
  server: Server,
): Finding {
  if (!sign) return cause;
  const fix: Advice = (deployment, servers) => [checkThrottling(server), cause.fix(deployment, servers)];
  return {
    ...cause,
    detail: sentences(cause.detail, t('It may have had too little CPU time.'), sign.text),
    evidence: [...cause.evidence, sign.evidence],
    fix,
  };
}

const onlySignOf = (starvation: Starvation): CpuSign | undefined =>
  isStarved(starvation) ? undefined : (starvation.repeated[0] ?? starvation.quota);
