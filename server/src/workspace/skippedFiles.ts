import { stat } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { t } from '#translate';
import { MAX_NOTES_BYTES } from '../files/excerpts/notesLog.ts';
import { alreadyRead } from '../files/passResults.ts';
import { MAX_SERVERS } from './clocks/clockErrors.ts';
import { distinctFiles } from './copies/distinctLogs.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * Returns notes on the files that a limit kept out of the analysis. They are complete only once the servers have been
 * identified. Never rejects.
 */
export async function skippedFileNotes(snapshot: Snapshot): Promise<string[]> {
  const { otherLogs, notes, nameOf } = snapshot;
  const skipped = unextractedNotes(snapshot);
  const servers = snapshot.ensembleIfBuilt?.members.filter(({ node }) =>
    node.logs.some(({ dialect }) => dialect.messages),
  );
  if (servers && servers.length > MAX_SERVERS)
    skipped.push(t('Clocks were not compared, because there are more than {0} servers.', MAX_SERVERS));
  const unsearched = distinctFiles(otherLogs, snapshot.ensembleIfBuilt?.roster.copies).filter(
    (log) => log.dialect.clients && !log.quoted && !alreadyRead(log, 'clientLines'),
  );
  if (unsearched.length > 0)
    skipped.push(
      t('Logs of other programs that were not searched for ZooKeeper clients: {0}.', unsearched.length),
    );
  const refused = new Set(
    snapshot.nonLogFiles.filter(({ isOverLimit }) => isOverLimit).map(({ uri }) => uri),
  );
  for (const uri of notes)
    if (!refused.has(uri) && (await sizeOf(uri).catch(() => 0)) > MAX_NOTES_BYTES)
      skipped.push(
        t('{0} was not read, because notes can be up to {1} MiB.', nameOf(uri), MAX_NOTES_BYTES >> 20),
      );
  return skipped;
}

/** Names the compressed logs that were too large to take part in identifying the servers. */
export function unextractedNotes({ logs, ensembleIfBuilt, context, nameOf }: Snapshot): string[] {
  if (context.limits?.maxDecompressedBytes === undefined) return [];
  const names = logs
    .filter(({ uri }) => ensembleIfBuilt?.clocks.has(uri) === false)
    .map(({ uri }) => nameOf(uri));
  return names.length === 0
    ? []
    : [
        t(
          'These compressed logs are too large to check for incidents and wrong clocks: {0}. Extract them first.',
          shortList(names),
        ),
      ];
}

const MAX_NAMED = 3;

/** Lists the first few names, and counts the others. */
export function shortList(names: readonly string[]): string {
  const listed = names.slice(0, MAX_NAMED).join(t(', '));
  return names.length > MAX_NAMED ? t('{0} and {1} more', listed, names.length - MAX_NAMED) : listed;
}

const sizeOf = async (uri: string): Promise<number> => (await stat(fileURLToPath(uri))).size;
