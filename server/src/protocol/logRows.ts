// The row of a server or a log in a correlation. It shows the log's marked line, or says why it does not.
import { t } from '#translate';
import type { Correlation, Hit, LogHits } from './correlation.ts';
import { lineOfLog } from './marks.ts';
import { isError, isWarningOrError } from './rankLogs.ts';
import type { ServerLogs } from './serverLogs.ts';

/** One log at the pivot. */
export interface LogRow extends Pick<ServerLogs, 'name' | 'host'>, Partial<Pick<ServerLogs, 'member'>> {
  /** Absent if the row stands for the pivot's own log. */
  readonly log: LogHits | undefined;
  readonly uri: string;
  /** Where the row leads. */
  readonly line: Hit | undefined;
  /** Shown in place of that line: `only routine`. */
  readonly status?: string;
  /** Present if its status only says that its line is in the list. The pick and the terminal leave such a row out. */
  readonly isListed?: true;
}

export type ServerRow = ServerLogs & LogRow;

/** Says whether another row shows a line already. */
export type IsShown = (uri: string, hit: Hit) => boolean;

/** Whether a log's line was marked for what it says, and not only for its time. */
export const hasRelatedLine = ({ marked }: LogHits): boolean =>
  marked !== undefined && marked.rule !== 'warning' && marked.rule !== 'nearest';

/** Whether a log has a line worth showing: one in the window, or a related one outside it. */
export const hasLine = (log: LogHits): boolean => log.hits.length > 0 || hasRelatedLine(log);

/** Whether all the hits of a log are routine. A warning may be steady only because its fault lasts. */
export function isOnlyRoutine(log: LogHits): boolean {
  const { routine, nearest } = log;
  if (!routine || routine.nearestOther || hasRelatedLine(log)) return false;
  return !isWarningOrError(nearest?.level);
}

/** Says that a log has only routine messages at the pivot. In a flood, their number is not routine. */
export function routineText({ uri, more }: LogHits, { pivot, before }: Correlation): string {
  const isInFlood = before?.rows.some(
    ({ flood }) =>
      flood &&
      flood.from <= pivot.instant + (pivot.resolutionMs ?? 0) &&
      pivot.instant <= flood.to &&
      flood.logs.some((log) => log.uri === uri),
  );
  if (isInFlood) return t('many more lines than usual');
  return more === 0 ? t('only routine') : t('the nearest lines are routine');
}

const listedAbove = (): Pick<LogRow, 'status' | 'isListed'> => ({
  status: t('listed above'),
  isListed: true,
});

export function logRow(log: LogHits, name: string, isShown: IsShown): LogRow {
  const { uri, explanation, writerName, program = '' } = log;
  const line = lineOfLog(log);
  const isListed = line !== undefined && hasLine(log) && isShown(uri, line);
  const isNamed = writerName !== undefined || `${name} ${uri.slice(uri.lastIndexOf('/'))}`.includes(program);
  return {
    name: isNamed ? name : `${name} ${program}`.trim(),
    host: '',
    log,
    uri,
    line,
    ...(!hasLine(log) && explanation !== '' && { status: explanation }),
    ...(isListed && listedAbove()),
  };
}

/**
 * Chooses the log that stands for a server: its own, or else one of its host with an error. The pivot's server has no
 * row if it has nothing but the pivot.
 */
export function serverRow(server: ServerLogs, answer: Correlation, isShown: IsShown): ServerRow | undefined {
  const { keyLines } = answer;
  const { main, logs } = server;
  const rowOf = (log: LogHits): ServerRow => ({ ...server, log, uri: log.uri, line: lineOfLog(log) });
  if (main?.marked?.isOtherEnd) return rowOf(main);
  const isNotable = (log: LogHits): boolean => hasLine(log) && !isOnlyRoutine(log);
  const hasNewError = (log: LogHits): boolean =>
    isNotable(log) && isError(lineOfLog(log)?.level) && (!log.routine || !!log.routine.nearestOther);
  const candidates = [
    // Until the key lines are known, nothing else shows a pause.
    ...logs.filter(({ remark }) => remark && !keyLines),
    ...(main && isNotable(main) ? [main] : []),
    ...logs.filter((log) => hasNewError(log) && !log.remark),
  ];
  const best = candidates.map(rowOf).find(({ uri, line }) => line && !isShown(uri, line));
  if (best || !main) return best;
  if (!hasLine(main)) return { ...rowOf(main), status: main.explanation };
  const isListed = isNotable(main) || main.hits.some((hit) => isShown(main.uri, hit));
  return { ...rowOf(main), ...(isListed ? listedAbove() : { status: routineText(main, answer) }) };
}
