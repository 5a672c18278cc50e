// Reads the marked lines of a correlation.
import { t } from '#translate';
import type { Correlation, Hit, LogHits, Mark } from './correlation.ts';
import { writerNames } from './serverLogs.ts';

/** Whether a log has records on both sides of the pivot, or one in the window. */
export const coversMoment = ({ landing }: LogHits): boolean =>
  ['exact', 'before', 'after', 'silent'].includes(landing);

/** Returns the line that a log's row leads to. A log that misses the moment has only its first or last record. */
export const lineOfLog = ({ marked, nearest }: LogHits): Hit | undefined => marked ?? nearest;

/** Says what a marked line has in common with the pivot: `about server 3`. Empty if only its time or its finding. */
export function markReason({ marked }: LogHits, answer: Correlation): string {
  if (marked?.rule === 'session') return t('same session');
  if (marked?.rule !== 'connection') return '';
  const server = marked.isOtherEnd ? writerNames(answer)(answer.pivot) : '';
  return server === '' ? t('same connection') : t('about {server}', { server });
}

/** The rules that choose a marked line, the best first. */
const RULES: readonly (Mark['rule'] | undefined)[] = [
  'connection',
  'session',
  'cause',
  'warning',
  'nearest',
  undefined,
];

const distanceOf = (log: LogHits): number => Math.abs(lineOfLog(log)?.deltaMs ?? Number.MAX_VALUE);

/** Sorts logs by their marked lines: the other end first, then by rule, and then the nearest. */
export const byMark = (a: LogHits, b: LogHits): number =>
  Number(b.marked?.isOtherEnd === true) - Number(a.marked?.isOtherEnd === true) ||
  RULES.indexOf(a.marked?.rule) - RULES.indexOf(b.marked?.rule) ||
  distanceOf(a) - distanceOf(b);

/** Says whether a log is in the file at hand, which may hold several. */
export type IsInFile = (logUri: string) => boolean;

/** Finds the log that stands for a file. Undefined if the answer has none, as for the file of its pivot. */
export function logInFile(
  { logs, openLogs = [] }: Pick<Correlation, 'logs' | 'openLogs'>,
  isInFile: IsInFile,
): LogHits | undefined {
  const bestOf = (some: readonly LogHits[]): LogHits | undefined =>
    some.filter(({ uri }) => isInFile(uri)).sort(byMark)[0];
  return bestOf(openLogs) ?? bestOf(logs);
}

/** Finds the part of the same rotated log to show in place of this one: that with the other end, or with the moment. */
export function betterPartOf(log: LogHits, { logs }: Pick<Correlation, 'logs'>): LogHits | undefined {
  const parts = logs.filter(({ set, marked }) => marked && set && set.newest === log.set?.newest);
  const [best] = parts.sort(byMark);
  const isBetter = !log.marked || (best?.marked?.isOtherEnd && !log.marked.isOtherEnd);
  return isBetter ? best : undefined;
}
