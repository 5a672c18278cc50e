import { t } from '@vscode/l10n';
import type { FileHead, Recognition } from '../log/format.ts';
import { isJsonExport } from './layouts/jsonExport.ts';

/** Why a file is not a supported log. */
export interface Refusal {
  readonly reason: string;
  /**
   * Whether the content shows that the file is a log, although unsupported. Undefined if the content is
   * inconclusive, so that the file name has to decide.
   */
  readonly isLog: boolean | undefined;
}

const LEVEL = /\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b/;
const TIME = /\b\d{1,2}:\d\d:\d\d\b|\b1\d{9}\b|^\W?1\d{12}\b|\b\d{6} \d{6}\b/;
/** A date such as `05/06/2023`, in which either the day or the month may come first. */
const AMBIGUOUS_DATE = /^\W{0,2}((?:(?:0?\d|1[0-2])[/-]){2}\d{4}),? \d/;
const CLICKHOUSE_KEEPER =
  /> (?:RaftInstance|Keeper(?:Server|StateMachine|Dispatcher|TCPHandler|LogStore|StateManager)): /;
const LEADING_TIME = /^\W{0,2}(\d\d:\d\d:\d\d)\b/;

/** Explains why no format accepted a file. The reason is about the whole file, not about a single line. */
export function refusalOf(head: FileHead, refusals: readonly Recognition[]): Refusal {
  const lines = nonBlankLines(head);
  return (
    findSpecificRefusal(lines) ?? {
      reason: refusals.find(({ isPartialMatch }) => isPartialMatch)?.reason ?? genericReason(refusals),
      isLog: lines.filter((line) => TIME.test(line)).length >= lines.length / 2 || undefined,
    }
  );
}

/**
 * Names a specific obstacle, such as missing timestamps. Undefined if the file is simply not a supported log.
 */
export const specificRefusalOf = (head: FileHead): string | undefined =>
  findSpecificRefusal(nonBlankLines(head))?.reason;

const LEADING_DATE = /^\W{0,2}(?:1\d{9}(?:\d{3})?|\d{1,2}[/.-]\d{1,2}[/.-]\d{4})\b/;

/**
 * Whether a rejected file has dates in an unsupported format: at least half of its records start with one.
 */
export function hasUnreadDates({ lines }: FileHead): boolean {
  const records = lines.filter((line) => LEVEL.test(line));
  return records.length > 0 && records.filter((line) => LEADING_DATE.test(line)).length * 2 >= records.length;
}

const nonBlankLines = ({ lines }: FileHead): string[] =>
  lines.map((line) => line.replaceAll('\0', '')).filter((line) => line.trim() !== '');

function findSpecificRefusal(lines: readonly string[]): Refusal | undefined {
  if (lines.length === 0) return { reason: t('the file is empty'), isLog: false };
  if (lines.slice(0, 5).some((line) => line.includes('<verbosegc')))
    return { reason: t('OpenJ9 GC logs (XML) are not supported'), isLog: true };
  if (lines.some((line) => CLICKHOUSE_KEEPER.test(line)))
    return {
      reason: t("this is ClickHouse Keeper's log. Keeper is not ZooKeeper, and its logs are not supported"),
      isLog: true,
    };
  if (isJsonExport({ name: '', lines }))
    return {
      reason: t(
        'the file is a single JSON document (convert it to one record per line, oldest first, for example with `jq -c`)',
      ),
      isLog: true,
    };
  const withLevel = lines.filter((line) => LEVEL.test(line)).length;
  if (!lines.some((line) => TIME.test(line)) && withLevel > 1 && withLevel >= lines.length / 4)
    return { reason: t('the lines have no timestamps'), isLog: true };
  const ambiguousDates = lines.flatMap((line) => AMBIGUOUS_DATE.exec(line)?.[1] ?? []);
  if (ambiguousDates.length > 1 && ambiguousDates.length >= lines.length / 2)
    return {
      reason: t(
        'the date format ({0}) is ambiguous, because either the day or the month could come first',
        ambiguousDates[0] ?? '',
      ),
      isLog: true,
    };
  const timesOfDay = lines.flatMap((line) => LEADING_TIME.exec(line)?.[1] ?? []);
  if (timesOfDay.length > 1 && timesOfDay.length >= lines.length / 2)
    return { reason: t('the timestamps ({0}) have no date', timesOfDay[0] ?? ''), isLog: true };
  return undefined;
}

function genericReason(refusals: readonly Recognition[]): string {
  const titles = refusals
    .filter(({ format }) => !format.isBinary)
    .map(({ format }) => format.title)
    .sort()
    .map((title) => t(title));
  return t('the file is not a {0} or {1}', titles.slice(0, -1).join(t(', ')), titles.at(-1) ?? '');
}
