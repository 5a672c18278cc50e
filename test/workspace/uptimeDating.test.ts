import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { formatIso } from '../../server/src/log/zone.ts';
import { chunksOf, eachRecord } from '../../server/src/reading/records/eachRecord.ts';
import { clocksOf } from '../../server/src/workspace/clocks/zones.ts';
import { dateLogs } from '../../server/src/workspace/dating/dating.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import { checkAround } from '../support/checkAround.ts';
import { checkHover } from '../support/hover.ts';
import { LogFolder } from '../support/logFolder.ts';

const SHANGHAI = { zones: [{ pattern: '*', value: '+08:00' }] };

const serverLine = (time: string, message: string, name = 'main:QuorumPeer'): string =>
  `2023-10-24 ${time} [myid:] - INFO  [${name}@1000] - ${message}`;

/** Returns the first line that a starting server logs. */
const start = (time: string): string =>
  serverLine(time, 'Reading configuration from: /etc/zoo.cfg', 'main:QuorumPeerConfig');

const pause = (uptime: string, ms: string, id = 1): string =>
  `[${uptime}s][info][gc] GC(${id}) Pause Young (Allocation Failure) 100M->20M(300M) ${ms}ms`;
const exitLine = (uptime: string): string =>
  `[${uptime}s][info][gc,heap,exit]  Metaspace       used 9793K, committed 9984K, reserved 1114112K`;
const text = (...lines: string[]): string => `${lines.join('\n')}\n`;

/** Checks the date given to each uptime-only log's first record and its source, or why there is none. */
async function checkDating(
  files: Record<string, string>,
  expected: Record<string, string>,
  settings: Partial<Settings> = SHANGHAI,
  server?: string,
): Promise<void> {
  const folder = new LogFolder(files);
  const all = { ...DEFAULT_SETTINGS, ...settings };
  const opened = await new LogCatalogue().findAll(Object.keys(files).map((name) => folder.uri(name)));
  assert.deepEqual(opened.unusable, []);
  const servers = server === undefined ? undefined : new Map(opened.logs.map(({ uri }) => [uri, server]));
  const logs = await dateLogs(opened.logs, all, undefined, servers);
  const clocks = await clocksOf(logs, all);
  const actual: Record<string, string> = {};
  for (const name of Object.keys(expected)) {
    const log = logs.find(({ uri }) => uri === folder.uri(name))!;
    const clock = clocks.get(log.uri)!;
    const { range } = await log.timeIndex();
    const first =
      log.dialect.timeBase === 'utc' && range ? formatIso(clock.toInstant(range.min), '+08:00') : '-';
    actual[name] = clock.undated ?? `${first} ${clock.zone.reason}${clock.zone.assumed ? ' (assumed)' : ''}`;
  }
  assert.deepEqual(actual, expected);
}

const DATED_FROM_SERVER =
  'dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.204 s (assumed)';

describe('the start of a JVM whose GC log has only uptimes', () => {
  it("comes from its server's log, narrowed down by its pauses", () =>
    checkDating(
      {
        'node8/gc.log': text(
          pause('5.000', '1000.000'),
          pause('8.000', '1000.000', 2),
          pause('9.500', '400.000', 3),
          exitLine('10.050'),
        ),
        // The JVM started at 10:00:00. These lines surround its pauses at 4–5 s, 7–8 s and 9.1–9.5 s.
        'node8/log/zookeeper.log': text(
          start('10:00:01,000'),
          ...[
            '10:00:03,990',
            '10:00:05,010',
            '10:00:06,990',
            '10:00:08,010',
            '10:00:09,090',
            '10:00:09,510',
          ].map((time) => serverLine(time, 'LOOKING')),
          serverLine('10:00:10,045', 'FOLLOWING'),
        ),
      },
      {
        'node8/gc.log':
          '2023-10-24T10:00:05.000+08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 17 ms (assumed)',
      },
    ));

  it('uses the time zone of the server log, and the offset set for the server', () =>
    checkDating(
      {
        'node8/gc.log': text(pause('5.000', '1000.000'), exitLine('10.000')),
        'node8/log/zookeeper.log': text(start('10:00:01,000'), serverLine('10:00:09,900', 'bye')),
      },
      {
        'node8/gc.log':
          '2023-10-24T10:00:03.900+08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.004 s (assumed)',
      },
      { ...SHANGHAI, offsets: [{ pattern: 'node8', value: 1000 }] },
    ));

  it('is found for both copies of a server that was collected twice', () => {
    const gcLog = text(pause('5.000', '1000.000'), exitLine('10.000'));
    const log = text(start('10:00:01,000'), serverLine('10:00:09,900', 'bye'));
    const dated = `2023-10-24T10:00:04.900+08:00 ${DATED_FROM_SERVER.replace('1.204', '1.004')}`;
    return checkDating(
      { 'node8/gc.log': gcLog, 'node8/zookeeper.log': log, 'zk-8/gc.log': gcLog, 'zk-8/zookeeper.log': log },
      { 'node8/gc.log': dated, 'zk-8/gc.log': dated },
      SHANGHAI,
      '8',
    );
  });

  it('is marked as assumed if the time zone of the server log is assumed', () =>
    checkDating(
      {
        'node8/gc.log': text(pause('5.000', '1000.000'), exitLine('10.000')),
        'node8/log/zookeeper.log': text(start('10:00:01,000'), serverLine('10:00:09,900', 'bye')),
        'node9/log/zookeeper.log': text(start('10:00:01,000')),
        'node9/gc.log': text(`[2023-10-24T10:00:00.000+0800]${pause('5.000', '1000.000')}`),
      },
      {
        'node8/gc.log':
          '2023-10-24T10:00:04.900+08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), time zone +08:00 assumed, because this log has no time zone and the only log with a UTC offset uses +08:00, ± 1.004 s (assumed)',
      },
      {},
    ));

  it('is that of the server run with a matching length', () =>
    checkDating(
      {
        'node8/gc.log.1': text(pause('5.000', '9.000'), exitLine('300.000')),
        'node8/gc.log': text(pause('5.000', '9.000'), exitLine('20.000')),
        'node8/log/zookeeper.log': text(
          start('10:00:01,000'),
          serverLine('10:04:59,500', 'bye'),
          start('10:05:05,000'),
          serverLine('10:05:24,000', 'bye'),
        ),
      },
      {
        'node8/gc.log.1':
          '2023-10-24T10:00:04.700+08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.204 s (assumed)',
        'node8/gc.log':
          '2023-10-24T10:05:08.950+08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 0.954 s (assumed)',
      },
    ));

  it('counts once if both the console output and the log file record it', () =>
    checkDating(
      {
        'node8/gc.log': text(pause('5.000', '9.000'), exitLine('10.000')),
        'node8/zookeeper.out': text(start('10:00:01,000'), serverLine('10:00:09,900', 'bye')),
        'node8/zookeeper.log': text(start('10:00:01,000'), serverLine('10:00:09,900', 'bye')),
      },
      {
        'node8/gc.log':
          '2023-10-24T10:00:04.900+08:00 dated from the server start in the nearby ZooKeeper server logs (zookeeper.out, zookeeper.log), ± 1.004 s (assumed)',
      },
    ));

  it('is shared by the files of a rotation set that continue each other', () =>
    checkDating(
      {
        'node8/gc.log.0': text(pause('5.000', '9.000'), pause('300.000', '9.000', 2)),
        'node8/gc.log.1': text(pause('305.000', '9.000', 3), pause('600.000', '9.000', 4)),
        'node8/gc.log': text(pause('603.000', '9.000', 5), exitLine('900.000')),
        'node8/log/zookeeper.log': text(start('10:00:01,000'), serverLine('10:14:59,500', 'bye')),
      },
      {
        'node8/gc.log.0': `2023-10-24T10:00:04.700+08:00 ${DATED_FROM_SERVER}`,
        'node8/gc.log.1': `2023-10-24T10:05:04.700+08:00 ${DATED_FROM_SERVER}`,
        'node8/gc.log': `2023-10-24T10:10:02.700+08:00 ${DATED_FROM_SERVER}`,
      },
    ));

  it('is unknown if two server starts match equally well', () =>
    checkDating(
      {
        'node8/gc.log.1': text(pause('5.000', '9.000'), pause('6.000', '9.000', 2)),
        'node8/zookeeper.log': text(
          start('10:00:01,000'),
          start('10:05:05,000'),
          serverLine('10:10:00,000', 'LOOKING'),
        ),
      },
      {
        'node8/gc.log.1':
          '2 server starts in the nearby ZooKeeper server log (zookeeper.log) match this JVM run equally well',
      },
    ));

  it('is unknown if the JVM exited long before the server log ends', () =>
    checkDating(
      {
        'node8/gc.log': text(pause('5.000', '9.000'), exitLine('20.000')),
        'node8/zookeeper.log': text(start('10:00:01,000'), serverLine('10:04:59,500', 'bye')),
      },
      {
        'node8/gc.log':
          'no server start in the nearby ZooKeeper server log (zookeeper.log) matches this JVM run',
      },
    ));

  it('is unknown if the server logged during the GC pauses', () =>
    checkDating(
      {
        'node8/gc.log': text(pause('20.000', '10000.000')),
        'node8/zookeeper.log': text(
          start('10:00:01,000'),
          ...Array.from({ length: 30 }, (_, second) =>
            serverLine(`10:00:${String(second + 2).padStart(2, '0')},000`, 'LOOKING'),
          ),
        ),
      },
      {
        'node8/gc.log':
          'no server start in the nearby ZooKeeper server log (zookeeper.log) matches this JVM run',
      },
    ));

  it('is unknown if nothing confirms the only logged start, and the server was also running before it', () =>
    checkDating(
      {
        'node8/gc.log': text(pause('5.000', '9.000')),
        'node8/zookeeper.log': text(
          serverLine('09:00:00,000', 'LOOKING'),
          start('10:00:01,000'),
          serverLine('10:10:00,000', 'bye'),
        ),
      },
      {
        'node8/gc.log':
          'could not confirm that the server start in the nearby ZooKeeper server log (zookeeper.log) belongs to this JVM run',
      },
    ));

  it('is unknown without a server start, or without a server log', () =>
    checkDating(
      {
        'node7/gc.log': text(pause('5.000', '9.000')),
        'node8/gc.log': text(pause('5.000', '9.000')),
        'node8/zookeeper.log': text(serverLine('10:00:00,000', 'LOOKING')),
      },
      {
        'node7/gc.log': 'no nearby server log shows when this JVM started',
        'node8/gc.log': 'the nearby ZooKeeper server log (zookeeper.log) shows no server start',
      },
    ));

  it("is not taken from another server's log in the same folder", () =>
    checkDating(
      {
        'collected/gc-8.log': text(pause('5.000', '9.000')),
        'collected/zk-8.log': text(start('10:00:01,000')),
        'collected/zk-9.log': text(start('10:00:01,000')),
      },
      { 'collected/gc-8.log': 'no nearby server log shows when this JVM started' },
    ));
});

const legacyPause = (uptime: string): string =>
  `${uptime}: [GC (Allocation Failure) ${uptime}: [DefNew: 144922K->4957K(157376K), 0.0059715 secs] 243454K->103767K(506944K), 0.0060672 secs] [Times: user=0.01 sys=0.00, real=0.00 secs]`;

describe('the start of a JVM according to its own logs', () => {
  it('is the date minus the uptime of a line that has both, even far into the file', () => {
    const before = Array.from({ length: 4_000 }, (_, index) => legacyPause(`${100 + index}.000`));
    return checkDating(
      { 'node8/gc.log': text(...before, `2023-10-24T11:30:00.000+0800: ${legacyPause('4200.000')}`) },
      {
        'node8/gc.log':
          '2023-10-24T10:21:40.000+08:00 dated from lines that have both a date and an uptime, ± 1 ms',
      },
    );
  });

  it('is bounded by the rotation messages at both ends of a file', () =>
    checkDating(
      {
        'node8/gc.log.1': text(
          '2023-10-24 10:00:00 GC log file created /var/log/gc.log.1',
          legacyPause('3600.500'),
          legacyPause('7100.000'),
          '2023-10-24 10:58:22 GC log file has reached the maximum size. Saved as /var/log/gc.log.1',
        ),
      },
      {
        'node8/gc.log.1':
          '2023-10-24T10:00:01.750+08:00 dated from the log rotation messages (time zone +08:00 set by you for "*"), ± 1.75 s (assumed)',
      },
    ));

  it('is bounded by the last line of one rotated file and the first of the next', () =>
    checkDating(
      {
        'node8/gc.log.0': text(
          legacyPause('100.000'),
          legacyPause('3599.000'),
          '2023-10-24 10:00:00 GC log file has reached the maximum size. Saved as /var/log/gc.log.0',
        ),
        'node8/gc.log.1.current': text(
          '2023-10-24 10:00:00 GC log file created /var/log/gc.log.1',
          legacyPause('3600.500'),
        ),
      },
      {
        'node8/gc.log.1.current':
          '2023-10-24T10:00:01.250+08:00 dated from the log rotation messages (time zone +08:00 set by you for "*"), ± 1.25 s (assumed)',
        'node8/gc.log.0': 'no nearby server log shows when this JVM started',
      },
    ));

  it('is not taken from a "log file created" line that may be minutes older than the first GC', () =>
    checkDating(
      {
        'node8/gc.log': text(
          '2023-10-24 10:00:00 GC log file created /var/log/gc.log',
          legacyPause('253.161'),
        ),
      },
      { 'node8/gc.log': 'no nearby server log shows when this JVM started' },
    ));
});

const TWO_RUNS = `
// gc: node8/gc.log
${pause('5.000', '900.000')}
${pause('299.000', '900.000', 2)}
${exitLine('300.000')}
${pause('5.000', '900.000')}
${pause('19.000', '900.000', 2)}
${exitLine('20.000')}
// zookeeper: node8/zookeeper.log
${start('10:00:01,000')}
${serverLine('10:04:59,500', 'bye')}
${start('10:05:05,000')}
${serverLine('10:05:24,000', 'bye')}
`;

describe('a GC log whose uptimes were converted to dates', () => {
  it('appears in a correlation, with the source and uncertainty of its dates', () =>
    checkAround(
      TWO_RUNS,
      `
at 10:05:09.000 +08:00: 2023-10-24T10:05:09+08:00
node8/gc.log before: same time, within the margin of error; dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.006 s; this time may fall within a pause of 0.9 s
  +08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.006 s (assumed)
  · −0.050 s :4 WARN Young GC (Allocation Failure) 0.900 s, 100 MB → 20 MB of 300 MB
node8/zookeeper.log before: 4 s before
  +08:00 set by you for "*"
  · −4.000 s :3 INFO Reading configuration from: /etc/zoo.cfg
`,
      { time: '2023-10-24T10:05:09+08:00', settings: SHANGHAI, zones: true },
    ));

  it('dates each JVM run separately, although the runs have the same uptimes', async () => {
    const folder = new LogFolder({
      'node8/gc.log': TWO_RUNS.split(/\/\/.*\n/)[1]!,
      'node8/zookeeper.log': TWO_RUNS.split(/\/\/.*\n/)[2]!,
    });
    const opened = await new LogCatalogue().findAll([
      folder.uri('node8/gc.log'),
      folder.uri('node8/zookeeper.log'),
    ]);
    const [log] = await dateLogs(opened.logs, { ...DEFAULT_SETTINGS, ...SHANGHAI });
    const times: string[] = [];
    await log!.read(async (source) => {
      for await (const records of eachRecord(chunksOf(source), log!.dialect)) {
        for (const { stamp, eventPeriod } of records)
          times.push(
            `${formatIso(stamp as never, '+08:00').slice(11, 23)} ${eventPeriod ? stamp - eventPeriod.start : ''}`,
          );
      }
    });
    assert.deepEqual(times, [
      '10:00:04.502 900',
      '10:04:58.502 900',
      '10:04:59.502 ',
      '10:05:08.950 900',
      '10:05:22.950 900',
      '10:05:23.950 ',
    ]);
  });

  it('shows the date and time of an uptime', () =>
    checkHover(
      TWO_RUNS.replace('[19.000s', '[1<|>9.000s'),
      `JVM uptime 00:00:19.000
Date and time | 2023-10-24 10:05:22.950 +08:00
Time | +08:00 dated from the server start in the nearby ZooKeeper server log (zookeeper.log), ± 1.006 s (assumed)`,
      SHANGHAI,
    ));

  it('explains in a correlation and a hover why dating failed', async () => {
    const onlyGcLog = `
// gc: node8/gc.log
${pause('5.0<|>00', '900.000')}
`;
    await checkHover(
      onlyGcLog,
      `JVM uptime 00:00:05.000
Date and time | unknown: no nearby server log shows when this JVM started`,
    );
    await checkAround(
      onlyGcLog.replace('<|>', ''),
      `
at 10:05:09.000 +08:00: 2023-10-24T10:05:09+08:00
node8/gc.log no-time: has only uptimes, no dates; no nearby server log shows when this JVM started
`,
      { time: '2023-10-24T10:05:09+08:00' },
    );
  });
});
