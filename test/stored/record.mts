// Adds what a commit stores to the fixtures: `node test/stored/record.mts COMMIT [INPUT…]`.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { MessageConnection } from 'vscode-languageserver/node';
import { buildCommit } from '../../scripts/cases/builds.ts';
import { LanguageServers } from '../../scripts/cases/languageServer.ts';
import { uriOfFile } from '../../server/src/files/fileUris.ts';
import {
  commands,
  type IncidentsAnswer,
  type LogFilter,
  type LogLineAnswer,
  type MergedSource,
  parseBundleUri,
  requests,
} from '../../server/src/protocol/index.ts';
import {
  applyKeys,
  configure,
  fileOf,
  merged,
  notedLinesOf,
  NOTES_FILE,
  recordAt,
  selectionOf,
} from './effects.ts';
import {
  FOLDER_NAME,
  listInputs,
  type Stored,
  type StoredKey,
  type StoredNote,
  writeStored,
} from './fixtures.ts';

const MAX_LOGS = 7;
const LINES_PER_LOG = 5;

/** A line that the user acts on. */
interface Chosen {
  readonly source: MergedSource;
  readonly record: LogLineAnswer;
}

/** Picks some items at equal distances, with the first and the last. */
function spread<Item>(items: readonly Item[], count: number): Item[] {
  const indices = Array.from({ length: count }, (_, at) =>
    Math.round((at * (items.length - 1)) / (count - 1)),
  );
  return items.filter((_, index) => indices.includes(index));
}

/** Chooses lines from every kind of log, by the names of the logs without their numbers. */
async function chooseLines(server: MessageConnection): Promise<Chosen[]> {
  const { rows, sources } = await merged(server, {});
  const kinds = new Map(sources.map((source) => [basename(source.uri).replaceAll(/\d/g, ''), source]));
  const chosen: Chosen[] = [];
  for (const source of [...new Set([...kinds.values(), ...sources])].slice(
    0,
    Math.max(MAX_LOGS, kinds.size),
  )) {
    const own = rows.filter((row) => sources[row.source] === source);
    for (const { line } of spread(own, LINES_PER_LOG)) {
      const record = await recordAt(server, { uri: source.uri, line });
      if (record) chosen.push({ source, record });
    }
  }
  return chosen;
}

async function writeNote(
  server: MessageConnection,
  folder: string,
  { source, record }: Chosen,
): Promise<StoredNote> {
  const { uri, line } = record;
  const comment = `${source.name} ${line + 1}`;
  const params = {
    notesUri: uriOfFile(join(folder, NOTES_FILE)),
    ranges: [{ uri, line, endLine: line }],
    comment,
  };
  const markdown = await server.sendRequest<string>(requests.noteEntry, params);
  return { markdown, comment, file: fileOf(uri), line, text: /^`{3,}\n(.*)/m.exec(markdown)?.[1] ?? '' };
}

async function listFilters(server: MessageConnection, chosen: readonly Chosen[]): Promise<LogFilter[]> {
  const { logLines = [] } = await server
    .sendRequest<Partial<IncidentsAnswer>>('workspace/executeCommand', {
      command: commands.incidents,
      arguments: [{}],
    })
    .catch((): Partial<IncidentsAnswer> => ({}));
  const filters = chosen.flatMap(({ source, record }, index): LogFilter[] => [
    ...(index % 2 === 0 ? [{ like: [record.template] }] : []),
    { logs: [source.uri] },
    ...(source.server ? [{ servers: [source.server] }] : []),
  ]);
  const counted = logLines.slice(0, 3).map(({ id, label }) => ({ counted: { id, label } }));
  return [...new Map([...filters, ...counted].map((filter) => [JSON.stringify(filter), filter])).values()];
}

/** Returns the path of a file, which may lead through an archive or an export. The editor stores settings by it. */
function pathOf(uri: string, folder: string): string {
  const { file, inside } = parseBundleUri(uri) ?? { file: uri, inside: [] };
  const path = [fileURLToPath(file), ...inside].join('!/');
  const relative = path.slice(folder.length + 1);
  return inside.length === 0 && relative.includes('/') ? relative : path;
}

/** Lists the keys that the editor stores for a file, for a server, and for one log of a shared file. */
function listKeys(chosen: readonly Chosen[], folder: string): StoredKey[][] {
  const keysBy = (keyOf: (line: Chosen) => string | undefined): StoredKey[] => {
    const keys = chosen.map((each) => ({
      key: keyOf(each) ?? '',
      file: fileOf(each.record.uri),
      line: each.record.line,
      settings: [],
    }));
    return keys.filter(
      ({ key }, index) => key !== '' && keys.findIndex((other) => other.key === key) === index,
    );
  };
  return [
    keysBy(({ record }) => pathOf(fileOf(record.uri), folder)),
    keysBy(({ record }) => record.node),
    keysBy(({ source, record: { uri, node } }) =>
      node && uri !== fileOf(uri) ? `${basename(source.name)}!/${node}/zookeeper.log` : undefined,
    ),
  ].filter((keys) => keys.length > 0);
}

/** Does what a user does with rows of All Logs, and keeps what then works. */
async function store(server: MessageConnection, folder: string): Promise<Stored> {
  await configure(server, {});
  const all = await chooseLines(server);
  const written = await Promise.all(all.map((line) => writeNote(server, folder, line)));
  const noted = await notedLinesOf(
    server,
    folder,
    written.map(({ markdown }) => markdown),
  );
  const works = written.map(({ comment, line }) =>
    noted.some((other) => other.comment === comment && other.original?.line === line),
  );
  const chosen = all.filter((_, index) => works[index]);
  const pinned = chosen.map(({ record: { uri, line } }) => ({ uri, line }));
  const filters = [];
  for (const filter of await listFilters(server, chosen)) {
    const isSelected = await selectionOf(server, filter, pinned);
    const selects = pinned.flatMap((record, index) => (isSelected(record) ? index : []));
    if (selects.length > 0) filters.push({ filter, selects });
  }
  const keys = [];
  for (const group of listKeys(all, folder)) keys.push(await applyKeys(server, group));
  return { notes: written.filter((_, index) => works[index]), filters, keys };
}

const [commit = 'HEAD', ...names] = process.argv.slice(2);
const servers = new LanguageServers(join(buildCommit(commit), 'dist'));
for (const { name, writeTo } of await listInputs()) {
  if (names.length > 0 && !names.includes(name)) continue;
  const folder = join(mkdtempSync(join(tmpdir(), 'log-lens-stored-')), FOLDER_NAME);
  await writeTo(folder);
  const stored = await servers.use(folder, (server) => store(server, folder));
  if (stored.notes.length > 0) writeStored(commit, name, folder, stored);
  console.log(`${name}: ${stored.notes.length} notes, ${stored.filters.length} filters`);
  rmSync(dirname(folder), { recursive: true });
}
servers.close();
