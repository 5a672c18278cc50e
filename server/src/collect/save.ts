import { lstat, mkdir, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { t } from '#translate';
import { FAILED_FOLDER, formatManifest, MANIFEST_NAME } from '../zookeeper/collection.ts';
import type { Job, Outcome, Remedy } from './job.ts';

/** Returns whether the folder is new. */
export const createFolder = async (path: string): Promise<boolean> =>
  (await mkdir(path, { recursive: true, mode: 0o700 })) !== undefined;

async function assertAbsent(path: string): Promise<void> {
  if (await lstat(path).catch(() => undefined))
    throw new Error(t('{0} already exists. Choose another --output.', path));
}

/** Writes a new file that only the user can read, and returns its size. */
export const saveNew = (path: string, content: string | AsyncIterable<Buffer>): Promise<number> =>
  saveWhole(
    path,
    (partial) => open(partial, 'wx', 0o600),
    (_, file) =>
      writeFile(file, content)
        .then(async () => (await file.stat()).size)
        .finally(() => file.close()),
  );

/** Fills a new folder that only the user can read. */
export const saveFolder = <Result>(
  path: string,
  fill: (folder: string) => Promise<Result>,
): Promise<Result> => saveWhole(path, (partial) => mkdir(partial, 0o700), fill);

/** Gives a file or folder its name only once it is whole. `create` is exclusive, which keeps a second run away. */
async function saveWhole<Created, Result>(
  path: string,
  create: (partial: string) => Promise<Created>,
  fill: (partial: string, created: Created) => Promise<Result>,
): Promise<Result> {
  const partial = `${path}.partial`;
  await assertAbsent(path);
  await assertAbsent(partial);
  await createFolder(dirname(path));
  const created = await create(partial);
  try {
    const result = await fill(partial, created);
    await assertAbsent(path);
    await rename(partial, path);
    return result;
  } catch (error) {
    await rm(partial, { recursive: true, force: true });
    throw error;
  }
}

/** Records that nothing was saved under a name, so that answers about the folder say so. Never rejects. */
export async function saveFailure(folder: string, name: string, reason: string): Promise<void> {
  const manifest = formatManifest({}, [{ kind: 'not-collected', subject: reason }]);
  // An earlier run may have recorded it.
  await saveNew(join(folder, FAILED_FOLDER, name, MANIFEST_NAME), manifest).catch(() => undefined);
}

/** Passes data on, and reports it as progress. */
export async function* counted(chunks: AsyncIterable<Buffer>, job: Job): AsyncGenerator<Buffer> {
  for await (const chunk of chunks) {
    job.onBytes(chunk.length);
    yield chunk;
  }
}

/** Words why nothing was saved. `remedy` applies unless the reason is on this machine. */
export function failedOutcome(name: string, error: unknown, job: Job, remedy?: Remedy): Outcome {
  if (job.signal.aborted) return { name, failure: t('Cancelled.') };
  const { code, message } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC' || code === 'EDQUOT')
    return { name, failure: t('The local disk is full. Choose another --output, or a shorter --since.') };
  return { name, failure: message, remedy };
}
