import * as assert from 'node:assert/strict';
import * as vscode from 'vscode';
import type { EditorPage, Incident, IncidentsAnswer } from '#protocol';
import { activeLine, knownEvent, logUri, openLog, until, writeLog } from './incident';

const timeFormat = { offsetMinutes: 480, isOneDay: true };

/** Returns the sample's two incidents, in the form that the Incidents view passes to commands. */
async function sampleIncidents(): Promise<Incident[]> {
  const { incidents } = await vscode.commands.executeCommand<IncidentsAnswer>('logLens.incidents', {});
  assert.equal(incidents.length, 2);
  return incidents;
}

describe('Incidents', function () {
  this.timeout(120_000);
  const timeout = knownEvent('first.readTimedOut');

  before(() => openLog(logUri(timeout.file)));
  after(() => vscode.commands.executeCommand('workbench.action.closeAllEditors'));

  it('have a view, which opens the line of a cause', async () => {
    await vscode.commands.executeCommand('logLens.incidentsView.focus');
    const [pause] = await sampleIncidents();
    const at = pause?.cause.at ?? assert.fail('no line of the cause');
    await vscode.commands.executeCommand('logLens.openHit', {
      kind: 'hit',
      log: { uri: at.uri },
      hit: { line: at.line, byteOffset: 0 },
    });
    assert.match(activeLine(), /^zk-8-node-141\/gc\.log\.0\.current:/);
  });

  it('are in the Problems panel with their rule and related lines, unless that is turned off', async () => {
    const ourDiagnostics = (): vscode.Diagnostic[] =>
      vscode.languages
        .getDiagnostics()
        .flatMap(([, all]) => all.filter(({ source }) => source === 'Log Lens'));
    await vscode.commands.executeCommand('logLens.incidentsView.focus');
    await until('both causes', () => ourDiagnostics().length === 2);
    const pause = ourDiagnostics().find(
      ({ code }) => typeof code === 'object' && code.value === 'jvm-pause/gc',
    );
    assert.equal(pause?.message, 'Full GC 12.9 s · server 8');
    assert.ok(
      pause.relatedInformation?.some(({ message }) =>
        /^server 9 · .*timed out waiting for server 8/.test(message),
      ),
    );
    const settings = vscode.workspace.getConfiguration('logLens');
    await settings.update('diagnostics.enabled', false, vscode.ConfigurationTarget.Global);
    await until('none', () => ourDiagnostics().length === 0);
    await settings.update('diagnostics.enabled', undefined, vscode.ConfigurationTarget.Global);
    await until('both again', () => ourDiagnostics().length === 2);
  });

  it('have a page, from which evidence opens in another editor group', async () => {
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    const [{ from, ensemble, cause } = assert.fail('no incident')] = await sampleIncidents();
    const page = await vscode.commands.executeCommand<EditorPage>('logLens.showSummary', {
      is: 'incident',
      began: from,
      ensemble,
    });
    assert.match(
      page.body,
      /^<h1>Server 8 \(zk-8-node-141\) paused for 12\.9 s \(Full GC\)<\/h1>[^]*<td>ZooKeeper kept its quorum\. [^]*Evidence[^]*What to do[^]*<svg/,
    );
    await until('its tab', () => vscode.window.tabGroups.activeTabGroup.activeTab?.label === page.title);
    await vscode.commands.executeCommand('logLens.openEvidence', cause.at);
    await until('the GC log below the page', () => {
      const tabs = vscode.window.tabGroups.all.map(({ activeTab }) => activeTab?.label);
      return tabs.join() === `${page.title},gc.log.0.current`;
    });
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
  });

  it('are copied with their time zone and evidence', async () => {
    const [incident] = await sampleIncidents();
    await vscode.commands.executeCommand('logLens.copyIncident', { kind: 'incident', incident, timeFormat });
    const text = await vscode.env.clipboard.readText();
    assert.match(
      text,
      /^### 2023-10-25 14:17:38\.\d{3} \+08:00 · .*\n\nServer 8 .*Full GC.*\n\n\*\*Impact:\*\* ZooKeeper kept its quorum\./,
    );
    assert.match(text, /\n\| 14:17:38\.\d{3} .* `zk-8-node-141\/gc\.log\.0\.current:\d+` \|/);
  });

  it('are saved as an HTML report', async () => {
    const [incident] = await sampleIncidents();
    const page = writeLog('incident-report.html', '');
    await vscode.commands.executeCommand(
      'logLens.saveReport',
      { kind: 'incident', incident, timeFormat },
      page,
    );
    const text = new TextDecoder().decode(await vscode.workspace.fs.readFile(page));
    assert.match(
      text,
      /<h1>Server 8 \(zk-8-node-141\) paused for 12\.9 s \(Full GC\)<\/h1>[^]*<td>ZooKeeper kept its quorum\. Server 8 rejoined 0\.2 s after it resumed/,
    );
    await vscode.workspace.fs.delete(page);
  });
});
