import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import {
  checkDiagnosis,
  checkNoDiagnosis,
  diagnose,
  ensemble,
  type Files,
  follows,
  leads,
  runs,
  serverLog,
  starts,
} from '../support/diagnosis.ts';
import {
  cannotFollow,
  cannotListen,
  cannotOpenChannel,
  cannotReachPeers,
  CONNECTION_REQUEST,
  leaderAt,
  onlyServer1,
  REFUSED,
  repeated,
  restarted,
  TIMED_OUT,
  UNKNOWN_HOST,
} from './joiningLogs.ts';

describe('the diagnosis of DNS failures', () => {
  it('finds peers whose names do not resolve', async () => {
    const expected = { servers: [1], words: /could not resolve/, evidence: /UnknownHost/, fix: /zk3\.test/ };
    const files = restarted(cannotReachPeers(UNKNOWN_HOST));
    await checkDiagnosis('dns/peer-unresolved', files, { ...expected, certainty: 'proven' });
    await checkDiagnosis('dns/peer-unresolved', onlyServer1(files), { ...expected, certainty: 'possible' });
    await checkNoDiagnosis('dns/peer-unresolved', restarted(cannotReachPeers(REFUSED)));
  });

  it('does not blame the names of peers that start later', async () => {
    const first = serverLog(1, starts('10:03:00'), ...cannotReachPeers(UNKNOWN_HOST), follows('10:04:58'));
    await checkNoDiagnosis('dns/peer-unresolved', { 'zk-1/zookeeper.log': first });
    await checkNoDiagnosis('dns/peer-unresolved', {
      'zk-1/zookeeper.log': first,
      'zk-2/zookeeper.log': serverLog(2, starts('10:04:56'), follows('10:04:58')),
      'zk-3/zookeeper.log': serverLog(3, starts('10:04:56'), leads('10:04:58')),
    });
  });

  it('finds a server whose own name does not resolve', async () => {
    const unresolved = 'java.net.SocketException: Unresolved address';
    await checkDiagnosis('dns/own-name-unresolved', restarted(cannotListen(unresolved, 'zk1.test:3888')), {
      certainty: 'proven',
      servers: [1],
      words: /could not resolve its own host name/,
      evidence: /Unresolved address/,
      fix: /Make zk1\.test resolve/,
    });
    const callbacks = repeated(CONNECTION_REQUEST, cannotOpenChannel(1, UNKNOWN_HOST, 'zk1.test:3888'));
    await checkDiagnosis('dns/own-name-unresolved', restarted([], { 3: callbacks }), {
      certainty: 'proven',
      words: /server 3 could not resolve its host name/,
      evidence: /UnknownHost/,
    });
    // A restarted pod, whose name is published after some seconds.
    await checkNoDiagnosis(
      'dns/own-name-unresolved',
      restarted([...cannotListen(unresolved), follows('10:04:27')], { 3: callbacks.slice(0, 6) }),
    );
  });

  it('finds it if the server joins first, and exits when its listener gives up', async () => {
    const exitsAfter = (...lastLines: readonly string[]): Files =>
      ensemble({
        1: [
          runs('10:03:58'),
          starts('10:04:00'),
          follows('10:04:01'),
          '10:04:02 ERROR QuorumCnxManager: Exception while listening to address zk1.test:3888\njava.net.SocketException: Unresolved address',
          ...lastLines,
          '10:04:04.010 ERROR ServiceUtils: Exiting JVM with code 14',
          starts('10:04:30'),
          follows('10:04:32'),
        ],
      });
    const givesUp =
      "10:04:04 ERROR QuorumCnxManager: As I'm leaving the listener thread, I won't be able to participate in leader election any longer: zk1.test:3888";
    const causeOfLast = async (files: Files): Promise<string | undefined> =>
      (await diagnose(files)).incidents.at(-1)?.cause.id;
    assert.equal(await causeOfLast(exitsAfter(givesUp)), 'dns/own-name-unresolved');
    assert.notEqual(await causeOfLast(exitsAfter()), 'dns/own-name-unresolved');
  });

  it('finds a name that resolves to an old address', async () => {
    const files = cannotFollow('zk3.test/10.0.0.3:2888', TIMED_OUT);
    await checkDiagnosis(
      'dns/stale-address',
      { ...files, ...leaderAt('zk3.test/10.0.0.77:3888') },
      {
        certainty: 'likely',
        servers: [1],
        words: /zk3\.test resolves to 10\.0\.0\.3, but server 3 is at 10\.0\.0\.77/,
        evidence: /bind port: zk3\.test\/10\.0\.0\.77/,
      },
    );
    await checkNoDiagnosis('dns/stale-address', { ...files, ...leaderAt('zk3.test/10.0.0.3:3888') });
  });
});
