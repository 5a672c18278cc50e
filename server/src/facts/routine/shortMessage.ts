import { withoutColourCodes } from '../../log/copiedText.ts';
import { commandIn, puppetChange, readAction, splitActionMessage } from '../../log/hostActivity.ts';
import { splitSyslogMessage } from '../../log/syslogHeader.ts';
import { withoutHeader } from '../../protocol/messageHeader.ts';

/** The timestamp and level of a program whose output went to a syslog. */
const OWN_HEADER =
  /^\[?\d{4}[-/.]\d\d[-/.]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z| UTC| ?[+-]\d\d:?\d\d)?\]? +(?:(?:DEBUG|INFO|WARN|WARNING|ERROR):? +)?/;
/** The kernel's uptime, or the process id with which a database begins its lines. */
const BRACKETED_NUMBER = /^\[ {0,8}[\d.]{1,20}\] (?=.)/;

/**
 * Shortens another program's message for a row that shows its time and host: `patroni: demoting self`, or
 * `sudo ops: systemctl stop zookeeper`. The masking of commands knows each of these prefixes.
 */
export function shortMessage(logged: string): string {
  const message = withoutColourCodes(logged);
  const action = readAction(message);
  if (!action) return bareMessage(message);
  // The line of a package has nothing but its versions besides.
  if (action.kind === 'package') return bareMessage(message).replace(/^SUBDEBUG /, 'dnf: ');
  const { program, text } = splitActionMessage(message);
  if (program === 'sudo') return `sudo ${action.by}: ${action.what}`;
  if (action.by === 'systemd') return `systemd: ${text.slice(0, text.indexOf(' '))} ${action.what}`;
  return `${action.by}: ${action.by === 'Puppet' ? puppetChange(text) : action.what}`;
}

/** Removes only the host and the headers. Stored filters have templates of this text, so it must not change. */
export function bareMessage(message: string, keepsLogger = false): string {
  const { program, text } = splitSyslogMessage(message);
  const { user, command } = commandIn(program, text);
  const own = text.replace(OWN_HEADER, '');
  const short = command ?? (keepsLogger ? own : withoutHeader(own)).replace(BRACKETED_NUMBER, '');
  if (program === '') return short || text;
  return user === undefined ? `${program}: ${short}` : `${program} ${user}: ${short}`;
}
