import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { diagnose, serverLog } from '../support/diagnosis.ts';

const CONFIG = `tickTime=2000\nsyncLimit=5\n${[1, 2, 3].map((id) => `server.${id}=10.0.0.${id}:2888:3888\n`).join('')}`;
const STARTS = '10:00:00 WARN ServerCnxnFactory: maxCnxns is not configured, using default value 0.';

const firstWrite = (time: string, epoch = 1): string =>
  `${time} WARN Follower: Got zxid 0x${epoch}00000001 expected 0x1`;

const losesLeader = (time: string): string =>
  `${time} WARN Follower: Exception when following the leader\njava.io.EOFException`;

const refusesClients = (minute: string): string[] =>
  [10, 20, 30, 40].map(
    (second) =>
      `${minute}:${second} WARN NIOServerCnxn: Close of session 0x0\njava.io.IOException: ZooKeeperServer not running`,
  );

/** Diagnoses three servers that log at level WARN. Returns the text reported about server 3. */
async function aboutServer3(lines: Readonly<Record<number, readonly string[]>>): Promise<string> {
  const { incidents, problems } = await diagnose(
    Object.fromEntries(
      [1, 2, 3].flatMap((myid) => [
        [`zk-${myid}/zookeeper.log`, serverLog(myid, STARTS, ...(lines[myid] ?? []))],
        [`zk-${myid}/zoo.cfg`, CONFIG],
      ]),
    ),
  );
  return [
    ...incidents
      .filter(({ outages }) => outages.some(({ myid }) => myid === 3))
      .flatMap(({ words, impact = [] }) => [words, ...impact]),
    ...problems.filter(({ cause }) => cause.servers.some(({ myid }) => myid === 3)).map(({ words }) => words),
  ].join('\n');
}

describe('a server that logs at level WARN and refuses clients', () => {
  const follower = [firstWrite('10:00:05')];

  it('is assumed to be a leader with leaderServes=no if all other voters follow', async () =>
    assert.equal(await aboutServer3({ 1: follower, 2: follower, 3: refusesClients('10:01') }), ''));

  it('is assumed to be the leader even if the first write comes just after a refusal', async () => {
    const late = [firstWrite('10:01:10.050')];
    assert.equal(await aboutServer3({ 1: late, 2: late, 3: refusesClients('10:01') }), '');
  });

  it('is reported as not having joined if another voter may be the leader', async () =>
    assert.match(await aboutServer3({ 1: follower, 3: refusesClients('10:01') }), /did not join/));

  it('is reported as not having joined if the others followed in different epochs', async () =>
    assert.match(
      await aboutServer3({ 1: follower, 2: [firstWrite('10:00:30', 2)], 3: refusesClients('10:01') }),
      /did not join/,
    ));

  it('is no longer the leader once its followers have lost it', async () => {
    const lost = [...follower, losesLeader('10:00:30')];
    assert.match(await aboutServer3({ 1: lost, 2: lost, 3: refusesClients('10:01') }), /still outside/);
  });

  it('is no longer the leader once it tries to connect to an election port', async () => {
    const dials =
      '10:01:00 WARN QuorumCnxManager: Cannot open channel to 1 at election address /10.0.0.1:3888\njava.net.ConnectException: Connection refused';
    assert.match(
      await aboutServer3({ 1: follower, 2: follower, 3: [dials, ...refusesClients('10:01')] }),
      /still outside/,
    );
  });

  it('has joined if one voter then follows a leader, and the other tries to connect to one', async () => {
    const tries =
      '10:01:43 WARN Learner: Unexpected exception, tries=0, connecting to /10.0.0.9:2888\njava.net.SocketTimeoutException: connect timed out';
    const waiting = { 1: [tries], 3: refusesClients('10:01') };
    assert.doesNotMatch(await aboutServer3({ ...waiting, 2: [firstWrite('10:01:42')] }), /still outside/);
    assert.match(await aboutServer3(waiting), /still outside/);
  });
});
