import { t } from '#translate';
import * as vscode from 'vscode';
import {
  invalidTimeText,
  offsetText,
  parseEnteredSpan,
  requests,
  type DefaultZone,
  type TypedTime,
  zoneLabel,
} from '#protocol';
import { activeFile, sendOpenTabs } from '../connection/openTabs.ts';
import { locationInLog } from '../documents/slices.ts';
import type { Services } from '../services.ts';
import { chooseDay } from './chooseDay.ts';
import { correlateAndPick } from './correlate.ts';

/** Runs "Correlate Around a Time…", for a time from a ticket, a colleague or a packet. */
export async function correlateAroundTime(services: Services): Promise<void> {
  const file = activeFile();
  const place = file ? { beside: locationInLog(file, 0).uri.toString() } : {};
  const typed = await askForTime(services, place);
  const time = typed && (await chooseDay(services, { ...place, time: typed }, t('Correlate Around a Time')));
  if (time) await correlateAndPick(services, { ...place, time }, undefined);
}

/** Asks for a time. The prompt names the default time zone once the language server has reported it. */
async function askForTime(
  { server, incidents }: Services,
  place: Pick<TypedTime, 'beside'>,
): Promise<string | undefined> {
  const box = vscode.window.createInputBox();
  box.title = t('Correlate Around a Time');
  box.prompt = t('Enter a time.');
  box.placeholder = t('{0} or {1}', '10:32', '2023-10-24 10:32:31.666');
  box.ignoreFocusOut = true;
  void sendOpenTabs(server)
    .then(() => server.client())
    .then((client) => client.request(requests.zone, place))
    .then(
      (zone) => (box.prompt = promptFor(zone, incidents.answer?.zoneOffsetMinutes)),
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

function promptFor(zone: DefaultZone | null, offsetMinutes: number | undefined): string {
  if (!zone)
    return offsetMinutes === undefined
      ? t('Enter a time.')
      : t('Enter a time. The default time zone is {0}, as in the Incidents view.', offsetText(offsetMinutes));
  const name = zone.assumed ? t('{0} (assumed)', zoneLabel(zone.name)) : zoneLabel(zone.name);
  return zone.isOfOpenLog
    ? t('Enter a time. The default time zone is that of the open log: {0}.', name)
    : t('Enter a time. The default time zone is {0}.', name);
}
