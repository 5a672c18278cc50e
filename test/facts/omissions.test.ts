import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { omissionText, Omissions } from '../../server/src/facts/omissions.ts';
import { FIRST_SESSION, javaConnects, kafkaLog } from '../support/clientLogs.ts';
import { diagnose, ensemble, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

// An omission is a note that part of the logs was not analysed. The output shows it as "Incomplete: …".

it('merges omissions with the same note, and returns only those in the requested time range', () => {
  const omissions = new Omissions();
  const seconds = [1, 2, 3, 4].map((second) => ({ from: second * 1_000, to: second * 1_000 }));
  const kept = omissions.keepNewest(
    seconds,
    2,
    (span) => span,
    () => 'Too many.',
  );
  assert.deepEqual(kept, seconds.slice(2));
  omissions.add('Too many.', { from: 9_000, to: Infinity });
  const words = (from: number, to: number): string[] =>
    omissions.within({ from, to }).map((omission) => omissionText(omission, 'UTC'));
  assert.deepEqual(words(0, 4_000), [
    'Too many. This affects 1970-01-01 00:00:01.000 UTC to 1970-01-01 00:00:02.000 UTC.',
  ]);
  assert.deepEqual(words(3_000, 8_000), []);
  assert.deepEqual(words(0, Infinity), [
    'Too many. This affects the time after 1970-01-01 00:00:01.000 UTC.',
  ]);
});

it('omissions are at the top of every output, and qualify "No incident found"', async () => {
  const lines = Array.from({ length: 3_000 }, (_, index) =>
    runs(`10:01:00.${String(index % 1_000).padStart(3, '0')}`),
  );
  const compressed = gzipSync(serverLog(1, starts('10:00:00'), follows('10:00:02'), ...lines.sort()));
  const folder = new LogFolder();
  folder.write('zookeeper.log.gz', compressed.subarray(0, -200));
  const { out, err } = await runCli(['incidents', folder.path]);
  assert.match(out.split('\n')[1] ?? '', /^Incomplete: .*only partly read/);
  assert.match(err, /No incident found between .*, but the analysis is incomplete\./);
  const report = join(new LogFolder().path, 'report.md');
  await runCli(['report', folder.path, '--output', report]);
  assert.match(
    readFileSync(report, 'utf8'),
    /^# No incident found, but the analysis is incomplete\n\n.*\n\nIncomplete: .*only partly read/,
  );
});

/** Returns the time of day `ms` after 10:00:00, such as `10:00:01.500`. */
const timeAfter = (ms: number): string => new Date(36_000_000 + ms).toISOString().slice(11, 23);
/** Spells a number in letters (120 is `bca`), since messages that differ only in numbers are one from the start. */
const lettersOf = (count: number): string =>
  String(count).replaceAll(/\d/g, (digit) => 'abcdefghij'.charAt(Number(digit)));

it('errors are still counted after thousands of different warnings', async () => {
  const errors = Array.from(
    { length: 40 },
    (_, index) => `${timeAfter(10_000 + index)} ERROR Plugin: Sink is full`,
  );
  const warnings = Array.from(
    { length: 30_000 },
    (_, index) =>
      `${timeAfter(20_000 + index)} WARN Plugin: Skipped the item named ${lettersOf(index)} of the queue, as it is in an odd state`,
  );
  const { patterns, omissions, notes } = await diagnose(ensemble({ 1: [...errors, ...warnings] }));
  assert.deepEqual(
    patterns.map(({ template, count }) => [template, count]),
    [
      ['Sink is full', 40],
      ['Skipped the item named … of the queue, as it is in an odd state', 8094],
    ],
  );
  assert.match(
    omissions?.join() ?? '',
    /^Repeated warnings were counted only .* before 2026-03-02 10:00:[234]/,
  );
  assert.match(notes.at(-1) ?? '', /the analysis is incomplete/);
});

it('a long GC pause is found after megabytes of short ones', async () => {
  const gc = (ms: number, duration: string): string =>
    `[2026-03-02T${timeAfter(ms)}+0000][${ms / 1_000}s][info][gc] GC(${ms}) Pause Young (Allocation Failure) 900M->400M(1024M) ${duration}ms\n`;
  const short = Array.from({ length: 50_000 }, (_, index) => gc(40_000 + index * 5, '0.700'));
  const { problems, omissions } = await diagnose({
    ...ensemble(),
    'zk-1/gc.log': gc(30_000, '2500.000') + short.join(''),
  });
  assert.match(problems[0]?.words ?? '', /2\.5 s/);
  assert.equal(omissions, undefined);
});

it('all sessions that a client lost are counted, and the problem starts at the first', async () => {
  const lines = Array.from({ length: 80 }, (_, index) => {
    const id = `0x100007a1b2c1${index.toString(16).padStart(3, '0')}`;
    const start = 600_000 + index * 60_000;
    return [
      javaConnects(timeAfter(start).slice(0, 8), id),
      `${timeAfter(start + 30_000)} Client session timed out, have not heard from server in 16000ms for session id ${id}`,
      `${timeAfter(start + 31_000)} Unable to reconnect to ZooKeeper service, session ${id} has expired`,
    ].join('\n');
  });
  const { problems } = await diagnose({ ...ensemble(), 'app/server.log': kafkaLog(...lines) });
  assert.match(problems[0]?.words ?? '', /lost 80 sessions/);
  assert.equal(problems[0]?.from, Date.UTC(2026, 2, 2, 10, 10, 14));
});

it('a session with too many disruptions gives their total, and lists the last ones with their true numbers', async () => {
  const lines = Array.from({ length: 70 }, (_, index) => {
    const start = 600_000 + index * 60_000;
    return [
      `${timeAfter(start)} Client session timed out, have not heard from server in 4001ms for session id ${FIRST_SESSION}`,
      `${timeAfter(start + 500)} Session establishment complete on server zk1/10.0.0.1:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000`,
    ].join('\n');
  });
  const folder = new LogFolder();
  folder.write('app/server.log', kafkaLog(javaConnects('10:01:00'), ...lines));
  const { out } = await runCli(['session', FIRST_SESSION, folder.path, '--zone', 'UTC']);
  assert.match(
    out,
    /Incomplete: The session had 70 disruptions, the first at 2026-03-02 10:09:55\.999 UTC\./,
  );
  assert.deepEqual(/^\d+\. /m.exec(out)?.[0], '21. ');
});

it('an oversized Markdown file is listed as an omission, and a small log of another program is not', async () => {
  const { omissions } = await diagnose({
    ...ensemble(),
    'notes.md': 'Seen again.\n'.repeat(400_000),
    'app/server.log': kafkaLog('10:01:00 Started', '10:01:01 Handled a request', '10:01:02 Stopped'),
  });
  assert.deepEqual(omissions, ['notes.md was not read, because notes can be up to 4 MiB.']);
});

it("says where the analysis of a client's log starts if it has too many lines", async () => {
  const attempts = Array.from(
    { length: 101_000 },
    (_, index) => `${timeAfter(70_000 + index)} Opening socket connection to server zk1/10.0.0.1:2181.`,
  );
  const log = kafkaLog(javaConnects('10:01:00'), attempts.join('\n'));
  const { omissions } = await diagnose({ ...ensemble(), 'app/server.log': log });
  assert.match(omissions?.join() ?? '', /^The log of app has too many .* before 2026-03-02 10:01:59/);
});

it('the count of consecutive full GCs is a lower bound only if there are more than can be read', async () => {
  const descriptionFor = async (count: number): Promise<string> => {
    const gcs = Array.from(
      { length: count },
      (_, index) =>
        `[2026-03-02T${timeAfter(60_000 + index * 50)}+0000][info][gc] GC(${index}) Pause Full (Allocation Failure) 1020M->1019M(1024M) 40.000ms\n`,
    );
    const { problems } = await diagnose({ ...ensemble(), 'zk-1/gc.log': gcs.join('') });
    return problems.find(({ cause }) => cause.id === 'memory/heap-full')?.words ?? '';
  };
  assert.match(await descriptionFor(30), /After 30 full GCs in a row/);
  assert.match(await descriptionFor(4_000), /After at least \d+ full GCs in a row/);
});
