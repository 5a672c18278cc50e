import { describe, it } from 'node:test';
import { checkDiagnosis, checkNoDiagnosis, ensemble, type Files } from '../support/diagnosis.ts';
import {
  cannotListen,
  cannotOpenChannel,
  configs,
  dropsConnection,
  failsToStart,
  invalidConfig,
  leaderAt,
  REFUSED,
  repeated,
  restarted,
  TIMED_OUT,
  vote,
  zooCfg,
} from './joiningLogs.ts';

describe('configuration', () => {
  it('finds a duplicate myid', async () => {
    const warning =
      '10:04:01 WARN QuorumCnxManager: We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.';
    await checkDiagnosis('duplicate-id/myid', restarted([warning]), {
      certainty: 'possible',
      servers: [1],
      words: /own id \(1\).*Possible causes: two servers with the same myid/,
      evidence: /our own ID/,
    });
    await checkNoDiagnosis('duplicate-id/myid', restarted(repeated(dropsConnection(3))));
  });

  it("blames the myid when a server tries to listen on another's address", async () => {
    const files = restarted([
      '10:04:00.500 INFO FastLeaderElection: New election. My id = 2, proposed zxid=0x0',
      ...cannotListen('java.net.BindException: Cannot assign requested address', '/0.0.0.0:3888'),
    ]);
    const log = files['zk-1/zookeeper.log']?.replaceAll(/(10:04:\d\d,\d+ \[myid:)1/g, '$12') ?? '';
    await checkDiagnosis(
      'duplicate-id/myid',
      { ...files, 'zk-1/zookeeper.log': log },
      { certainty: 'proven', servers: [1], words: /same myid \(2\)/, evidence: /My id = 2/ },
    );
  });

  it('diagnoses an invalid configuration from its last "Caused by"', async () => {
    const [missing, noLimit] = [invalidConfig('myid file is missing'), invalidConfig('initLimit is not set')];
    await checkDiagnosis('config-mismatch/myid-missing', missing, {
      certainty: 'likely',
      words: /without a myid file/,
      evidence: /myid file is missing/,
    });
    await checkNoDiagnosis('config-mismatch/myid-missing', noLimit);
    await checkDiagnosis('config-mismatch/invalid', noLimit, {
      certainty: 'proven',
      words: /“initLimit is not set”/,
      evidence: /initLimit/,
    });
    await checkNoDiagnosis('config-mismatch/invalid', missing);
  });

  it('finds a myid that has no server.N line', async () => {
    const fails = (message: string): Files =>
      failsToStart('Unexpected exception', `java.lang.RuntimeException: ${message}`);
    await checkDiagnosis('config-mismatch/myid-not-listed', fails('My id 1 not in the peer list'), {
      certainty: 'proven',
      words: /no server\.1 line/,
      evidence: /peer list/,
    });
    await checkNoDiagnosis('config-mismatch/myid-not-listed', fails('Unable to run quorum server'));
  });

  it('finds a server.N line that reuses the client port', async () => {
    const taken = (port: number): Files => ({
      ...restarted(cannotListen('java.net.BindException: Address already in use', `/10.0.0.1:${port}`)),
      ...configs(zooCfg([2, 3], `server.1=10.0.0.1:2888:${port}\n`)),
    });
    await checkDiagnosis('config-mismatch/client-port', taken(2181), {
      certainty: 'proven',
      words: /one port for two purposes/,
      evidence: /2888:2181/,
    });
    await checkNoDiagnosis('config-mismatch/client-port', taken(3888));
  });

  it('finds a peer that listens on another address than the one dialed', async () => {
    const files = restarted(repeated(cannotOpenChannel(3, REFUSED, '/10.0.0.3:3889')));
    await checkDiagnosis(
      'config-mismatch/peer-address',
      { ...files, ...leaderAt('/10.0.0.3:3888') },
      {
        certainty: 'likely',
        servers: [1],
        words: /10\.0\.0\.3:3889.*10\.0\.0\.3:3888/,
        evidence: /bind port/,
      },
    );
    await checkNoDiagnosis('config-mismatch/peer-address', { ...files, ...leaderAt('/0.0.0.0:3889') });
  });

  it('finds server lists that differ, with and without an outage', async () => {
    const five = configs(zooCfg([1, 2, 3, 4, 5]));
    const waits = restarted(
      repeated(
        vote(2, 'FOLLOWING'),
        vote(3, 'LEADING'),
        cannotOpenChannel(4, TIMED_OUT),
        cannotOpenChannel(5, TIMED_OUT),
      ),
    );
    const expected = {
      servers: [1],
      words: /1, 2, 3, 4, 5, but that of server 2 lists 1, 2, 3\./,
      evidence: /server\.4=/,
    };
    await checkDiagnosis(
      'config-mismatch/server-lists',
      { ...waits, ...five },
      { ...expected, certainty: 'proven' },
    );
    await checkDiagnosis(
      'config-mismatch/server-lists',
      { ...ensemble(), ...five },
      { ...expected, certainty: 'proven' },
    );
    const observer = zooCfg([1, 2, 3], 'server.4=10.0.0.4:2888:3888:observer\n');
    await checkNoDiagnosis('config-mismatch/server-lists', { ...ensemble(), ...configs(observer) });
  });

  it('finds a syncLimit that differs between servers', async () => {
    await checkDiagnosis(
      'config-mismatch/timings',
      { ...ensemble(), ...configs(zooCfg([1, 2, 3], 'syncLimit=2\n')) },
      {
        certainty: 'proven',
        servers: [1],
        words: /syncLimit=2.*syncLimit=5/,
        evidence: /syncLimit=2/,
      },
    );
    await checkNoDiagnosis('config-mismatch/timings', { ...ensemble(), ...configs() });
  });
});
