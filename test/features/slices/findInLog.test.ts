import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { after, describe, it } from 'node:test';
import { CancellationTokenSource, LSPErrorCodes, ProgressType } from 'vscode-languageserver/node';
import {
  type FindAnswer,
  type FindParams,
  requests,
  type SliceAnswer,
  type TextPattern,
} from '../../../server/src/protocol/index.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { type Client, connectClient } from '../../support/lspClient.ts';

const clients: Client[] = [];
after(() => clients.forEach((client) => client.dispose()));

const MARKED: Record<number, string> = { 0: 'Needle', 7_000: 'é日本 needle and needle', 13_999: 'needle' };
/** About 7 MB, which a search reads in several parts. */
const LINES = Array.from({ length: 14_000 }, (_, index) =>
  zookeeperLine('10:00:00,000', `${'hay '.repeat(100)}${MARKED[index] ?? `entry ${index}`}`).trimEnd(),
);

/** Opens the first slice of a log, and returns a function that searches from it. */
async function searchIn(text: string) {
  const folder = new LogFolder({ 'zookeeper.log': text });
  const client = await connectClient({ folders: [folder] });
  clients.push(client);
  const { connection } = client;
  const source = folder.uri('zookeeper.log');
  const { uri } = await connection.sendRequest<SliceAnswer>(requests.slice, {
    source,
    at: { line: 0 },
    bytes: 1,
  });
  const find = (
    pattern: TextPattern,
    more: Partial<FindParams> = {},
    cancel = new CancellationTokenSource(),
  ) =>
    connection.sendRequest<FindAnswer>(
      requests.find,
      { slice: uri, pattern, from: { line: 0, character: 0 }, ...more },
      cancel.token,
    );
  return { find, connection, file: fileURLToPath(source) };
}

describe('Find in a slice', () => {
  for (const lineEnd of ['\n', '\r\n'])
    it(`goes from match to match through the whole log, in both directions, with ${JSON.stringify(lineEnd)}`, async () => {
      const { find } = await searchIn(LINES.join(lineEnd));
      const walk = async (pattern: TextPattern, isBackwards: boolean): Promise<string[]> => {
        const found: string[] = [];
        for (let from = { line: 100, character: 0 }; found.length < 5;) {
          const { match, hasWrapped } = await find(pattern, { from, isBackwards });
          const { line, start, end } = match ?? assert.fail('no match');
          const text = LINES[line] ?? '';
          found.push(`${hasWrapped ? 'wrapped ' : ''}${line} [${text.slice(start, end)}]${text.slice(end)}`);
          from = { line, character: isBackwards ? start : end };
        }
        return found;
      };
      const [first, second] = ['7000 [needle] and needle', '7000 [needle]'];
      const needle = { text: 'needle', ignoresCase: true };
      assert.deepEqual(await walk(needle, false), [
        first,
        second,
        '13999 [needle]',
        'wrapped 0 [Needle]',
        first,
      ]);
      assert.deepEqual(await walk(needle, true), [
        '0 [Needle]',
        'wrapped 13999 [needle]',
        second,
        first,
        '0 [Needle]',
      ]);
      const atEnd = await walk({ text: 'ne+dle$', isRegExp: true }, false);
      assert.deepEqual(atEnd.slice(0, 3), [second, '13999 [needle]', `wrapped ${second}`]);
    });

  it('finds the only match again, and moves on from an empty one', async () => {
    const { find } = await searchIn(`${LINES.join('\n')}\n`);
    for (const [isBackwards, character] of [
      [false, 1_000],
      [true, 0],
    ] as const) {
      const { match, hasWrapped } = await find(
        { text: '日本' },
        { from: { line: 7_000, character }, isBackwards },
      );
      assert.deepEqual([match?.line, hasWrapped], [7_000, true]);
    }
    assert.equal((await find({ text: '^', isRegExp: true })).match?.line, 1);
  });

  it('reports progress, and finds no match for another text', async () => {
    const { find, connection } = await searchIn(LINES.join('\n'));
    const shares: number[] = [];
    connection.onProgress(new ProgressType<number>(), 'all', (share) => void shares.push(share));
    assert.equal((await find({ text: 'n.edle' }, { progressToken: 'all' })).match, undefined);
    assert.ok(shares.length > 2 && shares.at(-1) === 1, shares.join());
  });

  it('can be cancelled', async () => {
    // The search must still be running when the cancellation arrives, also on a busy machine.
    const { find, connection } = await searchIn(`${LINES.join('\n')}\n`.repeat(12));
    const cancel = new CancellationTokenSource();
    connection.onProgress(new ProgressType<number>(), 'part', () => cancel.cancel());
    await assert.rejects(find({ text: 'n.edle' }, { progressToken: 'part' }, cancel), {
      code: LSPErrorCodes.RequestCancelled,
    });
  });

  it('says that a very long line was searched only in part', async () => {
    const { find } = await searchIn(
      [...LINES.slice(1, 400), `${'x'.repeat(5e6)}needle`, LINES[1]].join('\n'),
    );
    const { match, hasLongLines } = await find({ text: 'needle' });
    assert.deepEqual([match, hasLongLines], [undefined, true]);
  });

  it('refuses an invalid pattern, and a log that was replaced', async () => {
    const { find, file } = await searchIn(LINES.slice(0, 400).join('\n'));
    await assert.rejects(find({ text: '(', isRegExp: true }), /\/\(\/ is not a valid regular expression/);
    writeFileSync(file, LINES.slice(1, 300).join('\n'));
    await assert.rejects(find({ text: 'needle' }), /was replaced after this slice was read/);
  });
});
