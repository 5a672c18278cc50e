// Ansible logs every argument of a module. This keeps those that the playbook set.

/** The modules, the arguments that say most about a task, and the defaults besides the empty values. */
const MODULES: readonly (readonly [modules: RegExp, deciding: string, defaults: string])[] = [
  [
    /^iptables$/,
    'chain destination_port destination_ports jump policy flush state',
    'table=filter state=present action=append ip_version=ipv4 syn=ignore',
  ],
  [/^(?:systemd|systemd_service|service|sysvinit)$/, 'name state', 'scope=system arguments='],
  [/^(?:copy|template)$/, 'dest', 'force=True'],
  [
    /^file$/,
    'path dest state',
    'follow=True modification_time_format=%Y%m%d%H%M.%S access_time_format=%Y%m%d%H%M.%S',
  ],
  [/^lineinfile$/, 'path dest state line', 'state=present encoding=utf-8'],
  [
    /^blockinfile$/,
    'path dest state block',
    'state=present marker=# {mark} ANSIBLE MANAGED BLOCK marker_begin=BEGIN marker_end=END encoding=utf-8',
  ],
  [/^replace$/, 'path dest', 'encoding=utf-8'],
  [
    /^(?:command|shell)$/,
    '_raw_params cmd argv',
    'warn=True stdin_add_newline=True strip_empty_ends=True expand_argument_vars=True',
  ],
  [
    /^apt$/,
    'name package deb state',
    'state=present cache_valid_time=0 dpkg_options=force-confdef,force-confold lock_timeout=60 update_cache_retries=5 update_cache_retry_max_delay=12 auto_install_module_deps=True',
  ],
  [
    /^(?:yum|dnf)$/,
    'name state',
    'installroot=/ install_repoquery=True install_weak_deps=True validate_certs=True sslverify=True lock_timeout=30 use_backend=auto',
  ],
  [/^sysctl$/, '', 'state=present reload=True sysctl_file=/etc/sysctl.conf'],
];

const NEXT_ARGUMENT = / (?=[a-z_]\w{0,60}=)/;
/** Where a long line was cut off among the empty values, which come last. */
const CUT_END = /(?<==(?:None|False|\[\])) \w{0,60}(?:=(?:N|Non?|F|Fa|Fals?|\[)?)?…?$/;
const EMPTY = /^\w+=(?:None|\[\]|\{\}|NOT_LOGGING_(?:PARAMETER|PASSWORD))$/;
/** Without a value, these leave things as they are. So `False` was asked for. */
const SWITCH = /^(?:enabled?|masked|value|validate_certs|install_recommends)$/;
/** How a file got to the host. */
const TRANSFER = /^(?:checksum|_original_basename)=|^src=\S*\/ansible-tmp-/;
/** A value that may have `name=value` within it, and the arguments that may follow one. */
const FREE_TEXT = /^(?:_raw_params|cmd|line|block|regexp|replace|job)=/;
const AFTER_FREE_TEXT =
  /^(?:_uses_shell|_raw_params|warn|stdin\w*|strip_empty_ends|expand_argument_vars|chdir|creates|removes|executable|path|dest|name|state|line|block|regexp|replace|marker\w*|insert(?:after|before)|backrefs|create|backup|firstmatch|follow|unsafe_writes|encoding|mode|owner|group|validate|(?:ap|pre)pend_newline)=|=None$/;

const nameOf = (argument: string): string => argument.split('=', 1)[0] ?? '';

function splitArguments(text: string): string[] {
  const found: string[] = [];
  for (const piece of text.split(NEXT_ARGUMENT)) {
    const isInValue = FREE_TEXT.test(found.at(-1) ?? '') && !AFTER_FREE_TEXT.test(piece);
    found.push(isInValue ? `${found.pop()} ${piece}` : piece);
  }
  return found;
}

/** Writes a task as its module and its arguments, without defaults: `systemd name=kafka state=restarted`. */
export function ansibleTask(module: string, logged: string): string {
  const [, deciding = '', defaultsText = ''] = MODULES.find(([modules]) => modules.test(module)) ?? [];
  const defaults = defaultsText.split(NEXT_ARGUMENT);
  const isDefault = (argument: string): boolean => {
    const name = nameOf(argument);
    if (argument === `${name}=False`) return !SWITCH.test(name) && !defaults.includes(`${name}=True`);
    return EMPTY.test(argument) || defaults.includes(argument);
  };
  const given = splitArguments(logged.trim().replace(CUT_END, '')).filter(
    (found) => !isDefault(found) && !TRANSFER.test(found),
  );
  const first = deciding.split(' ').flatMap((name) => given.find((found) => nameOf(found) === name) ?? []);
  // The shell module runs as the command module.
  const isShell = module === 'command' && given.includes('_uses_shell=True');
  const shown = [...first, ...given.filter((found) => !first.includes(found))]
    .filter((found) => !isShell || found !== '_uses_shell=True')
    .map((found) => found.replace(/^_raw_params=/, ''));
  return [isShell ? 'shell' : module, ...shown].join(' ').trim();
}
