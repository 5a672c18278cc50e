import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { Correlation, Slice } from '#protocol';
import { hoverAt, knownEvent, logUri, openLog, repeatUntil, until, writeLog } from './incident';

const SCHEME = 'log-lens-slice';
const RECORDS = 620_000;
/** The first timestamp, as local time at +08:00 like the logs of the sample incident. */
const START = Date.UTC(2023, 9, 25, 13, 0);

/** The indexes of the lines that end in "marked", for the search test. */
const MARKED = [321_000, 500_000];
/** The index of the only line that the outline lists. */
const LANDMARK = 400_010;

const stamp = (index: number): string =>
  new Date(START + index * 10).toISOString().slice(0, 23).replace('.', ',');
const line = (index: number): string =>
  index === LANDMARK
    ? `${stamp(index)} [myid:] - WARN  [main:Follower@96] - Exception when following the leader`
    : `${stamp(index)} [myid:] - INFO  [SyncThread:5:FileTxnLog@${index % 900}] - Creating new log file: log.${(index + 0x11100000).toString(16)}${MARKED.includes(index) ? ' marked' : ''}`;

const slice = (): vscode.TextEditor => {
  const editor = vscode.window.activeTextEditor;
  assert.equal(editor?.document.uri.scheme, SCHEME, 'a slice is active');
  return editor;
};
const run = (command: string, ...args: unknown[]): Thenable<unknown> =>
  vscode.commands.executeCommand(`logLens.${command}`, ...args);
const tabOf = (uri: vscode.Uri): vscode.Tab | undefined =>
  vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .find(({ input }) => input instanceof vscode.TabInputText && input.uri.toString() === uri.toString());

async function closeAll(): Promise<void> {
  await vscode.commands.executeCommand('workbench.action.closeQuickOpen');
  await vscode.commands.executeCommand('workbench.action.closeAllEditors');
}

describe('Slices of a log above 50 MB', function () {
  this.timeout(120_000);
  let large: vscode.Uri;
  const pivot = knownEvent('first.readTimedOut');

  /** Limits correlations to open tabs, so that a jump goes to the slice. */
  const setScope = (scope: string | undefined): Thenable<void> =>
    vscode.workspace
      .getConfiguration('logLens.correlate')
      .update('scope', scope, vscode.ConfigurationTarget.Workspace);

  before(async () => {
    await setScope('open');
    large = writeLog('incident/zk-5-sliced/zookeeper.log', '');
    const file = fs.openSync(large.fsPath, 'w');
    for (let from = 0; from < RECORDS; from += 20_000) {
      fs.writeSync(file, `${Array.from({ length: 20_000 }, (_, index) => line(from + index)).join('\n')}\n`);
    }
    fs.closeSync(file);
    assert.ok(fs.statSync(large.fsPath).size > 60e6);
    // The GC log next to it gives the time zone.
    writeLog(
      'incident/zk-5-sliced/gc.log',
      '2023-10-25T13:00:00.000+0800: 1.000: [GC (Allocation Failure) [PSYoungGen: 10K->1K(20K)] 30K->21K(60K), 0.0010000 secs] [Times: user=0.00 sys=0.00, real=0.00 secs]\n',
    );
    await openLog(logUri(pivot.file));
  });
  beforeEach(closeAll);
  after(async () => {
    await setScope(undefined);
    await closeAll();
    fs.rmSync(path.dirname(large.fsPath), { recursive: true });
  });

  /** Opens a slice around a record. */
  async function openAround(index: number): Promise<vscode.TextEditor> {
    await run('openAroundThisTime', { uri: large, lineNumber: index + 1 });
    const editor = slice();
    assert.equal(editor.document.lineAt(editor.selection.active.line).text, line(index));
    return editor;
  }

  it("open read-only around a line, with the log's language and the time and place in the title", async () => {
    const started = Date.now();
    const { document } = await openAround(400_000);
    console.log(
      `      a slice of ${(fs.statSync(large.fsPath).size / 1e6).toFixed(0)} MB opened in ${Date.now() - started} ms`,
    );
    assert.equal(document.languageId, 'zookeeper-log');
    assert.ok(document.getText().length > 1.8e6 && document.getText().length < 2.3e6);
    assert.match(
      tabOf(document.uri)?.label ?? '',
      /^zookeeper\.log \(.+, 2023-10-25 14:0\d–14:0\d, at 6\d%\)$/,
    );
    assert.equal(vscode.workspace.fs.isWritableFileSystem(SCHEME), false);
    const { fromLine } = JSON.parse(document.uri.query) as Slice;
    assert.equal(document.lineAt(0).text, line(fromLine));
  });

  it('answer hovers, symbols and correlations with the original file and line', async () => {
    const { document, selection } = await openAround(400_000);
    const at = new vscode.Position(selection.active.line, 3);
    assert.match(await hoverAt(document.uri, at), /2023-10-25 14:06:40\.000/);
    const symbols = await vscode.commands.executeCommand<vscode.DocumentSymbol[] | undefined>(
      'vscode.executeDocumentSymbolProvider',
      document.uri,
    );
    assert.deepEqual(
      symbols?.map(({ range }) => document.lineAt(range.start.line).text),
      [line(LANDMARK)],
    );
    const answer = await vscode.commands.executeCommand<Correlation>('logLens.correlate', {
      uri: document.uri.toString(),
      line: at.line,
      scope: 'workspace',
    });
    assert.equal(vscode.Uri.parse(answer.pivot.uri ?? '').fsPath, large.fsPath);
    assert.equal(answer.pivot.line, 400_000);
    assert.ok(answer.logs.length >= 11);
    assert.ok(answer.logs.every(({ uri }) => uri.startsWith('file:')));
  });

  it('page to earlier and later slices, and lead back to the original file', async () => {
    await openAround(400_000);
    const { document: middle } = slice();
    await run('laterSlice');
    const later = slice();
    assert.notEqual(later.document.uri.toString(), middle.uri.toString());
    assert.equal(
      later.document.lineAt(later.selection.active.line - 1).text,
      middle.lineAt(middle.lineCount - 2).text,
    );
    await run('earlierSlice');
    const earlier = slice();
    const lastLine = earlier.document.lineAt(earlier.selection.active.line + 1).text;
    assert.equal(lastLine, later.document.lineAt(0).text);
    const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
      'vscode.executeCodeLensProvider',
      earlier.document.uri,
      20,
    );
    const titles = lenses.map(({ command }) => command?.title);
    assert.ok(
      titles.includes('$(arrow-up) Earlier') && titles.includes('$(arrow-down) Later'),
      titles.join(', '),
    );
    await run('showInWholeLog');
    const input = vscode.window.tabGroups.activeTabGroup.activeTab?.input;
    assert.ok(input instanceof vscode.TabInputText);
    assert.equal(input.uri.fsPath, large.fsPath);
  });

  it('open at the cursor of the plain tab, and leave no breakpoint', async () => {
    const openFrom = async (index: number, languageId?: string): Promise<void> => {
      const selection = new vscode.Range(index, 0, index, 0);
      await vscode.commands.executeCommand('vscode.open', large, { selection, preview: true });
      // The language changes, although the call fails for a hidden file.
      if (languageId)
        await assert.rejects(async () =>
          vscode.languages.setTextDocumentLanguage({ uri: large } as vscode.TextDocument, languageId),
        );
      await run('openSliceHere');
      assert.equal(slice().document.lineAt(slice().selection.active.line).text, line(index));
      assert.deepEqual(vscode.debug.breakpoints, []);
      assert.ok(tabOf(large), 'the plain tab stays');
    };
    await openFrom(300_000);
    await openFrom(100_000);
    await openFrom(500_000, 'log');
  });

  it("go to the ends of the whole log, and copy the log's own path", async () => {
    await openAround(300_000);
    for (const [command, index] of [
      ['goToEndOfLog', RECORDS - 1],
      ['goToStartOfLog', 0],
    ] as const) {
      await run(command);
      assert.equal(slice().document.lineAt(slice().selection.active.line).text, line(index));
    }
    await run('copyPathOfLog');
    assert.equal(await vscode.env.clipboard.readText(), large.fsPath);
  });

  it('stop at the start and the end of the log', async () => {
    await openAround(0);
    const first = slice().document.uri.toString();
    await run('earlierSlice');
    assert.equal(slice().document.uri.toString(), first, 'there is nothing earlier');
    await openAround(RECORDS - 1);
    const last = slice().document.uri.toString();
    await run('laterSlice');
    assert.equal(slice().document.uri.toString(), last, 'there is nothing later');
  });

  it('are the target of a jump into the log, and make it count as an open log', async () => {
    await openLog(logUri(pivot.file));
    await openAround(RECORDS - 10);
    await vscode.commands.executeCommand('workbench.action.keepEditor');
    await openLog(logUri(pivot.file));
    const done = run('correlateAroundThisLine', { uri: logUri(pivot.file).toString(), line: pivot.line - 1 });
    await until('the target to be previewed in a slice', () =>
      vscode.window.visibleTextEditors.some(({ document }) => document.uri.scheme === SCHEME),
    );
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    await done;
    const jumpTarget = slice();
    const index = Math.floor((pivot.instant - (START - 8 * 3_600_000)) / 10);
    assert.equal(jumpTarget.document.lineAt(jumpTarget.selection.active.line).text, line(index));
    assert.ok(tabOf(jumpTarget.document.uri), 'its tab stays');
    await run('nextCorrelatedLog');
    assert.equal(vscode.window.activeTextEditor?.document.uri.fsPath, logUri(pivot.file).fsPath);
    await run('previousCorrelatedLog');
    assert.equal(slice().document.uri.toString(), jumpTarget.document.uri.toString());
    await run('backToWhereIWas');
    assert.equal(vscode.window.activeTextEditor.document.uri.fsPath, logUri(pivot.file).fsPath);
  });

  it('can start a correlation, and going back returns to the slice', async () => {
    const { document, selection } = await openAround(300_000);
    let isDone = false;
    const done = run('correlateAroundThisLine').then(() => (isDone = true));
    // The other logs all start later, and share a row that Enter unfolds.
    await repeatUntil('acceptSelectedQuickOpenItem', 'the jump', () => isDone);
    await done;
    assert.notEqual(vscode.window.activeTextEditor?.document.uri.toString(), document.uri.toString());
    await run('backToWhereIWas');
    assert.equal(slice().document.uri.toString(), document.uri.toString());
    assert.equal(slice().selection.active.line, selection.active.line);
  });

  it('open at a match of a search in All Logs', async () => {
    const [target = 0, from = 0] = MARKED;
    const editor = await openAround(from);
    const at = editor.document.lineAt(editor.selection.active.line).range.end;
    editor.selection = new vscode.Selection(at.translate(0, -'marked'.length), at);
    const done = run('filterAllLogs');
    const accepting = setInterval(
      () => void vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem'),
      500,
    );
    await done;
    clearInterval(accepting);
    const matches = vscode.window.activeTextEditor ?? assert.fail('no editor');
    const first = matches.document.positionAt(matches.document.getText().search(/marked$/m));
    matches.selection = new vscode.Selection(first, first);
    await vscode.commands.executeCommand('editor.action.revealDefinition');
    await until('the match', () => {
      const shown = vscode.window.activeTextEditor;
      return shown?.document.lineAt(shown.selection.active.line).text === line(target);
    });
    const found = slice();
    assert.equal(found.document.lineAt(found.selection.active.line).text, line(target));
    assert.notEqual(found.document.uri.toString(), editor.document.uri.toString());
  });

  it('lead to All Logs, which grows at either end and keeps the cursor on its record', async () => {
    await openAround(321_000);
    await run('mergeAround');
    const editor = vscode.window.activeTextEditor ?? assert.fail('no editor');
    const { document } = editor;
    const atCursor = (): string => document.lineAt(editor.selection.active.line).text;
    await until('the routine line that it was opened from', () => atCursor().endsWith('marked'));
    const record = atCursor();
    for (const [side, end] of [
      ['earlier', /Records before .*/],
      ['later', /Records from .*/],
    ] as const) {
      const remark = end.exec(document.getText())?.[0] ?? assert.fail(`nothing is ${side}`);
      await run('growAllLogs', side);
      await until(`${side} rows`, () => !document.getText().includes(remark) && atCursor() === record);
    }
  });

  it('open around a record in the Correlated Logs view, and around an entered time', async () => {
    await run('openAroundThisTime', { kind: 'hit', log: { uri: large.toString() }, hit: { line: 70_000 } });
    assert.equal(slice().document.lineAt(slice().selection.active.line).text, line(70_000));
    // For a log that is not active, the user is asked for a time. The default is that of the last
    // correlation.
    await openLog(logUri(pivot.file));
    const correlated = run('correlateAroundThisLine', {
      uri: logUri(pivot.file).toString(),
      line: pivot.line - 1,
    });
    await until('a pick', () => vscode.window.tabGroups.all.length === 2);
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    await correlated;
    await closeAll();
    let isDone = false;
    void run('openAroundThisTime', large).then(() => (isDone = true));
    await until('the suggested time to be accepted', async () => {
      await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
      return isDone;
    });
    const { document, selection } = slice();
    const index = Math.floor((pivot.instant - (START - 8 * 3_600_000)) / 10);
    assert.equal(document.lineAt(selection.active.line).text, line(index));
  });

  it('are not used for a smaller log, which opens at the right line even if it was never read', async () => {
    const from = 420_000;
    const lines = Array.from({ length: 90_000 }, (_, index) => line(from + index));
    const fresh = writeLog('incident/zk-5-sliced/zookeeper.log.1', `${lines.join('\n')}\n`);
    await openLog(fresh);
    await openLog(logUri(pivot.file));
    const done = run('correlateAroundThisLine', { uri: logUri(pivot.file).toString(), line: pivot.line - 1 });
    await until('the preview', () => vscode.window.tabGroups.all.length === 2);
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    await done;
    const editor = vscode.window.activeTextEditor ?? assert.fail('no editor');
    assert.equal(editor.document.uri.fsPath, fresh.fsPath);
    const index = Math.floor((pivot.instant - (START - 8 * 3_600_000)) / 10);
    assert.equal(editor.document.lineAt(editor.selection.active.line).text, line(index));
  });

  it("lead back to the cursor's line in the original file", async () => {
    // This needs a smaller log, because extensions cannot see the cursor in a file above 50 MB.
    const lines = Array.from({ length: 30_000 }, (_, index) => line(RECORDS + index));
    const smaller = writeLog('incident/zk-5-sliced/smaller.log', `${lines.join('\n')}\n`);
    await run('openAroundThisTime', { uri: smaller, lineNumber: 25_001 });
    assert.notEqual(slice().document.lineAt(0).text, lines[0], 'the slice has its own line numbers');
    await run('showInWholeLog');
    await until('the same line in the original file', () => {
      const editor = vscode.window.activeTextEditor;
      return (
        editor?.document.uri.toString() === smaller.toString() && editor.selection.active.line === 25_000
      );
    });
  });

  it('show the right text whatever bytes the log has and whatever files.encoding is', async () => {
    const linePrefix = '2023-10-25T13:00:00,000 [myid:] - INFO  [main:QuorumPeer@1] - ';
    const text = `${'\0'.repeat(40)}${linePrefix}é 10 %\r20 %\n${linePrefix}日本\n`;
    const oddLog = writeLog('incident/zk-5-sliced/odd.log', text);
    const files = vscode.workspace.getConfiguration('files');
    await files.update('encoding', 'gbk', vscode.ConfigurationTarget.Global);
    try {
      await run('openAroundThisTime', { uri: oddLog, lineNumber: 2 });
      const { document, selection } = slice();
      assert.equal(document.getText(), text.replace('\r', '␍'));
      assert.equal(selection.active.line, 1);
      await run('openAroundThisTime', {
        uri: writeLog('incident/zk-5-sliced/plain.log', `${linePrefix}é日本\n`),
        lineNumber: 1,
      });
      assert.equal(slice().document.lineAt(0).text, `${linePrefix}é日本`);
    } finally {
      await files.update('encoding', undefined, vscode.ConfigurationTarget.Global);
    }
  });

  it('say when their log was replaced, and then refuse to correlate', async () => {
    const { document } = await openAround(100);
    fs.writeFileSync(
      large.fsPath,
      `${Array.from({ length: 2_000 }, (_, index) => line(index + 7)).join('\n')}\n`,
    );
    const titles = async (): Promise<string> => {
      const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>(
        'vscode.executeCodeLensProvider',
        document.uri,
        20,
      );
      return lenses.map(({ command }) => command?.title).join('\n');
    };
    await until('the slice to say so', async () =>
      (await titles()).includes('was replaced after this slice was read'),
    );
    await assert.rejects(
      Promise.resolve(
        vscode.commands.executeCommand('logLens.correlate', { uri: document.uri.toString(), line: 100 }),
      ),
      /was replaced/,
    );
  });
});
