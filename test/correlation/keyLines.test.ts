import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { verdictRows } from '../../client/src/views/pickVerdict.ts';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import { correlationTitle } from '../../client/src/views/labels.ts';
import { logsToVisit, pickLayout, searchRows, shortMessage } from '../../client/src/views/pickLines.ts';
import { causeRows } from '../../client/src/views/pickVerdict.ts';
import { correlate } from '../../server/src/features/correlate/correlate.ts';
import { formatEvidence } from '../../server/src/features/correlate/evidence.ts';
import { finishCorrelation } from '../../server/src/features/correlate/finishCorrelation.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { layOutCorrelation } from '../../server/src/protocol/correlationLayout.ts';
import { rankLogs } from '../../server/src/protocol/rankLogs.ts';
import type { UnusualRow } from '../../server/src/protocol/unusual.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { Workspace } from '../../server/src/workspace/workspace.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { lineText, logText } from '../support/pickRows.ts';

const RECORDED = join(import.meta.dirname, '../../samples/recorded/incident');

/** Correlates from a 1-based line of a log in a folder. */
async function correlateFrom(folder: string, file: string, line: number): Promise<Correlation> {
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [uriOfFile(folder)], settings: DEFAULT_SETTINGS });
  const snapshot = await workspace.snapshot();
  await snapshot.ensemble();
  const uri = uriOfFile(join(folder, file));
  const answer = await correlate(snapshot, { uri, line: line - 1, provisional: false, scope: 'workspace' });
  return finishCorrelation(answer, snapshot);
}

/** Correlates from the first line of `zk-1/zookeeper.log`. */
const correlateFiles = (files: Record<string, string>): Promise<Correlation> =>
  correlateFrom(new LogFolder(files).path, 'zk-1/zookeeper.log', 1);

const nameOf = (uri: string): string => uri.split('/').slice(-2).join('/');
const keyLabels = (answer: Correlation): string[] => layOutCorrelation(answer).lines.map(lineText);
const otherLogNames = (answer: Correlation): string[] => rankLogs(answer).map(({ uri }) => nameOf(uri));

/** Returns the GC log line of a pause of `ms` that ends at the time `end`. */
const pause = (end: string, ms: number): string =>
  `[2023-10-24T${end}+0000][5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) ${ms}.000ms\n`;

describe('the key lines (the most important lines) around a read timeout', () => {
  const request = correlateFrom(RECORDED, 'zk-5/zookeeper.log', 286);

  it('are five lines, the other end and the rest in time order, each with time difference, server, location and message', async () => {
    const answer = await request;
    assert.equal(correlationTitle(answer), 'Around 17:49:46.803 +08:00 · server 5 (leader)');
    assert.deepEqual(keyLabels(answer), [
      '−9.2 s  server 4  gc.log:201',
      '−1.0 s  server 5  zookeeper.log:284',
      '+6.5 s  server 4  zookeeper.log:281',
      '+6.6 s  server 4  zookeeper.log:298',
    ]);
    assert.deepEqual(layOutCorrelation(answer).otherEnds.map(logText), [
      'server 4  +6.5 s  zookeeper.log:216',
    ]);
    const [gc, , exception] = (answer.keyLines ?? []).map(shortMessage);
    assert.match(gc ?? '', /^Full GC \(Allocation Failure\) 15\.747 s/);
    assert.equal(exception, 'Exception when following the leader · SocketException: Broken pipe');
  });

  it('begin with the GC, and the traffic that only confirms it is folded', async () => {
    const answer = await request;
    const { lines, foldedLines } = pickLayout(answer);
    assert.ok(verdictRows(answer).every(({ role }) => role !== 'traffic'));
    assert.equal(lines.map(lineText)[0], '−9.2 s  server 4  gc.log:201');
    assert.deepEqual(
      foldedLines
        .filter(({ source }) => source === 'traffic')
        .map(({ brief, uri }) => `${brief} ${nameOf(uri)}`),
      [
        'server 5 → server 4: 34 packets acknowledged, no reply in time capture/quorum.pcap',
        'server 4 → server 5: delivered, 35 of 35 packets arrived capture/quorum.pcap',
      ],
    );
    assert.doesNotMatch(formatEvidence(answer, 'text', nameOf), /^Traffic$/m);
    assert.match(formatEvidence(answer, 'text', nameOf, { all: true }), /^Traffic\n {2}server 5 → server 4/m);
  });

  it('have one open row in the pick for what a server logged at once', async () => {
    const { lines, servers } = pickLayout(await request);
    const rows = [...lines, ...servers.flatMap(({ line, status }) => (line && !status ? line : []))];
    assert.deepEqual(
      rows.filter(({ deltaMs }) => deltaMs > 6_000).map(({ line }) => line),
      [215],
    );
  });

  it('are the same in the terminal and in Copy Evidence', async () => {
    const answer = await request;
    const locations = (answer.keyLines ?? []).map(({ uri, line }) => `${nameOf(uri)}:${line + 1}`);
    const [inTimeOrder = [], atThisMoment = []] = formatEvidence(answer, 'text', nameOf)
      .split('\n\n')
      .slice(2)
      .map((section) => section.match(/\S+:\d+(?=\)$)/gm) ?? []);
    assert.deepEqual(inTimeOrder.toSpliced(2, 0, ...atThisMoment.slice(0, 1)), locations);
    const copied = formatEvidence(answer, 'markdown', nameOf).match(/(?<=`)\S+:\d+(?=` \| `)/gm);
    assert.deepEqual(
      copied?.filter((location) => locations.includes(location)),
      locations,
    );
  });

  it('leave room in the pick for every other server, and no line is there twice', async () => {
    const { lines, foldedLines, servers, quietServers, logs } = pickLayout(await request);
    assert.ok(lines.length + servers.length - Math.max(0, quietServers.length - 1) + logs.length <= 8);
    assert.ok(lines.map(lineText).includes('−9.2 s  server 4  gc.log:201'));
    assert.deepEqual(
      servers.map(({ name, host }) => `${name} ${host}`),
      [1, 2, 3, 4].map((id) => `server ${id} zk-${id}`),
    );
    const all = [
      ...lines,
      ...foldedLines,
      ...servers.flatMap(({ line, status }) => (status ? [] : (line ?? []))),
    ];
    assert.deepEqual(all.map(({ line = 0 }) => line + 1).sort(), [201, 216, 281, 284, 298, 914, 915]);
  });

  it('stay where they are when unusual rows arrive late', async () => {
    const answer = await request;
    const rows = [1, 0, 2].map((rank, line): UnusualRow => {
      const [instant, text] = [answer.pivot.instant - 9_000 + line, `job ${rank}`];
      const lines = [{ uri: 'file:///syslog', line, instant, text }];
      return { kind: 'new', label: 'new', source: '', words: '', count: 1, instant, text, rank, lines };
    });
    const waiting = pickLayout(answer, true);
    const late = pickLayout(
      { ...answer, before: { rows, omitted: 0, records: 9, troubles: [], notes: [] } },
      true,
    );
    assert.deepEqual([late.lines, late.servers], [waiting.lines, waiting.servers]);
    assert.equal(late.lateLine?.text, 'job 0');
    assert.equal(late.foldedLines.length, waiting.foldedLines.length + 2);
  });

  it('lead on to the other end, and to every other server before any second log', async () => {
    const answer = await request;
    const visited = logsToVisit(answer, answer.incident?.cause.at?.uri).map(nameOf);
    assert.deepEqual(
      visited.slice(0, 4),
      [4, 1, 2, 3].map((id) => `zk-${id}/zookeeper.log`),
    );
    assert.ok(!visited.includes('zk-4/gc.log'));
  });
});

it("typing in the pick finds a server's logs first, and no other server", () => {
  const rows = [
    { label: '−1.2 s  server 5', description: 'Expiring session 0x2', path: 'e/zookeeper.log' },
    { label: '−9.0 s  server 2', description: 'Full GC', path: 'b/gc.log' },
    { label: 'server 21', names: ['server 21'], path: 'u/zookeeper.log' },
    { label: 'server 2', names: ['server 2', '10.0.0.7'], path: 'b/zookeeper.log' },
  ];
  const find = (text: string): number[] => searchRows(rows, text).map((row) => rows.indexOf(row));
  assert.deepEqual(['Server 2', 'b', '10.0.0.7', 'gc full', 'x('].map(find), [
    [3, 2, 1],
    [3, 1],
    [3],
    [1],
    [],
  ]);
});

describe('the message in a row of the quick pick', () => {
  it('starts with the exception where a long message would hide it', () => {
    const text =
      'Unexpected exception causing shutdown while sock still open · java.net.SocketTimeoutException: Read timed out';
    assert.equal(
      shortMessage({ text }),
      'SocketTimeoutException: Read timed out · Unexpected exception causing shutdown while sock still open',
    );
  });

  it("leaves out another program's thread and logger", () => {
    const text = '7 --- [ain-EventThread] o.a.c.f.state.ConnectionStateManager     : State change: LOST';
    assert.equal(shortMessage({ text }), 'State change: LOST');
  });

  it('keeps the case of a name from the log', () => {
    const line = { text: 'Slow call', brief: 'waitTime 6 → 900' };
    assert.equal(shortMessage({ ...line, isUnusual: true }), 'waitTime 6 → 900 · Slow call');
  });

  it("replaces a packet's addresses with server names, and leaves host names alone", () => {
    const named = '10.0.0.5:2888 (server 5) > 10.0.0.4:35690 (server 4) [F.] length 0';
    assert.equal(shortMessage({ text: '', named }), 'server 5 > server 4 [F.] length 0');
    const text = 'Cannot open channel to 2 at election address zk2.example.internal:3888';
    assert.equal(shortMessage({ text }), text);
  });
});

describe('the ranking of correlated lines', () => {
  const pivot = { 'zk-1/zookeeper.log': zookeeperLine('10:00:10,000', 'something odd', 'WARN') };

  it('puts an ERROR above nearer lines, and a DEBUG line last', async () => {
    const answer = await correlateFiles({
      ...pivot,
      'zk-2/zookeeper.log': zookeeperLine('10:00:10,001', 'a detail', 'DEBUG'),
      'zk-3/zookeeper.log': zookeeperLine('10:00:10,500', 'business as usual'),
      'zk-4/zookeeper.log': zookeeperLine('10:00:13,000', 'an unknown failure', 'ERROR'),
    });
    assert.deepEqual(answer.keyLines, []);
    assert.deepEqual(otherLogNames(answer), [
      'zk-4/zookeeper.log',
      'zk-3/zookeeper.log',
      'zk-2/zookeeper.log',
    ]);
    const { keyLines: _unknownYet, ...first } = answer;
    assert.deepEqual(otherLogNames(first), [
      'zk-4/zookeeper.log',
      'zk-3/zookeeper.log',
      'zk-2/zookeeper.log',
    ]);
  });

  it('skips routine lines', async () => {
    const probe = (time: string): string =>
      zookeeperLine(time, 'Processing ruok command from /10.0.0.9:4100').replace(
        'QuorumPeer',
        'NIOServerCnxn',
      );
    const probed = {
      ...pivot,
      'zk-2/zookeeper.log': probe('10:00:10,001') + zookeeperLine('10:00:12,000', 'business as usual'),
      'zk-3/zookeeper.log': probe('10:00:10,002'),
      'zk-4/zookeeper.log': probe('10:00:10,003') + probe('10:00:11,003'),
    };
    const answer = await correlateFiles({
      ...probed,
      'zk-5/zookeeper.log': zookeeperLine('10:00:13,000', 'an unknown failure', 'ERROR'),
    });
    assert.deepEqual(pickLayout(answer).servers.map(logText).slice(-4), [
      'zk-2  +2.0 s  zookeeper.log:2',
      'zk-3  only routine',
      'zk-4  only routine',
      'zk-5  +3.0 s  zookeeper.log:1',
    ]);
    const { uri, nearest } = answer.logs.find((log) => log.uri.includes('zk-3')) ?? assert.fail();
    const keyLine = {
      uri,
      line: 0,
      instant: nearest?.instant ?? 0,
      deltaMs: 2,
      title: '',
      text: 'ruok',
      count: 1,
    };
    const rows = pickLayout({ ...answer, keyLines: [keyLine] }).servers.map(logText);
    assert.ok(rows.includes('zk-3  listed above'), 'A log with a key line is not called routine.');
  });

  it('keeps sub-second pauses out of the key lines, and below other logs', async () => {
    const answer = await correlateFiles({
      ...pivot,
      'zk-2/zookeeper.log': zookeeperLine('10:00:14,000', 'business as usual'),
      'zk-2/gc.log': pause('10:00:08.000', 600) + pause('10:00:09.900', 700),
    });
    assert.deepEqual(answer.keyLines, []);
    assert.deepEqual(otherLogNames(answer), ['zk-2/zookeeper.log', 'zk-2/gc.log']);
  });

  it('collapses GC logs with only short pauses into one row if the list is long', async () => {
    const servers = (count: number): Record<string, string> =>
      Object.fromEntries(
        Array.from({ length: count }, (_, index): [string, string][] => [
          [`zk-${index + 2}/zookeeper.log`, zookeeperLine(`10:00:11,00${index}`, 'business as usual')],
          [`zk-${index + 2}/gc.log`, pause(`10:00:09.00${index}`, 20)],
        ]).flat(),
      );
    const long = pickLayout(await correlateFiles({ ...pivot, ...servers(6) }));
    assert.deepEqual([long.logs.length, long.foldedLogs.length], [0, 6]);
    assert.equal(pickLayout(await correlateFiles({ ...pivot, ...servers(2) })).logs.length, 2);
  });

  it('takes the longest of many pauses of one server', async () => {
    const answer = await correlateFiles({
      ...pivot,
      'zk-2/zookeeper.log': zookeeperLine('10:00:14,500', 'business as usual'),
      'zk-2/gc.log': pause('10:00:07.000', 1100) + pause('10:00:09.500', 2000) + pause('10:00:13.000', 1200),
    });
    assert.deepEqual(keyLabels(answer), ['−2.5 s  zk-2  gc.log:2']);
  });
});

describe('correlating from a line that reports a duration', () => {
  const FSYNC =
    'fsync-ing the write ahead log in SyncThread:1 took 400ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide';
  const logs = (message: string, source = 'FileTxnLog'): Record<string, string> => ({
    'zk-1/zookeeper.log': zookeeperLine('10:00:10,000', message, 'WARN').replace('QuorumPeer', source),
    'zk-2/zookeeper.log': zookeeperLine('10:00:10,001', 'Processing mntr command from /127.0.0.1:44974'),
  });
  const order = ({ logs: all }: Correlation): string[] => all.map(({ uri }) => nameOf(uri));

  it('ranks the pause of its own server first, then an overlapping pause of another', async () => {
    const answer = await correlateFiles({
      ...logs(FSYNC),
      'zk-1/gc.log': pause('10:00:09.900', 250),
      'zk-2/gc.log': pause('10:00:09.990', 380),
    });
    assert.deepEqual(order(answer), ['zk-1/gc.log', 'zk-2/gc.log', 'zk-2/zookeeper.log']);
    assert.deepEqual(
      answer.highlights?.map(({ uri }) => nameOf(uri)),
      ['zk-1/gc.log', 'zk-2/gc.log'],
    );
    assert.deepEqual(
      causeRows(answer).map(({ text, description }) => [text, description]),
      [['JVM pause 0.25 s · zk-1', 'covers 0.25 s of the reported 0.4 s · Young GC (Allocation Failure)']],
    );
  });

  it('finds the GC pause that caused the slow ping in the sample', async () => {
    const answer = await correlateFrom(join(RECORDED, '../../generated'), 'zk-8-node-141/zookeeper.log', 91);
    assert.equal(order(answer)[0], 'zk-8-node-141/gc.log.0.current');
    assert.deepEqual(keyLabels(answer), ['−465 ms  server 8  gc.log.0.current:137']);
  });

  it('does not promote a pause that ended before the duration began', async () => {
    const answer = await correlateFiles({ ...logs(FSYNC), 'zk-1/gc.log': pause('10:00:09.500', 450) });
    assert.deepEqual(order(answer), ['zk-2/zookeeper.log', 'zk-1/gc.log']);
    assert.deepEqual([answer.overlappingPauses, answer.keyLines, causeRows(answer)], [undefined, [], []]);
  });

  it('does not call a small overlap the cause', async () => {
    const answer = await correlateFiles({ ...logs(FSYNC), 'zk-1/gc.log': pause('10:00:09.800', 60) });
    assert.deepEqual(keyLabels(answer), ['−260 ms  zk-1  gc.log:1']);
    assert.deepEqual(causeRows(answer), []);
  });

  it('does not report the pause in a JvmPauseMonitor line as overlapping that same line', async () => {
    const answer = await correlateFiles(
      logs('Detected pause in JVM or host machine (eg GC): pause of approximately 2000ms', 'JvmPauseMonitor'),
    );
    assert.equal(answer.window.reason, '±5 s around the reported duration of 2 s');
    assert.equal(answer.overlappingPauses, undefined);
  });

  it('does not promote a nearby pause if the line has no duration', async () => {
    const answer = await correlateFiles({
      ...logs('something odd'),
      'zk-1/gc.log': pause('10:00:09.900', 250),
    });
    assert.deepEqual(order(answer), ['zk-2/zookeeper.log', 'zk-1/gc.log']);
  });
});

describe('a key line of zoo.cfg', () => {
  it('has no distance in time', async () => {
    const answer = await correlateFiles({ 'zk-1/zookeeper.log': zookeeperLine('10:00:10,000', 'LOOKING') });
    const line = {
      uri: 'file:///logs/zoo.cfg',
      line: 8,
      instant: 0,
      deltaMs: -7_200,
      title: '',
      text: 'a=1',
      count: 1,
    };
    const textWith = (more: object): string =>
      formatEvidence({ ...answer, keyLines: [{ ...line, ...more }] }, 'text', nameOf);
    assert.match(textWith({ undated: true }), /^ +a=1/m);
    assert.match(textWith({}), /^ +−7\.200 s +a=1/m);
  });
});
