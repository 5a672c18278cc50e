import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { Case } from '../../../scripts/cases/caseFiles.ts';
import { seeded } from '../../../scripts/random.mjs';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { entriesIn } from '../../../server/src/features/notes/entries.ts';
import { newEntries } from '../../../server/src/features/notes/newEntries.ts';
import { notedLines } from '../../../server/src/features/notes/notedLines.ts';
import { uriOfFile } from '../../../server/src/files/fileUris.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { listCases, withRecording } from '../../support/recordings.ts';
import { runCli } from '../../support/terminal.ts';
import { snapshotIn } from '../allLogs/support.ts';

const FENCE = '```';
const COMMENT = 'It began here';

const withFirstLine = (entry: string, edit: (line: string) => string): string =>
  entry.replace(/(?<=`\n).*/, (line) => edit(line));

/** Keeps a line up to the end of its time, and its last words. */
function shortened(line: string): string {
  const start = /^.*?\d\d:\d\d:\d\d\S*/.exec(line)?.[0] ?? line.split(' ', 1).join('');
  return `${start} … ${line.slice(start.length).split(' ').slice(-4).join(' ')}`;
}

/** Each edit by hand, and the comment after it. */
const EDITS: Readonly<Record<string, readonly [edit: (entry: string) => string, comment: string]>> = {
  none: [(entry) => entry, COMMENT],
  'a sentence above the quote': [(entry) => entry.replace('\n`', '\n\nTwice.\n\n`'), `${COMMENT} Twice.`],
  'a remark after the line': [(entry) => withFirstLine(entry, (line) => `${line}  <-- here`), COMMENT],
  'a shortened line': [(entry) => withFirstLine(entry, shortened), COMMENT],
  'a cut line': [
    (entry) => withFirstLine(entry, (line) => `${line.slice(0, Math.max(60, line.length - 9))}…`),
    COMMENT,
  ],
  'a second paragraph': [(entry) => `Look.\n\n${entry}`, `Look. ${COMMENT}`],
  'a comment as a heading': [(entry) => `## ${entry}`, COMMENT],
};

const SEED = Number(process.env['SEED'] ?? 1);
const CASES = Number(process.env['CASES'] ?? 8);
const LINES_PER_CASE = 4;

describe('an entry leads back to its line, also after an edit', () => {
  const all = listCases();
  const random = seeded(SEED);
  const pick = (): Case => all[Math.floor(random() * all.length)] ?? assert.fail();
  for (const recording of Array.from({ length: CASES }, pick))
    it(recording.name, () =>
      withRecording(recording, async (path) => {
        const snapshot = await snapshotIn({ path });
        const { rows, sources } = await allLogs(snapshot, { filter: {} });
        const notesUri = uriOfFile(join(path, 'own-notes.md'));
        for (const share of Array.from({ length: LINES_PER_CASE }, seeded(SEED))) {
          const row = rows[Math.floor(share * rows.length)];
          const uri = row && sources[row.source]?.uri;
          if (!row || !uri) continue;
          const { line } = row;
          const ranges = [{ uri, line, endLine: line }];
          const entry = await newEntries(snapshot, { notesUri, ranges, comment: COMMENT });
          for (const [name, [edit, comment]] of Object.entries(EDITS)) {
            const text = edit(entry);
            const texts = {
              unsaved: (other: string) => (other === notesUri ? { version: 1, text } : undefined),
            };
            const noted = (await notedLines(snapshot, { notesUri, texts })).find(
              (each) => each.uri === notesUri,
            );
            const found = [noted?.comment, noted?.original?.uri, noted?.original?.line];
            assert.deepEqual(found, [comment, uri, line], `${name}:\n${text}`);
          }
        }
      }),
    );
});

const logLine = (myid: number, message: string, time = '10:00:02,000'): string =>
  `2026-03-02 ${time} [myid:${myid}] - WARN  [main:Backup@7] - ${message}`;
const logOf = (myid: number, ...lines: string[]): string =>
  [logLine(myid, 'Begun', '10:00:00,000'), ...lines, logLine(myid, 'Ended', '10:00:09,000'), ''].join('\n');
const entryOf = (quote: string): string =>
  `${COMMENT}\n[server 1 · 2026-03-02 10:00:02 UTC](zk-1/zookeeper.log#L2)\n${FENCE}\n${quote}\n${FENCE}\n`;

async function lineOf(quote: string, files: Record<string, string>): Promise<string | undefined> {
  const folder = new LogFolder({ ...files, 'notes.md': entryOf(quote) });
  const [{ original } = {}] = await notedLines(await snapshotIn(folder));
  return original && `${original.uri.slice(folder.uri().length + 1)}:${original.line + 1}`;
}

describe('an edited quote', () => {
  const copied = logLine(1, 'Copied 12 files');
  const short = '2026-03-02 10:00:02,000 … Copied 12 files';

  it('is found in a rotated log, also without its time', async () => {
    const files = {
      'zk-1/zookeeper.log': logOf(1, logLine(1, 'Copied 12 files')).replaceAll('10:00:', '11:07:'),
      'zk-1/zookeeper.log.1': logOf(1, logLine(1, 'Listed'), copied),
    };
    for (const quote of [short, `${copied} # why 12?`, 'Copied 12 files'])
      assert.equal(await lineOf(quote, files), 'zk-1/zookeeper.log.1:3', quote);
  });

  it("is not found on another server's line, at another time, or with another number", async () => {
    const files = {
      'zk-1/zookeeper.log': logOf(1, logLine(1, 'Copied 120 files'), copied.replace('02,000', '02,001')),
      'zk-2/zookeeper.log': logOf(2, logLine(2, 'Copied 12 files')),
    };
    for (const quote of [copied, short, `${copied} <-- here`])
      assert.equal(await lineOf(quote, files), undefined, quote);
  });

  it('stays in the report with its whole comment if its line is gone, and says so', async () => {
    const folder = new LogFolder({ 'zk-1/zookeeper.log': logOf(1) });
    writeFileSync(folder.at('notes.md'), `Paged at night.\n\n${entryOf(copied)}`);
    await runCli(['report', 'zk-1', 'notes.md', '--output', 'report.md'], { cwd: folder.path });
    assert.match(
      readFileSync(folder.at('report.md'), 'utf8'),
      /Paged at night\. It began here .*not in the logs.*Copied 12 files/,
    );
  });
});

describe("a new entry does not take the user's text as its comment", () => {
  for (const notes of [
    '# Outage\n',
    '# Outage\n\nIt was DNS.\n',
    'Call Ops.\n',
    '# Outage\n\nA\n\n## Day 2\n',
  ])
    for (const comment of ['', COMMENT])
      it(JSON.stringify([notes, comment]), async () => {
        const folder = new LogFolder({ 'zk-1/zookeeper.log': logOf(1), 'notes.md': notes });
        const ranges = [{ uri: folder.uri('zk-1/zookeeper.log'), line: 0, endLine: 0 }];
        const added = await newEntries(await snapshotIn(folder), {
          notesUri: folder.uri('notes.md'),
          ranges,
          comment,
        });
        assert.equal((await entriesIn(notes + added))[0]?.comment, comment);
      });
});
