import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { activeLine, hoverAt, knownEvent, logUri, openLog, until } from './incident';

describe('All Logs', function () {
  // Longer than one wait, so that a failure names what it waited for.
  this.timeout(180_000);
  const timeout = knownEvent('first.readTimedOut');

  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('is in time order, and leads to the original lines', async () => {
    const editor = await openLog(logUri(timeout.file));
    editor.selection = new vscode.Selection(timeout.line - 1, 0, timeout.line - 1, 0);
    await vscode.commands.executeCommand('logLens.mergeAround');
    const mergedEditor = vscode.window.activeTextEditor ?? assert.fail('no editor');
    assert.equal(mergedEditor.document.uri.scheme, 'log-lens-merged');
    const line = mergedEditor.document.lineAt(mergedEditor.selection.active.line).text;
    assert.match(
      line,
      /^14:17:48\.213 {2}9 +ERROR +Unexpected exception .* \| Read timed out \(SocketTimeoutException\)$/,
    );
    const times = mergedEditor.document.getText().match(/^\d\d:\d\d:\d\d\.\d{3}/gm) ?? [];
    assert.ok(times.length > 20);
    assert.deepEqual(times, [...times].sort());

    const message = new vscode.Position(mergedEditor.selection.active.line, line.indexOf('Unexpected') + 2);
    assert.match(await hoverAt(mergedEditor.document.uri, message), /lost the learner/);

    const { document } = mergedEditor;
    const sessionHovers = await vscode.commands.executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      document.uri,
      document.positionAt(document.getText().indexOf('Expiring session 0x') + 'Expiring session 0x'.length),
    );
    assert.equal(sessionHovers.length, 1);

    // A filter keeps the cursor on its record.
    const { lineCount } = document;
    await vscode.commands.executeCommand('logLens.showOnlyLinesLikeThis');
    const atCursor = (): string => document.lineAt(mergedEditor.selection.active.line).text;
    await until('the filter', () => document.lineCount < 20 && /^14:17:48\.213 .*timed out/.test(atCursor()));
    await vscode.commands.executeCommand('logLens.undoFilter');
    await until('all rows', () => document.lineCount === lineCount && atCursor() === line);

    await vscode.commands.executeCommand('editor.action.revealDefinition');
    await until('the line', () => activeLine() === `${timeout.file}:${timeout.line}`);
  });

  it('leaves the cursor where the user put it while a filter was loading', async () => {
    const editor = await openLog(logUri(timeout.file));
    editor.selection = new vscode.Selection(timeout.line - 1, 0, timeout.line - 1, 0);
    await vscode.commands.executeCommand('logLens.mergeAround');
    const mergedEditor = vscode.window.activeTextEditor ?? assert.fail('no editor');
    const { document } = mergedEditor;
    const atCursor = (): string => document.lineAt(mergedEditor.selection.active.line).text;
    const [{ lineCount }, { line }] = [document, mergedEditor.selection.active];

    const filtering = vscode.commands.executeCommand('logLens.showOnlyLinesLikeThis');
    mergedEditor.selection = new vscode.Selection(line + 1, 0, line + 1, 0);
    const chosen = atCursor().replace(/ +/g, ' ');
    await filtering;
    await until('the filter', () => document.lineCount < 20 && atCursor().replace(/ +/g, ' ') === chosen);
    await vscode.commands.executeCommand('logLens.undoFilter');
    await until('all rows', () => document.lineCount === lineCount);
  });

  it('can undo each of two filters, although the second came before the first was drawn', async () => {
    const { document } = vscode.window.activeTextEditor ?? assert.fail('no editor');
    const filter = (text: string): Thenable<unknown> =>
      vscode.commands.executeCommand('logLens.filterAllLogs', { filter: { grep: [{ text }] } });
    const has = (): string =>
      ['GOODBYE', 'Read timed out'].filter((text) => document.getText().includes(text)).join();
    await Promise.all([filter('GOODBYE'), filter('Read timed out')]);
    await until('the second filter', () => has() === 'Read timed out');
    await vscode.commands.executeCommand('logLens.undoFilter');
    await until('the first filter', () => has() === 'GOODBYE');
    await vscode.commands.executeCommand('logLens.undoFilter');
    await until('no filter', () => has() === 'GOODBYE,Read timed out');
  });
});
