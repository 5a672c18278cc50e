import { createReadStream } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename } from 'node:path';
import { openArchivedLog } from '../files/archives/archivedLog.ts';
import { type Content, sourceContent } from '../files/archives/content.ts';
import { pastedTextOf, storeStream, unpackStored } from '../files/archives/streamContent.ts';
import type { UnpackedStore } from '../files/archives/unpackedStore.ts';
import { LogCatalogue } from '../files/catalogue.ts';
import { hasLogName, mayBeNotes, readAsNotes } from '../files/excerpts/notesLog.ts';
import { localPath } from '../files/fileUris.ts';
import { isLog, type LogFile, readingProblem, type Unusable } from '../files/logFile.ts';
import { HEAD_BYTES } from '../formats/detect.ts';
import { withPlainSpaces } from '../log/copiedText.ts';
import { uriOfText } from '../protocol/documentUris.ts';
import { bytesAt } from '../reading/source/byteSource.ts';
import { readText } from '../reading/text/decodeText.ts';
import { withText } from '../workspace/pastedText.ts';
import { UsageError } from './arguments.ts';
import { uncachedReader } from './cache.ts';
import { STDIN_PATH } from './stream.ts';

/**
 * Reads standard input or a pipe to its end, and opens it as a file with the same bytes would be. Rejects with
 * {@link UsageError} if it cannot be stored.
 */
export async function openPipe(path: string, store: UnpackedStore): Promise<LogFile | Unusable> {
  const isInput = path === STDIN_PATH;
  const source = await storeStream(isInput ? process.stdin : createReadStream(path), tmpdir()).catch(
    (error: unknown) => {
      throw new UsageError(
        `${isInput ? 'standard input' : path}: ${readingProblem(error)}. Save it to a file, and name that file`,
      );
    },
  );
  const ownName = isInput ? 'stdin' : path.replaceAll('#', '%23');
  // Notes with a table would pass for an export.
  const head = await bytesAt(source, 0, HEAD_BYTES);
  const notes = mayBeNotes('', head)
    ? await openText(ownName, sourceContent(ownName, source), store)
    : undefined;
  if (notes && isLog(notes) && notes.quoted) return notes;
  const { name, content } = await unpackStored(source, ownName, store);
  return (
    (await openText(name, content, store)) ??
    openArchivedLog(uriOfText(name), undefined, content, store, uncachedReader())
  );
}

/** Undefined for large, binary or damaged input. */
async function openText(
  name: string,
  content: Content,
  store: UnpackedStore,
): Promise<LogFile | Unusable | undefined> {
  const text = await pastedTextOf(content, store);
  return text === undefined ? undefined : new LogCatalogue(withText(name, text)).find(uriOfText(name));
}

/** Reads a short text file that is the only input as standard input would be: it may hold several excerpts. */
export async function asOnlyInput(file: LogFile | Unusable): Promise<LogFile | Unusable> {
  const path = localPath(file.uri);
  const isPlain = isLog(file) ? !(file.quoted ?? file.decoded) : !(file.attachment ?? file.isKnown);
  if (path === undefined || !isPlain || hasLogName(basename(path))) return file;
  const text = (await readText(path, HEAD_BYTES).catch(() => undefined)) ?? '';
  if (file.convertedUri && !mayBeNotes(basename(path), Buffer.from(text))) return file;
  const notes = await readAsNotes(file.uri, file.fingerprint, withPlainSpaces(text), 'paste');
  return typeof notes === 'string' ? file : notes;
}
