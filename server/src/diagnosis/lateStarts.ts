// A cause begins no earlier than its evidence: a start that fails does not explain the time before that start.
import { t } from '#translate';
import { capitalised, serverName } from '../facts/names.ts';
import { failedStarts } from '../facts/state/outages/failedStarts.ts';
import { periodsBegunIn } from '../facts/state/roles/periods.ts';
import type { Instant } from '../log/instant.ts';
import { formatDuration } from '../protocol/spans.ts';
import type { Diagnosed, DiagnosedOutage, ProblemFinding } from './rule.ts';
import { podNotStarted } from './rules/ended/podNotStarted.ts';

/** A start that comes this long after the stop has a time of its own, in ms. */
const MIN_LATE_MS = 60_000;
/** A stop and a start that are closer than this are one incident, in ms. */
const MAX_RESTART_MS = 600_000;

/** Returns when a server was first started again, unless that directly followed its stop. */
export function lateStartOf(outage: DiagnosedOutage): Instant | undefined {
  // That fault is the reason for the late start.
  if (outage.joinFailure?.id === podNotStarted.id) return undefined;
  const [start] = outage.nextRole.role === 'down' ? periodsBegunIn(outage.server, 'starting', outage) : [];
  return start && start.from - outage.from > MIN_LATE_MS ? start.from : undefined;
}

/** Says how much of an outage came before the first attempt to start, if that was long. */
export function lateStartText(outage: DiagnosedOutage): string | undefined {
  const at = lateStartOf(outage);
  return at && t('No start is logged in the first {0}.', formatDuration(at - outage.from));
}

/** Makes a failure to come back a problem of its own, if it is over and the stop before it lasted longer. */
export function withoutLateFailure(outage: DiagnosedOutage): DiagnosedOutage {
  const { joinFailure, ...stop } = outage;
  const { server, to, isOpen, cause } = outage;
  if (!joinFailure || joinFailure.isSymptom || isOpen || cause.plannedRestart === undefined) return outage;
  const from = lateStartOf(outage);
  if (from === undefined || from - outage.from <= Math.max(MAX_RESTART_MS, to - from)) return outage;
  const failures = failedStarts(outage);
  const lateFailure: Diagnosed<ProblemFinding> = {
    ...joinFailure,
    from,
    to: failures.at(-1)?.at ?? to,
    count: Math.max(1, failures.length),
    sentences: [t('{0} {1}.', capitalised(serverName(server)), joinFailure.verbPhrase), joinFailure.detail],
  };
  return { ...stop, lateFailure };
}
