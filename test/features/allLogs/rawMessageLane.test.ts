import assert from 'node:assert/strict';
import { it } from 'node:test';
import { rawDataOfServer } from '../../../scripts/bench/rawData.mjs';
import { charts } from '../../../server/src/features/timeline/charts.ts';
import { incident } from '../../support/ensemble.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { createWorkspace } from '../../support/workspace.ts';

it('the lane of a message names raw tcpmon data that is too large, if the message is from such data', async () => {
  const framesAt = rawDataOfServer(8, 1_000);
  const start = Date.parse('2023-10-24T10:30:00+08:00') / 1000;
  const frames = Array.from({ length: 25 }, (_, second) => framesAt(start + second, []));
  const folder = new LogFolder({ ...incident, 'node8/tcpmon-dataf-1': Buffer.concat(frames.flat()) });
  const messages = ['tcpmon-dataf-1', 'zookeeper.log'].map((name) => ({
    template: 'RetransTotal …',
    uri: folder.uri(`node8/${name}`),
  }));
  const [raw, other] = await charts(await createWorkspace(folder).snapshot(), {}, { messages });
  assert.deepEqual([raw?.leftOut, other?.leftOut], [['node8'], []]);
});
