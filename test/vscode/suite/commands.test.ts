import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { knownEvent, logUri, openLog } from './incident';

interface Manifest {
  readonly contributes: {
    readonly commands: readonly { command: string; title: string; category: string }[];
    readonly keybindings: readonly { command: string; key: string; when: string }[];
  };
}

/**
 * The commands that do the job of one of VS Code's, and so have its keys. All but the first do that only in a slice or
 * in All Logs.
 */
const STAND_INS: Readonly<Record<string, RegExp>> = {
  'logLens.toggleWordWrap': /^editor\.action\.toggleWordWrap$/,
  'logLens.filterAllLogs': /^actions\.find$/,
  'logLens.findInLog': /^actions\.find$/,
  'logLens.findNextInLog': /nextMatchFindAction$/,
  'logLens.findPreviousInLog': /previousMatchFindAction$/,
  'logLens.goToLineInLog': /gotoLine$/,
  'logLens.goToStartOfLog': /^cursorTop$/,
  'logLens.goToEndOfLog': /^cursorBottom$/,
  'logLens.copyPathOfLog': /copyFilePath$|copyPathOfActiveFile$/,
};

describe('Commands', () => {
  const extension = vscode.extensions.getExtension('zookeeper-log-lens.zookeeper-log-lens');
  const manifest = extension?.packageJSON as Manifest;

  it('are all registered once a log is open', async () => {
    await openLog(logUri('zk-8-node-141/zookeeper.log'));
    const registered = new Set(await vscode.commands.getCommands(true));
    const missing = manifest.contributes.commands.filter(({ command }) => !registered.has(command));
    assert.deepEqual(missing, []);
    assert.ok(manifest.contributes.commands.some(({ title }) => title === 'Correlate Around This Line'));
  });

  it('have keys that VS Code does not use', async () => {
    const defaults = await vscode.workspace.openTextDocument(
      vscode.Uri.parse('vscode://defaultsettings/keybindings.json'),
    );
    const pairs = [...defaults.getText().matchAll(/"key": "([^"]+)",\s*"command": "([^"]+)"/g)];
    assert.ok(pairs.length > 300, `${pairs.length} default keys`);
    const others = pairs.filter(([, , command]) => !command?.startsWith('logLens.'));
    const taken = new Map(others.map(([, key, command]) => [key, command]));
    for (const { key, command, when } of manifest.contributes.keybindings) {
      const original = STAND_INS[command];
      if (original && command !== 'logLens.toggleWordWrap')
        for (const alternative of when.replace(/\([^()]*\)/, '').split('||'))
          assert.match(alternative, /logLens\.showsSlice|== '?log-lens-(?:slice|merged)/);
      if (original && !key.includes('cmd'))
        assert.ok(
          others.some((pair) => pair[1] === key && original.test(pair[2] ?? '')),
          key,
        );
      else assert.equal(taken.get(key), undefined, key);
    }
  });

  it('offer to correlate as a code action on every line', async () => {
    const { file, line } = knownEvent('first.readTimedOut');
    await openLog(logUri(file));
    const at = new vscode.Range(line - 1, 0, line - 1, 0);
    const actions = await vscode.commands.executeCommand<vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      logUri(file),
      at,
    );
    const action = actions.find(({ title }) => title === 'Correlate Around This Line');
    assert.deepEqual(action?.command?.arguments, [{ uri: logUri(file).toString(), line: line - 1 }]);
  });
});
