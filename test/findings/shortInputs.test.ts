import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { quotationsIn } from '../../server/src/formats/notes/quotations.ts';
import { serverLog } from '../support/diagnosis.ts';
import { runCli } from '../support/terminal.ts';

async function textFor(input: string): Promise<string> {
  const { out, err } = await runCli(['incidents', '-', '--zone', 'UTC'], { input });
  return `${out}${err}`.replace(/\s+/g, ' ');
}

describe('a comment between log lines', () => {
  const clientLine = (time: string, text: string): string =>
    `2026-03-02 ${time},000 INFO [main-SendThread(10.0.0.1:2181)] org.apache.zookeeper.ClientCnxn - ${text}\n`;
  const established = clientLine(
    '09:00:00',
    'Session establishment complete on server 10.0.0.1/10.0.0.1:2181, sessionid = 0x1000a0000010001, negotiated timeout = 6000',
  );
  const timedOut = (id: string): string =>
    clientLine(
      '10:00:00',
      `Client session timed out, have not heard from server in 25000ms for sessionid ${id}`,
    );
  const lostLeader = (time: string): string =>
    `2026-03-02 ${time},000 - WARN  [QuorumPeer:Follower@90] - Exception when following the leader\njava.io.EOFException\n`;

  it('does not split the lines of one session, however far apart', async () => {
    const text = await textFor(`${established}\nworker.log:\n${timedOut('0x1000a0000010001')}`);
    assert.match(text, /the client paused or froze/);
  });

  it('keeps the clients of different sessions apart', async () => {
    const text = await textFor(`${established}\nworker.log:\n${timedOut('0x2000b0000020002')}`);
    assert.doesNotMatch(text, /the client paused or froze/);
  });

  for (const [comment, servers] of [
    ['It happens again right away:', 1],
    ['The other one has this:', 2],
    ['And this is what zk-2 wrote:', 2],
    ['We see the same on bravo:', 2],
    ['bravo:', 2],
  ] as const)
    it(`"${comment}" leaves ${servers} of the servers without a myid`, async () => {
      const text = `${lostLeader('10:00:00')}\n${comment}\n${lostLeader('10:00:20')}`;
      const { logs } = await quotationsIn(text.split('\n'));
      assert.equal(new Set(logs.map(({ owner }) => owner)).size, servers);
    });
});

describe('an error in a short input', () => {
  const unknownError = '10:00:00 ERROR QuorumPeer: The vault of ballots is sealed';

  it('is quoted beside a lost follower', async () => {
    const log = serverLog(
      3,
      '10:00:00 WARN LearnerHandler: ******* GOODBYE /10.0.0.1:51822 ********',
      '10:00:00.100 ERROR NIOServerCnxnFactory: Thread Thread[LearnerHandler-/10.0.0.1:51822,5,main] died',
    );
    assert.match(await textFor(log), /main\] died/);
  });

  it('is quoted once beside a cause that is not proven', async () => {
    const unreachable = `10:00:01 WARN QuorumCnxManager: Cannot open channel to 1 at election address /10.0.0.1:3888
java.net.NoRouteToHostException: No route to host`;
    const text = await textFor(serverLog(3, unknownError, unreachable));
    assert.match(text, /could not reach a peer/);
    assert.equal(text.match(/vault of ballots/g)?.length, 1);
  });

  it('names a zxid rollover by itself, which covers other errors', async () => {
    const rollover = `10:00:01 ERROR PrepRequestProcessor: Unexpected exception
org.apache.zookeeper.server.RequestProcessor$RequestProcessorException: zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start`;
    const text = await textFor(serverLog(3, unknownError, rollover));
    assert.match(text, /Server 3 forced a leader election because the zxid counter rolled over/);
    assert.doesNotMatch(text, /vault of ballots/);
  });

  it('names no known bug for a listener that stopped without a timeout', async () => {
    const stop = `10:00:00 ERROR QuorumCnxManager: As I'm leaving the listener thread, I won't be able to participate in leader election any longer: /10.0.0.3:3888`;
    const text = await textFor(serverLog(3, stop));
    assert.match(text, /stopped listening on its election port/);
    assert.doesNotMatch(text, /ZOOKEEPER-2836/);
  });
});
