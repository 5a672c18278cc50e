import { t } from '#translate';
import { cached } from '../log/cached.ts';
import type { FileHead, Recognition } from '../log/format.ts';
import { unknownJsonText } from './exports/exportTexts.ts';
import { journalModeAdvice } from './exports/journalModes.ts';
import { isJsonExport } from './exports/jsonExport.ts';
import { resolveDayMonthOrder } from './layouts/dates.ts';
import { hasMessageName } from './layouts/json.ts';
import { promptOn } from './notes/prompts.ts';
import { learnEpochPosition } from './timed/epochPosition.ts';
import { findDate, findTime } from './timed/findDate.ts';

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
const UNIX_TIME = /\b1\d{9}\b|^\W?1\d{12}\b/;
/** The id, a thread or a logger of a server. A list of processes has only its main class. */
const SERVER_LINE = /\[myid[:=]\d{0,20}\]|\b(?:zookeeper\.server|o\.a\.z\.s)\.(?![\w.]{0,40}Main\b)/;
/** A field of YAML or XML. No logging configuration helps to read those. */
const FIELD = /^[\s-]{0,40}(?:[a-z_]\w{0,40}: |<\w)/;
const COMMENT = /^\s{0,40}(?:#|\/\/|<!--)/;
export const CLICKHOUSE_KEEPER =
  /> (?:RaftInstance|Keeper(?:Server|StateMachine|Dispatcher|TCPHandler|LogStore|StateManager)): /;
/** Part of a day in any style, or a Unix time. */
const ANY_DAY = /\b20\d\d\b|\d\/\d\d\/\d|\b1\d{9}/;
const LEADING_TIME = /^\W{0,2}(\d\d:\d\d:\d\d)\b/;

/** Explains why no format accepted a file. `isDated` means that it is read as another program's log. */
export function refusalOf(head: FileHead, refusals: readonly Recognition[], isDated = false): Refusal {
  const lines = nonBlankLines(head);
  const specific = specificRefusal(head);
  if (specific) return specific;
  const isMostlyTimed = lines.filter(hasTime).length >= lines.length / 2;
  // The commands of a shell transcript are read as changes.
  const isLog = ((isMostlyTimed || (!isDated && hasTimedEntries(lines))) && !hasPrompt(lines)) || undefined;
  const partialMatch = refusals.find(({ isPartialMatch }) => isPartialMatch);
  const serverLines = hasPrompt(lines) ? [] : lines.filter((line) => SERVER_LINE.test(line));
  const [serverLine = ''] = serverLines;
  if (serverLine.startsWith('{"') && !hasMessageName(serverLine))
    return { reason: unknownJsonText(head), isLog: true };
  if (partialMatch && (isDated || !FIELD.test(serverLine))) return { reason: partialMatch.reason, isLog };
  if (isDated) return { reason: genericReason(refusals), isLog };
  if (serverLines.some((line) => isLog ?? hasTime(line)))
    return {
      reason: t(
        "the file has a server's lines in an unsupported form; export them as JSON, CSV or plain text",
      ),
      isLog: true,
    };
  if (!isLog) return { reason: genericReason(refusals), isLog };
  return { reason: whyUndated(head) ?? t('too few lines have a timestamp of their own'), isLog };
}

const hasTime = (line: string): boolean => findTime(line) !== null || UNIX_TIME.test(line);

/** Whether lines have a shell prompt. */
export const hasPrompt = (lines: readonly string[]): boolean =>
  lines.some((line) => line.includes('@') && promptOn(line)?.shellHost !== undefined);

/** Whether a time is on the first line, or recurs in one place, as in the output of `top`. */
function hasTimedEntries(lines: readonly string[]): boolean {
  const columns = lines.map((line) => (COMMENT.test(line) ? undefined : findTime(line)?.index));
  const timed = columns.filter((column) => column !== undefined);
  return columns[0] !== undefined || new Set(timed).size < timed.length;
}

/** Says that most of a file's times have no date that can be read. Undefined if they have, or if it has no times. */
export function whyUndated({ lines }: FileHead): string | undefined {
  const times = lines.flatMap((line) => {
    const time = findTime(line);
    if (!time) return [];
    const date = findDate(line);
    return { text: time[0], isDated: date !== undefined && date.start <= time.index };
  });
  const undated = times.filter(({ isDated }) => !isDated);
  return undated[0] && undated.length * 2 > times.length
    ? t('the timestamps ({0}) are incomplete, or their dates were not understood', undated[0].text)
    : undefined;
}

/**
 * Names a specific obstacle, such as missing timestamps. Undefined if the file is simply not a supported log.
 */
export const specificRefusalOf = (head: FileHead): string | undefined => specificRefusal(head)?.reason;

const specificRefusal = cached((head: FileHead) => findSpecificRefusal(nonBlankLines(head)));

const LEADING_DATE = /^\W{0,2}(?:1\d{9}(?:\d{3})?|\d{1,2}[/.-]\d{1,2}[/.-]\d{4})\b/;

/**
 * Whether a rejected file has dates in an unsupported format: at least half of its records start with one.
 */
export function hasUnreadDates({ lines }: FileHead): boolean {
  const records = lines.filter((line) => LEVEL.test(line));
  return records.length > 0 && records.filter((line) => LEADING_DATE.test(line)).length * 2 >= records.length;
}

/** logback reports its own start on the console. Only its errors say something about a server's log. */
const LOGBACK_STATUS = /^\d\d:\d\d:\d\d,\d{3} \|-(?:INFO|WARN) in /;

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
  const advice = journalModeAdvice({ lines });
  if (advice !== undefined) return { reason: advice, isLog: true };
  if (isJsonExport({ name: '', lines }))
    return {
      reason: t(
        'the file is a single JSON document (convert it to one record per line, oldest first, for example with `jq -c`)',
      ),
      isLog: true,
    };
  const withLevel = lines.filter((line) => LEVEL.test(line)).length;
  if (withLevel > 1 && withLevel >= lines.length / 4 && !lines.some(hasTime) && !learnEpochPosition(lines))
    return { reason: t('the lines have no timestamps'), isLog: true };
  // Only a server's log has no other logs that could settle the order.
  const serverDates = lines.flatMap((line) => (SERVER_LINE.test(line) && findDate(line)) || []);
  const [date, nextDate] = serverDates;
  if (
    date &&
    nextDate &&
    !resolveDayMonthOrder(
      date.style,
      serverDates.map(({ text }) => text),
    )
  )
    return {
      reason: t(
        'the date format ({0}) is ambiguous, because either the day or the month could come first',
        date.text.split(/[ ,]/, 1).join(''),
      ),
      isLog: true,
    };
  const timesOfDay = lines.flatMap((line) => LEADING_TIME.exec(line)?.[1] ?? []);
  if (timesOfDay.length > 0 && lines.every((line) => LOGBACK_STATUS.test(line) || !hasTime(line)))
    return { reason: t("the file has only logback's status lines"), isLog: false };
  if (
    timesOfDay.length > 1 &&
    timesOfDay.length >= lines.length / 2 &&
    lines.filter((line) => ANY_DAY.test(line)).length < lines.length / 2
  )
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
