import { t } from '#translate';
import * as vscode from 'vscode';
import { parseBundleUri } from '#protocol';
import { escapeNotification } from '../views/labels.ts';
import type { Services } from '../services.ts';
import { type Entries, storedEntries, storeEntries, type Undo } from '../settings/storeSettings.ts';
import { repeatCorrelation } from './correlatedLogs.ts';

/** The configured time zones, clock offsets and servers, by pattern. */
export interface LogSettings {
  readonly zones: Readonly<Record<string, string>>;
  readonly clockOffsets: Readonly<Record<string, string>>;
  readonly servers: Readonly<Record<string, string | number>>;
}

/** New values of some settings, and the message that reports them. */
export interface SettingsChange {
  readonly changed: Partial<LogSettings>;
  readonly message: string;
}

export function logSettings(): LogSettings {
  const settings = vscode.workspace.getConfiguration('logLens');
  return {
    zones: settings.get<Record<string, string>>('zones') ?? {},
    clockOffsets: settings.get<Record<string, string>>('clockOffsets') ?? {},
    servers: settings.get<Record<string, string | number>>('servers') ?? {},
  };
}

export function omitKeys<Value>(
  values: Readonly<Record<string, Value>>,
  keys: readonly string[],
): Record<string, Value> {
  const omitted = new Set(keys);
  return Object.fromEntries(Object.entries(values).filter(([key]) => !omitted.has(key)));
}

/** Changes settings, reports that, and offers to undo it. Undoing keeps later changes for other logs. */
export async function changeLogSettings(
  services: Services,
  { changed, message }: SettingsChange,
): Promise<void> {
  const undos: Undo[] = [];
  for (const entries of differences(logSettings(), changed)) undos.unshift(await storeEntries(entries));
  await refreshViews(services);
  const button = t('Undo');
  if ((await vscode.window.showInformationMessage(escapeNotification(message), button)) !== button) return;
  for (const undo of undos) await undo();
  await refreshViews(services);
}

async function refreshViews(services: Services): Promise<void> {
  services.page.refreshFiles();
  await refreshCorrelation(services);
}

/** Lists the entries that differ. They go to the workspace if one is open, or else to the user settings. */
function differences(before: LogSettings, changed: Partial<LogSettings>): Entries[] {
  const isGlobal = !vscode.workspace.workspaceFolders;
  const all = (['zones', 'clockOffsets', 'servers'] as const).flatMap((name): Entries[] => {
    const after = changed[name] ?? before[name];
    const keys = Object.keys({ ...before[name], ...after }).filter((key) => before[name][key] !== after[key]);
    const valuesOf = (some: readonly string[]): Entries['values'] =>
      Object.fromEntries(some.map((key) => [key, after[key]]));
    // An entry that was made without a workspace also applies in one.
    const global = isGlobal ? {} : (storedEntries(name, true) ?? {});
    const removed = keys.filter((key) => key in global && !(key in after));
    const own = storedEntries(name, isGlobal) ?? {};
    return [
      { name, isGlobal: true, values: valuesOf(removed) },
      { name, isGlobal, values: valuesOf(keys.filter((key) => key in after || key in own)) },
    ];
  });
  return all.filter(({ values }) => Object.keys(values).length > 0);
}

/**
 * Repeats the current correlation with the new settings, which the language server picks up by itself. Never
 * rejects: the setting is stored even if the log is gone.
 */
async function refreshCorrelation(services: Services): Promise<void> {
  if (!services.correlations.current) return;
  try {
    await repeatCorrelation(services, 1);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    void vscode.window.showWarningMessage(t('The correlation could not be refreshed: {0}', reason));
  }
}

/**
 * Returns a log's key in these settings: its path in the workspace. A bare file name may match other logs
 * too, so then the full path is used.
 */
export function settingsKeyOf(uri: vscode.Uri): string {
  if (uri.scheme !== 'file') return fullPathOf(uri);
  const relative = vscode.workspace.asRelativePath(uri, false);
  return relative.includes('/') ? relative : uri.fsPath;
}

/** Returns the path that these settings are matched against. It may lead through archives. */
export function fullPathOf(uri: vscode.Uri): string {
  const entry = parseBundleUri(uri.toString());
  if (entry) return [vscode.Uri.parse(entry.file).fsPath, ...entry.inside].join('!/');
  return uri.scheme === 'file' ? uri.fsPath : uri.toString();
}

/**
 * Returns the settings keys of a server's logs: its name if a folder of that name contains them all, or else
 * one key per log.
 */
export function serverSettingsKeys(node: string, uris: readonly string[]): string[] {
  const logs = uris.map((uri) => vscode.Uri.parse(uri));
  const isFolder = logs.every(({ path }) => path.includes(`/${node}/`));
  return isFolder ? [node] : logs.map(settingsKeyOf);
}
