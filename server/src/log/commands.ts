// What a command line does, for the verdict, the changes, Unusual and notes. What is not listed may do anything.

/** `records`: it changes nothing, but can slow or pause a server. */
export type CommandEffect = 'reads' | 'records' | 'changes' | 'unknown';

const startsWithAny = (...patterns: string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})(?: |$)`);

/** The options before a subcommand. */
const OPTIONS = String.raw`(?: (?:-[nc]|--(?:namespace|context|kubeconfig)) [^\s-]\S{0,200}| -\S{1,200}){0,6}`;
const ARGUMENTS = String.raw`(?: \S{1,200}){0,12}?`;
/** Matches if none of some arguments follows. */
const without = (pattern: string): string => `(?!.* (?:${pattern}))`;

const READS = startsWithAny(
  'z?cat|tac|z?less|more|head|tail|[efz]?grep|rg|wc|cut|tr|uniq|jq|diff|cmp|(?:md5|sha\\d{1,3})sum|echo|printf',
  'ls|ll|stat|tree|readlink|getfacl|df|du|findmnt|blkid|ls(?:of|blk|cpu|mod|pci)|cd|pwd|which|test|true|sleep|list',
  'uptime|w|who|whoami|id|last|uname|free|(?:[ah]|io|if)?top|ps|pstree|pgrep|pidof|(?:vm|io|mp|pid|net|[djn])stat|sar|jps',
  'dig|host|nslookup|getent|trace(?:route|path)|mtr|klist|getenforce|sestatus|ausearch|ntpq|ip6?tables-save|dpkg-query',
  '(?:mount|hostname|hostnamectl|timedatectl|ifconfig|route|arp|systemctl)(?: -n| -f| --failed)?$',
  String.raw`date(?: -u| -R| \+\S{1,80}){0,2}$`,
  `ss${without('-[a-z]{0,8}K|--kill')}`,
  `sort${without('-o')}`,
  `ping${without('-[a-z]{0,8}f')}`,
  `dmesg${without('-[a-zA-Z]{0,8}[cCnDE]|--(?:clear|read-clear|console)')}`,
  `journalctl${without('--(?:vacuum|rotate|flush)')}`,
  `find${without('-(?:delete|exec|ok|fprint|fls)')}`,
  `(?:sed|awk)(?!.*system)${without('-[a-zA-Z]{0,4}i|--in-place')}`,
  `sysctl(?!.*=)${without('-[a-z]{0,4}[pf]|--(?:system|load)')}`,
  String.raw`ip6?tables${without('-[FZ]')}${ARGUMENTS} (?:-[nvx]{0,3}[LSC][nvx]{0,3}|--list(?:-rules)?)`,
  String.raw`firewall-cmd(?: --(?:state|permanent|zone=\S{1,40}|(?:list|get|query|info)-\S{1,80})){1,6}$`,
  `(?:ip|tc)${OPTIONS} [a-z]{1,12}(?:$| (?:show|sh|list|ls|get))`,
  String.raw`ethtool(?: -[Sacgikl])? [^\s-]\S{0,40}$`,
  `conntrack -[LSC]|rpm -[qV][a-z]{0,8}|dpkg -[lLsS]|crontab${ARGUMENTS} -l|keytool -list|(?:nginx|sshd) -[tT]|nc -v?zv?`,
  `openssl x509${without('-out ')}|chronyc${OPTIONS} (?:tracking|sources|sourcestats)`,
  `systemctl${OPTIONS} (?:cat|(?:is|list)-[a-z-]{1,20})`,
  `(?:yum|dnf)${OPTIONS} (?:info|search|repolist|check-update|history(?:$| info| list))`,
  `(?:kubectl|oc|helm|docker|podman|crictl)${OPTIONS} (?:get|describe|logs|top|ps|stats|inspect|images)`,
  // The same subcommands of any program, but not a file with such a name.
  String.raw`(?!(?:rm|mv|cp|tee|touch|vim?|nano|pkill) )\S{1,80}${OPTIONS} (?:status|show|list|--?version|--help|\S{1,80} (?:status|show|list)$)`,
);
const RECORDS = startsWithAny('jstack|tcpdump|tshark');
const UNIT_VERB = '(?:try-|reload-or-|cond)?(?:re)?(?:start|stop|load)';
const CONTROLS_UNITS = startsWithAny(
  `(?:systemctl|service)${ARGUMENTS} (?:${UNIT_VERB}|--now|isolate)`,
  // Ansible and Puppet.
  String.raw`(?:systemd|systemd_service|service|sysvinit) name=\S{1,200} state=\w{1,12}|Service\[\S{1,200}`,
);
const CHANGES = startsWithAny(
  `systemctl${ARGUMENTS} (?:enable|disable|daemon-reload)`,
  'rpm -[a-z]{0,4}[eiFU][a-z]{0,4}(?= )',
  `(?:yum|dnf|apt|apt-get|zypper)${ARGUMENTS} (?:(?:re|local)?install|update|(?:dist-|full-)?upgrade|downgrade|remove|erase)`,
  `(?:kubectl|helm)${OPTIONS} (?:apply|delete|edit|patch|rollout|scale|set|upgrade|rollback)`,
  '(?:docker|podman)(?:[ -]compose)? (?:up|down|run|start|stop|restart|kill)',
  String.raw`zkServer\.sh (?:restart|start|start-foreground|stop)`,
  String.raw`firewall-cmd${ARGUMENTS} --(?:reload|(?:add|remove)-\S{1,200})`,
  'reboot|shutdown|sysctl -w|kill(?:all)?(?= )',
);

/** What only runs the command that follows, and the folder of a program. */
const LAUNCHER =
  /^(?:(?:sudo(?: -u \S+)?|nohup|env|time|timeout \w+|(?:nice|watch)(?: -n ?\d+)?|command|[A-Z_]+=\S*) |[\w.~$/-]*\/)/;
/** A shell with its script, or Ansible's module. */
const SHELL = /^(?:(?:ba|da|z)?sh -l?c|shell) (?:'(.*)'$|"(.*)"$|(.*))/s;
const QUOTED = /'[^']*'|"[^"]*"/g;
const DISCARDED_OUTPUT = /[12&]?> ?(?:\/dev\/null|&[12])/g;
const FOUR_LETTER_WORD = /\b(?:echo|printf) ["']?[a-z]{4}["']? ?\| ?(?:nc|ncat|netcat)\b/g;
/** A redirection, or a command within a command. */
const SIDE_EFFECT = /[>`]|\$\(/;
/** A longer line is not interpreted. */
const MAX_LENGTH = 2_000;

/** Splits a line into commands that begin with their program. sudo logs arguments, in which `|` is only text. */
function commandsIn(line: string, isScript: boolean): string[] {
  if (line.length > MAX_LENGTH) return ['…'];
  const script = (): string =>
    line
      .replaceAll(FOUR_LETTER_WORD, 'echo')
      .replaceAll(DISCARDED_OUTPUT, '')
      // The quoted script of an inner shell keeps its separators.
      .replaceAll(QUOTED, (text) => (/sh -l?c /.test(line) ? text : text.replaceAll(/[;&|]/g, ' ')));
  return (isScript ? script().split(/[;&|\n]|#012/) : [line]).flatMap((part) => {
    let command = part.trim().replaceAll(/[ \t]+/g, ' ');
    while (LAUNCHER.test(command)) command = command.replace(LAUNCHER, '');
    const inner = SHELL.exec(command)?.slice(1).join('');
    return inner === undefined ? command || [] : commandsIn(inner, true);
  });
}

function effectOfOne(command: string): CommandEffect {
  if (CONTROLS_UNITS.test(command) || CHANGES.test(command)) return 'changes';
  if (READS.test(command)) return SIDE_EFFECT.test(command) ? 'unknown' : 'reads';
  return RECORDS.test(command) ? 'records' : 'unknown';
}

/** Returns the strongest effect of the commands on a line. `isScript` says that a shell reads it. */
export function effectOf(line: string, isScript = false): CommandEffect {
  const effects = new Set(commandsIn(line, isScript).map(effectOfOne));
  return (['changes', 'unknown', 'records', 'reads'] as const).find((each) => effects.has(each)) ?? 'unknown';
}

/** Whether a line starts, stops or reloads units. */
export const controlsUnits = (line: string): boolean =>
  /sys|service/i.test(line) && commandsIn(line, true).some((command) => CONTROLS_UNITS.test(command));

/** Whether a line stops or restarts ZooKeeper by its name. */
export const stopsZooKeeper = (line: string): boolean =>
  commandsIn(line, true).some(
    (command) =>
      effectOfOne(command) === 'changes' &&
      /[ =](?:stop|restart)/.test(command) &&
      /^zkServer|zookeeper(?:-server)?(?:\.service)?(?: |$)/.test(command),
  );

/** These write to their last argument. */
const EDITOR = /^(?:sed (?:\S+ ){0,3}-i|(?:tee|cp|mv|install|vim?|nano|sudoedit) )/;
const MANAGED_FILE =
  /^File\[(.*)\]$|^(?:copy|template|replace|lineinfile|blockinfile|ini_file) (?:\S+ )*?(?:path|dest)=(\S+)/;
const CONFIG_FOLDER = /(?:^|\/)(?:etc|conf|config)\//;
/** Where people keep drafts and backups. */
const SPARE_FILE =
  /^(?:\/root|\/home\/[^/]+|(?:\/var)?\/tmp|~)\/[^/]+$|\b(?:backups?|bak|old|orig)\b[^/]{0,40}\//;

/** Returns the file that a command, a task of Ansible or a resource of Puppet writes, unless that is a spare copy. */
export function editedFile(command: string): string | undefined {
  const [source = '', target = ''] = command.split(' ').slice(-2);
  const path = EDITOR.test(command) ? target : MANAGED_FILE.exec(command)?.slice(1).join('');
  const isCopiedOut =
    /^(?:cp|mv) /.test(command) && CONFIG_FOLDER.test(source) && !CONFIG_FOLDER.test(target);
  return path === undefined || isCopiedOut || SPARE_FILE.test(path) ? undefined : path;
}
