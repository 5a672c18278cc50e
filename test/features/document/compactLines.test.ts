// The compact view of layouts that are not ZooKeeper's own.
import { compactView } from '../../../server/src/features/document/compactView.ts';
import { detectAny } from '../../../server/src/formats/detect.ts';
import { lineSource } from '../../support/hover.ts';
import { headOf } from '../../support/section.ts';
import { table } from '../../support/table.ts';

/** Draws the last of some lines, with dimmed text in ‹›. */
function drawnLast(lines: readonly string[]): string {
  const text = `${lines.join('\n')}\n`;
  const last = lines.length - 1;
  const ranges = compactView(lineSource(text), detectAny(headOf(text))!.dialect, {
    fromLine: last,
    toLine: last + 1,
    offsetMinutes: 0,
  });
  return ranges
    .toSorted((a, b) => b.start - a.start || b.end - a.end)
    .reduce(
      (line, { start, end, text: shown = '', isDimmed }) =>
        line.slice(0, start) + (isDimmed ? `‹${line.slice(start, end)}›` : shown) + line.slice(end),
      lines[last]!,
    );
}

const drawn = (line: string): string => drawnLast([line, line, line]);

table("another program's line keeps its time, level and message", drawn, [
  [
    'after a thread and a logger',
    '2026-03-02 10:00:01,250 [pool-1-thread-12] WARN  com.example.shop.Orders - Order 7 failed',
    '10:00:01,250 … WARN  … Order 7 failed',
  ],
  [
    'after a thread and a dash',
    '2026-03-02 10:00:01,250 [myid:3] - ERROR [main:Orders@12] - Order 7 failed',
    '10:00:01,250 … ERROR … Order 7 failed',
  ],
  [
    'with the level in brackets',
    '2026-03-02 10:00:01.250 [WARNING] com.example.shop.Orders: Order 7 failed',
    '10:00:01.250 WARNING … Order 7 failed',
  ],
  [
    'with the level first',
    'SEVERE 2026-03-02 10:00:01,250 [main] com.example.shop.Orders - Order 7 failed',
    'SEVERE … 10:00:01,250 … Order 7 failed',
  ],
  [
    "with ClickHouse's level",
    '2026.03.02 10:00:01.250000 [ 812 ] {} <Warning> ZooKeeperClient: Order 7 failed',
    '10:00:01.250000 … Warning ZooKeeperClient: Order 7 failed',
  ],
  [
    "with glog's level",
    'W0302 10:00:01.250000    812 orders.go:41] Order 7 failed',
    'W … 10:00:01.250000    812 orders.go:41] Order 7 failed',
  ],
  [
    'as JSON',
    '{"time":"2026-03-02T10:00:01.250Z","level":"warn","logger":"orders","message":"Order 7 failed"}',
    '10:00:01.250 … warn … Order 7 failed"}',
  ],
  [
    'as JSON with an escaped message',
    String.raw`{"time":"2026-03-02T10:00:01.250Z","level":"warn","logger":"orders","message":"Order \"7\" failed"}`,
    '10:00:01.250 … warn … Order \\"7\\" failed"}',
  ],
  [
    'without the many fields of its component',
    '[2026-03-02 10:00:01,250] INFO [ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating partition orders-0 (kafka.server.ReplicaFetcherThread)',
    '10:00:01,250 INFO [ReplicaFetcher … ] Truncating partition orders-0 (kafka.server.ReplicaFetcherThread)',
  ],
  [
    'with the few fields of its component',
    '[2026-03-02 10:00:01,250] INFO [Controller id=2] Starting (kafka.controller.KafkaController)',
    '10:00:01,250 INFO [Controller id=2] Starting (kafka.controller.KafkaController)',
  ],
]);

const HOST = '2026-03-02T10:00:01.250123+00:00 shop1';
const inSyslog = (rest: string): string =>
  drawnLast([`${HOST} cron[7]: Started`, `${HOST} sshd[8]: Accepted`, `${HOST} ${rest}`]);

table('a line of a syslog keeps one time, and its program', inSyslog, [
  ['without a process id', 'kernel: Out of memory', '10:00:01.250 … kernel: Out of memory'],
  [
    "without the program's own date",
    'orders[41]: [2026-03-02 10:00:01,249] WARN Order 7 failed',
    '10:00:01.250 … orders … WARN Order 7 failed',
  ],
  [
    'without a date with slashes and a dash',
    'orders[41]: 2026/03/02T10:00:01Z - ERROR Order 7 failed',
    '10:00:01.250 … orders … ERROR Order 7 failed',
  ],
  [
    'without the end of a start script',
    'kafka-server-start.sh[41]: Starting',
    '10:00:01.250 … kafka … Starting',
  ],
  ['also of a script without an extension', 'orders-start[41]: Starting', '10:00:01.250 … orders … Starting'],
  [
    'with a name that only has such a part',
    'quick-start-guide[41]: Starting',
    '10:00:01.250 … quick-start-guide … Starting',
  ],
]);

const ofProcesses = (pids: readonly number[]): string =>
  drawnLast(pids.map((pid) => `${HOST} orders[${pid}]: 2026-03-02 10:00:01,249 INFO Order 7 paid`));

table('a line of a syslog keeps its process id', ofProcesses, [
  ['if two processes write in turn', [41, 42, 41], '10:00:01.250 … orders 41 … INFO Order 7 paid'],
  ['not after a restart', [41, 41, 42, 42, 42], '10:00:01.250 … orders … INFO Order 7 paid'],
]);

table(
  'a line of a syslog keeps its time',
  (time: string) =>
    drawnLast(
      ['cron[7]: Started', 'sshd[8]: Accepted', 'kernel: Out of memory'].map(
        (rest) => `${time} shop1 ${rest}`,
      ),
    ),
  [
    ['without a fraction', 'Mar  2 10:00:01', '10:00:01 … kernel: Out of memory'],
    ['in seconds since 1970', '1772445601.250123', '1772445601.250 … kernel: Out of memory'],
  ],
);
