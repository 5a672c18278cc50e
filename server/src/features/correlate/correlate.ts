import { t } from '#translate';
import type { CorrelationScope, CorrelationStart } from '../../correlation/correlateLogs.ts';
import { CannotAnswer } from '../../correlation/pivot.ts';
import { resolveTime } from '../../correlation/resolveTime.ts';
import { startAtLine } from '../../correlation/startAtLine.ts';
import { defaultsBeside } from '../../correlation/timeDefaults.ts';
import type { GetEnsemble } from '../../correlation/window/pivotWindow.ts';
import { isNote, MAX_FILES } from '../../files/discover.ts';
import { isLog, type LogFile, type Unusable } from '../../files/logFile.ts';
import { fileOf } from '../../files/partAt.ts';
import type { CorrelateParams, Correlation } from '../../protocol/correlation.ts';
import type { UnreadFile } from '../../protocol/unread.ts';
import { waitUpTo } from '../../reading/promises.ts';
import type { TaskControl } from '../../reading/yielder.ts';
import type { Snapshot } from '../../workspace/snapshot.ts';
import { listUnreadFiles } from '../../workspace/unreadFiles.ts';
import { correlateInEnsemble } from './correlateInEnsemble.ts';
import { startAtPacketRow } from './startAtPacketRow.ts';

/**
 * Answers `logLens.correlate`. `openUris` are the logs in open tabs. Rejects with {@link CannotAnswer} or the
 * signal's reason.
 */
export async function correlate(
  snapshot: Snapshot,
  params: CorrelateParams,
  openUris: readonly string[] = [],
  control: TaskControl = {},
): Promise<Correlation> {
  if (!hasValidStart(params))
    throw new CannotAnswer(t('Specify either {uri, line} with a 0-based line, or {time} with a time zone.'));
  if (!isPositive(params.windowMs) || !isPositive(params.maxPerLog)) {
    throw new CannotAnswer(t('windowMs and maxPerLog must be numbers greater than 0.'));
  }
  const options = { ...params, provisional: params.provisional ?? true };
  // Identifying the servers also measures their clock offsets, which a final answer needs.
  if (!options.provisional) await awaitEnsemble(snapshot, false);
  const scope = {
    snapshot,
    ...chooseScope(snapshot, params, openUris),
    ensemble: () => awaitEnsemble(snapshot, options.provisional),
  };
  const answer = await correlateInEnsemble(
    await resolveStart(snapshot, params, control),
    scope,
    options,
    control,
  );
  const queriedOtherUris = new Set(
    snapshot.otherLogs.flatMap(({ uri, dialect }) => (dialect.timeBase === 'none' ? [] : uri)),
  );
  const shouldReport = ({ uri }: UnreadFile): boolean =>
    !queriedOtherUris.has(uri) && (scope.scope.name !== 'open' || openUris.includes(uri));
  const unread = listUnreadFiles(snapshot).filter(shouldReport);
  return { ...answer, unread, pending: [...snapshot.pending] };
}

/** Finds the line or the time that a question starts from. Rejects with {@link CannotAnswer}. */
export async function resolveStart(
  snapshot: Snapshot,
  params: CorrelateParams,
  control: TaskControl,
): Promise<CorrelationStart> {
  if ('time' in params)
    return { time: await resolveTime(params.time, await defaultsBeside(snapshot, params.beside)) };
  const start =
    (await startAtPacketRow(snapshot, params, control)) ?? (await startAtLine(snapshot, params, control));
  if (start) return start;
  const file = snapshot.findAny(params.uri);
  const log = file && !isLog(file) ? file : undefined;
  if (log?.problem === 'foreign' && isNote(params.uri))
    throw new CannotAnswer(t('Put the cursor on a log line, or on a line with a date and a time.'));
  const why =
    log?.problem === 'foreign'
      ? t('not in a supported log format ({0})', log.reason)
      : t('cannot be read: {0}', log?.reason ?? t('no such file'));
  throw new CannotAnswer(t('{0}: {1}.', nameOf(params.uri), why));
}

/** Chooses the logs to query: those in open tabs, or all. Falls back to all if no other log is open. */
function chooseScope(
  snapshot: Snapshot,
  params: CorrelateParams,
  openUris: readonly string[],
): Pick<CorrelationScope, 'logs' | 'unusable' | 'scope'> {
  const pivotUri = 'uri' in params ? params.uri : '';
  const all = [...snapshot.logs, ...snapshot.otherLogs];
  const name = params.scope ?? snapshot.settings.scope;
  if (name === 'open') {
    const open = new Set(
      [pivotUri, ...openUris].flatMap((uri) => [uri, snapshot.find(uri)?.convertedUri ?? uri]),
    );
    const isOpen = ({ uri }: LogFile | Unusable): boolean => open.has(uri) || open.has(fileOf(uri));
    const logs = all.filter(isOpen);
    if (params.scope === 'open' || logs.some(({ uri }) => uri !== pivotUri)) {
      const unusable = snapshot.unreadable.filter(isOpen);
      return { logs, unusable, scope: { name, reason: t('the logs in open tabs') } };
    }
  }
  const allLogs = snapshot.isCut
    ? t('all logs in the workspace (limited to {0} files)', MAX_FILES)
    : t('all logs in the workspace');
  const scopeText = name === 'open' ? t('{0}, because no other log is open', allLogs) : allLogs;
  const reason = [scopeText, snapshot.skippedNote].filter(Boolean).join(t('; '));
  const isComplete = name !== 'open' && !snapshot.isCut && snapshot.skippedNote === '';
  return {
    logs: all,
    unusable: snapshot.unreadable,
    scope: { name: 'workspace', reason, ...(isComplete && { isComplete }) },
  };
}

/** How long a provisional answer waits for the servers to be identified. */
const ENSEMBLE_WAIT_MS = 500;

/**
 * Returns the ensemble, or `pending` if a provisional answer would wait longer than {@link ENSEMBLE_WAIT_MS}.
 */
async function awaitEnsemble(snapshot: Snapshot, provisional: boolean): ReturnType<GetEnsemble> {
  const servers = snapshot.ensemble().catch(() => undefined);
  if (!provisional) return servers;
  const result = await waitUpTo(
    ENSEMBLE_WAIT_MS,
    servers.then((ensemble) => ({ ensemble })),
  );
  return result ? result.ensemble : 'pending';
}

/**
 * Whether the parameters have a time, or a URI and a line. They are checked because any program can send
 * them.
 */
function hasValidStart(params: CorrelateParams): boolean {
  const { uri, line, time } = params as Partial<Record<'uri' | 'line' | 'time', unknown>>;
  return typeof time === 'string' || (typeof uri === 'string' && Number.isInteger(line) && Number(line) >= 0);
}

const isPositive = (value: unknown): boolean =>
  value === undefined || (typeof value === 'number' && Number.isFinite(value) && value > 0);

const nameOf = (uri: string): string =>
  decodeURIComponent(uri.slice(uri.lastIndexOf('/') + 1).replace(/#.*/, ''));
