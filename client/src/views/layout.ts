import * as vscode from 'vscode';

/** Which editors were where, to put them back after previews. */
export interface Layout {
  readonly columns: readonly {
    column: vscode.ViewColumn;
    active: vscode.Uri | undefined;
    tabs: ReadonlySet<string>;
  }[];
  readonly focused:
    | { editor: vscode.TextEditor; selection: vscode.Selection; top: vscode.Range | undefined }
    | undefined;
}

/**
 * The column beside the active one: one that shows a text already, lest a third make all of them narrow. The walkthrough, which is none, stays
 * in sight.
 */
export function columnBeside(): vscode.ViewColumn {
  const { all, activeTabGroup } = vscode.window.tabGroups;
  const at = all.findIndex(({ viewColumn }) => viewColumn === activeTabGroup.viewColumn);
  const beside = [all[at + 1], all[at - 1]].find((group) => group?.activeTab && uriOf(group.activeTab));
  return beside?.viewColumn ?? vscode.ViewColumn.Beside;
}

/** Records the present layout. */
export function rememberLayout(): Layout {
  const editor = vscode.window.activeTextEditor;
  return {
    columns: vscode.window.tabGroups.all.map(({ viewColumn, activeTab, tabs }) => ({
      column: viewColumn,
      active: activeTab && uriOf(activeTab),
      tabs: new Set(tabs.flatMap((tab) => uriOf(tab)?.toString() ?? [])),
    })),
    focused: editor && { editor, selection: editor.selection, top: editor.visibleRanges[0] },
  };
}

/** Puts a layout back: closes previews opened since, shows what they covered, and restores the focus. */
export async function restoreLayout(layout: Layout): Promise<void> {
  for (const group of [...vscode.window.tabGroups.all].reverse()) {
    const before = layout.columns.find(({ column }) => column === group.viewColumn);
    if (!before) {
      await vscode.window.tabGroups.close(group, true);
      continue;
    }
    const opened = group.tabs.filter((tab) => isFileOutside(tab, before.tabs));
    const covered = before.active?.toString() !== (group.activeTab && uriOf(group.activeTab)?.toString());
    if (covered && before.active) {
      await vscode.commands.executeCommand('vscode.open', before.active, {
        viewColumn: group.viewColumn,
        preserveFocus: true,
      });
    }
    const previews = opened.filter((tab) => tab.isPreview);
    if (previews.length > 0) await vscode.window.tabGroups.close(previews, true);
  }
  const { focused } = layout;
  if (!focused) return;
  const { editor, selection, top } = focused;
  const shown = await vscode.window.showTextDocument(editor.document, {
    ...(editor.viewColumn === undefined ? {} : { viewColumn: editor.viewColumn }),
    selection,
  });
  if (top) shown.revealRange(top, vscode.TextEditorRevealType.AtTop);
}

/** Closes the previews opened since, except the one that was chosen. */
export async function closeOpenedSince(layout: Layout, chosen: vscode.Uri): Promise<void> {
  const passed = vscode.window.tabGroups.all.flatMap(({ viewColumn, tabs }) => {
    const before = layout.columns.find(({ column }) => column === viewColumn);
    return tabs.filter(
      (tab) =>
        tab.isPreview &&
        isFileOutside(tab, before?.tabs ?? new Set()) &&
        uriOf(tab)?.toString() !== chosen.toString(),
    );
  });
  if (passed.length > 0) await vscode.window.tabGroups.close(passed, true);
}

/** Whether a tab shows a file that is not in `before`; false for diffs, images and the like. */
function isFileOutside(tab: vscode.Tab, before: ReadonlySet<string>): boolean {
  const uri = uriOf(tab);
  return uri !== undefined && !before.has(uri.toString());
}

const uriOf = ({ input }: vscode.Tab): vscode.Uri | undefined =>
  input instanceof vscode.TabInputText ? input.uri : undefined;
