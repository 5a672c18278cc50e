'use strict';

// An extension that only `npm start` loads. It shows the incidents next to the sample's read timeout, or next
// to the timeline for the user's own logs. Tabs from an earlier start are closed.

const vscode = require('vscode');
const sample = require('./sample.cjs');

const run = vscode.commands.executeCommand;

/** Compares paths as VS Code spells them, with a lower-case drive letter. */
const hasPath = (uri, path) => uri?.fsPath === vscode.Uri.file(path).fsPath;

exports.activate = (context) => {
  // Not awaited, so that other extensions can start meanwhile.
  void arrange(context);
};

async function arrange({ workspaceState }) {
  const [folder, ...others] = vscode.workspace.workspaceFolders ?? [];
  const currentSample = [sample, sample.tcpmon].find((candidate) => hasPath(folder?.uri, candidate.folder));
  if (currentSample && others.length === 0) return showSample(currentSample);
  // Log Lens arranges the window that it has opened for one of its samples.
  if (folder?.uri.path.includes('/globalStorage/')) return;
  // LOG_LENS_START identifies this run of `npm start`. If it is unchanged, the window was only reloaded, and
  // its tabs are kept.
  const thisStart = process.env.LOG_LENS_START;
  if (thisStart !== undefined && workspaceState.get('lastStart') === thisStart) return;
  await workspaceState.update('lastStart', thisStart);
  await showOwnLogs();
}

async function showSample({ folder, log, line, column }) {
  if (folder === sample.folder) offerSample('$(arrow-right) Next: a sample with tcpmon', sample.tcpmon);
  else offerSample('$(arrow-left) Back: the sample with packets', sample);
  await closeTabs(log);
  const position = new vscode.Position(line - 1, column - 1);
  const editor = await vscode.window.showTextDocument(vscode.Uri.file(log), {
    viewColumn: vscode.ViewColumn.One,
    preview: false,
    selection: new vscode.Range(position, position),
  });
  await run('workbench.action.closePanel');
  await run('logLens.showIncidents');
  // This command collapses thread and class names, which brings messages and session ids into view.
  // `position` is on the exception, so the record begins one line above it.
  await run('logLens.openEvidence', { uri: editor.document.uri.toString(), line: position.line - 1 });
  editor.selection = new vscode.Selection(position, position);
  showKeyHint(editor, position);
  await run('workbench.action.focusFirstEditorGroup');
  editor.revealRange(new vscode.Range(position, position), vscode.TextEditorRevealType.InCenter);
}

/**
 * Offers the other sample in the status bar. It replaces the folder, because two clusters in one workspace
 * would be correlated with each other.
 */
function offerSample(text, { folder }) {
  const item = vscode.window.createStatusBarItem(vscode.StatusBarAlignment.Left, -1);
  item.text = text;
  item.tooltip = 'Open the other sample incident';
  item.command = { title: text, command: 'vscode.openFolder', arguments: [vscode.Uri.file(folder)] };
  item.show();
}

async function showOwnLogs() {
  await closeTabs();
  await run('logLens.showIncidents');
  await run('logLens.showTimeline');
}

/** Closes the tabs from an earlier start, except unsaved work and `file` in the first group. */
async function closeTabs(file = '') {
  const isKept = ({ isDirty, input, group }) =>
    isDirty || (group.viewColumn === vscode.ViewColumn.One && hasPath(input?.uri, file));
  const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
  await vscode.window.tabGroups.close(tabs.filter((tab) => !isKept(tab)));
}

/** Shows a hint about the key binding at the end of the line, until another editor is opened. */
function showKeyHint(editor, position) {
  const hint = vscode.window.createTextEditorDecorationType({
    after: {
      contentText: '\u00a0Press Ctrl+Alt+K to see the other logs at this time\u00a0',
      margin: '0 0 0 2em',
      color: new vscode.ThemeColor('button.foreground'),
      backgroundColor: new vscode.ThemeColor('button.background'),
    },
  });
  editor.setDecorations(hint, [editor.document.lineAt(position).range]);
  const listener = vscode.window.onDidChangeVisibleTextEditors(() => {
    hint.dispose();
    listener.dispose();
  });
}
