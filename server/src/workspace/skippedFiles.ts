import { stat } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { t } from '@vscode/l10n';
import { MAX_FILES } from '../files/discover.ts';
import { MAX_NOTES_BYTES } from '../files/excerpts/notesLog.ts';
import { alreadyRead } from '../files/passResults.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * Returns notes on the files that were not read because of a limit. They are complete only once the servers
 * have been identified. Never rejects.
 */
export async function skippedFileNotes({ isCut, otherLogs, notes, nameOf }: Snapshot): Promise<string[]> {
  const skipped = isCut ? [t('Only the first {0} files of a folder were read.', MAX_FILES)] : [];
  const unsearched = otherLogs.filter(
    (log) => log.dialect.clients && !log.quoted && !alreadyRead(log, 'clientLines'),
  );
  if (unsearched.length > 0)
    skipped.push(
      t('Logs of other programs that were not searched for ZooKeeper clients: {0}.', unsearched.length),
    );
  for (const uri of notes)
    if ((await sizeOf(uri).catch(() => 0)) > MAX_NOTES_BYTES)
      skipped.push(
        t('{0} was not read, because notes can be up to {1} MiB.', nameOf(uri), MAX_NOTES_BYTES >> 20),
      );
  return skipped;
}

const sizeOf = async (uri: string): Promise<number> => (await stat(fileURLToPath(uri))).size;
