import { t } from '#translate';
import type { Instant } from '../../log/instant.ts';
import type { SessionStepKind } from '../../log/session.ts';
import type { Ensemble, Member } from '../nodes/ensemble.ts';
import { memberName } from '../nodes/memberName.ts';
import { expiryOutcome, formatSeconds } from './expiryOutcome.ts';

/** An event in the life of a session, such as its creation or expiry, as one log recorded it. */
export interface LoggedStep {
  readonly kind: SessionStepKind;
  readonly at: Instant;
  readonly uri: string;
  /** 0-based. */
  readonly line: number;
  readonly byteOffset: number;
  readonly timeoutMs: number | undefined;
}

/** A step of a session's life, merged across all logs that record it. */
export interface LifeStep extends LoggedStep {
  /** The server whose log records it. */
  readonly member: Member | undefined;
  /** How often it happened in a row. For a creation or a transaction: how many logs record it. */
  readonly times: number;
  /** For an expiry that did not or may not have taken effect: the reason. */
  readonly doubt?: { readonly isCertain: boolean; readonly text: string };
}

/** The close that an expiry causes follows within this time, in ms. */
const CLOSE_AFTER_MS = 2_000;
/** The lines about one closed connection come within this time, in ms. A client takes longer to connect again. */
const SAME_CLOSE_MS = 50;
/** A client that reconnects with an ended session is refused within this time, in ms. */
const REFUSED_AFTER_MS = 5_000;

const EXPIRY: ReadonlySet<SessionStepKind> = new Set(['expired', 'expired-by-force', 'closed-by-server']);
const ENDS: ReadonlySet<SessionStepKind> = new Set([...EXPIRY, 'closing', 'ended']);

/**
 * Builds a session's life in time order from all logs. Lines about the same event become one step, and a
 * close that only carries out an expiry is merged into it. The creation is taken from `creator` if it logged
 * one.
 */
export function sessionLife(
  logged: readonly LoggedStep[],
  ensemble: Ensemble,
  creator: Member | undefined,
): LifeStep[] {
  const steps: LifeStep[] = [];
  const all = logged
    .map((step) => ({ ...step, member: ensemble.memberOf(step.uri), times: 1 }))
    .sort((a, b) => a.at - b.at);
  const creations = all.filter(({ kind }) => kind === 'created');
  const creation = creations.find(({ member }) => member !== undefined && member === creator) ?? creations[0];
  let lastLineAt = -Infinity;
  for (const step of all) {
    if (step.kind === 'created' && step !== creation) continue;
    const previous = steps.at(-1);
    if (onlyCarriesOutEnd(step, steps)) continue;
    const isRepeat = previous?.kind === step.kind && previous.member === step.member && !ENDS.has(step.kind);
    // A server logs why a connection closed, and then the close itself.
    const isSameClose = step.kind === 'disconnected' && step.at - lastLineAt <= SAME_CLOSE_MS;
    lastLineAt = step.at;
    if (!isRepeat) steps.push(step === creation ? { ...step, times: creations.length } : step);
    else if (!isSameClose) steps[steps.length - 1] = { ...previous, times: previous.times + 1 };
  }
  const withLeaderDoubts = steps.map((step) => withDoubt(step, doubtFromOutcome(step, ensemble)));
  return withLeaderDoubts.map((step) => withDoubt(step, doubtFromLaterStep(step, withLeaderDoubts)));
}

const withDoubt = ({ doubt: _earlier, ...step }: LifeStep, doubt: LifeStep['doubt']): LifeStep =>
  doubt ? { ...step, doubt } : step;

const onlyCarriesOutEnd = (step: LifeStep, steps: readonly LifeStep[]): boolean =>
  (step.kind === 'closing' || step.kind === 'ended') &&
  steps.some(
    ({ kind, member, at }) =>
      (EXPIRY.has(kind) || (step.kind === 'ended' && kind === 'closing')) &&
      (member === step.member || step.kind === 'ended') &&
      step.at - at <= CLOSE_AFTER_MS,
  );

function doubtFromOutcome({ kind, member, at }: LifeStep, ensemble: Ensemble): LifeStep['doubt'] {
  if (kind !== 'expired' || !member) return undefined;
  const outcome = expiryOutcome(member, at, ensemble);
  return outcome.tookEffect === 'yes'
    ? undefined
    : { isCertain: outcome.tookEffect === 'no', text: outcome.reason };
}

/** Doubts an expiry if another server still has the session afterwards. A later term's refusal ends the doubt. */
function doubtFromLaterStep(step: LifeStep, steps: readonly LifeStep[]): LifeStep['doubt'] {
  if (step.kind !== 'expired' || step.doubt?.isCertain) return step.doubt;
  const later = steps.find(
    (candidate) =>
      candidate.at > step.at &&
      candidate.member !== step.member &&
      !candidate.doubt &&
      showsAlive(candidate, steps),
  );
  if (!later) {
    const next = steps.find(({ kind, at }) => at > step.at && (kind === 'refused' || EXPIRY.has(kind)));
    return next?.kind === 'refused' && !isInSameTerm(step, next) ? undefined : step.doubt;
  }
  const aliveText = t(
    '{0} still had the session {1} later',
    memberName(later.member),
    formatSeconds(later.at - step.at),
  );
  // The clocks may differ by more than the gap between the two lines, so this alone proves nothing.
  const text = step.doubt
    ? [step.doubt.text, aliveText].join(t('; '))
    : t('{0}, so the expiry may not have been committed', aliveText);
  return { isCertain: false, text };
}

/** Whether one server logged two steps in one term. A leader refuses a session as soon as it has proposed the close. */
const isInSameTerm = (first: LifeStep, second: LifeStep): boolean =>
  first.member === second.member &&
  !first.member?.periods.some(
    ({ from, servingFrom }) => from > first.at && (servingFrom ?? Infinity) <= second.at,
  );

/** Whether a step shows that the session is alive. A reconnection does not if it is refused. */
function showsAlive(step: LifeStep, steps: readonly LifeStep[]): boolean {
  if (step.kind === 'closing' || step.kind === 'expired' || step.kind === 'established') return true;
  if (step.kind !== 'moved') return false;
  return !steps.some(
    ({ kind, member, at }) =>
      kind === 'refused' && member === step.member && at >= step.at && at - step.at <= REFUSED_AFTER_MS,
  );
}
