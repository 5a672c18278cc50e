import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import type { IncidentsAnswer } from '../../server/src/protocol/index.ts';
import { chunksWithLineFeeds } from '../../server/src/reading/text/lineEnds.ts';
import { bundle } from '../support/bundles.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type CommandOptions, runCli } from '../support/terminal.ts';

const record = (second: number, level: string, message: string): string =>
  `2024-05-06 07:08:0${second},000 [myid:3] - ${level} [main:QuorumPeerMain@91] - ${message}\n`;
const RECORDS = [
  record(1, 'INFO ', 'Reading configuration from: /etc/zk/zoo.cfg'),
  record(2, 'INFO ', 'Starting quorum peer'),
  record(
    3,
    'ERROR',
    'Unexpected exception, exiting abnormally\njava.io.IOException: No space left on device',
  ),
];
const LOG = RECORDS.join('');
const LARGE_LOG =
  RECORDS[0]! + record(1, 'INFO ', 'Plugin is idle').repeat(70_000) + RECORDS.slice(1).join('');
const withNoBreakSpaces = (log: string): string => log.replaceAll(' ', '\u00a0');

async function causesIn(path: string, options: CommandOptions = {}): Promise<unknown[]> {
  const { out, err } = await runCli(['incidents', path, '--zone', 'UTC', '--json'], options);
  assert.ok(out, err);
  const { incidents, problems } = JSON.parse(out) as IncidentsAnswer;
  return [...incidents.map(({ cause }) => cause.id), ...problems.map(({ title }) => title)];
}

describe('a file and standard input give the same cause', () => {
  const forms: Record<string, string | Buffer> = {
    'utf-16.log': Buffer.from(`\ufeff${LOG}`, 'utf16le'),
    'carriage-returns.log': LOG.replaceAll('\n', '\r'),
    'no-break-spaces.log': withNoBreakSpaces(LOG),
    'no-break-spaces.log.gz': gzipSync(withNoBreakSpaces(LOG)),
    'export.json': JSON.stringify(
      RECORDS.map((message) => ({ message })),
      null,
      2,
    ),
    'large-utf-16.log': Buffer.from(LARGE_LOG, 'utf16le'),
  };
  for (const [name, input] of Object.entries(forms))
    it(name, async () => {
      assert.deepEqual(await causesIn(new LogFolder({ [name]: input }).at(name)), ['disk/full']);
      assert.deepEqual(await causesIn('-', { input }), ['disk/full']);
    });
});

it('records and detect end a line at a lone carriage return, also at the end of a chunk', async () => {
  for (const command of ['records', 'detect'])
    assert.deepEqual(
      await runCli([command, '-'], { input: LOG.replaceAll('\n', '\r') }),
      await runCli([command, '-'], { input: LOG }),
    );
  const chunks = Readable.from(['a\r', 'b\r', '\nc\r'].map((chunk) => Buffer.from(chunk)));
  assert.equal(await text(chunksWithLineFeeds(chunks)), 'a\nb\r\nc\n');
});

describe('large standard input', () => {
  const writingTo = (folder: string): Record<string, string> => ({
    TMPDIR: folder,
    TEMP: folder,
    LOG_LENS_CACHE: folder,
  });

  it('leaves no temporary file and no cache entry', async () => {
    const { path } = new LogFolder();
    assert.deepEqual(await causesIn('-', { input: LARGE_LOG, env: writingTo(path) }), ['disk/full']);
    assert.deepEqual(readdirSync(path), ['bytecode']);
  });

  it('leaves nothing after Ctrl+C', async () => {
    const { path } = new LogFolder();
    const child = spawn(process.execPath, [bundle('cli.js'), 'incidents', '-'], {
      env: { ...process.env, ...writingTo(path) },
    });
    await new Promise((resolve) => child.stdin.write(LARGE_LOG.repeat(2), resolve));
    child.kill('SIGINT');
    await once(child, 'close');
    assert.deepEqual(readdirSync(path), []);
  });

  it('is read without a temporary folder', async () => {
    const env = writingTo(new LogFolder({ file: '' }).at('file/tmp'));
    assert.deepEqual(await causesIn('-', { input: LARGE_LOG, env }), ['disk/full']);
  });
});

it('corrects the clock of standard input with --offset=-=TIME', async () => {
  const startOf = async (...options: readonly string[]): Promise<number> => {
    const { out, err } = await runCli(['incidents', '-', '--zone', 'UTC', '--json', ...options], {
      input: LOG,
    });
    assert.ok(out, err);
    return new Date((JSON.parse(out) as IncidentsAnswer).incidents[0]?.from ?? NaN).getTime();
  };
  assert.equal((await startOf()) - (await startOf('--offset=-=+2s')), 2_000);
});

it("a client's single line gets no step about future logs, unlike the same line in a long log", async () => {
  const input = `[2026-03-02 10:00:00,000] ERROR Unable to resolve address: zk:2181 (org.apache.zookeeper.client.StaticHostProvider)
java.net.UnknownHostException: zk
`;
  const { out } = await runCli(['incidents', '-'], { input });
  assert.match(out, /getent hosts zk/);
  assert.doesNotMatch(out, /new logs/);
  const inFile = async (text: string): Promise<string> =>
    (await runCli(['incidents', new LogFolder({ 'app.log': text }).path])).out;
  assert.doesNotMatch(await inFile(input), /new logs/);
  const routine = '[2026-03-02 09:00:00,000] INFO Handled a request (com.example.Api)\n';
  assert.match(await inFile(routine.repeat(400) + input), /new logs/);
});
