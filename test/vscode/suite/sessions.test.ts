import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { EditorPage } from '#protocol';
import { hoverAt, knownEvent, logUri, openLog, until } from './incident';

const ID = '0x80000af480856bb';

/** Returns the position of the session id on the line that logs its expiry. */
async function locateId(): Promise<{ uri: vscode.Uri; position: vscode.Position }> {
  const { file, line } = knownEvent('first.expiring');
  const uri = logUri(file);
  const { document } = await openLog(uri);
  return { uri, position: new vscode.Position(line - 1, document.lineAt(line - 1).text.indexOf(ID)) };
}

/** Returns the text of a page, with a space in place of tags. */
const textOf = (page: unknown): string =>
  (page as EditorPage).body.replaceAll(/(?:<[^>]*>\s*)+/g, ' ').trim();

const activeTab = (): string | undefined => vscode.window.tabGroups.activeTabGroup.activeTab?.label;

describe('Sessions', () => {
  it('are decoded from a selection in any language', async () => {
    const document = await vscode.workspace.openTextDocument({
      language: 'java',
      content: 'long s = 144140987153317888L;',
    });
    await vscode.window.showTextDocument(document, { selection: new vscode.Range(0, 0, 0, 29) });
    const page = await vscode.commands.executeCommand('logLens.decodeSessionId');
    assert.match(textOf(page), /^Session 0x2001776d0d90000 = 0x02 001776d0d9 0000 myid 0x02 · 2/);
    await until('its tab', () => activeTab() === 'Session 0x2001776d0d90000');
    await vscode.commands.executeCommand('workbench.action.closeActiveEditor');
    await vscode.window.showTextDocument(document);
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });

  it('have a hover that says how they ended, with working links', async () => {
    const { uri, position } = await locateId();
    const text = await hoverAt(uri, position.translate(0, 3));
    assert.match(text, /First seen 14:00:05 · expired 14:17:41/);
    const links = [...text.matchAll(/\[([^\]]*)\]\(command:([\w.]+)\?([^)]*)\)/g)];
    assert.deepEqual(
      links.map(([, label]) => label),
      ['History', 'References', 'Correlate', 'Copy'],
    );
    const [history, references, , copy] = links;
    const run = ([, , command = '', query = '']: string[]): Thenable<unknown> =>
      vscode.commands.executeCommand(command, ...(JSON.parse(decodeURIComponent(query)) as unknown[]));
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    const page = textOf(await run(history ?? assert.fail('no link to the history')));
    assert.match(page, /Found in 3 logs, 41 lines/);
    assert.match(page, /expired by server 9 \(timeout 4000 ms\)/);
    await run(references ?? assert.fail('no link to references'));
    const editor = vscode.window.activeTextEditor;
    assert.equal(editor?.document.uri.toString(), uri.toString());
    assert.deepEqual(editor.selection.active, position);
    await run(copy ?? assert.fail('no link that copies'));
    assert.equal(await vscode.env.clipboard.readText(), ID);
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
  });

  it('have their first mention as their definition, and are found as workspace symbols', async () => {
    const { uri, position } = await locateId();
    const [found] = await vscode.commands.executeCommand<vscode.Location[]>(
      'vscode.executeDefinitionProvider',
      uri,
      position.translate(0, 3),
    );
    assert.ok(found);
    const document = await vscode.workspace.openTextDocument(found.uri);
    assert.equal(found.range.start.line, 0);
    assert.equal(document.getText(found.range), ID);
    const symbols = await vscode.commands.executeCommand<vscode.SymbolInformation[]>(
      'vscode.executeWorkspaceSymbolProvider',
      '0x80000af4',
    );
    const names = symbols.filter(({ name }) => name.startsWith('0x80000af4'));
    assert.ok(
      names.some(({ name, location }) => name === ID && location.uri.toString() === found.uri.toString()),
    );
  });
});
