// Commands that stand in for VS Code's own in a slice, and act on its whole log.

import { t } from '#translate';
import * as vscode from 'vscode';
import { formatCount } from '#protocol';
import { locationInLog } from '../documents/slices.ts';
import { activeSlice, selectInLog } from '../navigation/selectInLog.ts';
import type { Services } from '../services.ts';

/** A line or column that is past the end of any log. */
const END = 2 ** 31 - 2;

/** Runs "Go to Start of Log" and "Go to End of Log". */
export const goToEnd = async ({ slices }: Services, side: 'start' | 'end'): Promise<boolean> =>
  selectInLog(slices, activeSlice(slices), { line: side === 'start' ? 0 : END, start: 0, end: 0 });

/** Runs "Go to Line in Log…". Like VS Code's command, it takes `:line:column`. */
export async function goToLineInLog({ slices }: Services): Promise<void> {
  const active = activeSlice(slices);
  const { editor, info } = active;
  const prompt = t('Type a line number between 1 and {0}.', formatCount(info.lineCount));
  const typed = await vscode.window.showInputBox({
    title: t('Go to Line in the Whole Log'),
    placeHolder: formatCount(locationInLog(editor.document.uri, editor.selection.active.line).line + 1),
    prompt,
    validateInput: (text) => (text === '' || parsePosition(text).length > 0 ? undefined : prompt),
  });
  const [line, column = 0] = parsePosition(typed ?? '');
  if (line !== undefined) await selectInLog(slices, active, { line, start: column, end: column });
}

/** Reads `1,200`, `:1200` or `1200:5` as a 0-based line and column. Returns nothing for another text. */
export const parsePosition = (text: string): number[] =>
  /^:?\d[\d,]{0,12}(?::\d{1,9})?$/.test(text.trim())
    ? (text.replaceAll(',', '').match(/\d+/g) ?? []).map((digits) =>
        Math.min(END, Math.max(0, Number(digits) - 1)),
      )
    : [];

/** Runs "Copy Path of Log". VS Code's command would copy the slice's title too. */
export async function copyLogPath({ slices }: Services, slice: vscode.Uri | undefined): Promise<void> {
  const { uri } = locationInLog(slice ?? activeSlice(slices).editor.document.uri, 0);
  await vscode.env.clipboard.writeText(uri.fsPath);
}
