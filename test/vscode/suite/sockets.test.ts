import * as assert from 'node:assert/strict';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { hoverAt, logUri, openLog } from './incident';

const LOG = logUri('zk-9-node-143/zookeeper.log');

/** Returns the position of the learner's address on the leader's GOODBYE line. */
async function goodbyeAddress(): Promise<vscode.Position> {
  const { document } = await openLog(LOG);
  const at = document.getText().indexOf('GOODBYE /10.20.0.141:42652');
  assert.notEqual(at, -1);
  return document.positionAt(at + 'GOODBYE /10'.length);
}

describe('An endpoint', () => {
  it('has a hover with its retransmissions, and a link that copies a Wireshark filter', async () => {
    const position = await goodbyeAddress();
    const text = await hoverAt(LOG, position);
    assert.match(text, /\| Retransmitted \|/);
    assert.match(text, /Server 8's connection to the leader/);
    assert.match(text, /\[at 14:42:08\]\(command:logLens\.openLine\?/);
    const link = /\(command:(logLens\.copyWiresharkFilter)\?([^)]+)\)/.exec(text);
    assert.ok(link?.[1] && link[2], text);
    const [packets] = JSON.parse(decodeURIComponent(link[2])) as unknown[];
    await vscode.env.clipboard.writeText('before');
    await vscode.commands.executeCommand(link[1], packets);
    assert.equal(
      await vscode.env.clipboard.readText(),
      'tcp.port == 2888 && tcp.port == 42652 && ip.addr == 10.20.0.143 && ip.addr == 10.20.0.141 && ' +
        'frame.time_epoch >= 1698216077.247 && frame.time_epoch <= 1698216147.263',
    );
  });

  it('leads with Go to Definition to the line where the learner connected', async () => {
    const position = await goodbyeAddress();
    const found = await vscode.commands.executeCommand<(vscode.Location | vscode.LocationLink)[]>(
      'vscode.executeDefinitionProvider',
      LOG,
      position,
    );
    const [first] = found;
    assert.ok(first && 'range' in first, `${found.length} locations`);
    const { document } = await openLog(LOG);
    assert.equal(path.basename(first.uri.fsPath), 'zookeeper.log');
    assert.match(
      document.lineAt(first.range.start.line).text,
      /LearnerHandler-\/10\.20\.0\.141:42652:.*Follower sid: 8/,
    );
  });
});
