import assert from 'node:assert/strict';
import { it } from 'node:test';
import { allLogs } from '../../server/src/features/allLogs/allLogs.ts';
import type { LogFilter } from '../../server/src/protocol/index.ts';
import { snapshotIn } from '../features/allLogs/support.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const SERVER =
  'zkServer.sh[70]: [TIME] INFO Processing ruok command from /10.0.0.9:4100 (org.apache.zookeeper.server.NIOServerCnxn)';
const BROKER = 'broker.sh[80]: [TIME] INFO Rolled new log segment (kafka.log.LocalLog)';
const FIREWALL = 'ansible-iptables: Invoked with chain=INPUT jump=DROP';
const times = (count: number, message: string): string[] => Array.from({ length: count }, () => message);

const syslog = (messages: readonly string[]): string =>
  messages
    .map((message, second) => {
      const time = new Date(Date.UTC(2026, 2, 2, 10, 0, second)).toISOString().slice(0, 19);
      return `${time}.000500+00:00 mq1 ${message.replace('TIME', `${time.replace('T', ' ')},000`)}\n`;
    })
    .join('');

const CASES: Record<string, [messages: string[], logs: RegExp]> = {
  'a program with one line': [
    [...times(25, SERVER), FIREWALL, ...times(5, BROKER)],
    /3 logs in one file: .*, mq1 broker.sh, other/,
  ],
  'a few lines among those of the server': [
    [...times(25, SERVER), FIREWALL, SERVER],
    /2 logs in one file: zookeeper, other/,
  ],
  'many programs': [
    [...times(25, SERVER), ...times(5, BROKER), ...times(12, '').map((_, at) => `job${at}[9]: done`)],
    /3 logs in one file: .*, mq1 broker.sh, other/,
  ],
};

for (const [name, [messages, logs]] of Object.entries(CASES))
  it(`every line of a server's syslog is one record: ${name}`, async () => {
    const { path: cwd } = new LogFolder({ 'mq1/syslog': syslog(messages) });
    const { out } = await runCli(['merge', '.', '--json'], { cwd });
    assert.deepEqual(
      out
        .trim()
        .split('\n')
        .map((text) => (JSON.parse(text) as { line: number }).line),
      messages.map((_, index) => index + 1),
    );
    assert.match((await runCli(['detect', 'mq1/syslog'], { cwd })).out, logs);
  });

it('a stored filter may name the whole syslog, or one of its programs', async () => {
  const folder = new LogFolder({
    'mq1/syslog': syslog([...times(25, SERVER), FIREWALL, 'CRON[5]: (root) CMD (sync)']),
  });
  const [snapshot, uri] = [await snapshotIn(folder), folder.uri('mq1/syslog')];
  const count = async (filter: LogFilter): Promise<number> =>
    (await allLogs(snapshot, { filter })).rows.reduce((sum, { flood }) => sum + (flood?.count ?? 1), 0);
  assert.equal(await count({ logs: [uri] }), 27);
  assert.equal(await count({ logs: [`${uri}#mq1%20CRON`] }), 1);
  assert.equal(await count({ notLogs: [`${uri}#mq1%20CRON`] }), 26);
});

it('a log file with a single record is read', async () => {
  const line = '[2026-03-02 10:00:03,000] INFO Starting the cleaner (shop.Cleaner)\n';
  const { path: cwd } = new LogFolder({ 'mq1/syslog': syslog(times(25, SERVER)), 'mq1/cleaner.log': line });
  assert.match((await runCli(['merge', '.'], { cwd })).out, /Starting the cleaner/);
});
