// Opens a sample so that it never mixes with the user's logs: beside them, it gets a window of its own.
import { t } from '#translate';
import * as vscode from 'vscode';
import { BUNDLE_SCHEME, COLLECTION_MARKER, requests, sourceUriOf } from '#protocol';
import { type Sample, SAMPLES } from '../bundles/samples.ts';
import { isHandledLog } from '../connection/languageClient.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import { openDocument } from '../navigation/openDocument.ts';
import { openFolder } from '../navigation/openFolder.ts';
import type { Services } from '../services.ts';
import { INCIDENTS_VIEW } from '../views/incidents/view.ts';
import { highlightJumpTarget } from '../views/jumpDecorations.ts';

const ALL_SAMPLES: readonly Sample[] = Object.values(SAMPLES);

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

/** Shows a sample in place of any other sample, or in a new window if this one has logs. */
export async function openSample(services: Services, sample: Sample): Promise<void> {
  const ofThisWindow = sampleOfWindow(services);
  if (ofThisWindow && ofThisWindow !== sample) {
    // Without its sample, this window shows the user's logs.
    const isTakenOver = !services.bundles.isOpen(archiveOf(services, ofThisWindow));
    return openInWindow(services, sample, isTakenOver);
  }
  for (const other of ALL_SAMPLES) if (other !== sample) await closeSample(services, other);
  const isOpen = services.bundles.isOpen(archiveOf(services, sample));
  if (!isOpen && !ofThisWindow && (await hasLogs(services))) return openInWindow(services, sample, true);
  return showSample(services, sample);
}

/** Shows the sample for which this window was opened, and closes any sample as soon as the user opens own logs. */
export function watchSamples(services: Services): vscode.Disposable {
  // "Reopen Closed Editor" brings back a tab, which must not bring back its sample.
  services.server.ignoresTabOf = (file) =>
    ALL_SAMPLES.map((sample) => archiveOf(services, sample)).some(
      (archive) => isInArchive(file, archive) && !services.bundles.isOpen(archive),
    );
  const ofThisWindow = sampleOfWindow(services);
  // A failure to start the server is logged to the output channel.
  if (ofThisWindow) showUntilClosed(services, ofThisWindow).catch(() => undefined);
  const check = (listLogs: () => Promise<string[]>): void => {
    closeIfMixed(services, listLogs).catch(() => undefined);
  };
  const listServerLogs = async (): Promise<string[]> => {
    const owners = await services.server.requestIfRunning(requests.owners, {});
    return owners?.map(({ uri }) => uri) ?? [];
  };
  return vscode.Disposable.from(
    vscode.workspace.onDidOpenTextDocument((document) => {
      if (isHandledLog(document)) check(() => Promise.resolve([sourceUriOf(document.uri.toString())]));
    }),
    services.incidents.onDidAnswer(() => check(listServerLogs)),
  );
}

/** Shows the sample of a window, unless the user has closed it. Its marker is deleted then, and `openInWindow` restores that. */
async function showUntilClosed(services: Services, sample: Sample): Promise<void> {
  const [marker] = await vscode.workspace.findFiles(COLLECTION_MARKER, null, 1);
  if (!marker) return;
  await showSample(services, sample);
  const listener = services.bundles.onDidChange(() => {
    if (services.bundles.isOpen(archiveOf(services, sample))) return;
    listener.dispose();
    const edit = new vscode.WorkspaceEdit();
    edit.deleteFile(marker, { ignoreIfNotExists: true });
    void vscode.workspace.applyEdit(edit);
  });
}

const archiveOf = ({ dist }: Services, { archive }: Sample): vscode.Uri => vscode.Uri.joinPath(dist, archive);

const isInArchive = (uri: vscode.Uri, archive: vscode.Uri): boolean =>
  uri.path.startsWith(`${archive.path}!/`);

/** Returns the empty folder that a sample's own window has, because VS Code opens no window for an archive. */
const folderOf = ({ context }: Services, { archive }: Sample): vscode.Uri =>
  vscode.Uri.joinPath(
    vscode.Uri.file(context.globalStorageUri.fsPath),
    'samples',
    archive.replace(/\..*/, ''),
  );

function sampleOfWindow(services: Services): Sample | undefined {
  const [folder] = vscode.workspace.workspaceFolders ?? [];
  return ALL_SAMPLES.find((sample) => folderOf(services, sample).fsPath === folder?.uri.fsPath);
}

async function hasLogs({ server }: Services): Promise<boolean> {
  await sendOpenTabs(server);
  const client = await server.client();
  const inventory = await client.request(requests.inventory, {});
  // After an error, the sample must not be mixed with logs that may be there.
  return !inventory || inventory.formats.length + inventory.otherLogs > 0;
}

async function openInWindow(services: Services, sample: Sample, wantsNewWindow: boolean): Promise<void> {
  const folder = folderOf(services, sample);
  // This file activates the extension in that window.
  const edit = new vscode.WorkspaceEdit();
  edit.createFile(vscode.Uri.joinPath(folder, COLLECTION_MARKER), { ignoreIfExists: true });
  await vscode.workspace.applyEdit(edit);
  await openFolder(services.context, folder, wantsNewWindow);
}

/** Shows a sample's incidents, and opens its log in the active editor group. */
async function showSample(services: Services, sample: Sample): Promise<void> {
  const archive = archiveOf(services, sample);
  await services.bundles.open(archive);
  await vscode.commands.executeCommand(`${INCIDENTS_VIEW}.focus`);
  const document = vscode.Uri.from({ scheme: BUNDLE_SCHEME, path: `${archive.path}!/${sample.log}` });
  const editor = await openDocument(document, sample.line, { preview: false });
  if (editor) highlightJumpTarget(editor, sample.line);
  await services.incidents.refresh();
}

/** Closes a sample's archive and its tabs, and forgets the ways back to it. */
async function closeSample(services: Services, sample: Sample): Promise<void> {
  const archive = archiveOf(services, sample);
  const { tabGroups } = vscode.window;
  const isOfSample = (uri: string): boolean => isInArchive(vscode.Uri.parse(sourceUriOf(uri)), archive);
  const isInSample = ({ input }: vscode.Tab): boolean =>
    input instanceof vscode.TabInputText && isOfSample(input.uri.toString());
  services.correlations.forgetWhere(isOfSample);
  await Promise.all([
    services.bundles.close({ file: archive.toString() }),
    tabGroups.close(tabGroups.all.flatMap(({ tabs }) => tabs.filter(isInSample))),
  ]);
}

async function closeIfMixed(services: Services, listLogs: () => Promise<string[]>): Promise<void> {
  const sample = ALL_SAMPLES.find((other) => services.bundles.isOpen(archiveOf(services, other)));
  if (!sample) return;
  const archive = archiveOf(services, sample);
  const hasOwnLog = (await listLogs()).some((uri) => isOwnLog(services, vscode.Uri.parse(uri)));
  if (!hasOwnLog || !services.bundles.isOpen(archive)) return;
  await closeSample(services, sample);
  void vscode.window.showInformationMessage(
    t('The sample was closed, so that it does not mix with your logs.'),
  );
}

/** Notes and unsaved texts do not count, because they may quote the sample. */
function isOwnLog(services: Services, uri: vscode.Uri): boolean {
  const isSaved = uri.scheme === 'file' || uri.scheme === BUNDLE_SCHEME;
  const isNotes = /\.(?:md|markdown)$/i.test(uri.path);
  return isSaved && !isNotes && !ALL_SAMPLES.some((sample) => isInArchive(uri, archiveOf(services, sample)));
}
