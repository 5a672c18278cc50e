import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import { type MergedLog, type MergedParams, requests, visibleText } from '#protocol';
import { MERGE_AROUND, OPEN_HIT } from '../commands/ids.ts';
import type { ServerProcess } from '../languageClient.ts';
import type { Slices } from '../slices.ts';

export const MERGED_SCHEME = 'log-lens-merged';

/** Shows the records of all logs between two instants as one read-only text. Each line links to its log. */
export class MergedLogs implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #slices: Slices;
  /** The open merged texts, by uri. */
  readonly #documents = new Map<string, MergedLog>();
  readonly #providers: vscode.Disposable;
  #colourProvider: vscode.Disposable | undefined;

  constructor(server: ServerProcess, slices: Slices) {
    this.#server = server;
    this.#slices = slices;
    const selector = { scheme: MERGED_SCHEME };
    this.#providers = vscode.Disposable.from(
      vscode.workspace.registerTextDocumentContentProvider(MERGED_SCHEME, {
        provideTextDocumentContent: (uri, token) => this.#textOf(uri, token),
      }),
      vscode.languages.registerDocumentLinkProvider(selector, {
        provideDocumentLinks: (document) => this.#links(document),
      }),
      vscode.languages.registerHoverProvider(selector, {
        provideHover: (document, position) => this.#hover(document, position),
      }),
      vscode.languages.registerCodeLensProvider(selector, {
        provideCodeLenses: (document) => lensesOf(document),
      }),
      vscode.workspace.onDidCloseTextDocument((document) => {
        // Changing the language closes and reopens a document.
        if (!vscode.workspace.textDocuments.includes(document))
          this.#documents.delete(document.uri.toString());
      }),
    );
  }

  /** Opens the logs between two instants, at the record nearest to `around`. */
  async show(params: MergedParams): Promise<void> {
    const uri = vscode.Uri.from({ scheme: MERGED_SCHEME, path: '/All Logs', query: JSON.stringify(params) });
    const document = await vscode.workspace.openTextDocument(uri);
    await vscode.languages.setTextDocumentLanguage(document, 'log');
    const { notes = [], nearest = 0 } = this.#documents.get(document.uri.toString()) ?? {};
    const line = notes.length + nearest;
    await vscode.window.showTextDocument(document, { selection: new vscode.Range(line, 0, line, 0) });
  }

  dispose(): void {
    this.#providers.dispose();
    this.#colourProvider?.dispose();
  }

  async #textOf(uri: vscode.Uri, token: vscode.CancellationToken): Promise<string> {
    const client = await this.#server.client();
    const { semanticTokensProvider } = client.initializeResult?.capabilities ?? {};
    if (semanticTokensProvider) this.#colourProvider ??= this.#registerColours(semanticTokensProvider.legend);
    const merged = await client.sendRequest<MergedLog>(requests.merged, paramsOf(uri), token);
    this.#documents.set(uri.toString(), merged);
    return [...merged.notes, merged.text || t('No log has lines in this time range.')].join('\n');
  }

  /** Colours lines as in their logs, with the token legend from the server. */
  #registerColours({ tokenTypes, tokenModifiers }: Legend): vscode.Disposable {
    const provider: vscode.DocumentSemanticTokensProvider = {
      provideDocumentSemanticTokens: ({ uri }) => {
        const { tokens = [], notes = [] } = this.#documents.get(uri.toString()) ?? {};
        // Positions are relative, so the notes above the log shift only the first token's line.
        const shifted = tokens.map((value, index) => (index === 0 ? value + notes.length : value));
        return new vscode.SemanticTokens(new Uint32Array(shifted));
      },
    };
    const legend = new vscode.SemanticTokensLegend([...tokenTypes], [...tokenModifiers]);
    return vscode.languages.registerDocumentSemanticTokensProvider(
      { scheme: MERGED_SCHEME },
      provider,
      legend,
    );
  }

  #links({ uri }: vscode.TextDocument): vscode.DocumentLink[] {
    const merged = this.#documents.get(uri.toString());
    if (!merged) return [];
    const { places, uris, notes } = merged;
    return places.flatMap(([logIndex, line], index) => {
      const [row, source] = [index + notes.length, uris[logIndex]];
      if (source === undefined) return [];
      const argument = { kind: 'hit', log: { uri: source }, hit: { line, byteOffset: 0 } };
      const query = encodeURIComponent(JSON.stringify([argument]));
      const link = new vscode.DocumentLink(
        new vscode.Range(row, 0, row, '00:00:00.000'.length),
        vscode.Uri.parse(`command:${OPEN_HIT}?${query}`),
      );
      link.tooltip = visibleText(
        t('Open {0}:{1}', vscode.Uri.parse(source).path.split('/').at(-1) ?? '', line + 1),
      );
      return [link];
    });
  }

  /** Returns the hover for the same position in the original log. */
  async #hover({ uri }: vscode.TextDocument, position: vscode.Position): Promise<vscode.Hover | undefined> {
    const merged = this.#documents.get(uri.toString());
    if (!merged) return undefined;
    const index = position.line - merged.notes.length;
    const [location, column = -1] = [merged.places[index], merged.columns[index]];
    const source = location && merged.uris[location[0]];
    const messageColumn = position.character - merged.prefixLength;
    if (!source || column < 0 || messageColumn < 0) return undefined;
    const character = column + messageColumn;
    const original = await this.#slices.documentFor({ uri: vscode.Uri.parse(source), line: location[1] });
    const [hover] = await vscode.commands.executeCommand<vscode.Hover[]>(
      'vscode.executeHoverProvider',
      original.uri,
      new vscode.Position(original.line, character),
    );
    return hover && new vscode.Hover(hover.contents);
  }
}

/** The server's semantic token legend. */
type Legend = Pick<vscode.SemanticTokensLegend, 'tokenTypes' | 'tokenModifiers'>;

const paramsOf = (uri: vscode.Uri): MergedParams => JSON.parse(uri.query) as MergedParams;

/** Returns the "Earlier" and "Later" lenses, which open the adjacent time range of the same length. */
function lensesOf({ uri, lineCount }: vscode.TextDocument): vscode.CodeLens[] {
  const { from, to, around } = paramsOf(uri);
  const length = to - from;
  const button = (line: number, title: string, shiftMs: number): vscode.CodeLens =>
    new vscode.CodeLens(new vscode.Range(line, 0, line, 0), {
      title,
      command: MERGE_AROUND,
      arguments: [{ from: from + shiftMs, to: to + shiftMs, around }],
    });
  return [
    button(0, `$(arrow-up) ${t('Earlier')}`, -length),
    button(Math.max(0, lineCount - 1), `$(arrow-down) ${t('Later')}`, length),
  ];
}
