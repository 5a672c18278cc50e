import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { entriesIn, formatEntry } from '../../../server/src/features/notes/entries.ts';
import { newEntries } from '../../../server/src/features/notes/newEntries.ts';
import { notedLines } from '../../../server/src/features/notes/notedLines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { syslog } from '../../support/recurringDropouts.ts';
import { runCli } from '../../support/terminal.ts';
import { unknownCauseLogs } from '../../support/unknownCause.mjs';
import { lineWith, snapshotIn } from './support.ts';

const FILES = unknownCauseLogs();
/** Users have stored this format, so it must stay readable. */
const ENTRY = `On every dropout?
[server 1 · 2026-03-02 10:02:10 UTC](zk-1/messages#L8)
\`\`\`
Mar  2 10:02:10 zk-1 fwreload[900]: replacing firewall rules, 4100 entries
\`\`\`
`;

async function entryFor(name: string, line: number, notes: string, comment = ''): Promise<string> {
  const folder = new LogFolder({ ...FILES, 'notes.md': '# Notes' });
  const ranges = [{ uri: folder.uri(name), line, endLine: line }];
  return newEntries(await snapshotIn(folder), { notesUri: folder.uri(notes), ranges, comment });
}

describe('a noted line', () => {
  it('is appended as plain Markdown, after an empty line', async () => {
    assert.equal(await entryFor('zk-1/messages', 7, 'notes.md', 'On every dropout?'), `\n\n${ENTRY}`);
  });

  it('is quoted from the start of its record, with a link relative to the notes', async () => {
    const line = lineWith(FILES['zk-3/zookeeper.log'], 'Read timed out');
    const text = await entryFor('zk-3/zookeeper.log', line, 'case/new.md');
    assert.match(
      text,
      /^\[server 3 .*\]\(\.\.\/zk-3\/zookeeper\.log#L\d+\)\n```\n.* ERROR .*\n.*Read timed out\n```\n$/,
    );
  });

  it('is found again after its log was moved, rotated and cut', async () => {
    const folder = new LogFolder({
      ...FILES,
      'zk-1/messages': syslog([700, 710, 720, 730, 740, 750, 760, 770].map((at) => [at, 'cron: tick'])),
      'zk-1/old/messages.1': FILES['zk-1/messages']?.replace(/.*\n/, '') ?? '',
      'notes.md': `# Notes\n${ENTRY.replace(')\n', ')\n\n')}`,
    });
    const [noted] = await notedLines(await snapshotIn(folder));
    assert.equal(noted?.comment, 'On every dropout?');
    const instant = Date.parse('2026-03-02T10:02:10Z');
    assert.deepEqual(noted.original, { uri: folder.uri('zk-1/old/messages.1'), line: 6, instant });
  });

  it('is gone once its entry is deleted, even before the notes are saved', async () => {
    const snapshot = await snapshotIn(new LogFolder({ ...FILES, 'notes.md': ENTRY }));
    assert.deepEqual(
      await notedLines(snapshot, { texts: { unsaved: () => ({ version: 2, text: '' }) } }),
      [],
    );
  });

  it('cannot break out of its block', async () => {
    const entry = { comment: '``` odd', target: 'a.log', line: 0, quote: ['first', '```', '[x](b.log#L1)'] };
    assert.deepEqual(await entriesIn(formatEntry(entry, 'a](b')), [{ ...entry, label: 'a (b', linkLine: 1 }]);
  });

  it('is in the report, masked and escaped, also if no log has it', async () => {
    const lost =
      '<b>Why</b>\n[x](gone.log#L1)\n```\n2026-03-02 10:00:00,000 WARN <script> password=hunter2\n```\n';
    const folder = new LogFolder({ ...FILES, 'notes.md': `${ENTRY}\n${lost}` });
    await runCli(['report', '.', '--zone', 'UTC', '--output', 'report.html'], { cwd: folder.path });
    const html = readFileSync(folder.at('report.html'), 'utf8');
    assert.match(html, /10:02:10.*On every dropout\?.*zk-1\/messages:8.*fwreload/);
    assert.match(html, /Why.*notes\.md:8.*password=\*\*\*/);
    assert.doesNotMatch(html, /hunter2|<script|<b>/);
  });
});
