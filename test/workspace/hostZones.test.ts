import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, gcLogUntil, hbaseLog, serversWithSessions } from '../support/clientLogs.ts';
import { type AnyFiles, runs, serverLog } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const syslog = (offset: string, ...times: string[]): string =>
  times.map((time) => `2026-03-02T${time}:00.000000${offset} h1 cron[7]: job\n`).join('');
const appLog = (...times: string[]): string => hbaseLog(...times.map((time) => `${time}:40 Indexed a batch`));

/** Returns the UTC time of the first record with a text. The reader is in New York. */
async function timeOf(text: string, files: AnyFiles): Promise<string> {
  const { out } = await runCli(['merge', new LogFolder(files).path, '--json', '--grep', text]);
  return new Date(Number(/"instant":(\d+)/.exec(out)?.[1])).toISOString().slice(11, 16);
}

describe('the time zone of a server without a GC log', () => {
  const server = { 'h1/zookeeper/zookeeper.log': serverLog(1, runs('10:00:00'), runs('10:20:00')) };

  it("is that of its host's syslog", async () =>
    assert.equal(
      await timeOf('ruok', { ...server, 'h1/syslog': syslog('+05:30', '09:00', '10:00', '11:00') }),
      '04:30',
    ));

  it("is that of another host's, if it has none", async () =>
    assert.equal(
      await timeOf('ruok', { ...server, 'web1/syslog': syslog('+05:30', '09:00', '10:00', '11:00') }),
      '04:30',
    ));

  it('is UTC if only then it overlaps the syslog, as in a container', async () =>
    assert.equal(
      await timeOf('ruok', { ...server, 'h1/syslog': syslog('+05:30', '15:00', '16:00', '17:00') }),
      '10:00',
    ));

  it("is the reader's if only then it overlaps a log in UTC", async () =>
    assert.equal(
      await timeOf('ruok', { ...server, 'h1/app.log': syslog('Z', '14:00', '15:00', '16:00') }),
      '15:00',
    ));
});

describe("the time zone of an application's log", () => {
  const host = {
    'h1/search/gc.log': gcLogUntil('09:30:00', '-0600'),
    'h1/syslog': syslog('-06:00', '01:00', '09:00', '10:00'),
  };

  it("is its own host's, and not that of the servers", async () => {
    const files = {
      'zk-1/zookeeper.log': serverLog(1, runs('01:00:00'), runs('23:00:00')),
      'zk-1/gc.log': gcLogUntil('12:00:00'),
      'h1/syslog': syslog('+02:00', '08:00', '12:00', '20:00'),
      'h1/search/app.log': appLog('10:10', '10:20', '10:30'),
    };
    assert.equal(await timeOf('Indexed', files), '08:10');
  });

  it('is UTC if only then it overlaps the other logs', async () =>
    assert.equal(
      await timeOf('Indexed', { ...host, 'h1/search/app.log': appLog('14:10', '14:20', '14:30') }),
      '14:10',
    ));

  const long = { ...host, 'h1/search/app.log': appLog('02:10', '09:00', '15:59') };

  it('is UTC if only then it ends with the other logs', async () =>
    assert.equal(await timeOf('Indexed', long), '02:10'));

  it('stays that of the GC log if another log in its folder confirms that', async () => {
    const other = appLog('09:10', '09:20', '09:59').replaceAll('Indexed', 'Served');
    assert.equal(await timeOf('Indexed', { ...long, 'h1/search/requests.log': other }), '08:10');
  });

  it('stays that of a GC log that ended hours earlier', async () => {
    const gc = gcLogUntil('01:00:00', '-0600') + gcLogUntil('09:30:00', '-0600');
    const files = { 'h1/search/gc.log': gc, 'h1/search/app.log': appLog('14:10', '14:20', '14:30') };
    assert.equal(await timeOf('Indexed', files), '20:10');
  });

  const withExpiry = (time: string): AnyFiles => ({
    ...serversWithSessions({
      3: [`10:02:00 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
    }),
    'zk-3/gc.log': gcLogUntil('09:30:00'),
    'h1/search/gc.log': gcLogUntil('01:00:00', '-0600') + gcLogUntil('22:00:00', '-0600'),
    'h1/search/app.log':
      appLog('02:10', '02:20') +
      hbaseLog(`${time} Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`),
  });

  it('is the one in which its session expires when the servers say so', async () => {
    assert.equal(await timeOf('Unable to', withExpiry('10:02:30')), '10:02');
    assert.equal(await timeOf('Unable to', withExpiry('04:02:30')), '10:02');
  });

  it('stays if the client only learned of the expiry late', async () =>
    assert.equal(await timeOf('Unable to', withExpiry('05:02:30')), '11:02'));
});

it("an application's own word for a connection does not measure its clock", async () => {
  const log = hbaseLog(
    '10:00:45 zkClient has connected',
    '10:01:00.050 zkClient has connected',
    `10:02:00 Client session timed out, have not heard from server in 4000ms for session id ${FIRST_SESSION}`,
  );
  const folder = new LogFolder({
    ...serversWithSessions(),
    'h1/solr/solr.log': log.replaceAll('hbase.Server', 'o.a.s.c.c.ConnectionManager'),
  });
  const { out, err } = await runCli(['clocks', folder.path, '--zone', 'UTC']);
  assert.match(out, /solr\.log.*client/);
  assert.doesNotMatch(out + err, /corrected/);
});

it('the offset of a GC log is only assumed for a server on macOS', async () => {
  const heading = async (system: string): Promise<string> => {
    const log = serverLog(
      1,
      `10:00:00 INFO Environment: Server environment:os.name=${system}`,
      runs('10:20:00'),
    );
    const folder = new LogFolder({ 'zookeeper.log': log, 'gc.log': gcLogUntil('10:10:00', '+0600') });
    return /times in .*/.exec((await runCli(['incidents', folder.path])).out)?.[0] ?? '';
  };
  assert.equal(await heading('Mac OS X'), 'times in +06:00 (assumed)');
  assert.equal(await heading('Linux'), 'times in +06:00');
});
