// Arranges the editors while the quick pick of a correlation is open, and after it has closed.
import * as vscode from 'vscode';
import type { EditorLocation, Visit } from '../correlation/correlations.ts';
import { openAt } from '../navigation/openAt.ts';
import type { Services } from '../services.ts';
import {
  closeOpenedSince,
  editorIn,
  type EditorLayout,
  keepInView,
  readGrid,
  rememberLayout,
  restoreLayout,
  writeGrid,
} from './layout.ts';
import { mayBeLog } from './lineUp/editorLines.ts';
import { withTopRowClear } from './lineUp/underPick.ts';
import { groupForOtherLogs, isOwnSplit, moveActiveGroupUp } from './otherLogsGroup.ts';

/** The delay before a row is previewed, so that holding an arrow key does not open every log. */
const PREVIEW_DELAY_MS = 80;

/** Where a correlation was asked for. */
export interface PickStart {
  /** The line of the active editor that should stay in view. Absent for a correlation around a time. */
  readonly line: number | undefined;
  readonly visit: Visit;
}

/** Lines up the open logs, and shows the selected row in the editor of its log, or else in another group. */
export class PickPreviews {
  readonly #services: Services;
  readonly #originLine: number | undefined;
  readonly #layout: EditorLayout;
  readonly #visit: Visit;
  readonly #startingPlace = describeActivePlace();
  /** The editor that is not lined up. Around a time, there is one only if no other log is in view. */
  readonly #stays: vscode.TextEditor | undefined;
  /** The group for logs that are not in view, once one was needed. */
  #group: Promise<vscode.ViewColumn> | undefined;
  #scrollBack: (() => Promise<void>) | undefined;
  /** Whether the rows have other heights while the pick is open. */
  #isResized = false;
  #timer: NodeJS.Timeout | undefined;
  #latest = '';
  #opening: Promise<unknown> = Promise.resolve();

  /** Call it before the pick opens: moving a group takes the focus, which would close the pick. */
  static async start(services: Services, { line, visit }: PickStart): Promise<PickPreviews> {
    visit.wayBack.moveGroupBack = await moveActiveGroupUp();
    visit.originColumn = vscode.window.tabGroups.activeTabGroup.viewColumn;
    const layout = await rememberLayout();
    visit.wayBack.layout = layout;
    const previews = new PickPreviews(services, visit, line, layout);
    await previews.#raiseTopRow();
    await services.lineUp.begin(previews.#stays, line);
    return previews;
  }

  private constructor(
    services: Services,
    visit: Visit,
    originLine: number | undefined,
    layout: EditorLayout,
  ) {
    this.#services = services;
    this.#visit = visit;
    this.#originLine = originLine;
    this.#layout = layout;
    const isAlone = vscode.window.visibleTextEditors.filter(mayBeLog).length === 1;
    this.#stays = originLine !== undefined || isAlone ? editorIn(visit.originColumn) : undefined;
  }

  /** Previews the row that the user has selected, after those before it. Rows that are passed over are skipped. */
  show(location: EditorLocation | undefined): void {
    const key = location ? `${location.uri.toString()} ${location.byte ?? location.line}` : '';
    if (key !== '' && key === this.#latest) return;
    clearTimeout(this.#timer);
    this.#latest = key;
    this.#timer = setTimeout(() => {
      this.#opening = this.#opening
        .then(() => (key === this.#latest ? this.#preview(location) : undefined))
        .catch(() => undefined);
    }, PREVIEW_DELAY_MS);
  }

  /** Previews the row that we have selected, unless that would move the starting line, or change the user's panes. */
  suggest(location: EditorLocation | undefined): void {
    const editor = location && this.#editorOf(location);
    const keepsPanes = this.#services.lineUp.isInView && !isOwnSplit() && !this.#group;
    const isWelcome = editor ? editor.viewColumn !== this.#stays?.viewColumn : !keepsPanes;
    this.show(isWelcome ? location : undefined);
  }

  /** Stops previewing, and waits for the last preview. */
  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    this.#latest = '';
    await this.#opening;
  }

  /** Goes to the chosen row, in the editor of its log if it has one. The other logs stay lined up. */
  async jumpTo(logUri: string, location: EditorLocation): Promise<void> {
    const { lineUp } = this.#services;
    const editor = await this.#ownEditorOf(location);
    await lineUp.preview(location, editor);
    this.#services.correlations.choose(logUri, location);
    if (editor?.viewColumn !== undefined) {
      await this.#closePreviews();
      await lineUp.keep();
      await openAt(this.#services, location, { viewColumn: editor.viewColumn, preview: true });
      return;
    }
    const viewColumn = await this.#column();
    this.#visit.wayBack.landingColumn = viewColumn;
    await this.#restoreHeights();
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

  /** Closes the pane of the previews, and leaves the other logs lined up. */
  async keep(): Promise<void> {
    const { lineUp } = this.#services;
    const { originColumn, wayBack } = this.#visit;
    await this.#closePreviews();
    await lineUp.keep();
    await this.#moveGroupBack();
    lineUp.swapColumns(originColumn, wayBack.column);
  }

  /** Closes the previews, and puts the other logs back. */
  async cancel(): Promise<void> {
    this.#services.lineUp.stopWaiting();
    await this.#closePreviews();
    await this.#services.lineUp.cancel(this.#visit.wayBack.places);
    await this.#moveGroupBack();
  }

  async #raiseTopRow(): Promise<void> {
    const grid = this.#layout.grid && withTopRowClear(this.#layout.grid);
    if (!grid) return;
    this.#isResized = true;
    await writeGrid(grid);
  }

  /** Gives the rows their heights back, unless a preview has added one. The marked lines stay in view. */
  async #restoreHeights(): Promise<void> {
    const { grid, groups } = this.#layout;
    if (!this.#isResized || !grid || groups.length !== vscode.window.tabGroups.all.length) return;
    await writeGrid(grid);
    await this.#services.lineUp.keepClear();
  }

  async #moveGroupBack(): Promise<void> {
    const { wayBack } = this.#visit;
    await wayBack.moveGroupBack?.();
    wayBack.moveGroupBack = undefined;
    this.#visit.originColumn = wayBack.column;
  }

  #editorOf({ uri }: EditorLocation): vscode.TextEditor | undefined {
    return this.#services.lineUp.editorOf(uri);
  }

  /** Returns the editor in which the user has that log, as opposed to one of our previews. */
  async #ownEditorOf(location: EditorLocation): Promise<vscode.TextEditor | undefined> {
    const editor = this.#editorOf(location);
    return editor?.viewColumn === (await this.#group) ? undefined : editor;
  }

  async #preview(location: EditorLocation | undefined): Promise<void> {
    // The pane of the previews keeps its last one, with its mark.
    if (!location && this.#group && !this.#services.lineUp.isPreviewing) return;
    const editor = location && (await this.#ownEditorOf(location));
    await this.#services.lineUp.preview(location, editor);
    if (!location || editor) return;
    const viewColumn = await this.#column();
    await openAt(this.#services, location, { viewColumn, preserveFocus: true, preview: true });
  }

  #column(): Promise<vscode.ViewColumn> {
    return (this.#group ??= this.#makeRoom());
  }

  async #makeRoom(): Promise<vscode.ViewColumn> {
    const { lineUp } = this.#services;
    if (this.#stays && this.#stays.selection.active.line === this.#originLine) lineUp.remember(this.#stays);
    // Lined-up lines need an editor that extends below the pick.
    const column = await groupForOtherLogs(lineUp.isInView ? Infinity : this.#originLine);
    const editor = editorIn(this.#visit.originColumn);
    if (editor && this.#originLine !== undefined)
      this.#scrollBack = await keepInView(editor, this.#originLine);
    await lineUp.keepClear();
    return column;
  }

  async #closePreviews(): Promise<void> {
    await restoreLayout(this.#layout, await this.#group);
    await this.#restoreHeights();
    await this.#scrollBack?.();
  }
}

function describeActivePlace(): string {
  const { viewColumn, activeTab } = vscode.window.tabGroups.activeTabGroup;
  const uri = activeTab?.input instanceof vscode.TabInputText ? activeTab.input.uri.toString() : '';
  return JSON.stringify([viewColumn, uri, editorIn(viewColumn)?.selection.active]);
}
