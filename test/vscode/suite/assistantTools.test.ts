import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { registerAssistantTools } from '../../../client/src/connection/assistantTools.ts';
import { knownEvent, logUri, openLog, until } from './incident';

describe('Tools for assistants', function () {
  this.timeout(120_000);
  const timeout = knownEvent('first.readTimedOut');

  before(() => openLog(logUri(timeout.file)));
  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('are registered in VS Code, and logLens_incidents returns the incidents', async () => {
    const ours = (): unknown[] => vscode.lm.tools.filter(({ name }) => name.startsWith('logLens_'));
    // They are offered once the log has started the server.
    await until('the tools', () => ours().length > 0, 30_000);
    assert.equal(ours().length, 9);
    const { content } = await vscode.lm.invokeTool('logLens_incidents', {
      input: {},
      toolInvocationToken: undefined,
    });
    const [part] = content;
    assert.ok(part instanceof vscode.LanguageModelTextPart);
    assert.match(part.value, /Server 8 \(zk-8-node-141\) paused for 12\.9 s \(Full GC\)/);
  });

  it('are left out in an editor that lacks their API', () => {
    const context = { extension: vscode.extensions.getExtension('zookeeper-log-lens.zookeeper-log-lens') };
    for (const editor of [{}, { lm: {} }])
      assert.doesNotThrow(() => registerAssistantTools({} as never, context as never, editor).dispose());
  });
});
