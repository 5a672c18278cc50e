import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as vscode from 'vscode';
import type { ServerProcess } from '../../../client/src/connection/languageClient.ts';
import { isBesideServerLogs } from '../../../client/src/detection/clientLogs.ts';
import { hasDocument } from '../../../client/src/detection/largeFiles.ts';
import { mayBeGuessed } from '../../../client/src/detection/logLanguage.ts';
import { watchNotes } from '../../../client/src/detection/notes.ts';
import type { Presence } from '../../../client/src/detection/presence.ts';
import { logUri, writeLog } from './incident';

describe('Detection @main', () => {
  after(async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    fs.rmSync(logUri('../detection').fsPath, { recursive: true, force: true });
  });

  it('takes a language for a guess only if the file has no extension', () => {
    const isGuess = (name: string, languageId: string): boolean =>
      mayBeGuessed({ uri: logUri(name), languageId } as vscode.TextDocument);
    assert.equal(isGuess('console', 'java'), true);
    assert.equal(isGuess('Console.java', 'java'), false);
    assert.equal(isGuess('console', 'markdown'), false);
  });

  it('has the text of a file only once that is opened', async () => {
    await vscode.workspace.openTextDocument(writeLog('detection/first.txt', 'Buy milk\n'));
    const uri = writeLog('detection/second.txt', 'Buy bread\n');
    assert.equal(hasDocument(uri), false);
    await vscode.workspace.openTextDocument(uri);
    assert.equal(hasDocument(uri), true);
  });

  it("finds a server's log among other formats", async () => {
    const isBeside = (...ids: string[]): Promise<boolean> => {
      const requestIfRunning = (): Promise<unknown> =>
        Promise.resolve({ formats: ids.map((id) => ({ id })) });
      return isBesideServerLogs({ requestIfRunning } as unknown as ServerProcess);
    };
    assert.equal(await isBeside('gc', 'zookeeper'), true);
    assert.equal(await isBeside('gc'), false);
  });

  it('does not start the engine for a saved text that only has a date', async () => {
    await vscode.window.showTextDocument(writeLog('detection/diary.txt', '2023-10-24 10:32:31 Buy milk\n'));
    const asked: string[] = [];
    const hiddenPresence = {
      isShown: false,
      subjectOf: ({ uri }: vscode.TextDocument) => asked.push(uri.path),
      onDidAppear: () => vscode.Disposable.from(),
    };
    watchNotes({} as unknown as ServerProcess, hiddenPresence as unknown as Presence).dispose();
    assert.deepEqual(asked, []);
  });
});
