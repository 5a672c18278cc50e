import { t } from '#translate';
import * as vscode from 'vscode';
import { type LineLocation, wiresharkFilter } from '#protocol';
import { isInView, openAt } from '../navigation/openAt.ts';
import type { Services } from '../services.ts';

/** A position in a document. Line and column are 0-based, and columns count UTF-16 units. */
export interface PositionArgument {
  readonly uri: string;
  readonly line: number;
  readonly character: number;
}

export interface TextArgument {
  readonly text: string;
}

/** Shows the references to the id or address at a position. That of a large log is shown in a slice. */
export async function findReferencesAt({ slices }: Services, at: PositionArgument): Promise<void> {
  const location = { uri: vscode.Uri.parse(at.uri), line: at.line };
  const { uri, line, viewColumn = vscode.ViewColumn.Active } = await slices.documentFor(location);
  const selection = new vscode.Range(line, at.character, line, at.character);
  await vscode.window.showTextDocument(uri, { selection, viewColumn });
  await vscode.commands.executeCommand('editor.action.goToReferences');
}

/** Opens a line of a log, for a `file:line` link in a hover. */
export async function openLine(services: Services, { uri, line }: LineLocation): Promise<void> {
  const editor = vscode.window.activeTextEditor;
  if (editor?.viewColumn !== undefined) {
    const origin = { uri: editor.document.uri, line: holdPlace(editor) };
    services.correlations.remember({ origin, column: editor.viewColumn, places: new Map() });
    // Otherwise the next preview would replace it.
    await vscode.commands.executeCommand('workbench.action.keepEditor');
  }
  await openAt(services, { uri: vscode.Uri.parse(uri), line }, { preview: true });
}

/** Brings the cursor into view, because every way back leads to it, and a hover does not move it. Returns its line. */
function holdPlace(editor: vscode.TextEditor): number {
  const { selection, visibleRanges } = editor;
  if (isInView(editor, selection.active.line)) return selection.active.line;
  const lines = visibleRanges.flatMap(({ start, end }) =>
    Array.from({ length: end.line - start.line + 1 }, (_, index) => start.line + index),
  );
  const middle = lines[lines.length >> 1] ?? 0;
  editor.selection = new vscode.Selection(middle, 0, middle, 0);
  return middle;
}

export async function copyText({ text }: TextArgument): Promise<void> {
  await vscode.env.clipboard.writeText(text);
  vscode.window.setStatusBarMessage(t('Copied {0}', text), STATUS_MESSAGE_MS);
}

/**
 * Copies a Wireshark display filter. It is built here from validated addresses and numbers, so that a link in
 * a log cannot put arbitrary text on the clipboard.
 */
export async function copyWiresharkFilter(packets: unknown): Promise<void> {
  const filter = wiresharkFilter(packets);
  if (filter === undefined)
    throw new Error(t('No packets to filter. Use this command from the link in the hover on an address.'));
  await vscode.env.clipboard.writeText(filter);
  vscode.window.setStatusBarMessage(`$(check) ${t('Wireshark filter copied')}`, STATUS_MESSAGE_MS);
}

const STATUS_MESSAGE_MS = 3_000;
