// Asks the language server of any release what stored notes, filters and settings do.
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { MessageConnection } from 'vscode-languageserver/node';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import {
  HOUR_MS,
  type LineLocation,
  type LogFilter,
  type LogLineAnswer,
  type MergedLog,
  MINUTE_MS,
  type NotedLine,
  type NotesAnswer,
  requests,
} from '../../server/src/protocol/index.ts';
import type { SettingName, StoredKey } from './fixtures.ts';

const ZONE = { name: '+05:45', ms: 20_700_000 };
const OFFSET_MS = 7_000;
const FIRST_ASSIGNED_MYID = 201;
export const NOTES_FILE = 'stored-notes.md';

export const merged = (server: MessageConnection, filter: LogFilter): Promise<MergedLog> =>
  server.sendRequest(requests.merged, { filter });

/** Corrected clocks would make up for a setting. */
export const configure = (server: MessageConnection, settings: object): Promise<void> =>
  server.sendNotification('workspace/didChangeConfiguration', {
    settings: { logLens: { ...settings, correctClocks: false } },
  });

export const recordAt = (server: MessageConnection, at: LineLocation): Promise<LogLineAnswer | undefined> =>
  server.sendRequest<LogLineAnswer>(requests.line, at).catch(() => undefined);

/** Returns the file of a log, also of one that shares it with others. */
export const fileOf = (uri: string): string => uri.replace(/#.*/, '');

/** Finds the lines of some entries, which lie beside the logs meanwhile. */
export async function notedLinesOf(
  server: MessageConnection,
  folder: string,
  entries: readonly string[],
): Promise<NotedLine[]> {
  const path = join(folder, NOTES_FILE);
  writeFileSync(path, entries.join('\n'));
  const { noted } = await server.sendRequest<NotesAnswer>(requests.notes, { notesUri: uriOfFile(path) });
  rmSync(path);
  return noted;
}

/** Returns a test for the records that a filter selects. `pinned` are never folded into a flood. */
export async function selectionOf(
  server: MessageConnection,
  filter: LogFilter,
  pinned: LineLocation[],
): Promise<(record: LineLocation | undefined) => boolean> {
  // A filter that names an unknown server is refused.
  const { rows = [], sources = [] } = await merged(server, { ...filter, pinned }).catch(
    (): Partial<MergedLog> => ({}),
  );
  return (record) =>
    rows.some(({ line, source }) => line === record?.line && sources[source]?.uri === record.uri);
}

/** Sets a time zone, an offset and a server for each key, and lists those that then apply to its line. */
export async function applyKeys(server: MessageConnection, keys: readonly StoredKey[]): Promise<StoredKey[]> {
  const recordsNow = (): Promise<(LogLineAnswer | undefined)[]> =>
    Promise.all(keys.map(({ file, line }) => recordAt(server, { uri: file, line })));
  const byKey = (valueOf: (index: number) => string): Record<string, string> =>
    Object.fromEntries(keys.map(({ key }, index) => [key, valueOf(index)]));
  const before = await recordsNow();
  const servers = byKey((index) => String(FIRST_ASSIGNED_MYID + index));
  await configure(server, {
    zones: byKey(() => ZONE.name),
    clockOffsets: byKey(() => `${OFFSET_MS}ms`),
    servers,
  });
  const { sources } = await merged(server, { level: 'FATAL' });
  const after = await recordsNow();
  await configure(server, {});
  return keys.map((stored, index) => {
    const source = sources.find(({ uri }) => uri === after[index]?.uri);
    const isAssigned = source?.server.split('/').at(-1) === servers[stored.key];
    const settings = clockSettings(before[index]?.instant, after[index]?.instant);
    return { ...stored, settings: isAssigned ? [...settings, 'servers'] : settings };
  });
}

/** Names the settings that moved a record. The log's own time zone may add whole hours. */
function clockSettings(before: number | undefined, after: number | undefined): SettingName[] {
  if (before === undefined || after === undefined) return [];
  const shift = before - after;
  const settings: SettingName[] = [];
  if ([0, OFFSET_MS].some((offset) => (shift - offset - ZONE.ms) % HOUR_MS === 0)) settings.push('zones');
  if ((shift - OFFSET_MS) % MINUTE_MS === 0) settings.push('clockOffsets');
  return settings;
}
