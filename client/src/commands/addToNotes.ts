import { t } from '#translate';
import * as vscode from 'vscode';
import { type NoteEntryParams, requests } from '#protocol';
import { escapeLabel } from '../views/labels.ts';
import type { Services } from '../services.ts';
import { isAllLogs } from '../views/allLogs/view.ts';
import { appendToNotes, nameOf, requestFormat } from './appendToNotes.ts';
import { type LineArgument, lineOfArgument, requestLogLine } from './logLine.ts';

const STATUS_MESSAGE_MS = 5_000;

/** What the user has typed about some lines. */
interface Draft {
  readonly place: string;
  comment: string;
}

/** The last note that could not be written. The next attempt on the same lines begins with its comment. */
let unsaved: Draft | undefined;

/** Runs "Add to Notes": appends the selected lines and a comment to the user's Markdown notes. */
export async function addToNotes(services: Services, argument: LineArgument): Promise<void> {
  const { server, notes } = services;
  const ranges = rangesOf(services, argument);
  const log = vscode.Uri.parse((await requestLogLine(services, argument)).uri);
  const place = JSON.stringify(ranges);
  const draft = unsaved?.place === place ? unsaved : { place, comment: '' };
  let file = (await chosenNotes(services)) ?? (await chooseNotes(services, log));
  let action = file && (await askForComment(file, draft));
  while (action === 'other-file') {
    file = await chooseNotes(services, log);
    action = file && (await askForComment(file, draft));
  }
  if (!file || !action) return;
  unsaved = draft;
  const params: NoteEntryParams = { notesUri: file.toString(), ranges, comment: draft.comment };
  const entries = await (await server.client()).request(requests.noteEntry, params);
  await appendToNotes(services, file, entries);
  unsaved = undefined;
  await notes.useFile(file);
  vscode.window.setStatusBarMessage(
    `$(check) ${escapeLabel(t('Added to {0}', nameOf(file)))}`,
    STATUS_MESSAGE_MS,
  );
}

/** Returns the notes that the user chose, unless they have been renamed or deleted since. */
async function chosenNotes({ server, notes: { file } }: Services): Promise<vscode.Uri | undefined> {
  return file && (await requestFormat(server, file)).base64 !== undefined ? file : undefined;
}

/** Returns the selected lines of a log, or one line for each selected row of All Logs. */
function rangesOf(services: Services, argument: LineArgument): NoteEntryParams['ranges'] {
  const editor = vscode.window.activeTextEditor;
  if (editor && !editor.selection.isSingleLine && !(argument && 'lineNumber' in argument)) {
    const { start, end } = editor.selection;
    const endLine = end.character === 0 ? end.line - 1 : end.line;
    if (!isAllLogs(editor.document))
      return [{ uri: editor.document.uri.toString(), line: start.line, endLine }];
    const { layout, merged } = services.allLogs;
    const rows = layout.lines.slice(start.line, endLine + 1).flatMap(({ row }) => row ?? []);
    if (rows.length > 0)
      return rows.map(({ source, line }) => ({
        uri: merged.sources[source]?.uri ?? '',
        line,
        endLine: line,
      }));
  }
  const location = lineOfArgument(services, argument);
  return location ? [{ ...location, endLine: location.line }] : [];
}

type Action = 'add' | 'other-file';

/** Lets the user edit the comment of a draft. Undefined if they cancel. */
function askForComment(file: vscode.Uri, draft: Draft): Promise<Action | undefined> {
  const input = vscode.window.createInputBox();
  input.title = t('Add to {0}', nameOf(file));
  input.placeholder = t('Comment (optional)');
  input.value = draft.comment;
  input.ignoreFocusOut = true;
  input.buttons = [{ iconPath: new vscode.ThemeIcon('go-to-file'), tooltip: t('Another File…') }];
  return new Promise<Action | undefined>((resolve) => {
    const end = (action: Action): void => {
      draft.comment = input.value;
      resolve(action);
    };
    input.onDidAccept(() => end('add'));
    input.onDidTriggerButton(() => end('other-file'));
    input.onDidHide(() => resolve(undefined));
    input.show();
  }).finally(() => input.dispose());
}

/** Asks where the notes are: in a Markdown file next to the logs, a new one, or any other. */
async function chooseNotes({ notes }: Services, log: vscode.Uri): Promise<vscode.Uri | undefined> {
  const folder =
    (vscode.workspace.getWorkspaceFolder(log) ?? vscode.workspace.workspaceFolders?.[0])?.uri ??
    (log.scheme === 'file' ? vscode.Uri.joinPath(log.with({ fragment: '' }), '..') : undefined);
  const usual = folder && vscode.Uri.joinPath(folder, 'notes.md');
  const existing = (await notes.refresh()).files;
  // Notes that were renamed come before a new file.
  const offered = notes.file ? [existing, usual?.toString() ?? []] : [usual?.toString() ?? [], existing];
  const rows = [...new Set(offered.flat())].map((uri) => {
    const file = vscode.Uri.parse(uri);
    return {
      label: escapeLabel(nameOf(file)),
      description: existing.includes(uri) ? '' : t('new file'),
      file,
    };
  });
  const title = t('Where are your notes?');
  const row = await vscode.window.showQuickPick([...rows, { label: t('Another File…'), file: undefined }], {
    title,
  });
  if (!row || row.file) return row?.file;
  const [file] =
    (await vscode.window.showOpenDialog({ title, filters: { Markdown: ['md', 'markdown'] } })) ?? [];
  // The dialog accepts any typed name, and a log must never be written.
  if (file && !/\.(?:md|markdown)$/i.test(file.path)) throw new Error(t('Notes must be a Markdown file.'));
  return file;
}
