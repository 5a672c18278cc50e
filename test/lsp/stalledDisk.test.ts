import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { it, mock } from 'node:test';
import { CancellationTokenSource, LSPErrorCodes } from 'vscode-languageserver/node';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { incident } from '../support/ensemble.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

const SLOW_MS = 20;

/** Slows down synchronous reads of one file, and blocks asynchronous ones until `recover` is called. */
function stall(path: string): { readonly stalled: Promise<void>; readonly recover: () => void } {
  const { read, readSync } = fs;
  const { ino } = fs.statSync(path);
  const blockedReads: (() => void)[] = [];
  mock.method(fs, 'readSync', (...args: Parameters<typeof readSync>) => {
    if (fs.fstatSync(args[0]).ino === ino)
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, SLOW_MS);
    return readSync(...args);
  });
  const stalled = new Promise<void>((resolve) => {
    mock.method(fs, 'read', (...args: Parameters<typeof read>) => {
      if (fs.fstatSync(args[0]).ino !== ino) {
        read(...args);
        return;
      }
      blockedReads.push(() => read(...args));
      resolve();
    });
  });
  syncBuiltinESMExports();
  const recover = (): void => {
    mock.restoreAll();
    syncBuiltinESMExports();
    for (const resume of blockedReads.splice(0)) resume();
  };
  return { stalled, recover };
}

it('while a disk stalls, hovers and cancellation still work, and the answer is complete afterwards', async (context) => {
  const folder = new LogFolder(incident);
  const { stalled, recover } = stall(folder.at('node8/log/zookeeper.log'));
  context.after(recover);
  const client = await connectClient({ folders: [folder], settings: { zones: { '*': '+08:00' } } });
  const uri = folder.uri('node9/zookeeper.log');
  await client.open(uri, incident['node9/zookeeper.log']);
  const params = { command: 'logLens.correlate', arguments: [{ uri, line: 10 }] };
  const source = new CancellationTokenSource();
  const cancelled = client.connection.sendRequest('workspace/executeCommand', params, source.token);
  const awaited = client.connection.sendRequest<Correlation>('workspace/executeCommand', params);
  await stalled;

  assert.match(JSON.stringify(await client.firstHover(uri, 0, 12)), /UTC/);
  source.cancel();
  await assert.rejects(cancelled, { code: LSPErrorCodes.RequestCancelled });

  recover();
  const late = (await awaited).logs.find((log) => log.uri === folder.uri('node8/log/zookeeper.log'));
  assert.ok(late?.nearest, 'the log on that disk answers');
});
