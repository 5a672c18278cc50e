// What a correlation says about logs that are rotated, damaged or undated.
import { hbaseLog } from '../support/clientLogs.ts';
import { correlateIn } from '../support/correlateIn.ts';
import { type AnyFiles, ensemble, runs, serverLog } from '../support/diagnosis.ts';
import { table } from '../support/table.ts';
import { transactionLog } from '../support/transactionLog.ts';

/** Describes each of some logs beside a healthy ensemble, around a time. */
async function explanations([time, files]: [string, AnyFiles]): Promise<string> {
  const { answer, nameOf } = await correlateIn({ files: { ...ensemble(), ...files }, time });
  return answer.logs
    .filter(({ uri }) => nameOf(uri) in files)
    .map(
      ({ uri, landing, explanation, set }) =>
        `${nameOf(uri)}${set ? ` (${set.part} of ${set.of})` : ''} ${landing}: ${explanation}`,
    )
    .sort()
    .join('\n');
}

const from = (first: string, last: string): string => serverLog(4, runs(first), runs(last));
const part = (number: number): string => `zk-4/zookeeper.log${number === 0 ? '' : `.${number}`}`;
const THREE_PARTS = {
  [part(2)]: from('10:00:00', '10:01:00'),
  [part(1)]: from('10:02:00', '10:03:00'),
  [part(0)]: from('10:04:00', '10:05:00'),
};

table('each file of a rotated log', explanations, [
  [
    'names the one that has the time',
    ['10:04:30', THREE_PARTS],
    `
zk-4/zookeeper.log (3 of 3) silent: nothing logged from 30 s before to 30 s after
zk-4/zookeeper.log.1 (2 of 3) ends-before: ends 1 min 30 s earlier (10:03:00 UTC); continues in zookeeper.log
zk-4/zookeeper.log.2 (1 of 3) ends-before: ends 3 min 30 s earlier (10:01:00 UTC); this time is in zookeeper.log`,
  ],
  [
    'also if that is the oldest',
    ['10:00:00', THREE_PARTS],
    `
zk-4/zookeeper.log (3 of 3) starts-after: starts 4 min later (10:04:00 UTC); this time is in zookeeper.log.2
zk-4/zookeeper.log.1 (2 of 3) starts-after: starts 2 min later (10:02:00 UTC); this time is in zookeeper.log.2
zk-4/zookeeper.log.2 (1 of 3) exact: same millisecond`,
  ],
  [
    'says how far its neighbour is, between two',
    ['10:01:02', THREE_PARTS],
    `
zk-4/zookeeper.log (3 of 3) starts-after: starts 2 min 58 s later (10:04:00 UTC); the oldest rotated file is zookeeper.log.2
zk-4/zookeeper.log.1 (2 of 3) starts-after: starts 58 s later (10:02:00 UTC); continued from zookeeper.log.2, which ends 2 s before this time
zk-4/zookeeper.log.2 (1 of 3) before: 2 s before, the last entry in this file; continues in zookeeper.log.1, which starts 58 s after this time`,
  ],
  [
    'names the oldest, before all',
    ['09:00:00', THREE_PARTS],
    `
zk-4/zookeeper.log (3 of 3) starts-after: starts 1 h 4 min later (10:04:00 UTC); the oldest rotated file is zookeeper.log.2
zk-4/zookeeper.log.1 (2 of 3) starts-after: starts 1 h 2 min later (10:02:00 UTC); the oldest rotated file is zookeeper.log.2
zk-4/zookeeper.log.2 (1 of 3) starts-after: starts 1 h later (10:00:00 UTC)`,
  ],
  [
    'names a missing one',
    ['10:02:00', { [part(2)]: from('10:00:00', '10:01:00'), [part(0)]: from('10:04:00', '10:05:00') }],
    `
zk-4/zookeeper.log (2 of 2) starts-after: starts 2 min later (10:04:00 UTC); continued from zookeeper.log.2, which ends 1 min before this time; zookeeper.log.1 is missing
zk-4/zookeeper.log.2 (1 of 2) ends-before: ends 1 min earlier (10:01:00 UTC); continues in zookeeper.log, which starts 2 min after this time; zookeeper.log.1 is missing`,
  ],
  [
    'names several missing ones',
    ['10:02:00', { [part(4)]: from('10:00:00', '10:01:00'), [part(0)]: from('10:04:00', '10:05:00') }],
    `
zk-4/zookeeper.log (2 of 2) starts-after: starts 2 min later (10:04:00 UTC); continued from zookeeper.log.4, which ends 1 min before this time; zookeeper.log.3 to zookeeper.log.1 are missing
zk-4/zookeeper.log.4 (1 of 2) ends-before: ends 1 min earlier (10:01:00 UTC); continues in zookeeper.log, which starts 2 min after this time; zookeeper.log.3 to zookeeper.log.1 are missing`,
  ],
  [
    'says that another overlaps it',
    ['10:02:30', { [part(1)]: from('10:00:00', '10:03:00'), [part(0)]: from('10:02:00', '10:05:00') }],
    `
zk-4/zookeeper.log (2 of 2) silent: nothing logged from 30 s before to 2 min 30 s after; zookeeper.log.1 also covers this time (the files overlap by 1 min)
zk-4/zookeeper.log.1 (1 of 2) silent: nothing logged from 2 min 30 s before to 30 s after; zookeeper.log also covers this time (the files overlap by 1 min)`,
  ],
]);

const entries = (...seconds: number[]): Buffer =>
  transactionLog(
    seconds
      .map((second) => `2026-03-02T10:02:0${second}.000Z 0x1 0x1 ${0x100000000 + second} setData /a`)
      .join('\n'),
  );
const withFlippedByte = (bytes: Buffer, ...offsets: number[]): Buffer =>
  Buffer.from(bytes.map((byte, offset) => (offsets.includes(offset) ? byte ^ 1 : byte)));

table('a log that cannot be used in full', explanations, [
  [
    'says that it is corrupt',
    ['10:02:02', { 'zk-1/version-2/log.100000001': withFlippedByte(entries(1, 2, 3, 4), 100) }],
    'zk-1/version-2/log.100000001 before: 1 s before; corrupt: transactions with a wrong checksum (possibly corrupt): 1',
  ],
  [
    'says that it has no dates',
    [
      '10:02:00',
      {
        'zk-1/gc.log':
          '[GC (Allocation Failure) [PSYoungGen: 2324K->1477K(4121K)] 14612K->13763K(16409K), 0.0120000 secs]\n',
      },
    ],
    'zk-1/gc.log no-time: has no timestamps',
  ],
]);

/** Returns the place and text that a correlation starts from. */
async function startOf(files: AnyFiles): Promise<string> {
  const { answer, placeOf } = await correlateIn({ files: { ...ensemble(), ...files } });
  const { uri, line = -1, text, instant } = answer.pivot;
  return `${new Date(instant).toISOString().slice(11, 19)} ${uri ? placeOf({ uri, line }) : 'a time'}: ${text}`;
}

const QUOTED = serverLog(1, '10:02:00 WARN Plugin: failed');
const notes = (text: string): AnyFiles => ({ 'notes.md': `# Notes\n\n\`\`\`\n${text}\`\`\`\n` });
const APPLICATION = hbaseLog('10:01:00 Order 7 failed', '10:01:05 Order 8 failed', '10:01:09 Order 9 failed');

table('a correlation starts', startOf, [
  ['at a quoted record', notes(`<|>${QUOTED}`), '10:02:00 notes.md#L4:4: failed'],
  [
    'at the record of a quoted exception',
    notes(`${QUOTED}<|>java.io.IOException: Broken\n`),
    '10:02:00 notes.md#L4:4: failed · java.io.IOException: Broken',
  ],
  [
    'at that record, although its text has a date',
    notes(`${QUOTED}<|>java.io.IOException: Expired since 2026-03-02 09:00:00\n`),
    '10:02:00 notes.md#L4:4: failed · java.io.IOException: Expired since 2026-03-02 09:00:00',
  ],
  [
    'at the date of a quoted line in another layout',
    notes(`${QUOTED}<|>2026-03-02 10:03:00 something else\n`),
    '10:03:00 a time: 2026-03-02 10:03:00',
  ],
  [
    'at the time in a sentence',
    { 'notes.md': '<|>We were paged at 2026-03-02 10:03:30.\n' },
    '10:03:30 a time: 2026-03-02 10:03:30',
  ],
  [
    'at the time above a sentence',
    { 'notes.md': '- 2026-03-02 10:03:30 paged\r\n<|>  and restarted it\r\n' },
    '10:03:30 a time: 2026-03-02 10:03:30',
  ],
  [
    'at the original of a line that a syslog repeats',
    {
      'shop1/app.log': APPLICATION,
      'shop1/syslog': APPLICATION.replace('2026-03-02 10:01:05', '<|>2026-03-02 10:01:05').replaceAll(
        /^(<\|>)?(\S+) (\S{8})/gm,
        '$1$2T$3.000+00:00 shop1 app[41]: $2 $3',
      ),
    },
    '10:01:05 shop1/app.log:2: [regionserver/rs1:16020] hbase.Server: Order 8 failed',
  ],
]);
