// Appends to the user's notes in their own encoding, and keeps every byte that they had.
import { t } from '#translate';
import * as vscode from 'vscode';
import { type NotesAddition, type NotesFormat, requests } from '#protocol';
import type { Services } from '../services.ts';

/** A line beyond the end of any document. VS Code moves it to the end. */
const LAST_LINE = 2 ** 30;
const BYTE_ORDER_MARKS = ['efbbbf', 'fffe', 'feff'];

export const nameOf = (file: vscode.Uri): string => vscode.workspace.asRelativePath(file);

export const requestFormat = async (server: Services['server'], file: vscode.Uri): Promise<NotesFormat> =>
  (await server.client()).request(requests.notesFormat, { notesUri: file.toString() });

/**
 * Appends through the editor if the notes are open, so that it can be undone. They are saved unless they had
 * unsaved changes. Rejects with a message for the user.
 */
export async function appendToNotes({ server }: Services, file: vscode.Uri, text: string): Promise<void> {
  const client = await server.client();
  const notesUri = file.toString();
  const format = await requestFormat(server, file);
  if (format.isReadOnly) throw cannotWrite(file);
  const document = vscode.workspace.textDocuments.find(({ uri }) => uri.toString() === notesUri);
  if (document && (document.isDirty || (await savesSameBytes(document, format))))
    return appendInEditor(document, text);
  if (format.encoding === undefined)
    throw new Error(
      t(
        'The encoding of {0} is unknown. Open it with “Reopen with Encoding”, and add the note again.',
        nameOf(file),
      ),
    );
  const bytes = await encode(
    text.replaceAll('\n', format.lineEnd),
    format.encoding.replaceAll(/[-_]/g, ''),
    file,
  );
  const addition: NotesAddition = {
    notesUri,
    base64: Buffer.from(withoutByteOrderMark(bytes)).toString('base64'),
  };
  await client.request(requests.appendToNotes, addition).catch(() => Promise.reject(cannotWrite(file)));
}

const cannotWrite = (file: vscode.Uri): Error =>
  new Error(t('Cannot write {0}. Check its permissions, or choose another file.', nameOf(file)));

/** Saving changes a file that the editor decoded wrongly, or that has mixed line ends. */
async function savesSameBytes(document: vscode.TextDocument, { base64 }: NotesFormat): Promise<boolean> {
  const saved = await vscode.workspace.encode(document.getText(), { encoding: document.encoding });
  return Buffer.from(saved).toString('base64') === base64;
}

async function appendInEditor(document: vscode.TextDocument, text: string): Promise<void> {
  const { uri, isDirty: wasDirty } = document;
  await encode(text, document.encoding, uri);
  const edit = new vscode.WorkspaceEdit();
  edit.insert(uri, new vscode.Position(LAST_LINE, 0), text);
  if (!(await vscode.workspace.applyEdit(edit))) throw cannotWrite(uri);
  if (!wasDirty && !(await document.save())) throw cannotWrite(uri);
}

/** Rejects if the encoding lacks one of the characters. */
async function encode(text: string, encoding: string, file: vscode.Uri): Promise<Uint8Array> {
  const bytes = await vscode.workspace.encode(text, { encoding });
  if ((await vscode.workspace.decode(bytes, { encoding })) === text) return bytes;
  throw new Error(
    t(
      '{0} is in {1}, which lacks some characters of this note. Save it as UTF-8 first.',
      nameOf(file),
      encoding,
    ),
  );
}

function withoutByteOrderMark(bytes: Uint8Array): Uint8Array {
  const start = Buffer.from(bytes.subarray(0, 3)).toString('hex');
  const mark = BYTE_ORDER_MARKS.find((hex) => start.startsWith(hex)) ?? '';
  return bytes.subarray(mark.length / 2);
}
