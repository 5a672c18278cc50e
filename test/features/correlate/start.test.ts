// Where a correlation starts, which logs it searches, and what it says if it cannot answer.
import { gzipSync } from 'node:zlib';
import { correlate } from '../../../server/src/features/correlate/correlate.ts';
import { withLineOnDisk } from '../../../server/src/features/correlate/lineOnDisk.ts';
import type { LineSource } from '../../../server/src/log/lineSource.ts';
import type { CorrelateParams } from '../../../server/src/protocol/correlation.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { ensemble, runs, serverLog } from '../../support/diagnosis.ts';
import { twoEnsembles } from '../../support/faults.ts';
import { lineSource } from '../../support/hover.ts';
import { uptimeGcLog } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { table } from '../../support/table.ts';
import { createWorkspace } from '../../support/workspace.ts';

const messageOf = (error: Error): string => `${error.name}: ${error.message}`;

const FILES = {
  ...ensemble(),
  'zk-1/gc.log': uptimeGcLog,
  'notes.md': 'Nothing yet.\n',
  'read me.txt': 'Nothing yet.\n',
  'empty.log.gz': gzipSync('Nothing').subarray(0, 12),
};

/** Sends parameters as any program may. A `uri` is a path in the folder. */
async function answerTo(params: Readonly<Record<string, unknown>>): Promise<string> {
  const folder = new LogFolder(FILES);
  const { uri } = params;
  const sent = { ...params, ...(typeof uri === 'string' && { uri: folder.uri(uri) }) };
  const snapshot = await createWorkspace(folder).snapshot(typeof uri === 'string' ? folder.uri(uri) : '');
  return correlate(snapshot, sent as CorrelateParams).then(({ pivot }) => pivot.text, messageOf);
}

const LOG = 'zk-1/zookeeper.log';
const NO_START = 'CannotAnswer: Specify either {uri, line} with a 0-based line, or {time} with a time zone.';
const NO_NUMBER = 'CannotAnswer: windowMs and maxPerLog must be numbers greater than 0.';

table('Correlate refuses', answerTo, [
  ['no start', {}, NO_START],
  ['a line without a file', { line: 0 }, NO_START],
  ['a negative line', { uri: LOG, line: -1 }, NO_START],
  ['a fraction of a line', { uri: LOG, line: 0.5 }, NO_START],
  ['a number as the time', { time: 5 }, NO_START],
  ['an empty window', { uri: LOG, line: 0, windowMs: 0 }, NO_NUMBER],
  ['an endless window', { uri: LOG, line: 0, windowMs: Infinity }, NO_NUMBER],
  ['a text as the limit', { uri: LOG, line: 0, maxPerLog: '3' }, NO_NUMBER],
  [
    'a line after the end',
    { uri: LOG, line: 7 },
    'CannotAnswer: Line 8 is past the end of the log, which has 6 lines.',
  ],
  [
    'but not the empty line that an editor shows at the end',
    { uri: LOG, line: 6, windowMs: 1 },
    'Processing ruok command from /10.0.0.9:40000',
  ],
  [
    'a line with only an uptime',
    { uri: 'zk-1/gc.log', line: 1 },
    'CannotAnswer: This line has only an uptime, no date (could not confirm that the server start in the nearby ZooKeeper server log (zookeeper.log) belongs to this JVM run). Correlate around a time instead.',
  ],
  [
    'notes without a time',
    { uri: 'notes.md', line: 0 },
    'CannotAnswer: Put the cursor on a log line, or on a line with a date and a time.',
  ],
  [
    'a file that is no log',
    { uri: 'read me.txt', line: 0 },
    'CannotAnswer: read me.txt: not in a supported log format (the file is not a JVM GC log, ZooKeeper server log, tcpmon export or tcpmon log).',
  ],
  ['a missing file', { uri: 'gone.log', line: 0 }, 'CannotAnswer: gone.log: cannot be read: no such file.'],
]);

async function scopeOf(question: Question): Promise<string> {
  const { answer, nameOf } = await correlateIn(question);
  const { name, reason, isComplete } = answer.scope;
  const names = (logs: readonly { uri: string }[] = []): string =>
    logs
      .map(({ uri }) => nameOf(uri).replace('/zookeeper.log', ''))
      .sort()
      .join(' ') || 'none';
  return `${name}${isComplete ? ', complete' : ''} (${reason}): ${names(answer.logs)}; unread: ${names(answer.unread)}`;
}

const odd = ensemble({ 1: ['10:02:00 WARN Plugin: <|>odd'] });
const BINARY = { 'zk-3/old.log.7z': Buffer.from("7z\xbc\xaf'\x1c\0\0", 'latin1') };

table('Correlate searches', scopeOf, [
  ['all logs', { files: odd }, 'workspace, complete (all logs in the workspace): zk-2 zk-3; unread: none'],
  [
    'all logs, and names what it could not read',
    { files: { ...odd, ...BINARY } },
    'workspace, complete (all logs in the workspace): zk-2 zk-3 zk-3/old.log.7z; unread: zk-3/old.log.7z',
  ],
  [
    'the open logs, if the settings say so',
    { files: { ...odd, ...BINARY }, open: ['zk-2/zookeeper.log'], settings: { scope: 'open' } },
    'open (the logs in open tabs): zk-2; unread: none',
  ],
  [
    'all logs, if no other is open',
    { files: odd, open: [LOG], settings: { scope: 'open' } },
    'workspace (all logs in the workspace, because no other log is open): zk-2 zk-3; unread: none',
  ],
  [
    'only the open logs, if the request says so',
    { files: { ...odd, ...BINARY }, open: [LOG, 'zk-3/old.log.7z'], scope: 'open' },
    'open (the logs in open tabs): zk-3/old.log.7z; unread: zk-3/old.log.7z',
  ],
  [
    'the open logs around a time',
    { files: ensemble(), time: '10:02', open: [LOG], settings: { scope: 'open' } },
    'open (the logs in open tabs): zk-1; unread: none',
  ],
  [
    "only the line's ensemble",
    { files: twoEnsembles(odd, ensemble()) },
    'workspace (all logs in the workspace, ensemble prod only): prod/zk-2 prod/zk-3; unread: none',
  ],
]);

const FAILURE = '10:01:00 WARN Plugin: failed\njava.io.IOException: Broken';
const IN_EDITOR = serverLog(1, runs('10:00:00'), FAILURE);

/** Finds on disk a 1-based line of what the editor still shows. */
async function lineOnDisk([line, ...onDisk]: [number, ...string[]]): Promise<string> {
  const folder = new LogFolder({ [LOG]: serverLog(1, ...onDisk) });
  const snapshot = await createWorkspace(folder).snapshot();
  const params = { uri: folder.uri(LOG), line: line - 1 };
  return withLineOnDisk(snapshot, () => lineSource(IN_EDITOR), params).then(
    (moved) => `line ${moved.line + 1}`,
    messageOf,
  );
}

const EARLIER = [runs('09:00:00'), runs('09:30:00'), runs('09:40:00')];

table('a line whose file has changed on disk', lineOnDisk, [
  ['stays if the file only grew', [2, runs('10:00:00'), FAILURE, runs('10:02:00')], 'line 2'],
  ['stays if it is the empty last one', [4, runs('10:00:00'), FAILURE], 'line 4'],
  ['is found further up', [2, FAILURE, runs('10:02:00')], 'line 1'],
  ['is found further down', [1, ...EARLIER, runs('10:00:00')], 'line 4'],
  ['is found within its record', [3, ...EARLIER, FAILURE], 'line 5'],
  ['is not another line of that time', [2, ...EARLIER, '10:01:00 WARN Plugin: other', FAILURE], 'line 5'],
  [
    'is the first of two, if that is nearer',
    [2, FAILURE, runs('10:01:00'), runs('10:01:00'), FAILURE],
    'line 1',
  ],
  [
    'is refused if it is gone',
    [2, runs('10:00:00'), runs('10:02:00')],
    'CannotAnswer: zk-1/zookeeper.log has changed on disk, and line 2 is no longer the line shown in the editor. Reload the file and try again, or correlate around a time.',
  ],
]);

/** Asks about a line of a file whose log has been replaced on disk. `shown` is the text in the editor. */
async function lineIn([name, line, shown]: [string, number, string?]): Promise<string> {
  const folder = new LogFolder({ [LOG]: serverLog(1, ...EARLIER), 'notes.txt': 'Nothing yet.\n' });
  const snapshot = await createWorkspace(folder).snapshot();
  const params = { uri: name.includes(':') ? name : folder.uri(name), line };
  const open = (): LineSource | undefined => (shown === undefined ? undefined : lineSource(shown));
  return withLineOnDisk(snapshot, open, params).then((kept) => `line ${kept.line}`, messageOf);
}

table('a line is not looked for on disk', lineIn, [
  ['if its file is not open', [LOG, 1], 'line 1'],
  ['if the editor does not have it', [LOG, 9, IN_EDITOR], 'line 9'],
  ['if it is in no log', ['notes.txt', 1, IN_EDITOR], 'line 1'],
  ['if it was never saved', ['untitled:1', 1, IN_EDITOR], 'line 1'],
]);
