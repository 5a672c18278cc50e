import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { Correlation } from '#protocol';
import { hoverAt, openLog, writeLog } from './incident';

/** Each log has its own time, so that none is a copy. */
const lineAt = (ms: number): string =>
  `2021-03-04 10:32:${(31 + ms / 1000).toFixed(3).replace('.', ',')} [myid:1] - INFO  [main:QuorumPeer@1] - LOOKING\n`;
const COUNT = 1_000;

// Runs last: with this many logs, the language server starts a worker thread, which would still be running
// during later tests.
describe('A thousand logs', () => {
  let logs: vscode.Uri[] = [];
  before(() => {
    logs = Array.from({ length: COUNT }, (_, at) =>
      writeLog(`many/zk-${at % 5}/zookeeper.log.${at}`, lineAt(at)),
    );
  });
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    await vscode.workspace.fs.delete(vscode.Uri.joinPath(logs[0]!, '../..'), { recursive: true });
  });

  it('have hovers and correlations, like a few logs', async () => {
    const uri = writeLog('many/zk-0/zookeeper.log', lineAt(COUNT));
    await openLog(uri);
    assert.match(await hoverAt(uri, new vscode.Position(0, 12)), /2021/);
    const params = { uri: uri.toString(), line: 0, provisional: false };
    const answer = await vscode.commands.executeCommand<Correlation>('logLens.correlate', params);
    assert.equal(answer.logs.filter((log) => log.uri.includes('/many/')).length, COUNT);
  });
});
