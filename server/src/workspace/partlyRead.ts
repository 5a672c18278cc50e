import { t } from '@vscode/l10n';
import type { LogFile } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import { bytesOfBlocks } from '../reading/records/block.ts';
import { MAX_LINE_BYTES } from '../reading/text/lines.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * Names what was read only in part, such as a large folder or a damaged archive. Damage is known only once
 * the logs have been read.
 */
export function partlyReadNotes({
  logs,
  otherLogs,
  isCut,
  nameOf,
}: Pick<Snapshot, 'logs' | 'otherLogs' | 'isCut' | 'nameOf'>): string[] {
  const notes = new Set(isCut ? [t('A folder has too many files. Open its subfolders separately.')] : []);
  for (const log of [...logs, ...otherLogs]) {
    const problem = log.compressed?.problem() ?? longRecordProblem(log);
    if (problem !== undefined)
      notes.add(t('{0}.', t('{0}: only partly read: {1}', nameOf(fileOf(log.uri)), problem)));
  }
  return [...notes];
}

/** Looks for a block that is too long to read in full. Blocks end only where a record begins. */
function longRecordProblem({
  size,
  timeIndexIfBuilt,
  decoded,
  hasBlankedLines,
}: LogFile): string | undefined {
  const timeIndex = size > MAX_LINE_BYTES && !decoded && !hasBlankedLines ? timeIndexIfBuilt?.() : undefined;
  return timeIndex?.offsets.some((_, block) => bytesOfBlocks(timeIndex, block) > MAX_LINE_BYTES)
    ? t('a record is longer than {0} MiB', MAX_LINE_BYTES >> 20)
    : undefined;
}
