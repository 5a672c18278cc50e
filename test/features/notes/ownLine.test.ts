import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { allLogs } from '../../../server/src/features/allLogs/allLogs.ts';
import { entriesIn } from '../../../server/src/features/notes/entries.ts';
import { notedLines } from '../../../server/src/features/notes/notedLines.ts';
import { parseSettings } from '../../../server/src/workspace/settings.ts';
import { unusedSettingNotes } from '../../../server/src/workspace/unusedSettings.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { snapshotIn } from '../allLogs/support.ts';

const FENCE = '```';
const lineAt = (second: number): string =>
  `[2026-03-02 10:00:0${second},000] INFO Committing global session 0x10000000000000${second} (org.apache.zookeeper.server.quorum.LearnerSessionTracker)`;
const logOf = (...seconds: number[]): string => seconds.map((second) => `${lineAt(second)}\n`).join('');
const entryOf = (comment: string, target: string, quote = lineAt(1), name = 'server'): string =>
  `${comment}\n[${name} · 10:00:01](${target}#L2)\n${FENCE}\n${quote}\n${FENCE}\n`.trimStart();

describe('a note on a line that five hosts have alike', () => {
  const hosts = [1, 2, 3, 4, 5];
  const stories = fc.record({
    own: fc.constantFrom(...hosts),
    folder: fc.constantFrom('', 'logs/', 'var/log/kafka/', 'opt/kafka/logs/a/b/'),
    hasMyids: fc.boolean(),
    movedTo: fc.constantFrom('', 'case-7/'),
    // What has become of the noted log. The other hosts' are unchanged.
    now: fc.constantFrom(
      'server.log',
      'server.log.1',
      'server.log.2026-03-02-10.gz',
      'old/server.log.1',
      'gone',
    ),
  });

  it('leads to its own host, also after a move or a rotation, or else to no line', () =>
    fc.assert(
      fc.property(stories, async ({ own, folder, hasMyids, movedTo, now }) => {
        const files: Record<string, string | Buffer> = {};
        for (const host of hosts) {
          const isReplaced = host === own && now !== 'server.log';
          files[`${movedTo}zk-${host}/${folder}server.log`] = isReplaced ? logOf(7, 8, 9) : logOf(0, 1, 2);
          if (hasMyids) files[`${movedTo}zk-${host}/myid`] = `${host}\n`;
        }
        const path = `${movedTo}zk-${own}/${folder}${now}`;
        if (now !== 'gone') files[path] = now.endsWith('.gz') ? gzipSync(logOf(0, 1, 2)) : logOf(0, 1, 2);
        const name = hasMyids ? `server ${own}` : `zk-${own}`;
        files['notes.md'] = entryOf('Here', `zk-${own}/${folder}server.log`, lineAt(1), name);
        const [{ original } = {}] = await notedLines(await snapshotIn(new LogFolder(files)));
        if (now === 'gone') assert.equal(original, undefined);
        else assert.ok(original?.uri.includes(`/${path}`) && original.line === 1, JSON.stringify(original));
      }),
      { seed: Number(process.env['SEED'] ?? 1), numRuns: Number(process.env['TRIALS'] ?? 25) },
    ));
});

describe('text between two entries belongs to neither', () => {
  const first = entryOf('First', 'a.log');
  const forms = {
    'as a paragraph': [`${first}\nA remark.\n\n${entryOf('Second', 'a.log')}`, 'Second'],
    'on the empty line': [`${first}A remark.\n${entryOf('Second', 'a.log')}`, 'Second'],
    'above an entry without a comment': [`${first}\nA remark.\n\n${entryOf('', 'a.log')}`, ''],
    'below a heading': [`${first}\n## Day 2\n\nA remark.\n\n${entryOf('Second', 'a.log')}`, 'Second'],
  } as const;
  for (const [name, [markdown, second]] of Object.entries(forms))
    it(name, async () => {
      const comments = (await entriesIn(markdown)).map(({ comment }) => comment);
      assert.deepEqual(comments, ['First', second]);
    });
});

describe('a report', () => {
  const files = {
    'zk-1/server.log': logOf(0, 1, 2),
    'README.md': `# Runbook\n\nRestart it.\n\n[restart.sh](scripts/restart.sh#L12)\n${FENCE}\nsystemctl restart\n${FENCE}\n`,
    'old-case/notes.md': `# Other customer\n\nIt was DNS.\n\n${entryOf('Their note', 'zk-1/server.log', lineAt(5))}`,
  };

  async function reportOn(more: Record<string, string>, ...args: string[]): Promise<string> {
    const folder = new LogFolder({ ...files, ...more });
    await runCli(['report', '.', ...args, '--output', 'out.html'], { cwd: folder.path });
    return readFileSync(folder.at('out.html'), 'utf8');
  }

  it("takes nothing from a README, or from another case's notes", async () =>
    assert.doesNotMatch(await reportOn({}), /Runbook|restart|Other customer|DNS|Their note/));

  it('takes the notes that lead to a line of its logs, and shows bold text without its marks', async () => {
    const report = await reportOn({
      'z.md': `# Ours\n\nThe disk.\n\n${entryOf('A **long** wait', 'zk-1/server.log')}`,
    });
    assert.match(report, /<h1>Ours<[^]*The disk[^]*A long wait/);
    assert.doesNotMatch(report, /Runbook|restart|Other customer|DNS|Their note/);
  });

  it('takes the notes that the user names', async () =>
    assert.match(await reportOn({}, 'old-case/notes.md'), /<h1>Other customer<[^]*Their note/));
});

describe('what was stored, and no longer applies, says so', () => {
  const folder = new LogFolder({ 'zk-1/server.log': logOf(0, 1, 2) });

  it('a filter', async () => {
    const filter = {
      notLogs: [folder.uri('zk-2/server.log'), folder.uri('zk-1/server.log')],
      notServers: ['zk-9'],
    };
    const snapshot = await snapshotIn(folder);
    const { notes } = await allLogs(snapshot, { filter });
    assert.deepEqual(
      notes.filter((note) => note.includes('filter')),
      [
        `The filter for ${snapshot.nameOf(folder.uri('zk-2/server.log'))} matches no log.`,
        'The filter for zk-9 matches no log.',
      ],
    );
  });

  it('a setting', async () => {
    const workspace = new Workspace({ unsaved: () => undefined });
    const settings = parseSettings({
      zones: { 'zk-1': 'UTC', 'zk-*': 'Mars/Olympus' },
      clockOffsets: { 'old/server.log': '+3s', 'zk-1/server.log': '+1s' },
    });
    workspace.update({ folders: [folder.uri()], settings });
    assert.deepEqual(unusedSettingNotes(await workspace.snapshot()), [
      '"zk-*" in logLens.zones is ignored, because its value is invalid.',
      '"old/server.log" in logLens.clockOffsets matches no file.',
    ]);
  });
});
