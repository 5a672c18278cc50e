import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { IncidentsAnswer } from '../../server/src/protocol/incidents.ts';
import { adviceFor } from '../support/advice.ts';
import { composeLogs, exitLine, officialStart, prefixed, standalone } from '../support/compose.ts';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const idsIn = ({ incidents, problems }: IncidentsAnswer): string[] =>
  [...incidents, ...problems].map(({ cause }) => cause.id);

async function piped(input: string): Promise<IncidentsAnswer> {
  const { out } = await runCli(['incidents', '-', '--json', '--zone', 'UTC'], { input });
  return JSON.parse(out) as IncidentsAnswer;
}

const SERVER = prefixed('zookeeper-1', standalone('10:00:00', runs('10:00:30')));

const inspect = (state: object): string =>
  JSON.stringify(
    [
      {
        Id: '0123456789ab'.repeat(5),
        State: { Running: false, Restarting: false, OOMKilled: false, ExitCode: 137, ...state },
        Name: '/shop-zookeeper-1',
        HostConfig: { Memory: 256 << 20 },
        Config: { Env: ['PASSWORD=hunter2'], Labels: { 'com.docker.compose.service': 'zookeeper' } },
      },
    ],
    undefined,
    4,
  );
const KILLED = {
  OOMKilled: true,
  StartedAt: '2026-03-02T09:59:58.5Z',
  FinishedAt: '2026-03-02T10:00:40.25Z',
};

describe('what Compose and Docker say about a container', () => {
  it('reports the exit code 137 at the end as a kill', () =>
    checkDiagnosis(
      'ended/killed',
      { 'compose.log': SERVER + exitLine('zookeeper-1', 137) },
      {
        certainty: 'proven',
        words: /was killed with SIGKILL.* exited with code 137/,
        evidence: /^zookeeper-1 exited with code 137$/m,
        fix: /raise the memory limit/,
        command: /^docker inspect .*OOMKilled.* \$\(docker compose ps -aq zookeeper\)$/,
      },
    ));

  it('reads the same with colours, terminal codes and the lines of up', async () => {
    const progress = ' Container shop-zookeeper-1 Creating \n'.repeat(20);
    const coloured = SERVER.replaceAll(/^(\S+ +\| )/gm, '\x1b[36m$1\x1b[0m');
    const cleared = SERVER.replaceAll(/^(?=.)/gm, '\x1b[2K');
    for (const logs of [SERVER, coloured, cleared])
      for (const before of ['', `${progress}Attaching to zookeeper-1\n`])
        assert.deepEqual(idsIn(await piped(before + logs + exitLine('zookeeper-1', 137))), ['ended/killed']);
  });

  it('reads the names of Compose 1', async () => {
    const logs = SERVER.replaceAll('zookeeper-1', 'zookeeper_1') + exitLine('shop_zookeeper_1', 137);
    assert.deepEqual(idsIn(await piped(logs)), ['ended/killed']);
  });

  it('does not take the exit of another container', async () =>
    assert.deepEqual(idsIn(await piped(SERVER + exitLine('init-zookeeper-1', 137))), []));

  it('only notes an orderly stop at the end', async () => {
    const answer = await piped(SERVER + exitLine('zookeeper-1', 143));
    assert.deepEqual(idsIn(answer), []);
    assert.match(answer.notes.join('\n'), /The logs end because the container of server 1 was stopped\./);
  });

  it('notes a failed health check', async () => {
    const { notes } = await piped(
      `${SERVER}dependency failed to start: container shop-zookeeper-1 is unhealthy\n`,
    );
    assert.match(notes.join('\n'), /as unhealthy\. .* ZOO_4LW_COMMANDS_WHITELIST/);
  });

  it('correlates from an exit between the lines of other containers', async () => {
    const logOf = (myid: number, ...lines: string[]): string =>
      prefixed(`zoo${myid}-1`, serverLog(myid, ...lines));
    const before = [1, 2, 3]
      .map((myid) => logOf(myid, starts('10:00:00'), (myid === 3 ? leads : follows)('10:00:02')))
      .join('');
    const above = before + logOf(3, runs('10:01:00'));
    const folder = new LogFolder();
    folder.write('compose.log', above + exitLine('zoo1-1', 137) + logOf(1, starts('10:01:05')));
    const at = `compose.log:${above.split('\n').length}`;
    const { out } = await runCli(['correlate', '.', '--at', at, '--zone', 'UTC'], { cwd: folder.path });
    assert.match(out, /10:01:00\.000[^]*Server 1 was killed/);
  });

  it('names the code 143 before a restart as a stop', async () => {
    const next = prefixed('zookeeper-1', standalone('10:01:00', runs('10:01:30')));
    const answer = await diagnose({ 'compose.log': SERVER + exitLine('zookeeper-1', 143) + next });
    assert.deepEqual(idsIn(answer), ['ended/stopped']);
  });

  it('reads a kill before the first record', async () => {
    const script = prefixed('zookeeper-1', 'ZooKeeper JMX enabled by default\nUsing config: /conf/zoo.cfg\n');
    assert.deepEqual(idsIn(await piped(script + exitLine('zookeeper-1', 137))), ['ended/killed']);
  });

  it('reads the table of ps', async () => {
    const table = `NAME               IMAGE       COMMAND   SERVICE     CREATED         STATUS                       PORTS
shop-zookeeper-1   zookeeper   "/start"  zookeeper   3 minutes ago   Exited (137) 2 minutes ago
`;
    assert.deepEqual(idsIn(await diagnose({ 'compose.log': SERVER, 'ps.txt': table })), ['ended/killed']);
  });

  it('reads OOMKilled in docker inspect, and quotes nothing else of it', async () => {
    const files = { 'compose.log': SERVER, 'inspect.json': inspect(KILLED) };
    await checkDiagnosis('memory/oom-killed', files, {
      certainty: 'proven',
      words: /killed by the OOM killer/,
      evidence: /^"OOMKilled": true$/m,
      fix: /Raise the memory limit of .* \(256 MB\)/,
    });
    assert.doesNotMatch(JSON.stringify(await diagnose(files)), /hunter2/);
  });

  it('finds that kill although the assumed time zone is wrong', async () =>
    assert.deepEqual(idsIn(await diagnose({ 'compose.log': SERVER, 'inspect.json': inspect(KILLED) }, [])), [
      'memory/oom-killed',
    ]));

  it('takes OOMKilled of a container that never ended for another process', () =>
    checkNoDiagnosis('memory/oom-killed', {
      'compose.log': SERVER,
      'inspect.json': inspect({ ...KILLED, Running: true, ExitCode: 0, FinishedAt: '0001-01-01T00:00:00Z' }),
    }));

  it('names a description that is cut off', async () => {
    const { notes } = await diagnose({
      'compose.log': SERVER,
      'inspect.json': inspect(KILLED).slice(0, -40),
    });
    assert.match(notes.join('\n'), /inspect\.json: cannot be read: its JSON is incomplete/);
  });

  it("reads the engine's own files, and then advises plain docker", async () => {
    const id = 'a1'.repeat(32);
    const records = standalone('10:00:00', runs('10:00:30'))
      .trimEnd()
      .split('\n')
      .map(
        (line) =>
          `${JSON.stringify({ log: `${line}\n`, stream: 'stdout', time: '2026-03-02T10:00:30.000000000Z' })}\n`,
      );
    const state = { Running: false, Paused: false, Restarting: false, ...KILLED, ExitCode: 137 };
    const advice = await adviceFor('memory/oom-killed', {
      [`${id}/${id}-json.log`]: records.join(''),
      [`${id}/config.v2.json`]: JSON.stringify({ StreamConfig: {}, State: state, ID: id, Name: '/zk' }),
    });
    assert.match(advice, /\$ docker exec zk sh -c 'printf srvr/);
    assert.doesNotMatch(advice, /compose|\$ docker start/);
  });
});

const DUPLICATE = [
  officialStart('10:01:00'),
  '10:01:00.500 INFO FastLeaderElection: New election. My id = 2, proposed zxid=0x0',
  '10:01:01 WARN QuorumCnxManager: We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.',
  "10:01:03 ERROR QuorumCnxManager$Listener: As I'm leaving the listener thread, I won't be able to participate in leader election any longer: zoo2:3888",
  '10:01:03.010 ERROR ServiceUtils: Exiting JVM with code 14',
];

describe('a copied myid', () => {
  const files = composeLogs({
    'zoo1-1': serverLog(1, officialStart('10:00:00', 'zoo1'), follows('10:00:02'), runs('10:05:00')),
    'zoo2-1': serverLog(2, officialStart('10:00:00', 'zoo2'), leads('10:00:02'), runs('10:05:00')),
    'zoo3-1': serverLog(2, ...DUPLICATE),
  });

  it('is repaired on its own service, without exec before the start', async () => {
    const advice = await adviceFor('duplicate-id/myid', files);
    assert.match(advice, /^Set ZOO_MY_ID of zoo3 /);
    assert.match(advice, /--volumes-from \$\(docker compose ps -aq zoo3\) .* 'echo OWN_ID > \/data\/myid'\n/);
    assert.match(advice, /\$ docker compose up -d --no-deps zoo3\n.*\$ docker compose exec zoo3 [^\n]*$/);
    assert.doesNotMatch(advice, /zoo2|server 2|exec[^]*Restart/);
  });

  it('does not count as the absence of the leader', async () => {
    const [incident] = (await diagnose(files)).incidents;
    assert.doesNotMatch(incident?.words ?? 'no leader', /no leader|No writes|Server 2/);
  });
});

describe('a server without a client port', () => {
  const withThread = (ports: string): Record<string, string> =>
    Object.fromEntries(
      [1, 2, 3].map((id) => {
        const log = serverLog(
          id,
          officialStart('10:00:00', `zoo${id}`),
          (id === 3 ? leads : follows)('10:00:02'),
        );
        const named = log.replaceAll('[main:QuorumPeer@', `[QuorumPeer[myid=${id}]${ports}:QuorumPeer@`);
        return [`zoo${id}.log`, prefixed(`zoo${id}-1`, named)];
      }),
    );

  it('is named, and restarted one at a time', () =>
    checkDiagnosis('config-mismatch/no-client-port', withThread('(plain=disabled)(secure=disabled)'), {
      certainty: 'proven',
      servers: [1, 2, 3],
      words: /^Servers 1, 2 and 3 have no client port\./,
      evidence: /LEADING/,
      fix: /;2181\..*ZOO_SERVERS.*Repeat the command for zoo2 and zoo3\./,
      command: /^docker compose up -d --no-deps --force-recreate zoo1$/,
    }));

  const alone = (...lines: string[]): Record<string, string> => ({
    'zookeeper.log': serverLog(
      1,
      '10:00:00 INFO QuorumPeerConfig: Reading configuration from: /etc/zookeeper/zoo.cfg',
      '10:00:00.100 INFO QuorumPeerConfig: clientPort is not set',
      '10:00:00.200 INFO ZooKeeperServerMain: Starting server',
      ...lines,
    ),
  });
  const LAST_SERVICE = '10:00:01 INFO ContainerManager: Using checkIntervalMs=60000 maxPerMinute=10000';

  it('is found in the start of a standalone server', () =>
    checkDiagnosis('config-mismatch/no-client-port', alone(LAST_SERVICE), {
      certainty: 'proven',
      words: /has no client port\. A standalone server/,
      evidence: /clientPort is not set/,
      fix: /;2181.*set clientPort=2181/,
    }));

  it('is not a standalone server that opened a port, loaded its data, or is still starting', async () => {
    for (const lines of [
      ['10:00:00.300 INFO NIOServerCnxnFactory: binding to port /0.0.0.0:2181', LAST_SERVICE],
      ['10:00:00.300 INFO FileTxnSnapLog: Snapshotting: 0x0 to /data/version-2/snapshot.0', LAST_SERVICE],
      [],
    ])
      await checkNoDiagnosis('config-mismatch/no-client-port', alone(...lines));
  });

  it('is not one that has only a port for TLS', () =>
    checkNoDiagnosis('config-mismatch/no-client-port', withThread('(plain=disabled)(secure=0.0.0.0:2281)')));
});

const brokerLog = (...lines: readonly string[]): string =>
  lines.map((line) => `${line.replace(/^(\d\d:\d\d:\d\d) /, '[2026-03-02 $1,000] ')}\n`).join('');
const REQUESTS =
  'INFO Initiating client connection, connectString=zookeeper:2181 sessionTimeout=18000 watcher=kafka.zookeeper.ZooKeeperClient$ZooKeeperClientWatcher$@1 (org.apache.zookeeper.ZooKeeper)';
const CONNECTS =
  'INFO Session establishment complete on server zookeeper/172.18.0.2:2181, session id = 0x100000000010000, negotiated timeout = 18000 (org.apache.zookeeper.ClientCnxn)';
const FAILS_TO_START =
  'ERROR Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)';

describe('a broker that starts before ZooKeeper', () => {
  const unresolved = (time: string): string[] => [
    `${time} ERROR Unable to resolve address: zookeeper/<unresolved>:2181 (org.apache.zookeeper.client.StaticHostProvider)`,
    'java.net.UnknownHostException: zookeeper: Name or service not known',
  ];
  const waits = [`09:59:30 ${REQUESTS}`, ...['09:59:31', '09:59:35', '09:59:40'].flatMap(unresolved)];
  const filesWith = (last: string): Record<string, string> =>
    composeLogs({
      'kafka-1': brokerLog(...waits, last),
      'zookeeper-1': standalone('10:00:00', runs('10:00:30')),
    });

  it('is excused if it then connects', async () =>
    assert.deepEqual(idsIn(await diagnose(filesWith(`10:00:03 ${CONNECTS}`))), []));

  it('is reported if it gives up, with a command that needs no running container', async () =>
    assert.match(
      await adviceFor('dns/client-unresolved', filesWith(`09:59:48 ${FAILS_TO_START}`)),
      /\$ docker compose run --rm --no-deps --entrypoint getent kafka hosts zookeeper\n/,
    ));
});

describe('a broker with another cluster id', () => {
  const broker = brokerLog(
    `10:00:04 ${REQUESTS}`,
    `10:00:05 ${CONNECTS}`,
    `10:00:06 ${FAILS_TO_START}`,
    "kafka.common.InconsistentClusterIdException: The Cluster ID new doesn't match stored clusterId Some(old) in meta.properties.",
  );
  const filesWith = (zxid: string): Record<string, string> =>
    composeLogs({
      'kafka-1': broker,
      'zookeeper-1': standalone(
        '10:00:00',
        `10:00:01 INFO FileTxnSnapLog: Snapshotting: 0x${zxid} to /data/version-2/snapshot.${zxid}`,
        runs('10:00:30'),
      ),
    });

  it('shows that an empty server lost its data, whose former volume is looked for first', async () => {
    const advice = await adviceFor('data-damaged/lost-writes', filesWith('0'));
    assert.match(advice, /^Look for the former volume, and prune none\..*dangling=true.*:\/old:ro /);
    assert.doesNotMatch(advice, /\bssh\b|volume (?:rm|prune)|compose down/);
  });

  it('gives an ensemble the general steps for a restore, after that search', async () => {
    const vote = (id: number): string =>
      `10:00:00.500 INFO FastLeaderElection: New election. My id = ${id}, proposed zxid=0x0`;
    const servers = [1, 2, 3].map((id): [string, string] => [
      `zoo${id}-1`,
      serverLog(
        id,
        officialStart('10:00:00', `zoo${id}`),
        vote(id),
        (id === 3 ? leads : follows)('10:00:02'),
        runs('10:00:30'),
      ),
    ]);
    const files = composeLogs({ 'kafka-1': broker, ...Object.fromEntries(servers) });
    assert.match(
      await adviceFor('data-damaged/lost-writes', files),
      /^Look for the former volume[^]*\nChoose the server/,
    );
  });

  it('does not show that for a server with data', () =>
    checkNoDiagnosis('data-damaged/lost-writes', filesWith('2f')));
});

describe('the last lines of an ensemble', () => {
  const tail = (round: string): Record<string, string> =>
    composeLogs(
      Object.fromEntries(
        [1, 2, 3].map((id) => [
          `zoo${id}-1`,
          serverLog(
            id,
            '10:00:01.200 INFO FastLeaderElection: Notification time out: 400 ms',
            `10:00:01.500 INFO FastLeaderElection: Notification: my state:LOOKING; n.sid:${(id % 3) + 1}, n.state:LOOKING, n.leader:3, n.round:${round}, n.peerEpoch:0x0, n.zxid:0x0, message format version:0x2, n.config version:0x0`,
            (id === 3 ? leads : follows)('10:00:02'),
            runs('10:00:30'),
          ),
        ]),
      ),
    );

  it('show no outage if they begin in the first election', async () =>
    assert.deepEqual(idsIn(await diagnose(tail('0x1'))), []));

  it('show one if they begin in a later election', async () =>
    assert.equal((await diagnose(tail('0x5'))).incidents.length, 1));
});

describe('where a command runs', () => {
  const DENIED = '/docker-entrypoint.sh: line 47: /data/myid: Permission denied\n';

  it('changes the owner of the volumes of a container that could not start', async () =>
    assert.match(
      await adviceFor('disk/no-permission', { 'compose.log': prefixed('zookeeper-1', DENIED) }),
      /\$ docker run --rm -u 0 --volumes-from \$\(docker compose ps -aq zookeeper\) .* -R USER_ID \/data \/datalog\n/,
    ));

  const restarted = standalone('10:00:00', runs('10:00:30')) + standalone('10:01:00', runs('10:01:30'));

  it('uses plain docker for the output of docker logs', async () =>
    assert.match(
      await adviceFor('ended/unclear', { 'zk.log': restarted }),
      /\$ docker events .* -f container=CONTAINER$/,
    ));

  it('addresses a container with a name of its own by that name', async () =>
    assert.match(
      await adviceFor('ended/unclear', { 'compose.log': prefixed('zookeeper', restarted) }),
      /-f container=zookeeper$/,
    ));

  it('does not take numbered names for one service', async () => {
    const logs = composeLogs({
      'zk-1': serverLog(1, starts('10:00:00'), follows('10:00:02'), starts('10:01:00'), follows('10:01:02')),
      'zk-2': serverLog(2, starts('10:00:00'), leads('10:00:02'), runs('10:05:00')),
      'zk-3': serverLog(3, starts('10:00:00'), follows('10:00:02'), runs('10:05:00')),
    });
    assert.match(await adviceFor('ended/unclear', logs), /-f container=zk-1$/);
  });
});
