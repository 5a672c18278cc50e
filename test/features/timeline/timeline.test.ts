import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { timeline, timelineLine } from '../../../server/src/features/timeline/timeline.ts';
import type { Timeline } from '../../../server/src/protocol/index.ts';
import { unpackTimes } from '../../../server/src/protocol/packedTimes.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { incident } from '../../support/ensemble.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { connectClient } from '../../support/lspClient.ts';

const settings = { ...DEFAULT_SETTINGS, zones: [{ pattern: '*', value: '+08:00' }] };
const at = (time: string): number => Date.parse(`2023-10-24T${time}+08:00`);

describe('the timeline of a cluster', () => {
  it('has a lane for each server, with its roles and its warnings', async () => {
    const { snapshot } = await openPaths([new LogFolder(incident).path], settings);
    const found = (await timeline(snapshot)) ?? assert.fail('no timeline');
    assert.deepEqual([found.from, found.to], [at('10:30:00.000'), at('10:33:00.000')]);
    assert.deepEqual(found.zone, { name: '+08:00', offsets: [{ from: found.from, minutes: 480 }] });
    const lanes = found.lanes.map(({ myid, address, roles, errors, warnings }) => ({
      server: `${myid} ${address}`,
      serves: roles.filter(({ serving }) => serving).map(({ role, from }) => [role, from - found.from]),
      errors: errors.count,
      warnings: [...unpackTimes(warnings, found.from)].map((time) => time - found.from),
    }));
    assert.deepEqual(lanes, [
      { server: '2 10.255.0.97', serves: [], errors: 0, warnings: [] },
      { server: '8 10.255.0.141', serves: [['following', 5_500]], errors: 0, warnings: [151_687] },
      { server: '9 10.255.0.143', serves: [['leading', 5_300]], errors: 0, warnings: [151_666] },
    ]);
  });

  it('sends its lanes first to an editor that asks for progress, and then the same answer', async (context) => {
    const folders = [new LogFolder(incident)];
    const [client, other] = await Promise.all([connectClient({ folders }), connectClient({ folders })]);
    context.after(() => [client, other].forEach((each) => each.dispose()));
    const sent: Timeline[] = [];
    client.connection.onNotification('$/progress', ({ value }: { value: Timeline }) => void sent.push(value));
    const answer = await client.connection.sendRequest('logLens/timeline', { progressToken: 'lanes' });
    assert.deepEqual(
      sent.map(({ lanes }) => lanes.map(({ roles }) => roles.find(({ serving }) => serving)?.role)),
      [[undefined, 'following', 'leading']],
    );
    assert.deepEqual(answer, await other.connection.sendRequest('logLens/timeline', {}));
  });

  it('has a lane for a client that lost its session', async () => {
    const sample = join(import.meta.dirname, '../../../samples/recorded/client-pause');
    const { clients = [] } = (await timeline((await openPaths([sample], DEFAULT_SETTINGS)).snapshot)) ?? {};
    const expired = clients.flatMap(({ disruptions }) => disruptions).find(({ expiredAt }) => expiredAt);
    assert.match(expired?.label ?? '', /^Client GC/);
  });

  it("has a lane for a server without a log, inferred from its leader's log", async () => {
    const log = join(import.meta.dirname, '../../../samples/generated/zk-9-node-143/zookeeper.log');
    const { snapshot } = await openPaths([log], settings);
    const { lanes } = (await timeline(snapshot)) ?? assert.fail('no timeline');
    assert.deepEqual(
      lanes.map(({ node, roles }) => `${node}: ${roles.map(({ role }) => role).join(', ')}`),
      [
        'server 2: ',
        'server 3: ',
        'server 7: ',
        'server 8: following, unavailable, looking, following, unavailable, looking, following',
        'zk-9-node-143: leading',
      ],
    );
  });

  it('says which time the logs of each server cover', async () => {
    const { snapshot } = await openPaths([new LogFolder(incident).path], settings);
    const { lanes } = (await timeline(snapshot)) ?? assert.fail('no timeline');
    assert.deepEqual(
      lanes.map(({ covered }) => covered),
      [
        [],
        [{ from: at('10:30:00.000'), to: at('10:32:31.700') }],
        [{ from: at('10:30:00.050'), to: at('10:33:00.000') }],
      ],
    );
  });

  it('covers the findings of a client without any server log', async () => {
    const sample = join(import.meta.dirname, '../../../samples/recorded/client-pause/broker-1');
    const { snapshot } = await openPaths([sample], DEFAULT_SETTINGS);
    const { from, to, problems, lanes, clients } = (await timeline(snapshot)) ?? assert.fail('no timeline');
    assert.deepEqual(
      problems.map((problem) => from < problem.from && problem.to < to),
      [true, true],
    );
    assert.deepEqual([lanes.length, clients?.length], [0, 1]);
  });

  it('finds the most severe line around a time', async () => {
    const { snapshot } = await openPaths([new LogFolder(incident).path], settings);
    const line = await timelineLine(snapshot, { node: 'node8', instant: at('10:32:31.699'), withinMs: 100 });
    assert.deepEqual(
      [line?.line, line?.level, line?.text, line?.more],
      [9, 'WARN', 'Exception when following the leader', 1],
    );
  });

  it('is null without a server log and a finding', async () => {
    const folder = new LogFolder({
      'gc.log':
        '2023-10-25T13:00:00.000+0800: 1.000: [GC (Allocation Failure) 30K->21K(60K), 0.0010000 secs]\n',
    });
    const { snapshot } = await openPaths([folder.path], settings);
    assert.equal(await timeline(snapshot), null);
  });
});
