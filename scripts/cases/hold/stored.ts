// Stores notes, filters and settings through one build's language server, and reads them through another's.
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { MessageConnection } from 'vscode-languageserver/node';
import { uriOfFile } from '../../../server/src/files/fileUris.ts';
import {
  HOUR_MS,
  type LineLocation,
  type LogFilter,
  type LogLineAnswer,
  type MergedLog,
  MINUTE_MS,
  type NotesAnswer,
  parseBundleUri,
  requests,
} from '../../../server/src/protocol/index.ts';

export interface Stored {
  /** The text of the notes. */
  notes: string;
  /** The noted lines. They also show what a filter selects. */
  lines: LineLocation[];
  filters: LogFilter[];
  /** Keys of the settings by log, each with a line that it is meant for. One group is set at a time. */
  keys: Record<'file' | 'server' | 'part', { key: string; at: LineLocation }[]>;
}

const ZONE = { name: '+05:45', ms: 20_700_000 };
const OFFSET_MS = 7_000;
const FIRST_ASSIGNED_MYID = 201;
const NOTES_FILE = 'stored-notes.md';

/** Picks the first, the middle and the last item. */
const spread = <Item>(items: readonly Item[]): Item[] =>
  items.filter((_, index) => [0, items.length >> 1, items.length - 1].includes(index));

const merged = (server: MessageConnection, filter: LogFilter): Promise<MergedLog> =>
  server.sendRequest(requests.merged, { filter });

/** Corrected clocks would make up for a setting. */
const configure = (server: MessageConnection, settings: object): Promise<void> =>
  server.sendNotification('workspace/didChangeConfiguration', {
    settings: { logLens: { ...settings, correctClocks: false } },
  });

const recordAt = (server: MessageConnection, at: LineLocation): Promise<LogLineAnswer | undefined> =>
  server.sendRequest<LogLineAnswer>(requests.line, at).catch(() => undefined);

/** Returns the file of a log, also of one that shares it with others. */
const fileOf = (uri: string): string => uri.replace(/#.*/, '');

/** Returns the path of a file, which may lead through an archive or an export. The editor stores settings by it. */
function pathOf(uri: string): string {
  const { file = uri, inside = [] } = parseBundleUri(fileOf(uri)) ?? {};
  return [fileURLToPath(file), ...inside].join('!/').replaceAll('\\', '/');
}

/** Does what a user does with some rows of All Logs: notes them, filters by them, and configures their logs. */
export async function store(server: MessageConnection, folder: string): Promise<Stored> {
  await configure(server, {});
  const { rows, sources } = await merged(server, {});
  const stored: Stored = { notes: '', lines: [], filters: [], keys: { file: [], server: [], part: [] } };
  const notesUri = uriOfFile(join(folder, NOTES_FILE));
  for (const source of spread(sources.toSorted((a, b) => b.records - a.records))) {
    const { uri, name } = source;
    const own = spread(rows.filter((row) => sources[row.source] === source));
    for (const { line, endLine = line } of own) {
      stored.lines.push({ uri: fileOf(uri), line });
      const entry = { notesUri, ranges: [{ uri, line, endLine }], comment: `${name}:${line + 1}` };
      stored.notes += `${await server.sendRequest<string>(requests.noteEntry, entry)}\n`;
    }
    const line = (own[1] ?? own[0])?.line;
    if (line === undefined) continue;
    const { template, node } = await server.sendRequest<LogLineAnswer>(requests.line, { uri, line });
    stored.filters.push({ like: [template] }, { logs: [uri] });
    if (source.server) stored.filters.push({ servers: [source.server] });
    const at = { uri: fileOf(uri), line };
    stored.keys.file.push({ key: pathOf(uri), at });
    if (node) stored.keys.server.push({ key: node, at });
    if (node && uri !== at.uri)
      stored.keys.part.push({ key: `${basename(name)}!/${node}/zookeeper.log`, at });
  }
  return stored;
}

/** States what each stored item does in a build. An item that does nothing is left out. */
export async function readStored(
  server: MessageConnection,
  folder: string,
  stored: Stored,
): Promise<string[]> {
  await configure(server, {});
  const results = new Set<string>();
  for (const read of [readFilters, readSettings])
    for await (const result of read(server, stored)) results.add(result);
  await configure(server, {});
  const path = join(folder, NOTES_FILE);
  writeFileSync(path, stored.notes);
  const { noted } = await server.sendRequest<NotesAnswer>(requests.notes, { notesUri: uriOfFile(path) });
  for (const { comment, original } of noted)
    if (original) results.add(`note ${comment} leads to ${pathOf(original.uri)}:${original.line + 1}`);
  return [...results];
}

/** Compares lines instead of records, because a build may join the lines of a stack trace. */
async function* readFilters(server: MessageConnection, { filters, lines }: Stored): AsyncGenerator<string> {
  const records = await Promise.all(lines.map((at) => recordAt(server, at)));
  const pinned = records.flatMap((record) => record ?? []);
  for (const filter of filters) {
    // A filter that names an unknown server is refused.
    const { rows = [], sources = [] } = await merged(server, { ...filter, pinned }).catch(
      (): Partial<MergedLog> => ({}),
    );
    const selected = lines.filter((_, index) =>
      rows.some(
        ({ line, source }) => line === records[index]?.line && sources[source]?.uri === records[index].uri,
      ),
    );
    if (selected.length > 0)
      yield `filter ${JSON.stringify(filter)} selects ${selected.map(({ line }) => line + 1).join()}`;
  }
}

async function* readSettings(server: MessageConnection, { keys }: Stored): AsyncGenerator<string> {
  const plain = new Map<LineLocation, number | undefined>();
  for (const { at } of Object.values(keys).flat()) plain.set(at, (await recordAt(server, at))?.instant);
  for (const group of Object.values(keys).filter(({ length }) => length > 0)) {
    const byKey = (valueOf: (index: number) => string): Record<string, string> =>
      Object.fromEntries(group.map(({ key }, index) => [key, valueOf(index)]));
    const servers = byKey((index) => String(FIRST_ASSIGNED_MYID + index));
    await configure(server, {
      zones: byKey(() => ZONE.name),
      clockOffsets: byKey(() => `${OFFSET_MS}ms`),
      servers,
    });
    const { sources } = await merged(server, { level: 'FATAL' });
    for (const { key, at } of group) {
      const record = await recordAt(server, at);
      const shift = (plain.get(at) ?? NaN) - (record?.instant ?? NaN);
      // The log's own time zone may add whole hours.
      const applies = {
        zones: [0, OFFSET_MS].some((offset) => (shift - offset - ZONE.ms) % HOUR_MS === 0),
        clockOffsets: (shift - OFFSET_MS) % MINUTE_MS === 0,
        servers:
          sources
            .find(({ uri }) => uri === record?.uri)
            ?.server.split('/')
            .at(-1) === servers[key],
      };
      for (const [name, holds] of Object.entries(applies))
        if (holds) yield `setting ${name} of ${key} applies to line ${at.line + 1}`;
    }
  }
}
