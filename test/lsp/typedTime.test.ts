import assert from 'node:assert/strict';
import { it } from 'node:test';
import { type Correlation, type DefaultZone, requests } from '../../server/src/protocol/index.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';

const serverLine = (time: string): string =>
  `2026-03-02T${time},000-06:00 [myid:1] - INFO  [main:QuorumPeer@1000] - FOLLOWING\n`;
const shopLine = (time: string): string => `2026-03-02T${time}.000Z ERROR The order was refused\n`;

it('a time that is typed beside a log is read in its time zone, and beside a ticket in that of the servers', async (context) => {
  const folder = new LogFolder({
    'zk-1/zookeeper.log': ['06:50:00', '06:56:10', '07:00:00'].map(serverLine).join(''),
    'shop/shop.log': ['12:55:00', '12:56:17', '12:57:00'].map(shopLine).join(''),
    'ticket.md': 'Orders were refused.\n',
  });
  const client = await connectClient({ folders: [folder] });
  context.after(() => client.dispose());
  const readBeside = async (file: string): Promise<unknown[]> => {
    const beside = folder.uri(file);
    const zone = await client.connection.sendRequest<DefaultZone>(requests.zone, { beside });
    const { pivot } = (await client.execute('logLens.correlate', { time: '12:56', beside })) as Correlation;
    assert.equal(pivot.zone.name, zone.name);
    return [new Date(pivot.instant).toISOString(), zone.isOfOpenLog];
  };
  assert.deepEqual(await readBeside('shop/shop.log'), ['2026-03-02T12:56:00.000Z', true]);
  assert.deepEqual(await readBeside('ticket.md'), ['2026-03-02T18:56:00.000Z', undefined]);
});
