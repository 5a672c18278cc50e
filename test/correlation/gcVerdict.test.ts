import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { describe, it } from 'node:test';
import { findPauses } from '../../server/src/files/findPauses.ts';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { isLog, type LogFile } from '../../server/src/files/logFile.ts';
import { alreadyRead } from '../../server/src/files/passResults.ts';
import type { GcVerdict } from '../../server/src/protocol/correlation.ts';
import { correlateAround } from '../support/checkAround.ts';
import { LogFolder } from '../support/logFolder.ts';

const PIVOT = `
// zookeeper: node9/zookeeper.log
2023-10-24 10:32:31,666 [myid:] - INFO  [main:QuorumPeer@1000] - pivot<|>
`;
const SETTINGS = { zones: [{ pattern: 'zookeeper.log', value: '+08:00' }] };

/** Returns each server's GC verdict: whether it paused within `windowMs` (default 5 s) of 10:32:31.666. */
async function verdicts(
  logs: string,
  windowMs?: number,
  nodes: Readonly<Record<string, string>> = {},
): Promise<GcVerdict[]> {
  const options = windowMs === undefined ? {} : { options: { windowMs } };
  const { answer } = await correlateAround(PIVOT + logs, { settings: SETTINGS, nodes, ...options });
  return answer.gc ?? assert.fail('no verdicts');
}

async function checkText(
  logs: string,
  expected: string,
  windowMs?: number,
  nodes?: Readonly<Record<string, string>>,
): Promise<void> {
  const actual = (await verdicts(logs, windowMs, nodes)).map(
    ({ node, verdict, words }) => `${node ?? '?'} ${verdict}: ${words}`,
  );
  assert.equal(`\n${actual.join('\n')}\n`, expected);
}

/** Formats a pause as JDK 8 logs it. `second` is its start, in seconds after 10:32. */
const jdk8Pause = (second: string, ms: number, kind = 'Full GC (Ergonomics)'): string =>
  `2023-10-24T10:32:${second}+0800: 5.000: [${kind} [PSYoungGen: 10K->1K(20K)] [ParOldGen: 20K->20K(40K)] 30K->21K(60K), [Metaspace: 5K->5K(9K)], ${(ms / 1000).toFixed(7)} secs] [Times: user=0.00 sys=0.00, real=${(ms / 1000).toFixed(2)} secs]\n`;
/** Formats a pause as JDK 17 logs it. `second` is its end, in seconds after 10:32. */
const jdk17Pause = (second: string, ms: number, kind = 'Pause Full (Ergonomics)', id = 1): string =>
  `[2023-10-24T10:32:${second}+0800][5.000s][info][gc] GC(${id}) ${kind} 100M->20M(300M) ${ms.toFixed(3)}ms\n`;
const gc = (node: string, text: string, name = 'gc.log'): string => `// gc: ${node}/${name}\n${text}`;

describe('the GC verdict', () => {
  it('takes the timestamp as the start of a pause in JDK 8, and as its end in later versions', () =>
    checkText(
      gc('node7', jdk8Pause('30.156', 210)) +
        gc('node8', jdk17Pause('30.366', 210)) +
        gc('node9', jdk17Pause('33.000', 500)),
      `
node7 paused: 0.21 s Full GC (Ergonomics), ended 1.3 s before
node8 paused: 0.21 s Full GC (Ergonomics), ended 1.3 s before
node9 paused: 0.5 s Full GC (Ergonomics), started 0.834 s after
`,
    ));

  it('lists a server and its pauses once if its logs were collected twice', () =>
    checkText(
      gc('node8', jdk17Pause('30.366', 210)) +
        gc('zk-bj-08', jdk17Pause('30.366', 210), 'gc.log') +
        gc('zk-bj-08', jdk17Pause('33.000', 500), 'gc.log.1'),
      `
node8 paused: 0.5 s Full GC (Ergonomics), started 0.834 s after; 0.21 s Full GC (Ergonomics), ended 1.3 s before
node9 unknown: no GC log found for this server
`,
      undefined,
      // gc.log.1 is left out here, so only its folder assigns it to server 8.
      { 'node8/gc.log': '8 node8', 'zk-bj-08/gc.log': '8 node8' },
    ));

  it('says that there was no pause, and names the last one before', () =>
    checkText(
      gc('node7', jdk8Pause('01.000', 1200) + jdk8Pause('50.000', 3)) +
        gc('node8', jdk17Pause('20.000', 49.9) + jdk17Pause('31.000', 12) + jdk17Pause('40.000', 20)),
      `
node7 none: no pause over 50 ms within ±5 s; the previous pause (1.2 s Full GC (Ergonomics)) ended 29.5 s before
node8 none: no pause over 50 ms within ±5 s
node9 unknown: no GC log found for this server
`,
    ));

  it('names servers without a GC log, and logs that do not cover the time', () =>
    checkText(
      gc('node7', jdk8Pause('01.000', 20) + jdk8Pause('10.000', 20)) +
        gc('node8', jdk17Pause('55.000', 20) + jdk17Pause('58.000', 20)) +
        gc('node10', jdk17Pause('28.000', 20) + jdk17Pause('29.500', 20)) +
        gc('node2', jdk17Pause('03.000', 20), 'gc.log.0') +
        gc('node2', jdk17Pause('53.000', 20), 'gc.log'),
      `
node2 unknown: no GC log covers this time: gc.log.0 ends 28.7 s earlier, gc.log starts 21.3 s later
node7 unknown: no GC log covers this time: gc.log ends 21.7 s earlier
node8 unknown: no GC log covers this time: gc.log starts 23.3 s later
node9 unknown: no GC log found for this server
node10 unknown: no pause over 50 ms within ±5 s, but gc.log covers only the preceding 3.666 s, gc.log ends 2.166 s before
`,
    ));

  it('lists the pause that covers the correlated time first, and gives the total of all pauses', () =>
    checkText(
      gc(
        'node8',
        jdk17Pause('27.000', 100, 'Pause Young (Normal)', 1) +
          jdk17Pause('28.000', 300, 'Pause Young (Normal)', 2) +
          jdk17Pause('32.000', 800, 'Pause Full (Ergonomics)', 3) +
          jdk17Pause('34.000', 200, 'Pause Young (Normal)', 4) +
          jdk17Pause('59.000', 1, 'Pause Young (Normal)', 5),
      ),
      `
node8 paused: 0.8 s Full GC (Ergonomics), covers this time (from 0.466 s before to 0.334 s after); 0.3 s Young GC, ended 3.666 s before; 0.2 s Young GC, started 2.134 s after; and 1 more (1.4 s in total)
node9 unknown: no GC log found for this server
`,
    ));

  it('reports a 45 s pause that began long before the window', () =>
    checkText(
      gc('node8', jdk8Pause('00.000', 5) + jdk8Pause('05.000', 45_000) + jdk8Pause('55.000', 5)),
      `
node8 paused: 45 s Full GC (Ergonomics), covers this time (from 26.7 s before to 18.3 s after)
node9 unknown: no GC log found for this server
`,
      1_000,
    ));

  it('does not rule out pauses from a log that never prints any', () =>
    checkText(
      gc(
        'node8',
        '[2023-10-24T10:32:30.000+0800][5.000s][info][gc] Using The Z Garbage Collector\n' +
          '[2023-10-24T10:32:31.000+0800][6.000s][info][gc] GC(0) Garbage Collection (Warmup) 68M(71%)->18M(19%)\n' +
          '[2023-10-24T10:32:33.000+0800][8.000s][info][gc] GC(1) Garbage Collection (Warmup) 68M(71%)->18M(19%)\n',
      ) +
        gc(
          'node7',
          '[0.005s][info][gc] Using Serial\n[5.000s][info][gc] GC(1) Pause Young (Allocation Failure) 100M->20M(300M) 12.345ms\n',
        ),
      `
node7 unknown: no GC log covers this time: gc.log has only uptimes, no dates (no nearby server log shows when this JVM started)
node8 unknown: the GC log has no pause durations around this time, so a pause cannot be ruled out
node9 unknown: no GC log found for this server
`,
    ));

  it('counts a safepoint and the GC within it once', async () => {
    const log = gc(
      'node8',
      '[2023-10-24T10:32:30.900+0800][5.000s][info][gc] GC(1) Pause Full (Ergonomics) 100M->20M(300M) 500.000ms\n' +
        '[2023-10-24T10:32:31.000+0800][5.100s][info][safepoint] Safepoint "G1CollectForAllocation", Time since last: 1000000 ns, Reaching safepoint: 80000000 ns, At safepoint: 520000000 ns, Total: 600000000 ns\n' +
        '[2023-10-24T10:32:59.000+0800][9.100s][info][gc] GC(2) Pause Young (Normal) 100M->20M(300M) 1.000ms\n',
    );
    const [server8] = await verdicts(log);
    assert.deepEqual(
      server8?.pauses.map(({ from, to }) => to - from),
      [600],
    );
  });

  it('reads each block of a log once', async () => {
    const folder = new LogFolder({ 'node8/gc.log': jdk8Pause('30.156', 210) + jdk8Pause('50.000', 5) });
    const found = await new LogCatalogue().find(folder.uri('node8/gc.log'));
    assert.ok(isLog(found));
    let reads = 0;
    const counted: LogFile = { ...found, read: (use) => (reads++, found.read(use)) };
    const timeIndex = await found.timeIndex();
    const { min, max } = timeIndex.range ?? assert.fail();
    const first = await findPauses(counted, timeIndex, { from: min, to: max });
    assert.deepEqual([first.pauses.length, first.examinedCount, reads], [1, 2, 1]);
    assert.deepEqual(await findPauses(counted, timeIndex, { from: min, to: max }), first);
    assert.equal(reads, 1);
  });
});

describe('attributing a pause', () => {
  const server = '2023-10-24 10:32:20,000 [myid:4] - INFO  [main:QuorumPeer@1000] - LOOKING\n';

  it('does not blame the server for the pause of another JVM on its host', () =>
    checkText(
      `// zookeeper: host4/logs/zookeeper.log\n${server}` +
        gc('host4/logs', jdk17Pause('20.000', 3) + jdk17Pause('40.000', 4), 'zookeeper-gc.log') +
        gc('host4/logs', jdk17Pause('32.366', 2_000), 'broker-gc.log'),
      `
host4 none: no pause over 50 ms within ±5 s (zookeeper-gc.log); another JVM on the same host (broker-gc.log): 2 s Full GC (Ergonomics), covers this time (from 1.3 s before to 0.7 s after)
node9 unknown: no GC log found for this server
`,
    ));

  it("uses the server's pause monitor if there is no GC log", () =>
    checkText(
      `// zookeeper: host4/logs/zookeeper.log
${server}2023-10-24 10:32:32,666 [myid:4] - WARN  [JvmPauseMonitor:JvmPauseMonitor$JVMMonitor@198] - Detected pause in JVM or host machine (eg GC): pause of approximately 3000ms
No GCs detected
`,
      `
host4 paused: 3 s pause detected by the JVM pause monitor, covers this time (from 2 s before to 1 s after); no GC log found for this server
node9 unknown: no GC log found for this server
`,
    ));

  it("finds the pause monitor's line in the rotated file after the pause, and reads no later file", async () => {
    const paused = (time: string): string =>
      `2023-10-24 ${time} [myid:4] - WARN  [JvmPauseMonitor:JvmPauseMonitor$JVMMonitor@198] - Detected pause in JVM or host machine (eg GC): pause of approximately 60000ms\n`;
    const names = ['zookeeper.log.2', 'zookeeper.log.1', 'zookeeper.log'];
    const [before, next, later] = names.map((name) => `// zookeeper: host4/${name}\n`);
    let logs: readonly LogFile[] = [];
    const { answer } = await correlateAround(
      PIVOT + before! + server + next! + paused('10:33:10,000') + later! + paused('10:50:00,000'),
      {
        settings: { zones: [{ pattern: '*', value: '+08:00' }] },
        beforeQuery: (_, all) => void (logs = all),
      },
    );
    assert.match(answer.gc?.[0]?.words ?? '', /^1 min pause .* covers this time/);
    const read = logs.filter((log) => alreadyRead(log, 'scanLog')).map(({ path }) => basename(path!));
    assert.deepEqual(read, ['zookeeper.log', 'zookeeper.log.1']);
  });
});
