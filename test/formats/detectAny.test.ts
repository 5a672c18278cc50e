// Which files are logs, beyond those in a supported layout.
import { detectAny, headOf, isRotatedByLogger } from '../../server/src/formats/detect.ts';
import { gcLogUntil, hbaseLog } from '../support/clientLogs.ts';
import { runs, serverLog } from '../support/diagnosis.ts';
import { table } from '../support/table.ts';

type File = readonly [name: string, text: string];

const formatOf = ([name, text]: File, isWhole = true): string =>
  detectAny(headOf(name, Buffer.from(text), isWhole))?.format.id ?? 'none';

const SERVER = serverLog(1, runs('10:00:00'), runs('10:00:01'), runs('10:00:02'));
const APPLICATION = hbaseLog('10:00:00 Up', '10:00:01 Busy', '10:00:02 Down');
const ONE_RECORD = '2026-03-02 10:00:00 backup done\n';

table('a file with quoted lines', (text: string) => formatOf(['a.txt', text]), [
  ['is no log if it has other text', `We saw:\n\`\`\`\n${SERVER}\`\`\`\n`, 'none'],
  ['also with tildes, and indented', `We saw:\n  ~~~\n${SERVER}  ~~~\n`, 'none'],
  [
    "also in Jira's markup",
    `We saw:\n{code:java}\n${SERVER}{code}\n{noformat}\n${SERVER}{noformat}\n`,
    'none',
  ],
  ['also if it quotes another program', `We saw:\n\`\`\`\n${APPLICATION}\`\`\`\n`, 'none'],
  ['is a log if it is only the quotation', `\`\`\`\n${SERVER}\`\`\`\n \n`, 'zookeeper'],
  [
    'is a log if that goes on outside the quotation',
    `${SERVER}\`\`\`\nbanner\n\`\`\`\n${SERVER}`,
    'zookeeper',
  ],
  [
    "is another program's log if that goes on outside",
    `${APPLICATION}\`\`\`\n${SERVER}\`\`\`\n${APPLICATION}`,
    'other',
  ],
  ['has no quotation in the middle of a line', `We saw \`\`\`\n${SERVER}`, 'zookeeper'],
]);

const LOG_NAMES = [
  'app.log',
  'app.log.1',
  'access_log',
  'app-log',
  'job.out',
  'job.err.2',
  'syslog',
  'messages.1',
  'cron-20260302',
  'secure',
  'maillog',
];
const OTHER_NAMES = [
  '',
  'notes.txt',
  'app.logic',
  'catalog',
  'job.output',
  'messages.txt',
  'cronies',
  'insecure',
];
const logsAmong = (names: readonly string[]): string =>
  names.filter((name) => formatOf([name, ONE_RECORD]) !== 'none').join(' ');

table('a file with one dated line is a log', logsAmong, [
  ['if it is named like one', LOG_NAMES, LOG_NAMES.join(' ')],
  ['under no other name', OTHER_NAMES, ''],
]);

const OUTPUT = 'copying the next of many files\n';

table('a file with few dated lines', formatOf, [
  ['is a log with one record and its indented rest', ['app.log', `${ONE_RECORD}  copied 3 files\n`], 'other'],
  ['is no log with one date above other text', ['app.log', ONE_RECORD + OUTPUT.repeat(40)], 'none'],
  [
    "is a log with one line of the host's kernel",
    ['messages', 'Mar  2 10:00:00 zk-1 kernel: Out of memory: Killed process 811 (java)\n'],
    'other',
  ],
]);

const MESSAGE = 'Cannot open channel to 2 at election address /10.0.0.2:3888\n';

table('a file that is named like a configuration', formatOf, [
  ['is no log for a known message', ['zoo.cfg', MESSAGE], 'none'],
  ['under another name, it is one', ['zoo.cfg.txt', MESSAGE], 'other'],
  ['is a log if it has times', ['log4j.properties', APPLICATION], 'other'],
  [
    'is a log if it has an exception',
    ['zoo.cfg', `${MESSAGE}java.net.SocketTimeoutException: Read timed out\n`],
    'other',
  ],
]);

table("another program's log", (text: string) => formatOf(['app.log', text]), [
  ['is read by its dates', APPLICATION.repeat(40), 'other'],
  ['has the GC lines between its own read', `${gcLogUntil('10:00:00').repeat(40)}${APPLICATION}`, 'gc'],
]);

table('the start of a large file', (file: File) => formatOf(file, false), [
  ["is a server's rotated log", ['zookeeper.log.3', SERVER.repeat(20)], 'zookeeper'],
  ['is not, although it is named like one', ['zookeeper.log.3', APPLICATION.repeat(20)], 'other'],
  [
    'is recognised by a line that does not end',
    ['zookeeper.log', serverLog(1, runs('10:00:00')).trimEnd()],
    'zookeeper',
  ],
]);

const ROTATED = ['a.log.1', 'a.out.12', 'a.log-20260302', 'a.log.2026-03-02_10'];

table('a logger has rotated', (names: readonly string[]) => names.filter(isRotatedByLogger).join(' '), [
  ['a file with a number or a date', ROTATED, ROTATED.join(' ')],
  ['no other file', ['a.log', 'a.log.old', 'a.log.1.txt', 'a.txt.1', 'a.log1'], ''],
]);

table(
  'the lines to examine',
  ([text, isWhole]: [string, boolean]) => headOf('a.log', Buffer.from(text), isWhole).lines.join('|'),
  [
    ['have no byte order mark and no line ends', ['\ufeffa\r\nb\nc', true], 'a|b|c'],
    ['lack the one that was cut', ['a\nb\nc', false], 'a|b'],
  ],
);
