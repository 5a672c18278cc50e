// Says why the servers of an incident could not rejoin, if that is not its main cause.
import { t } from '#translate';
import { sentences } from '../advice/step.ts';
import { mayBeNetworkFault } from '../diagnosis/traits.ts';
import { capitalised, serverName } from '../facts/names.ts';
import { longestElection } from '../facts/state/outages/elections.ts';
import { exitFailureDuring, failedStartText } from '../facts/state/outages/failedStarts.ts';
import { periodsBegunIn } from '../facts/state/roles/periods.ts';
import type { Interval } from '../log/instant.ts';
import { only } from '../log/lists.ts';
import { quoteLog } from '../protocol/quoteLog.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { Statement } from '../protocol/statements.ts';
import type { DiagnosedIncident } from './classify.ts';
import { mainCauseOf } from './mainCause.ts';
import { asFurtherFaults, ofCause } from './statements.ts';

interface JoinFailure {
  readonly statements: readonly Statement[];
  /** The election that they state. */
  readonly election?: Interval;
}

/** Describes the server of the primary outage. */
export function joinFailureOf(incident: DiagnosedIncident): JoinFailure {
  const { primary, kind } = incident;
  const { joinFailure, server } = primary;
  const { cause } = mainCauseOf(incident);
  const isInHeadline = cause === joinFailure || (cause !== primary.cause && cause.id === joinFailure?.id);
  if (isInHeadline || (kind === 'not-joined' && !cause.isSymptom)) return { statements: [] };
  if (joinFailure && !joinFailure.isSymptom) {
    const failure = t('Then {0} {1}.', serverName(server), joinFailure.verbPhrase);
    const text = sentences(failure, joinFailure.repair?.text);
    return { statements: ofCause(joinFailure, asFurtherFaults(undefined, text)) };
  }
  if (kind === 'not-joined' && cause.detail !== undefined) return { statements: [] };
  const symptom = (endedPromptly(incident) ? undefined : joinFailure?.detail) ?? failedStartText(primary);
  const election = symptom === undefined ? failedElection(incident) : undefined;
  if (!election) return { statements: asFurtherFaults(undefined, symptom) };
  const length = formatDuration(election.to - election.from);
  const text = t('{0} was running, but found no leader for {1}.', capitalised(serverName(server)), length);
  return { statements: asFurtherFaults(undefined, text), election };
}

/** Whether an outage ended soon after its only start, so that no symptom prolonged it. */
function endedPromptly({ primary }: DiagnosedIncident): boolean {
  const start = only(periodsBegunIn(primary.server, 'starting', primary));
  if (!start || primary.isOpen || primary.nextRole.role !== 'down') return false;
  return primary.to - start.from < primary.server.timeoutMs;
}

/** Finds a long election in which a restarted server found no leader, although the others had one. */
export function failedElection({
  primary,
  kind,
  noWritesMs,
  isQuorumUnknown,
}: DiagnosedIncident): Interval | undefined {
  if (mayBeNetworkFault(primary.cause) || isQuorumUnknown || kind === 'not-joined') return undefined;
  const election = primary.cause.longerPause ? undefined : longestElection(primary);
  return election?.isLogged && election.to - election.from >= noWritesMs + 2 * primary.server.timeoutMs
    ? election
    : undefined;
}

/** Describes the separate faults of other servers. */
export const otherFaultStatements = (incident: DiagnosedIncident): Statement[] =>
  mainCauseOf(incident).otherFaults.flatMap(({ server, joinFailure, from }) => {
    if (!joinFailure || server === incident.primary.server) return [];
    const text = t('{0} {1}.', capitalised(serverName(server)), joinFailure.verbPhrase);
    return ofCause(joinFailure, asFurtherFaults(from, text, joinFailure.repair?.text));
  });

/** Names the first server whose process exited while it was unavailable for another reason. */
export function exitDuringOutageText({ outages }: DiagnosedIncident): string | undefined {
  for (const outage of outages) {
    const why = exitFailureDuring(outage)?.text.replace(/\.$/, '');
    if (why !== undefined)
      return t('{0} exited during the outage: {1}.', capitalised(serverName(outage.server)), quoteLog(why));
  }
  return undefined;
}
