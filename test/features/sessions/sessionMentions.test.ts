import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { serverLog } from '../../support/diagnosis.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';
import { openEditor } from '../../support/testEditor.ts';

const ID = 0x0400_021d_7c6d_0000n;
const HEX = ID.toString(16);

describe('the lines that name a session', () => {
  const files = {
    'zk-4/zookeeper.log':
      zookeeperLine(
        '10:00:00,000',
        `Established session 0x${HEX} with negotiated timeout 4000 for client /10.0.0.9:40000`,
      ) + zookeeperLine('10:00:09,000', `Expiring session 0x${HEX}, timeout of 4000ms exceeded`),
    'app/backup.log': [
      `10:00:01,000 INFO sessionId=${ID} is mine`,
      `10:00:02,000 INFO /locks/a-${ID}-0000000001 is held by ${ID}`,
      `10:00:03,000 INFO session ${HEX.toUpperCase()}`,
      `10:00:04,000 INFO others are 1${ID}, ${ID}0, 0x1${HEX} and ${HEX}1`,
      '',
    ]
      .map((line) => line && `2023-10-24 ${line}`)
      .join('\n'),
    'notes.md': `# Backup\n\nThe lock had the owner ${ID}.\n`,
    'ticket.txt': `ephemeralOwner = 0x0${HEX}\n`,
  };

  it('are all references, in any notation and file, but not as part of a longer number', async () => {
    const editor = await openEditor(files);
    try {
      assert.deepEqual(await editor.references('zk-4/zookeeper.log', 1, `0x${HEX}`), [
        'app/backup.log:0',
        'app/backup.log:1',
        'app/backup.log:2',
        'notes.md:2',
        'ticket.txt:0',
        'zk-4/zookeeper.log:0',
        'zk-4/zookeeper.log:1',
      ]);
    } finally {
      editor.client.dispose();
    }
  });

  it('are all in its history, in time order', async () => {
    const cwd = new LogFolder(files).path;
    const { out } = await runCli(['session', `0x${HEX}`, '.', '--zone', 'UTC'], { cwd });
    const history = /^History\n([^]*?)\n\n/m.exec(out)?.[1] ?? out;
    assert.deepEqual(history.match(/[\w.]+:\d+$/gm), [
      'zookeeper.log:1',
      'backup.log:1',
      'backup.log:2',
      'backup.log:3',
      'zookeeper.log:2',
      'notes.md:3',
      'ticket.txt:1',
    ]);
    assert.ok(history.includes(`10:00:01.000 UTC  “sessionId=${ID} is mine”`), history);
  });
});

it('the history of a session counts the repeats of a server message in one row', async () => {
  const failure = (cxid: number): string =>
    `10:00:0${cxid} INFO PrepRequestProcessor: Got user-level KeeperException when processing sessionid:0x${HEX} type:create cxid:0x${cxid} zxid:0x10000000${cxid} txntype:-1 reqpath:n/a Error Path:/a Error:KeeperErrorCode = NodeExists for /a`;
  const cwd = new LogFolder({ 'zk-4/zookeeper.log': serverLog(4, ...[1, 2, 3].map(failure)) }).path;
  const { out } = await runCli(['session', `0x${HEX}`, '.', '--zone', 'UTC'], { cwd });
  assert.deepEqual(out.match(/cxid:0x\d|”, \d times/g), ['cxid:0x1', '”, 3 times']);
});

describe('a session whose first byte ends several myids', () => {
  const established =
    '10:00:00 INFO ZooKeeperServer: Established session 0x100000d8e4d0001 with negotiated timeout 4000 for client /10.0.0.9:40000';
  const run = async (otherMyid: number, ...args: string[]): Promise<string> => {
    const { path } = new LogFolder({
      'a/zookeeper.log': serverLog(otherMyid, '10:00:00 INFO QuorumPeer: LOOKING'),
      'b/zookeeper.log': serverLog(257, established),
    });
    return (await runCli([...args, '.', '--zone', 'UTC'], { cwd: path })).out;
  };

  it('is not given to one of them', async () => {
    assert.match(await run(1, 'session', '0x100000d8e4d0001'), /^ +myid +0x01 +1 or 257$/m);
    assert.match(await run(1, 'sessions'), /server 1 or 257/);
  });

  it('has its server if only one fits', async () =>
    assert.match(await run(2, 'session', '0x100000d8e4d0001'), /^ +myid +0x01 +257 · /m));
});
