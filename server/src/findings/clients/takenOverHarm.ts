// A problem that explains a client's disruption is listed in its place, so it states what the client suffered.
import { t } from '#translate';
import { presentSentences } from '../../advice/step.ts';
import type { ExplainedSpan } from '../../diagnosis/diagnoseExcerpts.ts';
import { categoryOf, isApplicationPause, isClientPause, isSlowFsync } from '../../diagnosis/traits.ts';
import type { Cluster } from '../../facts/cluster.ts';
import { asEvidence, type Evidence, readEvidence } from '../../facts/evidence.ts';
import { capitalised } from '../../facts/names.ts';
import { clientsOf, isUnnamedClient } from '../../facts/sessions/clientLogs.ts';
import { clientEvidence, type Disruption, expiryOf } from '../../facts/sessions/disruption.ts';
import { reactionsTo } from '../../facts/sessions/reactions.ts';
import { wasHeldUpByFsync } from '../../facts/sessions/serverStalls.ts';
import type { DiagnosedDisruption } from '../../incidents/disruptions.ts';
import { asStatements, describedBy } from '../../incidents/statements.ts';
import { formatClientList } from '../../incidents/witnessTexts.ts';
import { SAME_EVENT_MS } from '../../log/tolerances.ts';
import { isUnknownCause } from '../../protocol/causeTraits.ts';
import type { Problem } from '../../protocol/incidents.ts';
import { isSameLine } from '../../protocol/lineLocation.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import { harmToClient } from './clientFailures.ts';

/** The cause of an incident or a problem. */
export type ReportedCause = ExplainedSpan & { readonly subject?: string };

/** The latest disruptions of a problem give it their lines and the applications' reactions. */
const MAX_DETAILED = 3;

/** Whether a reported cause is that of a disruption, which then needs no row of its own. */
export function explains(other: ReportedCause, disruption: DiagnosedDisruption, cluster: Cluster): boolean {
  // A client logs a closed connection a moment after its server.
  if (other.from > disruption.to || other.to + SAME_EVENT_MS < disruption.from) return false;
  const isOfOtherClient = clientsOf(cluster).some(
    (client) => client.name === other.subject && client !== disruption.client,
  );
  if (isOfOtherClient) return false;
  const isSameCategory = categoryOf(other) === categoryOf(disruption.cause) && !isUnknownCause(other);
  const { isSymptom, certainty } = disruption.cause;
  const isHeldUp =
    (isSymptom === true || certainty === 'possible') &&
    isSlowFsync(other) &&
    wasHeldUpByFsync(disruption, other.servers);
  return isSameCategory || isSamePause(other, disruption) || isHeldUp;
}

/** Whether a lost connection adds nothing to a pause that the application reports itself. */
const isSamePause = (cause: ExplainedSpan, disruption: DiagnosedDisruption): boolean =>
  isApplicationPause(cause) && disruption.outcome !== 'expired' && isClientPause(disruption.cause);

/** Chooses the cause that explains a disruption best: one with its id, and then the shortest. */
export function bestExplanation<Cause extends ReportedCause>(
  causes: readonly Cause[],
  disruption: DiagnosedDisruption,
  cluster: Cluster,
): Cause | undefined {
  const hasSameId = ({ id }: Cause): number => Number(id === disruption.cause.id);
  const lengthOf = ({ from, to }: Cause): number => to - from;
  return causes
    .filter((cause) => explains(cause, disruption, cluster))
    .sort((a, b) => hasSameId(b) - hasSameId(a) || lengthOf(a) - lengthOf(b))[0];
}

/** Adds to a problem the sessions that were lost in some disruptions, and what the applications then did. */
export async function withHarmOf(
  disruptions: readonly Disruption[],
  problem: Problem,
  cluster: Cluster,
  control: TaskControl,
): Promise<Problem> {
  const expired = disruptions.filter(({ outcome }) => outcome === 'expired');
  // What follows a refusal that never ended may be the work of a later process.
  const reactions = expired.flatMap(reactionsTo).slice(-MAX_DETAILED);
  const harms = presentSentences([lostSessionsText(expired), ...reactions.map(({ did, who }) => did(who))]);
  const clientImpact = [...new Set(harms)].filter(
    (sentence) => !problem.statements.some(({ text }) => text === sentence),
  );
  if (clientImpact.length === 0) return problem;
  const evidence = [
    ...expired.slice(-MAX_DETAILED).map(lostSessionEvidence),
    ...reactions.map((reaction) => reaction.evidence),
  ];
  const added = (await readEvidence(evidence, cluster, control)).filter(
    (line) => !problem.lines.some((own) => isSameLine(own, line)),
  );
  return {
    ...problem,
    ...describedBy([...problem.statements, ...asStatements('impact', ...clientImpact)]),
    clientImpact,
    ...(problem.harm && { harm: harmToClient(problem.cause, problem.count, true) }),
    lines: [...problem.lines, ...added].sort((a, b) => a.instant - b.instant),
  };
}

function lostSessionsText(expired: readonly Disruption[]): string | undefined {
  const clients = [...new Set(expired.flatMap(({ client }) => client ?? []))];
  const [first] = clients;
  if (!first) return undefined;
  if (clients.length > 1) return t('{0} lost their sessions.', formatClientList(clients));
  const name = isUnnamedClient(first) ? capitalised(t('the client')) : first.name;
  return expired.length === 1
    ? t('{0} lost its session.', name)
    : t('{0} lost {1} sessions.', name, expired.length);
}

function lostSessionEvidence(disruption: Disruption): Evidence | undefined {
  const event = disruption.events.find(({ kind }) => kind === 'expired');
  return (
    clientEvidence(event, disruption, t('the client learned of the expiry')) ??
    asEvidence(expiryOf(disruption), t('the servers expired the session'))
  );
}
