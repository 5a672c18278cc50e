import { t } from '#translate';
import * as vscode from 'vscode';
import { type FileSelection, type NamedLog, requests } from '#protocol';
import { countText } from '../views/labels.ts';
import { withProgress } from '../connection/serverRequests.ts';
import type { Services } from '../services.ts';
import { isAllLogs } from '../views/allLogs/view.ts';
import { chooseLog, logItem } from './chooseLog.ts';
import { lineOfArgument } from './logLine.ts';
import { fullPathOf, omitKeys, settingsKeyOf } from './logSettings.ts';
import { withPatterns } from './settingKeys.ts';

/** A file from a menu, a row or the status bar, or some files from the Files page. */
export type FilesArgument = vscode.Uri | string | FileSelection | undefined;

/** The files whose settings a command changes. */
export interface ChosenFiles {
  readonly uris: readonly vscode.Uri[];
  /** The path of the file, or `3 files`. */
  readonly name: string;
  /** Returns a setting with `value` for these files. Without a value, their entries are removed. */
  set<Value>(setting: Readonly<Record<string, Value>>, value?: Value): Record<string, Value>;
  /** Returns the value of their own entry in a setting, if they have one. */
  get<Value>(setting: Readonly<Record<string, Value>>): Value | undefined;
}

export const isSelection = (argument: FilesArgument): argument is FileSelection =>
  typeof argument === 'object' && 'uris' in argument;

/** Returns the files that a command applies to, and asks if necessary. Undefined if the user cancels. */
export async function chooseFiles(
  services: Services,
  title: string,
  argument: FilesArgument,
): Promise<ChosenFiles | undefined> {
  if (!isSelection(argument)) {
    const requested = argument ?? logOfActiveRow(services);
    const uri = await chooseLog(services, title, requested === undefined ? undefined : wholeFile(requested));
    if (!uri) return undefined;
    if (uri.scheme === 'file') return describeFiles([uri], []);
    return chooseFiles(services, title, { uris: [uri.toString()] });
  }
  const logs = await withProgress(t('Looking for logs…'), async (token) =>
    (await services.server.client()).request(requests.logs, {}, token),
  );
  if (!logs) return undefined;
  const chosen = argument.uris.length > 0 ? argument.uris : await pickLogs(title, logs);
  const uris = new Set(chosen.map((uri) => wholeFile(uri).toString()));
  return uris.size === 0 ? undefined : describeFiles([...uris].map(wholeFile), logs);
}

/** Returns the log of the cursor's row, if All Logs is active. */
function logOfActiveRow(services: Services): string | undefined {
  const document = vscode.window.activeTextEditor?.document;
  return document && isAllLogs(document) ? lineOfArgument(services, undefined)?.uri : undefined;
}

const wholeFile = (uri: vscode.Uri | string): vscode.Uri =>
  (typeof uri === 'string' ? vscode.Uri.parse(uri) : uri).with({ fragment: '' });

/**
 * Asks for some logs. The pick stays open until the command's next pick replaces it: a closing pick returns
 * the focus to the Files page, which takes it late, and so from that next pick.
 */
function pickLogs(title: string, logs: readonly NamedLog[]): Promise<string[]> {
  const pick = vscode.window.createQuickPick<ReturnType<typeof logItem>>();
  pick.title = title;
  pick.placeholder = t('Select logs. Type to filter them.');
  pick.canSelectMany = true;
  pick.matchOnDescription = true;
  pick.items = logs.map(logItem);
  return new Promise((resolve) => {
    pick.onDidAccept(() => {
      pick.busy = true;
      resolve(pick.selectedItems.map(({ uri }) => uri));
      if (pick.selectedItems.length === 0) pick.hide();
    });
    pick.onDidHide(() => {
      resolve([]);
      pick.dispose();
    });
    pick.show();
  });
}

function describeFiles(uris: readonly vscode.Uri[], logs: readonly NamedLog[]): ChosenFiles {
  const paths = new Map(logs.map(({ uri, path }) => [wholeFile(uri).toString(), path]));
  const placeOf = (uri: vscode.Uri | string): vscode.Uri => {
    const path = paths.get(uri.toString());
    return path === undefined ? wholeFile(uri) : vscode.Uri.file(path);
  };
  const chosen = new Set(uris.map(String));
  const keys = [...new Set(uris.map(placeOf).map(settingsKeyOf))];
  const otherPaths = [...paths.keys()]
    .filter((uri) => !chosen.has(uri))
    .map(placeOf)
    .map(fullPathOf);
  // An entry with the full path or the URI would override the new one.
  const ownKeys = [
    ...uris.flatMap((uri) => [uri.toString(), fullPathOf(placeOf(uri))]),
    ...keys,
    ...withPatterns(keys, otherPaths, []),
  ];
  return {
    uris,
    name: keys.length === 1 ? keys.join() : countText(keys.length, 'file'),
    set(setting, value) {
      const rest = omitKeys(setting, ownKeys);
      if (value !== undefined)
        for (const key of withPatterns(keys, otherPaths, Object.keys(rest))) rest[key] = value;
      return rest;
    },
    get: (setting) => ownKeys.map((key) => setting[key]).find((value) => value !== undefined),
  };
}
