// Finds a correlation's moment in an editor, and scrolls there without moving the cursor or the focus.
import * as vscode from 'vscode';
import type { Correlation } from '#protocol';
import { fileOf } from '../../correlation/correlations.ts';
import { firstLineShown } from '../../documents/slices.ts';
import { editorLineOf } from '../../navigation/openAt.ts';
import { type Anchor, lineOf } from '../allLogs/layout.ts';
import { type AllLogs, isAllLogs } from '../allLogs/view.ts';
import { findMoment, type Moment } from './moment.ts';
import { ScrollDetector } from './scrollDetector.ts';

/** Any file may be a dated log, whatever its language. Output channels and notes scroll for other reasons. */
export const mayBeLog = ({ viewColumn, document }: vscode.TextEditor): boolean =>
  viewColumn !== undefined && document.languageId !== 'markdown';

/** Finds the moment in the log that a document shows, or of which it is a slice. */
export const momentIn = (document: vscode.TextDocument, answer: Correlation): Moment =>
  findMoment(answer, (logUri) => firstLineShown(document.uri, logUri) !== undefined);

/** Returns the place of the moment in All Logs. */
export const anchorOf = ({ pivot }: Correlation): Anchor => ({ ...pivot, at: pivot.instant });

/** Returns an editor's line for the moment. Undefined if the editor shows another log, or another part of it. */
export function lineAtMoment(
  editor: vscode.TextEditor,
  answer: Correlation,
  allLogs: AllLogs,
): number | undefined {
  if (isAllLogs(editor.document)) return lineOf(allLogs.layout, allLogs.merged.sources, anchorOf(answer));
  const { location } = momentIn(editor.document, answer);
  return location && editorLineOf(editor, { uri: fileOf(location.uri), line: location.line });
}

const detectors = new WeakMap<vscode.TextEditor, ScrollDetector>();

/** Returns what tells the user's scrolling of an editor from ours. */
export function detectorOf(editor: vscode.TextEditor): ScrollDetector {
  const detector = detectors.get(editor) ?? new ScrollDetector();
  detectors.set(editor, detector);
  return detector;
}

export const countVisibleLines = ({ visibleRanges }: vscode.TextEditor): number =>
  visibleRanges.reduce((sum, { start, end }) => sum + end.line - start.line + 1, 0);

/** Scrolls a line to the middle, or below the first `coveredLines` of the editor, as far as its height allows. */
export function scrollToLine(editor: vscode.TextEditor, line: number, coveredLines = 0): void {
  const { AtTop, InCenter } = vscode.TextEditorRevealType;
  detectorOf(editor).revealed(line, performance.now());
  if (coveredLines <= countVisibleLines(editor) / 2) {
    editor.revealRange(new vscode.Range(line, 0, line, 0), InCenter);
    return;
  }
  const topLine = Math.max(0, line - coveredLines);
  editor.revealRange(new vscode.Range(topLine, 0, topLine, 0), AtTop);
  // A low editor, or wrapped lines, may have left it below the view.
  editor.revealRange(new vscode.Range(line, 0, line, 0));
}
