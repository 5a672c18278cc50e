import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { commonZone } from '../../server/src/workspace/clocks/commonZone.ts';
import { gcLog, tcpmonLine, zookeeperLine } from '../support/lines.ts';
import { LogFolder } from '../support/logFolder.ts';
import { correlateIn, createWorkspace } from '../support/workspace.ts';

const SHANGHAI = {
  'node8/zookeeper.log': zookeeperLine('10:32:31,687', 'GOODBYE', 'WARN'),
  'node8/gc.log': gcLog('2023-10-24T10:00:00.000+0800'),
  'node8/metrics.txt': tcpmonLine(1698114751),
};
const NEW_YORK = {
  'node7/zookeeper.log': zookeeperLine('22:32:31,766', 'Notification', 'INFO', '2023-10-23'),
  'node7/gc.log': gcLog('2023-10-23T22:00:00.000-0400'),
};
const TIME = { time: '2023-10-24 10:32:31.687' };

describe('a time without a time zone', () => {
  it('uses the time zone of all logs', async () => {
    const workspace = createWorkspace(new LogFolder(SHANGHAI), { zones: [] });
    const zone = commonZone(await (await workspace.snapshot()).datedLogs());
    assert.deepEqual(zone, { name: '+08:00', reason: 'used by all logs', assumed: false });
    const { pivot } = await correlateIn(workspace, TIME);
    assert.deepEqual([pivot.instant, pivot.zone], [Date.parse('2023-10-24T02:32:31.687Z'), zone]);
  });

  it('uses the time zone of the answers if the logs use several', async () => {
    const workspace = createWorkspace(new LogFolder({ ...SHANGHAI, ...NEW_YORK }), { zones: [] });
    assert.equal(commonZone(await (await workspace.snapshot()).datedLogs()), undefined);
    const { pivot } = await correlateIn(workspace, TIME);
    assert.deepEqual([pivot.instant, pivot.zone.name], [Date.parse('2023-10-24T14:32:31.687Z'), '-04:00']);
  });
});
