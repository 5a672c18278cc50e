// Puts a slice into the pane of a log above 50 MB, which extensions can neither scroll nor mark.
import * as vscode from 'vscode';
import { isLarge } from '../../detection/largeFiles.ts';
import { hiddenFileOf } from '../../detection/largeLogs.ts';
import { locationInLog, type LogLine, type Slices } from '../../documents/slices.ts';
import type { PutBack } from '../../navigation/places.ts';
import { logKey } from './editorPlace.ts';

/** A visible tab whose text VS Code hides from extensions, or has not loaded yet. */
export interface HiddenPane {
  readonly key: string;
  readonly uri: vscode.Uri;
  readonly viewColumn: vscode.ViewColumn;
  readonly isPreview: boolean;
}

export const hiddenPanes = (): HiddenPane[] =>
  vscode.window.tabGroups.all.flatMap(({ activeTab, viewColumn }) => {
    const uri = hiddenFileOf(activeTab);
    return uri ? { key: logKey(viewColumn, uri), uri, viewColumn, isPreview: !!activeTab?.isPreview } : [];
  });

/**
 * Shows the slice with a line in a pane, and returns how to undo that. Undefined if its file is only loading. Rejects
 * if the user cancels.
 */
export async function showSliceIn(
  pane: HiddenPane,
  location: LogLine,
  slices: Slices,
): Promise<PutBack | undefined> {
  const { bytes, isText } = await slices.requestLogInfo(pane.uri);
  if (!isText || !isLarge(pane.uri, bytes)) return undefined;
  const earlierSlices = new Set(sliceTabsIn(pane).keys());
  const { uri } = await slices.sliceFor(location);
  const { viewColumn, isPreview } = pane;
  // A second preview would close the log, which takes seconds to load again.
  await vscode.window.showTextDocument(uri, { viewColumn, preserveFocus: true, preview: !isPreview });
  return async () => {
    const added = [...sliceTabsIn(pane)].flatMap(([slice, tab]) => (earlierSlices.has(slice) ? [] : tab));
    await vscode.window.tabGroups.close(added, true);
    if (hiddenPanes().some(({ key }) => key === pane.key)) return;
    const options = { viewColumn, preserveFocus: true, preview: isPreview };
    await vscode.commands.executeCommand('vscode.open', pane.uri, options);
  };
}

/** Finds the tabs in a pane's group that show slices of its log, by their URIs. */
function sliceTabsIn({ uri, viewColumn }: HiddenPane): Map<string, vscode.Tab> {
  const group = vscode.window.tabGroups.all.find((other) => other.viewColumn === viewColumn);
  const slices = new Map<string, vscode.Tab>();
  for (const tab of group?.tabs ?? []) {
    if (!(tab.input instanceof vscode.TabInputText) || tab.input.uri.scheme === uri.scheme) continue;
    const log = locationInLog(tab.input.uri, 0).uri;
    if (log.toString() === uri.toString()) slices.set(tab.input.uri.toString(), tab);
  }
  return slices;
}
