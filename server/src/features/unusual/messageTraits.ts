import { onlyReads } from '../../facts/actions/action.ts';
import type { LoggedMessage } from '../../facts/routine/logMessages.ts';
import { hasDefaultPriority, reportsTrouble } from '../../facts/routine/routine.ts';
import { cached } from '../../log/cached.ts';
import { bareMessage } from '../../facts/routine/shortMessage.ts';
import { type HostActivity, hostActivity, readAction } from '../../log/hostActivity.ts';
import { splitSyslogMessage } from '../../log/syslogHeader.ts';
import { reportsChange } from '../../log/templates/families.ts';
import { isDebug, isError } from '../../protocol/rankLogs.ts';
import type { Reach } from './focus.ts';

/** What the words of a message say, wherever and however often it comes. */
export interface MessageTraits {
  /** The program that a syslog names, or ''. */
  readonly program: string;
  /** The message after that. */
  readonly text: string;
  readonly activity: HostActivity | undefined;
  /** Whether it is a command line that a user or cron ran. */
  readonly isRun: boolean;
  /** Whether it reports a change, or is a command that may have made one. */
  readonly isChange: boolean;
  /** Whether it is a command that only looks at the host. */
  readonly isInspection: boolean;
  readonly reach: Reach;
  readonly isError: boolean;
  /** Multiplies the weight of its appearance. With 0, it is never a row. */
  readonly factor: number;
}

const FACTORS = {
  command: 3,
  change: 2.5,
  job: 2.5,
  action: 1.5,
  shutdown: 1.5,
  exception: 1.45,
  error: 1.4,
  warning: 1.3,
  other: 1,
  /** Even a command that only reads can load a disk. */
  inspection: 0.8,
  login: 0.5,
  bookkeeping: 0,
};

/** A message or command that names a new value, or a command that edits the configuration. */
const SETTING = /\w=|[-=]>|→| to | is now |\b(?:sed|tee|cp|mv|vim?|nano|sudoedit) .{0,200}\/etc\//;
const SHUTDOWN = /\b(?:shut(?:ting)? ?down|terminating|halting|exiting|aborting|SIGTERM)\b/i;
/** A syslog has each line of a stack trace as a record. */
const STACK_FRAME = /^(?:\s|#011|$)|Traceback \(most recent|^(?:During handling of t|T)he above exception/;
/** A program's new state is no change that someone made. */
const NEW_STATE = /\bstate changed?\b/i;
const OVERWRITE = /^(?:multi )?(?:delete|setData) /;
const EXCEPTION = /^[\w.$]+(?:Error|Exception)(?::|$)/;

/** Whether a message is at INFO or below, and neither a host's action nor a transaction. */
export function isOrdinaryInfo(message: LoggedMessage): boolean {
  const { template } = message;
  const isInfo = isDebug(template.level) || (template.level === 'INFO' && !hasDefaultPriority(template));
  return isInfo && template.kind !== 'transaction' && !traitsOf(message).activity;
}

export const traitsOf = cached((message: LoggedMessage): MessageTraits => {
  const { template } = message;
  const { program, text } = splitSyslogMessage(template.text);
  const activity = hostActivity(template.text);
  const sortOf = (): keyof typeof FACTORS => {
    const command = activity === 'command' && readAction(template.text);
    if (activity) return command && onlyReads(command) ? 'inspection' : activity;
    if (program !== '' && program !== 'sudo' && STACK_FRAME.test(text)) return 'bookkeeping';
    if (template.kind === 'transaction' && OVERWRITE.test(text)) return 'action';
    if (EXCEPTION.test(text)) return 'exception';
    if (SHUTDOWN.test(text)) return 'shutdown';
    if (isError(template.level)) return 'error';
    if (reportsChange(text) && !NEW_STATE.test(text)) return 'change';
    return reportsTrouble(message) ? 'warning' : 'other';
  };
  const sort = sortOf();
  const isChange = sort === 'change' || sort === 'command';
  const isAction = isChange || sort === 'job' || sort === 'action';
  const isSetting = isChange && SETTING.test(bareMessage(template.text));
  return {
    program,
    text,
    activity,
    isRun: activity === 'command' || activity === 'job',
    isChange,
    isInspection: sort === 'inspection',
    reach: reachOf(isSetting, isAction),
    isError: sort === 'exception' || isError(template.level),
    factor: FACTORS[sort],
  };
});

function reachOf(isSetting: boolean, isAction: boolean): MessageTraits['reach'] {
  if (isSetting) return 'setting';
  return isAction ? 'action' : 'event';
}
