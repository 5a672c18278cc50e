import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { entriesIn } from '../../../server/src/features/notes/entries.ts';
import { newEntries } from '../../../server/src/features/notes/newEntries.ts';
import { notedLines } from '../../../server/src/features/notes/notedLines.ts';
import { appendToNotes } from '../../../server/src/files/notes.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { tarball } from '../../support/tarball.ts';
import { runCli } from '../../support/terminal.ts';
import { snapshotIn } from '../allLogs/support.ts';

const FENCE = '```';
const logLine = (second: number, message = `Step ${second}`): string =>
  `2026-03-02 10:00:0${second},000 [myid:1] - WARN  [main:Backup@7] - ${message}`;
const LINES = [logLine(0), logLine(1), logLine(2, `Data follows ${FENCE}`), FENCE, logLine(4), logLine(5)];
const LOG = `${LINES.join('\n')}\n`;
const OLD_LINE = logLine(9).replace('03-02', '03-01');
const FILES = { 'zk 1/zookeeper.log': LOG, 'zk 1/zookeeper.log.1.gz': gzipSync(`${OLD_LINE}\n`) };

/** Entries as release 1.0.0 wrote them. Users have stored such text, so never change it. */
const STORED = `# Monday

Two lines, a *star* and <b>HTML</b>
[server 1 · 2026-03-02 10:00:00 UTC](zk%201/zookeeper.log#L1)
${FENCE}
${LINES[0]}
${LINES[1]}
${FENCE}

\\${FENCE} is no fence
[server 1 · 2026-03-02 10:00:02 UTC](zk%201/zookeeper.log#L3)
${FENCE}\`
${LINES[2]}
${FENCE}
${FENCE}\`

[server 1 · 2026-03-02 10:00:04 UTC](zk%201/zookeeper.log#L5)
${FENCE}
${LINES[4]}
${FENCE}

- 5 秒, no list
[server 1 · 2026-03-02 10:00:05 UTC](zk%201/zookeeper.log#L6)
${FENCE}
${LINES[5]}
${FENCE}

\\# 9 is no heading
[server 1 · 2026-03-01 10:00:09 UTC](log-lens-bundle:/home/ops/case/zk%201/zookeeper.log.1.gz%21/zookeeper.log.1#L1)
${FENCE}
${OLD_LINE}
${FENCE}
`;
/** The comment, the quote and the line in the log of each stored entry, in time order. */
const STORED_ENTRIES = [
  ['# 9 is no heading', OLD_LINE, 0],
  ['Two lines, a *star* and <b>HTML</b>', `${LINES[0]}\n${LINES[1]}`, 0],
  [`${FENCE} is no fence`, `${LINES[2]}\n${FENCE}`, 2],
  ['', LINES[4], 4],
  ['- 5 秒, no list', LINES[5], 5],
];

async function entriesOf(notes: string): Promise<unknown[]> {
  const noted = await notedLines(await snapshotIn(new LogFolder({ ...FILES, 'notes.md': notes })));
  return noted.map(({ comment, text, original }) => [comment, text, original?.line]);
}

describe('entries of release 1.0.0', () => {
  const variants = {
    'as they were written': STORED,
    'with CRLF': STORED.replaceAll('\n', '\r\n'),
    'below an unclosed fence': `${FENCE}\n$ uptime\n\n${STORED}`,
    'below an unclosed fence and a closed block': `${FENCE}sh\nls\n\n${FENCE}sh\nls\n${FENCE}\n~~~\n\n${STORED}`,
    'below a list item that is a block': `- ${FENCE}\n  $ uptime\n  ${FENCE}\n\n${STORED}`,
  };
  for (const [name, notes] of Object.entries(variants))
    it(`are read whole ${name}`, async () => assert.deepEqual(await entriesOf(notes), STORED_ENTRIES));

  it('are in the report on an archive that holds the notes', async () => {
    const folder = new LogFolder({
      'case.tar.gz': gzipSync(
        await tarball({ 'case/zk 1/zookeeper.log': Buffer.from(LOG), 'case/notes.md': Buffer.from(STORED) }),
      ),
    });
    await runCli(['report', 'case.tar.gz', '--output', 'report.md'], { cwd: folder.path });
    assert.match(readFileSync(folder.at('report.md'), 'utf8'), /5 秒, no list[^]*Step 5/);
  });
});

describe('an edited entry', () => {
  const link = '[server 1 · 10:00](a.log#L3)';
  const block = `${FENCE}\nfirst\n\tsecond\n${FENCE}`;
  const edits = {
    'on one line': `It began here ${link}\n\n${block}`,
    wrapped: `It began\nhere [server 1\n· 10:00](<a.log#L3>)\n\n${block}`,
    'with an empty line after the comment': `It began here\n\n${link}\n${block}`,
    'with the comment after the link': `${link} It began here\n${block}`,
    'in a list': `1. It began here\n   ${link}\n${block.replace(/^/gm, '   ')}`,
    'in a quote': `It began here\n${link}\n${block}`.replace(/^/gm, '> '),
  };
  for (const [name, markdown] of Object.entries(edits))
    it(`is read ${name}`, async () => {
      const linkLine = markdown.split('\n').findIndex((line) => line.includes('[server'));
      assert.deepEqual(await entriesIn(markdown), [
        {
          comment: 'It began here',
          target: 'a.log',
          line: 2,
          quote: ['first', '\tsecond'],
          label: 'server 1 · 10:00',
          linkLine,
        },
      ]);
    });

  it('is no entry inside a block, or with text between another link and the block', async () => {
    assert.deepEqual(await entriesIn(`~~~\n${link}\n${block}\n~~~`), []);
    assert.deepEqual(await entriesIn(`[The code](a.ts#L3)\n\nSomething else:\n${block}`), []);
  });
});

describe('a new entry', () => {
  async function added(notes: string, name = 'zookeeper.log'): Promise<string> {
    const folder = new LogFolder({ ...FILES, 'notes.md': notes });
    const snapshot = await snapshotIn(folder);
    const ranges = [{ uri: snapshot.logs.find(({ uri }) => uri.endsWith(name))!.uri, line: 0, endLine: 0 }];
    return newEntries(snapshot, { notesUri: folder.uri('notes.md'), ranges, comment: 'New' });
  }

  it('first closes an open block, unless that ends with its list', async () => {
    assert.match(await added('~~~~\n$ uptime'), /^\n~~~~\n\nNew\n/);
    assert.match(await added(`- ${FENCE}\n  $ uptime\n`), /^\nNew\n/);
  });

  it('links into a compressed log by a relative path, and is found again', async () => {
    const text = await added('', 'zookeeper.log.1');
    assert.match(text, /\]\(zk%201\/zookeeper\.log\.1\.gz%21\/zookeeper\.log\.1#L1\)/);
    assert.deepEqual(await entriesOf(text), [['New', OLD_LINE, 0]]);
  });

  it('is refused if the notes are too large to be read back', async () => {
    await assert.rejects(added('x'.repeat(5 << 20)), /too large/);
  });
});

it('nothing is appended to a log', async () => {
  const folder = new LogFolder({ 'zookeeper.log': LOG });
  await assert.rejects(appendToNotes(folder.uri('zookeeper.log'), Buffer.from('A note')), /Markdown/);
  assert.equal(readFileSync(folder.at('zookeeper.log'), 'utf8'), LOG);
});
