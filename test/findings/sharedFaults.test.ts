import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import type { FindingAtLine } from '../../server/src/protocol/incidents.ts';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../support/clientLogs.ts';
import { diagnose, ensemble, type Files, follows, leads, runs, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

/** Returns the finding of Correlate on the last line of the application's log that contains `text`. */
async function findingAt(text: string, files: Files): Promise<FindingAtLine> {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  const line = (files['app/app.log'] ?? '').split('\n').findLastIndex((each) => each.includes(text)) + 1;
  const { out } = await runCli(['correlate', '.', '--at', `app/app.log:${line}`, '--json', '--zone', 'UTC'], {
    cwd: folder.path,
  });
  const { incident } = JSON.parse(out) as Correlation;
  assert.ok(incident, out);
  return incident;
}

const looks = (time: string): string => `${time} INFO QuorumPeer: LOOKING`;
const stops = (time: string): string =>
  `${runs(time)}\n${time}.100 INFO QuorumPeerMain: Exiting normally\n${time}.100 INFO QuorumPeer: QuorumPeer main thread exited`;

describe('disks that stall together', () => {
  const fsync = (time: string, ms: number): string =>
    `${time} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took ${ms}ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`;
  const follower = [
    `10:01:10.100 WARN Follower: Exception when following the leader\njava.io.EOFException`,
    fsync('10:01:24', 24_000),
    looks('10:01:24.100'),
    follows('10:01:26'),
  ];
  const withLeader = (...lines: string[]): Files =>
    ensemble({
      1: follower,
      2: follower,
      3: [
        ...[1, 2].map(
          (myid) =>
            `10:01:10.0${myid}0 WARN LearnerHandler: Closing connection to peer due to transaction timeout.\n10:01:10.0${myid}1 INFO LearnerHandler: Synchronously closing socket to learner ${myid}.`,
        ),
        looks('10:01:12'),
        ...lines,
        leads('10:01:26', 2),
      ],
    });

  it('are one finding, in which each server has the fault', async () => {
    const { incidents, problems } = await diagnose(withLeader(fsync('10:01:24', 24_000)));
    const [incident] = incidents;
    assert.deepEqual([incidents.length, problems, incident?.alsoSeen], [1, [], []]);
    assert.equal(incident?.title, 'Slow fsync · 3 servers');
    assert.deepEqual(
      incident.outages.map(({ fault }) => fault?.id),
      Array(3).fill('disk/slow-fsync'),
    );
    assert.deepEqual(
      incident.lines.filter(({ text }) => text.includes('fsync-ing')).map(({ role }) => role),
      ['cause', 'cause', 'cause'],
    );
  });

  it('do not include a short fsync', async () => {
    const { incidents } = await diagnose(withLeader(fsync('10:01:13', 1_200)));
    assert.equal(incidents[0]?.title, 'Slow fsync · 2 servers');
    assert.equal(incidents[0].outages.find(({ myid }) => myid === 3)?.fault, undefined);
  });
});

describe('a client that was ended and could not start again', () => {
  const ownedBy = (session: string): Files => ({
    ...serversWithSessions({
      3: [`10:02:58 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 6000ms exceeded`],
    }),
    'app/app.log': kafkaLog(
      javaConnects('10:01:00'),
      javaConnects('10:02:55', '0x200007a1b3d0000'),
      `10:02:56 Error while creating ephemeral at /brokers/ids/1, node already exists and owner '${BigInt(session)}' does not match`,
    ),
  });

  it('is one finding if its own session owned the znode', async () => {
    const files = ownedBy(FIRST_SESSION);
    const { problems } = await diagnose(files);
    assert.deepEqual(
      problems.map(({ cause }) => cause.id),
      ['client-ended/not-closed'],
    );
    const { words, cause, alsoSeen } = await findingAt('creating ephemeral', files);
    assert.match(words, /ended without closing.*restarted before its earlier session expired/);
    assert.match(cause.fix ?? '', /^Start the broker(?!.*broker\.id)/);
    assert.deepEqual(alsoSeen, []);
  });

  it('is not joined with the expiry of another session', async () => {
    const { problems } = await diagnose(ownedBy('0x300007a1b2c0009'));
    assert.match(problems.find(({ cause }) => cause.id.endsWith('znode-owned'))?.words ?? '', /Either/);
  });
});

describe('the victim of an outage', () => {
  const closed = (time: string, myid: number): string =>
    `${time} Session ${FIRST_SESSION} for server zk${myid}/10.0.0.${myid}:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
EndOfStreamException: Unable to read additional data from server sessionid ${FIRST_SESSION}, likely server has closed socket`;
  const app = (...lines: string[]): Files => ({
    'app/app.log': kafkaLog(javaConnects('10:01:00'), closed('10:02:00.200', 1), ...lines),
  });
  const expires = (time: string): string =>
    `${time} Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`;
  const twoDown = serversWithSessions({
    1: [stops('10:02:00'), starts('10:02:40'), follows('10:02:42')],
    2: [stops('10:01:30'), starts('10:02:40'), follows('10:02:42')],
    3: [looks('10:02:01'), leads('10:02:42', 2)],
  });
  const restart = serversWithSessions({ 1: [stops('10:02:00'), starts('10:02:02'), follows('10:02:03')] });

  it('has its steps, and leads to it', async () => {
    const files = { ...twoDown, ...app(expires('10:02:43')) };
    const outage = (await diagnose(files)).incidents.at(-1);
    const { cause, listedAs, alsoSeen } = await findingAt('has expired', files);
    assert.equal(cause.id, 'quorum-lost/session');
    assert.match(outage?.cause.fix ?? '', /^Stop only one server at a time\. Server 2 was already down\./);
    assert.ok(cause.fix?.startsWith(outage?.cause.fix ?? '?'));
    assert.deepEqual([listedAs?.is, listedAs?.began, alsoSeen], ['incident', outage?.from, []]);
  });

  it('is not warned of two stops after one', async () => {
    const { cause } = await findingAt('Closing socket', { ...restart, ...app() });
    assert.match(cause.fix ?? '', /^If this was not planned/);
  });

  it('did not lose its session to an outage that was soon over', async () => {
    const failures = ['10', '20', '30', '40'].map((second) => closed(`10:02:${second}`, 2));
    const { cause } = await findingAt('has expired', {
      ...restart,
      ...app(...failures, expires('10:02:43')),
    });
    assert.doesNotMatch(cause.id, /^(?:quorum-lost|ended)\//);
  });
});

describe('a step that asks for logs', () => {
  const syslogs = Object.fromEntries(
    [1, 2, 3].map((myid) => [
      `zk-${myid}/syslog`,
      `2026-03-02T10:00:00.000+00:00 zk-${myid} systemd[1]: Started cron.service.\n`.repeat(3),
    ]),
  );
  const timesOut = (time: string): string =>
    `${time} Opening socket connection to server zk1/10.0.0.1:2181.\n${time}.900 Client session timed out, have not heard from server in 900ms for session id 0x0`;
  const files = {
    ...serversWithSessions(),
    'app/app.log': kafkaLog(timesOut('10:02:00'), timesOut('10:02:02')),
  };

  it('names only those that are missing', async () => {
    const fixWith = async (more: Files): Promise<string> =>
      (await findingAt('timed out', { ...files, ...more })).cause.fix ?? '';
    assert.match(await fixWith({}), /Add the system logs/);
    assert.doesNotMatch(await fixWith(syslogs), /logs/);
  });
});
