import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type CommandResult, runCli } from '../support/terminal.ts';

const run = (command: string, ...options: string[]): Promise<CommandResult> =>
  runCli([command, 'samples/generated', ...options]);
const at = (time: string): number => Date.parse(`2023-10-25T${time}+08:00`);

describe('a typed time', () => {
  it('covers its whole minute', async () => {
    const { out } = await run('correlate', '--at', '14:17', '--json');
    const { pivot, window, incident } = JSON.parse(out) as Correlation;
    assert.deepEqual([pivot.instant, pivot.resolutionMs, window.to], [at('14:17'), 60_000, at('14:18:05')]);
    assert.match(incident?.title ?? '', /Full GC/);
  });

  it('includes the day of --to, and says how it was read', async () => {
    const { out, err } = await run('merge', '--level', 'error', '--to', '2023-10-25');
    assert.match(out, /14:17:48\.213/);
    assert.match(err, /Using --to 2023-10-25 23:59:59\.999 \+08:00/);
  });

  it('limits incidents, as a line does', async () => {
    for (const start of ['14:17', 'zk-9-node-143/zookeeper.log:228'])
      assert.match((await run('incidents', '--at', start)).out, /^1 incident [^]*Full GC/);
    const { out } = await run('incidents', '--at', '14:35');
    assert.match(out, /^0 incidents[^]*Nearest finding: Packet loss.*14:42:07 \+08:00/);
  });

  it('means the same to assistants', async () => {
    for (const name of ['correlate', 'unusual']) {
      const call = {
        jsonrpc: '2.0',
        id: 1,
        method: 'tools/call',
        params: { name, arguments: { at: '14:17' } },
      };
      const { out } = await runCli(['mcp', 'samples/generated'], { input: `${JSON.stringify(call)}\n` });
      assert.match(out, /Full GC/);
    }
  });
});

describe('an option that is not obeyed', () => {
  it('is a warning', async () => {
    for (const [options, warning] of [
      [['--output=a.md', '--format', 'markdown'], /incidents ignores --output, --format/],
      [['--at', '14:17', '--from', '14:00'], /--at is ignored/],
    ] as const) {
      const { code, out, err } = await run('incidents', ...options);
      assert.deepEqual([code, out.slice(0, 11)], [0, '2 incidents']);
      assert.match(err, warning);
    }
  });

  it('is an error if it is an --at that names no line or time', async () => {
    for (const command of ['incidents', 'unusual'])
      for (const at of ['missing.log:3', 'soon']) {
        const { code, out, err } = await run(command, '--at', at);
        assert.deepEqual([code, out], [2, '']);
        assert.match(err, /missing\.log not found|soon/);
      }
  });

  it('is not --format json', async () =>
    assert.doesNotMatch((await run('nodes', '--format', 'json')).err, /ignores/));
});

describe('notes without a line of ZooKeeper', () => {
  const notes = new LogFolder({
    'notes.md': [
      'Reported at 2023-10-25 14:17.',
      '```',
      '[2023-10-25 14:17:45,900] WARN Queue is full',
      '\tat a.B.c(B.java:1)',
      '2023.10.25 14:17:46.123456 [ 7 ] {} <Error> Insert failed',
      '```',
      '> 23/10/25 14:17:47 WARN Job failed',
      '',
      '> day 298 14:30:00 no known date',
      '- 14:18 paged',
    ].join('\n'),
  });
  const from = (line: number): Promise<CommandResult> =>
    run('correlate', '--json', '--at', `${notes.path}/notes.md:${line}`);

  it('start a correlation from each dated line', async () => {
    const times = {
      1: '14:17',
      3: '14:17:45.900',
      4: '14:17:45.900',
      5: '14:17:46.123',
      7: '14:17:47',
      10: '14:18',
    };
    for (const [line, time] of Object.entries(times))
      assert.equal((JSON.parse((await from(Number(line))).out) as Correlation).pivot.instant, at(time), line);
    assert.doesNotMatch((await from(3)).err, /notes\.md/);
  });

  it("do not lend a line another record's time", async () =>
    assert.match((await from(9)).err, /notes\.md:9 has no date and time/));
});
