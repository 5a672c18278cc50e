import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { commands, type CompactRange, requests } from '../../../server/src/protocol/index.ts';
import { openEditor } from '../../support/testEditor.ts';

const TIMEOUT = 'Unexpected exception causing shutdown while sock still open';

const record = (thread: string, message: string, level = 'INFO'): string =>
  `2024-03-01 10:00:01,250 [myid:1] - ${level.padEnd(5)} [${thread}:LearnerHandler@629] - ${message}`;
const ofHandler = (address: string, message: string, level?: string): string =>
  record(`LearnerHandler-/${address}`, message, level);
const connects = (address: string, myid: number): string =>
  ofHandler(address, `Follower sid: ${myid} : info : 10.2.0.${myid}:2888:3888:participant`);
const timesOut = (address: string): string => ofHandler(address, TIMEOUT, 'ERROR');
const leaves = (address: string): string =>
  ofHandler(address, `******* GOODBYE /${address} ********`, 'WARN');

/** Returns what is drawn after the time of each line of `zookeeper.log`. Other files are analysed first. */
async function drawn(lines: readonly string[], others: Record<string, string> = {}): Promise<string[]> {
  const { client, folder } = await openEditor({ 'zk-1/zookeeper.log': `${lines.join('\n')}\n`, ...others });
  try {
    if (Object.keys(others).length > 0)
      await client.connection.sendRequest('workspace/executeCommand', {
        command: commands.incidents,
        arguments: [{}],
      });
    const params = { uri: folder.uri('zk-1/zookeeper.log'), fromLine: 0, toLine: lines.length };
    const ranges = await client.connection.sendRequest<CompactRange[]>(requests.compact, params);
    return lines.map((whole, index) =>
      ranges
        .filter(({ line }) => line === index)
        .reduceRight(
          (line, { start, end, text = '' }) => line.slice(0, start) + text + line.slice(end),
          whole,
        )
        .replace('10:00:01,250 … ', ''),
    );
  } finally {
    client.dispose();
  }
}

describe('the peer of a thread in the compact view', () => {
  it('is the server that connected from this port, unless the message names it', async () => {
    const [five, three] = ['127.0.0.1:60312', '127.0.0.1:53176'];
    const lines = [connects(five, 5), connects(three, 3), timesOut(five), timesOut(three), leaves(three)];
    assert.deepEqual((await drawn(lines)).slice(1), [
      'INFO  … Follower sid: 3 : info : 10.2.0.3:2888:3888:participant',
      `ERROR server 5 ${TIMEOUT}`,
      `ERROR server 3 ${TIMEOUT}`,
      'WARN  … ******* GOODBYE /127.0.0.1:53176 ********',
    ]);
  });

  it('is found in a rotated file', async () => {
    const rotated = `${connects('10.2.0.5:60312', 5).replace('03-01', '02-29')}\n`;
    const lines = [timesOut('10.2.0.5:60312'), leaves('10.2.0.5:60312')];
    assert.equal((await drawn(lines, { 'zk-1/zookeeper.log.1': rotated }))[0], `ERROR server 5 ${TIMEOUT}`);
  });

  it('is the address if only its host is known', async () => {
    const lines = [connects('10.2.0.5:60312', 5), timesOut('10.2.0.5:41000')];
    assert.equal((await drawn(lines, { 'zk-1/myid': '1' }))[1], `ERROR 10.2.0.5 ${TIMEOUT}`);
  });

  it('is the address if another server, or something without an id, used the port too', async () => {
    const address = '127.0.0.1:60312';
    for (const other of [[connects(address, 3)], []]) {
      const lines = [connects(address, 5), leaves(address), ...other, timesOut(address), leaves(address)];
      assert.equal((await drawn(lines)).at(-2), `ERROR ${address} ${TIMEOUT}`);
    }
  });

  it('is the other end of an election link', async () => {
    const lines = [
      record('SendWorker:3', 'Interrupted while waiting for message on queue', 'WARN'),
      record('RecvWorker:3', 'Connection broken for id 3, my id = 1', 'WARN'),
      record('SyncThread:1', 'Creating new log file: log.100000001'),
    ];
    assert.deepEqual(await drawn(lines), [
      'WARN  server 3 Interrupted while waiting for message on queue',
      'WARN  … Connection broken for id 3, my id = 1',
      'INFO  … Creating new log file: log.100000001',
    ]);
  });
});
