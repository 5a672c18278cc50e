import { withoutTerminalCodes } from '../../log/copiedText.ts';
import { DAY_MS, HOUR_MS } from '../../protocol/units.ts';
import { type Banner, bannerOn, midnightOf } from './banner.ts';

/** A time in any locale: `23:59:58`, `11:59:58 PM`, `23时59分58秒`, `下午 11時59分58秒`. */
const TIME = /^(上午|下午)? ?(\d\d?)[^\d\s]{1,2} ?(\d\d)[^\d\s]{1,2} ?(\d\d)[^\d\s]{0,2}(?: ([AP]M))?(?=\s)/i;
/** `pidstat -H` prints these, and so does `pidstat -h` before version 11.6. */
const UNIX_TIME = /^ ?1\d{9}(?=\s)/;
const UNTIMED_HEADING = /^# +Time(?=\s)/;
const NUMBER = /^-?\d[\d.,]*[%BkMGT]?$/;
/** A row of averages, in any language. */
const AVERAGE = /^[^\d\s]{1,20}[:：]\s/;
/** A row that is no measurement. */
export const EVENT = /^(?:LINUX RESTART|COM )/;
/** Daylight saving time and a step of the clock set it back by less than this. */
const MIN_MIDNIGHT_STEP_MS = 2 * HOUR_MS;

/**
 * Rewrites a report of sar, pidstat or mpstat line by line, so that each row has its date and the names of its
 * columns: `2026-03-05 00:00:01 CPU=all %user=26.87`. Headings and averages become empty lines.
 */
export class DatedRows {
  /** How many rows were rewritten. */
  count = 0;
  /** Whether a row had a Unix time, which is rewritten in UTC. */
  isUtc = false;
  #banner: Banner | undefined;
  /** The heading of the current table, and what precedes each of its cells: ` %user=`. */
  #table = '';
  #labels: readonly string[] = [];
  /** The last date and time that was written. Most rows repeat it. */
  #written = { ms: NaN, text: '' };
  /** The time of the last line of each table, in ms since the banner's midnight. `sar -A` starts each table anew. */
  readonly #lastOfTable = new Map<string, number>();
  /** The time of the last restart. No table after it begins earlier. */
  #start = 0;

  rewrite(written: string): string {
    const line = withoutTerminalCodes(written).trimEnd();
    const banner = bannerOn(line);
    if (banner) this.#begin(banner);
    if (banner || AVERAGE.test(line)) return '';
    const time = TIME.exec(line);
    const lead = (time ?? UNIX_TIME.exec(line) ?? UNTIMED_HEADING.exec(line))?.[0];
    if (!this.#banner || lead === undefined) return line;
    const text = line.slice(lead.length).trim();
    const cells = text.split(/\s+/);
    const isEvent = EVENT.test(text);
    const isHeading = !isEvent && !cells.some((cell) => NUMBER.test(cell));
    if (isHeading) this.#beginTable(cells);
    const ms = time ? this.#sinceMidnight(timeOfDay(time)) : undefined;
    if (isEvent && ms !== undefined) this.#start = ms;
    if (isHeading || (!isEvent && this.#labels.length === 0)) return '';
    this.count++;
    this.isUtc ||= ms === undefined;
    const stamp = ms === undefined ? isoText(Number(lead) * 1_000) : this.#stampAt(ms, this.#banner);
    return isEvent ? `${stamp} ${cells.join(' ')}` : stamp + withNames(cells, this.#labels);
  }

  #begin(banner: Banner): void {
    // The reports in one file have one locale.
    const known = banner.orders.filter((order) => this.#banner?.orders.includes(order));
    this.#banner = known.length > 0 ? { ...banner, orders: known } : banner;
    this.#beginTable([]);
    this.#written = { ms: NaN, text: '' };
    this.#lastOfTable.clear();
    this.#start = 0;
  }

  #beginTable(columns: readonly string[]): void {
    this.#table = columns.join(' ');
    this.#labels = columns.map((name) => ` ${name}=`);
  }

  #stampAt(ms: number, banner: Banner): string {
    if (ms !== this.#written.ms) this.#written = { ms, text: stampText(banner, ms) };
    return this.#written.text;
  }

  #sinceMidnight(msOfDay: number): number {
    const last = this.#lastOfTable.get(this.#table) ?? this.#start;
    const onSameDay = Math.floor(last / DAY_MS) * DAY_MS + msOfDay;
    const ms = onSameDay < last - MIN_MIDNIGHT_STEP_MS ? onSameDay + DAY_MS : onSameDay;
    this.#lastOfTable.set(this.#table, ms);
    return ms;
  }
}

function timeOfDay([, before, hours, minutes, seconds, after]: RegExpExecArray): number {
  const half = before ?? after?.toUpperCase();
  const isAfternoon = half === 'PM' || half === '下午';
  const hour = half === undefined ? Number(hours) : (Number(hours) % 12) + (isAfternoon ? 12 : 0);
  return ((hour * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
}

const isoText = (stamp: number): string => new Date(stamp).toISOString().slice(0, 19).replace('T', ' ');

/** A date that can be read in two orders stays as it is, with the days since: `03/04/26+1 00:00:01`. */
function stampText({ date, orders }: Banner, ms: number): string {
  const [order = 'ymd', otherOrder] = orders;
  if (otherOrder === undefined) return isoText(midnightOf(date, order) + ms);
  const days = Math.floor(ms / DAY_MS);
  return `${date.join('/')}${days > 0 ? `+${days}` : ''} ${isoText(ms).slice(11)}`;
}

/** The last column may have spaces, as a command with its arguments does. */
const withNames = (cells: readonly string[], labels: readonly string[]): string =>
  cells.reduce((text, cell, at) => text + (labels[at] ?? ' ') + cell, '');

/** Rewrites a report as its bytes arrive. */
export async function* datedChunks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const rows = new DatedRows();
  const decoder = new TextDecoder();
  let unfinished = '';
  for await (const chunk of chunks) {
    const lines = (unfinished + decoder.decode(chunk, { stream: true })).split('\n');
    unfinished = lines.pop() ?? '';
    yield Buffer.from(lines.reduce((text, line) => `${text}${rows.rewrite(line)}\n`, ''));
  }
  yield Buffer.from(rows.rewrite(unfinished));
}
