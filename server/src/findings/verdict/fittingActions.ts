// Which actions can cause which faults, and the step that checks each. Any other action only came at the same time.
import { t } from '#translate';
import type { SuddenFault } from '../../diagnosis/onsets.ts';
import type { Action } from '../../facts/actions/action.ts';
import { KERNEL } from '../../facts/actions/linkCommands.ts';
import { stopsZooKeeper } from '../../log/commands.ts';
import type { Step } from '../../protocol/incidents.ts';

export interface Fit {
  readonly kind: 'stop' | 'kill' | 'link-down' | 'suspension' | 'setting';
  /** Shows whether the action is still in effect. */
  readonly command?: string;
}

const SUSPENDS = /^(?:p?kill|killall) (?:\S{1,40} ){0,3}(?:-(?:s )?(?:SIG)?STOP|-19) /;
const KILLS = /^(?:p?kill|killall) (?:-(?:s )?(?:(?:SIG)?(?:KILL|TERM)|9|15) )?(?:-f )?[^-\s]/;
const LIMITS_CPU = /^systemctl (?:\S{1,40} ){0,3}set-property .{0,200}CPUQuota=\d/;

/** Says how an action can cause a fault, if it can. `commandToShowCut` knows the commands that cut its link. */
export function fitOf(
  { by, what }: Action,
  fault: SuddenFault,
  commandToShowCut: (command: string) => string | undefined,
): Fit | undefined {
  if (by === KERNEL)
    return fault === 'link' || fault === 'unknown' ? { kind: 'link-down', command: 'ip -s link' } : undefined;
  if ((fault === 'stop' || fault === 'kill') && KILLS.test(what)) return { kind: 'kill' };
  if (fault === 'stop') return stopsZooKeeper(what) ? { kind: 'stop' } : undefined;
  if (fault === 'link') {
    const command = commandToShowCut(what);
    return command === undefined ? undefined : { kind: 'setting', command };
  }
  if (fault !== 'freeze' && fault !== 'unknown') return undefined;
  if (SUSPENDS.test(what)) return { kind: 'suspension', command: "ps -eo stat,pid,args | grep '^T'" };
  return LIMITS_CPU.test(what) ? { kind: 'setting' } : undefined;
}

/** Whether an action is the end of the process itself, so that nobody has to look for another. */
export const endsProcess = (fit: Fit | undefined): boolean => fit?.kind === 'stop' || fit?.kind === 'kill';

/** Builds the step that checks an action. `what` is its quoted text, and `where` its hosts. */
export function checkOf({ kind, command }: Fit, what: string, where: string): Step {
  const texts = {
    stop: () =>
      t('Check whether {0} on {1} was planned. Stop a server only while all others are up.', what, where),
    kill: () => t('Check whether {0} on {1} hit this process, and whether that was intended.', what, where),
    'link-down': () =>
      t('Check the cable, the network card and the switch port of {0}, whose link went down.', where),
    suspension: () =>
      t('Check whether {0} on {1} hit this process, and whether it is still stopped.', what, where),
    setting: () =>
      t(
        'Check whether {0} on {1} is still in effect, and whether it was intended. It can cause this fault.',
        what,
        where,
      ),
  };
  return {
    words: texts[kind](),
    ...(command && { command }),
    ...(kind !== 'stop' && { checksAction: true }),
  };
}

/** Begins some steps with those that check an action that fits the fault. A guess at the MTU is then needless. */
export function withChecksFirst(checks: readonly Step[], steps: readonly Step[]): Step[] {
  if (checks.length === 0) return [...steps];
  const isChecked = ({ words, command }: Step): boolean =>
    checks.some((check) => check.words === words || (check.command && command?.startsWith(check.command)));
  return [...checks, ...steps.filter((step) => !isChecked(step) && step.suspect !== 'mtu')];
}
