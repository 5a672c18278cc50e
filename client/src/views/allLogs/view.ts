import { t } from '#translate';
import * as vscode from 'vscode';
import {
  isSearch,
  lacksRawData,
  type LineLocation,
  type LogFilter,
  type MergedLog,
  type MergedParams,
  requests,
} from '#protocol';
import type { ServerProcess } from '../../connection/languageClient.ts';
import { requestMerged } from '../../connection/serverRequests.ts';
import { followEnd } from '../../navigation/followEnd.ts';
import { IN_BACKGROUND } from '../../navigation/openDocument.ts';
import { watchUser } from '../../navigation/watchUser.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { effectiveFilter } from './filters.ts';
import { earlierStates, type History, isSameFilter, restoredHistory, type ViewState } from './history.ts';
import { LateData } from './lateData.ts';
import { type Anchor, findingsToMark, type Layout, layOut, lineOf, withRow } from './layout.ts';
import { followsEnd, keepPlace, questionInView } from './place.ts';
import { joined, NOTHING, timeOfRows, withNewRows, withoutLinksTo } from './rows.ts';
import { AllLogsText } from './text.ts';

export const MERGED_SCHEME = 'log-lens-merged';

const LANGUAGE = 'all-logs';

export const isAllLogs = ({ uri }: { readonly uri: vscode.Uri }): boolean => uri.scheme === MERGED_SCHEME;

/** What to draw. Whatever is absent stays as it is. */
interface Change {
  readonly merged?: MergedLog | ((shown: MergedLog) => MergedLog);
  readonly question?: MergedParams;
  readonly filter?: LogFilter;
  readonly hasMoved?: () => boolean;
}

type Update = Pick<Change, 'question'> & { readonly merged: MergedLog };

/** Whether the user had gone elsewhere by the time that a change was drawn. */
interface Drawn {
  readonly hasMoved: boolean;
}

const STATE_KEY = 'allLogs';
const EARLIER_KEY = 'allLogs.earlier';
/** A longer document starts afresh when it grows, because VS Code hides texts above 50 MB from extensions. */
const MAX_CHARACTERS = 12_000_000;
const EDGE_DELAY_MS = 300;

/** All logs on one clock, as one read-only document with a filter. */
export class AllLogs implements vscode.Disposable {
  /** What the document has now. While an answer is awaited, `filter` is already the new one. */
  merged = NOTHING;
  layout: Layout = layOut(NOTHING, {}, []);
  shownFilter: LogFilter = {};
  /** What `merged` answers. It is another object whenever the rows were read again. */
  question: MergedParams = { filter: {} };
  /** Whether a log has grown while the window was open. */
  isLive = false;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly lateData: LateData;
  readonly #text = new AllLogsText(MERGED_SCHEME, () =>
    this.merged === NOTHING ? (this.#restoring ??= this.#restore()) : undefined,
  );
  readonly #server: ServerProcess;
  readonly #incidents: IncidentsView;
  readonly #storage: vscode.Memento;
  readonly #listeners: vscode.Disposable;
  #history: History;
  /** The history as of the last answer, to go back to if a request fails. */
  #answered: History;
  #request: vscode.CancellationTokenSource | undefined;
  #asking: Promise<MergedLog | undefined> | undefined;
  #restoring: Promise<void> | undefined;
  #drawing: Promise<Drawn> = Promise.resolve({ hasMoved: false });
  #edgeTimer: NodeJS.Timeout | undefined;

  constructor(server: ServerProcess, incidents: IncidentsView, storage: vscode.Memento) {
    this.#server = server;
    this.#incidents = incidents;
    this.#storage = storage;
    this.#history = this.#answered = restoredHistory(
      storage.get<ViewState>(STATE_KEY),
      storage.get<ViewState[]>(EARLIER_KEY),
    );
    this.lateData = new LateData(this, server);
    this.#listeners = vscode.Disposable.from(
      this.#changed,
      this.#text,
      this.lateData,
      vscode.workspace.onDidOpenTextDocument((document) => {
        if (isAllLogs(document) && document.languageId !== LANGUAGE)
          void vscode.languages.setTextDocumentLanguage(document, LANGUAGE);
      }),
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#growAtEdge(textEditor)),
      incidents.onDidAnswer(() => this.editor && this.#draw()),
    );
  }

  get filter(): LogFilter {
    return this.#history.state.filter;
  }

  get isLoaded(): boolean {
    return this.merged !== NOTHING || this.#request !== undefined;
  }

  get isAsking(): boolean {
    return this.#request !== undefined || this.#history !== this.#answered;
  }

  get hasTab(): boolean {
    return this.#text.hasTab;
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
    const previous = isSameFilter(filter, this.filter) ? this.#history.previous : this.#atCursor();
    await this.#open({ state: { filter, anchor }, previous }, hasMoved);
  }

  /** Loads the rows around an anchor if the document lacks that time. It neither scrolls nor takes the focus. */
  async loadAround(anchor: Anchor): Promise<void> {
    const { from = -Infinity, to = Infinity } = this.merged;
    if (anchor.at === undefined || (from <= anchor.at && anchor.at < to)) return;
    await this.#load({ ...this.#history, state: { filter: this.filter, anchor } });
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
    if (at === undefined || !isIdle) return false;
    const more = await this.#ask({ filter: this.shownFilter, at, side, defersRawData: lacksRawData(merged) });
    if (!more) return false;
    const logsOf = ({ sources }: MergedLog): string => sources.map(({ uri }) => uri).join();
    const fits = this.#text.value.length < MAX_CHARACTERS && logsOf(more) === logsOf(merged);
    await this.#draw({
      merged: fits ? joined(merged, more, side) : more,
      question: { ...this.question, at },
    });
    return true;
  }

  /** Puts the cursor on the last line of the logs, where it follows new lines. */
  async showEnd(): Promise<void> {
    if (this.merged.to !== undefined) await this.show({});
    if (this.editor) followEnd(this.editor, true);
  }

  /** Waits until what the user has asked for is drawn. */
  async whenIdle(): Promise<void> {
    await this.#asking?.catch(() => undefined);
    await this.#drawing;
  }

  /** Adds the lines that were written since the last answer. Returns false if the user's own request came between. */
  append(): Promise<boolean> {
    const fits = this.#text.value.length < MAX_CHARACTERS;
    return this.#update(async (merged, filter) => ({
      merged: fits ? await this.#withNewRows(merged, filter) : merged,
    }));
  }

  /** Reads the rows in view again, without progress. Returns false like {@link append}. */
  reload(): Promise<boolean> {
    return this.#update(async (merged, filter, editor) => {
      const question = questionInView(editor, this, filter);
      const params: MergedParams = { ...question, defersRawData: lacksRawData(merged) };
      const answer = await this.#server.requestIfRunning(requests.merged, params);
      return { merged: await this.#withNewRows(answer ?? merged, filter), question };
    });
  }

  /** Draws a fuller answer to the same question. Returns false like {@link append}. */
  replaceRows(answer: MergedLog): Promise<boolean> {
    return this.#update(async (_, filter) => ({ merged: await this.#withNewRows(answer, filter) }));
  }

  /** Reads the rows again with the raw tcpmon data, and shows the progress. Rejects like {@link show}. */
  async loadRawData(): Promise<void> {
    const anchor = this.anchorAt(this.editor?.visibleRanges[0]?.start.line ?? 0) ?? this.cursor;
    const history = { ...this.#history, state: { filter: this.filter, anchor } };
    await this.#load(history, () => true, { covers: timeOfRows(this.merged), defersRawData: false });
  }

  unlink(replacedFile: string): void {
    if (this.merged === NOTHING) return;
    void this.#draw({
      merged: (shown) => withoutLinksTo(replacedFile, shown),
      question: { ...this.question },
    });
  }

  layOut(merged: MergedLog, filter = this.shownFilter): Layout {
    return layOut(merged, filter, findingsToMark(this.#incidents.answer), this.isLive);
  }

  dispose(): void {
    this.#request?.cancel();
    this.#listeners.dispose();
  }

  async #update(
    read: (merged: MergedLog, filter: LogFilter, editor: vscode.TextEditor) => Promise<Update>,
  ): Promise<boolean> {
    const { merged, editor } = this;
    if (!editor || this.isAsking) return false;
    const asking = this.#asking;
    const { merged: newer, question = this.question } = await read(
      merged,
      effectiveFilter(this.shownFilter),
      editor,
    );
    if (asking !== this.#asking) return false;
    if (newer !== merged)
      await this.#draw({ merged: (shown) => (shown === merged ? newer : shown), question });
    return this.merged === newer;
  }

  async #withNewRows(merged: MergedLog, filter: LogFilter): Promise<MergedLog> {
    if (!this.isLive || merged.to !== undefined) return merged;
    const more = await this.#server.requestIfRunning(requests.newRows, {
      filter,
      sources: merged.sources,
    });
    return more ? withNewRows(merged, more) : merged;
  }

  #atCursor(): History {
    return { ...this.#history, state: { filter: this.filter, anchor: this.cursor } };
  }

  async #open(history: History, hasMoved: () => boolean): Promise<void> {
    const { anchor } = history.state;
    // A new filter does not end following.
    const follows =
      this.isLive &&
      this.editor &&
      followsEnd(this.editor, this.merged) &&
      anchor.at === this.cursor.at &&
      !isSearch(this.filter);
    const outcome = await this.#load(history, hasMoved);
    if (!outcome || history !== this.#history) return;
    let { editor } = this;
    const line = follows ? this.layout.lines.length - 1 : lineOf(this.layout, this.merged.sources, anchor);
    const selection = new vscode.Selection(line, 0, line, 0);
    if (outcome.hasMoved) {
      const options = { ...IN_BACKGROUND, selection };
      if (!this.hasTab) await vscode.commands.executeCommand('vscode.open', this.#text.uri, options);
      return;
    }
    if (!editor || editor !== vscode.window.activeTextEditor) {
      const viewColumn = editor?.viewColumn ?? vscode.ViewColumn.Active;
      editor = await vscode.window.showTextDocument(this.#text.uri, {
        viewColumn,
        preview: false,
        selection,
      });
    } else editor.selection = selection;
    editor.revealRange(selection, vscode.TextEditorRevealType.InCenter);
  }

  /**
   * Changes the state at once, so that the next filter or Undo builds on it, and then draws its answer. Returns
   * undefined if the request was cancelled or replaced.
   */
  async #load(
    history: History,
    hasMoved = (): boolean => false,
    options: Partial<MergedParams> = {},
  ): Promise<Drawn | undefined> {
    const { filter, anchor } = history.state;
    const { at, uri, line } = anchor;
    const pinned = uri === undefined || line === undefined ? [] : [{ uri, line }];
    const question: MergedParams = { filter: effectiveFilter({ ...filter, pinned }), at };
    // A document that has the raw data keeps it, whatever the filter.
    const defersRawData = this.merged === NOTHING || !this.hasTab || lacksRawData(this.merged);
    this.#history = history;
    this.#changed.fire();
    try {
      const merged = await this.#ask({ ...question, defersRawData, ...options });
      // Once the document is open, a newer answer redraws it.
      if (merged && !this.editor) await this.#incidents.makeCurrent();
      if (!merged || history !== this.#history) return undefined;
      this.#answered = history;
      void this.#storage.update(STATE_KEY, history.state);
      void this.#storage.update(EARLIER_KEY, earlierStates(history));
      return await this.#draw({ merged, question, filter, hasMoved });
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
    if (problem !== undefined && this.merged === NOTHING) this.#text.value = problem;
  }

  /** Sends a request in place of any that is running. */
  async #ask(params: MergedParams): Promise<MergedLog | undefined> {
    this.#request?.cancel();
    const request = (this.#request = new vscode.CancellationTokenSource());
    try {
      const filter = effectiveFilter(params.filter);
      const answer = requestMerged(this.#server, { ...params, filter }, request);
      return await (this.#asking = answer.then((merged) => merged && this.#withNewRows(merged, filter)));
    } finally {
      if (this.#request === request) this.#request = undefined;
    }
  }

  #growAtEdge({ document, visibleRanges: [visible] }: vscode.TextEditor): void {
    if (!isAllLogs(document) || !visible) return;
    const isAtStart = visible.start.line === 0;
    const isAtEnd = visible.end.line >= document.lineCount - 1;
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
      const { merged: given = this.merged, filter = this.shownFilter, hasMoved = () => false } = change;
      const answer = typeof given === 'function' ? given(this.merged) : given;
      const { editor } = this;
      const row = hasMoved() && editor ? this.layout.lines[editor.selection.active.line]?.row : undefined;
      const merged = row ? withRow(answer, row, this.merged.sources[row.source]?.uri) : answer;
      const layout = this.layOut(merged, filter);
      const text = layout.lines.map((line) => line.text).join('\n');
      const lineBefore = this.editor?.selection.active.line;
      const drawn = await this.#text.replace(text, (isNew): Drawn => {
        const { editor } = this;
        const moved = row !== undefined || hasMoved() || editor?.selection.active.line !== lineBefore;
        if (isNew && editor) keepPlace(editor, this, { merged, layout }, this.isLive);
        [this.merged, this.layout, this.shownFilter] = [merged, layout, filter];
        this.question = change.question ?? this.question;
        return { hasMoved: moved };
      });
      this.#changed.fire();
      return drawn;
    };
    return (this.#drawing = this.#drawing.then(draw, draw));
  }
}
