import assert from 'node:assert/strict';
import { it } from 'node:test';
import { dialectOf } from '../../server/src/passes/dialectOf.ts';
import { textSource } from '../../server/src/reading/source/byteSource.ts';
import { zookeeperLine } from '../support/lines.ts';

it('the dialect of a log stays cached while another log is read', async () => {
  const [one, other] = ['10:00:00,000', '11:00:00,000'].map((time) =>
    textSource(zookeeperLine(time, 'GOODBYE')),
  );
  assert.ok(one && other);
  const first = await dialectOf('/zk-1/zookeeper.log', one);
  assert.ok(first);
  assert.ok(await dialectOf('/zk-2/zookeeper.log', other));
  assert.equal(await dialectOf('/zk-1/zookeeper.log', one), first);
});
