import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join, sep } from 'node:path';
import { describe, it } from 'node:test';
import {
  createProtocolConnection,
  StreamMessageReader,
  StreamMessageWriter,
} from 'vscode-languageserver/node';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { bundle } from '../support/bundles.ts';
import { incident } from '../support/ensemble.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { initialize } from '../support/lspClient.ts';

const GUARD = join(import.meta.dirname, '../support/guarded.cjs');

/** Large enough to be read in threads, and to have its index cached. */
const large = zookeeperLine('10:32:31,666', 'Expiring session 0x2001776d0d90000').repeat(50_000);
const logs = new LogFolder({ ...incident, 'node7/zookeeper.log': large });

/** Lists every file and folder with its size and modification time. */
const stateOf = (folder: LogFolder): string[] =>
  readdirSync(folder.path, { recursive: true, encoding: 'utf8' }).map((name) => {
    const { size, mtimeMs } = statSync(folder.at(name));
    return `${name} ${size} ${mtimeMs}`;
  });

/**
 * Returns the paths that the guarded program wrote. Fails if it tried to use the network or start another
 * program.
 */
function pathsWritten(errors: string): string[] {
  assert.doesNotMatch(errors, /^forbidden: .*/m);
  return [...errors.matchAll(/^wrote: (.*)$/gm)].map(([, path = '']) => path);
}

describe('no network access and no stray files', () => {
  const before = stateOf(logs);

  it('the guard detects network access and writes', async () => {
    // A local server that must receive no connection.
    const connections: unknown[] = [];
    const server = createServer((socket) => connections.push(socket.destroy())).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const run = (code: string): string =>
      spawnSync(process.execPath, ['--require', GUARD, '--eval', code], { encoding: 'utf8' }).stderr;
    for (const code of [
      `require('net').connect(${port}, '127.0.0.1')`,
      `fetch('http://127.0.0.1:${port}')`,
      `new (require('worker_threads').Worker)("require('dgram').createSocket('udp4')", { eval: true, execArgv: [] })`,
    ])
      assert.match(run(code), /^forbidden: /m, code);
    server.close();
    await once(server, 'close');
    assert.deepEqual(connections, []);
    const folder = new LogFolder();
    const touch = `require('fs').promises.utimes(${JSON.stringify(folder.path)}, 1, 1)`;
    assert.deepEqual(pathsWritten(run(touch)), [folder.path]);
    assert.deepEqual(pathsWritten(run(`require('fs').readFileSync(${JSON.stringify(GUARD)})`)), []);
  });

  it('log-lens writes only to its cache', () => {
    const cache = new LogFolder();
    for (const args of [
      ['incidents', '.', '--no-cache'],
      ['records', 'node9/zookeeper.log'],
      ['incidents', './'],
    ]) {
      const { status, stdout, stderr } = spawnSync(
        process.execPath,
        ['--require', GUARD, bundle('cli.js'), ...args],
        {
          cwd: logs.path,
          env: { ...process.env, LOG_LENS_CACHE: cache.path },
          encoding: 'utf8',
          maxBuffer: 1 << 28,
        },
      );
      assert.equal(status, 0, stderr);
      assert.ok(stdout.length > 100);
      const written = pathsWritten(stderr);
      const entries = written.filter((path) => path !== cache.path && !/bytecode[.\d]*$/.test(path));
      assert.equal(entries.length > 0, args[1] === './');
      if (args.includes('--no-cache')) assert.deepEqual(written, []);
      for (const path of written) assert.ok(`${path}${sep}`.startsWith(`${cache.path}${sep}`), path);
    }
    assert.deepEqual(stateOf(logs), before);
  });

  it('the language server writes only to its storage', async () => {
    const storage = new LogFolder();
    const server = spawn(process.execPath, ['--require', GUARD, bundle('server.js'), '--stdio'], {
      cwd: logs.path,
    });
    const errors: Buffer[] = [];
    server.stderr.on('data', (chunk: Buffer) => errors.push(chunk));
    const connection = createProtocolConnection(
      new StreamMessageReader(server.stdout),
      new StreamMessageWriter(server.stdin),
    );
    const client = await initialize(connection, { folders: [logs], storage: storage.path }, () => {
      connection.dispose();
      server.kill();
    });
    const at = { uri: logs.uri('node9/zookeeper.log'), line: 10, provisional: false };
    await client.execute('logLens.correlate', at);
    const { incidents } = (await client.execute('logLens.incidents')) as IncidentsAnswer;
    assert.ok(incidents.length > 0);
    await connection.sendRequest('shutdown');
    const exited = once(server, 'exit');
    await connection.sendNotification('exit');
    assert.deepEqual(await exited, [0, null]);
    const written = pathsWritten(Buffer.concat(errors).toString());
    assert.ok(written.length > 0, 'an index is kept');
    for (const path of written) assert.ok(`${path}${sep}`.startsWith(`${storage.path}${sep}`), path);
    assert.deepEqual(stateOf(logs), before);
    client.dispose();
  });
});
