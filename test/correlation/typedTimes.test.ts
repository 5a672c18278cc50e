import { resolveRange, resolveTime } from '../../server/src/correlation/resolveTime.ts';
import {
  defaultsBeside,
  type TimeDefaults,
  timeDefaults,
} from '../../server/src/correlation/timeDefaults.ts';
import { gcLogUntil, hbaseLog } from '../support/clientLogs.ts';
import { ensemble, type Files } from '../support/diagnosis.ts';
import { uptimeGcLog } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { table } from '../support/table.ts';
import { createWorkspace } from '../support/workspace.ts';

const iso = (ms: number | undefined): string =>
  ms === undefined ? 'open' : new Date(ms).toISOString().slice(5, 23);
const messageOf = (error: Error): string => error.message;

/** Logs in a time zone, between two times in UTC. */
const logsOf = (from: string, to: string, name = 'UTC', assumed = false): TimeDefaults => ({
  zone: () => Promise.resolve({ name, reason: 'of the logs', assumed }),
  span: () => Promise.resolve({ from: Date.parse(`2026-${from}Z`), to: Date.parse(`2026-${to}Z`) }),
});
const NIGHT = logsOf('03-02T22:00', '03-03T02:00');
const WEEKS = logsOf('03-01T00:00', '03-20T23:00');

const reading = ([text, defaults]: [string, TimeDefaults]): Promise<string> =>
  resolveTime(text, defaults).then(
    ({ from, to, lengthMs, zone }) =>
      `${iso(from)} to ${iso(to)}, ${lengthMs} ms, ${zone.name} ${zone.reason}${zone.assumed ? '?' : ''}`,
    messageOf,
  );

table('a typed time', reading, [
  [
    'is on the day that the logs cover',
    ['01:00', NIGHT],
    '03-03T01:00:00.000 to 03-03T01:00:59.999, 60000 ms, UTC of the logs',
  ],
  [
    'may be a minute before the logs',
    ['21:59:00', NIGHT],
    '03-02T21:59:00.000 to 03-02T21:59:00.000, 0 ms, UTC of the logs',
  ],
  [
    'may be a minute after the logs',
    ['02:01:00', NIGHT],
    '03-03T02:01:00.000 to 03-03T02:01:00.000, 0 ms, UTC of the logs',
  ],
  [
    'needs a date if the logs miss it on both days',
    ['02:01:01', NIGHT],
    'The logs cover several days. Add one of these dates to "02:01:01": 2026-03-02, 2026-03-03.',
  ],
  [
    'needs one of ten dates',
    ['12:00', logsOf('03-01T00:00', '03-10T23:00')],
    'The logs cover several days. Add one of these dates to "12:00": 2026-03-01, 2026-03-02, 2026-03-03, 2026-03-04, 2026-03-05, 2026-03-06, 2026-03-07, 2026-03-08, 2026-03-09, 2026-03-10.',
  ],
  [
    'needs one of many dates',
    ['12:00', WEEKS],
    'The logs cover several days. Add one of these dates to "12:00": 2026-03-01, …, 2026-03-12, 2026-03-13, 2026-03-14, 2026-03-15, 2026-03-16, 2026-03-17, 2026-03-18, 2026-03-19, 2026-03-20.',
  ],
  [
    'needs a year if no log covers its day',
    ['Apr 5 12:00', WEEKS],
    'No log covers "Apr 5 12:00". Enter the full date, as in 2023-10-24 10:32.',
  ],
  [
    'needs a date without logs',
    ['12:00', { ...NIGHT, span: () => Promise.resolve(undefined) }],
    'No log covers "12:00". Enter the full date, as in 2023-10-24 10:32.',
  ],
  [
    'may have day and month in either order',
    ['03/04/2026 12:00', NIGHT],
    'The date in "03/04/2026 12:00" is ambiguous. Enter one of these: 2026-03-04, 2026-04-03.',
  ],
  [
    'is a day of 23 hours when the clocks change',
    ['2026-03-08', logsOf('03-01T00:00', '03-20T23:00', 'America/New_York')],
    '03-08T05:00:00.000 to 03-09T03:59:59.999, 82800000 ms, America/New_York of the logs',
  ],
  [
    'has the offset of an abbreviation',
    ['2026-03-02 12:00:00 JST', NIGHT],
    '03-02T03:00:00.000 to 03-02T03:00:00.000, 0 ms, +09:00 as entered',
  ],
  [
    'keeps the name of a time zone',
    ['2026-03-02 12:00:00 Europe/Berlin', NIGHT],
    '03-02T11:00:00.000 to 03-02T11:00:00.000, 0 ms, Europe/Berlin as entered',
  ],
  [
    'takes an ambiguous abbreviation from the logs',
    ['2026-03-02 12:00:00 CST', logsOf('03-02T00:00', '03-03T00:00', 'Asia/Shanghai')],
    '03-02T04:00:00.000 to 03-02T04:00:00.000, 0 ms, +08:00 as entered',
  ],
  [
    'does not, if their time zone is assumed',
    ['2026-03-02 12:00:00 CST', logsOf('03-02T00:00', '03-03T00:00', 'Asia/Shanghai', true)],
    'The time zone CST is ambiguous. Replace it with one of these offsets: +08:00, -06:00.',
  ],
  [
    'is refused if it is none',
    ['soon', NIGHT],
    '"soon" is not a valid time. Enter a time such as 10:32, 2023-10-24 or 2023-10-24 10:32:31 +08:00.',
  ],
]);

table('a typed interval', reading, [
  [
    'may span midnight',
    ['23:50/00:10', NIGHT],
    '03-02T23:50:00.000 to 03-03T00:10:59.999, 1260000 ms, UTC of the logs',
  ],
  [
    'may be one instant',
    ['23:50:00/23:50:00', NIGHT],
    '03-02T23:50:00.000 to 03-02T23:50:00.000, 0 ms, UTC of the logs',
  ],
  [
    'ends on the day of its start',
    ['2026-03-05 10:00/10:30', WEEKS],
    '03-05T10:00:00.000 to 03-05T10:30:59.999, 1860000 ms, UTC of the logs',
  ],
  [
    'starts within a day of its end',
    ['23:00/2026-03-05 01:00', WEEKS],
    '03-04T23:00:00.000 to 03-05T01:00:59.999, 7260000 ms, UTC of the logs',
  ],
  [
    'needs a date in logs of many days',
    ['10:00/10:30', logsOf('03-01T00:00', '03-02T23:00')],
    'The logs cover several days. Add one of these dates to "10:00/10:30": 2026-03-01, 2026-03-02.',
  ],
  [
    'is refused if it is reversed',
    ['2026-03-05 10:00/2026-03-04 10:00', WEEKS],
    '"2026-03-05 10:00/2026-03-04 10:00" ends before it starts.',
  ],
]);

const range = ([from, to]: [string?, string?]): Promise<string> =>
  resolveRange(from || undefined, to, WEEKS).then(
    (ends) => `${iso(ends.from)} to ${iso(ends.to)}`,
    messageOf,
  );

table('a range', range, [
  ['may have no end at all', [], 'open to open'],
  ['begins with its first day', ['2026-03-05'], '03-05T00:00:00.000 to open'],
  ['includes its last day', ['', '2026-03-05'], 'open to 03-05T23:59:59.999'],
  [
    'names the end that lacks a date',
    ['2026-02-05 10:00', '11:00'],
    'The logs cover several days. Add one of these dates to "11:00": 2026-03-01, …, 2026-03-12, 2026-03-13, 2026-03-14, 2026-03-15, 2026-03-16, 2026-03-17, 2026-03-18, 2026-03-19, 2026-03-20.',
  ],
  [
    'names the start that is no time',
    ['soon', '11:00'],
    '"soon" is not a valid time. Enter a time such as 10:32, 2023-10-24 or 2023-10-24 10:32:31 +08:00.',
  ],
]);

/** Says what a time takes from some logs, if it is typed beside one of them or beside none. */
async function defaultsIn([files, beside]: [Files, string?]): Promise<string> {
  const folder = new LogFolder(files);
  const snapshot = await createWorkspace(folder, {
    zones: [
      { pattern: '**/zk-1/*', value: '+01:00' },
      { pattern: '**/zk-2/*', value: '+02:00' },
      { pattern: '**/zk-3/*', value: '+01:00' },
      { pattern: '**/app.log', value: '+03:00' },
    ],
  }).snapshot();
  const defaults = beside ? await defaultsBeside(snapshot, folder.uri(beside)) : timeDefaults(snapshot);
  const { name, assumed } = await defaults.zone();
  const span = await defaults.span();
  return `${name}${assumed ? ' assumed' : ''}, ${iso(span?.from)} to ${iso(span?.to)}`;
}

const APPLICATION = { 'app.log': hbaseLog('05:00:00 Up', '23:00:00 Down') };

table('a typed time takes its time zone and its days', defaultsIn, [
  [
    'from the server logs',
    [{ ...ensemble(), ...APPLICATION }],
    '+01:00, 03-02T08:00:00.000 to 03-02T09:05:00.000',
  ],
  [
    'from the log that it is typed beside',
    [ensemble(), 'zk-2/zookeeper.log'],
    '+02:00, 03-02T08:00:00.000 to 03-02T09:05:00.000',
  ],
  [
    'from other logs, if there are no server logs',
    [APPLICATION],
    '+03:00, 03-02T02:00:00.000 to 03-02T20:00:00.000',
  ],
  [
    'from a GC log with dates',
    [{ 'gc.log': gcLogUntil('10:00:00', '+0530'), 'old/gc.log': uptimeGcLog }],
    '+05:30, 03-02T04:30:00.000 to 03-02T04:30:00.900',
  ],
  [
    'from nothing, without logs',
    [{ 'notes.txt': 'Nothing yet.\n' }, 'notes.txt'],
    'UTC assumed, open to open',
  ],
]);
