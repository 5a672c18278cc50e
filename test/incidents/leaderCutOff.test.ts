import assert from 'node:assert/strict';
import { join } from 'node:path';
import { it } from 'node:test';
import { incidentRows } from '../support/incidentRows.ts';

const outputOf = async (...paths: readonly string[]): Promise<string> =>
  (
    await incidentRows([
      ...paths.map((path) => join(import.meta.dirname, '..', 'fixtures', path)),
      '--zone',
      '+08:00',
    ])
  ).out;

const cutOffPattern = (verb: string): RegExp =>
  new RegExp(
    `^1 incident.*\\n\\n.*13:41:17.* Server 3 \\(leader\\) ${verb} cut off from .* No writes were possible for about 10 s`,
  );

it('reports a leader that all followers lost as cut off since their last contact', async () => {
  assert.match(
    await outputOf(...[1, 2, 3].map((myid) => `leaderCutOff/zk-${myid}/zookeeper.log`)),
    cutOffPattern('was probably'),
  );
});

it('packet captures prove that the leader was cut off', async () => {
  const incidents = await outputOf('leaderCutOff');
  assert.match(incidents, cutOffPattern('was'));
  assert.match(incidents, /quorum\.pcap.* retransmission/);
});

it('also suggests that all servers froze if none logged anything meanwhile', async () => {
  assert.match(await outputOf('reconfig'), /lost contact with its followers/);
});

it("the leader's log alone does not show when writes resumed", async () => {
  assert.match(
    await outputOf('leaderCutOff/zk-3/zookeeper.log'),
    /^1 incident.*\n\n.*about 25 s\. No writes were possible for 10 s to 25 s/,
  );
});
