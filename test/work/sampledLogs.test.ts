import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { sessionId, START } from '../../scripts/bench/weeksLog.mjs';
import { explainSessionId } from '../../server/src/features/sessions/session.ts';
import { openPaths } from '../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../server/src/workspace/settings.ts';
import { runs, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { busyLogs, countedRun } from '../support/work.ts';

const MINUTE_MS = 60_000;

describe('a clock step in logs whose commits are only sampled', () => {
  /** Puts server 3's clock ahead between two minutes. Each of its six files covers an hour. */
  const answerWith = async (from: number, to: number, aheadMs: number): Promise<string> => {
    const clockError = (server: number, at: number): number =>
      server === 3 && at >= START + from * MINUTE_MS && at < START + to * MINUTE_MS ? aheadMs : 0;
    const { path } = busyLogs({ size: 7e6, hours: 6, files: 6, clockError });
    const { out, err } = await runCli(['incidents', '.', '--zone', 'UTC'], { cwd: path });
    return (out + err).replace(/\s+/g, ' ');
  };

  it('is corrected in the oldest file', async () => {
    const answer = await answerWith(40, Infinity, MINUTE_MS);
    assert.match(answer, /^10 incidents/);
    assert.match(answer, /server 3 stepped forward by (?:1 min|60 s) after [^(]*00:39:59[^(]*\(corrected\)/);
  });

  it('is corrected if it rotated the log', async () => {
    assert.match(await answerWith(120, Infinity, MINUTE_MS), /forward by [^(]*01:59:59[^(]*\(corrected\)/);
  });

  it('is found if it was undone before the next sample', async () => {
    const answer = await answerWith(80, 80.25, MINUTE_MS);
    assert.match(answer, /server 3 stepped forward by [^(]*01:19:59/);
    assert.match(answer, /server 3 stepped back/);
  });

  it('is not invented for a clock that is always ahead', async () => {
    assert.doesNotMatch(await answerWith(0, Infinity, MINUTE_MS), /stepped/);
  });
});

describe('the search for one session', () => {
  it('gives the same answer as the table of all sessions', async () => {
    const folder = busyLogs({ size: 2e5, files: 2, debugServer: 2 });
    const id = sessionId(701);
    const sameHashCode = `0x${(BigInt(id) ^ 0x1_0000_0001n).toString(16)}`;
    const log = readFileSync(folder.at('zk-1/zookeeper.log'), 'utf8');
    folder.write('zk-1/zookeeper.log', log.replace(sessionId(900), sameHashCode));
    const { sessions } = (await openPaths([folder.path], DEFAULT_SETTINGS)).snapshot;
    const [one, all] = [await sessions.about(BigInt(id)), await sessions.all({ readAll: true })];
    assert.ok(all.mentionsOf(BigInt(sessionId(990))) && !one.mentionsOf(BigInt(sessionId(990))));
    const answer = explainSessionId(id, { catalogue: one, nameOf: String });
    assert.deepEqual(answer?.logs?.sharesHashWith, [sameHashCode]);
    assert.deepEqual(answer, explainSessionId(id, { catalogue: all, nameOf: String }));
  });
});

it('finds the addresses and settings that are logged far from the ends and starts of a large log', async () => {
  const routine = (time: string): string => serverLog(1, runs(time)).repeat(12_000);
  const middle = serverLog(
    1,
    '10:02:00 WARN QuorumCnxManager: Cannot open channel to 2 at election address zk-b/10.7.7.2:3888',
    '10:02:01 INFO QuorumPeer: syncLimit set to 17',
  );
  const { path } = new LogFolder({ 'zookeeper.log': routine('10:01:00') + middle + routine('10:03:00') });
  assert.match((await runCli(['nodes', path])).out, /syncLimit 17[^]*10\.7\.7\.2/);
});

describe('the row limit', () => {
  /** A day's log with 6,000 slow writes. With another `ms`, it is no copy. */
  const flood = (day: number, ms: number): string =>
    Array.from({ length: 6_000 }, (_, index) => {
      const time = new Date(Date.UTC(2026, 5, day, 0, 0, 14 * index)).toISOString().slice(0, 19);
      return `${time},00${ms} [myid:1] - WARN  [SyncThread:1:FileTxnLog@394] - fsync-ing the write ahead log in SyncThread:1 took ${1_000 + index}ms which will adversely effect operation latency. File size is 67108880 bytes. See the ZooKeeper troubleshooting guide\n`;
    }).join('');
  const scan = async (days: number[]): Promise<{ out: string; records: number }> => {
    const { path } = new LogFolder(
      new Map(days.map((day, age) => [`zookeeper.log.${age + 1}`, flood(day, age)])),
    );
    const { out, steps } = await countedRun(path, 'incidents', '--zone', 'UTC', '--all');
    return { out, records: steps.get('pass scanLog')?.records ?? NaN };
  };

  it('applies to rotated files together, and names what it left out', async () => {
    const { out, records } = await scan([3, 2, 1]);
    assert.equal(records, 6_000);
    assert.match(out.replace(/\s+/g, ' '), /Incomplete: .*only sampled\. This affects 2026-06-01 00:00/);
  });

  it('applies to each of two files that cover the same time', async () => {
    assert.equal((await scan([1, 1])).records, 12_000);
  });
});

describe('a second question about compressed logs', () => {
  const folder = busyLogs({ size: 18e6, files: 2, gzip: true });
  const cache = new LogFolder().path;
  /** Without a folder for temporary files, no large log can be extracted. */
  const ask = async (args: string[], canExtract: boolean): Promise<string> => {
    const temp = canExtract ? new LogFolder().path : folder.at('zk-1/zookeeper.log/temp');
    const env = { LOG_LENS_CACHE: cache, TMPDIR: temp, TEMP: temp };
    const { out, err } = await runCli([...args, '.'], { cwd: folder.path, env });
    return out + err;
  };

  it('extracts nothing if it is the same', async () => {
    const first = await ask(['incidents'], true);
    assert.match(first, /^10 incidents/);
    assert.equal(await ask(['incidents'], false), first);
  });

  it('extracts what it must show', async () => {
    const question = ['correlate', '--at', 'zk-2/zookeeper.log.1.gz:31000'];
    const expected = await ask([...question, '--no-cache'], true);
    assert.notEqual(await ask(question, false), expected);
    assert.equal(await ask(question, true), expected);
  });

  it('reads a file again that was replaced', async () => {
    const line = '2026-06-01 00:00:01,000 [myid:1] - INFO  [main:Plugin@1] - The only message\n';
    folder.write('zk-1/zookeeper.log.1.gz', gzipSync(line.repeat(20_000)));
    assert.match(await ask(['correlate', '--at', 'zk-1/zookeeper.log.1.gz:1'], true), /The only message/);
  });
});
