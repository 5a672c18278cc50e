import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
} from '../support/diagnosis.ts';
import {
  cannotFollow,
  cannotListen,
  cannotOpenChannel,
  cannotReachPeers,
  configs,
  CONNECTION_REQUEST,
  dropsConnection,
  failsToStart,
  listens,
  onlyServer1,
  REFUSED,
  repeated,
  restarted,
  TIMED_OUT,
  vote,
  zooCfg,
} from './joiningLogs.ts';

describe('the diagnosis of address and port problems', () => {
  it('finds a server that listens on loopback', async () => {
    const bound = (address: string): Files =>
      restarted([listens('10:04:00.500', address), ...repeated(dropsConnection(2), dropsConnection(3))], {
        3: repeated(CONNECTION_REQUEST, cannotOpenChannel(1, REFUSED, '/127.0.1.1:3888')),
      });
    await checkDiagnosis('bind-address/loopback', bound('zk1.test/127.0.1.1:3888'), {
      certainty: 'proven',
      servers: [1],
      words: /loopback only \(127\.0\.1\.1:3888\)/,
      evidence: /bind port/,
      fix: /remove zk1\.test from the line for 127\.0\.1\.1/,
    });
    // Loopback works if all servers are on one host.
    await checkNoDiagnosis(
      'bind-address/loopback',
      restarted([
        listens('10:04:00.500', '/127.0.0.1:3881'),
        ...repeated(cannotOpenChannel(3, REFUSED, '/127.0.0.1:3883')),
      ]),
    );
  });

  it('distinguishes an address that is not local from a port in use', async () => {
    const notLocal = restarted(cannotListen('java.net.BindException: Cannot assign requested address'));
    const inUse = restarted(cannotListen('java.net.BindException: Address already in use'));
    await checkDiagnosis('bind-address/not-local', notLocal, {
      certainty: 'proven',
      words: /10\.9\.9\.9:3888, which is not an address of its host/,
      evidence: /Cannot assign/,
      fix: /quorumListenOnAllIPs/,
    });
    await checkNoDiagnosis('bind-address/not-local', inUse);
    await checkDiagnosis('bind-address/port-in-use', inUse, {
      certainty: 'proven',
      words: /port 3888, which was in use/,
      evidence: /already in use/,
    });
    await checkNoDiagnosis('bind-address/port-in-use', notLocal);
  });

  it('recognises an address that is not local in the wording of macOS, Alpine and a Chinese locale', async () => {
    for (const error of ["Can't assign requested address", 'Address not available', '无法指定被请求的地址']) {
      const logs = restarted(cannotListen(`java.net.BindException: ${error}`));
      await checkDiagnosis('bind-address/not-local', logs, {
        certainty: 'proven',
        words: /not an address of its host/,
        evidence: new RegExp(error),
      });
    }
  });

  it('names the client port or the AdminServer port if it is in use', async () => {
    const inUse = 'java.net.BindException: Address already in use';
    await checkDiagnosis('bind-address/port-in-use', failsToStart('Unexpected exception', inUse), {
      certainty: 'proven',
      words: /port 2181/,
      evidence: /already in use/,
    });
    const admin =
      'org.apache.zookeeper.server.admin.AdminServer$AdminServerException: Problem starting AdminServer on address 0.0.0.0, port 8080 and command URL /commands';
    await checkDiagnosis(
      'bind-address/port-in-use',
      failsToStart('Unable to start AdminServer', admin, inUse),
      {
        certainty: 'proven',
        words: /AdminServer, because port 8080/,
        evidence: /already in use/,
        fix: /admin\.serverPort/,
      },
    );
  });

  it('blames 0.0.0.0 in zoo.cfg only in versions that have ZOOKEEPER-2164', async () => {
    const wildcard = (line: string): Files => ({
      ...restarted([`10:04:00.600 ${vote(1, 'LOOKING')}`, ...repeated(line)]),
      ...configs(zooCfg([2, 3], 'server.1=0.0.0.0:2888:3888\n')),
    });
    await checkDiagnosis(
      'bind-address/wildcard',
      wildcard(dropsConnection(3).replace('myId:1 --> sid:3', '3, 1')),
      {
        certainty: 'likely',
        words: /ZOOKEEPER-2164/,
        evidence: /server\.1=0\.0\.0\.0/,
      },
    );
    await checkNoDiagnosis('bind-address/wildcard', wildcard(dropsConnection(3)));
  });

  it('finds a blocked election port', async () => {
    const expected = {
      words: /election port 3888 .*firewall/,
      evidence: /timed out/,
      command: /^timeout 5 nc -vz 10\.0\.0\.3 3888$/,
    };
    const files = restarted(cannotReachPeers(TIMED_OUT));
    await checkDiagnosis('unreachable-port/election', files, {
      ...expected,
      certainty: 'likely',
      servers: [1],
    });
    await checkDiagnosis('unreachable-port/election', onlyServer1(files), {
      ...expected,
      certainty: 'possible',
    });
    // An outage that begins with a read timeout means that the whole link failed, not one port.
    const silence =
      '10:04:00 WARN Follower: Exception when following the leader\njava.net.SocketTimeoutException: Read timed out';
    await checkNoDiagnosis(
      'unreachable-port/election',
      ensemble({ 1: [silence, '10:04:00.100 INFO QuorumPeer: LOOKING', ...cannotReachPeers(TIMED_OUT)] }),
    );
  });

  it('finds a blocked quorum port', async () => {
    await checkDiagnosis('unreachable-port/quorum', cannotFollow('/10.0.0.3:2888', TIMED_OUT), {
      certainty: 'proven',
      servers: [1],
      words: /quorum port 2888 of server 3\. Votes still passed/,
      evidence: /connecting to/,
    });
    const noVotes = restarted(
      repeated(`WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.3:2888\n${TIMED_OUT}`),
    );
    await checkNoDiagnosis('unreachable-port/quorum', noVotes);
  });

  it('does not expect a former leader to accept connections after the repair', async () => {
    const logs = {
      ...ensemble({ 3: ['10:04:56 INFO QuorumPeer: LOOKING', follows('10:04:57')] }),
      ...onlyServer1(cannotFollow('/10.0.0.3:2888', TIMED_OUT)),
    };
    const { incidents } = await diagnose(logs);
    const blocked = incidents.find(({ cause }) => cause.id === 'unreachable-port/quorum');
    assert.match(blocked?.cause.steps?.at(-1)?.words ?? '', /no longer times out\. It is refused while/);
  });

  it('blames no firewall while the leader hangs in an fsync', async () => {
    const withFsync = (time: string): Files => ({
      ...ensemble({
        3: [
          `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:3 took 55000ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`,
        ],
      }),
      ...onlyServer1(cannotFollow('/10.0.0.3:2888', REFUSED)),
    });
    await checkNoDiagnosis('unreachable-port/quorum', withFsync('10:04:55'));
    await checkDiagnosis('unreachable-port/quorum', withFsync('10:02:00'), {
      certainty: 'likely',
      words: /firewall/,
      evidence: /connecting to/,
    });
  });

  it('finds peers that do not connect back', async () => {
    await checkDiagnosis(
      'unreachable-port/no-callback',
      restarted(repeated(dropsConnection(2), dropsConnection(3))),
      {
        certainty: 'possible',
        words: /reached servers 2 and 3 but got no connection back/,
        evidence: /smaller server identifier/,
      },
    );
    await checkNoDiagnosis(
      'unreachable-port/no-callback',
      restarted(repeated(dropsConnection(2), vote(2, 'LOOKING'))),
    );
  });

  it('names the peers that refuse connections, unless the server joins a quorum later', async () => {
    await checkDiagnosis('unreachable-port/refused', onlyServer1(restarted(cannotReachPeers(REFUSED))), {
      certainty: 'possible',
      servers: [2, 3],
      words: /not running there/,
      evidence: /refused/,
    });
    await checkNoDiagnosis(
      'unreachable-port/refused',
      onlyServer1(restarted([...cannotReachPeers(REFUSED), follows('10:04:55')])),
    );
  });
});
