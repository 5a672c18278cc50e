import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const [LOST, KEPT] = ['0x100004d2e5f0001', '0x100004d2e5f0002'];

const line = (time: string, source: string, message: string, level = 'INFO'): string =>
  zookeeperLine(time, message, level).replace('QuorumPeer', source);

const established = (time: string, id: string): string =>
  line(
    time,
    'ZooKeeperServer',
    `Established session ${id} with negotiated timeout 10000 for client /10.0.0.9:400${id.at(-1)}`,
  );

const LOG = [
  zookeeperLine('10:00:00,000', 'LEADING'),
  established('10:01:00,000', LOST),
  line(
    '10:05:00,500',
    'NIOServerCnxn',
    `Unable to read additional data from client sessionid ${LOST}, likely client has closed socket`,
    'WARN',
  ),
  established('10:05:05,000', KEPT),
  line('10:05:12,000', 'ZooKeeperServer', `Expiring session ${LOST}, timeout of 10000ms exceeded`),
].join('');

const answerAt = async (number: number): Promise<string> =>
  (
    await runCli(['correlate', '.', '--at', `zookeeper.log:${number}`], {
      cwd: new LogFolder({ 'zookeeper.log': LOG }).path,
    })
  ).out;

describe("Correlate on a server's line about a session", () => {
  it('gives the reason for its expiry', async () => {
    for (const number of [3, 5])
      assert.match(await answerAt(number), /What happened\n.*ended without closing/);
  });

  it('gives none while it was healthy, or for another session', async () => {
    for (const number of [2, 4]) assert.doesNotMatch(await answerAt(number), /without closing/);
  });
});
