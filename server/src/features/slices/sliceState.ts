import { t } from '#translate';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { isLog, type LogFile, orGenericLog } from '../../files/logFile.ts';
import { rotationsOf } from '../../files/slices/rotationsOf.ts';
import { lineOfHit, sizeOf, isSliceCurrent } from '../../files/slices/sliceText.ts';
import { parseSliceUri, type Slice, sourceUriOf } from '../../protocol/documentUris.ts';
import type {
  NamedLog,
  LogDisplayInfo,
  LogDisplayInfoParams,
  SliceState,
  SliceStateParams,
} from '../../protocol/slice.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import type { Workspace } from '../../workspace/workspace.ts';
import { replacedText, unusableReason } from './sliceOrigin.ts';

/**
 * Answers `logLens/sliceState`: whether a slice's log has changed since the slice was read. Rejects with
 * {@link CannotAnswer}.
 */
export async function sliceState(
  workspace: Workspace,
  params: SliceStateParams,
  signal?: AbortSignal,
): Promise<SliceState> {
  const slice = parseSliceUri(params.slice);
  if (!slice) throw new CannotAnswer(t('{0} is not a valid log slice. Open the log again.', params.slice));
  const name = workspace.shownPath(slice.source);
  const log = orGenericLog(await workspace.catalogue.find(slice.source));
  const isCurrent = isLog(log) && (await isSliceCurrent(log, slice, signal));
  const rotated = isCurrent ? undefined : await findRotated(workspace, slice, signal);
  if (rotated)
    return {
      state: 'replaced',
      words: t(
        '{0} was rotated. This slice and the lines after it are now in {1}.',
        name,
        workspace.shownPath(rotated.uri),
      ),
    };
  if (!isLog(log)) {
    const explanation =
      log.problem === 'unreadable'
        ? t('{0} can no longer be read: {1}. This slice shows its earlier content.', name, log.reason)
        : t('{0} is no longer a log file. This slice shows its earlier content.', name);
    return { state: 'gone', words: explanation };
  }
  if (!isCurrent) return { state: 'replaced', words: replacedText(name) };
  if (params.isEnd && sizeOf(await log.timeIndex(signal ? { signal } : {})) > slice.toByte) {
    return { state: 'grown', words: t('{0} has grown. Click "Later" to see the new lines.', name) };
  }
  return { state: 'same' };
}

/** The newest files beside a log that are tried. */
const MAX_ROTATED = 3;

/** Finds the file beside a slice's log that has the slice's text now. */
async function findRotated(
  workspace: Workspace,
  slice: Slice,
  signal?: AbortSignal,
): Promise<LogFile | undefined> {
  if (!slice.source.startsWith('file:')) return undefined;
  for (const uri of (await rotationsOf(slice.source)).slice(0, MAX_ROTATED)) {
    const log = orGenericLog(await workspace.catalogue.find(uri));
    if (isLog(log) && (await isSliceCurrent(log, slice, signal))) return log;
  }
  return undefined;
}

/**
 * Answers `logLens/showing`: the size of a log, whether an editor can open it directly, and the line at a
 * byte offset. Finding that line may scan the file. Rejects with an I/O error or the signal's reason.
 */
export async function logDisplayInfo(
  workspace: Workspace,
  { uri, byte }: LogDisplayInfoParams,
  signal?: AbortSignal,
): Promise<LogDisplayInfo> {
  const log = orGenericLog(await workspace.catalogue.find(sourceUriOf(uri)));
  // Other files are left to the editor.
  if (!isLog(log)) return { bytes: 0, isText: true, refusal: unusableReason(log) };
  const { timeBase, writtenOffset } = log.dialect;
  const answer: LogDisplayInfo = {
    bytes: log.size,
    isText: log.decoded === undefined,
    languageId: log.recognition.format.languageId,
    ...(timeBase === 'utc' && writtenOffset !== undefined ? { writtenOffset } : {}),
  };
  if (byte === undefined) return answer;
  const line = await lineOfHit(log, byte, signal ? { signal } : {});
  return line === undefined ? answer : { ...answer, line };
}

/** Answers `logLens/logs` with the display names of the logs in the workspace and in open tabs. */
export function namedLogs({ logs, otherLogs, nameOf }: Snapshot): NamedLog[] {
  return [...logs, ...otherLogs]
    .filter(({ uri }) => !uri.startsWith('untitled:'))
    .map(({ uri, path, size, recognition }) => ({
      uri,
      ...(path !== undefined && !uri.startsWith('file:') && { path }),
      name: nameOf(uri),
      format: t(recognition.format.title),
      bytes: size,
    }));
}
