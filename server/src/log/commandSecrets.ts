// A secret among a command's arguments has no name to find it by, so a command shows only what is known to be safe.
import { isPlainArgument } from './plainWords.ts';
import { isSecretName, MASK } from './secretNames.ts';

/** What precedes a command in a log, or in a row that has shortened the line. */
const BEFORE_COMMAND = [
  String.raw`(?<=; )ENV=|\bCOMMAND=|\(command continued\) |\bsudo \S{1,80}: |\bran command `,
  String.raw`\bCMD(?:END)? \(|\b(?:CROND?|crond?): `,
  // Ansible, Puppet, Chef and Salt.
  String.raw`\bInvoked with(?= )|\bAnsible: [\w.]{1,80}(?= )|\b(?:Exec|execute)\[|\bExecuting(?: command|:)? (?=['[])`,
  // systemd-run names a unit after its command, and auditd logs one in hexadecimal.
  String.raw`\b(?:Started|Stopp(?:ed|ing)) (?:run-\S{1,60} - )?(?=/)|\bproctitle(?==)|\bargc=\d{1,4}(?= a0=)|\bcwd=\S{1,200} cmd(?==)`,
].join('|');
/** A command ends with its line, or with the quotation in one of our sentences. Its program is always shown. */
const COMMAND = new RegExp(
  String.raw`((?:${BEFORE_COMMAND})(?:(?<!continued\) )[\w./-]{1,200}(?=[ )”\n]|$))?)((?:“[^\n“”│]*”|[^\n”│])*)`,
  'g',
);

/** A syslog writes a line end as `#012`. Closing brackets belong to the text around an argument. */
const ARGUMENT = /#0[0-4]\d|(?:(?!#0[0-4]\d)[^\s'"`\\])+/g;
const CLOSING = /[)\],;]{0,4}$/;
/** The name of an option or a variable, the host of a URL, or the folders of a path. */
const NAMED_START =
  /^(?:(?:--?[\w.-]{1,80}|[\w.]{3,80})=(?=[^=]))?(?:[a-z]{2,12}:\/\/[\w.:-]{1,200}\/|(?:\/[a-z][a-z\d._-]{2,40}){1,12}\/)?/;
/** After one of these, even a plain word may be a password. */
const ABOUT_LOGIN =
  /^(?:\w{0,20}[_-]?(?:passw(?:or)?d|passphrase)|(?:set|add|create)[_-](?:user|secret|token|key)|authenticate\w{0,9}|(?:master)?auth|requirepass|identified|login|unseal)$/i;
const READS_PASSWORD = /\| ?(?:sudo )?\S{0,80}(?:passwd|kinit|cryptsetup)\b|--password-stdin|\| ?sudo -S/;
const OPTION_OR_PATH = /^(?:--?[a-z][a-z-]*|\/.*|\W+|by|echo|\w*passwd|kinit)$/i;

/** Programs whose arguments name units, packages, processes or files. */
const TAKES_NAMES =
  /^(?:systemctl|service|supervisorctl|apt(?:-get)?|dpkg|yum|dnf|rpm|pkill|killall|rm|mv|cp|chown|modprobe|sysctl)$/;

function maskArguments(start: string, text: string): string {
  const [, program = ''] = /([\w-]{1,40})(?:\.\w+)?$/.exec(start) ?? [];
  let isLogin = READS_PASSWORD.test(text) || ABOUT_LOGIN.test(program);
  let takesNames = TAKES_NAMES.test(program);
  return text.replace(ARGUMENT, (whole) => {
    if (/^#0[0-4]\d$/.test(whole)) return whole;
    const argument = whole.replace(CLOSING, '');
    // The start of a secret that was cut off may look like a word.
    const isCut = /[a-z\d]…$/i.test(argument);
    const isSafe =
      isPlainArgument(argument, takesNames || /^(?:\/|(?:name|path|dest)=)/.test(argument)) &&
      (!isLogin || argument === '' || OPTION_OR_PATH.test(argument));
    takesNames = (takesNames && !/[|&;]/.test(whole)) || TAKES_NAMES.test(argument.replace(/^.*[=/]/, ''));
    isLogin = (isLogin && whole !== '&&') || ABOUT_LOGIN.test(argument);
    if (isSafe && !isCut) return whole;
    const [name = ''] = NAMED_START.exec(argument) ?? [];
    return (isPlainArgument(name) ? name : '') + (isCut ? '…' : MASK) + whole.slice(argument.length);
  });
}

/** A resource of configuration management, and what was done to it: `File_line[db.url]/line: changed 'a' to 'b'`. */
const RESOURCE = /(?<=\w\[)([^[\]\n]{1,200}\]\/\w{1,40}[:)] )([^\n”│]*)/g;
const QUOTED_VALUE = /(?<!\w)(['"])(?:\\.|(?!\1).)*\1?/g;

function maskValues(resource: string, text: string): string {
  const isSecret = resource.split(/[\]/: )]+/).some(isSecretName);
  return text.replace(QUOTED_VALUE, (value) => (isSecret ? MASK : maskArguments('', value)));
}

/** Masks each argument of a logged command that is not an option, a path, a number, an address or a plain word. */
export const maskCommands = (text: string): string =>
  text
    .replace(COMMAND, (_, start: string, rest: string) => start + maskArguments(start, rest))
    .replace(RESOURCE, (_, resource: string, rest: string) => resource + maskValues(resource, rest));

export const hasCommand = (text: string): boolean => text.search(COMMAND) >= 0;

/** Whether a command has an argument to mask, or one that is masked already. */
export const hasCommandSecret = (text: string): boolean =>
  [COMMAND, RESOURCE].some((pattern) => maskCommands(text).match(pattern)?.join().includes(MASK));
