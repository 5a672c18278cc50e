import { t } from '#translate';
import type { ServerStep } from '../../facts/clocks/serverSteps.ts';
import type { ClockStep, NodeClock, Skew } from '../../protocol/clocks.ts';
import { formatSpan } from '../../protocol/spans.ts';
import { skewText } from '../../workspace/clocks/skew/skewTexts.ts';

/**
 * Adds the clock steps that were found by other means than the messages between servers. A clock that stepped
 * has no single skew.
 */
export function withClockSteps(node: NodeClock, serverSteps: readonly ServerStep[]): NodeClock {
  // A step in the same direction as a known one is taken to be that step.
  const added = serverSteps.filter(({ byMs }) => !node.steps.some(({ by }) => by > 0 === byMs > 0));
  const [step] = added;
  if (!step) return node;
  const { skew, ...rest } = node;
  const steps = [...node.steps, ...added.map(toProtocolStep)];
  if (node.eras) return { ...node, steps };
  if (!skew || step.source === 'uptime' || !step.isCorrected)
    return { ...rest, steps, words: t('the clock was changed during the log, so no single offset applies') };
  const later = shiftedBy(skew, step.byMs);
  const skewTexts = [skew, later].map((era) => skewText(era));
  return {
    ...rest,
    steps,
    words: t('the clock was changed during the log: {0}', skewTexts.join(t(', then '))),
  };
}

/** Shifts the bounds of a skew by `ms`. */
export const shiftedBy = ({ from, to }: Skew, ms: number): Pick<Skew, 'from' | 'to'> => ({
  ...(from === undefined ? {} : { from: from + ms }),
  ...(to === undefined ? {} : { to: to + ms }),
});

function toProtocolStep(step: ServerStep): ClockStep {
  const { byMs: by, after, before } = step;
  const span = formatSpan(by);
  const movement = by > 0 ? t('stepped forward by {0}', span) : t('stepped back by {0}', span);
  if (step.source === 'uptime')
    return {
      is: 'moved',
      by,
      after,
      before,
      at: step.location,
      words: t("{0} against the JVM's uptime (not corrected)", movement),
    };
  if (step.logged) {
    const { text: _text, ...at } = step.logged;
    return {
      is: 'moved',
      by,
      after,
      before,
      at,
      words: t('{0}, as its time daemon logged (corrected)', movement),
    };
  }
  const words = step.isCorrected
    ? t('{0} against the other servers (corrected)', movement)
    : t('{0} against the other servers (not corrected)', movement);
  return { is: 'moved', by, after, before, words };
}
