import { t } from '#translate';
import * as vscode from 'vscode';
import { lineOfLog, requests } from '#protocol';
import { requestCorrelation } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { locationOfHit } from '../correlation/correlations.ts';
import { openAt } from '../navigation/openAt.ts';
import type { HitBranch } from '../views/correlatedLogs.ts';
import { columnBeside } from '../views/layout.ts';
import { noCorrelationMessage } from './jump.ts';

/** Opens a log line of the Correlated Logs view, in the active editor group or the one next to it. */
export async function openHit(
  services: Services,
  branch: HitBranch | undefined,
  toSide: boolean,
): Promise<void> {
  const hit = branch && (branch.hit ?? lineOfLog(branch.log));
  if (!branch || !hit) return;
  services.correlations.choose(branch.log.uri, locationOfHit(branch.log.uri, hit));
  const column = toSide ? { viewColumn: columnBeside() } : {};
  await openAt(services, locationOfHit(branch.log.uri, hit), { ...column, preview: true });
}

/** Repeats the current correlation with a window `factor` times as wide. */
export async function repeatCorrelation(services: Services, factor: number): Promise<void> {
  const { current } = services.correlations;
  if (!current) return;
  const { from, to } = current.answer.window;
  const windowMs = ((to - from) / 2) * factor;
  const params = factor === 1 ? current.params : { ...current.params, windowMs };
  const answer = await requestCorrelation(services.server, params);
  if (answer) services.correlations.repeat({ params, answer });
}

/** Copies the current correlation as Markdown, with times in the time zone of the starting line. */
export async function copyEvidence(services: Services): Promise<void> {
  const { current } = services.correlations;
  if (!current) {
    void vscode.window.showInformationMessage(noCorrelationMessage());
    return;
  }
  const client = await services.server.client();
  const text = await client.request(requests.evidence, { correlation: current.answer });
  await vscode.env.clipboard.writeText(text);
  vscode.window.setStatusBarMessage(`$(check) ${t('Evidence copied as Markdown')}`, 4_000);
}
