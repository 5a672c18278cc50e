import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { Correlation } from '#protocol';
import { hoverAt, knownEvent, logUri, openLog } from './incident';
import { tarGz } from './tarGz';

const SCHEME = 'log-lens-bundle';
const LOG_IN_ARCHIVE = 'var/log/zookeeper/zookeeper.log';

describe('Log bundles', function () {
  this.timeout(120_000);
  const pivot = knownEvent('first.readTimedOut');
  const log = logUri(pivot.file);
  const folder = path.join(path.dirname(log.fsPath), '..', '..', 'bundled');
  const file = vscode.Uri.file(path.join(folder, 'zookeeper-log-zk-77.tar.gz'));
  const logInBundle = vscode.Uri.from({ scheme: SCHEME, path: `${file.path}!/${LOG_IN_ARCHIVE}` });

  before(async () => {
    fs.mkdirSync(folder, { recursive: true });
    // Include the whole folder, because the log's time zone is inferred from the other files.
    const logFolder = path.dirname(log.fsPath);
    const files = Object.fromEntries(
      fs
        .readdirSync(logFolder)
        .map((name) => [`var/log/zookeeper/${name}`, fs.readFileSync(path.join(logFolder, name))]),
    );
    const bytes = await tarGz({ ...files, 'var/log/messages.txt': Buffer.from('plain\n') });
    fs.writeFileSync(file.fsPath, bytes);
    await openLog(log);
  });
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    await vscode.commands.executeCommand('logLens.closeLogBundle', { kind: 'root', file: file.toString() });
    fs.rmSync(folder, { recursive: true, force: true });
  });

  it('open as read-only folders, without restarting extensions or writing files', async () => {
    const started = Date.now();
    await vscode.commands.executeCommand('logLens.openLogBundle', file);
    console.log(
      `      a bundle of ${fs.statSync(file.fsPath).size} bytes opened in ${Date.now() - started} ms`,
    );
    const root = vscode.Uri.from({ scheme: SCHEME, path: `${file.path}!/` });
    const names = async (uri: vscode.Uri): Promise<string[]> =>
      (await vscode.workspace.fs.readDirectory(uri)).map(([name]) => name);
    assert.deepEqual(await names(root), ['var']);
    assert.deepEqual(await names(vscode.Uri.joinPath(root, 'var/log')), ['zookeeper', 'messages.txt']);
    assert.equal(vscode.workspace.fs.isWritableFileSystem(SCHEME), false);
    assert.deepEqual(fs.readdirSync(folder), ['zookeeper-log-zk-77.tar.gz']);
  });

  it('contain logs that open with their language, text and hovers', async () => {
    const document = await vscode.workspace.openTextDocument(logInBundle);
    await vscode.window.showTextDocument(document);
    assert.equal(document.uri.toString(), logInBundle.toString());
    assert.equal(document.languageId, 'zookeeper-log');
    assert.equal(document.getText(), fs.readFileSync(log.fsPath, 'utf8'));
    const at = new vscode.Position(pivot.line - 1, 5);
    assert.match(await hoverAt(logInBundle, at), /2023-10-2/);
  });

  it('refuse to be edited', async () => {
    await assert.rejects(Promise.resolve(vscode.workspace.fs.writeFile(logInBundle, Buffer.from('x'))));
    const edit = new vscode.WorkspaceEdit();
    edit.insert(logInBundle, new vscode.Position(0, 0), 'x');
    await vscode.workspace.applyEdit(edit);
    const document = await vscode.workspace.openTextDocument(logInBundle);
    assert.equal(await document.save(), false);
    await vscode.commands.executeCommand('workbench.action.revertAndCloseActiveEditor');
  });

  it("take part in correlations, with the server name from the archive's name", async () => {
    const extension = vscode.extensions.getExtension('zookeeper-log-lens.zookeeper-log-lens');
    assert.ok(extension?.isActive);
    const answer = await vscode.commands.executeCommand<Correlation>('logLens.correlate', {
      uri: log.toString(),
      line: pivot.line - 1,
      scope: 'workspace',
    });
    const found = answer.logs.find(({ uri }) => vscode.Uri.parse(uri).toString() === logInBundle.toString());
    assert.equal(found?.node, 'zk-77');
    assert.equal(found.landing, 'exact');
  });

  it('include JSON exports, whose log is correlated and can be opened', async () => {
    // With the same timestamps, it would be left out as a copy.
    const lines = fs
      .readFileSync(log.fsPath, 'utf8')
      .replace(/,\d{3} /g, ',999 ')
      .trimEnd()
      .split('\n');
    const entries = lines.map((textPayload) => ({ textPayload })).reverse();
    fs.writeFileSync(path.join(folder, 'export.json'), JSON.stringify(entries, undefined, 2));
    const { logs } = await vscode.commands.executeCommand<Correlation>('logLens.correlate', {
      uri: log.toString(),
      line: pivot.line - 1,
    });
    const found = logs.find(({ uri }) => uri.endsWith('/export.log')) ?? assert.fail('it should answer');
    const { document } = await openLog(vscode.Uri.parse(found.uri));
    assert.equal(document.getText(), `${lines.filter(Boolean).join('\n')}\n`);
  });

  it('report a missing entry', async () => {
    const missing = logInBundle.with({ path: `${file.path}!/none.log` });
    await assert.rejects(
      Promise.resolve(vscode.workspace.fs.stat(missing)),
      /FileNotFound|EntryNotFound|none\.log/,
    );
  });
});
