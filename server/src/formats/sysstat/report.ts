import { t } from '#translate';
import type { DayOrder, Dialect, FileHead } from '../../log/format.ts';
import { NO_STAMP, type Stamp, stamp } from '../../log/instant.ts';
import type { LogRecord } from '../../log/record.ts';
import { DAY_MS, HOUR_MS } from '../../protocol/units.ts';
import type { Recognised } from '../recognised.ts';
import { genericLog } from '../timed/index.ts';
import { bannerOn, midnightOf } from './banner.ts';
import { DatedRows, EVENT } from './datedRows.ts';

/** A report of sar, pidstat or mpstat. Its dialect reads the lines of {@link DatedRows}. */
export interface SysstatReport {
  readonly host: string;
  readonly recognition: Recognised;
}

/** A shell prompt or a title may come before the banner. */
const MAX_BANNER_LINE = 5;

/** Recognises a report by its banner and its first row. iostat has the same banner, but no such rows. */
export function sysstatReportIn({ name: fileName, lines }: FileHead): SysstatReport | undefined {
  const banner = lines.slice(0, MAX_BANNER_LINE).map(bannerOn).find(Boolean);
  if (!banner) return undefined;
  const rows = new DatedRows();
  for (const line of lines) if (rows.count === 0) rows.rewrite(line);
  if (rows.count === 0) return undefined;
  const example = banner.date.join('/');
  const dayOrders = banner.orders.map((name): DayOrder => {
    const first = stamp(midnightOf(banner.date, name));
    const day = rows.isUtc ? undefined : dayOfDailyReport(fileName, first);
    return { name, example, first, dialect: { ...dialectOf(name, rows.isUtc), ...(day && { day }) } };
  });
  const [{ dialect, first }, other] = dayOrders as [DayOrder, ...DayOrder[]];
  const isAmbiguous = other !== undefined && other.first !== first && !rows.isUtc;
  return {
    host: banner.host,
    recognition: {
      format: genericLog,
      confidence: 1,
      reason: t('the file is a report of sar, pidstat or mpstat'),
      dialect: isAmbiguous ? { ...dialect, dayOrders } : dialect,
      isRestored: true,
    },
  };
}

/** `sa2` writes `sar24` or `sar20260324`, and users convert the data file `sa24` to `sa24.txt`. */
export const DAILY_REPORT_NAME = /^sar?(?:\d{6})?(\d\d)(?:\.txt)?$/;

/** Returns the day of a report that is named after it. Its last rows may be from just after midnight. */
function dayOfDailyReport(name: string, midnight: Stamp): Dialect['day'] {
  const isNamedAfterDay = Number(DAILY_REPORT_NAME.exec(name)?.[1]) === new Date(midnight).getUTCDate();
  return isNamedAfterDay ? { from: midnight, to: stamp(midnight + DAY_MS + HOUR_MS) } : undefined;
}

const DATED_ROW = /^(\d{1,4})[-/](\d\d?)[-/](\d{1,4})(?:\+(\d{1,4}))? ([0-2]\d):([0-5]\d):([0-5]\d) /;
const MAX_STAMP_LENGTH = 30;
const decoder = new TextDecoder();

function dialectOf(order: DayOrder['name'], isUtc: boolean): Dialect {
  function stampOn(line: string): Stamp {
    const [, first = '', second = '', third = '', days = 0, hours, minutes, seconds] =
      DATED_ROW.exec(line) ?? [];
    if (hours === undefined) return NO_STAMP;
    const midnight = midnightOf([first, second, third], first.length === 4 ? 'ymd' : order);
    const secondOfDay = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
    return stamp(midnight + Number(days) * DAY_MS + secondOfDay * 1_000);
  }
  return {
    name: 'sysstat report',
    timeBase: isUtc ? 'utc' : 'local',
    resolution: 1_000,
    isAverage: ({ message }) => !EVENT.test(message),
    hasUniformHeaders: true,
    headerFinder: () => ({
      stampAt: (bytes, start, end) =>
        stampOn(decoder.decode(bytes.subarray(start, Math.min(end, start + MAX_STAMP_LENGTH)))),
    }),
    read: ({ firstLine, lines, offsets }) =>
      lines.flatMap((text, index): LogRecord[] => {
        const at = stampOn(text);
        if (Number.isNaN(at)) return [];
        const line = firstLine + index;
        const message = text.replace(DATED_ROW, '');
        return [{ line, endLine: line, byteOffset: offsets[index] ?? 0, stamp: at, message, fields: {} }];
      }),
    tokens: () => [],
  };
}
