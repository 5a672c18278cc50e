import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import type { LineLocation, LogFilter, MergedLog, MergedParams } from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';
import { serveReadOnly } from '../../documents/readOnlyFiles.ts';
import { requestMerged } from '../../connection/serverRequests.ts';
import { encodeWithBom } from '../../documents/sliceFiles.ts';
import { IN_BACKGROUND } from '../../navigation/openDocument.ts';
import { watchUser } from '../../navigation/watchUser.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { DEFAULT_FILTER, effectiveFilter } from './filters.ts';
import { type Anchor, findingsToMark, type Layout, layOut, lineOf, withRow } from './layout.ts';

export const MERGED_SCHEME = 'log-lens-merged';

const LANGUAGE = 'all-logs';

export const isAllLogs = ({ uri }: { readonly uri: vscode.Uri }): boolean => uri.scheme === MERGED_SCHEME;

/** What survives a reload of the window. */
interface ViewState {
  readonly filter: LogFilter;
  readonly anchor: Anchor;
}

/** The current state, and those that Undo goes back to. */
interface History {
  readonly state: ViewState;
  readonly previous?: History | undefined;
}

/** What to draw. Whatever is absent stays as it is. */
interface Change {
  readonly merged?: MergedLog;
  readonly filter?: LogFilter;
  readonly hasMoved?: () => boolean;
}

/** Whether the user had gone elsewhere by the time that a change was drawn. */
interface Drawn {
  readonly hasMoved: boolean;
}

/** The records at the cursor and in the middle of the view. */
interface Place extends Drawn {
  readonly editor: vscode.TextEditor | undefined;
  readonly cursor: Anchor;
  readonly character: number;
  readonly middle: Anchor | undefined;
}

const STATE_KEY = 'allLogs';
const NOTHING: MergedLog = {
  sources: [],
  rows: [],
  total: 0,
  zoneOffsetMinutes: 0,
  notes: [],
  messages: [],
  undated: [],
};
/** A longer document starts afresh when it grows, because VS Code hides texts above 50 MB from extensions. */
const MAX_CHARACTERS = 12_000_000;
/** How long to wait for VS Code to load a changed text. */
const RELOAD_LIMIT_MS = 10_000;
const EDGE_DELAY_MS = 300;

/** All logs on one clock, as one read-only document with a filter. */
export class AllLogs implements vscode.Disposable {
  /** What the document has now. While an answer is awaited, `filter` is already the new one. */
  merged = NOTHING;
  layout: Layout = layOut(NOTHING, {}, []);
  shownFilter: LogFilter = {};
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #fileChanged = new vscode.EventEmitter<vscode.FileChangeEvent[]>();
  readonly #uri = vscode.Uri.from({ scheme: MERGED_SCHEME, path: `/${t('All Logs')}` });
  readonly #server: ServerProcess;
  readonly #incidents: IncidentsView;
  readonly #storage: vscode.Memento;
  readonly #listeners: vscode.Disposable;
  #history: History;
  /** The history as of the last answer, to go back to if a request fails. */
  #answered: History;
  #text = '';
  #modifiedAt = Date.now();
  #request: vscode.CancellationTokenSource | undefined;
  #restoring: Promise<void> | undefined;
  #drawing: Promise<Drawn> = Promise.resolve({ hasMoved: false });
  #edgeTimer: NodeJS.Timeout | undefined;

  constructor(server: ServerProcess, incidents: IncidentsView, storage: vscode.Memento) {
    this.#server = server;
    this.#incidents = incidents;
    this.#storage = storage;
    const state = storage.get<ViewState>(STATE_KEY) ?? { filter: DEFAULT_FILTER, anchor: {} };
    this.#history = this.#answered = { state };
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
        if (isAllLogs(document) && document.languageId !== LANGUAGE)
          void vscode.languages.setTextDocumentLanguage(document, LANGUAGE);
      }),
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#growAtEdge(textEditor)),
      incidents.onDidAnswer(() => this.editor && this.#draw()),
      vscode.workspace.onDidChangeConfiguration((change) => {
        // A clock or a server may have been set.
        if (this.editor && change.affectsConfiguration('logLens'))
          void this.#load(this.#atCursor()).catch(() => undefined);
      }),
    );
  }

  get filter(): LogFilter {
    return this.#history.state.filter;
  }

  get canUndo(): boolean {
    return this.#history.previous !== undefined;
  }

  get editor(): vscode.TextEditor | undefined {
    const { activeTextEditor, visibleTextEditors } = vscode.window;
    return [activeTextEditor, ...visibleTextEditors].find((editor) => editor && isAllLogs(editor.document));
  }

  get cursor(): Anchor {
    return (this.editor && this.anchorAt(this.editor.selection.active.line)) ?? this.#history.state.anchor;
  }

  /** Returns the record on a line of the document. On a line without one, it returns the next, or the last. */
  anchorAt(line: number): (LineLocation & { readonly at: number }) | undefined {
    const row =
      this.layout.lines.find((other, index) => index >= line && other.row)?.row ?? this.merged.rows.at(-1);
    return row && { at: row.at, uri: this.merged.sources[row.source]?.uri ?? '', line: row.line };
  }

  /**
   * Shows the document at an anchor, unless the user has gone elsewhere by then. Rejects with the server's
   * message, and then keeps the previous filter.
   */
  async show(anchor: Anchor, filter = this.filter, hasMoved = watchUser()): Promise<void> {
    const isSame = JSON.stringify(filter) === JSON.stringify(this.filter);
    const previous = isSame ? this.#history.previous : this.#atCursor();
    await this.#open({ state: { filter, anchor }, previous }, hasMoved);
  }

  async undo(): Promise<void> {
    if (this.#history.previous) await this.#open(this.#history.previous, watchUser());
  }

  /** Loads more rows at one end. Returns false if the logs end there, or the user cancels. */
  async grow(side: 'earlier' | 'later'): Promise<boolean> {
    const { merged } = this;
    const at = side === 'earlier' ? merged.from : merged.to;
    // A new filter is on its way, and must not be cancelled.
    const isIdle = this.#history === this.#answered;
    const more =
      at === undefined || !isIdle ? undefined : await this.#ask({ filter: this.shownFilter, at, side });
    if (!more) return false;
    const [first, last] = side === 'earlier' ? [more, merged] : [merged, more];
    const fits =
      this.#text.length < MAX_CHARACTERS && JSON.stringify(more.sources) === JSON.stringify(merged.sources);
    const joined = {
      rows: first.rows.concat(last.rows),
      from: first.from,
      to: last.to,
      total: first.total + last.total,
      messages: first.messages.concat(last.messages),
    };
    await this.#draw({ merged: fits ? { ...merged, ...joined } : more });
    return true;
  }

  dispose(): void {
    this.#request?.cancel();
    this.#listeners.dispose();
  }

  #atCursor(): History {
    return { ...this.#history, state: { filter: this.filter, anchor: this.cursor } };
  }

  async #open(history: History, hasMoved: () => boolean): Promise<void> {
    const { anchor } = history.state;
    const outcome = await this.#load(history, hasMoved);
    if (!outcome || history !== this.#history) return;
    let { editor } = this;
    const line = lineOf(this.layout, this.merged.sources, anchor);
    const selection = new vscode.Selection(line, 0, line, 0);
    if (outcome.hasMoved) {
      const options = { ...IN_BACKGROUND, selection };
      if (!hasTab()) await vscode.commands.executeCommand('vscode.open', this.#uri, options);
      return;
    }
    if (!editor || editor !== vscode.window.activeTextEditor) {
      const viewColumn = editor?.viewColumn ?? vscode.ViewColumn.Active;
      editor = await vscode.window.showTextDocument(this.#uri, { viewColumn, preview: false, selection });
    } else editor.selection = selection;
    editor.revealRange(selection, vscode.TextEditorRevealType.InCenter);
  }

  /**
   * Changes the state at once, so that the next filter or Undo builds on it, and then draws its answer. Returns
   * undefined if the request was cancelled or replaced.
   */
  async #load(history: History, hasMoved = (): boolean => false): Promise<Drawn | undefined> {
    const { filter, anchor } = history.state;
    const { at, uri, line } = anchor;
    const pinned = uri === undefined || line === undefined ? [] : [{ uri, line }];
    this.#history = history;
    this.#changed.fire();
    try {
      const merged = await this.#ask({ filter: { ...filter, pinned }, at });
      // Once the document is open, a newer answer redraws it.
      if (merged && !this.editor) await this.#incidents.makeCurrent();
      if (!merged || history !== this.#history) return undefined;
      this.#answered = history;
      void this.#storage.update(STATE_KEY, history.state);
      return await this.#draw({ merged, filter, hasMoved });
    } finally {
      if (history === this.#history) this.#history = this.#answered;
      this.#changed.fire();
    }
  }

  /** Fills the document that VS Code reopens after a reload. If that fails, the document says why. */
  async #restore(): Promise<void> {
    const problem = await this.#load({ ...this.#history }).then(
      (drawn) => (drawn ? undefined : t('cancelled by the user')),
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

  /**
   * Replaces the text, one change at a time. The cursor and the middle of the view stay on their records. A
   * row to which the user has moved meanwhile stays, whatever the new filter says.
   */
  #draw(change: Change = {}): Promise<Drawn> {
    const draw = async (): Promise<Drawn> => {
      const { merged: answer = this.merged, filter = this.shownFilter, hasMoved = () => false } = change;
      const row = hasMoved() ? this.layout.lines[this.editor?.selection.active.line ?? -1]?.row : undefined;
      const merged = row ? withRow(answer, row, this.merged.sources[row.source]?.uri) : answer;
      const layout = layOut(merged, filter, findingsToMark(this.#incidents.answer));
      const text = layout.lines.map((line) => line.text).join('\n');
      const isNew = text !== this.#text;
      const lineBefore = this.editor?.selection.active.line;
      const readPlace = (): Place => this.#place(row !== undefined || hasMoved(), lineBefore);
      const { editor, cursor, character, middle, ...drawn } = isNew
        ? await this.#setText(text, readPlace)
        : readPlace();
      [this.merged, this.layout, this.shownFilter] = [merged, layout, filter];
      if (isNew && editor && middle) {
        const [line = 0, centre = 0] = [cursor, middle].map((anchor) =>
          lineOf(layout, merged.sources, anchor),
        );
        editor.selection = new vscode.Selection(line, character, line, character);
        editor.revealRange(new vscode.Range(centre, 0, centre, 0), vscode.TextEditorRevealType.InCenter);
      }
      this.#changed.fire();
      return drawn;
    };
    return (this.#drawing = this.#drawing.then(draw, draw));
  }

  #place(hasMoved: boolean, lineBefore: number | undefined): Place {
    const { editor, cursor } = this;
    const [visible] = editor?.visibleRanges ?? [];
    const { line, character = 0 } = editor?.selection.active ?? {};
    const middle = visible && this.anchorAt((visible.start.line + visible.end.line) >> 1);
    return { editor, cursor, character, middle, hasMoved: hasMoved || line !== lineBefore };
  }

  /**
   * Resolves when VS Code has loaded the text, if the document is open. It reads the place at that moment, when
   * the editor still has the cursor of the old text.
   */
  async #setText(text: string, readPlace: () => Place): Promise<Place> {
    this.#text = text;
    this.#modifiedAt++;
    if (!vscode.workspace.textDocuments.some(isAllLogs)) return readPlace();
    let listener: vscode.Disposable | undefined;
    const place = await new Promise<Place | undefined>((resolve) => {
      setTimeout(() => resolve(undefined), RELOAD_LIMIT_MS);
      listener = vscode.workspace.onDidChangeTextDocument(
        ({ document }) => isAllLogs(document) && resolve(readPlace()),
      );
      this.#fileChanged.fire([{ type: vscode.FileChangeType.Changed, uri: this.#uri }]);
    });
    listener?.dispose();
    return place ?? readPlace();
  }
}

const hasTab = (): boolean =>
  vscode.window.tabGroups.all.some(({ tabs }) =>
    tabs.some(({ input }) => input instanceof vscode.TabInputText && isAllLogs(input)),
  );
