import assert from 'node:assert/strict';
import { join } from 'node:path';
import { it } from 'node:test';
import { incidentRows } from '../support/incidentRows.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const LOGS = join(import.meta.dirname, '..', 'fixtures', 'failedStarts');

const outputOf = async (command: string): Promise<string> =>
  (
    await (command === 'incidents'
      ? incidentRows([LOGS, '--zone', 'UTC'])
      : runCli([command, LOGS, '--zone', 'UTC']))
  ).out;

it('does not report an outage for a second process that finds its port in use', async () => {
  assert.match(await outputOf('incidents'), /^5 incidents/);
  assert.match(
    await outputOf('nodes'),
    /05:25:16.* following .*a second process was started during this time/,
  );
});

it('counts failed starts, and shows their reason and log line', async () => {
  const incidents = await outputOf('incidents');
  assert.match(incidents, /3 attempts failed with “IOException: The accepted epoch, 0 is less/);
  assert.match(incidents, /zk1.zookeeper.log:\d+ +ERROR Unable to load database on disk/);
});

it('reports a lost quorum if a server freezes while another is already down', async () => {
  const incidents = await outputOf('incidents');
  assert.match(incidents, /05:24:44.* ZooKeeper kept its quorum at first/);
  assert.match(
    incidents,
    /Server 2 logged nothing .* while server 1 was down.*\. Server 3 stepped down as leader\..* The quorum was lost/,
  );
});

it('counts a leader that never resumes as the leader until it lost its followers', async () => {
  assert.match(
    await outputOf('nodes'),
    /epoch 2 .* until it lost its followers.*\n.* No leader .* server 3 was out/,
  );
});

it('reports an outage of a standalone server whose starts fail, unless the port was in use', async () => {
  const line = (time: string, level: string, source: string, message: string): string =>
    `2023-10-24 10:${time},000 [myid:] - ${level} [main:${source}@7] - ${message}\n`;
  const start = (minute: number): string =>
    line(`${minute}:00`, 'INFO ', 'QuorumPeerConfig', 'Reading configuration from: zoo.cfg') +
    line(`${minute}:01`, 'INFO ', 'ZooKeeperServerMain', 'Starting server');
  const fails = (minute: number, exception: string): string =>
    start(minute) +
    line(
      `${minute}:02`,
      'ERROR',
      'ZooKeeperServerMain',
      `Unexpected exception, exiting abnormally\n${exception}`,
    );
  const damaged = 'java.io.IOException: No snapshot found';
  const log = [
    start(10),
    fails(20, 'java.net.BindException: Address already in use'),
    fails(30, damaged),
    fails(31, damaged),
    start(40),
  ];
  const { out } = await incidentRows([new LogFolder({ 'zk1/zookeeper.log': log.join('') }).path]);
  assert.match(out, /^1 incident.*\n\n.* stopped or crashed.* 2 start attempts failed: .*No snapshot found/);
});
