import { access, appendFile, constants, readFile, stat } from 'node:fs/promises';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { t } from '#translate';
import { cached } from '../log/cached.ts';
import { plainText } from '../log/copiedText.ts';
import { parseBundleUri } from '../protocol/documentUris.ts';
import type { NotesFormat } from '../protocol/notes.ts';
import { mapConcurrently } from '../reading/promises.ts';
import { decodeText, readText, readTextHead } from '../reading/text/decodeText.ts';
import { certainEncodingOf } from '../reading/text/encodings.ts';
import type { Bundles } from './archives/bundles.ts';
import { isNote } from './discover.ts';
import type { Unusable } from './logFile.ts';

/** A text file next to the logs, with notes that someone wrote or lines that they pasted. */
export interface Note {
  readonly uri: string;
  readonly lines: readonly string[];
}

/** Limits on the size and number of files that are read as notes. */
const MAX_BYTES = 256 << 10;
const MAX_NOTES = 200;
const CONCURRENCY = 8;
const EXTENSIONS = new Set(['.txt', '.csv', '.tsv', '.text', '.log', '.out', '']);

const cachedNote = cached(({ uri }: Unusable) => readNote(uri).catch(() => undefined));

/**
 * Reads the small text files on disk among the non-log files. `onSkipped` gets those that are too large,
 * too many or unreadable. Rejects with the signal's reason.
 */
export async function notesAmong(
  foreign: readonly Unusable[],
  signal?: AbortSignal,
  onSkipped?: (uri: string) => void,
): Promise<Note[]> {
  const candidates = foreign.filter(
    ({ uri }) => uri.startsWith('file:') && EXTENSIONS.has(extname(uri).toLowerCase()),
  );
  const found = await mapConcurrently(candidates.slice(0, MAX_NOTES), CONCURRENCY, async (file) => {
    signal?.throwIfAborted();
    return cachedNote(file);
  });
  for (const [index, { uri }] of candidates.entries()) if (!found[index]) onSkipped?.(uri);
  return found.filter((note) => typeof note === 'object');
}

async function readNote(uri: string): Promise<Note | 'binary' | undefined> {
  const path = fileURLToPath(uri);
  const text = await readText(path, MAX_BYTES);
  if ((text ?? (await readTextHead(path, 1 << 10))).includes('\0')) return 'binary';
  return text === undefined ? undefined : { uri, lines: plainText(text).split('\n') };
}

const MAX_MARKDOWN_BYTES = 4 << 20;

/** Reads notes from disk or from an archive. Returns undefined if they are too large. Rejects with an I/O error. */
export async function readNotes(
  uri: string,
  bundles: Bundles,
  maxBytes = MAX_MARKDOWN_BYTES,
): Promise<string | undefined> {
  const location = parseBundleUri(uri);
  if (!location) return readText(fileURLToPath(uri), maxBytes);
  const content = await bundles.contentOf(location);
  const bytes = await content.head(maxBytes + 1);
  return bytes.length > maxBytes ? undefined : decodeText(bytes);
}

const WRITE_PERMISSIONS = 0o222;

/** Describes how notes are stored, so that an addition fits them. Rejects with an I/O error. */
export async function formatOfNotes(uri: string): Promise<NotesFormat> {
  const path = fileURLToPath(uri);
  const stats = await stat(path).catch(() => undefined);
  const bytes = stats ? await readFile(path) : Buffer.alloc(0);
  const isDenied = await access(path, constants.W_OK).then(
    () => false,
    () => true,
  );
  // An addition in a wrongly guessed code page would damage the notes.
  const encoding = certainEncodingOf(bytes)?.toLowerCase();
  return {
    encoding,
    base64: stats && bytes.toString('base64'),
    lineEnd: new TextDecoder(encoding).decode(bytes).includes('\r\n') ? '\r\n' : '\n',
    // Root may write to any file, also to one that its owner has protected.
    isReadOnly: stats !== undefined && (isDenied || (stats.mode & WRITE_PERMISSIONS) === 0),
  };
}

/** Appends to notes, or creates them. Rejects with an I/O error, and for any other file: logs are never written. */
export async function appendToNotes(uri: string, bytes: Uint8Array): Promise<void> {
  if (!isNote(uri)) throw new Error(t('Notes must be a Markdown file.'));
  await appendFile(fileURLToPath(uri), bytes);
}
