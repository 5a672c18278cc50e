import * as vscode from 'vscode';
import { type BundleParams, bundleRequests } from '#protocol';
import type { ServerProcess } from '../connection/languageClient.ts';
import type { Slices } from '../documents/slices.ts';
import { openLine } from '../navigation/openAt.ts';
import type { BundleView } from './bundles.ts';

/**
 * Replaces VS Code's notice about a binary file with the logs, if the file is an archive of `log-lens collect`.
 *
 * Those are named after their hosts. A custom editor for every `.tar.gz` would show in all projects, and compete with
 * other extensions. So the tabs are watched, and any other archive keeps its tab.
 */
export function openCollectedArchives(
  server: ServerProcess,
  bundles: BundleView,
  slices: Slices,
  onError: (error: unknown) => void,
): vscode.Disposable {
  const checkedTabs = new WeakSet<vscode.Tab>();
  const isCollected = async (uri: vscode.Uri): Promise<boolean | undefined> => {
    const params: BundleParams = { uri: uri.toString() };
    const unnoticed = await server.requestUnnoticed<boolean>(bundleRequests.isCollected, params);
    return unnoticed ?? server.requestIfRunning(bundleRequests.isCollected, params);
  };
  const open = async (uri: vscode.Uri): Promise<void> => {
    if (!(await isCollected(uri)) || !shownTabOf(uri)) return;
    const opened = await bundles.open(uri);
    // The user may have moved on while a large archive was read.
    const tab = shownTabOf(uri);
    if (!opened || !tab) return;
    if (opened.serverLog !== undefined) {
      const { viewColumn, isActive } = tab.group;
      const placement = { viewColumn, preview: tab.isPreview, preserveFocus: !isActive };
      await openLine(slices, { uri: vscode.Uri.parse(opened.serverLog), line: 0 }, placement);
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

const GZIPPED_TAR = /\.(?:tgz|tar\.gz)$/i;

function archiveIn({ input }: vscode.Tab): vscode.Uri | undefined {
  if (!(input instanceof vscode.TabInputText)) return undefined;
  return input.uri.scheme === 'file' && GZIPPED_TAR.test(input.uri.path) ? input.uri : undefined;
}

const tabsOf = (uri: vscode.Uri): vscode.Tab[] =>
  vscode.window.tabGroups.all
    .flatMap(({ tabs }) => tabs)
    .filter((tab) => archiveIn(tab)?.toString() === uri.toString());

const shownTabOf = (uri: vscode.Uri): vscode.Tab | undefined => tabsOf(uri).find(({ isActive }) => isActive);
