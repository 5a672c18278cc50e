import assert from 'node:assert/strict';
import { it } from 'node:test';
import { diagnose, ensemble, runs } from '../support/diagnosis.ts';
import { accepts, losesLeader } from '../support/faults.ts';

/** Both followers lose the leader, which logs no loss of its role. */
async function impactWith(...startLines: string[]): Promise<string> {
  const follower = [...startLines, losesLeader('10:04:50'), runs('10:04:59')];
  const { incidents } = await diagnose(ensemble({ 1: follower, 2: follower, 3: [accepts(1), accepts(2)] }));
  return incidents.map(({ words }) => words).join(' ');
}

it('a majority that is out costs the quorum only if no log shows weights', async () => {
  assert.match(await impactWith(), /no writes were possible/i);
  assert.doesNotMatch(
    await impactWith('10:00:03 INFO QuorumHierarchical: 3, 3, 1'),
    /no writes were possible/i,
  );
});
