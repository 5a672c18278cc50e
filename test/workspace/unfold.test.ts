import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { foldsBetween } from '../../server/src/log/folds.ts';
import { instant, stamp } from '../../server/src/log/instant.ts';
import { formatIso, offsetMinutes } from '../../server/src/log/zone.ts';
import { correlateAround } from '../support/checkAround.ts';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const NEW_YORK = 'America/New_York';
const MINUTE = 60_000;
/** When daylight saving time ended in New York in 2023, so that 01:00 to 02:00 occurred twice. */
const DST_END = Date.parse('2023-11-05T06:00:00Z');

/** Formats a record in the local time of a time zone, with its UTC time as the message. */
function line(at: number, zone = NEW_YORK, level = 'INFO'): string {
  const wallTime = new Date(at + offsetMinutes(zone, at) * MINUTE).toISOString();
  return zookeeperLine(
    wallTime.slice(11, 23).replace('.', ','),
    new Date(at).toISOString(),
    level,
    wallTime.slice(0, 10),
  );
}

/** Generates records from two hours before the end of daylight saving time to two hours after it. */
const night = (everyMs: number): string =>
  Array.from({ length: (4 * 60 * MINUTE) / everyMs }, (_, index) =>
    line(DST_END - 2 * 60 * MINUTE + index * everyMs),
  ).join('');

const settings = { zones: [{ pattern: '*', value: NEW_YORK }] };

describe('hours that occur twice in a time zone', () => {
  it('are found in all time zones, to the minute', () => {
    const year = [stamp(Date.UTC(2023, 0)), stamp(Date.UTC(2024, 0))] as const;
    const describeRepeatedHours = (zone: string): string[] =>
      foldsBetween(zone, ...year).map(
        ({ from, to, before, after }) =>
          `${new Date(from).toISOString().slice(0, 16)} ${(to - from) / MINUTE} ${before / MINUTE} ${after / MINUTE}`,
      );
    assert.deepEqual(describeRepeatedHours(NEW_YORK), ['2023-11-05T01:00 60 -240 -300']);
    assert.deepEqual(describeRepeatedHours('Australia/Lord_Howe'), ['2023-04-02T01:30 30 660 630']);
    assert.deepEqual(describeRepeatedHours('Europe/Berlin'), ['2023-10-29T02:00 60 120 60']);
    for (const zoneWithoutDst of ['Asia/Shanghai', 'UTC', '+08:00'])
      assert.deepEqual(describeRepeatedHours(zoneWithoutDst), []);
    assert.equal(
      foldsBetween('Europe/Berlin', stamp(Date.UTC(2000, 0)), stamp(Date.UTC(2010, 0))).length,
      10,
    );
  });

  for (const [what, everyMs] of [
    ['a busy log', 20_000],
    ['a quiet log', 7 * MINUTE],
  ] as const)
    it(`are resolved by the order of records: ${what}`, async () => {
      for (const minutes of [-90, -31, 2, 58, 61]) {
        const at = DST_END + minutes * MINUTE;
        const time = formatIso(instant(at), 'UTC');
        const { answer } = await correlateAround(`// zookeeper: node1/zookeeper.log\n${night(everyMs)}`, {
          time,
          settings,
        });
        const [log] = answer.logs;
        assert.ok(Math.abs(log?.nearest?.deltaMs ?? NaN) <= everyMs / 2, `${minutes}: ${log?.explanation}`);
        assert.equal(new Date(log!.nearest!.instant).toISOString(), log!.nearest!.text, `${minutes} min`);
        assert.match(
          log?.zone.reason ?? '',
          /^set by you for "\*"; 2023-11-05 01:00 occurs a second time at line \d+ \(the clocks went back\)$/,
        );
      }
    });

  it('do not hide the most severe records of a window', async () => {
    const records = Array.from({ length: 240 }, (_, index) =>
      line(DST_END + (index - 120) * MINUTE, NEW_YORK, index % 20 === 0 ? 'ERROR' : 'INFO'),
    ).join('');
    const { answer } = await correlateAround(`// zookeeper: node1/zookeeper.log\n${records}`, {
      time: formatIso(instant(DST_END), 'UTC'),
      options: { windowMs: 100 * MINUTE, maxPerLog: 12 },
      settings,
    });
    const levels = answer.logs[0]?.hits.map(({ level }) => level) ?? [];
    assert.equal(levels.filter((level) => level === 'ERROR').length, 11, levels.join(' '));
  });

  it('are reported as ambiguous if the record order does not resolve them, and the first is assumed', async () => {
    const before = Array.from({ length: 30 }, (_, index) => line(DST_END - (120 - index) * MINUTE)).join('');
    const within = Array.from({ length: 30 }, (_, index) => line(DST_END + index * MINUTE)).join('');
    const { answer } = await correlateAround(`// zookeeper: node1/zookeeper.log\n${before}${within}`, {
      time: formatIso(instant(DST_END + 10 * MINUTE), 'UTC'),
      settings,
    });
    const [log] = answer.logs;
    assert.match(
      log?.zone.reason ?? '',
      /2023-11-05 01:00 to 2023-11-05 02:00 occurs twice in this time zone and the record order does not resolve it, so the first occurrence is assumed$/,
    );
    assert.match(
      log?.explanation ?? '',
      /; this hour occurs twice \(end of daylight saving time\), and the log does not show which one is meant/,
    );
  });

  it('are not mentioned for a log without records in them, or with a fixed offset', async () => {
    const before = Array.from({ length: 30 }, (_, index) => line(DST_END - (120 - index) * MINUTE)).join('');
    const after = Array.from({ length: 30 }, (_, index) => line(DST_END + (90 + index) * MINUTE)).join('');
    const text = `// zookeeper: node1/zookeeper.log\n${before}${after}`;
    const time = formatIso(instant(DST_END), 'UTC');
    const silent = await correlateAround(text, { time, settings });
    assert.equal(silent.answer.logs[0]?.zone.reason, 'set by you for "*"');
    const fixed = await correlateAround(`// zookeeper: node1/zookeeper.log\n${night(60_000)}`, {
      time,
      settings: { zones: [{ pattern: '*', value: '-04:00' }] },
    });
    assert.equal(fixed.answer.logs[0]?.zone.reason, 'set by you for "*"');
  });

  it('are resolved for the lines of a session', async () => {
    const commit = zookeeperLine(
      '01:10:30,000',
      'Committing global session 0x100000ea4330001',
      'INFO',
      '2023-11-05',
    );
    const before = line(DST_END + 10 * MINUTE);
    const folder = new LogFolder({ 'node1/zookeeper.log': night(60_000).replace(before, before + commit) });
    const args = ['session', '0x100000ea4330001', folder.at('node1'), '--zone', NEW_YORK];
    assert.match((await runCli(args)).out, /01:10:30\.000 -05:00/);
  });

  it('are resolved for each record in the terminal', async () => {
    const folder = new LogFolder({ 'node1/zookeeper.log': night(60_000) });
    const { out, code } = await runCli(['records', folder.at('node1/zookeeper.log'), '--zone', NEW_YORK]);
    assert.equal(code, 0);
    const records = out
      .trimEnd()
      .split('\n')
      .map((json) => JSON.parse(json) as { instant: number; message: string });
    assert.equal(records.length, 240);
    for (const { instant: at, message } of records) assert.equal(new Date(at).toISOString(), message);
  });
});
