import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findUnusual } from '../../../server/src/features/unusual/unusual.ts';
import type { Unusual } from '../../../server/src/protocol/unusual.ts';
import { captureOf } from '../../support/captureFile.ts';
import type { AnyFiles } from '../../support/diagnosis.ts';
import { tcpmonLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { timeAt } from '../../support/recurringDropouts.ts';
import { snapshotIn } from '../allLogs/support.ts';

const unusualIn = async (files: AnyFiles): Promise<Unusual> =>
  findUnusual(await snapshotIn(new LogFolder(files)), { findings: [] });

const rowsIn = async (files: AnyFiles): Promise<string[]> =>
  (await unusualIn(files)).rows.map(({ label, count, lines }) => `${label} ${count}: ${lines[0]?.text}`);

/** Every fifth second of ten minutes. */
const SECONDS = Array.from({ length: 120 }, (_, index) => 5 * index);

/** Writes a GC log with a young pause every 5 s, except where `events` has another. */
const gcLog = (events: Readonly<Record<number, string>>): string =>
  SECONDS.map((second, id) => {
    const text =
      events[second] ?? `GC(${id}) Pause Young (Allocation Failure) 90M->20M(300M) ${id % 9}.100ms`;
    return `[2026-03-02T${timeAt(second)}.000+0000][info][gc] ${text}\n`;
  }).join('');

describe('a GC log', () => {
  it('has a row for a full GC with a new cause, but none for a new kind of short pause', async () => {
    const rows = await rowsIn({
      'zk-1/gc.log': gcLog({
        200: 'GC(40) Pause Remark 90M->90M(300M) 2.000ms',
        400: 'GC(80) Pause Full (Heap Dump Initiated GC) 90M->20M(300M) 150.000ms',
      }),
    });
    assert.equal(rows.length, 1);
    assert.match(rows[0] ?? '', /^new 1: .*Full GC \(Heap Dump Initiated GC\)/);
  });

  it('has no row for full GCs that come steadily', async () => {
    const full = (second: number): [number, string] => [
      second,
      `GC(${second}) Pause Full (System.gc()) 90M->20M(300M) ${100 + second}.000ms`,
    ];
    const events = Object.fromEntries(SECONDS.filter((second) => second % 60 === 0).map(full));
    assert.deepEqual(await rowsIn({ 'zk-1/gc.log': gcLog(events) }), []);
  });

  it('has one row for the allocation stalls of all threads', async () => {
    const events = { 300: 'Allocation Stall (main) 250.000ms', 305: 'Allocation Stall (sender) 250.000ms' };
    assert.match((await rowsIn({ 'zk-1/gc.log': gcLog(events) })).join('\n'), /^new 2: .*Stall.*$/);
  });

  it('is compared at any size if that is asked for, and is named where another answer does not wait for it', async () => {
    const large = gcLog({ 400: 'GC(80) Pause Full (Heap Dump Initiated GC) 90M->20M(300M) 150.000ms' });
    const snapshot = await snapshotIn(
      new LogFolder({
        'zk-1/gc.log': gcLog({}),
        'zk-2/gc.log': large.replaceAll('\n', `${' '.repeat(150_000)}\n`),
      }),
    );
    const ask = async (scope: 'all' | 'quick'): Promise<unknown[]> => {
      const { records, rows, notes } = await findUnusual(snapshot, { findings: [], scope });
      return [
        records,
        rows.length,
        ...notes.map((note) => note.replace(/\S+(?=zk-2)/, '').replaceAll('\\', '/')),
      ];
    };
    const note = 'These large files are compared only when you ask for Unusual: zk-2/gc.log.';
    assert.deepEqual(await ask('quick'), [SECONDS.length, 0, note]);
    assert.deepEqual(await ask('all'), [2 * SECONDS.length, 1]);
    assert.deepEqual(await ask('quick'), [2 * SECONDS.length, 1]);
  });
});

it('a capture has one row for retransmissions, whatever they carry', async () => {
  const packet = (second: number, sequence: number, message: string): string =>
    `${timeAt(second)}.000000 10.0.0.5:2888 > 10.0.0.3:43002 [P.] seq ${sequence} win 501 ${message}`;
  const handshakes = SECONDS.map(
    (second) => `${timeAt(second)}.500000 10.0.0.9:${40_000 + second} > 10.0.0.5:2181 [S] seq 0 win 501`,
  );
  const packets = SECONDS.flatMap((second, index) => {
    const message = second === 400 ? 'COMMIT 0x1' : 'PING 0x1';
    const times = second === 300 || second === 400 ? [second, second + 1] : [second];
    return times.map((at) => packet(at, 1 + 20 * index, message));
  });
  const capture = Buffer.from(captureOf([...packets, ...handshakes].sort().join('\n')));
  assert.match((await rowsIn({ 'zk-1/quorum.pcap': capture })).join('\n'), /^new 2: .*retransmission.*$/);
});

it('a tcpmon export has a row for a single retransmission', async () => {
  const lines = Array.from({ length: 600 }, (_, second) =>
    tcpmonLine(1_772_445_600 + second).replace('Total=1', `Total=${second < 400 ? 1 : 4}`),
  );
  assert.match(
    (await rowsIn({ 'zk-1/metrics.txt': lines.join('') })).join('\n'),
    /^rare 1: RetransTotal 4 .*$/,
  );
});
