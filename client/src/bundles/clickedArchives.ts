import * as vscode from 'vscode';
import { BUNDLE_EXTENSION, type BundleParams, bundleRequests } from '#protocol';
import type { ServerProcess } from '../connection/languageClient.ts';
import type { Slices } from '../documents/slices.ts';
import { openLine } from '../navigation/openAt.ts';
import { isArchive } from './archiveNames.ts';
import type { BundleView } from './bundles.ts';

/**
 * Replaces VS Code's notice about a binary file with the logs in it, if `log-lens collect` or `share` wrote it, or it
 * is an archive or a compressed log that has been read as logs.
 *
 * Those can have any name. A custom editor for every `.tar.gz` would show in all projects, and compete with other
 * extensions. So the tabs are watched, and any other archive keeps its tab.
 */
export function openClickedArchives(
  server: ServerProcess,
  bundles: BundleView,
  slices: Slices,
  onError: (error: unknown) => void,
): vscode.Disposable {
  const checkedTabs = new WeakSet<vscode.Tab>();
  const open = async (uri: vscode.Uri): Promise<void> => {
    const params: BundleParams = { uri: uri.toString() };
    const isCollected =
      OWN_FORMATS.test(uri.path) && (await server.requestUnnoticed(bundleRequests.isCollected, params));
    let log = isCollected ? undefined : await server.requestIfRunning(bundleRequests.readLog, params);
    if (!(isCollected || log) || !shownTabOf(uri)) return;
    if (isArchive(uri.path)) {
      const opened = await bundles.open(uri);
      if (!opened) return;
      log = opened.serverLog;
    }
    // The user may have moved on while a large archive was read.
    const tab = shownTabOf(uri);
    if (!tab) return;
    if (log !== undefined) {
      const { viewColumn, isActive } = tab.group;
      const placement = { viewColumn, preview: tab.isPreview, preserveFocus: !isActive };
      await openLine(slices, { uri: vscode.Uri.parse(log), line: 0 }, placement);
    }
    await vscode.window.tabGroups.close(tabsOf(uri), true);
  };
  const checkTabs = (): void => {
    for (const { activeTab } of vscode.window.tabGroups.all) {
      const uri = activeTab && archiveIn(activeTab);
      if (!uri || checkedTabs.has(activeTab)) continue;
      checkedTabs.add(activeTab);
      open(uri)
        .catch(onError)
        // A tab that was left meanwhile is checked again when the user returns.
        .finally(() => shownTabOf(uri) ?? checkedTabs.delete(activeTab));
    }
  };
  checkTabs();
  return vscode.window.tabGroups.onDidChangeTabs(checkTabs);
}

const OWN_FORMATS = /\.(?:tgz|tar\.gz|zip)$/i;

function archiveIn({ input }: vscode.Tab): vscode.Uri | undefined {
  if (!(input instanceof vscode.TabInputText)) return undefined;
  return input.uri.scheme === 'file' && BUNDLE_EXTENSION.test(input.uri.path) ? input.uri : undefined;
}

const tabsOf = (uri: vscode.Uri): vscode.Tab[] =>
  vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .filter((tab) => archiveIn(tab)?.toString() === uri.toString());

const shownTabOf = (uri: vscode.Uri): vscode.Tab | undefined => tabsOf(uri).find(({ isActive }) => isActive);
