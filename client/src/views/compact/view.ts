import { t } from '#translate';
import * as vscode from 'vscode';
import { isHandledLog, type ServerProcess } from '../../connection/languageClient.ts';
import type { Presence } from '../../detection/presence.ts';
import { mayBeSupportedLog } from '../../detection/recogniseContent.ts';
import type { IncidentsView } from '../incidents/view.ts';
import { type Blocks, CompactEditor } from './compactEditor.ts';
import { isNarrow } from './paneWidth.ts';
import { blocksInView, CompactRanges } from './ranges.ts';
import { CompactStyles } from './styles.ts';
import { WordWrap } from './wordWrap.ts';

const LANGUAGES: ReadonlySet<string> = new Set([
  'zookeeper-log',
  'gc-log',
  'tcpmon-export',
  'packet-capture',
]);
/** Decides whether the view is on, until the button is used. */
const SETTING = 'logLens.correlate.foldPrefixes';
const STATE_KEY = 'compactView';
const MESSAGE_MS = 5_000;

/** Keeps time, level and message of every visible log in view, by hiding the rest of each line. */
export class CompactView implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #incidents: IncidentsView;
  readonly #presence: Presence;
  readonly #state: vscode.Memento;
  readonly #ranges: CompactRanges;
  readonly #styles = new CompactStyles();
  /** VS Code creates a new editor object when a tab is activated again. */
  readonly #editors = new WeakMap<vscode.TextEditor, CompactEditor>();
  /** Word wrap counts hidden text, so compact lines would break after a few words. */
  readonly #wordWrap: WordWrap;
  readonly #toggled = new vscode.EventEmitter<void>();
  /** Fires when the view is turned on or off. */
  readonly onDidToggle = this.#toggled.event;
  readonly #subscriptions: vscode.Disposable;

  constructor(server: ServerProcess, incidents: IncidentsView, presence: Presence, state: vscode.Memento) {
    this.#presence = presence;
    this.#server = server;
    this.#incidents = incidents;
    this.#state = state;
    this.#ranges = new CompactRanges(server);
    const updateAll = (): void => this.#updateAll();
    this.#wordWrap = new WordWrap((document) => this.#supports(document), updateAll);
    this.#subscriptions = vscode.Disposable.from(
      this.#styles,
      this.#toggled,
      this.#wordWrap,
      vscode.window.onDidChangeVisibleTextEditors(updateAll),
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor }) => this.#update(textEditor)),
      vscode.window.onDidChangeTextEditorSelection(({ textEditor, kind }) =>
        this.#editors.get(textEditor)?.onCursorMove(kind),
      ),
      // Changing the language reopens the document.
      vscode.workspace.onDidOpenTextDocument(updateAll),
      vscode.workspace.onDidChangeTextDocument(({ document }) => this.#supports(document) && updateAll()),
      vscode.workspace.onDidChangeConfiguration((change) => {
        if (change.affectsConfiguration(SETTING)) void this.#remember(undefined);
      }),
      server.onDidSyncDocuments(updateAll),
      incidents.onDidAnswer(() => {
        this.#ranges.clear();
        updateAll();
      }),
      presence.onDidAppear(updateAll),
    );
  }

  /** Turns the view on or off for all logs, and remembers that. */
  async toggle(): Promise<void> {
    const document = vscode.window.activeTextEditor?.document;
    if (!document || !this.#supports(document) || !this.#wordWrap.isOn(document))
      return this.#remember(!this.#isOn());
    this.#wordWrap.reset(document);
    if (this.#wordWrap.isOn(document))
      vscode.window.setStatusBarMessage(t('The compact view is off while word wrap is on.'), MESSAGE_MS);
    else await this.#remember(true);
  }

  toggleWordWrap(): Promise<void> {
    return this.#wordWrap.toggle();
  }

  /** Whether the stack frames of a document are to be folded. They are with word wrap too. */
  foldsFramesIn(document: vscode.TextDocument): boolean {
    return this.#supports(document) && this.#isOn();
  }

  wraps(document: vscode.TextDocument): boolean {
    return this.#wordWrap.isOn(document);
  }

  isShownIn(document: vscode.TextDocument): boolean {
    return this.#supports(document) && this.#isOn() && !this.#wordWrap.isOn(document);
  }

  /** Makes the cursor's line compact too, so that its message can be read at either end of a jump. */
  compactCursorLine(editor: vscode.TextEditor | undefined): void {
    if (editor) this.#editors.get(editor)?.showWhole(undefined);
  }

  dispose(): void {
    this.#subscriptions.dispose();
  }

  #isOn(): boolean {
    return this.#state.get<boolean>(STATE_KEY) ?? vscode.workspace.getConfiguration().get(SETTING, true);
  }

  async #remember(isOn: boolean | undefined): Promise<void> {
    const wasOn = this.#isOn();
    await this.#state.update(STATE_KEY, isOn);
    this.#updateAll();
    if (isOn !== wasOn) this.#toggled.fire();
  }

  #supports(document: vscode.TextDocument): boolean {
    if (!this.#presence.isShown) return false;
    if (document.languageId === 'markdown') return mayBeSupportedLog(document);
    return LANGUAGES.has(document.languageId) ? isHandledLog(document) : this.#isClientLog(document);
  }

  #isClientLog(document: vscode.TextDocument): boolean {
    return document.languageId === 'log' && this.#server.isEnabledIn(document);
  }

  #updateAll(): void {
    this.#wordWrap.watchActiveEditor();
    if (!this.#server.started) return;
    const editors = vscode.window.visibleTextEditors;
    for (const editor of editors) this.#update(editor);
    const showsClientLog = editors.some(({ document }) => this.#isClientLog(document));
    void vscode.commands.executeCommand('setContext', 'logLens.showsClientLog', showsClientLog);
  }

  #update(editor: vscode.TextEditor): void {
    const { document } = editor;
    // A diff has no column. Its differences may be in the hidden parts.
    if (!this.#editors.has(editor) && editor.viewColumn !== undefined && this.#supports(document)) {
      const load = async (): Promise<Blocks> => {
        const options = {
          isNarrow:
            /^(?:tcpmon-export|packet-capture)$/.test(document.languageId) && (await isNarrow(editor)),
          offsetMinutes: this.#incidents.answer?.zoneOffsetMinutes,
        };
        const blocks = this.isShownIn(document) ? blocksInView(editor) : [];
        return Promise.all(blocks.map((block) => this.#ranges.ofBlock(document, block, options)));
      };
      this.#editors.set(editor, new CompactEditor(editor, this.#styles, load));
    }
    void this.#editors.get(editor)?.update();
  }
}
