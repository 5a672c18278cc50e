// What the quick pick of "Correlate Around This Line" shows.
import { placeholder, type PickState, shownRows, titleOf } from '../../client/src/views/pickContent.ts';
import { FOLDS, initialRow, logsToVisit } from '../../client/src/views/pickLines.ts';
import { latePartOf, type PickRow } from '../../client/src/views/pickRows.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { hbaseLog } from '../support/clientLogs.ts';
import { correlateIn, type Question } from '../support/correlateIn.ts';
import { ensemble, type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { followerPauses, leaderFails, withCursor } from '../support/faults.ts';
import { pausedClient, sudo, syslog } from '../support/hostLogs.ts';
import { table } from '../support/table.ts';

interface Pick extends Question, Partial<Omit<PickState, 'unfolded' | 'late'>> {
  readonly unfolded?: readonly string[];
  /** What the answer lacked when the pick opened, and whether it has come since. */
  readonly lacked?: 'finding' | 'unusual';
  readonly isWaiting?: true;
}

function firstAnswer(answer: Correlation, lacked: Pick['lacked']): Correlation {
  const { before: _before, ...withoutUnusual } = answer;
  const { pivot, window, scope, logs, pending } = answer;
  if (lacked === 'finding') return { pivot, window, scope, logs, pending };
  return lacked ? withoutUnusual : answer;
}

/** Lists the rows, with `>` before the selected one. The words of a verdict are left to its own tests. */
async function rowsIn({ typed = '', unfolded = [], lacked, isWaiting, ...question }: Pick): Promise<string> {
  const { answer, nameOf, placeOf } = await correlateIn(question);
  const first = firstAnswer(answer, lacked);
  const shown = isWaiting ? first : answer;
  const keys = unfolded.map((key) => answer.logs.find(({ uri }) => nameOf(uri) === key)?.uri ?? key);
  const state = {
    typed,
    unfolded: new Set(keys),
    late: latePartOf(first),
    incidents: undefined,
    pathOf: nameOf,
  };
  const rows = shownRows(shown, state);
  const selected = typed === '' ? initialRow(rows, shown) : undefined;
  const textOf = (row: PickRow): string => {
    const { label, description, detail, role = '', uri, location, command, actions = [] } = row;
    if (row.isSeparator) return `— ${label}`;
    const words = /^(?:cause|state|action|impact|loss)$/.test(role) ? [role] : [label, description, detail];
    const target = command ?? (location && placeOf({ uri, line: location.line }));
    return [
      row === selected && '>',
      words.filter(Boolean).join(' | '),
      target && `→ ${target}`,
      ...actions.map((action) => `[${action}]`),
    ]
      .filter(Boolean)
      .join(' ');
  };
  return rows.map(textOf).join('\n');
}

const atTimeout = withCursor(followerPauses, 'zk-3/zookeeper.log', 'Unexpected');
const odd = (lines: { 2?: string[]; 3?: string[] } = {}): Files =>
  ensemble({ ...lines, 1: ['10:02:00 WARN Plugin: <|>odd'] });
const endsEarly = (myid: number): Files => ({
  [`zk-${myid}/zookeeper.log`]: serverLog(myid, starts('10:00:00'), follows('10:00:02')),
});
const apps: Files = Object.fromEntries(
  ['a', 'b', 'c', 'd'].map((name) => [`${name}/app.log`, hbaseLog('10:00:00 Up', '10:09:00 Down')]),
);
const changed = { ...odd(), ...syslog('zk-1', [sudo('10:01:30.000', 'sysctl -w vm.swappiness=1')]) };

table('the pick', rowsIn, [
  [
    'begins with the verdict, and selects the other end',
    { files: atTimeout },
    `
cause → zk-1/gc.log:1
state → zk-3/zookeeper.log:4
— other end
> $(server)  server 1  zk-1 | +10.1 s  Exception when following the leader · EOFException · zookeeper.log:6 → zk-1/zookeeper.log:6 [open slice]
— in time order
$(dashboard)  −10.0 s  server 1 | Full GC (Allocation Failure) 20.000 s, 900 MB → 800 MB of 1000 MB · gc.log:1 → zk-1/gc.log:1 [open slice]
— at this moment
$(server)  server 2  zk-2 | nothing logged from 1 min 48 s before to 3 min 10 s after · zookeeper.log → zk-2/zookeeper.log:5 [open slice]`,
  ],
  [
    'leads to the explanation from the line of the cause',
    { files: withCursor(leaderFails, 'zk-3/zookeeper.log', 'Severe') },
    `
state → zk-3/zookeeper.log:8
cause → logLens.showSummary
— in time order
> $(warning)  +500 ms  server 1 | Exception when following the leader · EOFException · zookeeper.log:6 → zk-1/zookeeper.log:6 [open slice]
$(pulse)  +10.0 s  server 2 | Server 2 became the leader · LEADING · zookeeper.log:9 → zk-2/zookeeper.log:9 [open slice]
— at this moment
$(server)  server 2  zk-2 | +510 ms  Exception when following the leader · EOFException · zookeeper.log:6 → zk-2/zookeeper.log:6 [open slice]`,
  ],
  [
    "names a client's lines after it",
    { files: withCursor(pausedClient, 'shop1/orders/orders.log', 'Unable') },
    `
state → zk-3/zookeeper.log:4
cause → shop1/orders/gc.log:1
— other end
> $(server)  server 3  zk-3 | −14.9 s  Expiring session 0x100007a1b2c0001 (orders on shop1), timeout of 6000ms exceeded · zookeeper.log:7 → zk-3/zookeeper.log:7 [open slice]
— in time order
$(dashboard)  −20.9 s  orders on shop1 | Full GC (Allocation Failure) · gc.log:1 → shop1/orders/gc.log:1 [open slice]
$(pulse)  −890 ms  orders on shop1 | Client session timed out, have not heard from server in 20500ms for session id 0x100007a1b2c0001 (orders on shop1) · orders.log:5 → shop1/orders/orders.log:5 [open slice]
— at this moment
$(server)  server 1, server 2 | nothing logged`,
  ],
  [
    'gives times of day for a minute',
    { files: leaderFails, time: '10:02' },
    `
state → zk-3/zookeeper.log:8
> cause → zk-3/zookeeper.log:6
— in time order
$(error)  10:02:00  server 3 | IOException: No space left on device · Severe unrecoverable error, from thread : SyncThread:3 · zookeeper.log:6 → zk-3/zookeeper.log:6 [open slice]
$(warning)  10:02:00  server 1 | Exception when following the leader · EOFException · zookeeper.log:6 → zk-1/zookeeper.log:6 [open slice]
$(pulse)  10:02:10  server 2 | Server 2 became the leader · LEADING · zookeeper.log:9 → zk-2/zookeeper.log:9 [open slice]
$(pulse)  10:03:02  server 3 | Server 3 rejoined · FOLLOWING · zookeeper.log:11 → zk-3/zookeeper.log:11 [open slice]
— at this moment
$(server)  server 2  zk-2 | +510 ms  Exception when following the leader · EOFException · zookeeper.log:6 → zk-2/zookeeper.log:6 [open slice]
$(server)  server 1, server 3 | listed above`,
  ],
  [
    'offers the nearest finding, if nothing happened',
    { files: leaderFails, time: '10:04:00' },
    `
state → zk-2/zookeeper.log:9
$(book)  Nearest finding | −2 min · Disk full · server 3 → logLens.showSummary
— at this moment
> $(server)  server 1, server 2, server 3 | nothing logged`,
  ],
  [
    'has a row for each server that logged something',
    { files: odd({ 2: ['10:02:01 ERROR Plugin: failed $(x)'], 3: [runs('10:01:59')] }) },
    `
state → zk-3/zookeeper.log:4
— at this moment
> $(server)  server 2  zk-2 | +1.0 s  failed \\$(x) · zookeeper.log:6 → zk-2/zookeeper.log:6 [open slice]
$(server)  server 3  zk-3 | only routine · zookeeper.log → zk-3/zookeeper.log:6 [open slice]`,
  ],
  [
    'has one row for the servers whose logs have ended',
    { files: { ...odd(), ...endsEarly(2), ...endsEarly(3) } },
    `
state → zk-1/zookeeper.log:4
— at this moment
> $(server)  server 2, server 3 | ends 1 min 58 s earlier (10:00:02 UTC)`,
  ],
  [
    'folds many other logs',
    { files: { ...odd(), ...apps } },
    `
state → zk-3/zookeeper.log:4
— at this moment
> $(server)  server 2, server 3 | nothing logged
$(ellipsis)  4 other logs`,
  ],
  [
    'selects what was unusual, and folds the changes',
    { files: changed },
    `
state → zk-3/zookeeper.log:4
— in time order
> $(history)  −30.0 s  zk-1 | sudo ops: sysctl -w vm.swappiness=1 · syslog:3 → zk-1/syslog:3 [open slice]
$(ellipsis)  Changes on all hosts (2)
— at this moment
$(server)  server 2, server 3 | nothing logged
$(ellipsis)  1 other log`,
  ],
  [
    'offers the whole workspace, and names unread files',
    {
      files: { ...odd(), 'old.zip': 'PK\u0003\u0004 broken' },
      scope: 'open',
      open: ['zk-2/zookeeper.log', 'old.zip'],
    },
    `
state → zk-3/zookeeper.log:4
— at this moment
> $(server)  server 2  zk-2 | nothing logged from 1 min 58 s before to 3 min after · zookeeper.log → zk-2/zookeeper.log:5 [open slice]
$(search)  Search all logs in the workspace | including those that are not open
$(circle-slash)  Show Files | 1 file not read → logLens.showFiles`,
  ],
  [
    'offers to set a time zone that it assumed',
    { files: odd({ 2: ['10:02:01 WARN Plugin: late'] }), settings: { zones: [] } },
    `
state → zk-3/zookeeper.log:4
— at this moment
> $(server)  server 2  zk-2 | +1.0 s  late · zookeeper.log:6 · time zone America/New_York assumed → zk-2/zookeeper.log:6 [open slice]
$(server)  server 3  zk-3 | nothing logged from 1 min 58 s before to 3 min after · zookeeper.log · time zone America/New_York assumed → zk-3/zookeeper.log:5 [open slice]
$(clock)  Set the Clock… | No time zone found for 3 logs. Assuming America/New_York. → logLens.showFiles`,
  ],
]);

table('a fold of the pick opens', rowsIn, [
  [
    'to the quiet servers',
    { files: odd(), unfolded: [FOLDS.servers] },
    `
state → zk-3/zookeeper.log:4
— at this moment
> $(server)  server 2  zk-2 | nothing logged from 1 min 58 s before to 3 min after · zookeeper.log → zk-2/zookeeper.log:5 [open slice]
$(server)  server 3  zk-3 | nothing logged from 1 min 58 s before to 3 min after · zookeeper.log → zk-3/zookeeper.log:5 [open slice]`,
  ],
  [
    'to the other logs',
    { files: { ...odd(), ...apps }, unfolded: [FOLDS.logs] },
    `
state → zk-3/zookeeper.log:4
— at this moment
$(server)  server 2, server 3 | nothing logged
> $(file)  a app.log  app.log:1 | nothing logged from 2 min before to 7 min after → a/app.log:1 [open slice]
$(file)  b app.log  app.log:1 | nothing logged from 2 min before to 7 min after → b/app.log:1 [open slice]
$(file)  c app.log  app.log:1 | nothing logged from 2 min before to 7 min after → c/app.log:1 [open slice]
$(file)  d app.log  app.log:1 | nothing logged from 2 min before to 7 min after → d/app.log:1 [open slice]`,
  ],
  [
    'to the changes',
    { files: changed, unfolded: [FOLDS.changes] },
    `
state → zk-3/zookeeper.log:4
— in time order
> $(history)  −30.0 s  zk-1 | sudo ops: sysctl -w vm.swappiness=1 · syslog:3 → zk-1/syslog:3 [open slice]
$(chevron-down)  Changes on all hosts (2)
$(history)  −2 h 1 min  zk-1 | systemd: Started chrony · syslog:2 → zk-1/syslog:2 [open slice]
$(history)  −30.0 s  zk-1 | sudo ops: sysctl -w vm.swappiness=1 · syslog:3 → zk-1/syslog:3 [open slice]
— at this moment
$(server)  server 2, server 3 | nothing logged
$(ellipsis)  1 other log`,
  ],
]);

table('what comes late moves no row of the pick', rowsIn, [
  [
    'before the finding',
    { files: atTimeout, lacked: 'finding', isWaiting: true },
    `
$(question)  Cause not known yet | Enter lists the incidents → logLens.showIncidents
— at this moment
> $(server)  server 1  zk-1 | +10.1 s  Exception when following the leader · EOFException · zookeeper.log:6 → zk-1/zookeeper.log:6 [open slice]
$(server)  server 2  zk-2 | nothing logged from 1 min 48 s before to 3 min 10 s after · zookeeper.log → zk-2/zookeeper.log:5 [open slice]
$(dashboard)  server 1  gc.log:1 | +10.0 s  Full GC (Allocation Failure) 20.000 s, 900 MB → 800 MB of 1000 MB · this time falls within a pause of 20 s → zk-1/gc.log:1 [open slice]`,
  ],
  [
    'after the finding',
    { files: atTimeout, lacked: 'finding' },
    `
cause → zk-1/gc.log:1
— at this moment
> $(server)  server 1  zk-1 | +10.1 s  Exception when following the leader · EOFException · zookeeper.log:6 → zk-1/zookeeper.log:6 [open slice]
$(server)  server 2  zk-2 | nothing logged from 1 min 48 s before to 3 min 10 s after · zookeeper.log → zk-2/zookeeper.log:5 [open slice]
state → zk-3/zookeeper.log:4
$(history)  No unusual line stands out
— in time order
$(dashboard)  −10.0 s  server 1 | Full GC (Allocation Failure) 20.000 s, 900 MB → 800 MB of 1000 MB · gc.log:1 → zk-1/gc.log:1 [open slice]
$(ellipsis)  No more lines
$(ellipsis)  Changes on all hosts | none found`,
  ],
  [
    'before the unusual lines',
    { files: changed, lacked: 'unusual', isWaiting: true },
    `
state → zk-3/zookeeper.log:4
$(loading~spin)  Looking for unusual lines…
— in time order
$(ellipsis)  No more lines
$(ellipsis)  Changes on all hosts | still being read
— at this moment
$(server)  server 2, server 3 | nothing logged
> $(file)  zk-1  syslog:3 | nothing logged from 30 s before to 18 min after → zk-1/syslog:3 [open slice]`,
  ],
  [
    'after the unusual lines',
    { files: changed, lacked: 'unusual' },
    `
state → zk-3/zookeeper.log:4
> $(history)  −30.0 s  zk-1 | sudo ops: sysctl -w vm.swappiness=1 · syslog:3 → zk-1/syslog:3 [open slice]
— in time order
$(ellipsis)  No more lines
$(ellipsis)  Changes on all hosts (2)
— at this moment
$(server)  server 2, server 3 | nothing logged
$(file)  zk-1  syslog:3 | nothing logged from 30 s before to 18 min after → zk-1/syslog:3 [open slice]`,
  ],
]);

table('typing in the pick finds', rowsIn, [
  [
    'a folded server by its name',
    { files: odd(), typed: 'server 2' },
    '$(server)  server 2  zk-2 | nothing logged from 1 min 58 s before to 3 min after · zookeeper.log → zk-2/zookeeper.log:5 [open slice]',
  ],
  [
    'a folded log by its path',
    { files: { ...odd(), ...apps }, typed: 'c/app' },
    '$(file)  c app.log  app.log:1 | nothing logged from 2 min before to 7 min after → c/app.log:1 [open slice]',
  ],
  [
    'a change once',
    { files: changed, typed: 'swappiness' },
    '$(history)  −30.0 s  zk-1 | sudo ops: sysctl -w vm.swappiness=1 · syslog:3 → zk-1/syslog:3 [open slice]',
  ],
  [
    'always the way to all logs',
    { files: odd(), scope: 'open', open: ['zk-2/zookeeper.log'], typed: 'nowhere' },
    '$(search)  Search all logs in the workspace | including those that are not open',
  ],
]);

async function headOf(question: Question): Promise<string> {
  const { answer } = await correlateIn(question);
  return [titleOf(answer), placeholder(answer, question.open !== undefined)].join('\n');
}

table("the pick's title and placeholder", headOf, [
  [
    'have the start of the message, and count the logs',
    { files: atTimeout },
    `
Around 10:01:50.000 UTC · server 3 (leader): Unexpected exception causin…
↑↓ previews, Enter opens, Escape cancels. 3 other logs`,
  ],
  [
    'name a scope that leaves logs out',
    { files: odd(), scope: 'open', open: ['zk-2/zookeeper.log'] },
    `
Around 10:02:00.000 UTC · server 1 (follower): odd
Enter keeps the logs lined up, ↑↓ previews, Escape cancels. 1 other log: the logs in open tabs`,
  ],
  [
    'have the length of a period',
    { files: ensemble(), time: '10:02' },
    `
Around 10:02 UTC · 1 min
↑↓ previews, Enter opens, Escape cancels. 3 other logs`,
  ],
  [
    'say that no other log was found',
    { files: { 'zk-1/zookeeper.log': odd()['zk-1/zookeeper.log']! } },
    `
Around 10:02:00.000 UTC · server 1 (follower): odd
No other log found. Open the folder with all logs.`,
  ],
]);

async function visits(question: Question): Promise<string> {
  const { answer, nameOf } = await correlateIn(question);
  return logsToVisit(answer).map(nameOf).join(' ');
}

table('Next Correlated Log visits', visits, [
  [
    'the other end, the other servers, and then the rest',
    { files: atTimeout },
    'zk-1/zookeeper.log zk-2/zookeeper.log zk-1/gc.log',
  ],
]);
