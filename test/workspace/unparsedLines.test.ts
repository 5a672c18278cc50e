import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { AnyFiles } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { filesOfRun, isServerLog } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

const LOGS = Object.entries(filesOfRun('leaderCutOff')).filter(([name]) => isServerLog(name));

async function incidentsOf(change: (log: string) => AnyFiles[string]): Promise<string> {
  const { path } = new LogFolder(Object.fromEntries(LOGS.map(([name, log]) => [name, change(log)])));
  return (await runCli(['incidents', '.', '--zone', 'UTC'], { cwd: path })).out;
}

const WRAPS: Record<string, (log: string) => AnyFiles[string]> = {
  'at column 120': (log) => log.replace(/(.{120})(?=.)/g, '$1\n'),
  'at column 80': (log) => log.replace(/(.{80})(?=.)/g, '$1\n'),
  'between words, in UTF-16': (log) =>
    Buffer.from(
      `\ufeff${log.replace(/(?![^\n]{1,119}$)([^\n]{1,119})\s/gm, '$1\n').replaceAll('\n', '\r\n')}`,
      'utf16le',
    ),
};

describe('an answer claims no states', () => {
  for (const [name, wrap] of Object.entries(WRAPS))
    it(`from logs that are wrapped ${name}`, async () =>
      assert.match(await incidentsOf(wrap), /^0 incidents.*\nIncomplete: The lines of .* look wrapped/));

  it('from logs with a second layout in their middle', async () => {
    const probe =
      'INFO [2026-12-25 13:50:00,000] org.apache.zookeeper.server.NIOServerCnxn: Processing ruok command\n';
    const withSecondLayout = (log: string): string => {
      const at = log.lastIndexOf('\n2026') + 1;
      return log.slice(0, at) + probe.repeat(20) + log.slice(at);
    };
    assert.match(
      await incidentsOf(withSecondLayout),
      /^0 incidents.*\nIncomplete: Lines of a server in a second layout were not read: \S+:\d+-\d+/,
    );
  });
});

describe('an answer is complete', () => {
  it('from logs whose long lines were cut off', async () =>
    assert.doesNotMatch(await incidentsOf((log) => log.replace(/(.{160}).+/g, '$1')), /Incomplete/));

  it("from logs with a few lines of a library's own logger", async () => {
    const jetty = '2026-01-05 10:00:00.000:INFO:oejs.Server:main: Started\n'.repeat(3);
    assert.doesNotMatch(await incidentsOf((log) => log.replace('\n', `\n${jetty}`)), /Incomplete/);
  });
});
