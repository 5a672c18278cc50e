import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const dropsOut = (minute: string): string =>
  `${minute}:00 WARN Follower: Exception when following the leader
java.net.SocketTimeoutException: Read timed out
${minute}:01 INFO QuorumPeer: LOOKING
${follows(`${minute}:03`)}`;

describe('a single log file given on the command line', () => {
  const folder = new LogFolder({
    'logs/zookeeper.log.1': serverLog(4, starts('10:00:00'), follows('10:00:02'), dropsOut('10:01')),
    'logs/zookeeper.log': serverLog(4, follows('10:20:00'), dropsOut('10:21'), runs('10:25:00')).replaceAll(
      '[myid:4]',
      '[myid:]',
    ),
    'logs/gc.log': '[2026-03-02T10:00:00.000+0900][info][gc] Using G1\n',
    'logs/status.txt': `× zookeeper.service - ZooKeeper
     Loaded: loaded (/lib/systemd/system/zookeeper.service; enabled)
     Active: failed (Result: oom-kill) since Mon 2026-03-02 11:00:00 JST; 9s ago
`,
  });
  const cwd = folder.path;

  it('is diagnosed alone, with the time zone and server from the files next to it', async () => {
    const { out, err } = await runCli(['incidents', 'logs/zookeeper.log', '--json'], { cwd });
    const { incidents, problems } = JSON.parse(out) as IncidentsAnswer;
    assert.deepEqual(
      incidents.map(({ from, first }) => [new Date(from).toISOString(), first.myid]),
      [['2026-03-02T01:20:50.000Z', 4]],
    );
    assert.deepEqual(problems, []);
    assert.match(err, /Other logs beside the named files were not analysed: 3\. Name the folder/);
  });

  it('is the only log in its report', async () => {
    const report = new LogFolder().at('report.md');
    await runCli(['report', 'logs/zookeeper.log', '--output', report], { cwd });
    const text = readFileSync(report, 'utf8');
    assert.match(text, /zookeeper\.log:\d+/);
    assert.match(text, /Exception when following the leader/);
    assert.doesNotMatch(text, /zookeeper\.log\.1|status\.txt/);
  });

  it('is diagnosed with the other logs if its folder is given instead', async () => {
    const { out, err } = await runCli(['incidents', 'logs', '--json'], { cwd });
    assert.ok((JSON.parse(out) as IncidentsAnswer).incidents.length > 1);
    assert.doesNotMatch(err, /not analysed/);
  });
});
