import { tmpdir } from 'node:os';
import { openArchivedLog } from '../files/archives/archivedLog.ts';
import { pastedTextOf, storeStream, unpackStored } from '../files/archives/streamContent.ts';
import type { UnpackedStore } from '../files/archives/unpackedStore.ts';
import { LogCatalogue } from '../files/catalogue.ts';
import { type LogFile, readingProblem, type Unusable } from '../files/logFile.ts';
import { uriOfText, withText } from '../workspace/pastedText.ts';
import { UsageError } from './arguments.ts';
import { uncachedReader } from './cache.ts';

/**
 * Reads standard input to its end, and opens it as a file with the same bytes would be. Rejects with
 * {@link UsageError} if it cannot be stored.
 */
export async function openStandardInput(store: UnpackedStore): Promise<LogFile | Unusable> {
  const source = await storeStream(process.stdin, tmpdir()).catch((error: unknown) => {
    throw new UsageError(`standard input: ${readingProblem(error)}. Save it to a file, and name that file`);
  });
  const { name, content } = await unpackStored(source, 'stdin', store);
  const text = await pastedTextOf(content, store);
  return text === undefined
    ? openArchivedLog(uriOfText(name), undefined, content, store, uncachedReader())
    : new LogCatalogue(withText(name, text)).find(uriOfText(name));
}
