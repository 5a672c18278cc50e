import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { cacheFolder } from '../../server/src/terminal/cacheFolder.ts';
import { bundle } from '../support/bundles.ts';
import { follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';

const LOG = 'zk-1/zookeeper.log';

const refusal = (time: string, host: string): string =>
  serverLog(1, `${time} WARN NIOServerCnxnFactory: Too many connections from /${host} - max is 60`).repeat(
    20,
  );
const routine = (time: string): string => serverLog(1, runs(time)).repeat(40_000);

/** A log of about 9 MB, with the lines that show its problem far from both ends. */
const text = [
  serverLog(1, starts('10:00:00'), follows('10:00:02')),
  routine('10:01:00'),
  refusal('10:02:00', '10.0.0.7'),
  routine('10:03:00'),
  serverLog(1, runs('10:03:01')).repeat(7_000),
].join('');

/** A folder with that log, and its own cache. */
class CachedLogCase {
  readonly logs = new LogFolder({ [LOG]: text });
  readonly cache = new LogFolder().at('log-lens');

  /** Runs `incidents`, and returns its problems and how many bytes it read. */
  run(...options: string[]): { problemsText: string; bytes: number; timings: string } {
    const args = [bundle('cli.js'), 'incidents', '.', '--json', '--zone', 'UTC', '--timings', ...options];
    const env = { ...process.env, LOG_LENS_CACHE: this.cache };
    const { stdout, stderr } = spawnSync(process.execPath, args, {
      cwd: this.logs.path,
      env,
      encoding: 'utf8',
    });
    const { problems } = JSON.parse(stdout) as IncidentsAnswer;
    const bytes = Number(/([\d,]+) +total/.exec(stderr)?.[1]?.replaceAll(',', ''));
    return {
      problemsText: problems.map(({ words, count }) => `${count}: ${words}`).join('\n'),
      bytes,
      timings: stderr,
    };
  }

  get entries(): string[] {
    return readdirSync(this.cache)
      .filter((name) => name !== 'bytecode')
      .map((name) => join(this.cache, name));
  }
}

describe('the cache of the terminal command', () => {
  it('answers a second run without scanning, and is private', () => {
    const testCase = new CachedLogCase();
    const [first, second] = [testCase.run(), testCase.run()];
    assert.match(first.problemsText, /^20: .*10\.0\.0\.7/);
    assert.equal(second.problemsText, first.problemsText);
    assert.match(first.timings, /pass scanLog/);
    assert.doesNotMatch(second.timings, /(?:thread|pass) /);
    assert.ok(first.bytes > 2 * text.length && second.bytes < first.bytes - 2 * text.length, second.timings);
    if (process.platform !== 'win32')
      for (const path of [testCase.cache, ...testCase.entries])
        assert.equal(statSync(path).mode & 0o077, 0, path);
  });

  it('is neither written nor read with --no-cache', () => {
    const testCase = new CachedLogCase();
    testCase.run('--no-cache');
    assert.throws(() => testCase.entries, /ENOENT/);
    testCase.run();
    assert.match(testCase.run('--no-cache').timings, /pass scanLog/);
  });

  it('is updated when a log grows or is rotated', () => {
    const testCase = new CachedLogCase();
    testCase.run();
    appendFileSync(testCase.logs.at(LOG), refusal('10:04:00', '10.0.0.7'));
    assert.match(testCase.run().problemsText, /^40: /);
    renameSync(testCase.logs.at(LOG), testCase.logs.at(`${LOG}.1`));
    testCase.logs.write(LOG, refusal('10:05:00', '10.0.0.7'));
    assert.match(testCase.run().problemsText, /^60: /);
  });

  it('notices an edit that keeps the size and the time of a log, and a replacement that is longer', () => {
    const testCase = new CachedLogCase();
    const path = testCase.logs.at(LOG);
    utimesSync(path, 1e9, 1e9);
    testCase.run();
    writeFileSync(path, text.replaceAll('10.0.0.7', '10.0.0.8'));
    utimesSync(path, 1e9, 1e9);
    assert.match(testCase.run().problemsText, /10\.0\.0\.8/);
    writeFileSync(`${path}.new`, text.replaceAll('10.0.0.7', '10.0.0.6') + serverLog(1, runs('10:04:00')));
    renameSync(`${path}.new`, path);
    assert.match(testCase.run().problemsText, /10\.0\.0\.6/);
  });

  it('gives the same results if it is damaged', () => {
    const testCase = new CachedLogCase();
    const { problemsText } = testCase.run();
    for (const entry of testCase.entries)
      writeFileSync(entry, readFileSync(entry, 'latin1').replaceAll('10.0.0.7', '10.0.0.5'), 'latin1');
    assert.equal(testCase.run().problemsText, problemsText);
  });

  it('gives the same results if it cannot be written', () => {
    const testCase = new CachedLogCase();
    writeFileSync(testCase.cache, '');
    assert.match(testCase.run().problemsText, /^20: /);
  });

  it('is in the usual place of each platform', () => {
    assert.equal(cacheFolder({}, 'linux', '/home/a'), join('/home/a/.cache/log-lens'));
    assert.equal(cacheFolder({}, 'darwin', '/Users/a'), join('/Users/a/Library/Caches/log-lens'));
    assert.equal(cacheFolder({ LOCALAPPDATA: '/local' }, 'win32', '/a'), join('/local/log-lens/Cache'));
    assert.equal(cacheFolder({ XDG_CACHE_HOME: '/x' }, 'darwin', '/a'), join('/x/log-lens'));
    assert.equal(cacheFolder({ XDG_CACHE_HOME: 'relative' }, 'linux', ''), undefined);
  });
});
