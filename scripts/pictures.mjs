import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { openPage } from './editor/chromium.mjs';
import { captureActions } from './pictures/actions.mjs';
import { eventually } from '../test/journeys/eventually.mjs';
import { openWorkbench } from '../test/journeys/workbench.mjs';

const usage = `node scripts/pictures.mjs [FOLDER] [--to docs/images] [--only NAME,NAME] [--theme NAME] [--extension FILE.vsix]
Takes the pictures of the docs: the timeline of the sample incident or of FOLDER (dark, light, high-contrast, high-contrast-light, chinese),
a printed report (report), the Problems panel (problems), and of the sample: packets, transactions, and the main actions (actions). --theme and --extension apply to actions.`;

const VARIANTS = {
  dark: {},
  light: { theme: 'Default Light Modern' },
  'high-contrast': { theme: 'Default High Contrast' },
  'high-contrast-light': { theme: 'Default High Contrast Light' },
  chinese: { language: 'zh-cn' },
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    to: { type: 'string', default: 'docs/images' },
    only: { type: 'string' },
    theme: { type: 'string' },
    extension: { type: 'string' },
    help: { type: 'boolean' },
  },
});

/** Captures the timeline in one theme or language, under the name that the docs use. */
async function captureTimeline(variant, { theme, language }) {
  const [folder] = positionals;
  const workbench = await openWorkbench({
    folder: folder ?? 'samples/recorded/incident',
    settings: { ...(theme && { 'workbench.colorTheme': theme }), 'workbench.sideBar.location': 'right' },
    language,
  });
  try {
    await workbench.runCommand('View: Toggle Primary Side Bar Visibility');
    await workbench.runCommand(language ? '显示时间线' : 'Show Timeline');
    const timeline = workbench.webview();
    const statusText = () => timeline.locator('#announcement').innerText();
    await eventually(statusText, (text) => /\d/.test(text), 'the picture');
    await timeline.locator('#stage').focus();
    await workbench.page.waitForTimeout(3_000);
    const name = ['timeline', folder && 'ensemble', variant !== 'dark' && variant].filter(Boolean).join('-');
    await mkdir(values.to, { recursive: true });
    await rename(await workbench.screenshot(name), path.join(values.to, `${name}.png`));
  } finally {
    await workbench.close();
  }
}

/** Captures the report in its print layout. */
async function captureReport() {
  const folder = await mkdtemp(path.join(tmpdir(), 'log-lens-report-'));
  const file = path.join(folder, 'report.html');
  const logs = positionals[0] ?? 'samples/recorded/incident';
  execFileSync('node', ['dist/cli.js', 'report', logs, '--output', file]);
  const page = await openPage(folder);
  try {
    await page.emulateMedia({ media: 'print', colorScheme: 'light' });
    await page.setViewportSize({ width: 850, height: 900 });
    await page.setContent(await readFile(file, 'utf8'));
    await page.addStyleTag({ content: 'body { padding: 2rem }' });
    await page.screenshot({ path: path.join(values.to, 'report-printed.png'), fullPage: true });
  } finally {
    await page.context().browser().close();
    await rm(folder, { recursive: true });
  }
}

/** Captures the Incidents view and the Problems panel. */
async function captureProblems() {
  const workbench = await openWorkbench({
    folder: positionals[0] ?? 'test/fixtures/failedStarts',
    settings: { 'breadcrumbs.enabled': false },
  });
  try {
    const { page } = workbench;
    await page.setViewportSize({ width: 1366, height: 768 });
    await workbench.runCommand('Focus on Incidents View');
    await eventually(
      () => workbench.tree('Incidents'),
      (rows) => rows.length > 1,
      'the incidents',
    );
    await workbench.runCommand('View: Toggle Problems');
    await page.locator('.markers-panel .marker-message').first().click();
    await page.mouse.move(900, 60);
    await page.waitForTimeout(4_000);
    await eventually(
      () => workbench.isReadable('[myid:1]', 0),
      (isWhole) => !isWhole,
      'the compact view',
    );
    await rename(await workbench.screenshot('problems'), path.join(values.to, 'problems.png'));
  } finally {
    await workbench.close();
  }
}

/** Captures the decoded text of a binary file of the sample incident, after running `beforeCapture` on it. */
async function captureDecodedFile(name, { file, line, beforeCapture, ...options }) {
  const workbench = await openWorkbench({
    folder: 'samples/recorded/incident',
    settings: { 'breadcrumbs.enabled': false },
    ...options,
  });
  try {
    await workbench.runCommand('View: Toggle Primary Side Bar Visibility');
    await workbench.page.setViewportSize({ width: 1280, height: 560 });
    if (options.openFile) {
      await workbench.runCommand('View: Split Editor Down');
      await workbench.runCommand('View: Focus Editor Group Above');
      await workbench.goToLine(TIMEOUT_LINE);
      await workbench.runCommand('View: Focus Editor Group Below');
    }
    await workbench.chooseFile(path.resolve('samples/recorded/incident', file));
    await eventually(workbench.activeTab, (tab) => tab?.name.includes('decoded'), 'the text');
    await workbench.goToLine(line);
    // Colours and status items arrive late, and redrawing closes a hover.
    await workbench.page.waitForTimeout(4_000);
    await beforeCapture?.(workbench);
    await workbench.page.waitForTimeout(700);
    await rename(await workbench.screenshot(name), path.join(values.to, `${name}.png`));
  } finally {
    await workbench.close();
  }
}

/** The line of the leader's log where its read from server 4 times out. */
const TIMEOUT_LINE = 311;
/** The first unanswered packets from server 4, shown below the leader's timeout. */
const PACKETS = { openFile: 'zk-5/zookeeper.log', line: 1477, file: 'zk-4/capture/quorum.pcap' };
/** The transaction that closes the session of the client that held the sample's lock. */
const TRANSACTIONS = {
  file: 'zk-5/version-2/log.100000001',
  line: 118,
  beforeCapture: (workbench) => workbench.hoverText(118, '0x400021d7c6d0000'),
};

if (values.help) console.log(usage);
else {
  const isWanted = (variant) => !values.only || values.only.split(',').includes(variant);
  for (const [variant, options] of Object.entries(VARIANTS))
    if (isWanted(variant)) await captureTimeline(variant, options);
  if (isWanted('actions')) await captureActions(values.to, values);
  if (isWanted('report')) await captureReport();
  if (isWanted('problems')) await captureProblems();
  if (isWanted('packets')) await captureDecodedFile('packets', PACKETS);
  if (isWanted('transactions')) await captureDecodedFile('transactions', TRANSACTIONS);
}
