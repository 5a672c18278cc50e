import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { it } from 'node:test';
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import { bundle } from '../support/bundles.ts';
import { LogFolder } from '../support/logFolder.ts';
import { initialize } from '../support/lspClient.ts';

/** Runs the server from `initialize` to `exit`. */
async function serveOnce(codeCache: string): Promise<void> {
  const server = spawn(process.execPath, [bundle('server.js'), '--stdio', `--code-cache=${codeCache}`]);
  const connection = createProtocolConnection(
    new StreamMessageReader(server.stdout),
    new StreamMessageWriter(server.stdin),
  );
  const client = await initialize(connection, { folders: [] }, () => connection.dispose());
  await connection.sendRequest('shutdown');
  const exited = once(server, 'exit');
  await connection.sendNotification('exit');
  assert.deepEqual(await exited, [0, null]);
  client.dispose();
}

it('the bundled server stores its bytecode in the given folder', async () => {
  const folder = new LogFolder();
  await serveOnce(folder.path);
  assert.notDeepEqual(readdirSync(folder.path), []);
  await serveOnce(folder.path);
});
