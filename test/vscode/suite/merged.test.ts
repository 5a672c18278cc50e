import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { activeLine, knownEvent, logUri, openLog, until } from './incident';

describe('Merged logs', function () {
  this.timeout(120_000);
  const timeout = knownEvent('first.readTimedOut');

  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('are in time order, and link to the original lines', async () => {
    const editor = await openLog(logUri(timeout.file));
    editor.selection = new vscode.Selection(timeout.line - 1, 0, timeout.line - 1, 0);
    await vscode.commands.executeCommand('logLens.mergeAround');
    const mergedEditor = vscode.window.activeTextEditor ?? assert.fail('no editor');
    assert.equal(mergedEditor.document.uri.scheme, 'log-lens-merged');
    const line = mergedEditor.document.lineAt(mergedEditor.selection.active.line).text;
    assert.match(
      line,
      /^14:17:48\.213 +0\.000 s {2}server 9 +zookeeper\.log:228 +ERROR {2}Unexpected exception .* \| .*Read timed out$/,
    );
    const times = mergedEditor.document.getText().match(/^\d\d:\d\d:\d\d\.\d{3}/gm) ?? [];
    assert.ok(times.length > 20);
    assert.deepEqual(times, [...times].sort());

    const hovers = await vscode.commands.executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      mergedEditor.document.uri,
      new vscode.Position(mergedEditor.selection.active.line, line.indexOf('Unexpected') + 2),
    );
    const hoverTexts = hovers.flatMap(({ contents }) =>
      contents.map((content) => (content as vscode.MarkdownString).value),
    );
    assert.match(hoverTexts.join('\n'), /lost the learner/);

    const { document } = mergedEditor;
    const sessionHovers = await vscode.commands.executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      document.uri,
      document.positionAt(document.getText().indexOf('Expiring session 0x') + 'Expiring session 0x'.length),
    );
    assert.equal(sessionHovers.length, 1);

    const colours = await vscode.commands.executeCommand<vscode.SemanticTokens | undefined>(
      'vscode.provideDocumentSemanticTokens',
      mergedEditor.document.uri,
    );
    assert.ok((colours?.data.length ?? 0) > 100);

    const links = await vscode.commands.executeCommand<vscode.DocumentLink[]>(
      'vscode.executeLinkProvider',
      mergedEditor.document.uri,
    );
    const link = links.find(({ range }) => range.start.line === mergedEditor.selection.active.line);
    const [command = '', argument = ''] = (link?.target?.toString(true) ?? '')
      .replace(/^command:/, '')
      .split('?');
    await vscode.commands.executeCommand(command, ...(JSON.parse(decodeURIComponent(argument)) as unknown[]));
    await until('the line', () => activeLine() === `${timeout.file}:${timeout.line}`);
  });
});
