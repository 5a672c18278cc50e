// The account of what an answer could not read. Every command, view and tool prints this one.
import { t } from '#translate';
import type { LogFile, Unusable } from '../files/logFile.ts';
import { fileOf } from '../files/partAt.ts';
import { alreadyRead } from '../files/passResults.ts';
import { joinUnparsed, type UnparsedLines } from '../log/unparsed.ts';
import { incompleteTexts } from '../protocol/omissions.ts';
import { bytesOfBlocks } from '../reading/records/block.ts';
import { wasDeleted, wasTruncated } from '../reading/source/openFiles.ts';
import { MAX_LINE_BYTES } from '../reading/text/lines.ts';
import { sharedNote } from '../zookeeper/shareManifest.ts';
import { gapNotes } from './collections.ts';
import { shortList } from './skippedFiles.ts';
import type { Snapshot } from './snapshot.ts';

export type ReadFiles = Pick<
  Snapshot,
  'logs' | 'otherLogs' | 'unreadable' | 'nonLogFiles' | 'leftOut' | 'isCut' | 'nameOf'
>;

/** More reasons than this share a note. */
const MAX_REASONS = 3;

/** Names every file that makes an answer incomplete. Call it last, because some show that only when they are read. */
export const incompleteFileNotes = (files: ReadFiles): string[] => [
  ...notReadNotes(files),
  ...partlyReadNotes(files),
];

/** The same for an answer that lists its unread files by itself, and has no field for omissions. */
export const incompleteLines = (files: ReadFiles): string[] =>
  incompleteTexts({ omissions: partlyReadNotes(files) });

/** Names the files that an error or a limit kept from being read at all, with what to do. */
function notReadNotes({ unreadable, nonLogFiles, nameOf }: ReadFiles): string[] {
  const unread = [
    ...unreadable.filter(({ isGone }) => !isGone),
    ...nonLogFiles.filter(({ isOverLimit }) => isOverLimit),
  ];
  const namesOf = (some: readonly Unusable[]): string => shortList(some.map(({ uri }) => nameOf(uri)));
  const byReason = [...Map.groupBy(unread, ({ reason }) => reason)];
  const others = byReason.slice(MAX_REASONS).flatMap(([, same]) => same);
  return [
    ...byReason
      .slice(0, MAX_REASONS)
      .map(([reason, same]) => t('{0}.', t('{0}: not read: {1}', namesOf(same), reason))),
    ...(others.length > 0 ? [t('Not read in full: {0}.', namesOf(others))] : []),
  ];
}

/**
 * Names what was collected or read only in part, such as a large folder or a damaged archive. Damage is known only
 * once the logs have been read.
 */
function partlyReadNotes({ logs, otherLogs, nonLogFiles, leftOut, isCut, nameOf }: ReadFiles): string[] {
  const sharedNotes = nonLogFiles.flatMap(({ shared }) => (shared ? sharedNote(shared) : []));
  const notes = new Set([...sharedNotes, ...gapNotes(nonLogFiles, logs)]);
  if (isCut) notes.add(t('A folder has too many files. Open its subfolders separately.'));
  const archives = leftOut.filter((file) => 'incomplete' in file).map(({ uri }) => nameOf(uri));
  if (archives.length > 0) notes.add(t('Not read in full: {0}.', shortList(archives)));
  for (const log of [...logs, ...otherLogs]) {
    const problem = problemOf(log);
    if (problem !== undefined)
      notes.add(t('{0}.', t('{0}: only partly read: {1}', nameOf(fileOf(log.uri)), problem)));
  }
  return [...misreadNotes([...logs, ...otherLogs], nameOf), ...notes];
}

function problemOf(log: LogFile): string | undefined {
  if (wasDeleted(log.fingerprint))
    return t('the file was deleted or renamed while it was being read. Try again');
  if (wasTruncated(log.fingerprint))
    return t('the file was truncated or replaced while it was being read. Try again, with its rotated files');
  return log.shortfall ?? log.compressed?.problem() ?? longRecordProblem(log);
}

/** Names the logs with many lines that were taken for the rest of another record. */
function misreadNotes(logs: readonly LogFile[], nameOf: Snapshot['nameOf']): string[] {
  const noteOn = (isMeant: (log: LogFile) => boolean, write: (names: string) => string): string[] => {
    const names = new Set(logs.filter(isMeant).map(({ uri }) => nameOf(fileOf(uri))));
    return names.size > 0 ? [write(shortList([...names]))] : [];
  };
  const linesNote = (
    linesIn: (log: LogFile) => UnparsedLines | undefined,
    write: (places: string) => string,
  ): string[] => {
    const places = [...Map.groupBy(logs, ({ uri }) => fileOf(uri))].flatMap(([file, parts]) => {
      const lines = parts.map(linesIn).reduce(joinUnparsed);
      const range = lines && [...new Set([lines.first + 1, lines.last + 1])].join('-');
      return range === undefined ? [] : `${nameOf(file)}:${range}`;
    });
    return places.length > 0 ? [write(shortList(places))] : [];
  };
  return [
    ...noteOn(
      ({ looksWrapped }) => looksWrapped === true,
      (names) =>
        t(
          "The lines of {0} look wrapped by a terminal, so messages are cut off and the servers' states are not read from them. Copy the original files.",
          names,
        ),
    ),
    ...linesNote(
      (log) => alreadyRead(log, 'serverFacts')?.unparsed ?? alreadyRead(log, 'scanLog')?.unparsed,
      (places) =>
        t(
          'Lines of a server in a second layout were not read: {0}. Put each layout in its own file.',
          places,
        ),
    ),
    ...linesNote(
      (log) => alreadyRead(log, 'serverFacts')?.ofOtherProgram ?? alreadyRead(log, 'clientLines')?.ofServer,
      (places) =>
        t(
          'In {0}, the lines of a server and another program are mixed, and many were not read. Put each program in its own file, or export them with a field for the file or service.',
          places,
        ),
    ),
  ];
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
