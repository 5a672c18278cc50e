import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { openPage } from './editor/chromium.mjs';
import { captureActions } from './pictures/actions.mjs';
import { captureTriggers } from './pictures/triggers.mjs';
import { eventually } from '../test/journeys/eventually.mjs';
import { saveScreenshot } from '../test/journeys/screenshots.mjs';
import { openWorkbench } from '../test/journeys/workbench.mjs';

const usage = `node scripts/pictures.mjs [--to docs/images] [--only NAME,NAME] [--theme NAME] [--extension FILE.vsix]
Takes the pictures of the docs: actions, triggers, timeline, report, packets and transactions.
--theme and --extension apply to the first three.`;

const SAMPLE = 'samples/recorded/incident';

const { values } = parseArgs({
  options: {
    to: { type: 'string', default: 'docs/images' },
    only: { type: 'string' },
    theme: { type: 'string' },
    extension: { type: 'string' },
    help: { type: 'boolean' },
  },
});

const settings = values.theme ? { 'workbench.colorTheme': values.theme } : {};
const editor = { settings, extension: values.extension };

async function captureTimeline() {
  const workbench = await openWorkbench({ ...editor, folder: SAMPLE });
  try {
    await workbench.page.setViewportSize({ width: 1366, height: 768 });
    await workbench.runCommand('View: Toggle Primary Side Bar Visibility');
    await workbench.runCommand('Show Timeline');
    const timeline = workbench.webview();
    const statusText = () => timeline.locator('#announcement').innerText();
    await eventually(statusText, (text) => /\d/.test(text), 'the picture');
    await timeline.locator('#stage').focus();
    await workbench.page.waitForTimeout(3_000);
    await rename(await saveScreenshot(workbench.page, 'timeline'), path.join(values.to, 'timeline.png'));
  } finally {
    await workbench.close();
  }
}

/** Captures the report in its print layout. */
async function captureReport() {
  const folder = await mkdtemp(path.join(tmpdir(), 'log-lens-report-'));
  const file = path.join(folder, 'report.html');
  execFileSync('node', ['dist/cli.js', 'report', SAMPLE, '--output', file]);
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

/** Captures the decoded text of a binary file of the sample incident, after running `beforeCapture` on it. */
async function captureDecodedFile(name, { file, line, beforeCapture, ...options }) {
  const workbench = await openWorkbench({
    folder: SAMPLE,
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
    await workbench.chooseFile(path.resolve(SAMPLE, file));
    await eventually(workbench.activeTab, (tab) => tab?.name.includes('decoded'), 'the text');
    await workbench.goToLine(line);
    // Colours and status items arrive late, and redrawing closes a hover.
    await workbench.page.waitForTimeout(4_000);
    await beforeCapture?.(workbench);
    await workbench.page.waitForTimeout(700);
    await rename(await saveScreenshot(workbench.page, name), path.join(values.to, `${name}.png`));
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

const PICTURES = {
  actions: () => captureActions(values.to, editor),
  triggers: () => captureTriggers(values.to, editor),
  timeline: captureTimeline,
  report: captureReport,
  packets: () => captureDecodedFile('packets', PACKETS),
  transactions: () => captureDecodedFile('transactions', TRANSACTIONS),
};

const names = values.only?.split(',') ?? Object.keys(PICTURES);
if (values.help) console.log(usage);
else if (names.some((name) => !(name in PICTURES))) {
  console.error(usage);
  process.exitCode = 2;
} else {
  await mkdir(values.to, { recursive: true });
  for (const name of names) await PICTURES[name]();
}
