import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { BUNDLE_SCHEME, type InventoryAnswer, requests } from '#protocol';
import { openDocument } from '../navigation/openDocument.ts';
import { SAMPLE_INCIDENT, TCPMON_INCIDENT } from '../bundles/samples.ts';
import type { Services } from '../services.ts';
import { INCIDENTS_VIEW } from '../views/incidents/view.ts';
import { highlightJumpTarget } from '../views/jumpDecorations.ts';
import { closeLogBundle } from './openLogBundle.ts';

/** A bundled incident, and the 0-based line on which its leader logs a read timeout. */
interface SampleIncident {
  readonly archive: string;
  readonly log: string;
  readonly line: number;
}

const RECORDED_SAMPLE: SampleIncident = { archive: SAMPLE_INCIDENT, log: 'zk-5/zookeeper.log', line: 285 };
const TCPMON_SAMPLE: SampleIncident = {
  archive: TCPMON_INCIDENT,
  log: 'zk-9-node-143/zookeeper.log',
  line: 227,
};

/** Opens the incident that was recorded from real servers, with its packets and transactions. */
export const openSampleIncident = (services: Services): Promise<void> =>
  openSample(services, RECORDED_SAMPLE, TCPMON_SAMPLE);

/** Opens the generated one-hour sample that has tcpmon exports. */
export const openTcpmonSample = (services: Services): Promise<void> =>
  openSample(services, TCPMON_SAMPLE, RECORDED_SAMPLE);

/**
 * Shows a sample's incidents, and opens the leader's read timeout next to the active tab, such as the
 * walkthrough.
 */
async function openSample(
  services: Services,
  { archive, log, line }: SampleIncident,
  otherSample: SampleIncident,
): Promise<void> {
  const { bundles, incidents, server } = services;
  const archiveUri = (name: string): vscode.Uri => vscode.Uri.joinPath(services.dist, name);
  await bundles.close({ file: archiveUri(otherSample.archive).toString() });
  const client = await server.client();
  const { formats }: InventoryAnswer = await client.sendRequest(requests.inventory, {});
  const file = archiveUri(archive);
  await bundles.open(file);
  await vscode.commands.executeCommand(`${INCIDENTS_VIEW}.focus`);
  const document = vscode.Uri.from({ scheme: BUNDLE_SCHEME, path: `${file.path}!/${log}` });
  const { activeTab } = vscode.window.tabGroups.activeTabGroup;
  const viewColumn = activeTab ? vscode.ViewColumn.Beside : vscode.ViewColumn.Active;
  const editor = await openDocument(document, line, { viewColumn, preview: false });
  if (editor) highlightJumpTarget(editor, line);
  await incidents.refresh();
  if (formats.length > 0) await offerToClose(services, file);
}

/** Offers to close the sample, whose logs would otherwise mix with the user's own. */
async function offerToClose(services: Services, file: vscode.Uri): Promise<void> {
  const close = t('Close the Sample');
  const chosen = await vscode.window.showInformationMessage(
    t(
      'The sample incident is open together with your own logs. Close the sample so that it does not affect your results.',
    ),
    close,
  );
  if (chosen === close) await closeLogBundle(services, { kind: 'root', file: file.toString() });
}
