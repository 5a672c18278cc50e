import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import type { Problem } from '../../server/src/protocol/incidents.ts';
import { FIRST_SESSION, javaConnects, kafkaLog } from '../support/clientLogs.ts';
import { diagnose, ensemble } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const expires = (time: string): string =>
  `${time}.000 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`;

async function problemOf(...lines: string[]): Promise<Problem> {
  const { problems } = await diagnose({ ...ensemble(), 'zk-1/kafka/server.log': kafkaLog(...lines) });
  assert.equal(problems.length, 1);
  return problems[0] as Problem;
}

describe("after a step back of its host's clock", () => {
  it('a finding has no time', async () => {
    const { undated, words, lines, cause } = await problemOf(javaConnects('10:00:10'), expires('09:59:40'));
    assert.ok(undated && lines.every((line) => line.undated));
    assert.match(words, /Its time is unknown/);
    assert.doesNotMatch(cause.fix ?? '', /no line from that time/);
  });

  it("a finding keeps the time that another host's clock gave", async () => {
    const expiry = `10:00:30 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`;
    const { problems } = await diagnose({
      ...ensemble({ 3: [expiry] }),
      'zk-1/kafka/server.log': kafkaLog(javaConnects('10:00:10'), expires('09:59:55')),
    });
    assert.deepEqual(
      problems.map(({ undated, from }) => [undated, from]),
      [[undefined, Date.UTC(2026, 2, 2, 10, 0, 30)]],
    );
  });

  it('a finding that began before the step keeps its start', async () => {
    const { from, to, lines } = await problemOf(
      javaConnects('10:00:10'),
      `10:00:20.000 Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket`,
      expires('09:59:40'),
    );
    assert.equal(from, Date.UTC(2026, 2, 2, 10, 0, 20));
    assert.ok(to >= from);
    assert.equal(lines.at(-1)?.undated, true);
  });
});

it('a finding without a step keeps its time', async () =>
  assert.equal((await problemOf(javaConnects('10:00:10'), expires('10:01:40'))).undated, undefined));

it('an exception in the second half of a repeated hour has the time of its record', async () => {
  const record = (time: string, text: string): string =>
    `[2026-11-01 ${time},000] ${text} (com.example.App)\n`;
  const log = [
    ...['01:58:00', '01:59:00', '01:00:30', '01:02:00', '01:04:00'].map((time) =>
      record(time, 'INFO Working'),
    ),
    record('01:05:00', 'WARN Failed to delete'),
    'org.apache.zookeeper.KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /app\n',
    record('01:06:00', 'INFO Working'),
  ].join('');
  const { problems } = await diagnose({ 'app/app.log': log }, ['--zone', 'America/Chicago']);
  assert.equal(problems[0]?.from, Date.UTC(2026, 10, 1, 7, 5));
});

it("the timestamps of tcpmon's export are not called Unix time", async () => {
  const folder = new LogFolder();
  folder.write('export.log', readFileSync(new URL('../fixtures/tcpmon-log/export.log', import.meta.url)));
  const { out } = await runCli(['clocks', '.'], { cwd: folder.path });
  assert.match(out.replace(/\s+/g, ' '), /each timestamp has its own offset/);
});
