import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { FIRST_SESSION, javaConnects, kafkaLog, SECOND_SESSION } from '../support/clientLogs.ts';
import { type AnyFiles, diagnose, ensemble, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_SHELL } from '../support/platform.ts';
import { runCli, shell } from '../support/terminal.ts';

const LOG = 'zk-1/zookeeper.log';
const server = (...times: string[]): string =>
  times.map((time) => serverLog(1, runs(time.slice(11))).replace('2026-03-02', time.slice(0, 10))).join('');
const gcLine = (time: string, uptimeS = 9e7): string =>
  `[${time.replace(/[+-]\d{4}$/, ':00.000$&')}][${uptimeS}.000s][info][gc] GC(1) Pause Young (Allocation Failure) 90M->8M(100M) 3.000ms\n`;
const gc = (...times: string[]): string => times.map((time) => gcLine(time)).join('');
const syslog = (...times: string[]): string => times.map((time) => `${time} host cron[7]: job\n`).join('');

/** Returns the UTC times of the records that contain a text, to the minute. */
async function timesOf(text: string, files: AnyFiles, ...options: string[]): Promise<string> {
  const { out } = await runCli(['merge', new LogFolder(files).path, '--json', '--grep', text, ...options]);
  return [...out.matchAll(/"instant":(\d+)/g)]
    .map(([, at]) => new Date(Number(at)).toISOString().slice(0, 16))
    .join(' ');
}

describe('the UTC offset of a server log', () => {
  const [summer, winter] = [gc('2024-10-20T12:00+0200'), gc('2024-10-29T12:00+0100')];
  const log = server('2024-10-26 12:00:00', '2024-10-27 12:00:00');

  for (const [name, files] of Object.entries<AnyFiles>({
    'its GC log': { 'zk-1/gc.log': summer.repeat(300) + winter },
    'a compressed GC log': { 'zk-1/gc.log.gz': gzipSync(summer + winter) },
    'rotated GC logs': { 'zk-1/gc.log.0.gz': gzipSync(summer), 'zk-1/gc.log': winter },
    'a GC log of a whole year': { 'zk-1/gc.log': summer + winter + gc('2025-06-01T12:00+0200') },
    "another server's GC log": { 'zk-1/gc.log': summer, 'zk-2/gc.log': summer + winter },
  }))
    it(`changes with ${name}`, async () => {
      assert.equal(await timesOf('ruok', { [LOG]: log, ...files }), '2024-10-26T10:00 2024-10-27T11:00');
    });

  it('stays if its own GC log shows no change', async () => {
    const files = {
      [LOG]: log,
      'zk-1/gc.log': summer + gc('2024-10-29T12:00+0200'),
      'zk-2/gc.log': summer + winter,
    };
    assert.equal(await timesOf('ruok', files), '2024-10-26T10:00 2024-10-27T10:00');
  });

  it('changes where the JVM restarts in another time zone', async () => {
    const files = { [LOG]: log, 'zk-1/gc.log': summer + gcLine('2024-10-27T12:00+0800', 60) };
    assert.equal(await timesOf('ruok', files), '2024-10-26T10:00 2024-10-27T04:00');
  });

  it('changes where the log skips the hour, but not where it is only quiet', async () => {
    const after = (time: string): Promise<string> =>
      timesOf('ruok', {
        [LOG]: server('2024-03-31 01:59:00', `2024-03-31 ${time}`),
        'zk-1/gc.log': gc('2024-03-30T12:00+0100'),
      });
    assert.equal(await after('03:01:00'), '2024-03-31T00:59 2024-03-31T01:01');
    assert.equal(await after('03:40:00'), '2024-03-31T00:59 2024-03-31T02:40');
  });

  it('follows the nearer of two rules that explain a jump', async () => {
    const files = {
      [LOG]: server('2024-11-03 01:58:00', '2024-11-03 01:01:00'),
      'zk-1/gc.log': gc('2024-11-03T01:58-0700'),
    };
    assert.equal(await timesOf('ruok', files), '2024-11-03T08:58 2024-11-03T09:01');
  });

  it('is the later one in a repeated hour that its GC log ends in', async () => {
    const files = {
      [LOG]: server('2024-10-27 02:20:00', '2024-10-27 02:21:00'),
      'zk-1/gc.log': summer + gc('2024-10-27T02:21+0100'),
    };
    assert.equal(await timesOf('ruok', files), '2024-10-27T01:20 2024-10-27T01:21');
  });

  it('does not move a client that logs in UTC', async () => {
    const sessions = [
      ['2024-10-26', '10', FIRST_SESSION],
      ['2024-10-28', '11', SECOND_SESSION],
    ] as const;
    const write = (text: (hour: string, id: string) => string): string =>
      sessions.map(([day, hour, id]) => text(hour, id).replaceAll('2026-03-02', day)).join('');
    const files = {
      [LOG]: write((_, id) =>
        serverLog(1, `12:00:30 INFO LearnerSessionTracker: Committing global session ${id}`),
      ),
      'zk-1/gc.log': summer + winter,
      'app/app.log': write((hour, id) => kafkaLog(javaConnects(`${hour}:00:30`, id))),
    };
    assert.equal(await timesOf('establishment', files), '2024-10-26T10:00 2024-10-28T11:00');
  });
});

describe('the dates of a syslog', () => {
  const datesOf = (serverTime: string, times: string[], zone = 'UTC'): Promise<string> =>
    timesOf('job', { [LOG]: server(serverTime), 'zk-1/syslog': syslog(...times) }, '--zone', zone);

  it('continue across New Year and a leap day', async () => {
    assert.equal(
      await datesOf('2024-02-29 10:00:00', ['Dec 31 23:00:00', 'Jan  1 01:00:00', 'Feb 29 10:00:00']),
      '2023-12-31T23:00 2024-01-01T01:00 2024-02-29T10:00',
    );
  });

  it('are counted over several years', async () => {
    const times = ['Mar', 'Jul', 'Nov', 'Mar', 'Jul', 'Nov', 'Mar'].map((month) => `${month} 10 10:00:00`);
    const dates = await datesOf('2024-03-10 10:00:00', times);
    assert.equal(
      dates.replaceAll('-10T10:00', ''),
      '2022-03 2022-07 2022-11 2023-03 2023-07 2023-11 2024-03',
    );
  });

  it('stay in their year if a line is late', async () => {
    assert.equal(
      await datesOf('2024-01-01 00:00:00', ['Jan  1 00:00:00', 'Dec 31 23:59:59']),
      '2023-12-31T23:59 2024-01-01T00:00',
    );
  });

  it('continue through the repeated hour', async () => {
    assert.equal(
      await datesOf('2024-10-27 04:00:00', ['Oct 27 02:50:00', 'Oct 27 02:10:00'], 'Europe/Berlin'),
      '2024-10-27T00:50 2024-10-27T01:10',
    );
  });
});

describe('a log that overlaps no server log', () => {
  const servers = { ...ensemble(), 'zk-1/gc.log': gc('2026-03-02T10:01+0800') };
  const withSyslog = (...times: string[]): AnyFiles => ({
    ...servers,
    'zk-1/syslog': syslog(...times.map((time) => `Mar  2 ${time}:00`)),
  });
  const notesOf = async (files: AnyFiles, ...options: string[]): Promise<string> =>
    (await diagnose(files, options)).notes.filter((note) => note.includes('time zone')).join('\n');

  it('gets the only time zone that fits', async () => {
    const files = withSyslog('01:55', '02:05');
    assert.equal(await timesOf('job', files), '2026-03-02T01:55 2026-03-02T02:05');
    assert.equal(
      await notesOf(files),
      'Assuming UTC for zk-1/syslog, the only time zone that fits the server logs.',
    );
  });

  it('is only named if several fit, or none, or one by chance', async () => {
    const note = 'No server log overlaps zk-1/syslog in the assumed time zone +08:00.';
    assert.equal(
      await notesOf(withSyslog('00:30', '02:05')),
      `${note} Time zones that would fit: UTC, -01:00.`,
    );
    assert.equal(await notesOf(withSyslog('02:10', '02:20')), note);
    assert.equal(await notesOf(withSyslog('04:01', '04:02')), `${note} Time zones that would fit: +02:00.`);
  });

  it('explains the end of a process in the fitted time zone', async () => {
    const files = {
      ...servers,
      ...ensemble({ 1: [runs('10:02:00'), starts('10:02:30'), follows('10:02:32')] }),
      'zk-1/syslog': `${syslog('Mar  2 01:55:00')}Mar  2 02:02:05 zk-1 kernel: Out of memory: Killed process 812 (java) total-vm:4000kB\n`,
    };
    assert.match((await diagnose(files, [])).incidents[0]!.cause.id, /^memory/);
  });

  it('stays if a later file continues it', async () => {
    const files = {
      ...withSyslog('02:06', '10:05'),
      'zk-1/syslog.1': syslog('Mar  2 01:55:00', 'Mar  2 02:05:00'),
    };
    assert.equal(await notesOf(files), '');
  });

  it('keeps the time zone of --zone PATH=ZONE', async () => {
    const [files, option] = [withSyslog('01:55', '02:05'), '--zone=syslog=+01:00'];
    assert.equal(await timesOf('job', files, option, '--zone=+08:00'), '2026-03-02T00:55 2026-03-02T01:05');
    assert.equal(await notesOf(files, option), '');
    const { path } = new LogFolder(files);
    assert.match(
      (await runCli(['merge', path, option, '--grep', 'ruok', '--from', '2026-03-02T10:04+08:00'])).out,
      /^\S*.?10:05:00/m,
    );
    for (const wrong of ['messages=UTC', 'syslog=Mars', '=UTC']) {
      const { code, err } = await runCli(['incidents', path, '--zone', wrong]);
      assert.deepEqual([code, err.includes('--zone')], [2, true]);
    }
  });
});

it('infers no clock step from a file that several servers overwrote', async () => {
  const lines = ['10', '20', '30', '40', '50'].map((second) => runs(`10:00:${second}`));
  const hasStep = async (myid: number): Promise<boolean> => {
    const files = { [LOG]: ensemble()[LOG]! + serverLog(myid, ...lines) };
    return /\bback by/.test((await runCli(['clocks', new LogFolder(files).path])).out);
  };
  assert.deepEqual([await hasStep(1), await hasStep(2)], [true, false]);
});

it('reads several pipes', NEEDS_SHELL, async () => {
  const { out } = await shell(
    'mkfifo a b; (cat zk-1/* > b; gzip -c zk-2/* > a) & log_lens merge a b --grep ruok --json --zone a=+01:00 --zone UTC',
    { cwd: new LogFolder(ensemble()).path },
  );
  assert.match(out, /"file":"a".*T10:05:00.000\+01:00.*\n.*"file":"b"/);
});
