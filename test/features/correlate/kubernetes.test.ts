// What Kubernetes reported, in the rows of a correlation.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { timeOfQuotedLine } from '../../../server/src/features/correlate/quotedTime.ts';
import { javaConnects, kafkaLog } from '../../support/clientLogs.ts';
import { correlateIn, type Question } from '../../support/correlateIn.ts';
import { type Files, follows, leads, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { table } from '../../support/table.ts';

const PODS: Files = Object.fromEntries(
  [1, 2, 3].map((myid) => [
    `zk-${myid - 1}.log`,
    serverLog(
      myid,
      starts('10:00:00').replace(
        '\n',
        `\n10:00:00 INFO Environment: Server environment:host.name=zk-${myid - 1}.zk-hs.prod.svc.cluster.local\n`,
      ),
      myid === 3 ? leads('10:00:02') : follows('10:00:02'),
      runs('10:09:00'),
    ),
  ]),
);

/** Writes `kubectl get events -o json` from lines such as `10:01:00 Warning 3× Pod/zk-0 Evicted The message`. */
function events(lines: readonly string[]): Files {
  const items = lines.map((line) => {
    const [, time, type, count = '1', kind, name, reason, message] =
      /^(\S+) (\w+) (?:(\d+)× )?(\w+)\/(\S+) (\w+) (.*)/.exec(line)!;
    const at = `2026-03-02T${time}Z`;
    const involvedObject = { kind, name, namespace: 'prod' };
    return {
      apiVersion: 'v1',
      kind: 'Event',
      involvedObject,
      firstTimestamp: at,
      lastTimestamp: at,
      count: Number(count),
      message,
      reason,
      type,
    };
  });
  return { 'events.json': JSON.stringify({ apiVersion: 'v1', items, kind: 'List' }, undefined, 2) };
}

const atFive = (lines: readonly string[]): Question => ({
  files: { ...PODS, ...events(lines) },
  time: '10:05:00',
});

async function openRows(question: Question): Promise<string> {
  const { before } = (await correlateIn(question)).answer;
  return before!.rows.map(({ kind, label, words }) => `${kind} · ${label} · ${words}`).join('\n');
}

const SHOP = 'shop-5d8f7c9b6d-x2x7q';

table('the open rows from Kubernetes', (lines: string[]) => openRows(atFive(lines)), [
  [
    "have an event of a server's pod",
    ['10:04:50 Warning Pod/zk-0 Evicted Low on memory'],
    'rare · Kubernetes · pod/zk-0: Evicted: Low on memory',
  ],
  [
    'have an event of the platform',
    ['10:04:50 Normal Node/worker-1 NodeNotReady Node is not ready'],
    'rare · Kubernetes · node/worker-1: NodeNotReady: Node is not ready',
  ],
  ['have none of another workload', [`10:04:50 Warning Pod/${SHOP} Evicted Low on memory`], ''],
  [
    'have none from another time',
    ['10:01:30 Warning Pod/zk-0 Evicted Low on memory', '10:06:30 Warning Pod/zk-0 Preempted By another pod'],
    '',
  ],
  ['have no probe that failed now and then', ['10:04:50 Warning 9× Pod/zk-0 Unhealthy Probe failed'], ''],
  [
    'have a probe that keeps failing',
    ['10:04:50 Warning 10× Pod/zk-0 Unhealthy Probe failed'],
    'rare · Kubernetes · pod/zk-0: Unhealthy: Probe failed',
  ],
  [
    'are two at most, warnings first, and the end of a container last',
    [
      '10:04:59 Normal Pod/zk-2 Killing Stopping container',
      '10:04:58 Normal Node/worker-1 NodeNotReady Node is not ready',
      '10:04:57 Normal Node/worker-1 NodeNotSchedulable Node is cordoned',
      '10:04:00 Warning Pod/zk-0 Evicted Low on memory',
    ],
    `
rare · Kubernetes · pod/zk-0: Evicted: Low on memory
rare · Kubernetes · node/worker-1: NodeNotReady: Node is not ready`,
  ],
  [
    'do not add that an evicted pod was stopped',
    [
      '10:04:59 Normal Pod/zk-0 Killing Stopping container',
      '10:04:00 Warning Pod/zk-0 Evicted Low on memory',
    ],
    'rare · Kubernetes · pod/zk-0: Evicted: Low on memory',
  ],
  [
    'add that another pod was stopped',
    [
      '10:04:59 Normal Pod/zk-1 Killing Stopping container',
      '10:04:00 Warning Pod/zk-0 Evicted Low on memory',
    ],
    `
rare · Kubernetes · pod/zk-0: Evicted: Low on memory
rare · Kubernetes · pod/zk-1: Killing: Stopping container`,
  ],
  [
    'have a reason once, and a message once',
    [
      '10:04:00 Warning Pod/zk-0 Evicted Low on memory',
      '10:04:50 Warning Pod/zk-1 Evicted Low on disk',
      '10:04:40 Warning Pod/zk-2 Preempted Low on disk',
    ],
    'rare · Kubernetes · pod/zk-1: Evicted: Low on disk',
  ],
]);

const shopLog = (cursor: string): Files => ({
  [`${SHOP}.log`]: kafkaLog(
    `10:00:59 Client environment:host.name=${SHOP}`,
    javaConnects('10:01:00'),
    `10:05:00 ${cursor}Order failed`,
  ),
  ...PODS,
  ...events([
    `10:04:50 Warning Pod/${SHOP} Evicted Low on memory`,
    '10:04:50 Warning Pod/mail-0 Preempted By another pod',
  ]),
});

table("an event of a client's pod", openRows, [
  [
    'is open from its own log',
    { files: shopLog('<|>') },
    'rare · Kubernetes · pod/shop-5d8f7c9b6d-x2x7q: Evicted: Low on memory',
  ],
  [
    'is open for a time',
    { files: shopLog(''), time: '10:05:00' },
    'rare · Kubernetes · pod/shop-5d8f7c9b6d-x2x7q: Evicted: Low on memory',
  ],
  [
    "is not open from a server's log",
    {
      files: {
        ...shopLog(''),
        'zk-0.log': PODS['zk-0.log']!.replace(/(?=.*ruok)/, serverLog(1, '10:05:00 WARN Plugin: <|>odd')),
      },
    },
    '',
  ],
]);

/** Lists the changes by rank, with their sources, counts and the number of cited lines. */
async function changeRows(lines: string[]): Promise<string> {
  const { changes } = (await correlateIn(atFive(lines))).answer.before!;
  if (!changes) return 'none';
  const rows = changes.rows
    .toSorted((a, b) => a.rank! - b.rank!)
    .map(
      ({ source, text, count, lines: cited }) => `${source} · ${text} · ${count}× · ${cited.length} cited`,
    );
  return [`${rows.length} of ${changes.total}`, ...(rows.length > 6 ? [rows[0], rows.at(-1)] : rows)].join(
    '\n',
  );
}

const many = (count: number, line: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => `10:04:${10 + index} Warning ${line(index)}`);

table('among the changes, the events of Kubernetes', changeRows, [
  [
    'leave out echoes, and what came later',
    ['10:04:00 Normal Pod/zk-0 Pulled Image is present', '10:07:00 Warning Pod/zk-0 Evicted Low on memory'],
    'none',
  ],
  [
    'have one row for the pods of a workload',
    many(4, (index) => `2× Pod/zk-${index} Evicted Low on memory`),
    `
1 of 1
pod/zk-3 and 3 more · Evicted: Low on memory · 8× · 3 cited`,
  ],
  [
    "take turns by reason, the servers' first",
    [
      '10:04:59 Warning Pod/mail-0 Evicted Low on memory',
      '10:04:58 Warning Pod/zk-0 FailedMount Volume a',
      '10:04:57 Warning Pod/zk-0 FailedMount Volume b',
      '10:03:00 Warning Pod/zk-0 Evicted Low on memory',
    ],
    `
4 of 4
pod/zk-0 · FailedMount: Volume a · 1× · 1 cited
pod/zk-0 · Evicted: Low on memory · 1× · 1 cited
pod/zk-0 · FailedMount: Volume b · 1× · 1 cited
pod/mail-0 · Evicted: Low on memory · 1× · 1 cited`,
  ],
  [
    'are twenty of the servers, and five of others',
    [
      ...many(22, (index) => `Pod/zk-0 FailedMount Volume ${index}`),
      ...many(7, (index) => `Pod/mail-0 FailedMount Volume ${index}`),
    ],
    `
25 of 29
pod/zk-0 · FailedMount: Volume 21 · 1× · 1 cited
pod/mail-0 · FailedMount: Volume 2 · 1× · 1 cited`,
  ],
  [
    'are twenty of others, if the servers have none',
    many(22, (index) => `Pod/mail-0 FailedMount Volume ${index}`),
    `
20 of 22
pod/mail-0 · FailedMount: Volume 21 · 1× · 1 cited
pod/mail-0 · FailedMount: Volume 2 · 1× · 1 cited`,
  ],
]);

it('the line of an event has the time of that event', async () => {
  const { answer, snapshot } = await correlateIn(
    atFive([
      '10:04:00 Normal Pod/zk-0 Pulled Image is present',
      '10:04:50 Warning Pod/zk-0 Evicted Low on memory',
    ]),
  );
  const at = await timeOfQuotedLine(answer.before!.rows[0]!.lines[0]!, snapshot);
  assert.equal(at, Date.parse('2026-03-02T10:04:50Z'));
});
