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

/** What precedes the name of a host, a virtual machine, a pod or a container. */
const BEFORE_TARGET =
  /\b(?:(?:kubectl|oc)(?: -\S{1,80}(?: [^\s-]\S{0,80})?){0,3} (?:drain|(?:un)?cordon|exec(?: -it)?|(?:delete|taint|label) (?:pod|node)s?)|(?:virsh|docker|podman) (?:suspend|resume|destroy|shutdown|reboot|migrate(?: --live)?|(?:re)?start|stop|kill|(?:un)?pause|rm)) $/;
/** `lxdbprd02`, `orders-7d9f8b6c5d-x2k9q`. */
const TARGET = /^[a-z]{2,12}(?:\d{1,4}|\d{0,4}(?:[-.][a-z\d]{1,10}){1,8})$/;
/** Passwords that are made of plain words: `Winter@2026`, `Summer_24`, `P@ssword`, `admin123`. */
const WEAK_PASSWORD =
  /[a-zA-Z]\d{0,4}@\d+(?![\w.-])|(?:^|[=:])(?:[A-Z][a-z]+[-_.+*&~]\d{2,}|[A-Z][a-z]*@[a-z]+\d*|(?:admin|root|test|pass|password|secret|welcome|qwerty|abc)\d{3,}|change(?:it|me))$/;

/** The names of hosts and pods, in lower case, that an answer shows anyway. */
export type KnownNames = Pick<ReadonlySet<string>, 'has'>;

const withoutNames = (argument: string, names: KnownNames | undefined): string =>
  argument.replaceAll(/[a-z\d][\w-]*/gi, (word) => (names?.has(word.toLowerCase()) ? 'host' : word));

function maskArguments(start: string, text: string, names: KnownNames | undefined): string {
  const [, program = ''] = /([\w-]{1,40})(?:\.\w+)?$/.exec(start) ?? [];
  let isLogin = READS_PASSWORD.test(text) || ABOUT_LOGIN.test(program);
  let takesNames = TAKES_NAMES.test(program);
  return text.replace(ARGUMENT, (whole, index: number) => {
    if (/^#0[0-4]\d$/.test(whole)) return whole;
    const argument = whole.replace(CLOSING, '');
    // The start of a secret that was cut off may look like a word.
    const isCut = /[a-z\d]…$/i.test(argument);
    const isName = takesNames || /^(?:\/|(?:name|path|dest)=)/.test(argument);
    const isPlain =
      isPlainArgument(withoutNames(argument, names), isName) ||
      (TARGET.test(argument) && BEFORE_TARGET.test(program + text.slice(Math.max(0, index - 200), index)));
    const isSafe =
      isPlain &&
      // `kafka@2` is an instance of a unit.
      (isName || names?.has(argument.toLowerCase()) || !WEAK_PASSWORD.test(argument)) &&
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

function maskValues(resource: string, text: string, names: KnownNames | undefined): string {
  const isSecret = resource.split(/[\]/: )]+/).some(isSecretName);
  return text.replace(QUOTED_VALUE, (value) => (isSecret ? MASK : maskArguments('', value, names)));
}

/** Masks each argument of a logged command that is not an option, a path, a number, an address, a name or a plain word. */
export const maskCommands = (text: string, names?: KnownNames): string =>
  text
    .replace(COMMAND, (_, start: string, rest: string) => start + maskArguments(start, rest, names))
    .replace(RESOURCE, (_, resource: string, rest: string) => resource + maskValues(resource, rest, names));

export const hasCommand = (text: string): boolean => text.search(COMMAND) >= 0;

/** Whether a command has an argument to mask, or one that is masked already. */
export const hasCommandSecret = (text: string): boolean =>
  [COMMAND, RESOURCE].some((pattern) => maskCommands(text).match(pattern)?.join().includes(MASK));
