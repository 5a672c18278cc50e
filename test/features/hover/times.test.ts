import { gcLogUntil } from '../../support/clientLogs.ts';
import { type Files, runs, serverLog, starts } from '../../support/diagnosis.ts';
import { hoverIn, type HoverSetup } from '../../support/hoverIn.ts';
import { uptimeGcLog } from '../../support/lines.ts';
import { table } from '../../support/table.ts';

/** Puts the cursor on the timestamp at 10:01:00, between records at other times. */
const between = (before: string[], after: string[]): Files => ({
  'zk-1/zookeeper.log': `${serverLog(1, ...before.map(runs))}<|>${serverLog(1, ...['10:01:00', ...after].map(runs))}`,
});
const rowsWith =
  (labels: RegExp, setup?: HoverSetup) =>
  async (files: Files): Promise<string> =>
    (await hoverIn(files, setup))
      .split('\n')
      .filter((row) => labels.test(row))
      .join('\n');

table("a timestamp's gaps", rowsWith(/^Gaps/), [
  [
    'have milliseconds below a minute',
    between(['10:00:00.001'], ['10:01:10']),
    'Gaps | +59.999 s since the previous entry · 10.000 s until the next entry',
  ],
  [
    'have none from a minute',
    between(['10:00:00'], ['10:01:09.999']),
    'Gaps | +1 min since the previous entry · 9.999 s until the next entry',
  ],
  [
    'are negative if records are out of order',
    between(['10:01:11.305'], ['10:00:40']),
    'Gaps | −11.305 s since the previous entry · −20.000 s until the next entry',
  ],
  ['are one at the start of a log', between([], ['10:01:01']), 'Gaps | 1.000 s until the next entry'],
  ['are none for the only record', between([], []), ''],
]);

const zones = { '**/zk-1/*': '+08:00', '**/zk-2/*': 'UTC', '**/zk-3/*': '+01:00' };
const others = Object.fromEntries(
  [2, 3].map((myid) => [`zk-${myid}/zookeeper.log`, serverLog(myid, runs('10:00:00'))]),
);

table(
  "a timestamp's hover in VS Code",
  (files: Files) => hoverIn(files, { isVsCode: true, settings: { zones } }),
  [
    [
      'has UTC once, the other time zones, and a link',
      { ...between(['10:00:59'], []), ...others },
      `
2026-03-02 10:01:00.000 +08:00 · Monday
UTC | 02:01:00.000 UTC
+01:00 | 2026-03-02 03:01:00.000 +01:00
Time zone | +08:00 set by you for "**/zk-1/*"
Gaps | +1.000 s since the previous entry
Correlate around this line → zk-1/zookeeper.log:2`,
    ],
    [
      'has only the uptime of an undated GC log',
      { 'zk-1/gc.log': uptimeGcLog.replace('5.000', '<|>5.000') },
      `
JVM uptime 00:00:05.000
Date and time | unknown: no nearby server log shows when this JVM started`,
    ],
  ],
);

/** A GC log with uptimes, of a JVM that ends when its server's log does. */
const datedByStart = (cursorAt: string): Files => ({
  'zk-1/zookeeper.log': serverLog(1, starts('10:00:01'), runs('10:00:09.900')),
  'zk-1/gc.log': `[5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 1000.000ms
[10.000s][info][gc,heap,exit]  Metaspace       used 9793K, committed 9984K, reserved 1114112K
`.replace(cursorAt, `<|>${cursorAt}`),
});

table('the hover in a GC log that was dated from its server', rowsWith(/^(?:Time|Started|Ended|Date)/), [
  [
    'says so on the uptime',
    datedByStart('5.000'),
    `
Date and time | 2026-03-02 10:00:04.900 UTC
Time | UTC dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.004 s (assumed)`,
  ],
  [
    'says so on a pause',
    datedByStart('Pause Young'),
    `
Started | 2026-03-02 10:00:03.900 UTC
Ended | 2026-03-02 10:00:04.900 UTC
Time | UTC dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.004 s (assumed)`,
  ],
  ['does not on a level', datedByStart('info'), ''],
]);

const corrected = { settings: { zones: { '*': 'UTC' }, clockOffsets: { '**/zk-1/*': 2_000 } } };
const gcLogAt = (text: string): Files => ({
  'zk-1/gc.log': gcLogUntil('10:00:20').replace(text, `<|>${text}`),
});

table('the hover in a log whose clock is corrected', rowsWith(/^(?:Started|Ended|Clock)/, corrected), [
  [
    'has the true times of a pause',
    gcLogAt('Pause Full'),
    `
Started | 2026-03-02 09:59:58.000 UTC
Ended | 2026-03-02 10:00:18.000 UTC
Clock | corrected by −2.000 s`,
  ],
  ['does not mention the clock without a time', gcLogAt('info'), ''],
]);
