import * as vscode from 'vscode';

const SETTING = 'editor.wordWrap';
/** The command behind Alt+Z, the View menu and the command palette. */
const TOGGLE = 'editor.action.toggleWordWrap';

/**
 * Tracks word wrap in logs. VS Code does not report it to extensions, so while a log is the active editor, this
 * class receives VS Code's own command and passes it on.
 */
export class WordWrap implements vscode.Disposable {
  readonly #isLog: (document: vscode.TextDocument) => boolean;
  readonly #onChange: () => void;
  /** The state in the documents where it may differ from the setting. */
  readonly #overrides = new WeakMap<vscode.TextDocument, boolean>();
  readonly #subscriptions: vscode.Disposable;
  #command: vscode.Disposable | undefined;
  /** While VS Code's command runs, registering ours again would make it call itself. */
  #isPassingOn = false;
  #lastToggle: Promise<unknown> = Promise.resolve();

  constructor(isLog: (document: vscode.TextDocument) => boolean, onChange: () => void) {
    this.#isLog = isLog;
    this.#onChange = onChange;
    this.#subscriptions = vscode.Disposable.from(
      vscode.window.onDidChangeActiveTextEditor(() => this.watchActiveEditor()),
      vscode.workspace.onDidChangeConfiguration(
        (change) => change.affectsConfiguration(SETTING) && onChange(),
      ),
      // Word wrap may be older than the extension's start. Only a wrapped view can begin inside a line.
      vscode.window.onDidChangeTextEditorVisibleRanges(({ textEditor: { document }, visibleRanges }) => {
        if (visibleRanges[0]?.start.character && isLog(document) && !this.isOn(document))
          this.#set(document, true);
      }),
    );
  }

  isOn(document: vscode.TextDocument): boolean {
    return this.#overrides.get(document) ?? isOnBySetting(document);
  }

  /** Assumes that the setting applies to a document again, in case a toggle was missed. */
  reset(document: vscode.TextDocument): void {
    this.#overrides.delete(document);
  }

  /** Receives the command if the active editor shows a log, and otherwise leaves it to VS Code. */
  watchActiveEditor(): void {
    const document = vscode.window.activeTextEditor?.document;
    if (this.#isPassingOn || !document || !this.#isLog(document)) {
      this.#release();
      return;
    }
    try {
      this.#command ??= vscode.commands.registerCommand(TOGGLE, () => this.toggle());
    } catch {
      // Another extension has registered the command.
    }
  }

  /** Toggles word wrap. Alt+Z calls this directly, because a quick second press would find the command released. */
  toggle(): Promise<void> {
    const toggled = this.#lastToggle.then(() => this.#passOn());
    this.#lastToggle = toggled.catch(() => undefined);
    return toggled;
  }

  dispose(): void {
    this.#subscriptions.dispose();
    this.#release();
  }

  async #passOn(): Promise<void> {
    const editor = vscode.window.activeTextEditor;
    const wraps = editor !== undefined && !this.isOn(editor.document);
    const showsCursor = editor?.visibleRanges.some((range) => range.contains(editor.selection.active));
    this.#isPassingOn = true;
    this.#release();
    try {
      await vscode.commands.executeCommand(TOGGLE);
    } finally {
      this.#isPassingOn = false;
      this.watchActiveEditor();
    }
    if (!editor) return;
    this.#set(editor.document, wraps);
    // Wrapped lines above may have pushed the cursor out of view.
    if (showsCursor)
      editor.revealRange(editor.selection, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  }

  #set(document: vscode.TextDocument, wraps: boolean): void {
    if (wraps === isOnBySetting(document)) this.#overrides.delete(document);
    else this.#overrides.set(document, wraps);
    this.#onChange();
  }

  #release(): void {
    this.#command?.dispose();
    this.#command = undefined;
  }
}

const isOnBySetting = (document: vscode.TextDocument): boolean =>
  vscode.workspace.getConfiguration(undefined, document).get<string>(SETTING, 'off') !== 'off';
