import { t } from '#translate';
import * as vscode from 'vscode';
import { type FindAnswer, type FindParams, formatCount, requests } from '#protocol';
import type { ServerProcess } from '../connection/languageClient.ts';
import { requestWithProgress } from '../connection/serverRequests.ts';
import type { Slices } from '../documents/slices.ts';
import { activeSlice, selectInLog } from '../navigation/selectInLog.ts';
import { watchUser } from '../navigation/watchUser.ts';
import { parsePattern } from './allLogs/filters.ts';
import { escapeLabel, escapeNotification } from './labels.ts';

const MESSAGE_MS = 5_000;
const MAX_SELECTION_LENGTH = 500;

/** Find for a slice: goes from match to match through the whole log. */
export class FindInLog implements vscode.Disposable {
  readonly #server: ServerProcess;
  readonly #slices: Slices;
  #box: vscode.InputBox | undefined;
  #text = '';
  /** The steps that were asked for. Each starts where the previous one has ended. */
  #steps: Promise<void> = Promise.resolve();
  #cancel = new vscode.CancellationTokenSource();

  constructor(server: ServerProcess, slices: Slices) {
    this.#server = server;
    this.#slices = slices;
  }

  /** Opens the input box with the selected text, or else with the last one. It stays open between matches. */
  async show(): Promise<void> {
    if (this.#box) return;
    const { document, selection } = activeSlice(this.#slices).editor;
    const selected = selection.isSingleLine ? document.getText(selection).slice(0, MAX_SELECTION_LENGTH) : '';
    const box = (this.#box = vscode.window.createInputBox());
    const previous = {
      iconPath: new vscode.ThemeIcon('arrow-up'),
      tooltip: t('Previous Match (Shift+F3)'),
    };
    box.buttons = [
      previous,
      { iconPath: new vscode.ThemeIcon('arrow-down'), tooltip: t('Next Match (Enter)') },
    ];
    box.title = t('Find in the Whole Log');
    box.prompt = t('Enter goes to the next match, and Shift+F3 to the previous one.');
    box.placeholder = t('A text or a /pattern/');
    // The selection is usually the last match of a pattern.
    box.value = selected === '' || parsePattern(this.#text).isRegExp ? this.#text : selected;
    box.onDidAccept(() => void this.step(false));
    box.onDidTriggerButton((button) => void this.step(button === previous));
    box.onDidChangeValue(() => (box.validationMessage = undefined));
    box.onDidHide(() => {
      this.#box = undefined;
      box.dispose();
    });
    box.show();
    // VS Code's widget may still be open from another tab, and would count the matches of the slice alone.
    await vscode.commands.executeCommand('closeFindWidget');
  }

  /** Goes to the next or previous match. A new text ends the search for the old one. */
  step(isBackwards: boolean): Promise<void> {
    const text = this.#box?.value ?? this.#text;
    if (text === '') return this.show();
    if (text !== this.#text) this.#cancel.cancel();
    if (this.#cancel.token.isCancellationRequested) this.#cancel = new vscode.CancellationTokenSource();
    this.#text = text;
    const cancel = this.#cancel;
    return (this.#steps = this.#steps
      .then(() => this.#find(text, isBackwards, cancel))
      .catch((error: unknown) => {
        if (!(error instanceof vscode.CancellationError)) this.#report((error as Error).message, true);
      }));
  }

  dispose(): void {
    this.#box?.dispose();
    this.#cancel.dispose();
  }

  async #find(text: string, isBackwards: boolean, cancel: vscode.CancellationTokenSource): Promise<void> {
    if (cancel.token.isCancellationRequested) return;
    const active = activeSlice(this.#slices);
    const { editor, info } = active;
    const { line, character } = isBackwards ? editor.selection.start : editor.selection.end;
    const pattern = parsePattern(text);
    const params: FindParams = {
      slice: info.uri,
      // VS Code's Find ignores case too.
      pattern: pattern.isRegExp ? pattern : { text, ignoresCase: true },
      from: { line: info.slice.fromLine + line, character },
      isBackwards,
    };
    const hasMoved = watchUser();
    const title = t('Searching the log');
    const answer = await requestWithProgress(this.#server, requests.find, params, cancel, title);
    const hasBox = (): boolean => this.#box !== undefined;
    if (
      answer &&
      !hasMoved() &&
      (!answer.match || (await selectInLog(this.#slices, active, answer.match, hasBox)))
    )
      this.#report(resultText(answer, info.lineCount, isBackwards), !answer.match);
    // The steps that wait must not follow the user elsewhere.
    else cancel.cancel();
  }

  #report(message: string, isFailure: boolean): void {
    const { Info, Warning } = vscode.InputBoxValidationSeverity;
    if (this.#box)
      this.#box.validationMessage = {
        message: escapeNotification(message),
        severity: isFailure ? Warning : Info,
      };
    else if (isFailure) void vscode.window.showWarningMessage(escapeNotification(message));
    else vscode.window.setStatusBarMessage(escapeLabel(message), MESSAGE_MS);
  }
}

function resultText(
  { match, hasWrapped, hasLongLines }: FindAnswer,
  lineCount: number,
  isBackwards: boolean,
): string {
  const sentences = [
    match
      ? t('Line {0} of {1}.', formatCount(match.line + 1), formatCount(Math.max(lineCount, match.line + 1)))
      : t('No results in the whole log.'),
    match && hasWrapped && (isBackwards ? t('Continued from the end.') : t('Continued from the start.')),
    hasLongLines && t('Of lines above 2 MB, only the beginning was searched.'),
  ];
  return sentences.filter(Boolean).join(' ');
}
