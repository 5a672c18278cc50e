import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as path from 'node:path';
import { gzipSync } from 'node:zlib';
import * as vscode from 'vscode';
import { snappy } from '../../support/snappy';
import { snapshot, transactionLog } from '../../support/transactionLog';
import { hoverAt, knownEvent, until, writeLog } from './incident';

const CREATE = '2023-10-25T06:17:48.000Z 0x4000012a3150000 0x1 0x100000009 create /app';

describe('Transaction logs', function () {
  this.timeout(60_000);
  let log: vscode.Uri;

  before(() => {
    const at = new Date(knownEvent('first.readTimedOut').instant).toISOString();
    const text = `${at} 0x4000012a3150000 0x0 0x100000001 createSession 4000\n${at} 0x4000012a3150000 0x1 0x100000002 create /app`;
    log = writeLog('incident/zk-6-data/version-2/log.100000001', transactionLog(text, 1 << 20));
  });
  beforeEach(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    fs.rmSync(path.dirname(path.dirname(log.fsPath)), { recursive: true });
  });

  it('open as text, with hovers on their ids', async () => {
    await vscode.commands.executeCommand('vscode.open', log);
    await until(
      'the text of the log',
      () => vscode.window.activeTextEditor?.document.languageId === 'transaction-log',
    );
    const { document } = vscode.window.activeTextEditor ?? assert.fail('no editor');
    assert.match(document.lineAt(1).text, / session 0x4000012a3150000 .* create \/app, 40 bytes$/);
    const position = new vscode.Position(1, document.lineAt(1).text.indexOf('0x4'));
    assert.match(await hoverAt(document.uri, position), /0x4000012a3150000/);
  });

  const snapshotBytes = snapshot('0x4000012a3150000 4000');
  const compressed = {
    'log.100000009.gz': { bytes: gzipSync(transactionLog(CREATE)), first: / create \/app, 40 bytes$/ },
    'snapshot.100000008.gz': {
      bytes: gzipSync(snapshotBytes),
      first: /^snapshot of zxid 0x100000008, 1 sess/,
    },
    'snapshot.100000009.snappy': {
      bytes: snappy(snapshotBytes),
      first: /^snapshot of zxid 0x100000009, 1 sess/,
    },
  };
  for (const [name, { bytes, first }] of Object.entries(compressed))
    it(`open as text if they are compressed: ${name}`, async () => {
      await vscode.commands.executeCommand(
        'vscode.open',
        writeLog(`incident/zk-6-data/version-2/${name}`, bytes),
      );
      const text = (): string | undefined => vscode.window.activeTextEditor?.document.lineAt(0).text;
      await until(`the text of ${name}`, () => first.test(text() ?? ''));
    });
});
