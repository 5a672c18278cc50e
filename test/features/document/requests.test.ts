// What an editor shows in and around an open log: lenses, the ruler, the outline and the status bar.
import { type CodeAction, type CodeLens, type DocumentSymbol, SymbolKind } from 'vscode-languageserver-types';
import { codeActions } from '../../../server/src/features/document/codeActions.ts';
import { codeLens } from '../../../server/src/features/document/codeLens.ts';
import { cursor } from '../../../server/src/features/document/cursor.ts';
import { documentSymbols } from '../../../server/src/features/document/documentSymbols.ts';
import { troubleLines } from '../../../server/src/features/document/troubleLines.ts';
import { detect } from '../../../server/src/formats/detect.ts';
import type { Dialect } from '../../../server/src/log/format.ts';
import type { Settings } from '../../../server/src/workspace/settings.ts';
import { gcLogUntil } from '../../support/clientLogs.ts';
import { ensemble, type Files, follows, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { dropsFollower, losesLeader, zooCfg } from '../../support/faults.ts';
import { lineSource } from '../../support/hover.ts';
import { tcpmonLine, uptimeGcLog } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { headOf } from '../../support/section.ts';
import { table } from '../../support/table.ts';
import { createWorkspace } from '../../support/workspace.ts';

const dialectOf = (text: string): Dialect => detect(headOf(text))!.dialect;
const repeated = (count: number, line: string): string => serverLog(1, line).repeat(count);
const commandText = ({ command }: CodeLens | CodeAction): string =>
  `${command?.title}: ${command?.command} ${JSON.stringify(command?.arguments)}`;

async function lensesOf(text: string): Promise<string> {
  const lenses = await codeLens('a.log', lineSource(text), dialectOf(text));
  if (lenses.length > 9) return `${lenses.length} lenses`;
  return lenses
    .map((lens) => `${lens.range.start.line}-${lens.range.end.line} ${commandText(lens)}`)
    .join('\n');
}

table('a lens to correlate', lensesOf, [
  [
    'is above each warning and error',
    serverLog(1, runs('10:00:00'), losesLeader('10:00:01'), '10:00:02 ERROR Plugin: failed'),
    `
1-1 Correlate Around This Line: logLens.correlateAroundThisLine [{"uri":"a.log","line":1}]
4-4 Correlate Around This Line: logLens.correlateAroundThisLine [{"uri":"a.log","line":4}]`,
  ],
  ['is above only so many', repeated(2_001, '10:00:00 WARN Plugin: odd'), '2000 lenses'],
]);

const actionsAt = (line: number): string =>
  codeActions('a.log', { start: { line, character: 3 }, end: { line: line + 1, character: 0 } })
    .map((action) => `${action.title} | ${commandText(action)}`)
    .join();

table('the code action', actionsAt, [
  [
    'correlates around the first selected line',
    4,
    'Correlate Around This Line | Correlate Around This Line: logLens.correlateAroundThisLine [{"uri":"a.log","line":4}]',
  ],
]);

async function rulerOf(text: string): Promise<string> {
  const { errors, warnings } = await troubleLines(lineSource(text), dialectOf(text));
  return `errors ${errors.join()}; warnings ${warnings.join()}`;
}

const FAILS = '10:00:00 ERROR Plugin: failed';

table('the overview ruler marks', rulerOf, [
  [
    'errors, and the warnings that are not routine',
    serverLog(1, starts('10:00:00'), '10:00:01 WARN Plugin: odd', losesLeader('10:00:02'), FAILS),
    'errors 7; warnings 4',
  ],
  [
    'one of the errors that share a pixel',
    repeated(4, FAILS) + repeated(1_995, runs('10:00:01')),
    'errors 0,2; warnings ',
  ],
]);

const KINDS = new Map<number, string>(Object.entries(SymbolKind).map(([name, kind]) => [kind, name]));

const outlineLines = (symbols: readonly DocumentSymbol[], indent = ''): string[] =>
  symbols.flatMap(({ name, detail = 'no detail', kind, range, selectionRange, children = [] }) => [
    `${indent}${range.start.line}-${range.end.line} at ${selectionRange.start.line}-${selectionRange.end.line} ${KINDS.get(kind)} ${name} | ${detail.slice(0, 50)}`.trimEnd(),
    ...outlineLines(children, `${indent}  `),
  ]);

async function outlineOf(text: string): Promise<string> {
  const snapshot = await createWorkspace(
    new LogFolder({ 'zk-1/zookeeper.log': text, 'zk-1/zoo.cfg': zooCfg() }),
  ).snapshot();
  const { addresses } = await snapshot.ensemble();
  const lines = outlineLines(await documentSymbols(lineSource(text), dialectOf(text), undefined, addresses));
  return (lines.length > 20 ? [`${lines.length} entries, the last:`, lines.at(-1)] : lines).join('\n');
}

const probes = (minute: string): string[] =>
  Array.from({ length: 40 }, (_, index) => runs(`${minute}:${10 + index}`));

table('the outline', outlineOf, [
  [
    'has an icon, a time and a range for each entry',
    serverLog(1, starts('10:00:00'), follows('10:00:02'), losesLeader('10:01:00'), starts('10:02:00')),
    `
0-7 at 0-0 Module Server process started | 10:00:00 · A new server process started. If no cle
  2-2 at 2-2 Namespace Election started | 10:00:00 · This server has no leader and is starti
  3-6 at 3-3 Namespace Became follower | 10:00:02 · The election made this server a followe
    4-4 at 4-4 Key Learner serving clients | 10:00:02 · This learner is up to date and now serv
    5-6 at 5-5 Event Leader lost · SocketTimeoutException: Read timed out | 10:01:00 · This server lost its leader and stopped
  7-7 at 7-7 Namespace Election started | 10:01:00 · This server has no leader and is starti
8-11 at 8-8 Module Server process started | 10:02:00 · A new server process started. If no cle
  10-11 at 10-10 Namespace Election started | 10:02:00 · This server has no leader and is starti`,
  ],
  [
    'names a known server, and keeps its address',
    serverLog(1, dropsFollower('10:01:00', 2), dropsFollower('10:01:01', 7)),
    `
0-0 at 0-0 Event GOODBYE to server 2 | 10:01:00 · 10.0.0.2:4000 · The leader closed its c
1-2 at 1-1 Event GOODBYE to 10.0.0.7:4000 | 10:01:01 · The leader closed its connection to thi`,
  ],
  [
    'shows where the clock was set back',
    serverLog(1, ...probes('10:03'), ...probes('10:01'), dropsFollower('10:02:00', 7)),
    `
40-40 at 40-40 Event Timestamps jump back by 2 min 39 s | 10:01:10 · The clock was changed, or daylight savi
80-81 at 80-80 Event GOODBYE to 10.0.0.7:4000 | 10:02:00 · The leader closed its connection to thi`,
  ],
  [
    'has the times of a GC log as it writes them',
    gcLogUntil('10:02:00', '+0530'),
    '0-0 at 0-0 Event Full GC (Allocation Failure) 20.000 s | 10:02:00',
  ],
  [
    'has no time for an uptime',
    uptimeGcLog.replace('Young', 'Full'),
    `
0-0 at 0-0 Key JVM started: Serial | no detail
1-2 at 1-1 Event Full GC (Allocation Failure) 12.3 ms | no detail`,
  ],
  [
    'says that a Unix time is in UTC',
    tcpmonLine(1_772_445_600) + tcpmonLine(1_772_445_601).replace('Total=1', 'Total=2'),
    '1-2 at 1-1 Event RetransTotal +1 · 10.255.0.143:2888 → …:41168 | 10:00:01 UTC',
  ],
  [
    'ends at its limit',
    serverLog(1, '10:00:00 INFO QuorumPeer: LOOKING', '10:00:00 INFO QuorumPeer: LEADING').repeat(2_800),
    `
5000 entries, the last:
4999-4999 at 4999-4999 Namespace Became leader | 10:00:00 · This server was elected leader. It serv`,
  ],
]);

interface Place {
  readonly files: Files;
  readonly line: number;
  readonly anchorLine?: number;
  readonly settings?: Partial<Settings>;
}

/** Describes a 0-based line of the first file, without the full reason for its time zone. */
async function statusAt({ files, settings, ...params }: Place): Promise<string> {
  const [name, text] = Object.entries(files)[0]!;
  const folder = new LogFolder(files);
  const snapshot = await createWorkspace(folder, settings).snapshot();
  const known = await snapshot.ensemble();
  const { log, clock } = (await snapshot.datedLog(folder.uri(name)))!;
  const context = {
    source: lineSource(text),
    dialect: log.dialect,
    clock,
    member: known.memberOf(log.uri),
    addresses: known.addresses,
  };
  const { instant, zone, ...rest } = cursor(context, params);
  const zoneText =
    zone && `${zone.offset} (${zone.short})${zone.assumed ? '?' : ''}${zone.plusMinusMs ? ' ±' : ''}`;
  const parts = Object.entries(rest).map(
    ([key, value]) => `${key} ${JSON.stringify(value).replaceAll('"', '')}`,
  );
  return [instant && new Date(instant).toISOString(), zoneText, ...parts].filter(Boolean).join(' · ');
}

const servers: Files = {
  ...ensemble({ 1: [losesLeader('10:01:00'), dropsFollower('10:01:01', 2)] }),
  'zk-1/zoo.cfg': zooCfg(),
};

table('the status bar', statusAt, [
  [
    'has the server, its role and the time since the previous record',
    { files: servers, line: 4 },
    '2026-03-02T02:00:02.300Z · +08:00 (set by you) · member {name:zk-1,myid:1,address:10.0.0.1,role:following,epoch:1} · deltaMs 300',
  ],
  [
    'has no such time on the first line',
    { files: servers, line: 0 },
    '2026-03-02T02:00:00.000Z · +08:00 (set by you) · member {name:zk-1,myid:1,address:10.0.0.1,role:starting}',
  ],
  [
    'has the length of a selection',
    { files: servers, line: 3, anchorLine: 6 },
    '2026-03-02T02:00:02.000Z · +08:00 (set by you) · member {name:zk-1,myid:1,address:10.0.0.1,role:following,epoch:1} · deltaMs 1600 · spanMs 58000',
  ],
  [
    'names the other server in a line',
    { files: servers, line: 8 },
    '2026-03-02T02:01:01.000Z · +08:00 (set by you) · member {name:zk-1,myid:1,address:10.0.0.1,role:looking} · deltaMs 1000 · about [2]',
  ],
  [
    'says that the time zone is assumed',
    { files: servers, line: 0, settings: { zones: [] } },
    '2026-03-02T15:00:00.000Z · -05:00 (assumed)? · member {name:zk-1,myid:1,address:10.0.0.1,role:starting}',
  ],
  [
    'has a corrected clock',
    { files: servers, line: 0, settings: { offsets: [{ pattern: '**/zk-1/*', value: 2_000 }] } },
    '2026-03-02T01:59:58.000Z · +08:00 (set by you) · member {name:zk-1,myid:1,address:10.0.0.1,role:starting} · offsetMs 2000',
  ],
  [
    'has only the server above the first record',
    { files: { ...servers, 'zk-1/zookeeper.log': `Starting\n${servers['zk-1/zookeeper.log']}` }, line: 0 },
    'member {name:zk-1,myid:1,address:10.0.0.1}',
  ],
  ['has no time for an uptime', { files: { 'zk-1/gc.log': uptimeGcLog }, line: 1 }, 'member {name:zk-1}'],
]);
