import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { invalidTimeText, offsetText, parseEnteredSpan, requests, type LogTimeZone } from '#protocol';
import type { Services } from '../services.ts';
import { chooseDay } from './chooseDay.ts';
import { correlateAndPick } from './correlate.ts';

/** Runs "Correlate Around a Time…", for a time from a ticket, a colleague or a packet. */
export async function correlateAroundTime(services: Services): Promise<void> {
  const typed = await askForTime(services);
  const time = typed && (await chooseDay(services, { time: typed }, t('Correlate Around a Time')));
  if (time) await correlateAndPick(services, { time }, undefined);
}

/**
 * Asks for a time. Once the language server has reported the logs' time zone, the prompt names it as the
 * default.
 */
async function askForTime({ server, incidents }: Services): Promise<string | undefined> {
  const box = vscode.window.createInputBox();
  box.title = t('Correlate Around a Time');
  const { zoneOffsetMinutes } = incidents.answer ?? {};
  box.prompt =
    zoneOffsetMinutes === undefined
      ? t('Enter a time.')
      : t(
          'Enter a time. The default time zone is {0}, as in the Incidents view.',
          offsetText(zoneOffsetMinutes),
        );
  box.placeholder = t('{0} or {1}', '10:32', '2023-10-24 10:32:31.666');
  box.ignoreFocusOut = true;
  void server
    .client()
    .then((client) => client.sendRequest<LogTimeZone | null>(requests.zone, {}))
    .then(
      (answer) => {
        if (!answer) return;
        box.prompt = promptForZone(answer);
      },
      () => undefined,
    );
  try {
    return await new Promise<string | undefined>((resolve) => {
      box.onDidChangeValue(() => (box.validationMessage = undefined));
      box.onDidAccept(() => {
        if (parseEnteredSpan(box.value)) resolve(box.value);
        else box.validationMessage = invalidTimeText(box.value);
      });
      box.onDidHide(() => resolve(undefined));
      box.show();
    });
  } finally {
    box.dispose();
  }
}

const promptForZone = ({ name, assumed }: LogTimeZone): string =>
  assumed
    ? t('Enter a time. The default time zone is {0}, which is also assumed for the logs.', name)
    : t('Enter a time. The default time zone is {0}, which all logs use.', name);
