import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { formatEvidence } from '../../../server/src/features/correlate/evidence.ts';
import { correlateAround, type AroundOptions } from '../../support/checkAround.ts';
import { relativePath } from '../../support/platform.ts';

const LOGS = `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:31,666 [myid:] - WARN  [main:Follower@89] - Exception when following<|> the leader
java.net.SocketTimeoutException: Read timed out
// gc: node9/gc.log
[2023-10-24T10:00:00.000+0800][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms
// zookeeper: node8/zookeeper.log
2023-10-24 02:32:31,000 [myid:] - INFO  [main:QuorumPeer@1000] - one | two
2023-10-24 02:32:31,687 [myid:] - WARN  [main:LearnerHandler@644] - ******* GOODBYE ********
2023-10-24 02:32:31,987 [myid:] - INFO  [main:QuorumPeer@1000] - cut
`;
const QUERY: AroundOptions = {
  options: { maxPerLog: 2 },
  settings: { zones: [{ pattern: 'node8', value: 'UTC' }], offsets: [{ pattern: 'node8', value: 1 }] },
};

async function checkEvidence(
  format: 'text' | 'markdown',
  expected: string,
  text = LOGS,
  query = QUERY,
): Promise<void> {
  const { answer, folder } = await correlateAround(text, query);
  const output = formatEvidence(answer, format, (uri) => relativePath(folder.path, fileURLToPath(uri)));
  assert.equal(`\n${output}`, expected);
}

describe('the evidence of a correlation', () => {
  it('lists each log as text, with its nearest line, time zone and records', () =>
    checkEvidence(
      'text',
      `
Around 2023-10-24 10:32:31.666 +08:00 on node9/zookeeper.log:1 (±5 s: tickTime and syncLimit unknown for this server)
  time zone +08:00 from the nearby JVM GC log (gc.log)
  this is a timeout, but its length is unknown without zoo.cfg or the server's startup lines
  Exception when following the leader · java.net.SocketTimeoutException: Read timed out

GC pauses by server
  node8  no GC log found for this server
  node9  no GC log covers this time: gc.log ends 32 min 32 s earlier

node8/zookeeper.log:2  20 ms after
  time zone UTC set by you for "node8", clock corrected by −0.001 s; times shown in +08:00
  +0.020 s  10:32:31.686 +08:00  2  WARN  ******* GOODBYE ********
  +0.320 s  10:32:31.986 +08:00  3  INFO  cut
  and 1 more in the window

node9/gc.log:1  ends 32 min 32 s earlier (10:00:00 +08:00)
  time zone +08:00 from the log's timestamps
`,
    ));

  it('lists each log in Markdown, with a table of its records', () =>
    checkEvidence(
      'markdown',
      `
### Around 2023-10-24 10:32:31.666 +08:00 on node9/zookeeper.log:1 (±5 s: tickTime and syncLimit unknown for this server)

- time zone +08:00 from the nearby JVM GC log (gc.log)
- this is a timeout, but its length is unknown without zoo.cfg or the server's startup lines

\`Exception when following the leader · java.net.SocketTimeoutException: Read timed out\`

#### GC pauses by server

| Server | GC |
| --- | --- |
| node8 | no GC log found for this server |
| node9 | no GC log covers this time: gc.log ends 32 min 32 s earlier |

#### node8/zookeeper.log:2 · 20 ms after

- time zone UTC set by you for "node8", clock corrected by −0.001 s; times shown in +08:00

|  | time | line | level | message |
| --- | --- | --- | --- | --- |
| −0.667 s | 10:32:30.999 +08:00 | 1 | INFO | \`one \\| two\` |
| +0.020 s | 10:32:31.686 +08:00 | 2 | WARN | \`******* GOODBYE ********\` |
| +0.320 s | 10:32:31.986 +08:00 | 3 | INFO | \`cut\` |

#### node9/gc.log:1 · ends 32 min 32 s earlier (10:00:00 +08:00)

- time zone +08:00 from the log's timestamps
`,
      LOGS,
      { settings: QUERY.settings! },
    ));

  it('lists only the key lines in Markdown, in time order, if the correlation has any', async () => {
    const { answer, folder } = await correlateAround(LOGS, QUERY);
    const line = { uri: folder.uri('node8/zookeeper.log'), line: 1, text: '******* GOODBYE ********' };
    const keyLine = { ...line, instant: answer.pivot.instant + 20, node: 'node8', myid: 8, level: 'WARN' };
    const title = 'server 8 timed out waiting for server 9';
    const enriched = { ...answer, keyLines: [{ ...keyLine, title, deltaMs: 20, count: 1 }] };
    const output = formatEvidence(enriched, 'markdown', (uri) =>
      relativePath(folder.path, fileURLToPath(uri)),
    );
    assert.equal(
      output,
      `### Around 2023-10-24 10:32:31.666 +08:00

| Time | Event | Line | Log text |
| --- | --- | --- | --- |
| 10:32:31.666 +08:00 |  | \`node9/zookeeper.log:1\` | \`Exception when following the leader\` \`java.net.SocketTimeoutException: Read timed out\` |
| 10:32:31.686 +08:00 | server 8 timed out waiting for server 9 | \`node8/zookeeper.log:2\` | \`******* GOODBYE ********\` |

- time zone +08:00 from the nearby JVM GC log (gc.log)
- node8/zookeeper.log: time zone UTC set by you for "node8", clock corrected by −0.001 s
- this is a timeout, but its length is unknown without zoo.cfg or the server's startup lines
`,
    );
  });

  it('says when it used a different record than the requested one', () =>
    checkEvidence(
      'text',
      `
Around 2023-10-24 10:00:00.000 UTC on a/zookeeper.log:2 (±5 s)
  time zone UTC set by you for "*"
  line 1 is above the first entry with a date, so that entry is used
  LOOKING

GC pauses by server
  a  no GC log found for this server
`,
      `
// zookeeper: a/zookeeper.log
a torn<|> line
2023-10-24 10:00:00,000 [myid:] - INFO  [main:QuorumPeer@1] - LOOKING`,
      { settings: { zones: [{ pattern: '*', value: 'UTC' }] } },
    ));

  it('names the server and role of each log, and replaces control characters', async () => {
    const { answer, folder } = await correlateAround(LOGS, QUERY);
    const member = {
      myid: 8,
      name: 'node8',
      address: '10.0.0.8\u001b[31m',
      role: 'following',
      turns: [{ deltaMs: 34, role: 'looking' }],
    };
    const logs = answer.logs.map((log) => (log.node === 'node8' ? { ...log, member } : log));
    const enriched = { ...answer, logs: [...logs, ...logs.slice(0, 1)] };
    const nameOf = (uri: string): string => relativePath(folder.path, fileURLToPath(uri));
    const text = formatEvidence(enriched, 'text', nameOf);
    assert.match(
      text,
      /^8 · 10\.0\.0\.8 · follower · node8\/zookeeper\.log:2 {2}20 ms after\n {2}time zone UTC [^\n]*\n {2}server 8 becomes looking \+0\.034 s$/m,
    );
    assert.equal(text.match(/becomes/g)?.length, 1, 'shown once for all logs of a server');
    assert.match(
      formatEvidence(enriched, 'markdown', nameOf),
      /^#### 8 · 10\.0\.0\.8 · follower · node8\/zookeeper\.log:2 · 20 ms after$/m,
    );
  });
});
