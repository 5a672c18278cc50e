import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { LogCatalogue } from '../../server/src/files/catalogue.ts';
import { systemZone } from '../../server/src/log/zone.ts';
import { clocksOf } from '../../server/src/workspace/clocks/zones.ts';
import { DEFAULT_SETTINGS, type Settings } from '../../server/src/workspace/settings.ts';
import { gcLog, tcpmonLine, uptimeGcLog, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';

const zookeeper = zookeeperLine('10:32:31,666', 'LOOKING');
const shanghai = gcLog('2023-10-24T10:00:00.000+0800');
const utc = gcLog('2023-10-24T02:00:00.000+0000');
const newYork = gcLog('2023-10-23T22:00:00.000-0400');
const MACHINE_ZONE = `${systemZone()} assumed (this machine's time zone), because none was found for this log (assumed)`;

/** Checks the time zone, its reason and whether it is assumed, for the logs that `expected` names. */
async function checkZones(
  files: Record<string, string>,
  expected: Record<string, string>,
  settings: Partial<Settings> = {},
): Promise<void> {
  const folder = new LogFolder(files);
  const { logs, unusable } = await new LogCatalogue().findAll(
    Object.keys(files).map((name) => folder.uri(name)),
  );
  assert.deepEqual(unusable, []);
  const clocks = await clocksOf(logs, { ...DEFAULT_SETTINGS, ...settings });
  const actual = Object.keys(expected).map((name) => {
    const { zone, offsetMs } = clocks.get(folder.uri(name))!;
    const offset = offsetMs === 0 ? '' : ` ${offsetMs} ms ahead`;
    return [name, `${zone.name} ${zone.reason}${zone.assumed ? ' (assumed)' : ''}${offset}`];
  });
  assert.deepEqual(Object.fromEntries(actual), expected);
}

describe('the time zone of a log', () => {
  it('is the offset in its timestamps, whatever the user set', () =>
    checkZones(
      { 'node2/gc.log': shanghai },
      { 'node2/gc.log': "+08:00 from the log's timestamps" },
      { zones: [{ pattern: '*', value: 'UTC' }] },
    ));

  it("is the user's setting in preference to a nearby GC log", () =>
    checkZones(
      { 'node2/zookeeper.log': zookeeper, 'node2/gc.log': shanghai, 'node3/zookeeper.log': zookeeper },
      { 'node2/zookeeper.log': 'Europe/Berlin set by you for "node2"' },
      { zones: [{ pattern: 'node2', value: 'Europe/Berlin' }] },
    ));

  it('is not taken from Java 8 on macOS, whose offsets can have the wrong sign', () => {
    const from = (system: string): string =>
      `OpenJDK 64-Bit Server VM (25.181-b13) for ${system}-amd64 JRE (1.8.0_181-b13), built on Jul  7 2018\n` +
      '2023-10-24T10:00:00.000+0800: 5.000: [GC (Allocation Failure) 100K->10K(900K), 0.0100000 secs]\n';
    return checkZones(
      {
        'node2/zookeeper.log': zookeeper,
        'node2/gc.log': from('bsd'),
        'node3/zookeeper.log': zookeeper,
        'node3/gc.log': from('linux'),
      },
      {
        'node2/gc.log': '-08:00 set by you for "node2"',
        'node3/gc.log': "+08:00 from the log's timestamps",
      },
      { zones: ['node2', 'node3'].map((pattern) => ({ pattern, value: '-08:00' })) },
    );
  });

  it('is that of the GC log in the same folder', () =>
    checkZones(
      {
        'node2/zookeeper.log': zookeeper,
        'node2/gc.log': shanghai,
        'node7/zookeeper.log': zookeeper,
        'node7/gc.log.0.current': newYork,
      },
      {
        'node2/zookeeper.log': '+08:00 from the nearby JVM GC log (gc.log)',
        'node7/zookeeper.log': '-04:00 from the nearby JVM GC log (gc.log.0.current)',
      },
    ));

  it('is that of the GC log in the folder above', () =>
    checkZones(
      {
        'node2/log/zookeeper.log': zookeeper,
        'node2/gc.log': shanghai,
        'node7/log/zookeeper.log': zookeeper,
        'node7/gc.log': newYork,
      },
      {
        'node2/log/zookeeper.log': '+08:00 from the nearby JVM GC log (gc.log)',
        'node7/log/zookeeper.log': '-04:00 from the nearby JVM GC log (gc.log)',
      },
    ));

  it('is that of the GC log in another folder of the server', () =>
    checkZones(
      {
        'node2/log/zookeeper.log': zookeeper,
        'node2/gc/gc.log': shanghai,
        'node7/log/zookeeper.log': zookeeper,
        'node7/gc/gc.log': newYork,
      },
      {
        'node2/log/zookeeper.log': '+08:00 from the nearby JVM GC log (gc.log)',
        'node7/log/zookeeper.log': '-04:00 from the nearby JVM GC log (gc.log)',
      },
    ));

  it("is that of the same server's GC log among many in one folder", () =>
    checkZones(
      {
        'node2-zookeeper.log': zookeeper,
        'node7-zookeeper.log': zookeeper,
        'node7-zookeeper.log.1': zookeeper,
        'node2-gc.log': shanghai,
        'node7-gc.log': newYork,
      },
      {
        'node2-zookeeper.log': '+08:00 from the nearby JVM GC log (node2-gc.log)',
        'node7-zookeeper.log': '-04:00 from the nearby JVM GC log (node7-gc.log)',
        'node7-zookeeper.log.1': '-04:00 from the nearby JVM GC log (node7-gc.log)',
      },
    ));

  it('is assumed from the other servers if they agree', () =>
    checkZones(
      {
        'node2/zookeeper.log': zookeeper,
        'node2/gc.log': shanghai,
        'node3/zookeeper.log': zookeeper,
        'node3/gc.log': shanghai,
        'node8/zookeeper.log': zookeeper,
        'node8/gc.log': uptimeGcLog,
      },
      {
        'node8/zookeeper.log':
          '+08:00 assumed, because this log has no time zone and all 2 logs with a UTC offset use +08:00 (assumed)',
      },
    ));

  it("is only assumed from another server's GC log, even if that is the only one", () =>
    checkZones(
      { 'node2/zookeeper.log': zookeeper, 'node3/gc.log': shanghai },
      {
        'node2/zookeeper.log':
          '+08:00 assumed, because this log has no time zone and the only log with a UTC offset uses +08:00 (assumed)',
      },
    ));

  it('is assumed to be that of this machine if there is no evidence', async () => {
    await checkZones({ 'node2/zookeeper.log': zookeeper }, { 'node2/zookeeper.log': MACHINE_ZONE });
    await checkZones(
      {
        'node2/zookeeper.log': zookeeper,
        'node3/zookeeper.log': zookeeper,
        'node3/gc.log': shanghai,
        'node7/zookeeper.log': zookeeper,
        'node7/gc.log': newYork,
      },
      { 'node2/zookeeper.log': MACHINE_ZONE },
    );
  });

  it('is not taken from nearby GC logs that disagree', () =>
    checkZones(
      { 'node2/zookeeper.log': zookeeper, 'node2/gc.log': shanghai, 'node2/gc.log.1': utc },
      { 'node2/zookeeper.log': MACHINE_ZONE },
    ));

  it('is not needed for a log in Unix time', () =>
    checkZones(
      { 'node2/metrics.txt': tcpmonLine(1698114711), 'node2/gc.log': shanghai },
      { 'node2/metrics.txt': 'UTC because the timestamps are Unix time' },
    ));

  it('is combined with the clock offset that is set for its server', () =>
    checkZones(
      { 'node2/zookeeper.log': zookeeper, 'node2/gc.log': shanghai },
      {
        'node2/zookeeper.log': '+08:00 from the nearby JVM GC log (gc.log) 120 ms ahead',
        'node2/gc.log': "+08:00 from the log's timestamps 120 ms ahead",
      },
      { offsets: [{ pattern: 'node2', value: 120 }] },
    ));
});
