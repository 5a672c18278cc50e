import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { type ToolName, tools } from '../../server/src/features/assistants/tools.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { parseArguments } from '../../server/src/terminal/arguments.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { localAssistant } from '../support/assistant.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LEADER = readFileSync('samples/recorded/incident/zk-5/zookeeper.log', 'utf8');
const CUT = LEADER.indexOf('2026-12-25 17:49:45,794');
const [QUIET, TROUBLE] = [LEADER.slice(0, CUT), LEADER.slice(CUT)];
const SESSION = '0x400021d7c6d0000';

const COMMANDS = [
  ['incidents'],
  ['unusual'],
  ['correlate', '--at', '17:48:40'],
  ['correlate', '--at', '17:48:40', '--format', 'prompt'],
  ['report', '--output', '../report.md'],
  ['session', SESSION],
  ['sessions'],
  ['nodes'],
  ['clocks'],
  ['merge'],
  ['records'],
  ['znodes'],
];

const TOOL_INPUTS: Record<ToolName, Record<string, unknown>> = {
  incidents: {},
  unusual: {},
  correlate: { at: '17:48:40' },
  nodes: {},
  session: { id: SESSION },
  records: { file: 'zk-5/zookeeper.log.gz!/zookeeper.log', fromLine: 1, toLine: 2 },
  search: { text: 'LEADING' },
  merge: { from: '17:48:30', to: '17:48:31' },
  znodes: {},
};

describe('every command and tool', () => {
  it('says the same about a truncated file, and only once', () =>
    fc.assert(
      fc.property(fc.integer({ min: 11, max: 600 }), async (kept) => {
        const content = Buffer.concat([gzipSync(QUIET), gzipSync(TROUBLE).subarray(0, kept)]);
        const cwd = join(new LogFolder({ 'logs/zk-5/zookeeper.log.gz': content }).path, 'logs');
        const assertSaidOnce = (name: string, text: string): void =>
          assert.deepEqual(
            text
              .match(/(?:Incomplete: )?(?<!\S)\S+: only partly read.*/g)
              ?.map((line) => line.replace(/\S*zookeeper\.log\S*/, 'FILE:')),
            ['Incomplete: FILE: only partly read: the gzip data is truncated.'],
            `${name}\n${text.slice(-1500)}`,
          );
        for (const command of COMMANDS) {
          const { out, err } = await runCli([...command, '.'], { cwd });
          assertSaidOnce(command.join(' '), out + err);
        }
        for (const tool of Object.keys(tools) as ToolName[])
          assertSaidOnce(tool, (await localAssistant([cwd]).call(tool, TOOL_INPUTS[tool])).text);
      }),
      { seed: 156, numRuns: 3, endOnFailure: true },
    ));
});

describe('an answer is incomplete', () => {
  it('if a gzip member follows many zeros', async () => {
    const content = Buffer.concat([gzipSync(QUIET), Buffer.alloc(600_000), gzipSync(TROUBLE)]);
    const { path } = new LogFolder({ 'zookeeper.log.gz': content });
    assert.match((await runCli(['incidents', '.'], { cwd: path })).out, /\nIncomplete: .*trailing garbage/);
  });

  it('if a log is deleted after it was found', async () => {
    const { path } = new LogFolder({ 'zk-5/zookeeper.log': LEADER });
    const { snapshot } = await openPaths([path], parseArguments([]).settings);
    rmSync(join(path, 'zk-5/zookeeper.log'));
    assert.match(
      (await incidents(snapshot)).omissions?.[0] ?? '',
      /zookeeper\.log: .*was deleted or renamed/,
    );
  });

  it('for a time after the logs, and says first when they end', async () => {
    const { path } = new LogFolder({ 'zk-5/zookeeper.log': LEADER });
    for (const from of ['2026-12-28', '24h', '2d', 'yesterday']) {
      const { code, out } = await runCli(['incidents', '.', '--from', from], { cwd: path });
      assert.match(
        out,
        /^Incomplete: The server logs end at 2026-12-25 17:5\S+ \S+, before the requested time\.\n/,
      );
      assert.equal(code, 0);
    }
  });
});

describe('incidents --exit-code', () => {
  const codeFor = async (
    files: Record<string, string | Buffer>,
    ...options: string[]
  ): Promise<number | null> =>
    (await runCli(['incidents', '.', '--exit-code', ...options], { cwd: new LogFolder(files).path })).code;
  const truncated = (text: string): Buffer => gzipSync(text).subarray(0, -20);

  it('is 0 for quiet logs', async () => assert.equal(await codeFor({ 'zookeeper.log': QUIET }), 0));

  it('is 3 for a finding, also in logs that were read in part', async () => {
    assert.equal(await codeFor({ 'zookeeper.log': LEADER }), 3);
    assert.equal(await codeFor({ 'zookeeper.log.gz': truncated(LEADER) }), 3);
  });

  it('is 4 for logs that are damaged, old or missing', async () => {
    assert.equal(await codeFor({ 'zookeeper.log.gz': truncated(QUIET) }), 4);
    assert.equal(await codeFor({ 'zookeeper.log': LEADER }, '--from', '24h'), 4);
    assert.equal(await codeFor({ 'readme.txt': 'Nothing here.\n' }), 4);
  });

  it('counts a time from now', async () => {
    const day = new Date(Date.now() - 3 * 86_400_000).toISOString().slice(0, 10);
    const files = { 'zookeeper.log': LEADER.replaceAll('2026-12-25', day) };
    assert.equal(await codeFor(files, '--from', '5d', '--to', 'yesterday'), 3);
    assert.equal(await codeFor(files, '--from', 'yesterday'), 4);
  });
});

it("a session's totals include an application's lines", async () => {
  const { path } = new LogFolder({
    'zk-5/zookeeper.log': LEADER,
    'app.log': [1, 2].map((n) => `2026-12-25 17:49:0${n},000 INFO lock held by 0x400021d7c6d0007\n`).join(''),
  });
  const { out } = await runCli(['session', '0x400021d7c6d0007', '.'], { cwd: path });
  assert.match(out, /Found in +1 log, 2 lines\n +First line .*app\.log:1\n +Last line .*app\.log:2\n/);
});

it('mcp refuses a message that is too large, and goes on', async () => {
  const params = { name: 'session', arguments: { id: 'x'.repeat(11 << 20) } };
  const messages = [
    { jsonrpc: '2.0', id: 1, method: 'tools/call', params },
    { method: 'tools/call', params, jsonrpc: '2.0', id: 'last' },
    { jsonrpc: '2.0', id: 3, method: 'ping' },
  ];
  const input = messages.map((message) => `${JSON.stringify(message)}\n`).join('');
  const { out } = await runCli(['mcp'], { cwd: new LogFolder({}).path, input });
  const replies = out.trim().split('\n');
  assert.equal(replies.length, 3);
  assert.match(replies[0] ?? '', /"id":1,"error".*larger than 8 MiB/);
  assert.match(replies[1] ?? '', /"id":"last","error"/);
  assert.match(replies[2] ?? '', /"result":\{\}/);
});

it("reads a client's log in GBK as it does in UTF-8", async () => {
  const thread = 'main-SendThread(10.0.0.1:2181):ClientCnxn$SendThread@1290';
  const logWith = (error: Buffer): Buffer =>
    Buffer.concat(
      [1, 3, 5, 7].flatMap((second) => [
        Buffer.from(
          `2026-01-08 10:00:0${second},010 [myid:] - WARN  [${thread}] - Session 0x0 for server 10.0.0.1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.\njava.net.ConnectException: `,
        ),
        error,
        Buffer.from('\n'),
      ]),
    );
  const answerFor = async (error: Buffer): Promise<string> =>
    (await runCli(['incidents', '.'], { cwd: new LogFolder({ 'app.log': logWith(error) }).path })).out;
  const inUtf8 = await answerFor(Buffer.from('拒绝连接'));
  assert.match(inUtf8, /refused the connection/);
  assert.equal(await answerFor(Buffer.from('bedcbef8c1acbdd3', 'hex')), inUtf8);
});
