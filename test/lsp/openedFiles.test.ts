import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import * as fc from 'fast-check';
import {
  type Correlation,
  type IncidentsAnswer,
  notifications,
  type RecogniseAnswer,
  requests,
} from '../../server/src/protocol/index.ts';
import type { Files } from '../support/diagnosis.ts';
import { EXPORTS, lineEvents } from '../support/exports.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { type Client, connectClient } from '../support/lspClient.ts';
import { filesOfRun } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

const SESSION = '0x200000af4800001';
const LANGUAGES: Readonly<Record<string, string>> = { json: 'json', jsonl: 'jsonl', md: 'markdown' };

async function withServer(
  files: Files,
  use: (client: Client, folder: LogFolder) => Promise<void>,
): Promise<void> {
  const folder = new LogFolder(files);
  const client = await connectClient({ folders: [folder], settings: { zones: { '*': 'UTC' } } });
  try {
    await use(client, folder);
    assert.deepEqual(
      client.messages.filter((message) => /Error/.test(message)),
      [],
    );
  } finally {
    client.dispose();
  }
}

/** Opens a file as an editor does, and the converted log if it has one. */
async function open(
  { connection }: Client,
  uri: string,
  text: string,
  isPlain = false,
): Promise<RecogniseAnswer> {
  const params = { uri, name: uri.split('/').at(-1), head: text.slice(0, 30_000) };
  const answer = await connection.sendRequest<RecogniseAnswer>(requests.recognise, params);
  const language = isPlain ? undefined : (LANGUAGES[uri.split('.').at(-1)!] ?? answer.languageId);
  const textDocument = { uri, languageId: language ?? 'plaintext', version: 1, text };
  await connection.sendNotification('textDocument/didOpen', { textDocument });
  await connection.sendNotification(notifications.openTabs, { uris: [uri, answer.convertedUri ?? uri] });
  return answer;
}

function positionOf(text: string, word: string): [line: number, character: number] {
  const lines = text.slice(0, text.indexOf(word) + 1).split('\n');
  return [lines.length - 1, lines.at(-1)!.length];
}

const incidentsOf = async (client: Client): Promise<IncidentsAnswer> =>
  (await client.execute('logLens.incidents')) as IncidentsAnswer;

describe('opening any file', () => {
  const RUNS = ['leaderCutOff', 'failedStarts', 'lateJoin', 'limits', 'stalledDisks/slow', 'wrongPorts'];
  const OTHERS = {
    'notes.txt': readFileSync(join(import.meta.dirname, '../fixtures/notes/notes.txt'), 'utf8'),
    'ticket.md': `Who had session ${SESSION}?\n`,
    'ids.txt': `session ${SESSION}\n`,
    'zk-1/srvr.txt':
      'Zookeeper version: 3.8.0\nLatency min/avg/max: 0/900/9000\nOutstanding: 2000\nZxid: 0x100000002\nMode: follower\nNode count: 5\n',
    'unknown.json': JSON.stringify(
      ['1', '2', '3'].map((second) => ({
        entry: zookeeperLine(`10:32:3${second},000`, `Expiring session ${SESSION}`),
      })),
      undefined,
      2,
    ),
  };
  const inputs = fc.tuple(fc.constantFrom(...RUNS), fc.boolean(), fc.nat());
  for (const [seed, [form, write]] of [['log files'] as const, ...Object.entries(EXPORTS)].entries())
    it(`changes no finding from ${form}`, () =>
      fc.assert(
        fc.property(inputs, ([run, isPlain, offset]) => {
          const logs = filesOfRun(run);
          const files = { ...OTHERS, ...(write ? { [form]: write(lineEvents(logs).reverse()) } : logs) };
          return withServer(files, async (client, folder) => {
            const before = await incidentsOf(client);
            assert.ok(before.servers > 0);
            for (const [name, text] of Object.entries(files)) {
              await open(client, folder.uri(name), text, isPlain);
              await client.hover(folder.uri(name), ...positionOf(text, '0x'));
              await client.hover(folder.uri(name), offset % text.split('\n').length, offset % 80);
              assert.deepEqual(await incidentsOf(client), before, name);
            }
          });
        }),
        { seed, numRuns: 2, endOnFailure: true },
      ));
});

describe('an opened export', () => {
  const logs = filesOfRun('leaderCutOff');
  const events = lineEvents(logs).reverse();
  const last = events.find(({ level }) => level === 'INFO')!;
  events.unshift({
    ...last,
    message: last.message.replace(/(?<=@\d+\] - ).*/, `Closing session ${SESSION}`),
  });

  for (const [name, write] of Object.entries(EXPORTS))
    it(`has hovers, and correlates from its rows: ${name}`, () => {
      const text = write(events);
      return withServer({ [name]: text }, async (client, folder) => {
        const uri = folder.uri(name);
        const { convertedUri = '' } = await open(client, uri, text);
        assert.equal(convertedUri.endsWith('.log'), /\.(?:csv|json)$/.test(name));
        assert.match((await client.hover(uri, ...positionOf(text, SESSION))) ?? '', /myid/);
        const [line] = positionOf(text, 'Exception when following');
        const answer = (await client.execute('logLens.correlate', {
          uri,
          line,
          provisional: false,
        })) as Correlation;
        assert.match(answer.pivot.text, /^Exception when following/);
        assert.equal(answer.logs.length, 2);
        assert.equal(answer.incident?.cause.id, (await incidentsOf(client)).incidents[0]!.cause.id);
      });
    });

  it('names its converted log if all messages are on one line', () =>
    withServer({ 'all.json': EXPORTS['export.json'](events).replaceAll('\n', '') }, (client, folder) =>
      assert.rejects(
        client.execute('logLens.correlate', { uri: folder.uri('all.json'), line: 0 }),
        /Correlate from a line of all\.json!\/all\.log/,
      ),
    ));
});

describe('records that lost their line breaks', () => {
  const FSYNC =
    'fsync-ing the write ahead log in SyncThread:2 took 9300ms which will adversely effect operation latency.';
  const joined = [
    '2023-10-24 10:32:01,000 [myid:2] - INFO  [main:FileTxnLog@1] - Creating new log file: log.100000001',
    `2023-10-24 10:32:21,000 [myid:2] - WARN  [SyncThread:2:FileTxnLog@2] - ${FSYNC}`,
    `2023-10-24 10:32:22,000 [myid:2] - INFO  [main:Learner@3] - Revalidating client: ${SESSION}`,
  ].join(' ');
  const notes = `# Slow writes\n\n${joined}\n\nAsk about the disk.\n`;

  for (const [name, text, line] of [
    ['notes.md', notes, 3],
    ['fenced.md', `\`\`\`\n${joined}\n\`\`\`\n`, 2],
    ['chat.txt', `${joined}\n`, 1],
  ] as const)
    it(`are found on their line of ${name}`, async () => {
      const path = new LogFolder({ [name]: text }).at(name);
      assert.match((await runCli(['incidents', path])).out, new RegExp(`9\\.3 s[^]*${name}:${line}\\b`));
      const { problems } = JSON.parse((await runCli(['incidents', path, '--json'])).out) as IncidentsAnswer;
      assert.equal(problems[0]?.lines[0]?.line, line);
      assert.match((await runCli(['sessions', path])).out, new RegExp(`${name}:${line}\\b`));
      assert.match((await runCli(['merge', path])).out, new RegExp(`${name}:${line} +WARN`));
    });

  it('have their hovers, and their line in the editor', () =>
    withServer({ 'notes.md': notes }, async (client, folder) => {
      const uri = folder.uri('notes.md');
      await open(client, uri, notes);
      assert.equal((await incidentsOf(client)).problems[0]?.lines[0]?.line, 2);
      assert.match((await client.hover(uri, ...positionOf(notes, SESSION))) ?? '', /myid/);
      assert.match((await client.hover(uri, ...positionOf(notes, '10:32:21'))) ?? '', /10:32:21/);
      const { pivot } = (await client.execute('logLens.correlate', { uri, line: 2 })) as Correlation;
      assert.deepEqual([pivot.line, pivot.text], [2, 'Creating new log file: log.100000001']);
    }));
});
