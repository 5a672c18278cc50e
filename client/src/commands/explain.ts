import { t } from '#translate';
import * as vscode from 'vscode';
import type { EditorPage, ExplainParams } from '#protocol';
import type { Services } from '../services.ts';
import { goesOnWithoutSlice } from './largeLog.ts';

/** Explains the lines that are selected in any editor or, without a selection, those on the clipboard. */
export async function explain(services: Services): Promise<EditorPage | undefined> {
  if (!(await goesOnWithoutSlice(services, t('Explain the Clipboard')))) return undefined;
  const selected = selectedLines(vscode.window.activeTextEditor);
  const lines: ExplainParams =
    selected === undefined
      ? { source: 'clipboard', text: await vscode.env.clipboard.readText() }
      : { source: 'selection', text: selected };
  if (lines.text.trim() === '') {
    void vscode.window.showWarningMessage(t('Select or copy some log lines first.'));
    return undefined;
  }
  return services.page.show({ is: 'lines', lines });
}

/**
 * Returns the whole lines that the selection touches, because a partial line lacks its timestamp or message.
 */
export function selectedLines(editor: vscode.TextEditor | undefined): string | undefined {
  if (!editor || editor.selection.isEmpty) return undefined;
  const { start, end } = editor.selection;
  const last = end.character === 0 ? end.line : end.line + 1;
  return editor.document.getText(new vscode.Range(start.line, 0, last, 0));
}
