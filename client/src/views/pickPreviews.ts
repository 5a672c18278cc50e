// Arranges the editors while the quick pick of a correlation is open, and after it has closed.
import * as vscode from 'vscode';
import type { EditorLocation } from '../correlation/correlations.ts';
import { openAt } from '../navigation/openAt.ts';
import type { Places } from '../navigation/places.ts';
import type { Services } from '../services.ts';
import {
  closeOpenedSince,
  editorIn,
  type EditorLayout,
  keepInView,
  readGrid,
  rememberLayout,
  restoreLayout,
} from './layout.ts';
import { mayBeLog } from './lineUp/editorLines.ts';
import { groupForOtherLogs, isOwnSplit, moveActiveGroupUp } from './otherLogsGroup.ts';

/** The delay before a row is previewed, so that holding an arrow key does not open every log. */
const PREVIEW_DELAY_MS = 80;

/** Where a correlation was asked for. */
export interface PickStart {
  /** The line of the active editor that should stay in view. Absent for a correlation around a time. */
  readonly line: number | undefined;
  /** Gets where the other logs were. */
  readonly places: Places;
}

/** Lines up the open logs, and shows the selected row in the editor of its log, or else in another group. */
export class PickPreviews {
  /** The column of the editor that the user asked from. */
  readonly originColumn = vscode.window.tabGroups.activeTabGroup.viewColumn;
  readonly #services: Services;
  readonly #originLine: number | undefined;
  readonly #layout: EditorLayout;
  readonly #moveGroupBack: () => Promise<void>;
  readonly #startingPlace = describeActivePlace();
  /** The editor that never scrolls. Around a time, there is one only if no other log is in view. */
  readonly #stays: vscode.TextEditor | undefined;
  /** The group for logs that are not in view, once one was needed. */
  #group: Promise<vscode.ViewColumn> | undefined;
  #scrollBack: (() => Promise<void>) | undefined;
  #timer: NodeJS.Timeout | undefined;
  #latest = '';
  #opening: Promise<unknown> = Promise.resolve();

  /** Call it before the pick opens: moving a group takes the focus, which would close the pick. */
  static async start(services: Services, { line, places }: PickStart): Promise<PickPreviews> {
    const moveGroupBack = await moveActiveGroupUp();
    const previews = new PickPreviews(services, line, await rememberLayout(), moveGroupBack);
    await services.lineUp.begin(previews.#stays, places);
    return previews;
  }

  private constructor(
    services: Services,
    originLine: number | undefined,
    layout: EditorLayout,
    moveGroupBack: () => Promise<void>,
  ) {
    this.#services = services;
    this.#originLine = originLine;
    this.#layout = layout;
    this.#moveGroupBack = moveGroupBack;
    const isAlone = vscode.window.visibleTextEditors.filter(mayBeLog).length === 1;
    this.#stays = originLine !== undefined || isAlone ? editorIn(this.originColumn) : undefined;
  }

  /** Previews the row that the user has selected, after those before it. Rows that are passed over are skipped. */
  show(location: EditorLocation | undefined): void {
    const key = location ? `${location.uri.toString()} ${location.byte ?? location.line}` : '';
    if (key !== '' && key === this.#latest) return;
    clearTimeout(this.#timer);
    this.#latest = key;
    if (!location) return;
    this.#timer = setTimeout(() => {
      this.#opening = this.#opening
        .then(() => (key === this.#latest ? this.#preview(location) : undefined))
        .catch(() => undefined);
    }, PREVIEW_DELAY_MS);
  }

  /** Previews the row that we have selected, unless that would cover or shorten logs that the user has arranged. */
  suggest(location: EditorLocation | undefined): void {
    const keepsEditors = this.#services.lineUp.isInView && !isOwnSplit() && !this.#group;
    this.show(location && keepsEditors && !this.#editorOf(location) ? undefined : location);
  }

  /** Stops previewing, and waits for the last preview. */
  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    this.#latest = '';
    await this.#opening;
  }

  /** Opens the chosen row. The other logs stay lined up. */
  async jumpTo(location: EditorLocation): Promise<void> {
    const { lineUp } = this.#services;
    const editor = this.#editorOf(location);
    if (editor && editor.viewColumn !== (await this.#group)) {
      lineUp.remember(editor);
      await this.#closePreviews();
      await lineUp.keep();
      await openAt(this.#services, location, {
        viewColumn: editor.viewColumn ?? this.originColumn,
        preview: true,
      });
      return;
    }
    const viewColumn = await this.#column();
    await lineUp.keep();
    const shown = await openAt(this.#services, location, { viewColumn, preview: true });
    await closeOpenedSince(this.#layout, viewColumn, shown);
  }

  /**
   * Whether the user has just closed the pick by clicking into an editor or on a tab. VS Code does not say what closed
   * it, but such a click changes the active group, its tab or its cursor.
   */
  async isClosedByClick(): Promise<boolean> {
    // VS Code reports those changes before it answers a later request.
    await readGrid();
    const { viewColumn } = vscode.window.tabGroups.activeTabGroup;
    const hasMoved = describeActivePlace() !== this.#startingPlace;
    return hasMoved && viewColumn !== (await this.#group);
  }

  /** Closes the previews. The other logs go back to where they were, unless they `stayLinedUp`. */
  async cancel(stayLinedUp: boolean): Promise<void> {
    const { lineUp } = this.#services;
    await this.#closePreviews();
    if (stayLinedUp) await lineUp.keep();
    else await lineUp.putBack();
    await this.#moveGroupBack();
  }

  #editorOf({ uri }: EditorLocation): vscode.TextEditor | undefined {
    return this.#services.lineUp.editorOf(uri, this.#stays?.viewColumn);
  }

  async #preview(location: EditorLocation): Promise<void> {
    const editor = this.#editorOf(location);
    if (editor && editor.viewColumn !== (await this.#group)) {
      await this.#services.lineUp.preview(editor, location);
      return;
    }
    const viewColumn = await this.#column();
    await openAt(this.#services, location, { viewColumn, preserveFocus: true, preview: true });
  }

  #column(): Promise<vscode.ViewColumn> {
    return (this.#group ??= this.#makeRoom());
  }

  async #makeRoom(): Promise<vscode.ViewColumn> {
    const { lineUp } = this.#services;
    // Lined-up lines need an editor that extends below the pick.
    const column = await groupForOtherLogs(lineUp.isInView ? Infinity : this.#originLine);
    const editor = editorIn(this.originColumn);
    if (editor && this.#originLine !== undefined)
      this.#scrollBack = await keepInView(editor, this.#originLine);
    await lineUp.keepClear();
    return column;
  }

  async #closePreviews(): Promise<void> {
    await restoreLayout(this.#layout, await this.#group);
    await this.#scrollBack?.();
  }
}

function describeActivePlace(): string {
  const { viewColumn, activeTab } = vscode.window.tabGroups.activeTabGroup;
  const uri = activeTab?.input instanceof vscode.TabInputText ? activeTab.input.uri.toString() : '';
  return JSON.stringify([viewColumn, uri, editorIn(viewColumn)?.selection.active]);
}
