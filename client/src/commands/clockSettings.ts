import * as vscode from 'vscode';

/** The configured time zones and clock offsets, by pattern. */
export interface ClockSettings {
  readonly zones: Readonly<Record<string, string>>;
  readonly clockOffsets: Readonly<Record<string, string>>;
}

export function clockSettings(): ClockSettings {
  const settings = vscode.workspace.getConfiguration('logLens');
  return {
    zones: settings.get<Record<string, string>>('zones') ?? {},
    clockOffsets: settings.get<Record<string, string>>('clockOffsets') ?? {},
  };
}

/** Writes clock settings to the workspace if one is open, or else to the user settings. */
export async function storeClockSettings(changed: Partial<ClockSettings>): Promise<void> {
  const target = vscode.workspace.workspaceFolders
    ? vscode.ConfigurationTarget.Workspace
    : vscode.ConfigurationTarget.Global;
  const settings = vscode.workspace.getConfiguration('logLens');
  for (const [name, value] of Object.entries(changed)) await settings.update(name, value, target);
}

/**
 * Returns a log's key in the clock settings: its path in the workspace. A bare file name may match other logs
 * too, so then the full path is used.
 */
export function settingsKeyOf(uri: vscode.Uri): string {
  if (uri.scheme !== 'file') return uri.toString();
  const relative = vscode.workspace.asRelativePath(uri, false);
  return relative.includes('/') ? relative : uri.fsPath;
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
