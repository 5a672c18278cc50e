import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import type { LineLocation, LogFilter, MergedLog, MergedParams } from '#protocol';
import type { ServerProcess } from '../../languageClient.ts';
import { serveReadOnly } from '../../readOnlyFiles.ts';
import { requestMerged } from '../../serverRequests.ts';
import { encodeWithBom } from '../../sliceFiles.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { DEFAULT_FILTER, effectiveFilter } from './filters.ts';
import { type Anchor, type Layout, layOut, lineOf } from './layout.ts';

export const MERGED_SCHEME = 'log-lens-merged';

export const isAllLogs = ({ uri }: { readonly uri: vscode.Uri }): boolean => uri.scheme === MERGED_SCHEME;

/** What survives a reload of the window. */
interface ViewState {
  readonly filter: LogFilter;
  readonly anchor: Anchor;
}

const STATE_KEY = 'allLogs';
const NOTHING: MergedLog = { sources: [], rows: [], total: 0, zoneOffsetMinutes: 0, notes: [] };
/** A longer document starts afresh when it grows, because VS Code hides texts above 50 MB from extensions. */
const MAX_CHARACTERS = 12_000_000;
/** How long to wait for VS Code to load a changed text. */
const RELOAD_LIMIT_MS = 10_000;
const EDGE_DELAY_MS = 300;

/** All logs on one clock, as one read-only document with a filter. */
export class AllLogs implements vscode.Disposable {
  merged = NOTHING;
  layout: Layout = layOut(NOTHING, {}, []);
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #fileChanged = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  readonly #uri = vscode.Uri.from({ scheme: MERGED_SCHEME, path: `/${t('All Logs')}` });
  readonly #server: ServerProcess;
  readonly #incidents: IncidentsView;
  readonly #storage: vscode.Memento;
  readonly #listeners: vscode.Disposable;
  readonly #undoStack: ViewState[] = [];
  #state: ViewState;
  #text = '';
  #modifiedAt = Date.now();
  #request: vscode.CancellationTokenSource | undefined;
  #restoring: Promise<void> | undefined;
  #drawing = Promise.resolve();
  #edgeTimer: NodeJS.Timeout | undefined;

  constructor(server: ServerProcess, incidents: IncidentsView, storage: vscode.Memento) {
    this.#server = server;
    this.#incidents = incidents;
    this.#storage = storage;
    this.#state = storage.get<ViewState>(STATE_KEY) ?? { filter: DEFAULT_FILTER, anchor: {} };
    const files = {
      stat: () => ({
        type: vscode.FileType.File,
        ctime: 0,
        mtime: this.#modifiedAt,
        size: this.#text.length,
      }),
      readDirectory: () => [],
      readFile: async () => {
        if (this.merged === NOTHING) await (this.#restoring ??= this.#restore());
        return encodeWithBom(this.#text);
      },
      onDidChangeFile: this.#fileChanged.event,
    };
    this.#listeners = vscode.Disposable.from(
      this.#changed,
      this.#fileChanged,
      serveReadOnly(MERGED_SCHEME, files, t('All Logs is read-only.')),
      vscode.workspace.onDidOpenTextDocument((document) => {
        if (isAllLogs(document) && document.languageId !== 'log')
          void vscode.languages.setTextDocumentLanguage(document, 'log');
      }),
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#growAtEdge(textEditor)),
      incidents.onDidAnswer(() => this.editor && this.#draw()),
      vscode.workspace.onDidChangeConfiguration((change) => {
        // A clock or a server may have been set.
        if (this.editor && change.affectsConfiguration('logLens'))
          void this.#load({ filter: this.filter, anchor: this.cursor }).catch(() => undefined);
      }),
    );
  }

  get filter(): LogFilter {
    return this.#state.filter;
  }

  get canUndo(): boolean {
    return this.#undoStack.length > 0;
  }

  get editor(): vscode.TextEditor | undefined {
    const { activeTextEditor, visibleTextEditors } = vscode.window;
    return [activeTextEditor, ...visibleTextEditors].find((editor) => editor && isAllLogs(editor.document));
  }

  get cursor(): Anchor {
    return (this.editor && this.anchorAt(this.editor.selection.active.line)) ?? this.#state.anchor;
  }

  /** Returns the record on a line of the document. On a line without one, it returns the next, or the last. */
  anchorAt(line: number): (LineLocation & { readonly at: number }) | undefined {
    const row =
      this.layout.lines.find((other, index) => index >= line && other.row)?.row ?? this.merged.rows.at(-1);
    return row && { at: row.at, uri: this.merged.sources[row.source]?.uri ?? '', line: row.line };
  }

  /** Shows the document at an anchor. Rejects with the server's message, and then keeps the previous filter. */
  async show(anchor: Anchor, filter = this.filter): Promise<void> {
    const previous = { filter: this.filter, anchor: this.cursor };
    if (!(await this.#open({ filter, anchor }))) return;
    if (JSON.stringify(filter) !== JSON.stringify(previous.filter)) this.#undoStack.push(previous);
    this.#changed.fire();
  }

  async undo(): Promise<void> {
    const previous = this.#undoStack.at(-1);
    if (previous && (await this.#open(previous))) this.#undoStack.pop();
    this.#changed.fire();
  }

  /** Loads more rows at one end. Returns false if the logs end there, or the user cancels. */
  async grow(side: 'earlier' | 'later'): Promise<boolean> {
    const { merged } = this;
    const at = side === 'earlier' ? merged.from : merged.to;
    const more = at === undefined ? undefined : await this.#ask({ filter: this.filter, at, side });
    if (!more) return false;
    const [first, last] = side === 'earlier' ? [more, merged] : [merged, more];
    const fits =
      this.#text.length < MAX_CHARACTERS && JSON.stringify(more.sources) === JSON.stringify(merged.sources);
    const joined = {
      rows: first.rows.concat(last.rows),
      from: first.from,
      to: last.to,
      total: first.total + last.total,
    };
    await this.#draw(fits ? { ...merged, ...joined } : more);
    return true;
  }

  dispose(): void {
    this.#request?.cancel();
    this.#listeners.dispose();
  }

  async #open(state: ViewState): Promise<boolean> {
    if (!(await this.#load(state))) return false;
    let { editor } = this;
    if (!editor || editor !== vscode.window.activeTextEditor) {
      const viewColumn = editor?.viewColumn ?? vscode.ViewColumn.Active;
      editor = await vscode.window.showTextDocument(this.#uri, { viewColumn, preview: false });
    }
    const line = lineOf(this.layout, this.merged.sources, state.anchor);
    editor.selection = new vscode.Selection(line, 0, line, 0);
    editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenter);
    return true;
  }

  async #load(state: ViewState): Promise<boolean> {
    const { at, uri, line } = state.anchor;
    const pinned = uri === undefined || line === undefined ? [] : [{ uri, line }];
    const merged = await this.#ask({ filter: { ...state.filter, pinned }, at });
    if (!merged) return false;
    // Once the document is open, a newer answer redraws it.
    if (!this.editor) await this.#incidents.makeCurrent();
    this.#state = state;
    void this.#storage.update(STATE_KEY, state);
    await this.#draw(merged);
    return true;
  }

  /** Fills the document that VS Code reopens after a reload. If that fails, the document says why. */
  async #restore(): Promise<void> {
    const problem = await this.#load(this.#state).then(
      (isLoaded) => (isLoaded ? undefined : t('cancelled by the user')),
      (error: unknown) => (error as Error).message,
    );
    if (problem !== undefined && this.merged === NOTHING) this.#text = problem;
  }

  /** Sends a request in place of any that is running. */
  async #ask(params: MergedParams): Promise<MergedLog | undefined> {
    this.#request?.cancel();
    const request = (this.#request = new vscode.CancellationTokenSource());
    try {
      return await requestMerged(
        this.#server,
        { ...params, filter: effectiveFilter(params.filter) },
        request,
      );
    } finally {
      if (this.#request === request) this.#request = undefined;
    }
  }

  #growAtEdge({ document, visibleRanges: [visible] }: vscode.TextEditor): void {
    if (!isAllLogs(document) || !visible) return;
    const [isAtStart, isAtEnd] = [visible.start.line === 0, visible.end.line >= document.lineCount - 1];
    // Drawing and opening pass through other positions, so the edge has to stay in view for a moment.
    clearTimeout(this.#edgeTimer);
    if (isAtStart !== isAtEnd)
      this.#edgeTimer = setTimeout(() => {
        if (!this.#request) this.grow(isAtStart ? 'earlier' : 'later').catch(() => undefined);
      }, EDGE_DELAY_MS);
  }

  /** Replaces the text, one change at a time. The cursor and the middle of the view stay on their records. */
  #draw(merged?: MergedLog): Promise<void> {
    const draw = async (): Promise<void> => {
      const { editor, cursor } = this;
      const [visible] = editor?.visibleRanges ?? [];
      const middle = visible && this.anchorAt((visible.start.line + visible.end.line) >> 1);
      this.merged = merged ?? this.merged;
      this.layout = layOut(this.merged, this.filter, this.#incidents.answer?.incidents ?? []);
      const text = this.layout.lines.map((line) => line.text).join('\n');
      if (text === this.#text) return;
      await this.#setText(text);
      if (editor && middle) {
        const [line = 0, centre = 0] = [cursor, middle].map((anchor) =>
          lineOf(this.layout, this.merged.sources, anchor),
        );
        editor.selection = new vscode.Selection(line, 0, line, 0);
        editor.revealRange(new vscode.Range(centre, 0, centre, 0), vscode.TextEditorRevealType.InCenter);
      }
      this.#changed.fire();
    };
    return (this.#drawing = this.#drawing.then(draw, draw));
  }

  /** Resolves when VS Code has loaded the text, if the document is open. */
  async #setText(text: string): Promise<void> {
    this.#text = text;
    this.#modifiedAt++;
    if (!vscode.workspace.textDocuments.some(isAllLogs)) return;
    let listener: vscode.Disposable | undefined;
    await new Promise<void>((resolve) => {
      setTimeout(resolve, RELOAD_LIMIT_MS);
      listener = vscode.workspace.onDidChangeTextDocument(({ document }) => isAllLogs(document) && resolve());
      this.#fileChanged.fire([{ type: vscode.FileChangeType.Changed, uri: this.#uri }]);
    });
    listener?.dispose();
  }
}
