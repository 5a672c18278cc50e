import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, it } from 'node:test';
import { formats } from '../../server/src/formats/index.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { ProtocolRecord } from '../../server/src/protocol/records.ts';
import { gcLog, tcpmonLine, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_SHELL } from '../support/platform.ts';
import { type CommandOptions, type CommandResult, runCli, shell } from '../support/terminal.ts';

const incident = new LogFolder({
  'node9/log/zookeeper.log':
    zookeeperLine('10:32:21,662', 'before') +
    zookeeperLine('10:32:31,666', 'Exception when following the leader', 'WARN') +
    'java.net.SocketTimeoutException: Read timed out\n\tat a.B.c(B.java:1)\n',
  'node9/gc.log': gcLog('2023-10-24T10:00:00.000+0800'),
  'node8/zookeeper.log': zookeeperLine('02:32:31,687', 'GOODBYE', 'WARN'),
  'node8/gc.log': gcLog('2023-10-24T02:00:00.000+0000'),
  'notes.md': 'Dear diary\n',
});
const singleLog = new LogFolder({ 'zookeeper.log': zookeeperLine('10:32:31,666', 'LOOKING') });

/** Asserts a usage error: exit code 2, nothing on stdout and one line on stderr. */
async function checkUsageError(
  args: readonly string[],
  message: RegExp,
  options: CommandOptions = {},
): Promise<void> {
  const { code, out, err } = await runCli(args, options);
  assert.deepEqual([code, out], [2, ''], err);
  assert.match(err, /^log-lens: [^\n]+\n$/, 'one line');
  assert.match(err, message);
}

function outputOfSuccess({ code, out, err }: CommandResult): string {
  assert.deepEqual([code, err], [0, '']);
  return out;
}

const correlation = async (args: readonly string[], options: CommandOptions = {}): Promise<Correlation> =>
  JSON.parse(outputOfSuccess(await runCli(['correlate', ...args, '--json'], options))) as Correlation;

const jsonLines = (out: string): ProtocolRecord[] =>
  out
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as ProtocolRecord);

describe('log-lens', { concurrency: 2 }, () => {
  it('--help lists the commands and exit codes', async () => {
    for (const helpArgument of ['--help', '-h', 'help']) {
      const out = outputOfSuccess(await runCli([helpArgument]));
      assert.equal(
        out.match(/(?<=^ {2})\w+(?= [A-Z]{2})/gm)?.join(' '),
        'incidents correlate session unusual merge report share collect',
      );
      assert.match(out, /^More commands: sessions, nodes, znodes, clocks, records, detect, mcp, lsp$/m);
      assert.match(out, /Exit codes: 0 success, 1 nothing found, 2 usage error/);
    }
  });

  it('--help of a command lists only its own options', async () => {
    const out = outputOfSuccess(await runCli(['report', '--help']));
    assert.match(out, /^log-lens report PATH… --output FILE\n/);
    assert.match(out, /^ {2}--incident N /m);
    assert.doesNotMatch(out, /--window/);
    assert.equal(outputOfSuccess(await runCli(['help', 'report'])), out);
  });

  it('--version prints the package version', async () => {
    assert.match(outputOfSuccess(await runCli(['--version'], { input: '' })), /^\d+\.\d+\.\d+\n$/);
  });

  it('takes the time zone and date from the logs if --at omits them', async () => {
    const folder = new LogFolder({
      'zookeeper.log': zookeeperLine('10:32:31,666', 'GOODBYE', 'WARN'),
      'gc.log': gcLog('2023-10-24T10:00:00.000+0800'),
    });
    assert.match(
      outputOfSuccess(await runCli(['correlate', folder.path, '--at', '2023-10-24 10:32:31'])),
      /^Around 2023-10-24 10:32:31\.000 \+08:00 .*\n {2}time zone \+08:00 used by all logs\n/,
    );
    const cluster = join(import.meta.dirname, '../fixtures/incidents/quorum-lost');
    assert.match(
      outputOfSuccess(await runCli(['correlate', cluster, '--at', '02:21:16'])),
      /^Around 2026-12-20 02:21:16\.000 \+08:00 /,
    );
  });

  const usageErrors: [string[], RegExp][] = [
    [[], /missing command\. Use one of .*correlate.*--help/],
    [['dance'], /unknown command dance\. Use one of .*correlate/],
    [['.'], /missing command\. To see what happened, run log-lens incidents \. /],
    [['correlate'], /specify log files or a folder/],
    [['correlate', incident.path], /--at/],
    [['correlate', incident.path, '--at'], /--at/],
    [['correlate', incident.path, '--dance'], /--dance/],
    [
      ['correlate', '/no/such/folder', '--at', '2023-10-24T10:32:31Z'],
      /^log-lens: \/no\/such\/folder: no such file$/m,
    ],
    [['correlate', incident.path, '--at', '2023-10-24T25:32:31'], /expected a time/],
    [['correlate', incident.path, '--at', 'yesterday'], /expected a time such as .* or FILE:LINE/],
    [['correlate', incident.path, '--at', 'gone.log:3'], /gone\.log not found/],
    [['correlate', incident.path, '--at', 'node8/zookeeper.log:0'], /line numbers start at 1/],
    [['correlate', incident.path, '--at', 'node8/zookeeper.log:9'], /Line 9 is past the end/],
    [['correlate', incident.path, '--at', 'notes.md:1'], /notes\.md:1 has no date and time/],
    [
      ['correlate', incident.path, '--at', '2023-10-24T10:32:31Z', '--window', 'wide'],
      /--window wide: .*10s/,
    ],
    [['correlate', incident.path, '--at', '2023-10-24T10:32:31Z', '--window', '-5s'], /--window -5s: /],
    [
      ['correlate', incident.path, '--at', '2023-10-24T10:32:31Z', '--zone', 'Mars'],
      /--zone Mars: .*Asia\/Shanghai/,
    ],
    [['correlate', incident.path, '--at', '2023-10-24T10:32:31Z', '--offset', 'node8'], /--offset node8: /],
    [
      ['correlate', incident.path, '--at', '2023-10-24T10:32:31Z', '--format', 'html'],
      /--format html: .*markdown/,
    ],
    [['records'], /specify a log file/],
    [['records', 'gone.log'], /gone\.log: no such file/],
    [['detect'], /specify one or more files/],
    [['detect', 'gone.log'], /gone\.log: no such file/],
    [['detect', incident.path], /is a directory/],
    [['session'], /specify a session id/],
    [['session', 'mine'], /"mine" is not a session id/],
    [['session', '0x12345678901234567'], /is not a session id/],
  ];
  for (const [args, message] of usageErrors) {
    const commandLine = args.join(' ').replaceAll(incident.path, 'FOLDER');
    it(`refuses "${commandLine}" in one line`, () => checkUsageError(args, message));
  }
});

describe('log-lens correlate', { concurrency: 2 }, () => {
  it('prints the lines of every log as text', async () => {
    const out = outputOfSuccess(
      await runCli(['correlate', '.', '--at', 'node9/log/zookeeper.log:3', '--all'], { cwd: incident.path }),
    );
    assert.equal(
      out,
      `Around 2023-10-24 10:32:31.666 +08:00 on node9/log/zookeeper.log:2 (±5 s)
  time zone +08:00 from the nearby JVM GC log (gc.log)
  Exception when following the leader · java.net.SocketTimeoutException: Read timed out

What happened
  ZooKeeper's state is unknown.

GC pauses by server
  node8  no GC log covers this time: gc.log ends 32 min 32 s earlier
  node9  no GC log covers this time: gc.log ends 32 min 32 s earlier

node8/zookeeper.log:1  21 ms after, the first entry in this log
  time zone UTC from the nearby JVM GC log (gc.log); times shown in +08:00
  +0.021 s  10:32:31.687 +08:00  1  WARN  GOODBYE

node8/gc.log:1  ends 32 min 32 s earlier (10:00:00 +08:00)
  time zone UTC from the log's timestamps; times shown in +08:00

node9/gc.log:1  ends 32 min 32 s earlier (10:00:00 +08:00)
  time zone +08:00 from the log's timestamps
`,
    );
  });

  it('prints Markdown', async () => {
    const out = outputOfSuccess(
      await runCli(['correlate', '.', '--at', 'node9/log/zookeeper.log:2', '--all', '--format', 'markdown'], {
        cwd: incident.path,
      }),
    );
    assert.match(
      out,
      /^### Around 2023-10-24 10:32:31\.666 \+08:00 on node9\/log\/zookeeper\.log:2 \(±5 s\)\n/,
    );
    assert.match(out, /^\| \+0\.021 s \| 10:32:31\.687 \+08:00 \| 1 \| WARN \| `GOODBYE` \|$/m);
  });

  it('prints JSON with 1-based lines, for both --json and --format json', async () => {
    const at = ['correlate', '.', '--at', 'node9/log/zookeeper.log:4'];
    const [first, second] = await Promise.all([
      runCli([...at, '--json'], { cwd: incident.path }),
      runCli([...at, '--format', 'json'], { cwd: incident.path }),
    ]);
    assert.equal(outputOfSuccess(first), outputOfSuccess(second));
    const { pivot, logs, scope } = JSON.parse(first.out) as Correlation;
    assert.deepEqual([pivot.line, pivot.endLine, pivot.uri], [2, 4, incident.uri('node9/log/zookeeper.log')]);
    assert.deepEqual([logs[0]?.nearest?.line, logs[0]?.hits[0]?.endLine], [1, 1]);
    assert.equal(logs.length, 3);
    assert.deepEqual(scope, { name: 'paths', reason: 'the specified paths' });
  });

  it('finds FILE:LINE relative to the current folder or a PATH, or by its full path', async () => {
    const elsewhere = new LogFolder({ 'here/x': '' });
    const cwd = elsewhere.path;
    const cases: [string[], string, string][] = [
      [['node8', 'node9'], 'node9/log/zookeeper.log:2', incident.path],
      [[incident.path], 'node9/log/zookeeper.log:2', cwd],
      [[incident.at('node8'), incident.at('node9')], 'log/zookeeper.log:2', cwd],
      [[incident.at('node8')], incident.at('node9/log/zookeeper.log:2'), cwd],
      [
        [incident.at('node9/log/zookeeper.log'), incident.at('node8/zookeeper.log')],
        'log/zookeeper.log:2',
        cwd,
      ],
    ];
    for (const [paths, at, from] of cases) {
      const { pivot, logs } = await correlation([...paths, '--at', at, '--zone', 'UTC'], { cwd: from });
      assert.equal(pivot.uri, incident.uri('node9/log/zookeeper.log'), at);
      assert.equal(pivot.line, 2);
      assert.ok(
        logs.some(({ uri }) => uri === incident.uri('node8/zookeeper.log')),
        at,
      );
    }
  });

  it('accepts a time with an offset, or uses --zone', async () => {
    const forms = [
      ['2023-10-24T10:32:31.666+08:00'],
      ['2023-10-24 10:32:31,666+0800'],
      ['2023-10-24T02:32:31.666Z'],
      ['2023-10-24T10:32:31.666', '--zone', 'Asia/Shanghai'],
      ['2023-10-24 10:32:31,666', '--zone', '+08:00'],
      ['2023-10-23 22:32:31.666', '--zone', '-04:00'],
      ['2023-10-23 22:32:31.666', '--zone=America/New_York'],
    ];
    for (const form of forms) {
      const { pivot, logs } = await correlation([incident.path, '--at', ...form]);
      assert.equal(pivot.instant, 1698114751666, form.join(' '));
      assert.equal(logs.length, 4, 'every log is queried');
    }
  });

  it('shows times in the given time zone', async () => {
    const out = outputOfSuccess(
      await runCli(['correlate', incident.path, '--at', '2023-10-24 10:32:31', '--zone', 'Asia/Shanghai']),
    );
    assert.match(out, /^Around 2023-10-24 10:32:31\.000 \+08:00 \(±5 s\)\n/);
  });

  it('uses the new UTC offset for a time just after a daylight saving change', async () => {
    const { pivot } = await correlation([
      incident.path,
      '--at',
      '2023-03-26 03:30:00',
      '--zone',
      'Europe/Berlin',
    ]);
    assert.equal(pivot.instant, Date.UTC(2023, 2, 26, 1, 30));
  });

  it('applies --zone only to logs that have no offset of their own', async () => {
    const { logs } = await correlation([incident.path, '--at', '2023-10-24T10:32:31Z', '--zone', '+09:00']);
    const zones = logs.map(({ uri, zone }) => [uri.slice(incident.uri().length + 1), zone.name]);
    assert.deepEqual(Object.fromEntries(zones), {
      'node8/zookeeper.log': '+09:00',
      'node9/log/zookeeper.log': '+09:00',
      'node8/gc.log': '+00:00',
      'node9/gc.log': '+08:00',
    });
  });

  it("corrects a server's clock with --offset, which can be repeated", async () => {
    const { pivot, logs } = await correlation(
      ['.', '--at', 'node9/log/zookeeper.log:2', '--offset', 'node8=+21ms', '--offset', 'node9=-2s'],
      { cwd: incident.path },
    );
    assert.equal(pivot.instant, 1698114753666);
    const other = logs.find(({ uri }) => uri === incident.uri('node8/zookeeper.log'));
    assert.deepEqual([other?.offsetMs, other?.nearest?.deltaMs], [21, -2000]);
  });

  it('uses the --window size', async () => {
    const spans: Record<string, number> = {
      '10s': 10_000,
      '500ms': 500,
      '2min': 120_000,
      '1h': 3_600_000,
      '7': 7000,
    };
    for (const [window, halfWidthMs] of Object.entries(spans)) {
      const answer = await correlation([incident.path, '--at', '2023-10-24T10:32:31Z', '--window', window]);
      assert.equal(answer.window.to - answer.window.from, 2 * halfWidthMs, window);
    }
  });

  it("says when a log's time zone is only assumed", async () => {
    const { logs } = await correlation([singleLog.path, '--at', '2023-10-24T14:32:31.666Z']);
    assert.deepEqual(
      logs.map(({ zone, landing }) => [zone.name, zone.assumed, landing]),
      [['America/New_York', true, 'exact']],
    );
  });

  it('exits with 1 and a message if there are no logs', async () => {
    const empty = new LogFolder({ 'notes.md': 'Dear diary\n' });
    const { code, err } = await runCli(['correlate', empty.path, '--at', '2023-10-24T10:32:31Z']);
    assert.deepEqual([code, err], [1, 'log-lens: no logs found in the given paths\n']);
  });

  it('says why a named file is not used', async () => {
    const { code, err } = await runCli(
      ['correlate', 'node8/zookeeper.log', 'notes.md', '--at', 'node8/zookeeper.log:1', '--zone', 'UTC'],
      { cwd: incident.path },
    );
    assert.equal(code, 1, 'there is no other log');
    assert.match(err, /^log-lens: notes\.md is not in a supported log format: [^\n]+\n$/);
  });
});

describe('log-lens records', { concurrency: 2 }, () => {
  it('prints one JSON object per record, with 1-based lines', async () => {
    const out = outputOfSuccess(
      await runCli(['records', 'node9/log/zookeeper.log', 'node9/gc.log'], { cwd: incident.path }),
    );
    assert.deepEqual(
      jsonLines(out).map(({ file, line, endLine, time, format, node }) => [
        file,
        line,
        endLine,
        time,
        format,
        node,
      ]),
      [
        ['node9/log/zookeeper.log', 1, 1, '2023-10-24T10:32:21.662+08:00', 'zookeeper', 'node9'],
        ['node9/log/zookeeper.log', 2, 4, '2023-10-24T10:32:31.666+08:00', 'zookeeper', 'node9'],
        ['node9/gc.log', 1, 1, '2023-10-24T10:00:00.000+08:00', 'gc', 'node9'],
      ],
    );
  });

  it('reads standard input', async () => {
    const input = zookeeperLine('10:32:31,666', 'LOOKING') + '\tat a.B.c(B.java:1)\n';
    const args = ['records', '-', '--zone', 'Asia/Shanghai'];
    const [record] = jsonLines(outputOfSuccess(await runCli(args, { input })));
    assert.deepEqual(
      [record?.file, record?.line, record?.endLine, record?.time, record?.zone],
      ['-', 1, 2, '2023-10-24T10:32:31.666+08:00', 'Asia/Shanghai'],
    );
    const [sample] = jsonLines(
      outputOfSuccess(await runCli(args, { input: tcpmonLine(1698114751).repeat(3) })),
    );
    assert.deepEqual([sample?.instant, sample?.fields['RetransTotal']], [1698114751000, 1]);
  });

  it('reads pipes', NEEDS_SHELL, async () => {
    const { code, out } = await shell(
      'mkfifo a.pipe b.pipe; cat gc.log > a.pipe & cat gc.log > b.pipe & log_lens records a.pipe b.pipe; rm a.pipe b.pipe',
      { cwd: incident.at('node9') },
    );
    assert.equal(code, 0);
    const files = jsonLines(out).map(({ file }) => file);
    assert.deepEqual(files, ['a.pipe', 'b.pipe']);
    const detected = await shell(
      'mkfifo a.pipe; cat gc.log > a.pipe & log_lens detect a.pipe --json; rm a.pipe',
      { cwd: incident.at('node9') },
    );
    const [detection] = JSON.parse(detected.out) as { format: string }[];
    assert.equal(detection?.format, 'gc');
  });

  it('streams all of a large standard input', async () => {
    const lines = 30_000;
    const input = zookeeperLine('10:32:31,666', 'x'.repeat(100)).repeat(lines);
    const out = outputOfSuccess(await runCli(['records', '-', '--zone', 'UTC'], { input }));
    const records = out.trimEnd().split('\n');
    assert.equal(records.length, lines);
    assert.equal((JSON.parse(records.at(-1)!) as ProtocolRecord).line, lines);
  });

  it('refuses standard input that is not a log', () =>
    checkUsageError(['records', '-'], /-: standard input is not in a supported log format/, {
      input: 'Dear diary\n',
    }));

  it('exits quietly when the pipe is closed', NEEDS_SHELL, async () => {
    const big = new LogFolder({
      'zookeeper.log': zookeeperLine('10:32:31,666', 'x'.repeat(100)).repeat(40_000),
    });
    const { out, err } = await shell(
      '(log_lens records zookeeper.log --zone UTC; echo "code $?" >&2) | head -1',
      {
        cwd: big.path,
      },
    );
    assert.equal(out.split('\n').length, 2);
    assert.equal(err, 'code 0\n');
  });

  it('keeps its exit code when its warnings go to the closed pipe too', NEEDS_SHELL, async () => {
    const big = new LogFolder({
      'zookeeper.log': zookeeperLine('10:32:31,666', 'word '.repeat(200)).repeat(2_000),
    });
    // The warning about the assumed time zone follows the output.
    const { err } = await shell('(log_lens merge . 2>&1; echo "code $?" >&2) | head -1', { cwd: big.path });
    assert.equal(err, 'code 0\n');
  });

  it('exits with 2 and says why if a file is not a log, but prints the other records', async () => {
    const { code, out, err } = await runCli(['records', 'notes.md', 'node8/zookeeper.log'], {
      cwd: incident.path,
    });
    assert.equal(code, 2);
    assert.equal(jsonLines(out).length, 1);
    assert.match(err, /^log-lens: notes\.md: [^\n]+\n$/);
  });

  it('exits with 1 for a folder without logs', async () => {
    const folder = new LogFolder({ 'notes.md': 'Dear diary\n' });
    assert.deepEqual(await runCli(['records', folder.path]), { code: 1, out: '', err: '' });
  });
});

describe('log-lens session', { concurrency: 2 }, () => {
  it('decodes the id', async () => {
    const { reason, ...decoded } = JSON.parse(
      outputOfSuccess(await runCli(['session', '0x2001776d0d90000', '--json'])),
    ) as Record<string, unknown>;
    assert.deepEqual(decoded, {
      id: '0x2001776d0d90000',
      myid: 2,
      counter: 0,
      stampMs: 393_662_681,
      clock: 'monotonic',
      hash: 0xd2d91776 | 0,
    });
    assert.match(String(reason), /^The timestamp is host uptime /);
  });

  it('accepts hex, decimal and negative decimal ids, with options before or after', async () => {
    const forms: [string[], string][] = [
      [['0x2001776d0d90000', '--json'], '0x2001776d0d90000'],
      [['144140987153317888', '--json'], '0x2001776d0d90000'],
      [['--json', '144140987153317888'], '0x2001776d0d90000'],
      [['2001776d0d90000', '--json'], '0x2001776d0d90000'],
      [['-71916856514445312', '--json'], '0xff00800002180000'],
      [['--json', '-71916856514445312'], '0xff00800002180000'],
    ];
    for (const [args, id] of forms) {
      const decoded = JSON.parse(outputOfSuccess(await runCli(['session', ...args]))) as { id: string };
      assert.equal(decoded.id, id, args.join(' '));
    }
  });

  it('prints text by default', async () => {
    assert.equal(
      outputOfSuccess(await runCli(['session', '0x2001776d0d90000']))
        .split('\n')
        .slice(0, 4)
        .join('\n'),
      `Session 0x2001776d0d90000 = 0x02 001776d0d9 0000
  myid       0x02          2
  timestamp  0x001776d0d9  host uptime 4 d 13:21:02.681 when the server took its role (not a date)
  counter    0x0000        0`,
    );
  });
});

describe('log-lens detect', { concurrency: 2 }, () => {
  it('names the format and layout, or why each format does not fit', async () => {
    const { code, out, err } = await runCli(
      ['detect', 'node9/log/zookeeper.log', 'node9/gc.log', 'notes.md'],
      {
        cwd: incident.path,
      },
    );
    assert.deepEqual([code, err], [0, '']);
    assert.match(out, /^node9\/log\/zookeeper\.log: zookeeper \(\d+ %\), log4j [^\n]+$/m);
    assert.match(out, /^node9\/gc\.log: gc \(\d+ %\), [^\n]+$/m);
    const refusals = /^notes\.md: not recognised\n((?: {2}not [\w-]+: [^\n]+\n)+)$/m.exec(out)?.[1] ?? '';
    assert.equal(refusals.match(/\n/g)?.length, formats.length);
  });

  it('prints versions with their lines, the time zone with its source, and the line count', async () => {
    const linePrefix = '2026-11-23 08:14:27,179 [myid:] - INFO  [main:Environment@98] - ';
    const folder = new LogFolder({
      'node1/zookeeper.log': `${linePrefix}x\n${linePrefix}Server environment:zookeeper.version=3.8.0-5a02, built on 2022-02-25\n${linePrefix}Server environment:java.version=17.0.15\n`,
      'node1/gc.log':
        '[2026-11-23T08:14:27.179+0800][0.009s][info][gc] Using G1\n[2026-11-23T08:14:27.179+0800][0.009s][info][gc,init] Version: 17.0.15+6-Debian (release)\n' +
        gcLog('2026-11-23T08:14:27.179+0800'),
      'node2/gc.log':
        'OpenJDK 64-Bit Server VM (25.131-b12) for linux-amd64 JRE (1.8.0_131-b12), built on x\nCommandLine flags: -XX:+UseConcMarkSweepGC\n1.111: [GC (Allocation Failure) 10K->1K(20K), 0.0100000 secs]\n',
      'metrics.txt': tcpmonLine(1698114690),
    });
    const files = ['node1/zookeeper.log', 'node1/gc.log', 'node2/gc.log', 'metrics.txt'];
    const out = outputOfSuccess(await runCli(['detect', ...files], { cwd: folder.path }));
    const details = out.split('\n').filter((line) => line.startsWith('  '));
    assert.deepEqual(details, [
      '  time zone +08:00 from the nearby JVM GC log (gc.log)',
      '  ZooKeeper 3.8.0-5a02, built on 2022-02-25 (line 2)',
      '  JDK 17.0.15 (line 3)',
      '  3 lines',
      "  time zone +08:00 from the log's timestamps",
      '  Collector G1 (line 1)',
      '  JDK 17.0.15+6-Debian (line 2)',
      '  3 lines',
      '  JDK 1.8.0_131-b12 (line 1)',
      '  Collector ConcMarkSweepGC (line 2)',
      '  3 lines',
      '  time zone UTC because the timestamps are Unix time',
      '  tcpmon c5d6cc9 (2023-10-11 19:06) or later (line 1)',
      '  1 line',
    ]);
  });

  it('infers the version range of a server without a banner from its messages', async () => {
    const log =
      zookeeperLine('10:00:00,000', 'LOOKING') +
      zookeeperLine('10:00:01,000', 'Committing global session 0x2001776d0d90000').replace(
        'main:QuorumPeer',
        'CommitProcessor:2:LeaderSessionTracker',
      );
    const folder = new LogFolder({ 'zookeeper.log': log });
    const out = outputOfSuccess(await runCli(['detect', 'zookeeper.log', '--json'], { cwd: folder.path }));
    const [found] = JSON.parse(out) as { clues: unknown; lines: number }[];
    assert.deepEqual(found?.clues, [{ what: 'ZooKeeper', value: '3.6 or later', line: 2 }]);
    assert.equal(found.lines, 2);
  });

  it('prints the format, the confidence and the rejected formats with --json', async () => {
    const out = outputOfSuccess(
      await runCli(['detect', 'node9/gc.log', 'notes.md', '--json'], { cwd: incident.path }),
    );
    const found = JSON.parse(out) as {
      file: string;
      format: string | null;
      confidence: number;
      refusals: unknown[];
    }[];
    assert.deepEqual(
      found.map(({ file, format, refusals }) => [file, format, refusals.length]),
      [
        ['node9/gc.log', 'gc', formats.length - 1],
        ['notes.md', null, formats.length],
      ],
    );
    assert.ok(found[0]!.confidence > 0.5 && found[1]!.confidence < 0.5);
  });

  it('exits with 1 when nothing is recognised, and prints no control characters from the file', async () => {
    const folder = new LogFolder({ 'odd.log': '\u001b[31mred\u0007\u202e\n' });
    const { code, out } = await runCli(['detect', 'odd.log'], { cwd: folder.path });
    assert.equal(code, 1);
    // eslint-disable-next-line no-control-regex -- a terminal must not see those
    assert.doesNotMatch(out, /[\u0000-\u0009\u000b-\u001f\u202e]/);
  });

  it('reads standard input', async () => {
    assert.match(
      outputOfSuccess(await runCli(['detect', '-'], { input: zookeeperLine('10:00:00,000', 'x') })),
      /^-: zookeeper /,
    );
  });
});

it('log-lens runs from a copy of dist without node_modules', async () => {
  const folder = new LogFolder();
  const { bundle } = await import('../support/bundles.ts');
  cpSync(dirname(bundle('cli.js')), folder.at('bin'), { recursive: true });
  const out = execFileSync(process.execPath, [folder.at('bin/cli.js'), 'session', '0x2001776d0d90000'], {
    cwd: '/',
    encoding: 'utf8',
  });
  assert.match(out, /^Session 0x2001776d0d90000 = 0x02 001776d0d9 0000\n/);
});
