import { t } from '#translate';
import * as vscode from 'vscode';
import { lacksRawData, type LineLocation, requests, visibleText } from '#protocol';
import { OTHER_LOG_LANGUAGES } from '../../detection/clientLogs.ts';
import { FILTER_LOGS, GROW_ALL_LOGS, OPEN_LINE, SHOW_FILES, UNDO_FILTER } from '../../commands/ids.ts';
import { escapeLabel } from '../labels.ts';
import type { ServerProcess } from '../../connection/languageClient.ts';
import type { Slices } from '../../documents/slices.ts';
import { conditionsOf } from './filters.ts';
import { originalPosition } from './originalPosition.ts';
import { outlineOf, type Section } from './outline.ts';
import { type AllLogs, MERGED_SCHEME } from './view.ts';

/** Gives All Logs its buttons, outline, hovers, references and Go to Definition. */
export function provideForAllLogs(
  allLogs: AllLogs,
  slices: Slices,
  server: ServerProcess,
): vscode.Disposable {
  const selector = { scheme: MERGED_SCHEME };
  const originalAt = (position: vscode.Position): Promise<Original | undefined> =>
    findOriginal({ allLogs, slices, server }, position);
  return vscode.Disposable.from(
    vscode.languages.registerCodeLensProvider(selector, {
      onDidChangeCodeLenses: allLogs.onDidChange,
      provideCodeLenses: () => lensesOf(allLogs),
    }),
    vscode.languages.registerHoverProvider(selector, {
      provideHover: async (_, position) => hoverOn(await originalAt(position)),
    }),
    vscode.languages.registerReferenceProvider(selector, {
      provideReferences: async (_, position) =>
        askOriginal<vscode.Location>('vscode.executeReferenceProvider', await originalAt(position)),
    }),
    vscode.languages.registerDocumentSymbolProvider(selector, {
      provideDocumentSymbols: () => outlineOf(allLogs.layout.lines, allLogs.merged.sources).map(toSymbol),
    }),
    // With the cursor at the start of a row, VS Code would highlight the hour in every row.
    vscode.languages.registerDocumentHighlightProvider(selector, {
      provideDocumentHighlights: (_, position) =>
        position.character < allLogs.layout.columns.message
          ? [new vscode.DocumentHighlight(new vscode.Range(position, position))]
          : undefined,
    }),
    vscode.languages.registerDefinitionProvider(selector, {
      provideDefinition: async (_, { line }) => {
        const record = recordOn(allLogs, line);
        const start = record && (await slices.documentFor({ ...record, uri: vscode.Uri.parse(record.uri) }));
        return start && new vscode.Location(start.uri, new vscode.Position(start.line, 0));
      },
    }),
  );
}

function lensesOf({ filter, merged, layout, canUndo, isLive }: AllLogs): vscode.CodeLens[] {
  const button = (title: string, command: string, argument?: unknown, line = 0): vscode.CodeLens =>
    new vscode.CodeLens(new vscode.Range(line, 0, line, 0), { title, command, arguments: [argument] });
  const conditions = conditionsOf(filter, merged.sources);
  return [
    button(`$(filter) ${t('Filter…')}`, FILTER_LOGS),
    ...conditions.map(({ label, remove }) =>
      button(`${escapeLabel(label)} $(close)`, FILTER_LOGS, { filter: remove(filter) }),
    ),
    conditions.length > 0 && button(t('Show All'), FILTER_LOGS, { filter: {} }),
    canUndo && button(t('Undo Filter'), UNDO_FILTER),
    lacksRawData(merged) && button(`$(add) ${t('Add tcpmon Data')}`, GROW_ALL_LOGS, 'tcpmon'),
    merged.notes.length > 0 && button(t('Show Files'), SHOW_FILES),
    isLive && button(`$(fold-down) ${t('Follow the End')}`, GROW_ALL_LOGS, 'end'),
    merged.from !== undefined && button(`$(arrow-up) ${t('Earlier')}`, GROW_ALL_LOGS, 'earlier'),
    merged.to !== undefined &&
      button(`$(arrow-down) ${t('Later')}`, GROW_ALL_LOGS, 'later', layout.lines.length - 1),
    isLive &&
      merged.to !== undefined &&
      button(`$(fold-down) ${t('Follow the End')}`, GROW_ALL_LOGS, 'end', layout.lines.length - 1),
  ].filter((lens) => lens !== false);
}

const SYMBOL_KINDS = {
  day: vscode.SymbolKind.Namespace,
  finding: vscode.SymbolKind.Class,
  event: vscode.SymbolKind.Event,
};

function toSymbol({ is, name, detail, first, last, children }: Section): vscode.DocumentSymbol {
  const range = new vscode.Range(first, 0, last, 1);
  const start = new vscode.Range(first, 0, first, 0);
  const symbol = new vscode.DocumentSymbol(
    visibleText(name),
    visibleText(detail),
    SYMBOL_KINDS[is],
    range,
    start,
  );
  symbol.children = children.map(toSymbol);
  return symbol;
}

/** The record on a line of All Logs: its log, its line there, and its text as shown. */
interface ShownRecord extends LineLocation {
  readonly name: string;
  readonly text: string;
}

function recordOn({ layout, merged }: AllLogs, line: number): ShownRecord | undefined {
  const { row, undated } = layout.lines[line] ?? {};
  const source = row && merged.sources[row.source];
  return row && source && row.line >= 0 ? { ...row, uri: source.uri, name: source.name } : undated;
}

/** A record in its own log, or in a slice of it. `place` is set if the log has the word under the pointer. */
interface Original {
  readonly record: ShownRecord;
  readonly firstLine?: string | undefined;
  readonly place?: vscode.Location | undefined;
}

async function findOriginal(
  { allLogs, slices, server }: { allLogs: AllLogs; slices: Slices; server: ServerProcess },
  { line, character }: vscode.Position,
): Promise<Original | undefined> {
  const record = recordOn(allLogs, line);
  if (!record) return undefined;
  const column = character - ((allLogs.layout.lines[line]?.text.length ?? 0) - record.text.length);
  const start = await slices.documentFor({ uri: vscode.Uri.parse(record.uri), line: record.line });
  const location = { uri: record.uri, line: record.line };
  const lines = (await server.requestIfRunning(requests.recordText, location)) ?? [];
  const found = column < 0 ? undefined : originalPosition(record.text, column, lines);
  if (!found) return { record, firstLine: lines[0], place: undefined };
  // The log of another program gets its hovers only on demand.
  for (const languageId of OTHER_LOG_LANGUAGES) await server.enableIn({ languageId, uri: start.uri });
  const position = new vscode.Position(start.line + found.line, found.character);
  return { record, firstLine: lines[0], place: new vscode.Location(start.uri, position) };
}

/** Runs one of VS Code's providers on the same place in the original log. */
const askOriginal = async <Result>(command: string, original: Original | undefined): Promise<Result[]> =>
  original?.place
    ? vscode.commands
        .executeCommand<Result[]>(command, original.place.uri, original.place.range.start)
        // VS Code refuses a file that it takes for binary, or one that is gone.
        .then(undefined, () => [])
    : [];

/** Returns the hover of the original log. Where that has none, it quotes the line and links to it. */
async function hoverOn(original: Original | undefined): Promise<vscode.Hover | undefined> {
  if (!original) return undefined;
  const [hover] = await askOriginal<vscode.Hover>('vscode.executeHoverProvider', original);
  if (hover) return new vscode.Hover(hover.contents);
  const { uri, name, line } = original.record;
  const query = encodeURIComponent(JSON.stringify([{ uri, line }]));
  const link = new vscode.MarkdownString('[')
    .appendText(`${name}:${line + 1}`)
    .appendMarkdown(`](<command:${OPEN_LINE}?${query}>)`);
  link.isTrusted = { enabledCommands: [OPEN_LINE] };
  const quote = visibleText(original.firstLine?.slice(0, MAX_QUOTE_LENGTH) ?? '');
  // As indented code, no character of the log has a meaning in Markdown.
  return new vscode.Hover(quote.trim() === '' ? link : [link, new vscode.MarkdownString(`    ${quote}`)]);
}

const MAX_QUOTE_LENGTH = 400;
