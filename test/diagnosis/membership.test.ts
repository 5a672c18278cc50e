import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import type { NodesAnswer } from '../../server/src/protocol/nodes.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';
import { transactionLog } from '../support/transactionLog.ts';

type Lines = Readonly<Record<number, readonly string[]>>;

const serverLines = (...ids: readonly (number | string)[]): string =>
  ids
    .map((entry) => String(entry).split(':'))
    .map(([id, role = 'participant']) => `server.${id}=10.0.0.${id}:2888:3888:${role}\n`)
    .join('');

/**
 * Builds the files of `size` servers that start at 10:00:00 and elect server 2. `lines` continues the logs,
 * by server id. Each server has `otherFiles` in its folder.
 */
const servers = (size: number, lines: Lines, otherFiles: Files = {}): Files =>
  Object.fromEntries(
    Array.from({ length: size }, (_, index) => index + 1).flatMap((id): [string, string][] => [
      [
        `zk-${id}/zookeeper.log`,
        serverLog(
          id,
          starts('10:00:00'),
          (id === 2 ? leads : follows)('10:00:02'),
          ...(lines[id] ?? [runs('10:05:00')]),
        ),
      ],
      ...Object.entries(otherFiles).map(([name, text]): [string, string] => [`zk-${id}/${name}`, text]),
    ]),
  );

/** The log lines of a follower that is killed at 10:02:00 and started again. */
const killed = (restartsAt = '10:03:00', rejoinsAt = '10:03:02'): string[] => [
  runs('10:02:00'),
  starts(restartsAt),
  follows(rejoinsAt),
  runs('10:05:00'),
];
const losesLeader = (time: string, exception = 'java.io.EOFException'): string =>
  `${time} WARN Learner: Exception when following the leader\n${exception}\n${time}.100 INFO QuorumPeer: LOOKING`;
const stepsDown = (time: string): string =>
  `${time} INFO Leader: Shutdown called. For the reason Not sufficient followers synced, only synced with sids: [ [2] ]
${time}.100 INFO QuorumPeer: LOOKING`;
const LEADER_STEPS_DOWN = [stepsDown('10:02:02'), leads('10:03:02', 2), runs('10:05:00')];
const reconfigures = (time: string): string => `${time} WARN QuorumPeer: Restarting Leader Election`;

async function nodesOf(files: Files): Promise<NodesAnswer> {
  const { out } = await runCli(['nodes', '.', '--json', '--zone', 'UTC'], { cwd: new LogFolder(files).path });
  return JSON.parse(out) as NodesAnswer;
}

/** Checks that the `incidents` and `nodes` commands agree on whether the only incident lost the quorum. */
async function checkQuorum(expected: 'kept' | 'lost', files: Files): Promise<void> {
  const { incidents } = await diagnose(files);
  assert.deepEqual(
    incidents.map(({ kind, noWritesMs }) => [kind, noWritesMs > 0]),
    [expected === 'kept' ? ['follower-lost', false] : ['quorum-lost', true]],
    incidents.map(({ words }) => words).join('\n'),
  );
  assert.match(
    incidents[0]?.words ?? '',
    expected === 'kept' ? /ZooKeeper kept its quorum/ : /The quorum was lost/,
  );
  const states = (await nodesOf(files)).cluster.stretches.slice(1).map(({ state }) => state);
  assert.equal(states.includes('no-quorum'), expected === 'lost', states.join());
}

describe('the quorum', () => {
  const WEIGHTS = { 'zoo.cfg': `${serverLines(1, 2, 3, 4, 5)}group.1=1:2:3:4:5\nweight.4=0\nweight.5=0\n` };
  const briefly = killed('10:02:04', '10:02:06');

  it('takes the weights of the servers into account', async () => {
    await checkQuorum('kept', servers(5, { 1: briefly, 4: briefly, 5: briefly }, WEIGHTS));
    const losesLeaderAndRejoins = [losesLeader('10:02:02'), follows('10:03:02'), runs('10:05:00')];
    await checkQuorum(
      'lost',
      servers(
        5,
        {
          1: killed(),
          3: killed(),
          2: LEADER_STEPS_DOWN,
          4: losesLeaderAndRejoins,
          5: losesLeaderAndRejoins,
        },
        WEIGHTS,
      ),
    );
  });

  it('needs a majority in a majority of the groups', async () => {
    const ids = [1, 2, 3, 4, 5, 6, 7];
    const groups = { 'zoo.cfg': `${serverLines(...ids)}group.1=1\ngroup.2=2\ngroup.3=3:4:5:6:7\n` };
    await checkQuorum('kept', servers(7, { 4: briefly, 5: briefly, 6: briefly, 7: briefly }, groups));
  });

  it('needs only one of two servers if the oracle lets it lead', async () => {
    const oracle = { 'zoo.cfg': `${serverLines(1, 2)}oraclePath=/data/oracle\n` };
    await checkQuorum('kept', servers(2, { 1: briefly }, oracle));
    await checkQuorum('lost', servers(2, { 1: killed(), 2: LEADER_STEPS_DOWN }, oracle));
  });

  it('was kept, without any configuration, if the leader kept leading for longer than syncLimit', async () => {
    await checkQuorum('kept', servers(5, { 1: killed(), 4: killed(), 5: killed() }));
    await checkQuorum('kept', servers(2, { 1: killed() }));
  });

  it('was lost even if the leader notices only late that its followers left', async () => {
    const late = [stepsDown('10:02:50'), leads('10:03:02', 2), runs('10:05:00')];
    await checkQuorum('lost', servers(3, { 1: killed(), 3: killed(), 2: late }));
  });

  /** Servers 1 and 3 are killed. The leader (server 2) has no log, and the log of server 4 ends then. */
  const { 'zk-2/zookeeper.log': _leader, ...followers } = servers(4, {
    1: killed(),
    3: killed(),
    4: [runs('10:02:00')],
  });

  it('is unknown if only followers have logs and nothing lists the servers', async () => {
    const { incidents } = await diagnose(followers);
    assert.deepEqual(
      incidents.map(({ quorumUnknown }) => quorumUnknown),
      [true],
    );
    const { stretches } = (await nodesOf(followers)).cluster;
    assert.ok(stretches.every(({ state }) => state !== 'no-quorum'));
  });

  it('was kept if a follower kept following a leader without a log', () =>
    checkQuorum('kept', {
      ...followers,
      'zoo.cfg': serverLines(1, 2, 3, 4),
      'zk-4/zookeeper.log': servers(4, {})['zk-4/zookeeper.log'] ?? '',
    }));

  it('was kept if a transaction was logged long after the servers failed', async () => {
    const noWritesWith = async (time: string): Promise<boolean[]> => {
      const folder = new LogFolder({ ...followers, 'zoo.cfg': serverLines(1, 2, 3, 4) });
      writeFileSync(
        join(folder.path, 'zk-4/log.100000001'),
        transactionLog(`2026-03-02T${time}.000Z 0x4 0x1 0x100000001 setData /config`),
      );
      const { out } = await runCli(['incidents', folder.path, '--json', '--zone', 'UTC']);
      return (JSON.parse(out) as IncidentsAnswer).incidents.map(({ noWritesMs }) => noWritesMs > 0);
    };
    assert.deepEqual(await noWritesWith('10:02:40'), [false]);
    assert.deepEqual(await noWritesWith('10:02:01'), [true]);
  });

  it('does not count an observer', async () => {
    const observer = serverLog(
      4,
      starts('10:00:00'),
      follows('10:00:02').replace('FOLLOWING', 'OBSERVING'),
      runs('10:05:00'),
    );
    const files = {
      ...servers(
        3,
        { 1: killed(), 3: killed(), 2: LEADER_STEPS_DOWN },
        { 'zoo.cfg': serverLines(1, 2, 3, '4:observer') },
      ),
      'zk-4/zookeeper.log': observer,
    };
    await checkQuorum('lost', files);
    assert.deepEqual((await nodesOf(files)).nodes.at(-1)?.addresses, ['10.0.0.4']);
  });

  it("ignores servers that only a follower's zoo.cfg lists, but trusts the leader's", async () => {
    const three = servers(3, { 1: killed() }, { 'zoo.cfg': serverLines(1, 2, 3) });
    const wrong = { ...three, 'zk-1/zoo.cfg': serverLines(1, 2, 3, 4, 5) };
    assert.doesNotMatch((await diagnose(wrong)).notes.join(), /No log found/);
    assert.equal((await nodesOf(wrong)).cluster.voters, 3);
    assert.equal((await nodesOf({ ...three, 'zk-2/zoo.cfg': serverLines(1, 2, 3, 4, 5) })).cluster.voters, 5);
  });

  it('is read from zoo.cfg with any line endings, and not from zoo.cfg.bak', async () => {
    const otherFiles = {
      'zoo.cfg': serverLines(1, 2, 3, 4).replaceAll('\n', '\r'),
      'zoo.cfg.bak': serverLines(1, 2, 3, 4, 5),
    };
    assert.equal((await nodesOf(servers(3, {}, otherFiles))).cluster.voters, 4);
  });
});

describe('a reconfiguration', () => {
  const dynamic = (before: string, after: string): Files => ({
    'zoo.cfg': 'tickTime=2000\ndynamicConfigFile=/conf/zoo.cfg.dynamic.10000000a\n',
    'zoo.cfg.dynamic.100000000': before,
    'zoo.cfg.dynamic.10000000a': after,
  });
  const SHRUNK = dynamic(serverLines(1, 2, 3, 4, 5), serverLines(1, 2, 3));
  const exits = (time: string): string[] => [`${time} INFO QuorumPeerMain: Exiting normally`];
  const removal = {
    2: [reconfigures('10:01:00'), runs('10:05:00')],
    4: exits('10:01:10'),
    5: exits('10:01:10'),
  };

  it('is listed as a change, and stopping the removed servers is not an incident', async () => {
    const { incidents, changes } = await diagnose(servers(5, removal, SHRUNK));
    assert.deepEqual(incidents, []);
    assert.deepEqual(
      changes?.map(({ title, words }) => [title, words]),
      [['Servers 4 and 5 removed', 'Reconfiguration: servers 4 and 5 removed']],
    );
  });

  it('changes the quorum', async () => {
    await checkQuorum('kept', servers(5, { ...removal, 1: killed('10:02:04', '10:02:06') }, SHRUNK));
    const leader = [reconfigures('10:01:00'), ...LEADER_STEPS_DOWN];
    await checkQuorum('lost', servers(5, { ...removal, 1: killed(), 3: killed(), 2: leader }, SHRUNK));
  });

  it('is a possible reason why a server stopped, if the dynamic config files are missing', () =>
    checkDiagnosis(
      'config-mismatch/reconfiguration',
      servers(3, {
        1: [losesLeader('10:01:20')],
        2: [reconfigures('10:01:00'), runs('10:05:00')],
      }),
      {
        certainty: 'possible',
        servers: [1],
        words: /Possible causes: its removal/,
        evidence: /Restarting Leader/,
      },
    ));

  it('ends the incident of a server that had failed before', async () => {
    const { incidents } = await diagnose(servers(5, { ...removal, 4: exits('10:00:20') }, SHRUNK));
    assert.deepEqual(
      incidents.map(({ open, first }) => [first.myid, open]),
      [[4, undefined]],
    );
    assert.match(incidents[0]?.words ?? '', /ended after 40 s, when a reconfiguration removed the server/);
  });

  const promoted = (rejoinsAt: string): Files => ({
    ...servers(
      3,
      { 2: [reconfigures('10:01:00'), runs('10:05:00')] },
      dynamic(serverLines(1, 2, 3, '4:observer'), serverLines(1, 2, 3, 4)),
    ),
    'zk-4/zookeeper.log': serverLog(
      4,
      starts('10:00:00'),
      follows('10:00:02').replace('FOLLOWING', 'OBSERVING'),
      losesLeader('10:01:00', 'java.lang.Exception: changes proposed in reconfig').replace(
        'following',
        'observing',
      ),
      follows(rejoinsAt),
      runs('10:05:00'),
    ),
  });

  it('that promotes an observer is not an incident', async () => {
    const files = promoted('10:01:01');
    await checkNoDiagnosis('config-mismatch/reconfiguration', files);
    const { incidents, changes } = await diagnose(files);
    assert.deepEqual(incidents, []);
    assert.equal(changes?.[0]?.words, 'Reconfiguration: server 4 promoted to voter');
    const details = (await nodesOf(files)).cluster.stretches.map((stretch) => stretch.details);
    assert.match(details.join('\n'), /3 of 3 available · until a reconfiguration\n.*4 of 4 available/);
  });

  it('is the cause of an incident if a server takes long to rejoin', () =>
    checkDiagnosis('config-mismatch/reconfiguration', promoted('10:01:40'), {
      certainty: 'proven',
      servers: [4],
      words: /because the ensemble was reconfigured/,
      evidence: /changes proposed in reconfig/,
    }));

  it('that hands over the leadership is not an incident in a real recording', async () => {
    const { out } = await runCli([
      'incidents',
      join(import.meta.dirname, '../fixtures/reconfig'),
      '--zone',
      'UTC',
    ]);
    assert.match(out, /^2 incidents/);
    assert.doesNotMatch(out, /Cause\s+unknown/);
  });
});

describe('a standalone server', () => {
  const STANDALONE = `10:02:10 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
10:02:10.100 WARN QuorumPeerMain: Either no config or no quorum defined in config, running in standalone mode
10:02:10.200 INFO QuorumPeerConfig: Reading configuration from: /conf/zoo.cfg
10:02:10.300 INFO ZooKeeperServerMain: Starting server
${runs('10:05:00')}`;
  const splitBrain = servers(3, { 1: [runs('10:02:00'), STANDALONE] });
  const expected = {
    servers: [1],
    words: /split brain/i,
    evidence: /running in standalone mode/,
    fix: /exist only there.*only if the other servers have a quorum.*on server 1 aside/,
  };
  const alone = { 'zk-1/zookeeper.log': serverLog(1, STANDALONE) };

  it('that runs while its ensemble does is a split brain, and its incident stays open', async () => {
    await checkDiagnosis('config-mismatch/standalone', splitBrain, { ...expected, certainty: 'proven' });
    const [incident] = (await diagnose(splitBrain)).incidents;
    assert.equal(incident?.open, true);
    assert.match(incident.words, /still runs standalone when the logs end\. ZooKeeper kept its quorum/);
  });

  it('is a possible split brain if only its own log is available', () =>
    checkDiagnosis(
      'config-mismatch/standalone',
      { 'zookeeper.log': splitBrain['zk-1/zookeeper.log'] ?? '' },
      { ...expected, certainty: 'possible' },
    ));

  it("whose log shows only the standalone run is a split brain if a peer's zoo.cfg lists it", async () => {
    const listed = { ...splitBrain, ...alone, 'zk-2/zoo.cfg': serverLines(1, 2, 3) };
    await checkDiagnosis('config-mismatch/standalone', listed, { ...expected, certainty: 'proven' });
    await checkNoDiagnosis('config-mismatch/standalone', { ...listed, 'zk-2/zoo.cfg': serverLines(2, 3) });
  });

  it('is not a fault if it is alone, was always standalone, or joins an ensemble later', async () => {
    await checkNoDiagnosis('config-mismatch/standalone', { ...alone, 'zk-1/zoo.cfg': serverLines(1) });
    const earlier = STANDALONE.replaceAll('10:02:10', '09:50:00').replace('10:05:00', '09:55:00');
    await checkNoDiagnosis('config-mismatch/standalone', {
      'zookeeper.log': serverLog(1, earlier, STANDALONE),
    });
    const migrated = servers(3, {}, { 'zoo.cfg': serverLines(1, 2, 3) });
    await checkNoDiagnosis('config-mismatch/standalone', {
      ...migrated,
      'zk-1/zookeeper.log': serverLog(1, earlier) + (migrated['zk-1/zookeeper.log'] ?? ''),
    });
  });
});
