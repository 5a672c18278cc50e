import { t } from '#translate';
import * as vscode from 'vscode';
import {
  isError,
  isSearch,
  type LogFilter,
  type LogLineAnswer,
  type MergedLog,
  type PageTarget,
} from '#protocol';
import type { Services } from '../services.ts';
import { checkBoxesOf } from '../views/allLogs/checkBoxes.ts';
import { pickFilter } from '../views/allLogs/filterPick.ts';
import { DEFAULT_FILTER, withTemplate } from '../views/allLogs/filters.ts';
import { isSameFilter } from '../views/allLogs/history.ts';
import type { Anchor } from '../views/allLogs/layout.ts';
import { isAllLogs } from '../views/allLogs/view.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { leadingFinding } from '../views/page/subjects.ts';
import { watchUser } from '../navigation/watchUser.ts';
import { undoOwnSplit } from '../views/otherLogsGroup.ts';
import { unlessCancelled } from './largeLog.ts';
import { type LineArgument, requestLogLine } from './logLine.ts';

/** Where to open All Logs: at a line, a row of the Incidents view, the subject of a page, or an instant. */
export type AllLogsTarget =
  | LineArgument
  | IncidentBranch
  | PageTarget
  | (Omit<Anchor, 'at'> & Pick<LogFilter, 'counted'> & { readonly around: number });

const anchorOf = ({ uri, line, instant }: LogLineAnswer): Anchor => ({ uri, line, at: instant });

/**
 * Runs "Show All Logs". It ends a search, which would hide what happened around the target. Without a place, it
 * opens at the most important finding. From a session's page, it searches for that session. From a counted
 * row, it shows those lines.
 */
export async function showAllLogs(services: Services, target: AllLogsTarget): Promise<void> {
  const { allLogs, incidents } = services;
  if (!allLogs.editor) await undoOwnSplit();
  const hasMoved = watchUser();
  const anchor = await anchorOfTarget(services, target);
  const { filter } = allLogs;
  const grep = target && 'is' in target && target.is === 'session' ? [{ text: target.id }] : [];
  const counted = target && 'counted' in target ? target.counted : undefined;
  await allLogs.show(
    anchor ?? { at: incidents.answer && leadingFinding(incidents.answer)?.from },
    isSearch(filter) || grep.length > 0 || counted ? { ...filter, grep, like: [], counted } : filter,
    hasMoved,
  );
  const isLinkToLine = target && 'around' in target && !counted;
  if (
    !isLinkToLine ||
    !anchor ||
    !lacksLine(allLogs.merged, anchor) ||
    isSameFilter(allLogs.filter, DEFAULT_FILTER)
  )
    return;
  await allLogs.show(anchor, DEFAULT_FILTER);
  vscode.window.setStatusBarMessage(
    t('The filter hid this line, so it was removed. Undo restores it.'),
    NOTICE_MS,
  );
}

const NOTICE_MS = 10_000;

function lacksLine({ rows, sources }: MergedLog, { uri, line }: Anchor): boolean {
  return line !== undefined && !rows.some((row) => row.line === line && sources[row.source]?.uri === uri);
}

async function anchorOfTarget(services: Services, target: AllLogsTarget): Promise<Anchor | undefined> {
  if (target && 'around' in target) return { ...target, at: target.around };
  if (target && 'is' in target) return 'began' in target ? { at: target.began } : undefined;
  if (target && 'kind' in target) return 'incident' in target ? { at: target.incident.from } : undefined;
  return requestLogLine(services, target).then(anchorOf, unlessCancelled);
}

/** Runs "Hide Lines Like This" and "Show Only Lines Like This". */
export async function filterByTemplate(
  services: Services,
  list: 'like' | 'unlike',
  argument: LineArgument,
): Promise<void> {
  const { allLogs } = services;
  const hasMoved = watchUser();
  const line = await requestLogLine(services, argument);
  await allLogs.show(anchorOf(line), withTemplate(allLogs.filter, list, line.template), hasMoved);
}

/** Runs "Show Lines Around": removes what narrows All Logs to some lines, or else every filter. Undo returns. */
export async function showLinesAround({ allLogs }: Services, argument: LineArgument): Promise<void> {
  const clicked =
    argument && 'lineNumber' in argument ? allLogs.anchorAt(argument.lineNumber - 1) : undefined;
  const { filter } = allLogs;
  const { grep: _grep, like: _like, counted: _counted, level, ...wider } = filter;
  await allLogs.show(clicked ?? allLogs.cursor, isSearch(filter) || level ? wider : {});
}

const MAX_SELECTION_LENGTH = 200;

/** Runs "Search or Filter All Logs…". A button in All Logs passes the filter to set. */
export async function filterAllLogs(
  services: Services,
  argument: LineArgument | { readonly filter: LogFilter },
): Promise<void> {
  const { allLogs } = services;
  if (argument && 'filter' in argument) return allLogs.show(allLogs.cursor, argument.filter);
  const editor = vscode.window.activeTextEditor;
  const text = editor?.selection.isSingleLine
    ? editor.document.getText(editor.selection).slice(0, MAX_SELECTION_LENGTH)
    : '';
  const hasMoved = watchUser();
  const line = await requestLogLine(services, argument).catch(unlessCancelled);
  const anchor = line ? anchorOf(line) : allLogs.cursor;
  if (!editor || !isAllLogs(editor.document)) {
    // If the stored filter no longer works, the pick is the way to remove it.
    await allLogs.show(anchor, allLogs.filter, hasMoved).catch(() => undefined);
    if (hasMoved() && !allLogs.editor) return;
  }
  const boxes = checkBoxesOf(allLogs.filter, allLogs.merged, line?.template);
  const filter = await pickFilter(allLogs.filter, boxes, text);
  if (filter) await allLogs.show(anchor, filter);
}

/** Runs the buttons that add rows to All Logs. */
export function growAllLogs(
  { allLogs }: Services,
  part: 'earlier' | 'later' | 'end' | 'tcpmon',
): Promise<unknown> {
  if (part === 'end') return allLogs.showEnd();
  return part === 'tcpmon' ? allLogs.lateData.add() : allLogs.grow(part);
}

const STATUS_MESSAGE_MS = 3_000;

/** Moves the cursor of All Logs to the next or previous warning or error, and loads more rows to find one. */
export async function goToWarning({ allLogs }: Services, side: 'earlier' | 'later'): Promise<void> {
  for (let { editor } = allLogs; editor; { editor } = allLogs) {
    const cursor = editor.selection.active.line;
    const warnings = allLogs.layout.lines.map(({ row }) => row?.level === 'WARN' || isError(row?.level));
    const line =
      side === 'later' ? warnings.indexOf(true, cursor + 1) : warnings.slice(0, cursor).lastIndexOf(true);
    if (line >= 0) {
      editor.selection = new vscode.Selection(line, 0, line, 0);
      editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
      return;
    }
    if (!(await allLogs.grow(side))) break;
  }
  vscode.window.setStatusBarMessage(t('No further warning in these rows'), STATUS_MESSAGE_MS);
}
