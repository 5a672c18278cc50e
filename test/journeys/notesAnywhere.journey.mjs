import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import { projectRoot } from '../../scripts/editor/releases.mjs';
import { createLogFolder } from '../support/workspaceCopy.mjs';
import { colourOf } from './colourOf.mjs';
import { assertEventually, eventually } from './eventually.mjs';

export const name = 'Highlights, hovers and correlates outside code blocks, in Markdown and in plain text';

const sample = path.join(projectRoot, 'samples/recorded/incident');
const SESSION = '0x400021d7c6d0000';
/** Line numbers in the notes. */
const PROSE_LINE = 3;
const QUOTED_LINE = 5;
const CLIENT_LINE = 9;
const LINK_LINE = 11;

function notesText() {
  const leader = fs.readFileSync(path.join(sample, 'zk-5/zookeeper.log'), 'utf8').split('\n');
  const error = leader[leader.findIndex((line) => line.includes('Read timed out')) - 1];
  const client = `${error.slice(0, 23)}:40(0x7f10):ZOO_WARN@zookeeper_interest@1597: Exceeded deadline by 12ms`;
  return [
    '# Server 4 dropped out',
    '',
    `An ERROR in prose. The lock was held by \`${SESSION}\` until then, says the owner of the store.`,
    '',
    `> ${error}`,
    '',
    'The store noticed it too, at about the same time:',
    '',
    `- \`W${error.slice(5, 10).replace('-', '')} ${error.slice(11, 19)}.000000 41 db.cc:7] ${client}\``,
    '',
    '[The day before](old.log.gz%21/old.log#L2)',
    '',
  ].join('\n');
}

export default async (open) => {
  const folder = createLogFolder();
  try {
    for (const file of ['zk-4/zookeeper.log', 'zk-4/gc.log', 'zk-5/zookeeper.log'])
      fs.cpSync(path.join(sample, file), path.join(folder, file));
    fs.writeFileSync(path.join(folder, 'old.log.gz'), zlib.gzipSync('first\nsecond\n'));
    fs.writeFileSync(path.join(folder, 'notes.txt'), notesText());
    fs.writeFileSync(path.join(folder, 'notes.md'), notesText());
    fs.writeFileSync(path.join(folder, 'question.txt'), `Who had session ${SESSION}?\n`);
    const workbench = await open({ folder, openFile: 'notes.txt' });
    await answersIn(workbench, 'notes.txt', [CLIENT_LINE, QUOTED_LINE]);
    await answersIn(workbench, 'notes.md', [QUOTED_LINE, CLIENT_LINE]);
    await opensLinkIntoArchive(workbench);
    await explainsIdInPlainText(workbench);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
};

async function answersIn(workbench, file, lines) {
  const { page } = workbench;
  const picture = `notes-anywhere-${path.extname(file).slice(1)}`;
  await workbench.openFile(file, PROSE_LINE);
  await assertEventually(async () => {
    const colours = [
      await colourOf(page, PROSE_LINE, 'ERROR'),
      await colourOf(page, PROSE_LINE, SESSION),
      await colourOf(page, QUOTED_LINE, 'ERROR'),
      await colourOf(page, QUOTED_LINE, ':49:'),
      await colourOf(page, CLIENT_LINE, 'ZOO_WARN'),
    ];
    assert.equal(new Set(colours).size, colours.length, colours.join(' '));
  });
  await workbench.waitForLanguageMode('Markdown');
  assert.match(await workbench.hoverText(PROSE_LINE, SESSION, /myid/), /myid\s+0x04\s+4\b/);
  await workbench.screenshot(`${picture}-hover`);
  await workbench.press('Escape');

  for (const line of lines) await correlatesFrom(workbench, file, line, picture);
}

async function correlatesFrom(workbench, file, line, picture) {
  // The key and the menu item depend on a context key, which follows the active editor with a delay.
  await assertEventually(async () => {
    await workbench.rightClickLineNumber(line);
    // Restoring the editors after the previous pick closes a menu.
    await workbench.page
      .locator('.monaco-menu')
      .first()
      .waitFor({ timeout: 5_000 })
      .catch(() => assert.fail('no menu'));
    const labels = await workbench.contextMenuItems();
    await workbench.press('Escape');
    assert.ok(labels.includes('Correlate Around This Line'), labels.join());
  });
  await workbench.clickText(line, ':49:');
  await workbench.press('Control+Alt+k');
  await eventually(
    workbench.pickItems,
    (rows) => rows.some(({ label }) => /Full GC/.test(label)),
    `the cause of line ${line}`,
  );
  await workbench.screenshot(`${picture}-correlate`);
  await workbench.press('Escape');
  await workbench.page.locator('.editor-group-container').nth(1).waitFor({ state: 'detached' });
  await eventually(workbench.activeTab, (tab) => tab?.name === file, 'the notes');
}

async function explainsIdInPlainText(workbench) {
  const { page } = workbench;
  await workbench.openFile('question.txt');
  await assertEventually(async () =>
    assert.notEqual(await colourOf(page, 1, SESSION), await colourOf(page, 1, 'Who')),
  );
  assert.match(await workbench.hoverText(1, SESSION, /myid/), /myid\s+0x04\s+4\b/);
  await workbench.waitForLanguageMode('Plain Text');
}

async function opensLinkIntoArchive(workbench) {
  await workbench.clickText(LINK_LINE, 'old.log#');
  await workbench.runCommand('Open Link');
  await eventually(
    () => workbench.lineText(2),
    (text) => text === 'second',
    'the log in the archive',
  );
}
