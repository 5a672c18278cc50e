// Converts between the lines of a file and those of an editor. Unsaved edits move them. So does a lone carriage
// return, as from a progress bar, which ends a line in an editor, but not for the engine or for grep.
import type { Location } from 'vscode-languageserver/node';
import type { TextDocument } from 'vscode-languageserver-textdocument';
import { mapLines } from '../files/excerpts/documentLines.ts';
import type { LogFile } from '../files/logFile.ts';
import { findLoneCrs, hasLoneCr } from '../files/loneCrs.ts';
import { fileOf } from '../files/partAt.ts';
import { findMovedLines } from '../files/unsavedEdits.ts';
import { bisect, countBelow } from '../log/bisect.ts';
import { MAX_DOCUMENT_BYTES } from '../protocol/units.ts';
import type { Editor } from './editor.ts';

/** How many bytes one answer searches in logs that are not open. */
const MAX_CLOSED_BYTES = 64 << 20;

/** For each lone carriage return in a file, the 0-based line that has it. */
const breaksByFile = new WeakMap<LogFile, readonly number[]>();

/** For each line of a file, its line in one version of an edited document. */
interface MovedLines {
  readonly file: LogFile;
  readonly version: number;
  readonly lines: readonly number[] | undefined;
}

const movedByDocument = new WeakMap<TextDocument, MovedLines>();

/** Converts the lines in an answer to those that the editor shows. `uris` are its logs, the most relevant first. */
export async function toEditorLines<Answer>(
  answer: Answer,
  uris: readonly string[],
  editor: Editor,
): Promise<Answer> {
  const files = new Map(editor.workspace.catalogue.known().map((file) => [file.uri, file]));
  let remainingBytes = MAX_CLOSED_BYTES;
  for (const uri of new Set(uris.map(fileOf))) {
    const file = files.get(uri);
    if (!file || breaksByFile.has(file) || !isShownAsRead(file)) continue;
    const isOpen = editor.documents.all.get(uri) !== undefined;
    const isCheap = uri.startsWith('file:') && !file.compressed && file.size <= remainingBytes;
    if (!isOpen && !(isCheap && editor.hasOurCommands)) continue;
    if (!isOpen) remainingBytes -= file.size;
    // An unreadable log is reported in the answer.
    breaksByFile.set(file, await findLoneCrs(file).catch(() => []));
  }
  for (const document of editor.documents.all.all()) await findEdits(document, files.get(document.uri));
  return convert(
    answer,
    editor,
    (line, breaks) => line + countBelow(breaks, line),
    (line, moved) => moved[line] ?? line,
  );
}

async function findEdits(document: TextDocument, file: LogFile | undefined): Promise<void> {
  const { version, uri } = document;
  const known = movedByDocument.get(document);
  if (!file || version === 1 || !uri.startsWith('file:') || !isShownAsRead(file)) return;
  if (known?.file === file && known.version === version) return;
  const lines = await findMovedLines(file, document.getText()).catch(() => undefined);
  movedByDocument.set(document, { file, version, lines });
}

/** Like {@link toEditorLines}, for the result of References or Go to Definition. */
export const locationsInEditor = (locations: Location[], editor: Editor): Promise<Location[]> =>
  toEditorLines(
    locations,
    locations.map(({ uri }) => uri),
    editor,
  );

/** The reverse of {@link toEditorLines}, for an answer that the client sends back. */
export function toEngineLines<Answer>(answer: Answer, editor: Editor): Answer {
  const countAbove = (line: number, breaks: readonly number[]): number =>
    bisect(breaks.length, (index) => (breaks[index] ?? 0) + index >= line);
  return convert(
    answer,
    editor,
    (line, breaks) => line - countAbove(line, breaks),
    (line, moved) => Math.max(0, countBelow(moved, line + 1) - 1),
  );
}

type ConvertLine = (line: number, lines: readonly number[]) => number;

function convert<Answer>(
  answer: Answer,
  editor: Editor,
  byBreaks: ConvertLine,
  byEdits: ConvertLine,
): Answer {
  const converters = new Map<string, (line: number) => number>();
  for (const file of editor.workspace.catalogue.known()) {
    const breaks = breaksByFile.get(file) ?? [];
    const document = editor.documents.all.get(file.uri);
    const edits = document && movedByDocument.get(document);
    const moved = edits?.file === file ? edits.lines : undefined;
    if (breaks.length > 0 && endsLinesAtCr(editor, file.uri))
      converters.set(file.uri, (line) => byBreaks(line, breaks));
    else if (moved) converters.set(file.uri, (line) => byEdits(line, moved));
  }
  if (converters.size === 0) return answer;
  return mapLines(answer, (uri, line) => converters.get(fileOf(uri))?.(line) ?? line);
}

/** VS Code ends a line there, and sends line feeds. Neovim keeps the character in its line, and sends it. */
function endsLinesAtCr({ documents, hasOurCommands }: Editor, uri: string): boolean {
  const document = documents.all.get(uri);
  return document ? !hasLoneCr(document.getText()) : hasOurCommands;
}

/** A larger log is shown in slices, which have the engine's lines. */
const isShownAsRead = ({ size, decoded, quoted, recognition }: LogFile): boolean =>
  size <= MAX_DOCUMENT_BYTES && !decoded && !quoted && !recognition.isRestored;
