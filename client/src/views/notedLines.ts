import { t } from '#translate';
import * as vscode from 'vscode';
import { type NotedLine, type NotesAnswer, type NotesParams, requests, visibleText } from '#protocol';
import { fileOf } from '../correlation/correlations.ts';
import type { ServerProcess } from '../connection/languageClient.ts';
import { editorLineOf } from '../navigation/openAt.ts';
import { showsRecord } from './allLogs/layout.ts';
import { type AllLogs, isAllLogs } from './allLogs/view.ts';
import type { IncidentsView } from './incidents/view.ts';
import { noteLinks } from './noteLinks.ts';

const FILE_KEY = 'notesFile';
/** Notes are read again after typing has paused for this long. */
const TYPING_DELAY_MS = 1_000;
const MAX_COMMENT_LENGTH = 80;
const LINK_TO_LINE = /#L\d+\)/;
const REMARK_STYLE = {
  color: new vscode.ThemeColor('editorWarning.foreground'),
  margin: '0 0 0 2em',
  fontStyle: 'italic',
};

/** Marks the log lines that the user's notes quote. The notes are the only store of these marks. */
export class NotedLines implements vscode.Disposable {
  all: readonly NotedLine[] = [];
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;
  readonly #server: ServerProcess;
  readonly #allLogs: AllLogs;
  readonly #storage: vscode.Memento;
  readonly #style: vscode.TextEditorDecorationType;
  readonly #goneStyle = vscode.window.createTextEditorDecorationType({
    after: { ...REMARK_STYLE, contentText: t('This line is not in the logs.') },
  });
  readonly #listeners: vscode.Disposable;
  #timer: NodeJS.Timeout | undefined;
  #latestRequest = 0;

  constructor(
    server: ServerProcess,
    incidents: IncidentsView,
    allLogs: AllLogs,
    context: vscode.ExtensionContext,
  ) {
    this.#server = server;
    this.#allLogs = allLogs;
    this.#storage = context.workspaceState;
    this.#style = vscode.window.createTextEditorDecorationType({
      gutterIconPath: vscode.Uri.joinPath(context.extensionUri, 'media', 'note.svg'),
      gutterIconSize: 'contain',
      overviewRulerColor: new vscode.ThemeColor('charts.yellow'),
      after: REMARK_STYLE,
    });
    const refreshSoon = (): void => {
      clearTimeout(this.#timer);
      this.#timer = setTimeout(() => void this.refresh(), TYPING_DELAY_MS);
    };
    const hasMarks = (file: vscode.Uri): boolean => this.all.some(({ uri }) => uri === file.toString());
    this.#listeners = vscode.Disposable.from(
      this.#changed,
      this.#style,
      this.#goneStyle,
      vscode.languages.registerDocumentLinkProvider('markdown', noteLinks),
      server.onDidChangeLogs(({ replaced }) => {
        if (replaced === undefined) return;
        // The next renewal finds the lines in the rotated file.
        this.all = this.all.filter(
          ({ original }) => !original || fileOf(original.uri).toString() !== replaced,
        );
        this.#mark();
      }),
      vscode.workspace.onDidRenameFiles(({ files }) => {
        const renamed = files.find(({ oldUri }) => oldUri.toString() === this.file?.toString());
        if (renamed) void this.useFile(renamed.newUri);
      }),
      incidents.onDidAnswer(() => void this.refresh()),
      allLogs.onDidChange(() => this.#mark()),
      vscode.window.onDidChangeVisibleTextEditors(() => this.#mark()),
      vscode.workspace.onDidChangeTextDocument(({ document }) => {
        if (
          hasMarks(document.uri) ||
          (document.languageId === 'markdown' && LINK_TO_LINE.test(document.getText()))
        )
          refreshSoon();
      }),
    );
  }

  /** The file that "Add to Notes" appends to, once the user has chosen it. */
  get file(): vscode.Uri | undefined {
    const uri = this.#storage.get<string>(FILE_KEY);
    return uri === undefined ? undefined : vscode.Uri.parse(uri);
  }

  async useFile(file: vscode.Uri): Promise<void> {
    await this.#storage.update(FILE_KEY, file.toString());
    await this.refresh();
  }

  async refresh(): Promise<NotesAnswer> {
    const request = ++this.#latestRequest;
    const params: NotesParams = { notesUri: this.file?.toString() };
    const answer = await this.#server.requestIfRunning(requests.notes, params);
    if (answer && request === this.#latestRequest && answer.noted.length + this.all.length > 0) {
      this.all = answer.noted;
      this.#mark();
      this.#changed.fire();
    }
    return answer ?? { files: [], noted: [] };
  }

  dispose(): void {
    clearTimeout(this.#timer);
    this.#listeners.dispose();
  }

  #mark(): void {
    const { layout, merged } = this.#allLogs;
    for (const editor of vscode.window.visibleTextEditors) {
      const marks = this.all.flatMap(({ original, comment }) => {
        if (!original) return [];
        const line = isAllLogs(editor.document)
          ? layout.lines.findIndex(({ row }) => row && showsRecord(row, merged.sources, original))
          : editorLineOf(editor, { uri: fileOf(original.uri), line: original.line });
        if (line === undefined || line < 0 || line >= editor.document.lineCount) return [];
        const { end } = editor.document.lineAt(line).range;
        const contentText = visibleText(comment).slice(0, MAX_COMMENT_LENGTH);
        return { range: new vscode.Range(end, end), renderOptions: { after: { contentText } } };
      });
      editor.setDecorations(this.#style, marks);
      editor.setDecorations(this.#goneStyle, this.#goneEntriesIn(editor.document));
    }
  }

  /** Locates the entries whose lines no log has. Other Markdown may link to source code in the same way. */
  #goneEntriesIn(document: vscode.TextDocument): vscode.Range[] {
    const entries = this.all.filter(({ uri }) => uri === document.uri.toString());
    const isNotes =
      document.uri.toString() === this.file?.toString() || entries.some(({ original }) => original);
    return entries
      .filter(({ original, line }) => isNotes && !original && line < document.lineCount)
      .map(({ line }) => document.lineAt(line).range);
  }
}
