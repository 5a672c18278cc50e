import { t } from '#translate';
import * as vscode from 'vscode';
import { type DaysParams, requests } from '#protocol';
import { sendOpenTabs } from '../connection/openTabs.ts';
import { withProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';

/** Asks for the day of a typed time, if the logs have it on several. Undefined if the user cancels. */
export async function chooseDay(
  { server }: Services,
  params: DaysParams,
  title: string,
): Promise<string | undefined> {
  const days = await withProgress(t('Reading logs…'), async (token) => {
    await sendOpenTabs(server);
    return (await server.client()).request(requests.days, params, token);
  });
  if (!days) return undefined;
  if (days.length === 1) return params.time;
  const choice = await vscode.window.showQuickPick(
    days.map(({ day, time }) => ({ label: day, time })).reverse(),
    { title, placeHolder: t('{0} on which day?', params.time), ignoreFocusOut: true },
  );
  return choice?.time;
}
