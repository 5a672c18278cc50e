import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as vscode from 'vscode';
import { hoverAt, logUri, readLog, writeLog } from './incident';

describe("An application's log", () => {
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    fs.rmSync(logUri('../apps [1]').fsPath, { recursive: true, force: true });
  });

  it('keeps its language mode, and has hover and references on a session id', async () => {
    const [id = ''] = /0x[0-9a-f]{15}\b/.exec(readLog('zk-9-node-143/zookeeper.log')) ?? [];
    const expiryLine = `[2023-10-24 10:32:31,000] WARN Unable to reconnect to ZooKeeper service, session ${id} has expired (org.apache.zookeeper.ClientCnxn)`;
    const uri = writeLog(
      'apps [1]/server.log',
      `[2023-10-24 10:30:00,000] INFO Started (kafka.Kafka)\n${expiryLine}\n`,
    );
    const { document } = await vscode.window.showTextDocument(uri);
    const position = new vscode.Position(1, expiryLine.indexOf(id) + 3);
    assert.match(await hoverAt(uri, position), new RegExp(`Session ${id}`));
    const locations = await vscode.commands.executeCommand<vscode.Location[]>(
      'vscode.executeReferenceProvider',
      uri,
      position,
    );
    assert.ok(locations.some((location) => location.uri.path.endsWith('/zookeeper.log')));
    assert.ok(locations.some((location) => location.uri.path === uri.path));
    assert.equal(document.languageId, 'log');
  });
});
