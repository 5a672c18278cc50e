import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { memberAt } from '../../server/src/correlation/members.ts';
import { findEpoch } from '../../server/src/features/hover/epoch.ts';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import { findIncidents } from '../../server/src/incidents/incidents.ts';
import { instant, type Span } from '../../server/src/log/instant.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { memberLabel } from '../../server/src/protocol/member.ts';
import type { NodeRole } from '../../server/src/protocol/nodes.ts';
import type { Snapshot } from '../../server/src/workspace/snapshot.ts';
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

/** Lists where the roles in Correlate contradict the timeline, or the zxid hover the list of leaders. */
async function roleDisagreements(snapshot: Snapshot): Promise<string[]> {
  const { history, cluster } = await findIncidents(snapshot);
  const disagreeing: string[] = [];
  for (const lane of (await timeline(snapshot))?.lanes ?? []) {
    const member = cluster.ensemble.members.find(({ node }) => node.name === lane.node);
    if (!member) continue;
    for (const { from, to, role, serving } of lane.roles) {
      const at = instant((from + to) / 2);
      const shown = memberAt(member, at, history);
      const agrees = serving ? shown.role === role && !shown.state : (shown.role ?? role) === role;
      if (!agrees) disagreeing.push(`Correlate: ${lane.node} at ${new Date(at).toISOString()}`);
    }
  }
  const { stretches } = (await nodes(snapshot)).cluster;
  for (const { epoch, leader, to } of stretches) {
    if (epoch === undefined || !leader || stretches.findLast((other) => other.epoch === epoch)?.to !== to)
      continue;
    const { leaders, inferredLeader } = findEpoch(cluster.ensemble, epoch, history);
    const { member = inferredLeader, to: lastSeen = to } = leaders.at(-1) ?? {};
    if (member?.node.myid !== leader.myid || lastSeen > to) disagreeing.push(`Hover: epoch ${epoch}`);
  }
  return disagreeing;
}

/** Lists where the Nodes view, the timeline or the Correlate command contradict the Incidents view. */
async function disagreements(files: Files): Promise<string[]> {
  const snapshot = await snapshotOf(files);
  const all = (await incidents(snapshot)).incidents.filter(({ outages }) => outages.length > 0);
  const [{ nodes: servers, cluster }, lanes] = [
    await nodes(snapshot),
    (await timeline(snapshot))?.lanes ?? [],
  ];
  const disagreeing = await roleDisagreements(snapshot);
  const { history, cluster: facts } = await findIncidents(snapshot);
  for (const { node, from, to, how } of all.flatMap(({ outages }) => outages)) {
    // A frozen server keeps its role until it wakes, so the end of an outage is compared.
    const at = to - 0.5;
    const covers = (span: { from: number; to: number }): boolean => span.from <= at && at < span.to;
    const role = servers.find(({ name }) => name === node)?.roles.find(covers);
    const servingSpans = lanes.find((lane) => lane.node === node)?.roles.filter(({ serving }) => serving);
    const outage = `${node} ${how} at ${new Date(from).toISOString()}`;
    if (to > from && (!role || isAvailable(role, at))) disagreeing.push(`Nodes: ${outage}`);
    if (!servingSpans || overlapMs({ from, to }, servingSpans) > 0) disagreeing.push(`Timeline: ${outage}`);
    const member = facts.ensemble.members.find((other) => other.node.name === node);
    const shown = member && memberAt(member, instant(from + 0.5), history).role;
    if (to > from && /following|leading|observing/.test(shown ?? ''))
      disagreeing.push(`Correlate: ${outage}`);
  }
  const leaderless = cluster.stretches.filter(({ state }) => state.startsWith('no-'));
  const notLed = cluster.stretches.filter(({ state }) => state !== 'led');
  for (const incident of all) {
    // What is certain is drawn as such. The rest of a bound is unknown.
    const certainMs = Math.min(incident.noWritesMs, incident.noWrites?.atLeastMs ?? Infinity);
    if (
      certainMs > overlapMs(incident, leaderless) + 1 ||
      incident.noWritesMs > overlapMs(incident, notLed) + 1
    )
      disagreeing.push(`Leaders: ${incident.words}`);
  }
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

describe('a leader that was paused and replaced', () => {
  const loses =
    '10:01:10 WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out\n10:01:10.100 INFO QuorumPeer: LOOKING';
  const logs = ensemble({
    1: [loses, follows('10:01:11')],
    2: [loses, leads('10:01:11', 2)],
    3: [
      '10:01:30 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 30000ms',
      '10:01:30.100 INFO QuorumPeer: LOOKING',
      follows('10:01:31'),
    ],
  });
  const gcLog =
    '2026-03-02T10:01:00.000+0000: 60.000: [Full GC (Ergonomics) [PSYoungGen: 10K->0K(20K)] [ParOldGen: 30K->21K(60K)] 40K->21K(80K), 30.0000000 secs] [Times: user=30.00 sys=0.00, real=30.00 secs]\n';

  async function leaderAt(files: Files, time: string): Promise<unknown[]> {
    const options = ['--at', `2026-03-02T${time}Z`, '--zone', 'UTC', '--window', '15s'];
    const args = ['correlate', new LogFolder(files).path, ...options];
    const answer = JSON.parse((await runCli([...args, '--json'])).out) as Correlation;
    const member = answer.logs.find(({ node }) => node === 'zk-3')?.member;
    const label = member && memberLabel(member);
    return [label, member?.role, member?.state, member?.turns?.map(({ role }) => role)];
  }

  it('has a state instead of a role in Correlate', async () => {
    const turns = ['looking', 'following'];
    assert.deepEqual(await leaderAt({ ...logs, 'zk-3/gc.log': gcLog }, '10:01:20'), [
      '3 · zk-3 · paused',
      undefined,
      'paused',
      turns,
    ]);
    assert.deepEqual(await leaderAt(logs, '10:01:20'), [
      '3 · zk-3 · unavailable',
      undefined,
      'unavailable',
      turns,
    ]);
  });

  it('is the leader until the pause', async () =>
    assert.deepEqual(await leaderAt(logs, '10:00:50'), [
      '3 · zk-3 · leader',
      'leading',
      undefined,
      undefined,
    ]));

  it('is described alike in all views', async () => assert.deepEqual(await disagreements(logs), []));
});

describe('a leader whose log states no epoch', () => {
  const joins = (time: string): string =>
    `${time} INFO QuorumPeer: FOLLOWING\n${time}.100 INFO Learner: Getting a diff from the leader 0x400000001\n${time}.200 INFO Learner: Set the current epoch to 4\n${time}.300 INFO Learner: Learner received UPTODATE message`;
  const follower = serverLog(1, starts('10:00:00'), joins('10:00:20'), runs('10:00:40'));
  const serves = '10:00:03 INFO QuorumPeer: Peer state changed: leading - broadcast';

  async function epochsOf(lines: readonly string[], others: Files = {}): Promise<(number | undefined)[]> {
    const log = serverLog(
      2,
      starts('10:00:00'),
      '10:00:02 INFO QuorumPeer: LEADING',
      ...lines,
      '10:00:40 INFO QuorumPeer: LOOKING',
    );
    const files = { 'zk-1/zookeeper.log': follower, 'zk-2/zookeeper.log': log, ...others };
    const server = (await nodes(await snapshotOf(files))).nodes.find(({ myid }) => myid === 2);
    return server?.roles.filter(({ role }) => role === 'leading').map(({ epoch }) => epoch) ?? [];
  }

  it('has the epoch of its followers', async () => assert.deepEqual(await epochsOf([serves]), [4]));

  it('has none if it never got a quorum', async () => assert.deepEqual(await epochsOf([]), [undefined]));

  it('does not have the epoch of another leader', async () => {
    const other = serverLog(3, starts('10:00:00'), leads('10:00:20', 4), runs('10:00:40'));
    assert.deepEqual(await epochsOf([serves], { 'zk-3/zookeeper.log': other }), [undefined]);
  });
});
