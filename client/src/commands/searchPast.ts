import { t } from '@vscode/l10n';
import * as vscode from 'vscode';
import {
  type PastMatch,
  requests,
  type SearchPastAnswer,
  type SearchPastParams,
  parseSliceUri,
} from '#protocol';
import { escapeLabel, timeWithOffsetText } from '../labels.ts';
import { isHandledLog } from '../languageClient.ts';
import { openLine } from '../openAt.ts';
import type { OpenOptions } from '../openDocument.ts';
import type { Services } from '../services.ts';
import { locationInLog } from '../slices.ts';
import { keepOrder } from '../views/keepOrder.ts';
import { rememberLayout, restoreLayout } from '../views/layout.ts';
import { askForLogAndTime } from './openAroundThisTime.ts';

const MAX_ROWS = 2_000;
/** The delay before a row is previewed, so that holding an arrow key does not open every match. */
const PREVIEW_DELAY_MS = 120;

/** The date and time that a line begins with. */
const TIMESTAMP = /^\[?\d{4}-\d\d-\d\d[T ][\d:.,]{8,20}(?:[+-]\d{4})?[\]:]?\s*/;

/** A row of the list: a match, or the last row, which extends the search by an hour. */
type MatchItem = vscode.QuickPickItem & { readonly match?: PastMatch; readonly searchesEarlier?: true };

/** The command's argument: from a code lens, the line-number menu (1-based), or an editor menu. */
export type SearchArgument =
  | { readonly uri: string; readonly line: number }
  | { readonly uri: vscode.Uri; readonly lineNumber: number }
  | vscode.Uri
  | undefined;

interface SearchStart {
  readonly uri: string;
  readonly line: number;
  /** Set if the user entered a time, and so has not seen the line yet. The line then counts as a match. */
  readonly isChosenByTime?: true;
}

/** Runs "Search in the Past Hour…": lists the lines that contain a text in the hour before the cursor. */
export async function searchPastHour(services: Services, argument: SearchArgument): Promise<void> {
  const start = await startOf(services, argument);
  if (!start) return;
  const text = await vscode.window.showInputBox({
    title: t('Search in the Past Hour'),
    prompt: t('Text to find in the hour before this line. Uppercase letters make the search case-sensitive.'),
    value: selectedText(),
    validateInput: (value) => (value.trim() === '' ? t('Enter the text to search for.') : undefined),
  });
  if (text === undefined) return;
  await listMatches(services, start, text, 1);
}

/**
 * Returns the line to search back from: that of the argument or the cursor, or else one at an entered time.
 */
async function startOf(services: Services, argument: SearchArgument): Promise<SearchStart | undefined> {
  if (argument && 'lineNumber' in argument) {
    return { uri: argument.uri.toString(), line: argument.lineNumber - 1 };
  }
  const editor = vscode.window.activeTextEditor;
  const uri = argument instanceof vscode.Uri ? argument : argument && vscode.Uri.parse(argument.uri);
  if (
    editor &&
    isHandledLog(editor.document) &&
    (!uri || uri.toString() === editor.document.uri.toString())
  ) {
    return { uri: editor.document.uri.toString(), line: editor.selection.active.line };
  }
  if (argument && 'line' in argument) return argument;
  // VS Code does not expose the cursor in a large file, so the user enters a time to search back from.
  const params = await askForLogAndTime(services, uri, t('Search in the Past Hour'));
  const answer = params && (await services.slices.request(params));
  return answer && { uri: answer.slice.source, line: answer.line, isChosenByTime: true };
}

function selectedText(): string {
  const editor = vscode.window.activeTextEditor;
  const selected = editor?.document.getText(editor.selection) ?? '';
  return selected.includes('\n') || selected.length > 200 ? '' : selected;
}

/** Lists matches as they arrive. The search stops when the list closes. */
async function listMatches(
  services: Services,
  start: SearchStart,
  text: string,
  hours: number,
): Promise<void> {
  const pick = vscode.window.createQuickPick<MatchItem>();
  const stop = new vscode.CancellationTokenSource();
  const layout = await rememberLayout();
  pick.title = titleText(text, hours);
  pick.placeholder = t('Searching…');
  pick.matchOnDescription = true;
  pick.keepScrollPosition = true;
  pick.busy = true;
  keepOrder(pick);
  let source: vscode.Uri | undefined;
  // Matches open in a slice if the search started in one, and otherwise in the log itself.
  const open = (line: number, options: OpenOptions): Promise<unknown> => {
    if (!source) return Promise.resolve();
    return parseSliceUri(start.uri)
      ? services.slices.showLine(source, line, options)
      : openLine(services.slices, { uri: source, line }, options);
  };
  const preview = createPreviewer(open);
  let current: MatchItem | undefined;
  const add = (rows: readonly MatchItem[]): void => {
    const activeItem = current;
    pick.items = [...pick.items, ...rows];
    // VS Code activates the first row whenever the rows change.
    if (activeItem) pick.activeItems = [activeItem];
  };
  const chosen = new Promise<MatchItem | undefined>((resolve) => {
    let accepted: MatchItem | undefined;
    pick.onDidChangeActive(([active]) => {
      if (!active) return;
      current = active;
      preview.show(active);
    });
    pick.onDidAccept(() => {
      accepted = pick.activeItems[0] ?? current;
      if (accepted) pick.hide();
    });
    pick.onDidHide(() => resolve(accepted));
  });
  pick.show();
  const { uri, line } = start;
  const origin = locationInLog(vscode.Uri.parse(uri), line);
  const searching = search(services, { uri, line, text, hours }, stop.token, (page, done) => {
    source = vscode.Uri.parse(page.source);
    pick.title = titleText(text, hours, timeWithOffsetText(page.to, page.zoneOffsetMinutes));
    const freeRows = MAX_ROWS - pick.items.length;
    // The starting line does not count as a match.
    const matches = page.matches.filter((match) => start.isChosenByTime || match.line !== origin.line);
    add(matches.slice(0, freeRows).map((match) => matchItem(match, page.zoneOffsetMinutes)));
    pick.placeholder = progressText(pick.items.length, page, done);
  })
    .then(() =>
      add([
        { label: `$(history) ${t('Search one more hour back')}`, searchesEarlier: true, alwaysShow: true },
      ]),
    )
    .catch((error: unknown) => {
      if (stop.token.isCancellationRequested) return;
      pick.placeholder = error instanceof Error ? error.message : String(error);
    })
    .finally(() => (pick.busy = false));
  const picked = await chosen;
  stop.cancel();
  await searching;
  pick.dispose();
  await preview.whenIdle();
  if (picked?.match && source) {
    await open(picked.match.line, { preview: true });
    return;
  }
  await restoreLayout(layout);
  if (picked?.searchesEarlier) await listMatches(services, start, text, hours + 1);
}

/** Returns the title: the text and the searched period. `end` is the end of that period, once it is known. */
function titleText(text: string, hours: number, end?: string): string {
  const name = escapeLabel(text);
  if (end === undefined)
    return t(hours === 1 ? '"{0}" in the past hour' : '"{0}" in the past {1} hours', name, hours);
  return t(
    hours === 1 ? '"{0}" in the hour before {2}' : '"{0}" in the {1} hours before {2}',
    name,
    hours,
    end,
  );
}

/** Requests one page of matches after another, until the search is complete or the list is full. */
async function search(
  { server }: Services,
  params: SearchPastParams,
  token: vscode.CancellationToken,
  show: (page: SearchPastAnswer, done: boolean) => void,
): Promise<void> {
  const client = await server.client();
  let next = params.next;
  let rows = 0;
  do {
    const request: SearchPastParams = next ? { ...params, next } : params;
    const page = await client.sendRequest<SearchPastAnswer>(requests.searchPast, request, token);
    if (token.isCancellationRequested) return;
    rows += page.matches.length;
    next = rows < MAX_ROWS ? page.next : undefined;
    show(page, next === undefined);
  } while (next);
}

function progressText(rows: number, page: SearchPastAnswer, done: boolean): string {
  const count = t(rows === 1 ? '{0} line' : '{0} lines', rows);
  if (!done) {
    const percent = page.next ? Math.floor((100 * page.next.bytesDone) / Math.max(1, page.bytes)) : 100;
    return t('{0} found, {1}% searched. Arrow keys preview, Escape stops.', count, percent);
  }
  if (rows >= MAX_ROWS) return t('Only the latest {0} are shown. Search for a more specific text.', count);
  return rows === 0
    ? t('No matching lines')
    : t('{0}. Arrow keys preview, Enter opens, Escape cancels.', count);
}

function matchItem(match: PastMatch, zoneOffsetMinutes: number): MatchItem {
  return {
    label: timeWithOffsetText(match.instant, zoneOffsetMinutes).split(' ')[0] ?? '',
    // The label already shows the time.
    description: escapeLabel(match.text.replace(TIMESTAMP, '')),
    match,
  };
}

/** Opens previews one after another, skipping all but the last selected row. */
function createPreviewer(open: (line: number, options: OpenOptions) => Promise<unknown>): {
  show(item: MatchItem | undefined): void;
  whenIdle(): Promise<void>;
} {
  let timer: NodeJS.Timeout | undefined;
  let opening = Promise.resolve();
  let last: PastMatch | undefined;
  return {
    show(active) {
      if (!active?.match || active.match.line === last?.line) return;
      last = active.match;
      const { line } = active.match;
      clearTimeout(timer);
      timer = setTimeout(() => {
        opening = opening
          .then(() => open(line, { preview: true, preserveFocus: true }))
          .then(
            () => undefined,
            () => undefined,
          );
      }, PREVIEW_DELAY_MS);
    },
    async whenIdle() {
      clearTimeout(timer);
      await opening;
    },
  };
}
