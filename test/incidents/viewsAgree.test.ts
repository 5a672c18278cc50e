import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { incidents } from '../../server/src/features/incidents/incidents.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import type { Span } from '../../server/src/log/instant.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { NodeRole } from '../../server/src/protocol/nodes.ts';
import { ensemble, type Files, follows, leads, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { filesOfRun, RECORDED_RUNS, snapshotOf } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

const isAvailable = ({ role, serves, beganBefore, from }: NodeRole, at: number): boolean =>
  role === 'standalone' ||
  (/following|leading|observing/.test(role) && (serves ?? (beganBefore ? from : Infinity)) <= at);

const overlapMs = (span: Span, others: readonly Span[]): number =>
  others.reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, span.to) - Math.max(from, span.from)),
    0,
  );

/** Lists where the Nodes view, the timeline or the Correlate command contradict the Incidents view. */
async function disagreements(files: Files): Promise<string[]> {
  const snapshot = await snapshotOf(files);
  const all = (await incidents(snapshot)).incidents.filter(({ outages }) => outages.length > 0);
  const [{ nodes: servers, cluster }, lanes] = [
    await nodes(snapshot),
    (await timeline(snapshot))?.lanes ?? [],
  ];
  const disagreeing: string[] = [];
  for (const { node, from, to, how } of all.flatMap(({ outages }) => outages)) {
    // A frozen server keeps its role until it wakes, so the end of an outage is compared.
    const at = to - 0.5;
    const covers = (span: { from: number; to: number }): boolean => span.from <= at && at < span.to;
    const role = servers.find(({ name }) => name === node)?.roles.find(covers);
    const servingSpans = lanes.find((lane) => lane.node === node)?.roles.filter(({ serving }) => serving);
    const outage = `${node} ${how} at ${new Date(from).toISOString()}`;
    if (to > from && (!role || isAvailable(role, at))) disagreeing.push(`Nodes: ${outage}`);
    if (!servingSpans || overlapMs({ from, to }, servingSpans) > 0) disagreeing.push(`Timeline: ${outage}`);
  }
  const leaderless = cluster.stretches.filter(({ state }) => state.startsWith('no-'));
  for (const incident of all)
    if (incident.noWritesMs > overlapMs(incident, leaderless) + 1)
      disagreeing.push(`Leaders: ${incident.words}`);
  // The first period is the startup, and a reconfiguration may hold a short election without an incident.
  for (const period of leaderless.filter((other) => other !== cluster.stretches[0])) {
    const stops = all.filter(({ noWritesMs }) => noWritesMs > 0);
    if (period.to - period.from - overlapMs(period, stops) > 5_000)
      disagreeing.push(`Incidents: ${period.details}`);
  }
  const last = all.at(-1);
  if (!last) return disagreeing;
  const moment = new Date(last.from + 1).toISOString();
  const { out } = await runCli(['correlate', new LogFolder(files).path, '--at', moment, '--json']);
  const { incident } = JSON.parse(out) as Correlation;
  return incident?.words === last.words ? disagreeing : [...disagreeing, `Correlate: ${incident?.words}`];
}

describe('Incidents, Nodes, the timeline and Correlate agree on which servers were unavailable', () => {
  for (const run of RECORDED_RUNS)
    it(run, async () => assert.deepEqual(await disagreements(filesOfRun(run)), []));

  const withoutLooking: Readonly<Record<string, Parameters<typeof ensemble>[0]>> = {
    'a critical thread died': {
      1: [
        '10:01:00 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1',
        'java.lang.OutOfMemoryError: Java heap space',
      ],
    },
    'the leader dropped it': {
      3: [
        '10:01:00 WARN LearnerHandler: Closing connection to peer due to transaction timeout.',
        '10:01:00.001 INFO LearnerHandler: Synchronously closing socket to learner 1.',
      ],
    },
  };
  for (const [name, lines] of Object.entries(withoutLooking))
    it(`a server that never logs LOOKING after ${name}`, async () => {
      const files = ensemble(lines);
      const { incidents: found } = await incidents(await snapshotOf(files));
      assert.deepEqual(
        found.map(({ first, open }) => [first.myid, open]),
        [[1, true]],
      );
      assert.deepEqual(await disagreements(files), []);
    });
});

describe('a server that was restarted', () => {
  const listens = (time: string, ip: string): string =>
    `${time}.500 INFO QuorumCnxManager: My election bind port: zk1.test/${ip}:3888`;

  it('is listed at its newest address', async () => {
    const log = serverLog(
      1,
      starts('10:00:00'),
      listens('10:00:00', '10.0.0.1'),
      follows('10:00:02'),
      starts('10:01:00'),
      listens('10:01:00', '10.0.0.77'),
      follows('10:01:02'),
    );
    const [server] = (await nodes(await snapshotOf({ ...ensemble(), 'zk-1/zookeeper.log': log }))).nodes;
    assert.deepEqual(server?.addresses.slice(0, 2), ['10.0.0.77', '10.0.0.1']);
    assert.equal(server.election, '10.0.0.77:3888');
  });

  it('is reported as restarted, even if it lost its leader first', async () => {
    const loses =
      '10:01:00 WARN Follower: Exception when following the leader\njava.io.EOFException\n10:01:00.100 INFO QuorumPeer: LOOKING';
    const files = ensemble({
      1: [loses, starts('10:01:04'), follows('10:01:06')],
      2: [loses, leads('10:01:06', 2)],
      3: [runs('10:00:59'), starts('10:01:04'), follows('10:01:06')],
    });
    const [incident] = (await incidents(await snapshotOf(files))).incidents;
    assert.match(
      incident?.words ?? '',
      /Servers 1 and 2 lost the leader\. Server 1 was restarted during the outage\./,
    );
  });
});
