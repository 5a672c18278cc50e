import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { activeLine, knownEvent, logUri, openLog, until } from './incident';

describe('Scroll Logs Together', function () {
  this.timeout(120_000);
  const timeout = knownEvent('first.readTimedOut');

  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('scrolls the other visible log to its nearest record, without moving the focus or its cursor', async () => {
    const activeEditor = await openLog(logUri(timeout.file));
    const document = await vscode.workspace.openTextDocument(logUri('zk-8-node-141/zookeeper.log'));
    await vscode.window.showTextDocument(document, {
      viewColumn: vscode.ViewColumn.Beside,
      preserveFocus: true,
    });
    const other = (): vscode.TextEditor =>
      vscode.window.visibleTextEditors.find((editor) => editor.document === document) ??
      assert.fail('not in view');
    const cursor = other().selection.active.line;
    await vscode.commands.executeCommand('logLens.toggleFollow');
    try {
      const line = timeout.line - 1;
      activeEditor.selection = new vscode.Selection(line, 0, line, 0);
      // Server 8 wrote nothing from its long pause until a few seconds after the timeout.
      const stamps = (): string[] =>
        other()
          .visibleRanges.map((range) => document.getText(range))
          .join('\n')
          .match(/14:17:(?:38|51)/g) ?? [];
      await until('the other log to follow', () => stamps().length > 0);
      assert.equal(activeLine(), `${timeout.file}:${timeout.line}`);
      assert.equal(other().selection.active.line, cursor);

      // Scrolling leads too, also in a log without a language of ours.
      await vscode.languages.setTextDocumentLanguage(document, 'bat');
      const firstLine = (): number => other().visibleRanges[0]?.start.line ?? 0;
      const before = firstLine();
      let target = activeEditor.document.lineCount - 100;
      const scrolling = setInterval(() => {
        activeEditor.revealRange(
          new vscode.Range(++target, 0, target, 0),
          vscode.TextEditorRevealType.InCenter,
        );
      }, 1_000);
      await until('the other log to scroll', () => firstLine() > before + 50).finally(() =>
        clearInterval(scrolling),
      );
      assert.equal(activeLine(), `${timeout.file}:${timeout.line}`);
    } finally {
      await vscode.languages.setTextDocumentLanguage(document, 'zookeeper-log');
      await vscode.commands.executeCommand('logLens.toggleFollow');
    }
  });
});
