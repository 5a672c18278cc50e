import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { diagnose, type Files, follows, leads, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const fails = (time: string, myid: number, exception: string): string =>
  `${time} Session ${FIRST_SESSION} for server zk${myid}/10.0.0.${myid}:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
java.net.${exception}`;

const refused = (time: string, myid: number): string =>
  `${time} Opening socket connection to server zk${myid}/10.0.0.${myid}:2181.
${fails(time, myid, 'ConnectException: Connection refused')}`;

const restart = [
  starts('10:02:20'),
  '10:02:20.500 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
];

/** The servers log nothing from 10:01:00 until their restart. A client loses server 1 at 10:02:00. */
const logs = (...meanwhile: string[]): Files => ({
  ...serversWithSessions({
    1: [...restart, follows('10:02:22')],
    2: [...restart, follows('10:02:22')],
    3: [...restart, leads('10:02:22', 2)],
  }),
  'app/server.log': kafkaLog(
    javaConnects('10:01:00'),
    ...meanwhile,
    fails('10:02:00', 1, 'SocketException: Connection reset'),
    refused('10:02:00.010', 2),
    refused('10:02:02', 1),
  ),
});

const startsOf = async (files: Files): Promise<string[][]> =>
  (await diagnose(files)).incidents.map(({ outages }) =>
    outages.map(({ myid, from }) => `${myid} ${new Date(from).toISOString().slice(11, 19)}`).sort(),
  );

describe('quiet servers that go down together', () => {
  it('are one incident, at the time when a client lost one of them', async () =>
    assert.deepEqual(await startsOf(logs()), [['1 10:02:00', '2 10:02:00', '3 10:02:00']]));

  it('do not include one that refused a client before', async () => {
    const files = logs(refused('10:01:20', 2).replace(FIRST_SESSION, '0x0'));
    assert.match((await startsOf(files)).join(), /2 10:01:00/);
  });

  it('do not stop writes "0 s later"', async () => {
    const { path } = new LogFolder(logs());
    const { out } = await runCli(['correlate', path, '--zone', 'UTC', '--at', '10:01:59.990']);
    assert.match(out, /ZooKeeper stopped accepting writes at this time/);
  });
});
