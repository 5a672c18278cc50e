import { t } from '#translate';
import * as vscode from 'vscode';
import { type ReportParams, requests } from '#protocol';
import { fileOf } from '../correlation/correlations.ts';
import { openAt } from '../navigation/openAt.ts';
import { sendOpenTabs } from '../connection/openTabs.ts';
import type { Services } from '../services.ts';
import { INCIDENTS_VIEW } from '../views/incidents/view.ts';
import { correlateAndPick, correlateAroundThisLine } from './correlate.ts';
import { type FindingRow, reportSubjectOf } from './saveReport.ts';

/** Shows the Incidents view, also in a window where it is hidden because no log was found yet. */
export async function showIncidents(
  { server }: Services,
  options?: { readonly preserveFocus?: boolean },
): Promise<void> {
  await sendOpenTabs(server);
  await vscode.commands.executeCommand(`${INCIDENTS_VIEW}.focus`, { preserveFocus: options?.preserveFocus });
}

/** Correlates around the cause of an incident or problem, or its first line of evidence. */
export async function correlateIncident(services: Services, branch: FindingRow | undefined): Promise<void> {
  if (branch?.kind !== 'incident' && branch?.kind !== 'problem') return;
  // A problem's lines are those of one occurrence.
  const otherOccurrence =
    branch.kind === 'problem' && branch.at !== branch.problem.occurrenceFrom ? branch.at : undefined;
  const { cause, lines, from } = branch.kind === 'incident' ? branch.incident : branch.problem;
  const location = cause.at ?? lines[0];
  if (location && otherOccurrence === undefined) return correlateLine(services, location);
  await correlateAndPick(services, { time: new Date(otherOccurrence ?? from).toISOString() }, undefined);
}

/** Opens the line first, because the results are shown next to it. */
async function correlateLine(
  services: Services,
  { uri, line }: { readonly uri: string; readonly line: number },
): Promise<void> {
  await openAt(services, { uri: fileOf(uri), line });
  await correlateAroundThisLine(services, { uri, line });
}

/** Copies an incident or problem with its evidence, for a ticket or a chat. */
export async function copyIncident({ server }: Services, row: FindingRow | undefined): Promise<void> {
  const about = reportSubjectOf(row);
  if (!about) return;
  const params: ReportParams = { about, format: 'ticket' };
  const client = await server.client();
  await vscode.env.clipboard.writeText(await client.request(requests.report, params));
  vscode.window.setStatusBarMessage(`$(check) ${t('Incident copied')}`, 4_000);
}
