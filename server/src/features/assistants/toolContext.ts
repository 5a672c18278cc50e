import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { isLog, type LogFile } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import { markedReason } from '../../output/assistant.ts';
import { visibleText } from '../../protocol/visibleText.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { FileNames } from '../../workspace/fileNames.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { readRoles } from '../servers/nodes.ts';

/** The logs and context that an assistant's question is answered from. */
export interface ToolContext {
  readonly snapshot: Snapshot;
  readonly names: FileNames;
  readonly control: TaskControl;
}

/** Formats a 0-based line as `zk-8/zookeeper.log:143`. */
export const formatLocation = (
  { names }: ToolContext,
  { uri, line }: { uri: string; line?: number },
): string => visibleText(line === undefined ? names.nameOf(uri) : `${names.nameOf(uri)}:${line + 1}`);

/**
 * Finds the file that an assistant names among the snapshot's files.
 *
 * Throws {@link CannotAnswer} for any other file, without checking whether it exists.
 */
export function findFileByName({ snapshot, names }: ToolContext, name: string): LogFile {
  const { logs, otherLogs, unreadable, nonLogFiles } = snapshot;
  const file = [...logs, ...otherLogs, ...unreadable, ...nonLogFiles].find(({ uri }) =>
    names.isNamed(uri, name),
  );
  // The logs in one file have URIs that differ in their fragment. Without it, the URI names the whole file.
  const log = file && (snapshot.findAny(fileOf(file.uri)) ?? file);
  if (log && isLog(log)) return log;
  if (log) throw new CannotAnswer(t('{0}: {1}', name, markedReason(log.reason)));
  throw new CannotAnswer(
    t('{0} is not one of the logs under {1}. Other files cannot be read.', name, names.base),
  );
}

/** Lists each log file once, even if it holds several logs. */
export function listLogFiles({ snapshot }: ToolContext): LogFile[] {
  const files = new Map<string, LogFile>();
  for (const log of [...snapshot.logs, ...snapshot.otherLogs]) {
    const file = snapshot.findAny(fileOf(log.uri)) ?? log;
    if (isLog(file)) files.set(file.uri, file);
  }
  return [...files.values()];
}

/**
 * Finishes reading logs of which only the ends were read, so that the answer is final. Rejects with the
 * signal's reason.
 */
export async function finishReading({ snapshot, control }: ToolContext): Promise<void> {
  const { partlyReadLogs } = await snapshot.ensemble(control.signal);
  if (partlyReadLogs.length > 0) await readRoles(partlyReadLogs, control);
}

/** The maximum number of unread files that are named. */
const MAX_UNREAD = 5;
/** The maximum length of the reason why a file was not read. */
const MAX_REASON = 120;

/** Lists in one line the files that look like logs but were not read. Returns '' if there are none. */
export function unreadNote(context: ToolContext): string {
  const unread = listUnreadFiles(context.snapshot);
  if (unread.length === 0) return '';
  const listed = unread
    .slice(0, MAX_UNREAD)
    .map(
      ({ uri, reason }) =>
        `${formatLocation(context, { uri })} (${markedReason(visibleText(reason).slice(0, MAX_REASON))})`,
    );
  const unlistedCount = unread.length - listed.length;
  const files = listed.join(t(', '));
  if (unlistedCount === 0 && unread.some(({ partly }) => partly)) return t('Not fully read: {0}', files);
  return unlistedCount === 0
    ? t('Not read: {0}', files)
    : t('Not read: {0} and {1} more', files, unlistedCount);
}
