import { t } from '#translate';
import type { Server } from '../facts/cluster.ts';
import { formatTargets } from './deployment.ts';
import { checkServing, sendSrvr } from './restart.ts';
import { type Advice, type AdviceStep, flatSteps } from './step.ts';

/** The `fix` of a repaired fault that has no other advice. It is only for JSON, and no output shows it. */
const nothingToDo = (): AdviceStep => ({ text: t('This fault needs no further repair.'), isHidden: true });

/**
 * Builds the advice for a fault that, according to the logs, has already been repaired. `stillOut` are the
 * servers that still have not rejoined.
 */
export const afterRepair =
  (prevention: Advice | undefined, stillOut: readonly Server[]): Advice =>
  (deployment, servers) => [
    stillOut.length === 0
      ? flatSteps(prevention?.(deployment, servers)).length === 0 && nothingToDo()
      : [
          t(
            'Do not repeat that repair. Check whether {0} joined after the logs were collected. If not, collect the newest lines from all servers.',
            formatTargets(deployment, stillOut),
          ),
          checkServing(deployment, stillOut),
        ],
    prevention?.(deployment, servers),
  ];

/** Prepends a warning to `fix` that the fault may be gone, because its servers have joined since. */
export const afterJoin =
  (fix: Advice): Advice =>
  (deployment, servers) => {
    const steps = flatSteps(fix(deployment, servers));
    if (steps.every(({ isNothingToDo }) => isNothingToDo)) return nothingToDo();
    return [
      t('The outage is over. Go on only if this fault has not been repaired since, or if it happens again.'),
      steps,
    ];
  };

/**
 * Prepends a step to `fix` that checks whether the fault is gone. For a server that was restarted at
 * `startTime`, if the logs end before they show the outcome.
 */
export const afterNewStart =
  (server: Server, startTime: string, fix: Advice): Advice =>
  (deployment, servers) => [
    sendSrvr(
      deployment,
      [server],
      t(
        'The logs end before they show whether the start of {0} at {1} succeeded. Check that first. Go on only if it does not join, and logs the same fault again.',
        formatTargets(deployment, [server]),
        startTime,
      ),
    ),
    fix(deployment, servers),
  ];
