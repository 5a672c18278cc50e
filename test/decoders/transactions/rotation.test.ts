import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { correlate } from '../../../server/src/features/correlate/correlate.ts';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { transactionLog } from '../../support/transactionLog.ts';

describe('the files of a transaction log', () => {
  it('are correlated as one log, and files from other times are not decoded', async () => {
    const folder = new LogFolder();
    folder.write('zk-1/zookeeper.log', zookeeperLine('02:32:30,000', 'Read timed out', 'WARN'));
    for (const [zxid, minute] of [
      ['1000007b9', '10'],
      ['100000e68', '31'],
      ['100001ca1', '50'],
    ])
      folder.write(
        `zk-1/version-2/log.${zxid}`,
        transactionLog(`2023-10-24T02:${minute}:00.000Z 0x2001776d0d90000 0x1 0x${zxid} setData /app`, 1000),
      );
    const workspace = new Workspace({ unsaved: () => undefined });
    workspace.update({ folders: [folder.uri()] });
    const { logs } = await correlate(await workspace.snapshot(), { time: '2023-10-24T02:32:30Z' });
    const answers = logs
      .filter(({ format }) => format === 'transaction-log')
      .map(({ uri, landing, explanation }) => [uri.slice(-9), landing, explanation.split(' ', 2).join(' ')]);
    assert.deepEqual(answers.sort(), [
      ['1000007b9', 'ends-before', 'skipped, because'],
      ['100000e68', 'ends-before', 'ends 1'],
      ['100001ca1', 'starts-after', 'skipped, because'],
    ]);
  });
});
