import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import { ensemble } from '../support/diagnosis.ts';
import { snapshotOf } from '../support/recordedRuns.ts';

const OWN = '0x100000a1b2c0001';
const OTHER = '0x200000a1b2c0001';
const CONFIG = [1, 2, 3].map((myid) => `server.${myid}=10.0.0.${myid}:2888:3888\n`).join('');

/** By its log, the client asked server 1 last. */
const CLIENT = [
  '10:00:10,000 INFO kazoo.client: Connecting to 10.0.0.2(10.0.0.2):2181, use_ssl: False',
  '10:00:10,050 INFO kazoo.client: Zookeeper connection established, state: CONNECTED',
  '10:01:00,000 WARNING kazoo.client: Connection dropped: socket connection broken',
  '10:01:09,000 INFO kazoo.client: Connecting to 10.0.0.1(10.0.0.1):2181, use_ssl: False',
  '10:01:09,060 WARNING kazoo.client: Session has expired',
].map((line) => `2026-03-02 ${line}\n`);

const refuses = (time: string, id: string): string =>
  `${time} INFO ZooKeeperServer: Invalid session ${id} for client /10.0.0.7:40002, probably expired`;

async function idsWith(onServer3: readonly string[]): Promise<bigint[]> {
  const servers = ensemble({ 1: [refuses('10:01:09.200', OTHER)], 3: onServer3 });
  const files = { ...servers, 'zk-1/zoo.cfg': CONFIG, 'app/agent.log': CLIENT.join('') };
  const { cluster } = await findIncidents(await snapshotOf(files));
  return cluster.ensemble.clients?.flatMap(({ sessions }) => sessions.flatMap(({ id }) => id ?? [])) ?? [];
}

describe('the id of a session whose client logs none', () => {
  it('is the one that its server refused at about that time', async () =>
    assert.deepEqual(await idsWith([]), [BigInt(OTHER)]));

  it('is unknown if another server refused one at that very moment', async () =>
    assert.deepEqual(await idsWith([refuses('10:01:09.059', OWN)]), []));
});
