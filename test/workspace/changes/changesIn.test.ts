import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  changesIn,
  changesInTranscript,
  isTranscript,
} from '../../../server/src/workspace/changes/changesIn.ts';
import { plainText } from '../../../server/src/log/copiedText.ts';
import { resolveOffsetMinutes } from '../../../server/src/protocol/times/zoneNames.ts';

/** Formats each change in some notes as its line, wall-clock time, time zone, host and text. */
const describeChanges = async (text: string): Promise<string[]> =>
  (await changesIn(text)).map(({ line, wall, zone = '', host = '-', words }) =>
    [line + 1, new Date(wall).toISOString().slice(0, 19), zone, host, words].join(' '),
  );

describe('a change that an operator made', () => {
  it('gets its day from the nearest output of `date`, in any format', async () => {
    const shell = `
# Night
\`\`\`
admin@zk-1:~$ date
Mon 23 Oct 2023 11:50:00 PM UTC
[admin@zk-1 23:59:10 ~]$ sudo systemctl restart zookeeper
[admin@zk-1 00:00:20 ~]$ date
2023年 10月 24日 星期二 00:00:21 +0200
\`\`\``;
    assert.deepEqual(await describeChanges(shell), [
      '5 2023-10-23T23:50:00 UTC zk-1 Night',
      '6 2023-10-23T23:59:10 +02:00 zk-1 systemctl restart zookeeper',
    ]);
  });

  it('is dated the next day if midnight has passed since the last output of `date`', async () => {
    const shell = `
\`\`\`
admin@zk-1:~$ date
Mon 23 Oct 2023 11:58:00 PM UTC
[admin@zk-1 23:59:00 ~]$ systemctl stop zookeeper
[admin@zk-1 00:02:00 ~]$ systemctl start zookeeper
\`\`\``;
    assert.deepEqual((await describeChanges(shell)).slice(-2), [
      '5 2023-10-23T23:59:00 UTC zk-1 systemctl stop zookeeper',
      '6 2023-10-24T00:02:00 UTC zk-1 systemctl start zookeeper',
    ]);
  });

  it('is read from a shell transcript with colour codes', () => {
    const shell = plainText(
      'Script started on Mon 23 Oct 2023 06:18:03 PM CST\n' +
        '\x1b[32m[root@node-96 18:20:01 ~]$ \x1b[0msystemctl restart zookeeper\r\n' +
        '\x1b]0;root@node-96\x07[root@node-96 18:20:40 ~]$ ls\r\n',
    );
    assert.ok(isTranscript(shell));
    assert.deepEqual(
      changesInTranscript(shell).map(({ wall, host, words }) => [new Date(wall).toISOString(), host, words]),
      [['2023-10-23T18:20:01.000Z', 'node-96', 'systemctl restart zookeeper']],
    );
    assert.ok(!isTranscript('2023-10-24 10:32:31,666 - INFO  [main:A@1] - mail to root@node-96: hello\n'));
  });

  it('is inferred from systemctl status if no command was copied', async () => {
    const status = `
\`\`\`
● zookeeper.service - ZooKeeper
   Active: active (running) since Mon 2023-10-30 16:45:35 CST; 50s ago
\`\`\``;
    assert.deepEqual(await describeChanges(status), ['4 2023-10-30T16:45:35 CST - zookeeper started']);
  });

  it('is not reported without a time, or from log lines', async () => {
    const text = `
# Restart
\`\`\`
systemctl restart zookeeper
2023-10-24T10:32:31,666 [myid:] - WARN  [main:QuorumPeer@1] - GOODBYE
\`\`\``;
    assert.deepEqual(await describeChanges(text), []);
  });

  it("uses its stated time zone, and the logs' zone if that is ambiguous or missing", () => {
    assert.deepEqual(
      [
        resolveOffsetMinutes('CST', 480),
        resolveOffsetMinutes('CST', -360),
        resolveOffsetMinutes('CST', 0),
        resolveOffsetMinutes('-0330', 0),
        resolveOffsetMinutes(undefined, 60),
      ],
      [480, -360, 480, -210, 60],
    );
  });
});
