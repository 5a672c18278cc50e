import { t } from '#translate';
import type * as vscode from 'vscode';
import {
  type ChartedMessage,
  type EnsembleChoice,
  type ListedFinding,
  type PageTarget,
  pageTargetOf,
} from '#protocol';
import type { Services } from '../services.ts';
import type { IncidentBranch } from '../views/incidents/branches.ts';
import { undoOwnSplit } from '../views/otherLogsGroup.ts';
import { findingsOfTarget } from '../views/page/subjects.ts';
import { type RangeActions, TimelinePanel, type TimelineState } from '../views/timeline/panel.ts';
import type { TimelineTarget } from '../webview/messages.ts';
import { showAllLogs } from './allLogs.ts';
import { correlateAndPick } from './correlate.ts';
import { type LineArgument, requestLogLine } from './logLine.ts';
import { saveReportAbout } from './saveReport.ts';

/** Opens the timeline, at a row of the Incidents view or the subject of a page if one is given. */
export async function showTimeline(
  services: Services,
  about: IncidentBranch | PageTarget | undefined,
): Promise<void> {
  const { answer } = services.incidents;
  const page = about && 'kind' in about ? 'incident' in about && pageTargetOf(about.incident) : about;
  const findings = page && answer ? findingsOfTarget(page, answer) : [];
  await undoOwnSplit();
  openPanel(services, targetOf(findings), { ensemble: findings[0]?.ensemble });
}

function targetOf(findings: readonly ListedFinding[]): TimelineTarget | undefined {
  const first = findings[0];
  const last = findings.at(-1);
  if (!first || !last) return undefined;
  return first.findingType === 'incident' && first === last
    ? { type: 'incident', incidentStart: first.from, text: first.words }
    : { type: 'span', from: first.from, to: last.to, text: first === last ? first.words : '' };
}

/** Opens the timeline with a lane for the lines like one line, and fits them all. */
export async function showInTimeline(services: Services, argument: LineArgument): Promise<void> {
  const { instant, node, uri, template } = await requestLogLine(services, argument);
  if (instant === undefined) throw new Error(t('This line has no timestamp.'));
  openPanel(services, { type: 'message', template, instant, node }, { uri }, { template, uri });
}

function openPanel(
  services: Services,
  target: TimelineTarget | undefined,
  choice: EnsembleChoice,
  message?: ChartedMessage,
): void {
  TimelinePanel.show(services, rangeActions(services), target, choice).addMessage(message);
}

export function restoreTimeline(
  services: Services,
  panel: vscode.WebviewPanel,
  saved: TimelineState = {},
): void {
  TimelinePanel.restore(services, rangeActions(services), panel, saved);
}

const rangeActions = (services: Services): RangeActions => ({
  correlate: (time) => correlateAndPick(services, { time }, undefined),
  merge: (around) => showAllLogs(services, { around }),
  report: (from, to) => saveReportAbout(services, { from, to }),
});
