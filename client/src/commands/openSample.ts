import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { BUNDLE_SCHEME, type InventoryAnswer, requests } from '#protocol';
import { openDocument } from '../navigation/openDocument.ts';
import { type Sample, SAMPLES } from '../bundles/samples.ts';
import type { Services } from '../services.ts';
import { INCIDENTS_VIEW } from '../views/incidents/view.ts';
import { highlightJumpTarget } from '../views/jumpDecorations.ts';
import { closeLogBundle } from './openLogBundle.ts';

/** Runs "Open a Sample…". */
export async function chooseSample(services: Services): Promise<void> {
  const picked = await vscode.window.showQuickPick(
    [
      { label: 'ZooKeeper', description: t('Why did a follower drop out twice?'), sample: SAMPLES.incident },
      { label: 'Kafka', description: t('Why did a broker lose its session?'), sample: SAMPLES.kafka },
      { label: 'Kubernetes', description: t('Why did a commit fail?'), sample: SAMPLES.kubernetes },
      { label: 'Syslog', description: t('Why did three orders fail?'), sample: SAMPLES.firewall },
      { label: 'tcpmon', description: t('Was it a GC pause or the network?'), sample: SAMPLES.tcpmon },
    ],
    { placeHolder: t('Choose a sample'), matchOnDescription: true },
  );
  if (picked) await openSample(services, picked.sample);
}

/** Shows a sample's incidents in place of any other sample's, and opens its log in the active editor group. */
export async function openSample(services: Services, { archive, log, line }: Sample): Promise<void> {
  const { bundles, incidents, server } = services;
  const archiveUri = (name: string): vscode.Uri => vscode.Uri.joinPath(services.dist, name);
  for (const other of Object.values(SAMPLES))
    if (other.archive !== archive) await closeSample(services, archiveUri(other.archive));
  const client = await server.client();
  const { formats }: InventoryAnswer = await client.sendRequest(requests.inventory, {});
  const file = archiveUri(archive);
  await bundles.open(file);
  await vscode.commands.executeCommand(`${INCIDENTS_VIEW}.focus`);
  const document = vscode.Uri.from({ scheme: BUNDLE_SCHEME, path: `${file.path}!/${log}` });
  const editor = await openDocument(document, line, { preview: false });
  if (editor) highlightJumpTarget(editor, line);
  await incidents.refresh();
  if (formats.length > 0) await offerToClose(services, file);
}

/** Closes a sample's archive and its tabs. */
async function closeSample({ bundles }: Services, file: vscode.Uri): Promise<void> {
  const { tabGroups } = vscode.window;
  const isInSample = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputText && input.uri.path.startsWith(`${file.path}!/`);
  await tabGroups.close(tabGroups.all.flatMap(({ tabs }) => tabs.filter(isInSample)));
  await bundles.close({ file: file.toString() });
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
