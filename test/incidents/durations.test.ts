import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { nodes } from '../../server/src/features/servers/nodes.ts';
import { timeline } from '../../server/src/features/timeline/timeline.ts';
import type { Incident } from '../../server/src/protocol/incidents.ts';
import { diagnose, ensemble, type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { snapshotOf } from '../support/recordedRuns.ts';

const timeOf = (instant: number): string => new Date(instant).toISOString().slice(11, 23);

const losesLeader = (time: string, exception: string): string =>
  `${time} WARN Follower: Exception when following the leader\n${exception}\n${time}.010 INFO QuorumPeer: LOOKING`;
const timesOut = (time: string): string =>
  losesLeader(time, 'java.net.SocketTimeoutException: Read timed out');
const seesConnectionClose = (time: string): string => losesLeader(time, 'java.io.EOFException');
const dropsServer1 = (time: string): string =>
  `${time} ERROR LearnerHandler: Unexpected exception in LearnerHandler:
java.net.SocketTimeoutException: Read timed out
${time}.001 INFO LearnerHandler: Synchronously closing socket to learner 1.`;

async function onlyIncident(files: Files): Promise<Incident> {
  const { incidents } = await diagnose({ ...files, 'zk-1/zoo.cfg': 'tickTime=2000\nsyncLimit=5\n' });
  assert.equal(incidents.length, 1, incidents.map(({ words }) => words).join('\n'));
  return incidents[0] as Incident;
}

describe('The start of an outage', () => {
  it('is one timeout period before a read timeout was logged, and is marked as an estimate', async () => {
    const { from, outages, words } = await onlyIncident(
      ensemble({
        1: [runs('10:00:55'), timesOut('10:01:00'), follows('10:01:02')],
        3: [runs('10:00:55'), dropsServer1('10:01:00')],
      }),
    );
    assert.equal(timeOf(from), '10:00:50.000');
    assert.equal(outages[0]?.from, from);
    assert.match(words, /rejoined after about 12 s\./);
  });

  it('is where the timeline stops showing the server as serving', async () => {
    const files = ensemble({ 1: [runs('10:00:55'), timesOut('10:01:00'), follows('10:01:02')] });
    const lane = (await timeline(await snapshotOf(files)))?.lanes.find(({ myid }) => myid === 1);
    const [served] = lane?.roles.filter(({ serving }) => serving) ?? [];
    assert.equal((served?.to ?? 0) - (served?.from ?? 0), 47_700);
  });

  it('is the logged time if the connection was closed', async () => {
    const { from, words } = await onlyIncident(
      ensemble({ 1: [seesConnectionClose('10:01:00'), follows('10:01:02')] }),
    );
    assert.equal(timeOf(from), '10:01:00.000');
    assert.match(words, /rejoined after 2\.3 s\./);
  });

  it('is the logged time if the server had not served for a whole timeout', async () => {
    const { from } = await onlyIncident(ensemble({ 1: [timesOut('10:00:05'), follows('10:00:06')] }));
    assert.equal(timeOf(from), '10:00:05.000');
  });

  it('counts the wait for the timeout as time without writes', async () => {
    const { noWritesMs, words } = await onlyIncident(
      Object.fromEntries(
        Object.entries(
          ensemble({
            1: [runs('10:00:55'), timesOut('10:01:00'), follows('10:01:20')],
            3: [
              runs('10:00:55'),
              dropsServer1('10:01:00'),
              '10:01:00.500 INFO QuorumPeer: LOOKING',
              '10:01:20 INFO QuorumPeer: LEADING',
              '10:01:20.300 INFO Leader: Have quorum of supporters, sids: [[1, 3]]; starting up and setting last processed zxid: 0x200000000',
            ],
          }),
        ).filter(([name]) => !name.startsWith('zk-2')),
      ),
    );
    assert.equal(noWritesMs, 30_300);
    assert.match(words, /writes were possible for about 30 s\./);
  });

  it('is derived from the logged election duration if the earlier lines are missing', async () => {
    const elected = (ms: number): Files =>
      ensemble({
        1: [
          '10:01:30 INFO QuorumPeer: FOLLOWING',
          `10:01:30 INFO Follower: FOLLOWING - LEADER ELECTION TOOK - ${ms} MS`,
          '10:01:30.100 INFO Learner: Learner received UPTODATE message',
        ],
      });
    assert.match((await onlyIncident(elected(26_500))).words, /rejoined after 26\.6 s\./);
    assert.match((await onlyIncident(elected(20))).words, /rejoined after 0\.1 s\./);
  });
});

describe('The length of an incident', () => {
  it('is the sum of the outages of a flapping server', async () => {
    const flaps = [10, 20, 30].flatMap((second) => [
      seesConnectionClose(`10:01:${second}`),
      follows(`10:01:${second + 1}`),
    ]);
    const { words } = await onlyIncident(ensemble({ 1: flaps }));
    assert.match(words, /dropped out 3 times in 21\.3 s\..* Server \d+ was out for 3\.9 s in total\./);
  });

  it('is a lower bound if writes are still impossible when the logs end', async () => {
    const restart = [runs('10:01:00'), starts('10:01:10')];
    const { words } = await onlyIncident(ensemble({ 1: restart, 2: restart, 3: restart }));
    assert.match(words, /writes were possible for at least 3 min 50 s\./);
  });
});

describe('A server that has not rejoined', () => {
  const descriptionAfter = async (...lines: string[]): Promise<string> =>
    (await onlyIncident(ensemble({ 1: [seesConnectionClose('10:01:00'), ...lines] }))).words;

  it('is outside the quorum while it runs', async () =>
    assert.match(await descriptionAfter(), /is still outside the quorum when the logs end\./));

  it('may serve stale data in read-only mode', async () =>
    assert.match(
      await descriptionAfter('10:01:03 INFO ReadOnlyZooKeeperServer: Read-only server started'),
      /is still read-only when the logs end, and may serve stale data\./,
    ));

  it('is not shown as a follower in the Nodes view while it keeps failing to sync', async () => {
    const attempt = (time: string): string => `${time} INFO QuorumPeer: FOLLOWING`;
    const files = ensemble({
      1: [seesConnectionClose('10:01:00'), attempt('10:01:01'), timesOut('10:01:21'), attempt('10:01:22')],
    });
    assert.deepEqual(
      (await nodes(await snapshotOf(files))).nodes.map(({ last }) => last?.words.split(' ')[0]),
      ['joining', 'follower', 'leader'],
    );
  });

  it('is named together with the others that have the same error', async () => {
    const failing = (myid: number): string =>
      serverLog(
        myid,
        starts('10:00:00'),
        follows('10:00:02'),
        runs('10:01:00'),
        '10:01:05 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg',
        '10:01:06 ERROR QuorumPeer: Unable to load database on disk',
        'java.io.IOException: No snapshot found, but there are log entries. Something is broken!',
        '10:01:06.100 ERROR QuorumPeerMain: Unexpected exception, exiting abnormally',
      );
    const { words } = await onlyIncident({
      ...ensemble({ 3: ['10:01:01 INFO QuorumPeer: LOOKING'] }),
      'zk-1/zookeeper.log': failing(1),
      'zk-2/zookeeper.log': failing(2),
    });
    assert.match(words, /^Servers 1 and 2 found transaction logs but no valid snapshot/);
  });

  it('is down once it has exited', async () => {
    const exits = '10:01:00 ERROR ServiceUtils: Exiting JVM with code 1';
    const { words } = await onlyIncident({
      ...ensemble(),
      'zk-1/zookeeper.log': serverLog(1, starts('10:00:00'), follows('10:00:02'), exits),
    });
    assert.match(words, /is still down when the logs end\./);
  });
});

describe('The evidence of an incident', () => {
  it('lists a pause before the timeout that it caused, although it was logged later', async () => {
    const { lines } = await onlyIncident(
      ensemble({
        1: [
          '10:01:05 WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 15000 ms, total pause: info level: 0, warn level: 1',
          seesConnectionClose('10:01:05'),
          follows('10:01:06'),
        ],
        3: [dropsServer1('10:01:00')],
      }),
    );
    assert.deepEqual(
      lines.slice(0, 2).map(({ myid, instant }) => [myid, timeOf(instant)]),
      [
        [1, '10:00:50.000'],
        [3, '10:01:00.000'],
      ],
    );
  });
});
