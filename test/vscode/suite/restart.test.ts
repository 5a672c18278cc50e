import * as assert from 'node:assert/strict';
import * as fs from 'node:fs';
import * as os from 'node:os';
import * as path from 'node:path';
import * as vscode from 'vscode';
import type { Correlation } from '#protocol';
import { hoverAt, knownEvent, logUri, openLog, readLog, until } from './incident';
import { tarGz } from './tarGz';

const archive = vscode.Uri.file(path.join(os.tmpdir(), `log-lens-restart-${process.pid}.tar.gz`));

/** Returns the pids of the language servers that this extension host started. */
function languageServers(): number[] {
  return fs
    .readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => {
      try {
        const parent = /\nPPid:\t(\d+)/.exec(fs.readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];
        const command = fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8');
        return Number(parent) === process.pid && command.includes(path.join('dist', 'server.js'));
      } catch {
        return false;
      }
    });
}

describe('A language server that crashes', function () {
  this.timeout(300_000);
  const pivot = knownEvent('first.readTimedOut');
  const uri = logUri(pivot.file);

  before(function () {
    if (!fs.existsSync('/proc/self/cmdline')) this.skip();
  });
  after(async () => {
    await vscode.commands.executeCommand('logLens.closeLogBundle', {
      kind: 'root',
      file: archive.toString(),
    });
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    fs.rmSync(archive.fsPath, { force: true });
  });

  it('is restarted, and answers as before from open tabs and archives', async () => {
    // With the same timestamps, it would be left out as a copy.
    const text = readLog(pivot.file).replace(/,\d{3} /g, ',999 ');
    fs.writeFileSync(archive.fsPath, await tarGz({ 'zookeeper.log': Buffer.from(text) }));
    await openLog(uri);
    await vscode.commands.executeCommand('logLens.openLogBundle', archive);
    const logs = async (): Promise<string[]> => {
      const params = { uri: uri.toString(), line: pivot.line - 1, provisional: false };
      const answer = await vscode.commands.executeCommand<Correlation>('logLens.correlate', params);
      return answer.logs.map((log) => `${log.uri} ${log.explanation}`).sort();
    };
    const before = await logs();
    assert.ok(before.some((log) => log.startsWith('log-lens-bundle:')));
    const [first, ...others] = languageServers();
    assert.ok(first !== undefined && others.length === 0, 'one server');

    process.kill(first, 'SIGKILL');
    const ended = performance.now();
    const at = new vscode.Position(pivot.line - 1, 5);
    await hoverAt(uri, at);
    console.log(`      a hover ${Math.round(performance.now() - ended)} ms after the server ended`);
    assert.notDeepEqual(languageServers(), [first]);
    await until('the same answer', async () => {
      const now = await logs().catch(() => []);
      return now.join('\n') === before.join('\n');
    });
  });
});
