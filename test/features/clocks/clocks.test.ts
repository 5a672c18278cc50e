import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { NodeClock } from '../../../server/src/protocol/clocks.ts';
import type { Settings } from '../../../server/src/workspace/settings.ts';
import { tcpmonLine } from '../../support/lines.ts';
import { clocksOf, withZone, clockOf, assertSkew } from './clocksHelpers.ts';

const FIXTURES = join(import.meta.dirname, '../../fixtures/clocks');

const fixture = Object.fromEntries(
  ['node2', 'node3', 'node9'].map((node) => [
    `${node}/zookeeper.log`,
    readFileSync(join(FIXTURES, `${node}.log`), 'utf8'),
  ]),
);

describe('clocks, measured from one real election', () => {
  it('agree within 100 ms if they are correct', async () => {
    const answer = await clocksOf(fixture, {}, withZone('+08:00'));
    assert.equal(answer.reference?.node, 'node9');
    assert.match(answer.reference.reason, /^the clocks of 3 of 3 servers agree within 100 ms/);
    assertSkew(answer, 'node2', 0, 100);
    assertSkew(answer, 'node3', 0, 100);
    assert.equal(clockOf(answer, 'node9').words, 'reference for the other clocks');
    assert.deepEqual(answer.notes, []);
  });

  it('report an offset with the lines that show it', async () => {
    const answer = await clocksOf(fixture, { node3: { aheadMs: 3_200 } }, withZone('+08:00'));
    assertSkew(answer, 'node3', 3_200, 100);
    assertSkew(answer, 'node2', 0, 100);
    const { words, skew } = clockOf(answer, 'node3');
    assert.match(
      words,
      /^3\.\d+ s ahead of node9 ± [\d.]+ ms, based on \d+ votes, \d+ follower handshake messages/,
    );
    for (const { sent, received } of skew!.evidence)
      assert.notEqual(sent.node, received.node, 'a message has two ends');
  });

  it('report the full measured skew even if an offset is configured', async () => {
    const shifts = { node3: { aheadMs: 3_200 } };
    const offsets = [{ pattern: 'node3', value: 3_100 }];
    const answer = await clocksOf(fixture, shifts, { ...withZone('+08:00'), offsets });
    assertSkew(answer, 'node3', 3_200, 100);
    assert.equal(clockOf(answer, 'node3').offsetMs, 3_100);
  });

  it('reveal the time zone of a log whose zone is assumed', async () => {
    const zones = [
      { pattern: 'node3', value: '+08:00' },
      { pattern: 'node9', value: '+08:00' },
    ];
    const answer = await clocksOf(fixture, { node2: { zone: 'America/New_York' } }, { zones });
    const { zoneTold, logs } = clockOf(answer, 'node2');
    assert.equal(logs[0]?.zone.assumed, true);
    assert.equal(zoneTold?.name, '-05:00');
    assert.match(
      zoneTold.reason,
      /^a comparison with other servers \(\d+ votes, .*\) (?:indicates|confirms) -05:00$/,
    );
    assert.equal(clockOf(answer, 'node3').zoneTold, undefined);
  });

  it('do not take a clock that is days ahead for a time zone', async () => {
    const zones = ['node3', 'node9'].map((pattern) => ({ pattern, value: '+08:00' }));
    const answer = await clocksOf(fixture, { node2: { aheadMs: 5 * 86_400_000 } }, { zones });
    assert.equal(clockOf(answer, 'node2').zoneTold, undefined);
  });

  it('have an unknown skew if the logs show no messages between servers', async () => {
    const [first, second] = Object.entries(fixture).map(([path, text]) => [
      path,
      text
        .split('\n')
        .filter((line) => /LOOKING$|FOLLOWING$|LEADING$/.test(line))
        .join('\n'),
    ]);
    const answer = await clocksOf(
      Object.fromEntries([first!, second!]) as Record<string, string>,
      {},
      withZone('+08:00'),
    );
    assert.equal(answer.reference, undefined);
    assert.match(answer.notes.join(), /these logs show no messages between servers/);
    assert.match(answer.nodes[0]!.words, /^skew unknown/);
  });
});

describe('the time zone of a log next to a tcpmon export', () => {
  /** Returns the leader's record of a read timeout on the learner connection with this port. */
  const readTimeout = (port: number, time: string): string =>
    `2023-10-24T${time} [myid:] - ERROR [LearnerHandler-/10.255.0.141:${port}:LearnerHandler@615] - Unexpected exception causing shutdown while sock still open\n` +
    'java.net.SocketTimeoutException: Read timed out\n' +
    '        at java.net.SocketInputStream.socketRead0(Native Method) ~[?:1.8.0_131]\n';
  const log =
    readTimeout(33556, '07:01:13,084') +
    readTimeout(41168, '10:32:31,666') +
    readTimeout(56950, '10:32:42,971');
  /** When the socket with port 41168 disappears from the export, in epoch seconds. */
  const SOCKET_GONE_AT = Date.parse('2023-10-24T02:32:31Z') / 1000;
  const tcpmonUntil = (until: number, port: number): string =>
    Array.from({ length: 30 }, (_, index) =>
      tcpmonLine(until - 29 + index).replaceAll('41168', String(port)),
    ).join('');

  const measuredZone = async (
    exported: string,
    settings?: Partial<Settings>,
  ): Promise<NodeClock['zoneTold']> =>
    clockOf(
      await clocksOf(
        { 'node-9/zookeeper.log': log, 'node-9/tcpmon.txt': exported },
        { 'node-9': {} },
        settings,
      ),
      'node-9',
    ).zoneTold;

  it('is inferred from a disconnect that both the log and the export show', async () => {
    const exported = tcpmonUntil(SOCKET_GONE_AT, 41168) + tcpmonUntil(SOCKET_GONE_AT + 30, 40000);
    const zone = await measuredZone(exported);
    assert.equal(zone?.name, '+08:00');
    assert.match(
      zone.reason,
      /^a disconnect seen in both this log and the server's TCP data confirms \+08:00$/,
    );
    assert.equal(
      await measuredZone(exported, withZone('+08:00')),
      undefined,
      'a configured time zone is not measured',
    );
  });

  it("replaces this machine's time zone", async () => {
    const exported = tcpmonUntil(SOCKET_GONE_AT, 41168) + tcpmonUntil(SOCKET_GONE_AT + 30, 40000);
    const answer = await clocksOf(
      { 'node-9/zookeeper.log': log, 'node-9/tcpmon.txt': exported },
      { 'node-9': {} },
    );
    const { zone } = clockOf(answer, 'node-9').logs.find(({ uri }) => uri.endsWith('.log')) ?? assert.fail();
    assert.deepEqual([zone.name, zone.assumed], ['+08:00', true]);
  });

  it('is not inferred from a connection that is last seen just before the data ends', async () => {
    const lastSample = tcpmonLine(SOCKET_GONE_AT + 1).replaceAll('41168', '40000');
    assert.equal(await measuredZone(tcpmonUntil(SOCKET_GONE_AT, 41168) + lastSample), undefined);
  });

  it('is not inferred if the export ends at that time or the connection continues', async () => {
    assert.equal(await measuredZone(tcpmonUntil(SOCKET_GONE_AT, 41168)), undefined);
    assert.equal(
      await measuredZone(tcpmonUntil(SOCKET_GONE_AT + 600, 41168) + tcpmonUntil(SOCKET_GONE_AT + 700, 40000)),
      undefined,
    );
    assert.equal(
      await measuredZone(tcpmonUntil(SOCKET_GONE_AT, 4116) + tcpmonUntil(SOCKET_GONE_AT + 30, 40000)),
      undefined,
    );
  });
});
