import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation, Problem } from '../../server/src/protocol/index.ts';
import { gcLogUntil, hbaseLog, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import type { Files } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const opens = (time: string, server: number): string =>
  `${time} Opening socket connection to server zk${server}/10.0.0.${server}:2181.`;
const accepted = (time: string, server: number): string =>
  `${opens(time, server)}\n${time} Session establishment complete on server zk${server}/10.0.0.${server}:2181, session id = ID, negotiated timeout = 6000`;
const closed = (time: string): string =>
  `${time} Unable to read additional data from server sessionid ID, likely server has closed socket`;
const timedOut = (time: string, ms = 4_000): string =>
  `${time} Client session timed out, have not heard from server in ${ms}ms for session id ID`;
const expired = (time: string): string =>
  `${time} Unable to reconnect to ZooKeeper service, session ID has expired`;

const LATER = '10:09:00 Rolled a segment';
const MOVED = [closed('10:02:00'), accepted('10:02:01', 2), LATER];
const NO_QUORUM = [
  closed('10:02:00'),
  opens('10:02:01', 2),
  closed('10:02:01'),
  accepted('10:02:09', 3),
  LATER,
];
const cutOff = (time: string): string[] => [
  timedOut(time),
  opens('10:02:03', 2),
  timedOut('10:02:05', 2_000),
  opens('10:03:20', 3),
  expired('10:03:20'),
  LATER,
];

/** Returns the logs of mq1, mq2 and so on, which all connect to server 1 at 10:01. */
const brokers = (...logs: readonly (readonly string[])[]): Files =>
  Object.fromEntries(
    logs.map((lines, index) => [
      `mq${index + 1}/server.log`,
      kafkaLog(javaConnects('10:01:00', 'ID'), ...lines).replaceAll('ID', `0x100007a1b2c001${index}`),
    ]),
  );

async function ask<Answer>(files: Files, command: string, ...options: string[]): Promise<Answer> {
  const { out } = await runCli([command, '.', '--json', '--zone', 'UTC', ...options], {
    cwd: new LogFolder(files).path,
  });
  return JSON.parse(out) as Answer;
}

const correlate = (files: Files, at = '2026-03-02T10:02:02Z'): Promise<Correlation> =>
  ask(files, 'correlate', '--at', at);
const problemsOf = async (files: Files): Promise<Problem[]> =>
  (await ask<{ problems: Problem[] }>(files, 'incidents')).problems;

async function stateOf(files: Files, at?: string): Promise<string> {
  const { state } = await correlate(files, at);
  assert.equal(state?.writes, 'unknown');
  return `${state.title} ${state.details}`.replace(' No server log covers this time.', '');
}

describe("the state from the clients' logs", () => {
  it('does not blame the only client of a server that failed', async () => {
    const files = brokers(MOVED, [LATER], [LATER]);
    assert.deepEqual((await correlate(files)).state?.clients, { lost: ['mq1'], others: ['mq2', 'mq3'] });
    assert.equal(
      await stateOf(files),
      'Only mq1 lost its connection. mq2 and mq3 logged no loss. The lost connection was to “10.0.0.1:2181”, and a fault of that server is not ruled out.',
    );
  });

  it('points to ZooKeeper or the network if all lost their connections', async () => {
    assert.equal(
      await stateOf(brokers(NO_QUORUM, NO_QUORUM, NO_QUORUM)),
      'All 3 clients lost their connections within 1 s. That points to ZooKeeper, or to a network that they share.',
    );
  });

  it('names the one server that all clients had', async () => {
    assert.match(
      await stateOf(brokers(MOVED, MOVED, MOVED)),
      /1 s\. The lost connections were all to “10.0.0.1:2181”\.$/,
    );
  });

  it('concludes nothing from losses that are apart, or from a pause', async () => {
    for (const other of [[closed('10:02:20'), accepted('10:02:21', 2)], [timedOut('10:02:20', 50_000)]])
      assert.equal(
        await stateOf(brokers(NO_QUORUM, other)),
        'mq1 and mq2 lost their connections within 20 s.',
      );
  });

  it('counts a client that fell with another and was back sooner', async () => {
    const { state } = await correlate(brokers(cutOff('10:02:01'), MOVED), '2026-03-02T10:03:10Z');
    assert.deepEqual(state?.clients, { lost: ['mq1', 'mq2'], others: [] });
  });

  it('counts the clients without a loss', async () => {
    assert.equal(
      await stateOf(brokers(MOVED, [LATER]), '2026-03-02T10:05:00Z'),
      'None of 2 clients logged a lost connection.',
    );
  });

  it('leaves out a log that ends earlier, has no session, or reports trouble without its library', async () => {
    const files = brokers(
      MOVED,
      [],
      ['10:01:10 Session: ID closed', LATER],
      ['10:02:00 KeeperErrorCode = ConnectionLoss for /a', LATER],
    );
    assert.equal(await stateOf(files), "ZooKeeper's state is unknown.");
  });

  it('does not say "only" if the requests of another client failed', async () => {
    const files = brokers(MOVED, [LATER], ['10:02:00 KeeperErrorCode = ConnectionLoss for /a', LATER]);
    assert.match(await stateOf(files), /^mq1 lost its connection\. mq2 logged no loss\./);
  });

  it('does not count the session of an earlier process', async () => {
    const restarted = ['10:01:20 Client environment:zookeeper.version=3.8.4', LATER];
    assert.match(await stateOf(brokers(NO_QUORUM, NO_QUORUM, restarted)), /1 s\. That points to ZooKeeper/);
  });

  it('counts an idle client whose GC log goes on', async () => {
    const { state } = await correlate({ ...brokers(MOVED, []), 'mq2/gc.log': gcLogUntil('10:08:00') });
    assert.deepEqual(state?.clients?.others, ['mq2']);
  });

  it('leaves out a client that may have logged the loss in another time zone', async () => {
    const cwd = new LogFolder(brokers(MOVED, [closed('12:02:00'), accepted('12:02:01', 2)])).path;
    assert.match(
      (await runCli(['correlate', '.', '--at', 'mq1/server.log:5'], { cwd })).out,
      /state is unknown/,
    );
  });

  it("yields to the servers' logs", async () => {
    const { state } = await correlate({ ...serversWithSessions(), ...brokers(MOVED, [LATER]) });
    assert.deepEqual([state?.writes, state?.clients], ['yes', undefined]);
  });
});

describe('the problems of several clients', () => {
  const allCutOff = brokers(cutOff('10:02:00'), cutOff('10:02:01'), cutOff('10:02:02'));

  it('are one if a shared network failed', async () => {
    const [problem, ...more] = await problemsOf(allCutOff);
    assert.deepEqual([problem?.count, more], [1, []]);
    assert.match(
      problem?.words ?? '',
      /^All 3 clients .* share\. mq1 .* mq2 and mq3 also lost a session\. The other clients had the same cause\./,
    );
    assert.match(JSON.stringify(problem?.cause), /rule out a paused leader.*load balancers that they share/);
    const { incident } = await correlate(allCutOff, 'mq2/server.log:5');
    assert.match(
      incident?.words ?? '',
      /^mq2 .* mq1 and mq3 also lost a session\. The other clients had the same cause\./,
    );
    assert.deepEqual([incident?.alsoSeen, incident?.listedAs?.began], [[], problem?.from]);
  });

  it('say who lost only a connection', async () => {
    const [problem] = await problemsOf(brokers(MOVED, cutOff('10:02:01')));
    assert.match(
      problem?.words ?? '',
      /mq2 lost its session: the servers did not answer\..* mq1 also lost a connection\.$/,
    );
  });

  it('are one if their server paused', async () => {
    const lines = [timedOut('10:02:00'), accepted('10:02:01', 2), LATER];
    const [problem, ...more] = await problemsOf(brokers(lines, lines, [LATER]));
    assert.deepEqual(more, []);
    assert.match(problem?.words ?? '', /^mq1 and mq2 lost .* mq3 logged no loss\. .* all to “10.0.0.1:2181”/);
  });

  it('do not point to servers whose logs show no fault', async () => {
    const [problem, ...more] = await problemsOf({ ...serversWithSessions(), ...allCutOff });
    assert.deepEqual(more, []);
    assert.match(
      problem?.words ?? '',
      /^mq1, mq2 and mq3 lost their sessions\. mq1 lost its session: the servers did not answer/,
    );
    assert.match(
      problem?.brief.join(' ') ?? '',
      /^mq1, mq2 and mq3 lost their sessions\. Observed: No answer/,
    );
  });

  it('stay apart at different times, and for a client that paused', async () => {
    const files = brokers(
      MOVED,
      [closed('10:02:20'), accepted('10:02:21', 2)],
      [timedOut('10:02:01', 50_000)],
    );
    assert.equal((await problemsOf(files)).length, 3);
  });

  it('suspect a pause of the client only if no other host timed out with it', async () => {
    const lines = [timedOut('10:02:00'), LATER];
    assert.match(JSON.stringify(await problemsOf(brokers(lines, [LATER]))), /pause of the client/);
    assert.doesNotMatch(
      JSON.stringify(await problemsOf(brokers(lines, lines))),
      /pause of the client|GC log/,
    );
  });

  it('include the retries of a request that is too large, but not a later loss', async () => {
    const drops = (...seconds: number[]): string[] =>
      seconds.flatMap((second) => [closed(`10:02:${second}.100`), accepted(`10:02:${second + 1}`, 1)]);
    assert.equal((await problemsOf(brokers(drops(10, 11, 12, 13, 20, 30)))).length, 1);
    assert.equal((await problemsOf(brokers(drops(10, 11, 12, 13, 50)))).length, 2);
  });

  it('do not repeat what the server logged a moment earlier', async () => {
    const servers = serversWithSessions({
      1: [
        '10:01:59.990 WARN NIOServerCnxn: Close of session 0x100007a1b2c0010\njava.io.IOException: Len error 2000000',
      ],
    });
    assert.equal((await problemsOf({ ...servers, ...brokers(MOVED) })).length, 1);
  });

  it('suspect no leader if only one client was cut off', async () => {
    const [problem] = await problemsOf(brokers(cutOff('10:02:00'), [LATER]));
    assert.match(problem?.words ?? '', /Only mq1 lost its connection\. mq2 logged no loss\.$/);
    assert.doesNotMatch(JSON.stringify(problem?.cause), /paused leader/);
  });
});

describe('a pause that an application reports', () => {
  const titlesWith = async (...lines: string[]): Promise<string[]> => {
    const log = hbaseLog(
      javaConnects('10:01:00', 'ID'),
      '10:02:00 We slept 33000ms instead of 3000ms',
      timedOut('10:02:00', 31_000),
      expired('10:02:01'),
      ...lines,
    );
    return (await problemsOf({ 'rs1/region.log': log.replaceAll('ID', '0x100007a1b2c0001') })).map(
      ({ title }) => title,
    );
  };

  it('is not listed beside the session that it cost', async () => {
    assert.match((await titlesWith()).join('\n'), /^.* · session expired$/);
  });

  it('is listed if it is another one', async () => {
    assert.equal((await titlesWith('10:08:00 We slept 93000ms instead of 3000ms')).length, 2);
  });
});

describe('a line on another host', () => {
  const files = {
    ...brokers(cutOff('10:02:00')),
    'web1/shop.log': hbaseLog('10:02:50 Request timed out', '10:04:00 Sold out', '10:08:00 Sold out'),
  };

  it("has a client's lost connection as its finding until that is over", async () => {
    assert.match((await correlate(files, 'web1/shop.log:1')).incident?.title ?? '', /No answer/);
    const { incident, nearestFinding } = await correlate(files, 'web1/shop.log:2');
    assert.equal(incident, undefined);
    assert.match(nearestFinding?.title ?? '', /No answer/);
  });

  it("has no link to it minutes later, as the client's own line has", async () => {
    assert.equal((await correlate(files, 'web1/shop.log:3')).nearestFinding, undefined);
    assert.ok((await correlate(files, 'mq1/server.log:10')).nearestFinding);
  });
});
