import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { findTimeInLine } from '../../server/src/workspace/changes/notedTime.ts';
import { detectAny } from '../../server/src/formats/detect.ts';
import { headOf } from '../support/section.ts';
import { type Property, property } from './property.ts';

/** The fields of a date, which need not exist. */
interface DateFields {
  readonly year: number;
  readonly month: number;
  readonly day: number;
  readonly hour: number;
  readonly minute: number;
  readonly second: number;
  readonly ms: number;
}

const dates: fc.Arbitrary<DateFields> = fc.record({
  year: fc.integer({ min: 1971, max: 2099 }),
  month: fc.integer({ min: 1, max: 13 }),
  day: fc.integer({ min: 1, max: 32 }),
  hour: fc.nat(23),
  minute: fc.nat(60),
  second: fc.nat(59),
  ms: fc.nat(999),
});

const twoDigits = (value: number): string => String(value).padStart(2, '0');

/** Converts the fields to epoch ms as if they were UTC. Undefined if the day or time does not exist. */
function momentOf({ year, month, day, hour, minute, second, ms }: DateFields): number | undefined {
  const date = new Date(Date.UTC(year, month - 1, day, hour, minute, second, ms));
  const isSame =
    date.getUTCMonth() === month - 1 && date.getUTCDate() === day && date.getUTCMinutes() === minute;
  return isSame ? date.getTime() : undefined;
}

/**
 * Log lines with `@` in place of the timestamp. Each comes with its separator between date and time, its
 * decimal mark, and its UTC offset.
 */
const LINES: readonly (readonly [line: string, between: string, point: string, offsetMinutes: number])[] = [
  ['@ [myid:8] - INFO  [main:QuorumPeer@1400] - LOOKING', ' ', ',', 0],
  ['@ [myid:8] - INFO  [main:QuorumPeer@1400] - LOOKING', 'T', ',', 0],
  ['@ INFO  [main] org.apache.zookeeper.server.quorum.QuorumPeer - LOOKING', ' ', ',', 0],
  ['zoo1_1  | @ [myid:1] - INFO  [main:QuorumPeer@1400] - LOOKING', ' ', ',', 0],
  ['[@+0800][5.013s][info][gc] GC(1) Pause Full (System.gc()) 24M->4M(256M) 8.912ms', 'T', '.', 480],
  ['@+0800: 5.000: [GC (Allocation Failure) 139776K->17472K(157248K), 0.0345678 secs]', 'T', '.', 480],
  ['@Z session 0x1 cxid 0x1 zxid 0x700000002 create /brokers, 88 bytes', 'T', '.', 0],
  ['@ ERROR [worker-1] c.e.Orders - order 2 failed', ' ', ',', 0],
];

const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Foo'.split(' ');

/** Dates in notes, as `date` and `systemctl` print them. */
const NOTE_DATES: readonly ((date: DateFields, clock: string) => string)[] = [
  ({ year, month, day }, clock) => `Mon ${MONTHS[month - 1] ?? ''} ${day} ${clock} CST ${year}`,
  ({ year, month, day }, clock) => `${year}年 ${month}月 ${day}日 星期一 ${clock} CST`,
  ({ year, month, day }, clock) => `${year}-${twoDigits(month)}-${twoDigits(day)} ${clock} CST`,
];

export const dateProperties: readonly Property[] = [
  property(
    'a dated line starts a record if and only if its date exists',
    fc.tuple(fc.constantFrom(...LINES), dates),
    ([[line, between, point, offsetMinutes], date]) => {
      const { year, month, day, hour, minute, second, ms } = date;
      const written = `${year}-${twoDigits(month)}-${twoDigits(day)}${between}${twoDigits(hour)}:${twoDigits(minute)}:${twoDigits(second)}${point}${String(ms).padStart(3, '0')}`;
      const valid = line.replace('@', `2023-10-24${between}10:32:31${point}666`);
      const found = detectAny(headOf(`${valid}\n${valid}\n`));
      assert.ok(found);
      const bytes = Buffer.from(line.replace('@', written));
      const stamp = found.dialect.headerFinder().stampAt(bytes, 0, bytes.length);
      const moment = momentOf(date);
      assert.equal(stamp, moment === undefined ? NaN : moment - offsetMinutes * 60_000);
    },
  ),
  property(
    'a time in notes is parsed if and only if its date exists',
    fc.tuple(fc.constantFrom(...NOTE_DATES), dates),
    ([written, date]) => {
      const clock = [date.hour, date.minute, date.second].map(twoDigits).join(':');
      const found = findTimeInLine(written(date, clock))?.wall;
      assert.equal(found, momentOf({ ...date, ms: 0 }));
    },
  ),
];
