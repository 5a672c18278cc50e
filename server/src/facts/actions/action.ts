import type { HostAction } from '../../log/hostActivity.ts';
import type { LineLocation } from '../../protocol/incidents.ts';

/** What a user, cron, systemd, the package manager or configuration management did on a host. */
export interface Action extends HostAction, LineLocation {
  /** The host as the origins of logs have it. */
  readonly host: string;
  /** The host as the user knows it. */
  readonly hostName: string;
  readonly at: number;
  /** `at` on the host's wall clock, by which jobs are scheduled. */
  readonly localAt: number;
  /** When its log begins, with all rotated files. */
  readonly loggedSince: number;
  readonly message: string;
  /** Set if it only carries out another action, as a unit's start does for `systemctl start`. */
  readonly isEcho?: true;
  /** Set on `Started` after `Starting`. */
  readonly isRepeat?: true;
}

/** What a command does in a unit or a package follows it within this time. */
export const SAME_ACTION_MS = 5_000;
/** systemd waits this long for a unit to start or stop. */
const UNIT_TIMEOUT_MS = 90_000;

/** Is equal for the runs of one action, which may differ in a date, a process id or the name of a temporary file. */
export const keyOf = ({ what }: HostAction): string => what.replaceAll(/[\da-f.]{0,40}\d{5}[\da-f.]*/g, '#');

const INSPECTION =
  /^(?:\S*\/)?(?:cat|less|more|head|tail|grep|ls|df|du|free|ps|journalctl|dmesg|\w+ status)(?: |$)| (?:list|show|status)$/;
const SYSSTAT = /^sysstat-|\bsa[12] |^system activity accounting/;

/** Whether an action only looks at the host. */
export const onlyReads = ({ kind, what }: HostAction): boolean =>
  SYSSTAT.test(what) || (kind === 'command' && INSPECTION.test(what));

const isRun = ({ kind }: HostAction): boolean => kind === 'command' || kind === 'job';

/** Marks the actions of one host, which are in time order, that only carry out another one. */
export function withEchoes(actions: readonly Action[]): Action[] {
  const lastOfUnit = new Map<string, Action>();
  const runs = actions.filter(isRun);
  let firstRun = 0;
  return actions.map((action): Action => {
    if (isRun(action)) return action;
    const { kind, what, at } = action;
    const last = lastOfUnit.get(what);
    lastOfUnit.set(what, action);
    if (last && at - last.at < UNIT_TIMEOUT_MS)
      return { ...action, isEcho: true, ...(last.kind === kind && { isRepeat: true }) };
    while ((runs[firstRun]?.at ?? Infinity) <= at - SAME_ACTION_MS) firstRun++;
    // A log with whole seconds may have the command after its effect.
    for (let next = firstRun; (runs[next]?.at ?? Infinity) < at + SAME_ACTION_MS; next++)
      if (runs[next]?.what.includes(what)) return { ...action, isEcho: true };
    return action;
  });
}
