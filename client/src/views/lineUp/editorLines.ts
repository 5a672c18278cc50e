// Finds the lines of a correlation in an editor.
import type * as vscode from 'vscode';
import { type Correlation, logInFile } from '#protocol';
import { type Correlations, isShownBy, locationOfHit } from '../../correlation/correlations.ts';
import { editorLineOf } from '../../navigation/openAt.ts';
import { type Anchor, lineOf } from '../allLogs/layout.ts';
import { type AllLogs, isAllLogs } from '../allLogs/view.ts';

/** Any file may be a dated log, whatever its language. Output channels and notes scroll for other reasons. */
export const mayBeLog = ({ viewColumn, document }: vscode.TextEditor): boolean =>
  viewColumn !== undefined && document.languageId !== 'markdown';

/** Returns the place of the moment in All Logs. */
export const anchorOf = ({ pivot }: Correlation): Anchor => ({ ...pivot, at: pivot.instant });

/** Returns an editor's line that is nearest to the moment. Undefined if the editor shows another log, or another part of it. */
export function lineAtMoment(
  editor: vscode.TextEditor,
  answer: Correlation,
  allLogs: AllLogs,
): number | undefined {
  if (isAllLogs(editor.document)) return lineOf(allLogs.layout, allLogs.merged.sources, anchorOf(answer));
  const log = logInFile(answer, isShownBy(editor.document.uri));
  return log?.nearest && editorLineOf(editor, locationOfHit(log.uri, log.nearest));
}

/** Says why an editor's log has no marked line: `ends 4 min earlier`. Undefined if it has one, or is no log. */
export function gapIn({ document }: vscode.TextEditor, answer: Correlation | undefined): string | undefined {
  const isInFile = isShownBy(document.uri);
  const log = answer && logInFile(answer, isInFile);
  if (log) return log.marked ? undefined : log.explanation;
  return answer?.unread?.find(({ uri, partly }) => !partly && isInFile(uri))?.reason;
}

/** Returns the one line of an editor that the current correlation marks. */
export function markedLine(
  editor: vscode.TextEditor,
  correlations: Correlations,
  allLogs: AllLogs,
): number | undefined {
  if (!correlations.marked) return undefined;
  if (isAllLogs(editor.document)) return lineAtMoment(editor, correlations.marked, allLogs);
  return editorLineOf(editor, correlations.markIn(editor.document.uri));
}
