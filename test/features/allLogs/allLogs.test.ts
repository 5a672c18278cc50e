import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { parsePattern } from '../../../client/src/views/allLogs/filters.ts';
import { layOut } from '../../../client/src/views/allLogs/layout.ts';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { logLine } from '../../../server/src/features/allLogs/logLine.ts';
import { charts } from '../../../server/src/features/timeline/charts.ts';
import {
  type AskAnswer,
  asciiPunctuation,
  type LogFilter,
  requests,
} from '../../../server/src/protocol/index.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { type AnyFiles, ensemble, follows, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { syslog, timeAt } from '../../support/recurringDropouts.ts';
import { runCli } from '../../support/terminal.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';
import { lineWith, snapshotIn } from './support.ts';

const SAMPLE = join(import.meta.dirname, '../../../samples/recorded/incident');

async function textOf(
  files: AnyFiles,
  filter: LogFilter,
  incidents: Parameters<typeof layOut>[2] = [],
): Promise<string> {
  const merged = await allLogs(await snapshotIn(new LogFolder(files)), { filter });
  return layOut(merged, filter, incidents)
    .lines.map(({ text }) => text)
    .join('\n');
}

const cli = (files: AnyFiles, command: string, ...options: string[]): ReturnType<typeof runCli> =>
  runCli([command, '.', '--zone', 'UTC', ...options], { cwd: new LogFolder(files).path });

const every = (period: number, text: string, first = 0): [number, string][] =>
  Array.from({ length: 600 / period }, (_, index) => [first + index * period, text]);

describe('All Logs', () => {
  it('shows the trigger directly above the timeout', async () => {
    const from = Date.parse('2026-03-02T10:02:11.250Z');
    const incident = { from, to: from, title: 'Incident 1: Cause unknown · server 1' };
    const text = await textOf(
      unknownCauseLogs([130]),
      { hidesRoutine: true, unlike: ['Pushed metrics in … ms'] },
      [incident],
    );
    const lines = text.split('\n');
    assert.equal(lines[0], '14 of 468 records | times in UTC');
    assert.deepEqual(lines.slice(-6, -1), [
      '... 2 min 8 s',
      '10:02:10      1  messages  fwreload: replacing firewall rules, 4100 entries',
      '10:02:11.250  -- Incident 1: Cause unknown | server 1 --',
      '10:02:21.250  3  ERROR     Unexpected exception in LearnerHandler | Read timed out (SocketTimeoutException)',
      '10:02:21.375  3  WARN      ******* GOODBYE /10.0.0.1:41000 ********',
    ]);
  });

  it('folds an unbroken flood, but not the same warning at long intervals', async () => {
    const warnings = (step: number): string[] =>
      [0, 1, 2, 3, 4, 5].map((index) => `${timeAt(60 + index * step)} WARN Quota: Limit ${index} reached`);
    const rows = async (step: number): Promise<unknown> =>
      (await textOf(ensemble({ 1: warnings(step) }), { hidesRoutine: true })).match(
        /(?:\[\dx.*\] )?Limit \d/g,
      );
    assert.deepEqual(await rows(1), ['[6x, max 5] Limit 0']);
    assert.deepEqual(
      await rows(20),
      [0, 1, 2, 3, 4, 5].map((index) => `Limit ${index}`),
    );
  });

  it('searches rotated and compressed logs, and stack traces, in any case', async () => {
    const older = serverLog(
      1,
      '09:00:00 WARN Follower: Exception when following the leader\njava.io.EOFException\n\tat Needle.run',
    );
    const files = {
      ...ensemble({ 2: ['10:01:00 INFO Tool: a needle'] }),
      'zk-1/zookeeper.log.1.gz': gzipSync(older),
    };
    const times = async (input: string): Promise<unknown> =>
      (await textOf(files, { grep: [parsePattern(input)] })).match(/^\d\d:\d\d/gm);
    assert.deepEqual(await times('needle'), ['09:00', '10:01']);
    assert.deepEqual(await times('Needle'), ['09:00']);
    assert.deepEqual(await times('/NEEDLE$/i'), ['10:01']);
  });

  it('shows a transaction once for all servers, and uses only ASCII in generated text', async () => {
    const { snapshot } = await openPaths([SAMPLE], DEFAULT_SETTINGS);
    const { lines } = layOut(await allLogs(snapshot, { filter: { hidesRoutine: true } }), {}, []);
    const text = lines.map((line) => line.text).join('\n');
    assert.deepEqual(text.match(/zxid 0x100000076.*/g), ['zxid 0x100000076 (on 5 servers)']);
    assert.match(text, /gc\.log .* MB -> /);
    assert.doesNotMatch(text, /[^\n -~]/);
    assert.equal(asciiPunctuation('it’s 3× 1–2\u00a0ms\u200b（连接）'), "it's 3x 1-2 ms (连接)");
  });

  it('stops a runaway pattern, and answers other requests meanwhile', async () => {
    const folder = new LogFolder(ensemble({ 1: [`10:01:00 INFO Tool: ${'a'.repeat(80)}!`] }));
    const snapshot = await snapshotIn(folder);
    const runaway = allLogs(snapshot, { filter: { grep: [parsePattern('/(a+)+$/')] } });
    const other = allLogs(snapshot, { filter: { grep: [parsePattern('/a+!/')] } });
    assert.equal((await Promise.race([runaway, other])).rows.length, 1);
    await assert.rejects(runaway, /The pattern \/\(a\+\)\+\$\/ takes too long/);
  });
});

describe('routine', () => {
  const kept = async (messages: [number, string][], jobs: number[]): Promise<string[]> => {
    const files = {
      ...unknownCauseLogs(jobs),
      'zk-1/messages': syslog([...every(10, 'sshd: login'), ...messages]),
    };
    return (await cli(files, 'merge', '--hide-routine', '--server', 'zk-1')).out.match(/10:\d\d:\d\d/g) ?? [];
  };

  it('is what comes steadily, even if it reports a failure', async () => {
    assert.deepEqual(await kept(every(30, 'cron: tick'), [130]), []);
    assert.deepEqual(await kept(every(30, 'cron: job failed'), [130]), []);
  });

  it('is never a steady message that comes mostly before incidents', async () => {
    assert.equal((await kept(every(100, 'cron: tick', 50), [50, 150, 250, 450, 550])).length, 6);
  });

  it('is not the one run of a job that an incident follows', async () => {
    assert.deepEqual(await kept(every(100, 'cron: tick', 50), [250]), ['10:04:10']);
  });

  it('is a probe, but not a heavy command', async () => {
    const files = ensemble({
      1: ['10:01:00 INFO NIOServerCnxn: Processing dump command from /10.0.0.9:4000'],
    });
    assert.deepEqual((await cli(files, 'merge', '--hide-routine')).out.match(/\w+ command/g), [
      'dump command',
    ]);
  });
});

describe('filters outside the editor', () => {
  it('combine, and the terminal counts what they hid', async () => {
    const options = '--level warn --server 3 --server 2 --grep timed.out --grep GOODBYE --hide :41001';
    const { out, err, code } = await cli(unknownCauseLogs(), 'merge', ...options.split(' '));
    assert.deepEqual(out.match(/10:\S+/g), ['10:02:21.250', '10:02:21.375']);
    assert.match(err, /470 of 472 records hidden\n$/);
    assert.equal(code, 0);
  });

  for (const [option, value, message] of [
    ['--grep', '(', /\/\(\/ is not a valid regular expression: Unterminated group/],
    ['--server', '7', /No log belongs to server 7\. Servers: 1, 2, 3\./],
    ['--level', 'loud', /--level loud: use trace, debug/],
  ] as const)
    it(`refuse ${option} ${value}`, async () => {
      const { err, code } = await cli(ensemble(), 'merge', option, value);
      assert.match(err, message);
      assert.equal(code, 2);
    });

  it('serve an assistant', async (context) => {
    const client = await connectClient({ folders: [new LogFolder(unknownCauseLogs())] });
    context.after(() => client.dispose());
    const input = { from: '2026-03-02T10:02:00', to: '2026-03-02T10:02:22', hide: 'Pushed' };
    const { text } = await client.connection.sendRequest<AskAnswer>(requests.ask, { tool: 'merge', input });
    assert.deepEqual(text.match(/ruok|Session|Pushed|fwreload|timed out|GOODBYE/g), [
      'fwreload',
      'timed out',
      'GOODBYE',
    ]);
  });

  it('show a transaction once in a terminal, and every copy in JSON', async () => {
    const logs = [1, 2, 3].map((myid) => join(SAMPLE, `zk-${myid}/version-2/log.100000001`));
    const at = '2026-12-25T17:49:45.795+08:00';
    const args = ['merge', ...logs, '--from', at, '--to', at];
    assert.match((await runCli(args)).out, /^[^\n]*zxid 0x100000076 \(on 3 servers\)\n$/);
    assert.equal((await runCli([...args, '--json'])).out.trimEnd().split('\n').length, 3);
  });
});

describe('a correlation', () => {
  const files = unknownCauseLogs([130]);
  const at = `zk-3/zookeeper.log:${lineWith(files['zk-3/zookeeper.log'], 'ERROR') + 1}`;

  it('has a rare message before the trouble, and no usual one', async () => {
    const { out } = await cli(files, 'correlate', '--at', at);
    assert.match(out, /In time order\n.*fwreload.*\n.*rejoined.*\n\nAt this moment\n {2}server 1 /);
  });

  it('finds it among many other logs', async () => {
    const others = Object.fromEntries(
      Array.from({ length: 45 }, (_, index) => [
        `app-${index}/messages`,
        syslog(every(10, `job${index}: ok`)),
      ]),
    );
    const { out } = await cli({ ...files, ...others }, 'correlate', '--at', at);
    assert.match(out, /In time order\n.*fwreload.*\n.*rejoined.*\n\nAt this moment\n {2}server 1 /);
  });

  it('ignores what a server logs as it starts again', async () => {
    const restart = [runs('10:01:00'), starts('10:01:00.300'), '10:01:00.900 INFO Plugin: Warming up'];
    const logs = ensemble({ 1: [...restart, '10:01:01 INFO QuorumPeer: LOOKING', follows('10:01:02')] });
    const line = lineWith(logs['zk-1/zookeeper.log'], 'Warming up') + 2;
    const { out } = await cli(logs, 'correlate', '--at', `zk-1/zookeeper.log:${line}`);
    assert.match(out, /restarted/);
    assert.doesNotMatch(out, /Warming up|more line/);
  });

  it('has a change from a minute before the trouble, but nothing after the line', async () => {
    const messages = syslog([...every(10, 'sshd: login'), [60, 'yum: update'], [143, 'monit: alert']]);
    const { out } = await cli({ ...files, 'zk-1/messages': messages }, 'correlate', '--at', at);
    assert.match(out, /In time order\n.*yum: update.*\n.*rejoined.*\n\nAt this moment\n {2}server 1 /);
  });
});

describe('a message in the timeline', () => {
  for (const [message, unit, values] of [
    ['Follower ping() takes #', 'ms', [468, 12]],
    ['scan[77] of 10.0.0.1:2181 found # entries', '', [468, 12]],
    ['Flushed # MB in 3 steps', 'MB', [468, 12]],
    ['Woke session #', 'times', [1, 1]],
  ] as const)
    it(`plots "${message}"`, async () => {
      const lines = [468, 12].map(
        (value, index) => `10:01:0${index} INFO Tool: ${message.replace('#', `${value}`)}`,
      );
      const files = ensemble({ 1: lines });
      const folder = new LogFolder(files);
      const snapshot = await snapshotIn(folder);
      const location = {
        uri: folder.uri('zk-1/zookeeper.log'),
        line: lineWith(files['zk-1/zookeeper.log'], 'Tool'),
      };
      const [chart] = await charts(snapshot, {}, { messages: [await logLine(snapshot, location, {})] });
      assert.deepEqual([chart?.unit, chart?.lines.map((line) => line.values)], [unit, [values]]);
    });
});
