import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { parsePattern } from '../../../client/src/views/allLogs/filters.ts';
import { layOut } from '../../../client/src/views/allLogs/layout.ts';
import { originalPosition } from '../../../client/src/views/allLogs/originalPosition.ts';
import { outlineOf, type Section } from '../../../client/src/views/allLogs/outline.ts';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import {
  type AskAnswer,
  floodPrefix,
  type LogFilter,
  type MergedLog,
  requests,
} from '../../../server/src/protocol/index.ts';
import { withoutHeader } from '../../../server/src/protocol/messageHeader.ts';
import { type AnyFiles, ensemble, serverLog } from '../../support/diagnosis.ts';
import { gcLog } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { timeAt } from '../../support/recurringDropouts.ts';
import { runCli } from '../../support/terminal.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';
import { lineWith, snapshotIn } from './support.ts';

const SAMPLE = join(import.meta.dirname, '../../../samples/recorded/client-pause');

const OUT_OF_MEMORY = 'Terminating due to java.lang.OutOfMemoryError: Java heap space\n';

const merge = async (files: AnyFiles, filter: LogFilter): Promise<MergedLog> =>
  allLogs(await snapshotIn(new LogFolder(files)), { filter });

const textsOf = ({ rows }: MergedLog, pattern = /./): string[] =>
  rows.map(({ text, flood }) => floodPrefix(flood) + text).filter((text) => pattern.test(text));

const search = (files: AnyFiles, input: string): Promise<MergedLog> =>
  merge(files, { grep: [parsePattern(input)] });

const warnings = (count: number, text: (index: number) => string): string[] =>
  Array.from({ length: count }, (_, index) => `${timeAt(60 + index)} WARN Tool: ${text(index)}`);

describe("the row of another program's record", () => {
  for (const [message, shown] of [
    ['[pool-1-thread-2] com.shop.Cart - Saved', 'Saved'],
    ['[main-SendThread(zk-1:2181)] zookeeper.ClientCnxn: Saved', 'Saved'],
    ['[main:Cart@12] - Saved', 'Saved'],
    ['[main] WARN  com.shop.Cart - [user=7] Saved', '[user=7] Saved'],
    ['4711 --- [           main] c.s.Cart              : Saved', 'Saved'],
    ['(qtp-17) [   x:books] o.a.s.Cart Saved it', 'Saved it'],
    ['com.shop.Cart      [] - Saved', 'Saved'],
    ['[ 12 ] {q-7} <Error> Cart: Lost', 'Cart: Lost'],
    ['worker-2 | Cart | Saved | twice', 'twice'],
    ['worker-2 | Cart | Saved it | twice', 'Saved it | twice'],
    ['time= level=INFO logger=shop.Cart msg="Saved it" items=3', 'Saved it items=3'],
    ['agent[64]: level=error unit=disk msg="Probe failed"', 'agent[64]: Probe failed unit=disk'],
  ])
    it(`begins with its message: ${message}`, () => assert.equal(withoutHeader(message ?? ''), shown));

  for (const message of [
    '[Controller id=1] Starting up',
    '[main] java.io.IOException: Disk gone',
    '[job 7] ERROR in step 2',
    '10.0.9.1 - - GET /cart',
    'backup.timer: Succeeded.',
    'db.example.org: no route',
    'com.shop.Cart failed to start',
    'audit: type=1 msg="op=login"',
  ])
    it(`keeps all of: ${message}`, () => assert.equal(withoutHeader(message), message));

  it('has the exception below it', async () => {
    const log = [0, 1, 2, 3].map(
      (second) => `2026-03-02 10:01:0${second} ERROR [main] com.shop.Cart - Failed`,
    );
    const files = { ...ensemble(), 'shop/app.log': `${log.join('\n')}\njava.io.IOException: Disk gone\n` };
    assert.equal(textsOf(await merge(files, {}), /Failed/).at(-1), 'Failed | Disk gone (IOException)');
  });
});

describe('a flood', () => {
  const folded = async (lines: string[], pinnedText?: string): Promise<string[]> => {
    const files = ensemble({ 1: lines });
    const folder = new LogFolder(files);
    const line = lineWith(files['zk-1/zookeeper.log'], pinnedText ?? '\n');
    const filter = { hidesRoutine: true, pinned: [{ uri: folder.uri('zk-1/zookeeper.log'), line }] };
    return textsOf(await allLogs(await snapshotIn(folder), { filter }), /Flush|Dial|Retry/);
  };

  it('shows its largest number, and leaves an outlier its own row', async () =>
    assert.deepEqual(
      await folded(warnings(9, (index) => `Flush took ${index === 6 ? 2500 : 12 + index} ms`)),
      ['[8x, max 20 ms] Flush took 12 ms', 'Flush took 2500 ms'],
    ));

  it('has a row for each peer, whatever the ports', async () =>
    assert.deepEqual(await folded(warnings(10, (index) => `Dial /10.0.0.${index % 2}:${40_000 + index}`)), [
      '[5x] Dial /10.0.0.0:40000',
      '[5x] Dial /10.0.0.1:40001',
    ]));

  it('is folded although another message alternates with it', async () =>
    assert.deepEqual(await folded(warnings(12, (index) => (index % 2 ? 'Retry' : 'Dial'))), [
      '[6x] Dial',
      '[6x] Retry',
    ]));

  it('never has a noted line, and starts again after it', async () =>
    assert.deepEqual(
      await folded(
        warnings(12, (index) => `Flush took ${30 - index} ms`),
        'took 25',
      ),
      ['[5x] Flush took 30 ms', 'Flush took 25 ms', '[6x] Flush took 24 ms'],
    ));

  it('is folded on a screen, with its stack traces, and whole in a pipe', async (context) => {
    const trace =
      'java.io.IOException: Refused\n\tat A.b(A.java:1)\nCaused by: java.io.EOFException\n\t... 2 more';
    const { path: cwd } = new LogFolder(ensemble({ 1: warnings(6, () => `Dial\n${trace}`) }));
    const args = ['merge', '.', '--zone', 'UTC', '--hide-routine', '--level', 'warn'];
    assert.equal((await runCli(args, { cwd })).out.match(/A\.java/g)?.length, 6);
    const { isTTY } = process.stdout;
    context.after(() => (process.stdout.isTTY = isTTY));
    process.stdout.isTTY = true;
    const { out, err } = await runCli(args, { cwd });
    assert.deepEqual(out.split('\n'), [
      '── 2026-03-02 UTC ──',
      '10:01:00.000  1  WARN   [6x, until 10:01:05] Dial  (zk-1/zookeeper.log:6)',
      '    java.io.IOException: Refused',
      '    Caused by: java.io.EOFException',
      '',
    ]);
    assert.match(err, /Pipe the output to get whole records/);
  });
});

describe('a search', () => {
  it('finds our wording of a GC', async () => {
    const files = { ...ensemble(), 'zk-1/gc.log': gcLog('2026-03-02T10:01:00.000+0000') };
    assert.equal((await search(files, 'Young GC')).rows.length, 1);
  });

  it("finds a session by its client's name", async () => {
    const snapshot = await snapshotIn({ path: SAMPLE });
    const named = await allLogs(snapshot, {
      filter: { grep: [parsePattern('/Expiring session \\w+ .broker/')] },
    });
    assert.match(textsOf(named).join(), /^Expiring session 0x200004141900000 \(broker-1\), timeout/);
    const { rows } = await allLogs(snapshot, { filter: { grep: [{ text: 'broker-1' }] } });
    assert.ok(rows.some(({ text }) => text === named.rows[0]?.text));
  });

  it('finds text across colour codes, and behind the escapes of JSON', async () => {
    const log = serverLog(1, ...warnings(4, (index) => (index === 2 ? 'Lost <peer> again' : 'Fine')));
    const json = log.replace(
      /.*\n/g,
      (line) => `${JSON.stringify({ log: line, stream: 'stdout', time: '2026-03-02T10:01:00Z' })}\n`,
    );
    for (const text of [
      log.replace('Lost', '\x1b[01;31m\x1b[KLost\x1b[m\x1b[K'),
      json.replace('<', '\\u003c'),
    ])
      for (const input of ['Lost <peer>', '/(Lost|Gone) <peer>/'])
        assert.deepEqual(textsOf(await search({ 'zk-1/zookeeper.log': text }, input)), ['Lost <peer> again']);
  });

  it('finds tcpmon lines with trailing spaces', async () => {
    const lines = [1, 2, 3].map((second) => `net,Hostname=zk-1 TcpRetransSegs=7 177244560${second}  \n`);
    assert.equal((await search({ 'zk-1/tcpmon.txt': lines.join('') }, 'TcpRetransSegs')).rows.length, 3);
  });

  it('shows the line of a stack trace that matches', async () => {
    const files = ensemble({
      1: warnings(1, () => 'Failed\njava.io.EOFException\n\tat Needle.run(N.java:1)'),
    });
    assert.deepEqual(textsOf(await search(files, 'needle')), [
      'Failed | java.io.EOFException | at Needle.run(N.java:1)',
    ]);
  });

  it('tells the terminal and an assistant of a match without a date', async (context) => {
    const folder = new LogFolder({ ...ensemble(), 'zk-1/zookeeper.out': OUT_OF_MEMORY });
    const { err } = await runCli(['merge', '.', '--grep', 'OutOfMemory'], { cwd: folder.path });
    assert.match(err, /zk-1\/zookeeper\.out:1: Terminating due to/);
    const client = await connectClient({ folders: [folder] });
    context.after(() => client.dispose());
    const question = { tool: 'merge', input: { grep: 'OutOfMemory' } };
    const { text } = await client.connection.sendRequest<AskAnswer>(requests.ask, question);
    assert.match(text, /Matches without a date: 1, in zk-1.zookeeper\.out\./);
  });

  it("searches above a log's first record in a shared file, and not in the records of the others", async () => {
    const record = (id: number, message: string): string =>
      `zoo${id}-1  | 2026-03-02 10:00:0${id},000 [myid:${id}] - INFO  [main:QuorumPeerMain@152] - ${message}`;
    const lines = [
      record(1, 'Starting quorum peer, myid=1'),
      'zoo2-1  | Using config: /conf/zoo.cfg',
      'zoo1-1  | \twith a second line',
      record(2, 'Starting quorum peer, myid=2'),
      ...[1, 2, 1, 2].map((id) => record(id, 'Purge task is not scheduled.')),
    ];
    const { path: cwd } = new LogFolder({ 'compose.log': `${lines.join('\n')}\n` });
    const found = await runCli(['merge', '.', '--grep', 'Using config'], { cwd });
    assert.match(found.err, /compose\.log:2: zoo2-1 +\| Using config/);
    assert.equal(found.out, '');
    const all = await runCli(['merge', '.'], { cwd });
    assert.match(all.out, /myid=1\n.*with a second line\n/);
  });

  it('lists matches without a date, and names the files that it cannot search', async () => {
    const logs = ensemble();
    const { rows, undated, notes } = await search(
      {
        ...logs,
        'zk-1/zookeeper.out': OUT_OF_MEMORY,
        'zk-2/zookeeper.log': `Will stop on OutOfMemoryError\n${logs['zk-2/zookeeper.log']}`,
        'zk-3/remarks.txt': 'It may be an OutOfMemoryError\n',
      },
      'OutOfMemoryError',
    );
    assert.deepEqual(rows, []);
    assert.deepEqual(undated.map(({ uri, line }) => `${uri.replace(/.*(?=zk-)/, '')}:${line}`).sort(), [
      'zk-1/zookeeper.out:0',
      'zk-2/zookeeper.log:0',
    ]);
    assert.match(notes.join('\n'), /^Not searched: \S*zk-3.remarks\.txt\.$/m);
  });
});

describe('the outline of All Logs', () => {
  it('has the days, their findings, and the events of each', async () => {
    const merged = await merge(unknownCauseLogs([130]), { hidesRoutine: true });
    const [from, to] = [Date.parse('2026-03-02T10:02:11Z'), Date.parse('2026-03-02T10:02:30Z')];
    const { lines } = layOut(merged, {}, [{ from, to, title: 'Incident 1' }]);
    const [day, ...others] = outlineOf(lines, merged.sources);
    assert.deepEqual([day?.name, day?.last, others], ['2026-03-02', lines.length - 1, []]);
    const incident = day?.children.find(({ is }) => is === 'finding') as Section;
    assert.match(lines[incident.first]?.text ?? '', /-- Incident 1 --/);
    assert.ok(incident.children.length > 0);
    for (const { detail, first } of incident.children) {
      assert.match(detail, /^server \d · 10:02:[12]/);
      assert.ok(first <= incident.last);
    }
  });
});

describe('a place in a row', () => {
  const find = (row: string, ...lines: string[]): string | undefined => {
    const found = originalPosition(row.replace('^', ''), row.indexOf('^'), lines);
    return found && lines[found.line]?.slice(found.character);
  };

  it('is found in a line that the row rewords', () =>
    assert.equal(
      find('delete /a, session 0x^1a2b', 'session 0x1a2b cxid 0x1 delete /a'),
      '1a2b cxid 0x1 delete /a',
    ));

  it('is the occurrence with the same text around it, on any line', () => {
    assert.equal(find('to 10.0.0.^2:3888', '[to 2] from 10.0.0.2:40000 to 10.0.0.2:3888'), '2:3888');
    assert.equal(find('Lost | Read ^timed out (X)', 'Lost', 'a.X: Read timed out'), 'timed out');
  });

  it('is not a short number that the line has by chance', () =>
    assert.equal(find('Young GC ^12 ms', '10:12:00 GC(3) Pause 11.8ms'), undefined));
});
