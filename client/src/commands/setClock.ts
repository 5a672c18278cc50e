import { t } from '#translate';
import * as vscode from 'vscode';
import type { ClocksAnswer, ListedFile } from '#protocol';
import { escapeLabel } from '../views/labels.ts';
import { requestClocks } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { chooseFiles, type ChosenFiles, type FilesArgument, isSelection } from './chooseFiles.ts';
import {
  type ClockChoice,
  measuredChoices,
  offsetChoice,
  removalChoices,
  zoneChange,
  zoneChoices,
} from './clockChoices.ts';
import { changeLogSettings, logSettings } from './logSettings.ts';

/**
 * Runs "Set the Clock of This Log…": changes its time zone or offset in the settings, and offers to undo
 * that.
 */
export async function setClock(services: Services, argument: FilesArgument): Promise<void> {
  const files = await chooseFiles(services, t('Set the Clock of a Log'), argument);
  if (!files) return;
  if (isSelection(argument) && argument.zone !== undefined)
    return changeLogSettings(services, zoneChange(files, argument.zone, logSettings().zones));
  const picked = await pickChoice(services, files, await findWrittenOffset(services, files));
  const change = await picked?.choice.apply?.(picked.typed);
  if (change) await changeLogSettings(services, change);
}

/** Returns the UTC offsets in the timestamps of some files. Undefined if one of them has none. */
async function findWrittenOffset({ slices }: Services, { uris }: ChosenFiles): Promise<string | undefined> {
  const offsets = new Set<string>();
  for (const uri of uris) {
    const { writtenOffset } = await slices.requestLogInfo(uri);
    if (writtenOffset === undefined) return undefined;
    offsets.add(writtenOffset);
  }
  return [...offsets].join(t(', '));
}

/** Shows the choices. Measured offsets are added once they are known. */
async function pickChoice(
  services: Services,
  files: ChosenFiles,
  writtenOffset: string | undefined,
): Promise<{ choice: ClockChoice; typed: string } | undefined> {
  const settings = logSettings();
  const zonesFor = (listed: readonly ListedFile[]): ClockChoice[] =>
    writtenOffset === undefined
      ? zoneChoices(files, zoneInUse(listed, files), knownZones(listed), settings)
      : [{ label: `$(info) ${t('The timestamps include their time zone: {0}', writtenOffset)}` }];
  const pick = vscode.window.createQuickPick<ClockChoice>();
  const stop = new vscode.CancellationTokenSource();
  pick.title = t('Clock of {0}', escapeLabel(files.name));
  pick.placeholder =
    writtenOffset === undefined ? t('Choose a clock offset or a time zone') : t('Choose a clock offset');
  pick.matchOnDescription = true;
  // The user may want to look at the log before choosing.
  pick.ignoreFocusOut = true;
  const show = (measured: readonly ClockChoice[], isBusy: boolean, answer?: ClocksAnswer): void => {
    const offsets = [...removalChoices(answer?.nodes ?? [], files, settings), offsetChoice(files, settings)];
    pick.items = keepingTakers([...measured, ...offsets, ...zonesFor(answer?.files ?? [])], pick.value);
    pick.busy = isBusy;
    // While measuring, the first row is selected, and Enter does nothing on it.
    pick.activeItems = pick.items.filter(({ apply }) => isBusy || apply).slice(0, 1);
  };
  show([{ label: `$(sync~spin) ${t('Comparing clocks using the messages between servers…')}` }], true);
  const measuring = requestClocks(services.server, stop.token).then(
    (answer) => show(measuredChoices(answer, files, settings), false, answer),
    () =>
      show(
        [
          {
            label: `$(info) ${t('The clocks could not be compared. See the Log Lens output for details.')}`,
          },
        ],
        false,
      ),
  );
  try {
    return await new Promise((resolve) => {
      pick.onDidAccept(() => {
        const [active] = pick.activeItems;
        if (active?.apply) resolve({ choice: active, typed: pick.value });
      });
      pick.onDidChangeValue((typed) => {
        const items = keepingTakers(pick.items, typed);
        if (items.some((item, index) => item !== pick.items[index])) pick.items = items;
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

/** Exempts the choices that take the typed value from the filter of the list. */
const keepingTakers = (choices: readonly ClockChoice[], typed: string): ClockChoice[] =>
  choices.map((choice) => {
    const alwaysShow = choice.takes?.test(typed) === true;
    return alwaysShow === (choice.alwaysShow === true) ? choice : { ...choice, alwaysShow };
  });

/** Returns the time zones of all logs, except assumed ones and those that change along a log. */
const knownZones = (listed: readonly ListedFile[]): string[] => [
  ...new Set(
    listed.flatMap(({ zone }) => (zone && !zone.assumed && !zone.name.includes('→') ? zone.name : [])),
  ),
];

/** Returns the time zone of some files, if they all have the same. */
function zoneInUse(listed: readonly ListedFile[], { uris }: ChosenFiles): string | undefined {
  const zones = new Map(listed.map(({ uri, zone }) => [uri, zone?.name]));
  const [zone, ...others] = new Set(uris.map((uri) => zones.get(uri.toString())));
  return others.length === 0 && !zone?.includes('→') ? zone : undefined;
}
