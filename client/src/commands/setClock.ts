import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import type { ClocksAnswer } from '#protocol';
import { escapeLabel } from '../labels.ts';
import { requestClocks } from '../serverRequests.ts';
import type { Services } from '../services.ts';
import { chooseLog } from './chooseLog.ts';
import { type ClockChoice, measuredChoices, offsetChoice, zoneChoices } from './clockChoices.ts';
import { changeLogSettings, logSettings, settingsKeyOf } from './logSettings.ts';

/**
 * Runs "Set the Clock of This Log…": changes its time zone or offset in the settings, and offers to undo
 * that.
 */
export async function setClock(services: Services, argument: vscode.Uri | undefined): Promise<void> {
  const uri = await chooseLog(services, t('Set the Clock of a Log'), argument);
  if (!uri) return;
  const { writtenOffset } = await services.slices.requestLogInfo(uri);
  const choice = await pickChoice(services, uri, writtenOffset);
  const change = await choice?.apply?.();
  if (change) await changeLogSettings(services, change);
}

/** Shows the choices. Measured offsets are added once they are known. */
async function pickChoice(
  services: Services,
  uri: vscode.Uri,
  writtenOffset: string | undefined,
): Promise<ClockChoice | undefined> {
  const key = settingsKeyOf(uri);
  const settings = logSettings();
  const zonesFor = (currentZone?: string): ClockChoice[] =>
    writtenOffset === undefined
      ? zoneChoices(key, currentZone, knownZones(services), settings)
      : [{ label: `$(info) ${t('The timestamps include their time zone: {0}', writtenOffset)}` }];
  const pick = vscode.window.createQuickPick<ClockChoice>();
  const stop = new vscode.CancellationTokenSource();
  pick.title = t('Clock of {0}', escapeLabel(key));
  pick.placeholder =
    writtenOffset === undefined ? t('Choose a clock offset or a time zone') : t('Choose a clock offset');
  pick.matchOnDescription = true;
  const show = (measured: readonly ClockChoice[], isBusy: boolean, currentZone?: string): void => {
    pick.items = [...measured, offsetChoice(key, settings), ...zonesFor(currentZone)];
    pick.busy = isBusy;
    // While measuring, the first row is selected, and Enter does nothing on it.
    pick.activeItems = pick.items.filter(({ apply }) => isBusy || apply).slice(0, 1);
  };
  show([{ label: `$(sync~spin) ${t('Comparing clocks using the messages between servers…')}` }], true);
  const measuring = requestClocks(services.server, stop.token).then(
    (answer) => show(measuredChoices(answer, uri, key, settings), false, zoneInUse(answer, uri)),
    () =>
      show(
        [
          {
            label: `$(info) ${t('The clocks could not be compared. See the ZooKeeper Log Lens output for details.')}`,
          },
        ],
        false,
      ),
  );
  try {
    return await new Promise<ClockChoice | undefined>((resolve) => {
      pick.onDidAccept(() => {
        const [active] = pick.activeItems;
        if (active?.apply) resolve(active);
      });
      pick.onDidHide(() => resolve(undefined));
      pick.show();
    });
  } finally {
    stop.cancel();
    await measuring.catch(() => undefined);
    pick.dispose();
    stop.dispose();
  }
}

/** Returns the time zones of the last correlation's logs, except assumed ones. */
function knownZones({ correlations }: Services): string[] {
  const logs = correlations.current?.answer.logs ?? [];
  return [...new Set(logs.filter(({ zone }) => !zone.assumed).map(({ zone }) => zone.name))];
}

const zoneInUse = ({ nodes }: ClocksAnswer, uri: vscode.Uri): string | undefined =>
  nodes.flatMap(({ logs }) => logs).find((log) => log.uri === uri.toString())?.zone.name;
