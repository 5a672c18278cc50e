import assert from 'node:assert/strict';
import { describe, it, type TestContext } from 'node:test';
import { semanticTokenCapabilities } from '../../../server/src/features/document/semanticTokens.ts';
import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';
import { runCli } from '../../support/terminal.ts';
import { positionOf } from './notes.ts';

const SESSION = '0x2001776d0d90007';
const serverLine = (second: number): string =>
  `2024-03-05 09:15:${second},250 [myid:2] - WARN  [main:ZooKeeperServer@40] - Expiring session ${SESSION}, timeout of ${second}00ms exceeded`;
const CLIENT_LINE =
  'E0305 09:15:30.250120  41 db.cc:7] 2024-03-05 09:15:30,250:40(0x7f10):ZOO_ERROR@handle_socket_error_msg@2490: Socket [10.7.0.2:2181] zk retcode=-4, errno=104(连接被对方重设): failed while receiving a server response';

const NOTES = `# Tuesday

The lock was held by 0x3001776d0d90009, and the alert fired at 2024-03-05 09:16:00 or so.

${serverLine(11)}

> ${serverLine(12)}

- In the chat: \`${serverLine(13)}\`

| Host | Line |
| --- | --- |
| zk-2 | ${serverLine(14)} |

The store logged this at about the same time:

${CLIENT_LINE}
`;

interface OpenText {
  hover(target: string): Promise<string | undefined>;
  /** The wall-clock time at which a correlation starts. */
  startOf(target: string): Promise<string>;
  /** The coloured parts of a line, each as `type text`. */
  colours(target: string): Promise<string[]>;
}

/** Opens a text in an editor, where it has unsaved lines above what is on disk. */
async function open(context: TestContext, name: string, saved: string): Promise<OpenText> {
  const folder = new LogFolder({ [name]: saved });
  const client = await connectClient({ folders: [folder] });
  context.after(() => client.dispose());
  const [uri, text] = [folder.uri(name), `Not saved yet.\n\n${saved}`];
  await client.connection.sendNotification('textDocument/didOpen', {
    textDocument: { uri, languageId: name.endsWith('.md') ? 'markdown' : 'plaintext', version: 1, text },
  });
  await client.hover(uri, 0, 0);
  return {
    hover: (target) => client.hover(uri, positionOf(target, text).line, positionOf(target, text).character),
    async startOf(target) {
      const params = { uri, line: positionOf(target, text).line, provisional: false };
      const { pivot } = (await client.execute('logLens.correlate', params)) as Correlation;
      return new Date(pivot.instant + pivot.zoneOffsetMinutes * 60_000).toISOString().slice(0, 23);
    },
    async colours(target) {
      const { line } = positionOf(target, text);
      const { data } = await client.connection.sendRequest<{ data: number[] }>(
        'textDocument/semanticTokens/range',
        { textDocument: { uri }, range: { start: { line, character: 0 }, end: { line, character: 0 } } },
      );
      const types = semanticTokenCapabilities(false).legend.tokenTypes;
      let column = 0;
      return Array.from({ length: data.length / 5 }, (_, index) => {
        const [, step = 0, length = 0, type = 0] = data.slice(5 * index, 5 * index + 5);
        column += step;
        return `${types[type]} ${text.split('\n')[line]!.slice(column, column + length)}`;
      });
    },
  };
}

for (const name of ['notes.md', 'notes.txt'])
  describe(`the three actions in ${name}`, () => {
    it('work on a log line in prose, a quote, a list and a table', async (context) => {
      const notes = await open(context, name, NOTES);
      for (const second of [11, 12, 13, 14]) {
        const target = `${SESSION}, timeout of ${second}`;
        assert.match((await notes.hover(target)) ?? target, /0x0007/);
        assert.equal(await notes.startOf(target), `2024-03-05T09:15:${second}.250`);
        const colours = await notes.colours(target);
        for (const part of [`comment 2024-03-05 09:15:${second},250`, 'keyword WARN', `number ${SESSION}`])
          assert.ok(colours.includes(part), `${part} in ${colours.join(', ')}`);
      }
    });

    it('work on a line of the C client inside glog', async (context) => {
      const notes = await open(context, name, NOTES);
      assert.equal(await notes.startOf('retcode'), '2024-03-05T09:15:30.250');
      assert.ok((await notes.colours('retcode')).includes('keyword ZOO_ERROR'));
      assert.ok(await notes.hover('retcode'));
    });

    it('work on an id and a time in prose', async (context) => {
      const notes = await open(context, name, NOTES);
      assert.match((await notes.hover('0x3001776d0d90009')) ?? '', /0x0009/);
      assert.deepEqual(await notes.colours('The lock'), ['number 0x3001776d0d90009']);
      assert.equal(await notes.startOf('The lock'), '2024-03-05T09:16:00.000');
    });

    it('explain a session id in notes that quote no log', async (context) => {
      const notes = await open(context, name, `Who had session ${SESSION}?\n`);
      assert.match((await notes.hover(SESSION)) ?? '', /0x0007/);
    });

    it('leave a constant alone in a document with no sign of ZooKeeper', async (context) => {
      const notes = await open(context, name, 'The hash:\n\n```c\nh *= 0x9e3779b97f4a7c15;\n```\n');
      assert.equal(await notes.hover('0x9e37'), undefined);
      assert.deepEqual(await notes.colours('0x9e37'), []);
    });
  });

describe('the year of glog', () => {
  const yearsIn = async (...lines: string[]): Promise<string[]> => {
    const folder = new LogFolder({ 'store.log': `${lines.join('\n')}\n` });
    const { out } = await runCli(['records', 'store.log', '--zone', 'UTC'], { cwd: folder.path });
    return [...out.matchAll(/"time":"(\d{4})/g)].map(([, year]) => year!);
  };
  const own = (text: string): string => `I0305 09:15:29.000000  41 db.cc:6] ${text}`;

  it('is the one that a line of the C client states', async () => {
    assert.deepEqual(await yearsIn(own('opening'), own('opened'), CLIENT_LINE), ['2024', '2024', '2024']);
    assert.deepEqual(await yearsIn(own('opening'), CLIENT_LINE, CLIENT_LINE), ['2024', '2024', '2024']);
  });

  it('is not taken from a date in a message', async () => {
    const years = await yearsIn(own('opening'), own('opened'), own('last backup 2019-07-01 02:00:00'));
    assert.equal(years.length, 3);
    assert.ok(!years.includes('2019'));
  });
});
