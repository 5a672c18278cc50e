import { t } from '#translate';
import { fitToWidth, wrapText } from '../output/wrap.ts';
import { padToWidth } from '../protocol/textWidth.ts';

/** The arguments and the description of each command. `docs/reference/options.md` repeats them. */
export const COMMANDS = {
  incidents: ['PATH…', 'list outages with their cause, impact and evidence; - reads standard input'],
  unusual: [
    'PATH…',
    'list the new messages, changed rates and outlying numbers before and during the trouble',
  ],
  report: ['PATH… --output FILE', 'write an incident report to share; - reads standard input'],
  share: ['PATH… --output FILE.zip', 'write an anonymised copy of the logs that gives the same findings'],
  correlate: [
    'PATH… --at TIME|FILE:LINE',
    'show the cause and key lines from all logs around a time or a line',
  ],
  session: [
    'ID [PATH…]',
    'decode a session id (myid, timestamp, counter), then show its history from the logs',
  ],
  sessions: ['PATH…', 'list the busiest clients, and each session with its client'],
  nodes: [
    'PATH…',
    "list the leaders over time, and each server's addresses, load, versions, settings and roles",
  ],
  znodes: [
    'PATH…',
    'count the znodes in copies of version-2, list the largest subtrees, and compare the copies',
  ],
  clocks: ['PATH…', "show each log's time zone and each server's clock skew, with evidence"],
  merge: ['PATH…', 'merge, filter and search all logs in time order'],
  records: ['FILE…', 'print each log record as one line of JSON; - reads standard input'],
  detect: ['FILE…', "show a file's format, layout, time zone and versions, or why it is not recognised"],
  collect: ['HOST… --output DIR', 'fetch logs with your ssh, or with kubectl'],
  mcp: ['[PATH…]', 'run a Model Context Protocol server for AI assistants on stdio'],
  lsp: ['', 'run a Language Server Protocol server for editors on stdio'],
} as const;

export type Command = keyof typeof COMMANDS;

const ALL_COMMANDS = (Object.keys(COMMANDS) as Command[]).filter(
  (command) => command !== 'lsp' && command !== 'collect',
);
const TEXT_COMMANDS = ALL_COMMANDS.filter(
  (command) => !['report', 'share', 'records', 'mcp'].includes(command),
);
const CLOCK_CORRECTING_COMMANDS = ALL_COMMANDS.filter(
  (command) => !['records', 'detect', 'znodes'].includes(command),
);
const AT_COMMANDS: readonly Command[] = ['incidents', 'unusual', 'correlate'];
const TIME_RANGE_COMMANDS: readonly Command[] = [
  'incidents',
  'unusual',
  'report',
  'share',
  'sessions',
  'merge',
];

/** Each option with its commands and its description. `docs/reference/options.md` repeats them. */
export const OPTIONS: readonly (readonly [
  form: string,
  commands: readonly Command[],
  description: string,
])[] = [
  [
    '--at TIME',
    AT_COMMANDS,
    '10:32, 2023-10-24, a timestamp from a log, or FROM/TO; the date and time zone default to those of the logs',
  ],
  [
    '--at FILE:LINE',
    AT_COMMANDS,
    'a log line, numbered from 1; FILE is relative to the current folder or to a PATH',
  ],
  [
    '--window 10s',
    ['correlate'],
    'time to search before and after (default: 5 s, extended back over any timeout that the line reports)',
  ],
  ['--all', ['correlate'], 'also show the changes on all hosts, and the nearby lines of every log'],
  [
    '--all',
    ['incidents'],
    'print every incident in full, with the time and meaning of each line, and all table rows',
  ],
  [
    '--exit-code',
    ['incidents'],
    'exit with 3 if there is a finding, or else with 4 if the answer is incomplete',
  ],
  ['--all', ['unusual'], 'list every row, not just the 30 that are rarest and nearest to the trouble'],
  ['--all', ['report'], 'include what is unusual in large logs too, which takes longer'],
  ['--all', ['znodes'], 'also list the children of the path, and more znodes that differ'],
  ['--format text|markdown|json', ['correlate'], 'output format (default: text)'],
  [
    '--format prompt',
    ['correlate'],
    'print a text for an AI assistant; without --at, about pasted lines or the worst finding',
  ],
  ['--incident N', ['correlate'], 'with --format prompt: ask about one incident or problem, by its number'],
  ['--incident N', ['incidents'], 'print one incident or problem in full, by its number in the list'],
  ['--incident N', ['unusual'], 'list what led up to one incident or problem, by its number'],
  [
    '--incident N',
    ['report'],
    'report on one incident or problem, by its number in the output of log-lens incidents',
  ],
  ['--output FILE', ['report'], 'the file to write; must end in .html, .md or .json'],
  ['--incident N', ['share'], 'share the evidence for one incident or problem, by its number'],
  ['--output FILE.zip', ['share'], 'the file to write; it must not exist'],
  ['--keep-names', ['share'], 'keep names and addresses, as for a colleague; secrets are still masked'],
  [
    '--from TIME',
    TIME_RANGE_COMMANDS,
    'start time, such as 2023-10-24T10:32:00+08:00, 10:32, yesterday, or 24h before now',
  ],
  ['--to TIME', TIME_RANGE_COMMANDS, 'end time; a minute or a day is included in full'],
  ['--hide-routine', ['merge'], 'hide probes, orderly sessions, short GCs and other routine'],
  ['--level warn', ['merge'], 'keep this level and above'],
  ['--server 8', ['merge'], 'keep the logs of this server or host; can be repeated'],
  ['--grep PATTERN', ['merge'], 'keep records that match this regular expression; can be repeated'],
  [
    '-C, --context N',
    ['merge'],
    'with --grep: also print N records before and after each match, from all logs',
  ],
  ['-B, --before-context N', ['merge'], 'the same, only before'],
  ['-A, --after-context N', ['merge'], 'the same, only after'],
  ['--hide PATTERN', ['merge'], 'hide records that match this regular expression; can be repeated'],
  ['--path ZNODE', ['znodes'], 'count and compare only this subtree'],
  ['--list', ['znodes'], 'print every znode of one copy, with its data size and its session'],
  ['--output DIR', ['collect'], 'the folder to write; nothing in it is overwritten'],
  ['--since 2d', ['collect'], 'how far back to collect, in d, h or m, or a date (default: 2d)'],
  ['--sudo', ['collect'], 'read as root on each [USER@]HOST; sudo must need no password'],
  ['--add PATH', ['collect'], "also take this file, or this folder's recent files; can be repeated"],
  ['--data', ['collect'], 'also take version-2, and captures that may hold znodes and passwords'],
  ['--namespace NS…', ['collect'], 'collect the pods and events of these namespaces instead of hosts'],
  ['--context NAME', ['collect'], "kubectl's context (default: the current one)"],
  ['--selector LABELS', ['collect'], 'take only the pods with these labels'],
  ['--script', ['collect'], 'print the script that runs on each host, and exit'],
  ['--schema', ['records'], 'print the JSON Schema of the records and exit'],
  ['--zone IANA|+08:00', ALL_COMMANDS, 'time zone of logs whose timestamps have no UTC offset'],
  ['--zone PATH=ZONE', ALL_COMMANDS, 'time zone of some files, such as syslog=UTC; repeatable'],
  [
    '--offset NODE=+120ms',
    ALL_COMMANDS.filter((command) => command !== 'znodes'),
    "correct a server's clock that is ahead (+) or behind (-); can be repeated",
  ],
  [
    '--assign PATH=SERVER',
    ALL_COMMANDS,
    'assign a file or folder to a server, by myid or name; can be repeated',
  ],
  [
    '--no-clock-correction',
    CLOCK_CORRECTING_COMMANDS,
    'report measured clock offsets and steps, but do not correct them',
  ],
  [
    '--no-masking',
    ['incidents', 'unusual', 'report', 'correlate', 'session', 'znodes', 'mcp'],
    'do not mask passwords and other secrets',
  ],
  ['--no-cache', ALL_COMMANDS, 'do not read or write the cache of logs and answers'],
  ['--timings', ALL_COMMANDS, 'print the time and the bytes read of each pass and rule to standard error'],
  [
    '--language zh-cn',
    [...ALL_COMMANDS, 'collect'],
    'print output, reports and this help in Simplified Chinese',
  ],
  ['--json', TEXT_COMMANDS, 'print JSON instead of text'],
];

/** Returns the help for one command, for the shared `options`, or else the list of all commands. */
export function help(topic = '', width = 80): string {
  if (topic === 'options')
    return fitToWidth(
      `${t('Options of most commands:')}${optionColumns(OPTIONS.filter(isShared), width)}`,
      width,
    );
  return fitToWidth(isCommand(topic) ? commandHelp(topic, width) : overview(width), width);
}

export const isCommand = (name: string): name is Command => Object.hasOwn(COMMANDS, name);

function commandHelp(command: Command, width: number): string {
  const [usage, description] = COMMANDS[command];
  const options = OPTIONS.filter(([, commands]) => commands.includes(command));
  const shared = new Set(options.filter(isShared).map(([syntax]) => syntax.replace(/ .*/, '')));
  const own = options.filter((option) => !isShared(option));
  const sharedText =
    shared.size > 0 ? `\n${t('Also {0}. See log-lens --help options.', [...shared].join(', '))}\n` : '';
  return `${`log-lens ${command} ${usage}`.trimEnd()}\n  ${t(description)}\n${optionColumns(own, width)}${sharedText}`;
}

/** Whether an option is about how any logs are read or printed. `--help options` describes those. */
const isShared = ([syntax]: (typeof OPTIONS)[number]): boolean =>
  /^--(?:zone|offset|assign|no-|timings|language)/.test(syntax);

const optionColumns = (options: typeof OPTIONS, width: number): string =>
  twoColumns(
    options.map(([syntax, , description]) => [syntax, description]),
    width,
  );

/** The commands that the overview describes. It only names the others. */
const MAIN_COMMANDS: readonly Command[] = [
  'incidents',
  'correlate',
  'session',
  'unusual',
  'merge',
  'report',
  'share',
  'collect',
];

function overview(width: number): string {
  const commands = MAIN_COMMANDS.map((name) => [`${name} ${COMMANDS[name][0]}`, COMMANDS[name][1]] as const);
  const others = (Object.keys(COMMANDS) as Command[]).filter((name) => !MAIN_COMMANDS.includes(name));
  const notes = [
    t('More commands: {0}', others.join(', ')),
    t('Run log-lens COMMAND --help for the options of a command.'),
    t(
      'PATH and FILE can be a log, a folder or an archive. Use !/ for a file inside an archive: {0}',
      'node8.tar.gz!/var/log/zookeeper.log',
    ),
    t(
      'Notes named on the command line, in Markdown or plain text, are read for the log lines that they quote.',
    ),
    t('Exit codes: 0 success, 1 nothing found, 2 usage error or unreadable input.'),
  ];
  return `${t('Usage:')} log-lens COMMAND\n${twoColumns(commands, width)}\n${notes.join('\n')}\n`;
}

/** Where descriptions begin. A longer syntax has a line of its own. */
const DESCRIPTION_COLUMN = 25;

/** Formats two columns after an empty line. Returns '' if there are no rows. */
function twoColumns(pairs: readonly (readonly [string, string])[], width: number): string {
  const indent = ' '.repeat(DESCRIPTION_COLUMN);
  const lines = pairs.flatMap(([syntax, description]) => {
    const left = padToWidth(`  ${syntax}  `, DESCRIPTION_COLUMN);
    return left.length > DESCRIPTION_COLUMN
      ? [left.trimEnd(), ...wrapText(indent, t(description), indent, width)]
      : wrapText(left, t(description), indent, width);
  });
  return lines.length === 0 ? '' : `\n${lines.join('\n')}\n`;
}
