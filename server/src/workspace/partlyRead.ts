import { t } from '@vscode/l10n';
import { fileOf } from '../files/partAt.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * Names the files that were read only in part, such as a damaged archive. Such damage is known only once
 * their logs have been read.
 */
export function partlyReadNotes({ logs, nameOf }: Snapshot): string[] {
  const notes = logs.flatMap(({ uri, compressed }) => {
    const problem = compressed?.problem();
    return problem === undefined
      ? []
      : t('{0}.', t('{0}: only partly read: {1}', nameOf(fileOf(uri)), problem));
  });
  return [...new Set(notes)];
}
