import * as vscode from 'vscode';
import type { EditorPage, LineLocation, PageTarget } from '#protocol';
import { openAt } from '../navigation/openAt.ts';
import type { Services } from '../services.ts';
import { type IncidentBranch, timeFormatOf } from '../views/incidents/branches.ts';
import { undoOwnSplit } from '../views/otherLogsGroup.ts';
import { findingsOf, indexOfTarget, SUMMARY } from '../views/page/subjects.ts';
import type { FindingRow } from './saveReport.ts';

/**
 * Shows the summary page, or the page that `target` names. With `isFromList`, the clicked row keeps the
 * focus, for keyboard navigation.
 */
export async function showPage(
  { page }: Services,
  target: PageTarget = SUMMARY,
  isFromList = false,
): Promise<EditorPage | undefined> {
  await undoOwnSplit();
  return page.show(target, isFromList);
}

/**
 * Opens a line of evidence, below the page if that is visible. `text` is the part of a long line to scroll
 * into view.
 */
export async function openEvidence(
  { page, slices, compact }: Services,
  { uri, line, text }: LineLocation & { readonly text?: string },
): Promise<void> {
  const viewColumn = await page.groupForLogs();
  await openAt(
    { slices, compact },
    { uri: vscode.Uri.parse(uri), line, ...(text !== undefined && { message: text }) },
    { preview: true, ...(viewColumn !== undefined && { viewColumn }) },
  );
}

/** Converts a link on the page of an incident or problem to its row in the Incidents view, so that commands accept both. */
export function toIncidentRow(
  { incidents: { answer } }: Services,
  argument: IncidentBranch | PageTarget | undefined,
): FindingRow | undefined {
  if (!argument || 'kind' in argument) return argument;
  const index = answer ? indexOfTarget(argument, answer) : -1;
  const finding = answer && findingsOf(answer)[index];
  if (!finding) return undefined;
  const timeFormat = timeFormatOf(answer);
  return finding.findingType === 'incident'
    ? { kind: 'incident', incident: finding, number: index + 1, timeFormat }
    : {
        kind: 'problem',
        problem: finding,
        timeFormat,
        harmsData: false,
        at: 'at' in argument ? argument.at : undefined,
      };
}
