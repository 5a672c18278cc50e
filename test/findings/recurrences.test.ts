import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { commonPhase, regularIntervalMs } from '../../server/src/facts/recurring/rhythm.ts';
import type { Recurrence } from '../../server/src/protocol/incidents.ts';
import { diagnose, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { timeAt, dropsOut, logsWith, syslog } from '../support/recurringDropouts.ts';
import { runCli } from '../support/terminal.ts';
import { countedRun } from '../support/work.ts';

const DROPOUT_TIMES = [410, 1_130, 1_420, 2_610, 3_050];
const dropouts = logsWith(DROPOUT_TIMES.map(dropsOut), 3_600);
const logins = Array.from(
  { length: 170 },
  (_, index) => [index * 21, `systemd[1]: Started Session ${index} of user probe.`] as const,
);

async function recurrenceIn(files: Files): Promise<Recurrence> {
  const { recurrences } = await diagnose(files);
  assert.equal(recurrences.length, 1);
  return recurrences[0] as Recurrence;
}

async function printed(files: Files, ...options: string[]): Promise<string> {
  const folder = new LogFolder();
  for (const [name, text] of Object.entries(files)) folder.write(name, text);
  return (await runCli(['incidents', '.', '--zone', 'UTC', ...options], { cwd: folder.path })).out;
}

describe('recurring incidents', () => {
  it('are grouped even if their cause is unknown, and --all lists each', async () => {
    const text = await printed(dropouts);
    assert.match(
      text,
      /^5 incidents .*\n\n#1–5 {2}Server 1 dropped out 5 times, for [\d.]+ s\. Cause unknown\.\n[^]*kept its quorum/,
    );
    assert.equal(text.match(/What to do/g)?.length, 1);
    assert.equal((await printed(dropouts, '--all')).match(/^#\d /gm)?.length, 5);
  });

  it('need at least three occurrences', async () => {
    const { recurrences, summary } = await diagnose(logsWith([410, 1_130].map(dropsOut), 3_600));
    assert.deepEqual(recurrences, []);
    assert.match(summary[0]?.words ?? '', /This happened twice\.$/);
  });

  it('fit on one screen and show their total count, even if there are too many to analyse', async () => {
    const lines = Array.from({ length: 3_000 }, (_, index) => dropsOut((index + 1) * 600));
    const withAdvancingDates = (text: string): string => {
      let [day, last] = [2, ''];
      return text.replaceAll(/^2026-03-02 (\d\d)/gm, (_, hour: string) => {
        [day, last] = [hour < last ? day + 1 : day, hour];
        return `2026-03-${String(day).padStart(2, '0')} ${hour}`;
      });
    };
    const files = logsWith(lines, 3_001 * 600);
    const text = await printed({
      'zk-1/zookeeper.log': withAdvancingDates(files['zk-1/zookeeper.log'] ?? ''),
    });
    assert.match(
      text,
      /^3000 outages[^]*\n#1–2000 {2}Server 1 dropped out 3000 times, about every 10 min\. Cause unknown\.\n[^]*The last 2000 were analysed\./,
    );
    assert.ok(text.split('\n').length <= 40, text);
  });
});

describe('what the occurrences have in common', () => {
  it('is a message that precedes them, and not one that is logged all the time', async () => {
    const scans = [...DROPOUT_TIMES, 2_000].map(
      (seconds, index) => [seconds - 2, `backup[${900 + index}]: freezing volume ${index}`] as const,
    );
    const { inCommon } = await recurrenceIn({ ...dropouts, 'zk-1/messages': syslog([...logins, ...scans]) });
    assert.deepEqual(
      inCommon.map(({ template }) => template),
      ['backup[…]: freezing volume …'],
    );
    assert.match(
      inCommon[0]?.words ?? '',
      /at most 2 s before all 5\. For comparison, it came once in \d+ min of normal operation\..* correlation/,
    );
    assert.match(inCommon[0]?.at?.uri ?? '', /zk-1\/messages$/);
  });

  it('is the job that the verdicts name, and neither of two that tie', async () => {
    const runsOf = (job: string, times: readonly number[]): (readonly [number, string])[] =>
      times.map((seconds) => [seconds, `CRON[7]: (root) CMD (/opt/ops/${job})`] as const);
    const before = DROPOUT_TIMES.map((seconds) => seconds - 12);
    const jobsIn = async (...runs: (readonly [number, string])[]): Promise<(string | undefined)[]> => {
      const { inCommon } = await recurrenceIn({ ...dropouts, 'zk-1/messages': syslog([...logins, ...runs]) });
      return inCommon.map(({ template }) => /ops\/([\w-]+)/.exec(template ?? '')?.[1]);
    };
    assert.deepEqual(await jobsIn(...runsOf('fw-sync', before)), ['fw-sync']);
    assert.deepEqual(await jobsIn(...runsOf('count-files --all', before), ...runsOf('fw-sync', before)), []);
    assert.deepEqual(
      await jobsIn(...runsOf('count-files --all', [...before, 2_000]), ...runsOf('fw-sync', before)),
      ['fw-sync'],
    );
  });

  it('is found among many steady messages, and once if it runs on several hosts', async () => {
    const starts = [70, 150, 260];
    const steady = 'ghijklmnopqrstuvwxyz'
      .split('')
      .flatMap((a) =>
        ['x', 'y', 'z'].flatMap((b) =>
          Array.from({ length: 60 }, (_, run) => [5 * run, `${a}${b}[7]: ${b}${a} ok`] as const),
        ),
      );
    const log = syslog([
      ...steady,
      ...starts.map((seconds) => [seconds - 2, 'backup[9]: freezing'] as const),
    ]);
    const { inCommon } = await recurrenceIn({
      ...logsWith(starts.map(dropsOut), 300),
      'zk-1/messages': log,
      'zk-2/messages': log,
    });
    assert.deepEqual(
      inCommon.map(({ template }) => template),
      ['backup[…]: freezing'],
    );
  });

  it('is not a message that the dropouts themselves cause', async () => {
    const alarms = DROPOUT_TIMES.map(
      (seconds) => [seconds + 1, 'monitor[7]: port 2181 does not answer'] as const,
    );
    const { inCommon } = await recurrenceIn({ ...dropouts, 'zk-1/messages': syslog([...logins, ...alarms]) });
    assert.deepEqual(inCommon, []);
  });

  it('is searched for no further once any match could be chance', async () => {
    const words = 'ghijklmnopqrstuvwxyz'.split('').flatMap((a, _, letters) => letters.map((b) => a + b));
    const jobs = words.flatMap((word, index) =>
      [0, 1, 2].map((run) => [Math.floor(index * 0.7) + run, `cron[7]: job ${word} ran`] as const),
    );
    const folder = new LogFolder();
    const files = { ...logsWith([70, 150, 260].map(dropsOut), 300), 'zk-1/messages': syslog(jobs) };
    for (const [name, text] of Object.entries(files)) folder.write(name, text);
    const { out, total } = await countedRun(folder.path, 'incidents', '--zone', 'UTC');
    assert.match(out, /dropped out 3 times/);
    assert.ok(total.maskings < words.length / 2, `${total.maskings} messages were compared`);
  });

  it('is a snapshot, although its zxid and file name differ each time', async () => {
    const lines = DROPOUT_TIMES.flatMap((seconds) => [
      `${timeAt(seconds - 12)} INFO FileTxnSnapLog: Snapshotting: 0x10000${seconds} to /data/version-2/snapshot.10000${seconds}`,
      dropsOut(seconds),
    ]);
    const { inCommon } = await recurrenceIn(logsWith(lines, 3_600));
    assert.match(
      inCommon[0]?.words ?? '',
      /^A snapshot came at most 12 s before all 5\. For comparison, it never came/,
    );
  });

  it('is a slow ping', async () => {
    const lines = DROPOUT_TIMES.flatMap((seconds) => [
      `${timeAt(seconds - 3)} WARN Follower: Follower ping() takes 468`,
      dropsOut(seconds),
    ]);
    assert.match(
      (await recurrenceIn(logsWith(lines, 3_600))).inCommon[0]?.words ?? '',
      /^A slow ping reply came/,
    );
  });

  it('is a TCP retransmission', async () => {
    const samples = Array.from({ length: 1_800 }, (_, index) => {
      const seconds = 2 * index;
      const total = DROPOUT_TIMES.filter((start) => start - 8 <= seconds).length;
      const time = Date.parse(`2026-03-02T${timeAt(seconds)}Z`) / 1000;
      return `tcp,LocalAddr=10.0.0.1:40000,PeerAddr=10.0.0.3:2888,Hostname=zk-1,Process=java RetransTotal=${total} ${time}\n`;
    });
    const { inCommon } = await recurrenceIn({ ...dropouts, 'zk-1/metrics.txt': samples.join('') });
    assert.match(inCommon[0]?.words ?? '', /^A TCP retransmission came at most 8 s before all 5/);
  });

  it('is the follower, if it drops out under different leaders', async () => {
    const lookingLine = `${timeAt(2_000)} INFO QuorumPeer: LOOKING`;
    const log = (myid: number, ...lines: string[]): string =>
      serverLog(myid, starts(timeAt(0)), ...lines, runs(timeAt(3_600)));
    const { recurrences } = await diagnose({
      'zk-1/zookeeper.log': log(
        1,
        follows(timeAt(2)),
        ...DROPOUT_TIMES.slice(0, 3).map(dropsOut),
        lookingLine,
        follows(timeAt(2_001)),
        ...DROPOUT_TIMES.slice(3).map(dropsOut),
      ),
      'zk-2/zookeeper.log': log(2, follows(timeAt(2)), lookingLine, leads(timeAt(2_001), 2)),
      'zk-3/zookeeper.log': log(3, leads(timeAt(2)), lookingLine, follows(timeAt(2_001))),
    });
    assert.match(
      recurrences[0]?.inCommon[0]?.words ?? '',
      /^Server 1 dropped out under different leaders \(servers 2 and 3\)/,
    );
  });

  it('is a regular interval only if the gaps are similar', () => {
    assert.equal(regularIntervalMs([0, 75, 150, 255, 330, 420, 480]), 80);
    assert.equal(regularIntervalMs(DROPOUT_TIMES), undefined);
    assert.equal(regularIntervalMs([0, 80, 150, 240]), undefined);
  });

  it('is a time of day only over several days', () => {
    assert.deepEqual(commonPhase([23.9, 48.1, 120, 167.95], 24)?.periods, 4);
    assert.equal(commonPhase([3, 3.1, 3.2, 3.3, 27], 24), undefined);
    assert.equal(commonPhase([3, 31, 60, 90], 24), undefined);
  });
});

describe('GC as the cause of recurring dropouts', () => {
  /** Builds a GC log with a 12 ms pause every 5 s up to second `until`, and a 3 s pause at `longAt`. */
  const gcLog = (until: number, longAt = -1): string =>
    Array.from({ length: until / 5 }, (_, index) => {
      const ms = index * 5 === longAt ? '3000.000' : '12.000';
      return `[2026-03-02T${timeAt(index * 5)}.500+0000][${index * 5}.500s][info][gc] GC(${index}) Pause Young (Normal) (G1 Evacuation Pause) 90M->20M(256M) ${ms}ms\n`;
    }).join('');
  const ruledOut = async (text: string): Promise<string> =>
    (await recurrenceIn({ ...dropouts, 'zk-1/gc.log': text })).ruledOut.join('\n');

  it('is ruled out by a GC log that covers the occurrences', async () => {
    assert.match(
      await ruledOut(gcLog(3_600)),
      /^Not GC: the GC log of server 1 covers all 5, and has no pause over 50 ms/,
    );
  });

  it('is not ruled out by a log that ends early, or has a long pause', async () => {
    assert.doesNotMatch(await ruledOut(gcLog(600)), /Not GC/);
    assert.doesNotMatch(await ruledOut(gcLog(3_600, 1_125)), /Not GC/);
  });
});
