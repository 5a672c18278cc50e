import { t } from '#translate';
import { isNote } from '../files/discover.ts';
import type { Unusable } from '../files/logFile.ts';
import type { UnreadFile } from '../protocol/unread.ts';
import type { Snapshot } from './snapshot.ts';

const LOG_FILE_NAME = /[^/]\.(?:log|out)\b[^/]*$/;
const TAR_NAME = /\.(?:tar\.gz|tgz)$/;

/** Lists the files that look like logs, archives or supported data but were not read, with the reasons. */
export const listUnreadFiles = (snapshot: Snapshot): UnreadFile[] =>
  unreadAmong(
    [...snapshot.unreadable, ...snapshot.nonLogFiles],
    [...snapshot.leftOut, ...undatedLogs(snapshot)],
  );

/**
 * Lists the logs without timestamps if there are dated logs too. They can be explained alone, but not aligned
 * with the others.
 */
const undatedLogs = ({ logs, otherLogs }: Snapshot): UnreadFile[] =>
  (logs.length > 0 ? otherLogs : [])
    .filter(
      ({ uri, recognition, dialect }) =>
        recognition.undated && dialect.timeBase === 'none' && LOG_FILE_NAME.test(uri),
    )
    .map(({ uri }) => ({ uri, reason: t('the lines have no dates that can be read') }));

/** A file that no format accepted may still be used, and is then only partly unread. */
function asUnread({ uri, reason, genericLog, attachment }: Unusable): UnreadFile {
  if (attachment) return { uri, reason, partly: true };
  return genericLog && genericLog.dialect.timeBase !== 'none'
    ? { uri, reason: t("read only as another program's log: {0}", reason), partly: true }
    : { uri, reason };
}

/**
 * Like {@link listUnreadFiles}, but for the given files. `leftOut` has skipped archive entries. Files that
 * the user `named` are listed even if they do not look like logs.
 */
export function unreadAmong(
  files: readonly Unusable[],
  leftOut: readonly UnreadFile[] = [],
  named: readonly Unusable[] = [],
): UnreadFile[] {
  const unread = files.filter(
    ({ uri, problem, isKnown, looksLikeLog = isKnown ?? LOG_FILE_NAME.test(uri) }) =>
      problem === 'unreadable' || (looksLikeLog && (isKnown ?? !isNote(uri))),
  );
  const falseArchives = files
    .filter(
      ({ uri, problem, isKnown, genericLog, attachment }) =>
        problem === 'foreign' && !(isKnown ?? genericLog ?? attachment) && TAR_NAME.test(uri),
    )
    .map(({ uri }) => ({ uri, reason: t('the file is empty, or does not begin like an archive') }));
  const all = [...falseArchives, ...leftOut, ...[...unread, ...named].map(asUnread)];
  return [...new Map(all.map((file) => [file.uri, file])).values()].sort((a, b) => (a.uri < b.uri ? -1 : 1));
}
