import type { OpenTexts } from '../files/catalogue.ts';
import { uriOfText, withText } from '../workspace/pastedText.ts';
import { UsageError } from './arguments.ts';
import type { FilesUnderPath } from './expandPaths.ts';

const NAME = 'stdin';
/** Standard input is held in memory, because an analysis reads a log more than once. */
const MAX_MIB = 256;

/**
 * The files that the path `-` expands to. The file catalogue can open them only after it has been given the
 * result of {@link readStandardInput}.
 */
export const standardInput: FilesUnderPath = {
  uris: [uriOfText(NAME)],
  unusable: [],
  notes: [],
  isTruncated: false,
  leftOut: [],
};

/** Reads standard input to its end. Rejects with {@link UsageError} if it is too large. */
export async function readStandardInput(): Promise<OpenTexts> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_MIB << 20)
      throw new UsageError(
        `standard input is larger than ${MAX_MIB} MiB. Save it to a file, and name that file`,
      );
    chunks.push(chunk);
  }
  return withText(NAME, Buffer.concat(chunks).toString());
}
