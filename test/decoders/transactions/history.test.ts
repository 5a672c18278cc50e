import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  chooseHistory,
  eachOperationOf,
  MAX_SEARCHED_BYTES,
} from '../../../server/src/facts/znodes/transactionHistory.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { DataServer } from '../../support/dataServer.ts';
import { LogFolder } from '../../support/logFolder.ts';

/** Lists the operations and gaps of a server that deletes /controller ten minutes later, in the next epoch. */
async function afterElection(server: DataServer, names?: RegExp): Promise<string> {
  Object.assign(server, { epoch: 2n, time: server.time + 600_000 }).run('@0x2 delete /controller');
  const { path } = new LogFolder(server.files('zk-1/version-2', names));
  const { snapshot } = await openPaths([path], DEFAULT_SETTINGS);
  const seen: string[] = [];
  await eachOperationOf(
    await chooseHistory(await snapshot.datedLogs(), MAX_SEARCHED_BYTES),
    ({ name }) => seen.push(name),
    () => seen.push('gap'),
  );
  return seen.slice(1).join(' ');
}

const started = (): DataServer => new DataServer().snapshot().run('ephemeral /controller');

describe('an election after quiet minutes', () => {
  it('is no gap in the transactions', async () => {
    assert.equal(await afterElection(started(), /^log/), 'create2 delete');
    assert.equal(await afterElection(started().snapshot()), 'create2 delete');
  });

  it('is one if the server got a snapshot, or may have', async () => {
    for (const names of [/./, /^log/])
      assert.equal(
        await afterElection(started().syncWith(started().run('create /missed')), names),
        'create2 gap delete',
      );
  });
});
