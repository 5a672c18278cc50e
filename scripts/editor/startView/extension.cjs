'use strict';

// An extension that only `npm start` loads. It shows the incidents beside the sample's read timeout, or those of somebody's
// own logs beside the walkthrough, whatever an earlier start left open.

const { setTimeout: sleep } = require('node:timers/promises');
const vscode = require('vscode');
const sample = require('./sample.cjs');

const lens = 'zookeeper-log-lens.zookeeper-log-lens';
const run = vscode.commands.executeCommand;

/** Steps of 60 pixels, until an incident fits on its line. */
const stepsWider = 3;

exports.activate = (context) => {
  // Not waited for: other extensions start meanwhile.
  void arrange(context);
};

async function arrange({ workspaceState, globalState }) {
  const [folder, ...others] = vscode.workspace.workspaceFolders ?? [];
  const shown = [sample, sample.tcpmon].find((one) => one.folder === folder?.uri.fsPath);
  if (shown && others.length === 0) return showSample(shown, globalState);
  // Who reloads the window goes on with what was open.
  const thisStart = process.env.LOG_LENS_START;
  if (thisStart !== undefined && workspaceState.get('lastStart') === thisStart) return;
  await workspaceState.update('lastStart', thisStart);
  await showOwnLogs(globalState);
}

async function showSample({ folder, log, line, column }, globalState) {
  if (folder === sample.folder) offer('$(arrow-right) Next: a sample with tcpmon', sample.tcpmon);
  else offer('$(arrow-left) Back: the sample with packets', sample);
  await closeTabs(log);
  const at = new vscode.Position(line - 1, column - 1);
  const editor = await vscode.window.showTextDocument(vscode.Uri.file(log), {
    viewColumn: vscode.ViewColumn.One,
    preview: false,
    selection: new vscode.Range(at, at),
  });
  showKey(editor, at);
  await run('workbench.action.closePanel');
  await showIncidents(globalState);
  await run('workbench.action.focusFirstEditorGroup');
  editor.revealRange(new vscode.Range(at, at), vscode.TextEditorRevealType.InCenter);
}

/** Offers the other sample in the status bar. It takes the window, as two clusters in one would answer for each other. */
function offer(text, { folder }) {
  const item = vscode.window.createStatusBarItem(vscode.StatusBarAlignment.Left, -1);
  item.text = text;
  item.tooltip = 'Open the other sample incident';
  item.command = { title: text, command: 'vscode.openFolder', arguments: [vscode.Uri.file(folder)] };
  item.show();
}

async function showOwnLogs(globalState) {
  await closeTabs();
  await openWalkthrough({ step: 'incidents', done: ['open'] });
  await showIncidents(globalState);
}

/** Opens the view, at the first start wider than VS Code makes it: the window remembers that. */
async function showIncidents(globalState) {
  await run('logLens.incidentsView.focus');
  if (globalState.get('isWide')) return;
  // It takes the width from the editors.
  for (let step = 0; step < stepsWider; step++) await run('workbench.action.decreaseViewWidth');
  await globalState.update('isWide', true);
}

/** Closes what an earlier start left open, but for unsaved work and one file of the first group. */
async function closeTabs(file = '') {
  const isKept = ({ isDirty, input, group }) =>
    isDirty || (group.viewColumn === vscode.ViewColumn.One && input?.uri?.fsPath === file);
  const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
  await vscode.window.tabGroups.close(tabs.filter((tab) => !isKept(tab)));
}

/** Says behind the line which key to press, until something else is opened. */
function showKey(editor, at) {
  const hint = vscode.window.createTextEditorDecorationType({
    after: {
      contentText: '\u00a0Press Ctrl+Alt+K to ask the other servers\u00a0',
      margin: '0 0 0 2em',
      color: new vscode.ThemeColor('button.foreground'),
      backgroundColor: new vscode.ThemeColor('button.background'),
    },
  });
  editor.setDecorations(hint, [editor.document.lineAt(at).range]);
  const listener = vscode.window.onDidChangeVisibleTextEditors(() => {
    hint.dispose();
    listener.dispose();
  });
}

async function openWalkthrough({ step, done }) {
  const [{ id, steps }] = vscode.extensions.getExtension(lens).packageJSON.contributes.walkthroughs;
  const category = `${lens}#${id}`;
  await clearTicks(steps.map((one) => `${category}#${one.id}`));
  for (const one of done) await run('welcome.markStepComplete', `${category}#${one}`);
  await run('workbench.action.openWalkthrough', { category, step }, false);
  // The next file that is looked at must not take its tab.
  await run('workbench.action.keepEditor');
}

/** Takes the ticks off steps. VS Code learns of walkthroughs a moment after it started, and rejects this until then. */
async function clearTicks(steps) {
  const giveUpAt = Date.now() + 10_000;
  const clear = (step) =>
    run('welcome.markStepIncomplete', step).then(
      () => true,
      () => false,
    );
  for (const step of steps) while (!(await clear(step)) && Date.now() < giveUpAt) await sleep(100);
}
