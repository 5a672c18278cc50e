import assert from 'node:assert/strict';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { charts } from '../../../server/src/features/timeline/charts.ts';
import { wireSilences } from '../../../server/src/decoders/packets/wireSilences.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { captureOf } from '../../support/captureFile.ts';
import { MemorySource } from '../../support/memorySource.ts';
import { readCapture } from '../../support/packetText.ts';

const LEADER = '10.0.0.5:2888';
const FOLLOWER = '10.0.0.3:43002';

/** Builds the packets that one side sends at these seconds of a minute. */
const sent = (from: string, to: string, seconds: readonly number[], extraFields = ''): string[] =>
  seconds.map(
    (at) =>
      `00:50:${at.toFixed(6).padStart(9, '0')} ${from} > ${to} [P.] seq ${at * 100}${extraFields} PING 0x1`,
  );
const upTo = (end: number, step = 1): number[] =>
  Array.from({ length: Math.floor(end / step) }, (_, at) => at * step);

async function check(packets: readonly (readonly string[])[], expected: readonly string[]): Promise<void> {
  const bytes = captureOf(packets.flat().sort().join('\n'));
  const { index } = await readCapture(bytes);
  const second = (ms: number): number => (ms % 60_000) / 1000;
  const found = await wireSilences(new MemorySource(bytes), index);
  assert.deepEqual(
    found.map(({ silent, from, to }) => `${silent} ${second(from)} to ${second(to)}`),
    expected,
  );
}

describe('silence on a quorum connection in a packet capture', () => {
  const leader = sent(LEADER, FOLLOWER, upTo(30));

  it('is attributed to the side that does not answer, until it sends again', () =>
    check(
      [leader, sent(FOLLOWER, LEADER, [...upTo(10), ...upTo(10).map((at) => at + 20)])],
      [`${FOLLOWER} 9 to 20`],
    ));

  it("ends at the other side's last packet, or when the connection is closed", async () => {
    const follower = sent(FOLLOWER, LEADER, upTo(10));
    await check([leader, follower], [`${FOLLOWER} 9 to 29`]);
    const closed = [`00:50:14.500000 ${LEADER} > ${FOLLOWER} [R] seq 1450`];
    await check([sent(LEADER, FOLLOWER, upTo(15)), follower, closed], [`${FOLLOWER} 9 to 14.5`]);
  });

  it('is attributed to the leader if both sides are silent, because the follower only answers', () =>
    check(
      [sent(LEADER, FOLLOWER, [0, 1, 2, 3, 20]), sent(FOLLOWER, LEADER, [0.1, 1.1, 2.1, 3.1, 20.1])],
      [`${LEADER} 3 to 20`],
    ));

  it('is not reported if such gaps are usual, or if the receiver has a zero window', async () => {
    await check([sent(LEADER, FOLLOWER, upTo(60, 5)), sent(FOLLOWER, LEADER, upTo(60, 5))], []);
    await check([sent(LEADER, FOLLOWER, [0, 1, 2, 20]), sent(FOLLOWER, LEADER, upTo(21), ' win 0')], []);
  });

  it('is not reported for a learner that is receiving a snapshot', () =>
    check([leader, [`00:50:00.100000 ${FOLLOWER} > ${LEADER} [P.] seq 1 24 bytes`]], []));

  it('is charted for each server of a recorded incident, as its packets show it', async () => {
    const recorded = join(import.meta.dirname, '../../fixtures/cutAndFrozen');
    const { snapshot } = await openPaths([recorded], DEFAULT_SETTINGS);
    const chart = (await charts(snapshot)).find(({ name }) => name === 'silent');
    assert.deepEqual(
      chart?.lines.map(({ node, values }) => `${node} up to ${Math.max(...values).toFixed(1)} s`).sort(),
      ['zk-1 up to 14.2 s', 'zk-2 up to 13.5 s', 'zk-3 up to 14.2 s'],
    );
  });

  it('continues after the leader closes the connection, for as long as the server is paused', async () => {
    const sample = join(import.meta.dirname, '../../../samples/recorded/incident');
    const { snapshot } = await openPaths([sample], DEFAULT_SETTINGS);
    const { lines = [] } = (await charts(snapshot)).find(({ name }) => name === 'silent') ?? {};
    const { values = [] } = lines.find(({ node }) => node === 'zk-4') ?? {};
    // The connection is closed after 10 s, and the pause lasts 15.7 s.
    assert.equal(values[values.indexOf(0, 1) - 1]?.toFixed(1), '16.5');
  });
});
