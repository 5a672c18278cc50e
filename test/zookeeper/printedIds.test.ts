import { printedForms, printedZxids, readSessionId } from '../../server/src/zookeeper/ids.ts';
import { table } from '../support/table.ts';

table('a search for a session looks for', (id: bigint) => printedForms(id).join(' '), [
  [
    'hex, decimal and the Base64 of a ping',
    0x100007a1b2c0001n,
    '100007a1b2c0001 100007A1B2C0001 72058118479806465 AQAAehssAAE',
  ],
  [
    'both decimals of a server above 127',
    0xff00007a1b2c0001n,
    'ff00007a1b2c0001 FF00007A1B2C0001 -72057069596049407 18374687004113502209 /wAAehssAAE',
  ],
]);

table('a search for a zxid looks for', (zxid: bigint) => printedZxids(zxid).join(' '), [
  ['hex and decimal', 0x1000000ffn, '1000000ff 1000000FF 4294967551'],
  [
    'the sign of a special value',
    2n ** 64n - 1n,
    'ffffffffffffffff FFFFFFFFFFFFFFFF 18446744073709551615 -1',
  ],
]);

function clockOf([id, loggedAt]: [bigint, string?]): string {
  const { clock, reason } = readSessionId(id, loggedAt ? Date.parse(loggedAt) : undefined);
  return `${clock}: ${reason}`;
}

/** Created by server 1 in May 2013. */
const OLD_ID = 0x13e5c2f1a2b0001n;

table("a session id's timestamp", clockOf, [
  [
    'is absent from a plain counter',
    [4_711n],
    'unknown: This id has no myid and no timestamp. ClickHouse Keeper numbers its sessions like this.',
  ],
  [
    'is an uptime from the first second',
    [1_000n << 16n],
    'monotonic: The timestamp is host uptime (ZooKeeper 3.4.11+ and 3.5.1+). Read as a date, it would fall before 2014-12-25.',
  ],
  [
    'is an early date if the log is from that time',
    [OLD_ID, '2013-06-01'],
    'epoch: The timestamp is wall-clock time. It fits the date of the log.',
  ],
  [
    'is an uptime in a later log',
    [OLD_ID, '2026-03-02'],
    'monotonic: The timestamp is host uptime (ZooKeeper 3.4.11+ and 3.5.1+). Read as a date, it would fall before 2014-12-25.',
  ],
  [
    'comes with no myid after an overflow',
    [0xff8b5c2f1a2b0001n],
    'epoch: The timestamp is wall-clock time (ZooKeeper 3.4.10 and earlier, and 3.5.0). Read as host uptime, it would exceed ten years. ZooKeeper 3.4.5 and earlier start every id created since April 2022 with ff, whatever the myid.',
  ],
]);
