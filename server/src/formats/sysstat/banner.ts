import { withoutTerminalCodes } from '../../log/copiedText.ts';
import type { DayOrder } from '../../log/format.ts';

/** The first line of a report: `Linux 6.1.0-18-amd64 (zk-1)  03/04/26  _x86_64_  (2 CPU)`. */
export interface Banner {
  readonly host: string;
  /** The three numbers of its date, in the order of the host's locale. */
  readonly date: readonly string[];
  /** The orders in which they are a date, the likeliest first. */
  readonly orders: readonly DayOrder['name'][];
}

const BANNER =
  /^\ufeff?Linux \S{1,100} \((\S{1,255})\)\s{1,20}\D{0,4}(\d{1,4})(\D{1,3})(\d\d?)\D{1,3}(\d{1,4})(?!\d)/;

export function bannerOn(line: string): Banner | undefined {
  const match = line.includes('Linux ') ? BANNER.exec(withoutTerminalCodes(line)) : null;
  if (!match) return undefined;
  const [, host = '', first = '', separator = '', second = '', third = ''] = match;
  const date = [first, second, third];
  const orders = ordersOf(first, separator).filter((order) => Number.isFinite(midnightOf(date, order)));
  return orders.length > 0 ? { host, date, orders } : undefined;
}

function ordersOf(first: string, separator: string): DayOrder['name'][] {
  if (first.length === 4) return ['ymd'];
  return separator === '/' ? ['mdy', 'dmy'] : ['dmy'];
}

/** Returns the stamp at which a day begins. NaN if there is no such day. */
export function midnightOf(date: readonly string[], order: DayOrder['name']): number {
  const [year = NaN, month = NaN, day = NaN] = ['y', 'm', 'd'].map((part) =>
    Number(date[order.indexOf(part)]),
  );
  const midnight = new Date(Date.UTC(year < 100 ? 2000 + year : year, month - 1, day));
  return midnight.getUTCMonth() === month - 1 && midnight.getUTCDate() === day ? midnight.getTime() : NaN;
}
