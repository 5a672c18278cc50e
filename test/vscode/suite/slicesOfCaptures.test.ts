import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { Correlation } from '#protocol';
import { dataFile } from '../../support/tcpmonData';
import { activeLine, knownEvent, logUri, openLog, until, writeLog } from './incident';

const SCHEME = 'log-lens-slice';
const allTabs = (): vscode.Tab[] => vscode.window.tabGroups.all.flatMap(({ tabs }) => [...tabs]);
const run = (command: string, ...args: unknown[]): Thenable<unknown> =>
  vscode.commands.executeCommand(`logLens.${command}`, ...args);

async function openDecoded(uri: vscode.Uri): Promise<vscode.TextEditor> {
  await vscode.commands.executeCommand('vscode.open', uri);
  await until(
    `the text of ${uri.path}`,
    () => vscode.window.activeTextEditor?.document.uri.scheme === SCHEME,
  );
  return vscode.window.activeTextEditor ?? assert.fail('no editor');
}

describe("Slices of tcpmon's raw data", function () {
  this.timeout(60_000);
  const pivot = knownEvent('first.readTimedOut');
  const second = Math.floor(pivot.instant / 1000);
  let raw: vscode.Uri;

  before(() => {
    raw = writeLog('incident/zk-6-raw/tcpmon-dataf-3', dataFile(second - 30, 60));
  });
  beforeEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    fs.rmSync(path.dirname(raw.fsPath), { recursive: true });
  });

  it('open as text when their file is opened, in one tab', async () => {
    const { document } = await openDecoded(raw);
    assert.equal(document.languageId, 'tcpmon-export');
    assert.match(document.lineAt(0).text, /^tcp,LocalAddr=.* \d{10}$/);
    await until('the tab to be the only one', () => allTabs().length === 1);
    assert.match(allTabs()[0]?.label ?? '', /^tcpmon-dataf-3 \(zk-6-raw, decoded, all [\d,]+ lines\)$/);
    assert.ok(allTabs()[0]?.isPreview);
    const hovers = await vscode.commands.executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      document.uri,
      new vscode.Position(0, document.lineAt(0).text.length - 3),
    );
    assert.ok(hovers.length > 0);
  });

  /** Runs `work`, and calls `meanwhile` when a slice begins to load. Advances the clock, so that the slice is late. */
  async function whileLoading(work: () => Thenable<unknown>, meanwhile: () => unknown): Promise<void> {
    const { openTextDocument } = vscode.workspace;
    const now = Date.now;
    const slowly = async (uri: vscode.Uri): Promise<vscode.TextDocument> => {
      Object.assign(vscode.workspace, { openTextDocument });
      await meanwhile();
      Date.now = () => now() + 1_200;
      return openTextDocument(uri);
    };
    Object.assign(vscode.workspace, {
      openTextDocument: (uri: vscode.Uri) => (uri.scheme === SCHEME ? slowly(uri) : openTextDocument(uri)),
    });
    try {
      await work();
    } finally {
      Date.now = now;
      Object.assign(vscode.workspace, { openTextDocument });
    }
  }

  it('open late from a link only if the user has not moved', async () => {
    const editor = await openLog(logUri(pivot.file));
    const follow = (): Thenable<unknown> => run('openLine', { uri: raw.toString(), line: 3 });
    await whileLoading(follow, () => (editor.selection = new vscode.Selection(20, 0, 20, 0)));
    assert.deepEqual([activeLine(), allTabs().length], [`${pivot.file}:21`, 1]);
    await whileLoading(follow, () => undefined);
    assert.equal(vscode.window.activeTextEditor?.document.uri.scheme, SCHEME);
  });

  it('open late behind the tab to which the user has gone', async () => {
    const isSlice = ({ input }: vscode.Tab): boolean =>
      input instanceof vscode.TabInputText && input.uri.scheme === SCHEME;
    await whileLoading(
      async () => {
        await vscode.commands.executeCommand('vscode.open', raw, { preview: false });
        await until('the slice and the log', () => allTabs().some(isSlice) && allTabs().length === 2);
      },
      () => openLog(logUri(pivot.file)),
    );
    assert.equal(activeLine().split(':')[0], pivot.file);
  });

  it('can start a correlation and be its target', async () => {
    const { document } = await openDecoded(raw);
    await vscode.commands.executeCommand('workbench.action.keepEditor');
    const line = document
      .getText()
      .split('\n')
      .findIndex((text) => text.endsWith(` ${second}`));
    const answer = await vscode.commands.executeCommand<Correlation>('logLens.correlate', {
      uri: document.uri.toString(),
      line,
      scope: 'workspace',
    });
    assert.equal(answer.pivot.uri, vscode.Uri.parse(answer.pivot.uri ?? '').toString());
    assert.equal(vscode.Uri.parse(answer.pivot.uri ?? '').fsPath, raw.fsPath);
    assert.equal(answer.pivot.instant, second * 1000);
    await openLog(logUri(pivot.file));
    // Limit the correlation to open tabs, so that the raw data is its only target.
    const settings = vscode.workspace.getConfiguration('logLens.correlate');
    await settings.update('scope', 'open', vscode.ConfigurationTarget.Workspace);
    const done = run('correlateAroundThisLine', { uri: logUri(pivot.file).toString(), line: pivot.line - 1 });
    await until('the raw data to be previewed', () =>
      vscode.window.visibleTextEditors.some(({ document: { uri } }) => uri.scheme === SCHEME),
    );
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    await done;
    await settings.update('scope', undefined, vscode.ConfigurationTarget.Workspace);
    const editor = vscode.window.activeTextEditor ?? assert.fail('no editor');
    assert.equal(editor.document.uri.scheme, SCHEME);
    const targetLine = editor.document.lineAt(editor.selection.active.line).text;
    assert.ok(Math.abs(Number(/\d{10}$/.exec(targetLine)?.[0]) - second) <= 1, targetLine);
  });

  it('note the damaged parts of a file, and show the rest', async () => {
    const intact = dataFile(second, 20);
    const damaged = Buffer.from(intact);
    damaged.fill(0, 3_000, 3_400);
    const { document } = await openDecoded(writeLog('incident/zk-6-raw/tcpmon-dataf-4', damaged));
    assert.ok(document.lineCount > 100);
    const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
      'vscode.executeCodeLensProvider',
      document.uri,
      20,
    );
    const notes = lenses
      .map(({ command }) => command?.title ?? '')
      .filter((title) => title.startsWith('$(info)'));
    assert.ok(notes.length > 0);
    assert.match(notes[0] ?? '', /tcpmon-dataf-4: /);
  });

  it('say in their tab why a file cannot be read', async () => {
    const foreign = writeLog('incident/zk-6-raw/tcpmon-dataf-5', 'nothing of the kind\0\0\n'.repeat(10));
    const { showTextDocument } = vscode.window;
    let isRefused = false;
    Object.assign(vscode.window, {
      showTextDocument: (uri: vscode.Uri, options: vscode.TextDocumentShowOptions) =>
        showTextDocument(uri, options).then(undefined, (error: unknown) => {
          isRefused = true;
          throw error;
        }),
    });
    try {
      await vscode.commands.executeCommand('vscode.open', foreign);
      await until('VS Code to refuse the file as text', () => isRefused);
    } finally {
      Object.assign(vscode.window, { showTextDocument });
    }
    await until('the tab', () => allTabs().some(({ input }) => input instanceof vscode.TabInputCustom));
    // The tab has now asked the server. The same request, sent later, ends after it.
    await run('openAroundThisTime', { uri: foreign.toString(), line: 0 });
    await vscode.commands.executeCommand('notifications.clearAll');
    assert.ok(allTabs()[0]?.input instanceof vscode.TabInputCustom, 'it stays, to say why');
    assert.equal(allTabs().length, 1);
  });

  it('stay open on "Show in the Whole Log", because there is no text file', async () => {
    const { document } = await openDecoded(raw);
    await run('showInWholeLog');
    assert.equal(vscode.window.activeTextEditor?.document.uri.toString(), document.uri.toString());
  });
});
