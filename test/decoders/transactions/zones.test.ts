import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { Workspace } from '../../../server/src/workspace/workspace.ts';
import { zookeeperLine } from '../../support/lines.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { transactionLog } from '../../support/transactionLog.ts';

const CREATE_SESSION = '2023-10-24T02:32:20.000Z 0x2001776d0d90000 0x0 0x100000001 createSession 6000';
const EXPIRY = '2023-10-24T02:32:30.000Z 0x2001776d0d90000 0x0 0x100000002 closeSession';

/** Returns the time zone that is inferred for a server log from its transaction log, and the reason. */
async function zoneOf(messages: readonly (readonly [time: string, message: string])[]): Promise<string> {
  const folder = new LogFolder();
  const lines = [['08:02:00,000', 'Reading configuration from: /a'], ...messages] as const;
  folder.write('zk-1/zookeeper.log', lines.map(([time, message]) => zookeeperLine(time, message)).join(''));
  folder.write('zk-1/version-2/log.100000001', transactionLog(`${CREATE_SESSION}\n${EXPIRY}`, 100));
  const workspace = new Workspace({ unsaved: () => undefined });
  workspace.update({ folders: [folder.uri()] });
  const datedLogs = await (await workspace.snapshot()).datedLogs();
  const zone = datedLogs.find(({ log }) => log.dialect.timeBase === 'local')?.clock.zone;
  return zone?.assumed ? 'assumed' : `${zone?.name} ${zone?.reason}`;
}

describe('the time zone of a server log without UTC offsets', () => {
  it('is inferred from its transactions, to a quarter of an hour', async () => {
    assert.equal(
      await zoneOf([
        ['08:02:20,012', 'Committing global session 0x2001776d0d90000'],
        ['08:02:20,030', 'Creating new log file: log.100000001'],
        ['08:02:29,998', 'Expiring session 0x2001776d0d90000, timeout of 6000ms exceeded'],
      ]),
      "+05:30 from the server's transaction log (3 matching events, the closest 2 ms apart)",
    );
  });

  it('is inferred from a single event that is logged immediately', async () => {
    const message = 'Creating new log file: log.100000001';
    assert.match(await zoneOf([['10:32:20,030', message]]), /^\+08:00 .* \(1 matching event, 30 ms/);
    assert.equal(await zoneOf([['10:37:20,030', message]]), 'assumed');
  });

  it('is not inferred from transactions that a server received when it rejoined', async () => {
    assert.match(
      await zoneOf([
        ['10:32:20,004', 'Committing global session 0x2001776d0d90000'],
        ['10:32:30,004', 'Expiring session 0x2001776d0d90000, timeout of 6000ms exceeded'],
        ['13:32:20,030', 'Creating new log file: log.100000001'],
      ]),
      /^\+08:00 .* \(2 matching events/,
    );
  });
});
