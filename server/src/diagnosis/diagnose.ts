import { isMisdated } from '../facts/clocks/doubtfulLines.ts';
import type { Cluster } from '../facts/cluster.ts';
import { messagesOf } from '../facts/messages/messages.ts';
import type { Disruption } from '../facts/sessions/disruption.ts';
import type { DatedOutage } from '../facts/state/history/buildHistory.ts';
import { faultOf } from '../facts/state/history/faults.ts';
import type { History } from '../facts/state/history/history.ts';
import { historyOf } from '../facts/state/history/historyOf.ts';
import { failedStarts, failsToStartNow } from '../facts/state/outages/failedStarts.ts';
import { NEAR_MS, onsetOf } from '../facts/state/outages/failures.ts';
import type { JoinWait } from '../facts/state/outages/joining.ts';
import { failuresIn, isInOwnLog, type ServerOutage } from '../facts/state/outages/outages.ts';
import { earlierRuns, hasFailedToStart, hasLongLastRun, pendingStart } from '../facts/state/outages/runs.ts';
import { isStuck } from '../facts/state/outages/stuck.ts';
import { cachedAsync } from '../log/cached.ts';
import { type Interval, shift } from '../log/instant.ts';
import { isUnknownCause } from '../protocol/causeTraits.ts';
import type { Certainty } from '../protocol/incidents.ts';
import { askRule } from './askRule.ts';
import type { SearchScope } from './bugs/bug.ts';
import { withKnownBug } from './bugs/withKnownBug.ts';
import { heldAgainstEffect, withCpuSuspect, withoutIdleGc, withQuotaSuspect } from './explainsEffect.ts';
import { hedged, withAssumption } from './hedge.ts';
import { withoutLateFailure } from './lateStarts.ts';
import { withRepair } from './repairs.ts';
import type {
  Diagnosed,
  DiagnosedOutage,
  OutageFinding,
  ProblemFinding,
  Rule,
  SessionFinding,
} from './rule.ts';
import { rules } from './rules/index.ts';
import { isAggravating } from './traits.ts';

const RANKS: Readonly<Record<Certainty, number>> = { proven: 0, likely: 1, possible: 2 };

const rank = ({ isSymptom, isMechanism, certainty }: OutageFinding | SessionFinding): number =>
  isSymptom ? 3 : Math.max(RANKS[certainty], isMechanism ? 1.5 : 0);

/**
 * Runs every rule, and returns the findings best first. Causes come before symptoms, then certainty decides,
 * then the order of the rules.
 */
async function askRules<Result extends OutageFinding | SessionFinding>(
  cluster: Cluster,
  question: (rule: Rule) => Promise<Result | undefined> | Result | undefined,
  bugScope?: SearchScope,
  outage?: ServerOutage,
): Promise<Diagnosed<Result>[]> {
  const findings: Diagnosed<Result>[] = [];
  for (const rule of rules) {
    const finding = await askRule(rule, cluster, () => question(rule));
    if (!finding) continue;
    const diagnosed = hedged({ id: rule.id, kind: rule.kind, ...withAssumption(finding, cluster, outage) });
    findings.push(bugScope ? await withKnownBug(diagnosed, bugScope) : diagnosed);
  }
  return findings.sort((a, b) => rank(a) - rank(b));
}

/** The scope in which to search for the known bugs of an outage. */
const bugScopeOf = ({ server }: ServerOutage, span: Interval, cluster: Cluster): SearchScope => ({
  cluster,
  servers: [server],
  clients: [],
  span,
});

const hasSameRule = (all: readonly Diagnosed<OutageFinding>[], { id }: Diagnosed<OutageFinding>): boolean =>
  all.some((other) => other.id === id);

const isProvenCause = ({ certainty, isSymptom }: OutageFinding): boolean =>
  certainty === 'proven' && !isSymptom;

/**
 * Finds why a server stayed unavailable, best cause first. Each run of its process, from one start to the
 * next, is diagnosed from the logs up to its end, so that a later repair does not hide the fault. If the
 * server is still unavailable, the causes of its last run come first.
 */
async function findJoinFailures(outage: ServerOutage, cluster: Cluster): Promise<Diagnosed<OutageFinding>[]> {
  const causesIn = async (run: ServerOutage): Promise<Diagnosed<OutageFinding>[]> =>
    (await askRules(cluster, (rule) => rule.whyNotJoined?.(run, cluster), bugScopeOf(run, run, cluster))).map(
      (finding) => withRepair(finding, run, outage, cluster),
    );
  const earlier: Diagnosed<OutageFinding>[] = [];
  for (const run of earlierRuns(outage)) {
    const [best, ...others] = await causesIn(run);
    if (best && !best.isSymptom) earlier.push(best, ...others.filter(isProvenCause));
  }
  const start = earlier.length > 0 && hasFailedToStart(outage) ? pendingStart(outage) : undefined;
  const lastRunCauses = start && (await causesIn({ ...outage, from: start.from }));
  // Diagnosing the whole outage also finds the faults of earlier runs. They are outdated if the last run
  // alone does not show them.
  const isOutdated = (finding: Diagnosed<OutageFinding>): boolean =>
    lastRunCauses !== undefined && hasSameRule(earlier, finding) && !hasSameRule(lastRunCauses, finding);
  const latest = (await causesIn(outage)).filter((finding) => !isOutdated(finding));
  const byId = new Map(latest.map((finding) => [finding.id, finding]));
  for (const finding of earlier) {
    const later = byId.get(finding.id);
    if (!later) byId.set(finding.id, finding);
    else if (rank(finding) < rank(later))
      byId.set(finding.id, { ...finding, repair: later.repair, fix: later.fix });
  }
  // The cause of an earlier run ranks above a symptom of the last run, unless the last run failed to start.
  const earlierRunUrgency = failsToStartNow(outage) ? 3 : Number(hasLongLastRun(outage));
  const urgency = (finding: Diagnosed<OutageFinding>): number => {
    if (finding.isSymptom) return 2;
    return hasSameRule(latest, finding) ? 0 : earlierRunUrgency;
  };
  // A fault that lasted until a restart ranks above whatever delayed the server afterwards.
  const lateCausePenalty = (finding: Diagnosed<OutageFinding>): number =>
    Number(!outage.isOpen && !hasSameRule(earlier, finding));
  return [...byId.values()].sort(
    (a, b) => urgency(a) - urgency(b) || rank(a) - rank(b) || lateCausePenalty(a) - lateCausePenalty(b),
  );
}

/**
 * Finds why a server could not open its election port, if it exited for that reason. It may join in the meantime,
 * over the connections that it opens itself.
 */
async function findListenerFailures(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<Diagnosed<OutageFinding>[]> {
  if (outage.nextRole.role !== 'down' || !isInOwnLog(outage)) return [];
  const onset = onsetOf(outage);
  if (!failuresIn(outage.server, onset).some(({ kind }) => kind === 'election-listener-failed')) return [];
  const [error] = await messagesOf(outage.server, ['election-listener-failed'], onset);
  if (!error) return [];
  const run: ServerOutage = { ...outage, from: error.at, to: onset.to, isOpen: true };
  return (await askRules(cluster, (rule) => rule.whyNotJoined?.(run, cluster)))
    .filter(isProvenCause)
    .slice(0, 1);
}

/** Finds out why a server became unavailable and, if that lasted long, why it did not rejoin. */
export async function diagnoseOutage(dated: DatedOutage, history: History): Promise<DiagnosedOutage> {
  const { outage } = dated;
  const { cluster } = history;
  const findings = await askRules(
    cluster,
    async (rule) => {
      const finding = await rule.whyDown?.(outage, cluster);
      return finding && heldAgainstEffect(finding, dated, cluster);
    },
    bugScopeOf(outage, onsetOf(outage), cluster),
    outage,
  );
  // The fallback rules always answer, so the list is never empty.
  const [cause, ...others] = [...(await findListenerFailures(outage, cluster)), ...findings].map((finding) =>
    withRepair(finding, outage, outage, cluster),
  ) as [Diagnosed<OutageFinding>, ...Diagnosed<OutageFinding>[]];
  const joinFailures = failedToJoin(outage) ? await findJoinFailures(outage, cluster) : [];
  const [joinFailure, ...otherJoinFailures] = joinFailures.filter(
    // Without the server's own log, a mere symptom is not reported.
    ({ id, isSymptom }) => id !== cause.id && (isInOwnLog(outage) || !isSymptom),
  );
  return withoutLateFailure({
    ...outage,
    ...(await faultOf(outage, cluster)),
    cause: await withCpuSuspect(await withoutIdleGc(cause), outage, cluster),
    ...(joinFailure && { joinFailure }),
    ...(joinFailure?.isSymptom && isStuck(outage, history) && { isStuck: true }),
    alsoSeen: [...others, ...otherJoinFailures].filter((other) => isProvenCause(other) && !other.isMechanism),
    isOwnFault: !cause.isEffect,
  });
}

/**
 * Whether the server had trouble rejoining. A normal election is shorter than the timeout, and its errors are
 * harmless.
 */
const failedToJoin = (outage: ServerOutage): boolean =>
  !outage.stall &&
  (outage.isOpen === true ||
    outage.to - outage.from >= outage.server.timeoutMs ||
    failedStarts(outage).length > 0);

/** Finds out why a server joined late or never. Undefined if nothing shows that the wait was a fault. */
export async function diagnoseWait(wait: JoinWait, cluster: Cluster): Promise<DiagnosedOutage | undefined> {
  const [cause, ...others] = await findJoinFailures(wait, cluster);
  if (!cause || (wait.needsCause && cause.isSymptom)) return undefined;
  return { ...wait, cause, alsoSeen: others.filter(isProvenCause), isOwnFault: true };
}

/**
 * Looks for a cause that simultaneous outages share. If there is one, the outage that it explains comes
 * first.
 */
export async function diagnoseTogether(
  outages: readonly DiagnosedOutage[],
  cluster: Cluster,
): Promise<readonly DiagnosedOutage[]> {
  const findings = await askRules(cluster, async (rule) => {
    const finding = await rule.sharedCause?.(outages, cluster);
    if (!finding) return undefined;
    const { outage } = finding;
    return heldAgainstEffect(finding, { outage, stoppedAt: outage.stoppedAt ?? outage.from }, cluster);
  });
  const shared =
    findings.find((finding) => !isAggravating(finding)) ?? findings.find(({ isAdditional }) => !isAdditional);
  const addition = findings.find((finding) => finding !== shared && isAggravating(finding));
  if (!shared)
    return outages.map((outage) => (outage === addition?.outage ? withAddition(outage, addition) : outage));
  const { outage, effects = [], joined, ...cause } = shared;
  const others = outages
    .filter((other) => other !== outage)
    .map((other) => {
      const own = joined?.get(other);
      if (own)
        return { ...other, cause: hedged({ id: cause.id, kind: cause.kind, ...own }), isOwnFault: true };
      return effects.includes(other) ? { ...other, isOwnFault: false } : other;
    });
  const explained = { ...outage, cause, isOwnFault: !cause.isEffect };
  return [addition ? withAddition(explained, addition) : explained, ...others];
}

/** States a finding beside the cause of an outage. */
const withAddition = (
  { cause, ...outage }: DiagnosedOutage,
  addition: Diagnosed<OutageFinding>,
): DiagnosedOutage => ({
  ...outage,
  cause: {
    ...cause,
    remark: addition.text,
    moreEvidence: async () => [...((await cause.moreEvidence?.()) ?? []), ...addition.evidence],
    fix: (deployment, servers) => [
      cause.fix(deployment, servers),
      addition.fix(deployment, addition.servers),
    ],
  },
  alsoSeen: [...outage.alsoSeen, addition],
});

/** Finds the faults behind a series of restarts, best first. */
export const diagnoseRestarts = (
  stops: readonly DiagnosedOutage[],
  cluster: Cluster,
): Promise<Diagnosed<OutageFinding>[]> => askRules(cluster, (rule) => rule.whyRestarted?.(stops, cluster));

/** Finds out why a session was disrupted. */
export async function diagnoseDisruption(
  disruption: Disruption,
  cluster: Cluster,
): Promise<Diagnosed<SessionFinding>> {
  // The line that shows a bug may come just before the first failure.
  const span = { from: shift(disruption.from, -NEAR_MS), to: disruption.to };
  const bugScope = { cluster, servers: [], clients: disruption.client ? [disruption.client] : [], span };
  const history = await historyOf(cluster);
  const ask = async (rule: Rule): Promise<SessionFinding | undefined> => {
    const finding = await rule.whyDisrupted?.(disruption, cluster, history);
    // What makes a cause likely is how the times of several lines fit.
    return finding?.certainty === 'likely' && isMisdated(disruption, cluster)
      ? { ...finding, certainty: 'possible' }
      : finding;
  };
  const [best] = await askRules(cluster, ask, bugScope);
  return withQuotaSuspect(best as Diagnosed<SessionFinding>, disruption, cluster);
}

/** Finds the problems that caused no outage, in time order. */
export const problemsOf = cachedAsync(diagnoseProblems);

async function diagnoseProblems(cluster: Cluster): Promise<Diagnosed<ProblemFinding>[]> {
  const problems: Diagnosed<ProblemFinding>[] = [];
  for (const rule of rules)
    for (const problem of (await askRule(rule, cluster, () => rule.problems?.(cluster))) ?? []) {
      const { from, to, servers, subject } = problem;
      // A problem without servers concerns only the client that is its subject.
      const clients = (cluster.ensemble.clients ?? []).filter(
        ({ name }) => servers.length > 0 || name === subject,
      );
      const bugScope = { cluster, servers, clients, span: { from, to: shift(to, NEAR_MS) } };
      problems.push(
        await withKnownBug(
          hedged({ id: rule.id, kind: rule.kind, ...withAssumption(problem, cluster) }),
          bugScope,
        ),
      );
    }
  // A problem with neither a subject nor a cause is listed only if no other problem has a cause.
  const hasCause = problems.some((problem) => !isUnknownCause(problem));
  const isVague = (problem: Diagnosed<ProblemFinding>): boolean =>
    isUnknownCause(problem) && problem.servers.length === 0 && problem.subject === undefined;
  return problems.filter((problem) => !(hasCause && isVague(problem))).sort((a, b) => a.from - b.from);
}
