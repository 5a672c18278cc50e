import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { formatDelta, parseSliceUri, visibleText } from '#protocol';
import type { Correlations } from '../correlation/correlations.ts';
import { fileAndLine } from './labels.ts';
import { distanceText } from './pickLines.ts';
import { firstLineShown } from '../documents/slices.ts';
import { registerJumpDecorations } from './jumpDecorations.ts';

/**
 * Marks the starting line, the nearest record of each log and the key lines in every visible editor. The
 * marks stay until the correlation is cancelled or replaced.
 */
export function markCorrelatedLines(
  context: vscode.ExtensionContext,
  correlations: Correlations,
): vscode.Disposable {
  const recordStyle = vscode.window.createTextEditorDecorationType({
    isWholeLine: true,
    backgroundColor: new vscode.ThemeColor('logLens.landingBackground'),
    overviewRulerColor: new vscode.ThemeColor('editorOverviewRuler.findMatchForeground'),
    overviewRulerLane: vscode.OverviewRulerLane.Center,
  });
  const labelStyle = vscode.window.createTextEditorDecorationType({
    gutterIconPath: context.asAbsolutePath('media/landing.svg'),
    gutterIconSize: 'contain',
    after: { margin: '0 0 0 2em', color: new vscode.ThemeColor('editorCodeLens.foreground') },
  });
  const otherHitStyle = vscode.window.createTextEditorDecorationType({
    overviewRulerColor: new vscode.ThemeColor('editorOverviewRuler.rangeHighlightForeground'),
    overviewRulerLane: vscode.OverviewRulerLane.Center,
  });

  const mark = (editor: vscode.TextEditor): void => {
    const marks = marksIn(editor.document, correlations);
    editor.setDecorations(recordStyle, marks.records);
    editor.setDecorations(labelStyle, marks.labels);
    editor.setDecorations(otherHitStyle, marks.others);
  };
  const markAll = (): void => vscode.window.visibleTextEditors.forEach(mark);
  return vscode.Disposable.from(
    recordStyle,
    labelStyle,
    otherHitStyle,
    registerJumpDecorations(),
    correlations.onDidChange(markAll),
    correlations.onDidChangeMarks(markAll),
    forgetPastedTexts(correlations),
    vscode.window.onDidChangeVisibleTextEditors(markAll),
  );
}

/**
 * Drops marks in untitled texts when they close, because the next new tab reuses the uri, or when an edit
 * moves their lines.
 */
const forgetPastedTexts = (correlations: Correlations): vscode.Disposable =>
  vscode.Disposable.from(
    vscode.workspace.onDidCloseTextDocument((document) => {
      // Changing the language closes and reopens a document.
      if (document.isUntitled && !vscode.workspace.textDocuments.includes(document))
        correlations.forget(document.uri);
    }),
    vscode.workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      if (document.isUntitled && contentChanges.some(({ range }) => !range.isSingleLine))
        correlations.forget(document.uri);
    }),
  );

interface MarkRanges {
  /** The highlighted records. */
  readonly records: vscode.Range[];
  /** The gutter icon and the text after the first line of each of those records. */
  readonly labels: vscode.DecorationOptions[];
  /** The other lines in the time window, which are marked only in the scroll bar. */
  readonly others: vscode.Range[];
}

/** The line of a pause may have the timestamp of its end, so the text says that the distance is to its start. */
function startDistanceText(deltaMs: number): string {
  const distance = distanceText(Math.abs(deltaMs)).replace('+', '');
  return deltaMs <= 0 ? t('began {0} before', distance) : t('began {0} after', distance);
}

function marksIn(document: vscode.TextDocument, { current, isMarked }: Correlations): MarkRanges {
  const marks: MarkRanges = { records: [], labels: [], others: [] };
  if (!current || !isMarked) return marks;
  const { pivot, logs, incident, before, keyLines = [], still = [] } = current.answer;
  const isThisLog = (other: string | undefined): boolean =>
    other !== undefined && firstLineShown(document.uri, other) !== undefined;
  const firstLine = parseSliceUri(document.uri.toString())?.fromLine ?? 0;
  const add = (lineOfLog: number, endLineOfLog: number, label: string): void => {
    const [line, endLine] = [lineOfLog - firstLine, endLineOfLog - firstLine];
    const hasMark = marks.records.some(({ start }) => start.line === line);
    if (line < 0 || line >= document.lineCount || hasMark) return;
    marks.records.push(document.validateRange(new vscode.Range(line, 0, endLine, Number.MAX_SAFE_INTEGER)));
    const end = document.lineAt(line).range.end;
    marks.labels.push({
      range: new vscode.Range(end, end),
      renderOptions: { after: { contentText: label } },
    });
  };
  // The pivot is the line or time that the correlation started from.
  if (isThisLog(pivot.uri) && pivot.line !== undefined) {
    add(pivot.line, pivot.endLine ?? pivot.line, t('correlated around this line'));
  }
  const originText =
    pivot.uri === undefined
      ? t('the requested time')
      : [pivot.node, fileAndLine(pivot.uri, pivot)].filter(Boolean).join('/');
  for (const { uri, line, instant, undated } of incident?.precededBy?.flatMap(({ lines }) => lines) ?? [])
    if (isThisLog(uri) && !undated) add(line, line, formatDelta(instant - pivot.instant));
  // Key lines come first, so that a pause shows the distance to its start, as in the quick pick.
  for (const { uri, line, deltaMs, title, undated } of keyLines) {
    if (!isThisLog(uri)) continue;
    const nearest = logs.find((log) => log.uri === uri && log.nearest?.line === line)?.nearest;
    const isPause = still.some(({ at }) => at?.uri === uri && at.line === line);
    const distance = isPause ? startDistanceText(deltaMs) : formatDelta(deltaMs);
    add(line, nearest?.endLine ?? line, visibleText(undated ? title : `${distance} · ${title}`));
  }
  for (const {
    lines: [first],
    instant,
    label,
  } of [...(before?.rows ?? []), ...(before?.folded ?? [])])
    if (first && !first.undated && isThisLog(first.uri))
      add(first.line, first.line, visibleText(`${formatDelta(instant - pivot.instant)} · ${label}`));
  for (const log of logs) {
    if (!isThisLog(log.uri)) continue;
    for (const nearest of [log.nearest, log.routine?.nearestOther]) {
      if (nearest?.line === undefined) continue;
      add(
        nearest.line,
        nearest.endLine ?? nearest.line,
        t('{delta} from {from}', { delta: formatDelta(nearest.deltaMs), from: originText }),
      );
    }
    for (const hit of log.hits) {
      const line = (hit.line ?? -1) - firstLine;
      if (line >= 0 && line < document.lineCount) marks.others.push(document.lineAt(line).range);
    }
  }
  for (const { uri, line, title = '' } of incident?.lines ?? [])
    if (isThisLog(uri)) add(line, line, visibleText(title));
  return marks;
}
