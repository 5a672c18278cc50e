import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { FIRST_SESSION, kafkaLog } from '../support/clientLogs.ts';
import { ensemble, type Files, follows, runs, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { filesOfRun, isServerLog } from '../support/recordedRuns.ts';
import { runCli } from '../support/terminal.ts';

// The reader of these tests is in New York.
async function run(files: Files, ...args: string[]): Promise<string> {
  const { out, err } = await runCli([...args, '.'], { cwd: new LogFolder(files).path });
  return `${out} ${err}`.replace(/\s+/g, ' ');
}

const mapped = (files: Files, change: (text: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [path, change(text)]));

const shifted = (text: string, ms: number): string =>
  text.replace(/^\S{10} \d\d:\d\d:\d\d/gm, (time) =>
    new Date(Date.parse(`${time}Z`) + ms).toISOString().slice(0, 19).replace('T', ' '),
  );

const RESTART = ensemble({ 1: [runs('10:01:55'), starts('10:02:05'), follows('10:02:06')] });

describe("the reader's daylight saving time", () => {
  const restartAt = (time: string): Files =>
    mapped(RESTART, (text) => shifted(text, Date.parse(`${time}Z`) - Date.parse('2026-03-02T10:02:00Z')));
  const findingsOf = async (files: Files, ...args: string[]): Promise<string> =>
    /#1 .*? Evidence/.exec(await run(files, 'incidents', ...args))?.[0] ?? 'none';

  for (const time of ['2026-03-08T03:00:00', '2026-11-01T02:00:00'])
    it(`changes nothing in logs that go on steadily through ${time}`, async () => {
      const expected = await findingsOf(restartAt(time), '--zone', '*=UTC');
      assert.match(expected, /Server 1 /);
      assert.equal(await findingsOf(restartAt(time)), expected);
    });
});

describe('a client without a logged creation', () => {
  const expiry = `10:02:00.000 INFO ZooKeeperServer: Expiring session ${FIRST_SESSION}, timeout of 18000ms exceeded`;
  const learnsAt = (time: string, silenceMs: number): Files => ({
    ...ensemble({ 3: [expiry] }),
    'broker/server.log': kafkaLog(
      `${time}.000 WARN Client session timed out, have not heard from server in ${silenceMs}ms for session id ${FIRST_SESSION}`,
      `${time}.500 WARN Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`,
    ),
  });
  const zoneOf = async (files: Files): Promise<string | undefined> =>
    /time zone (\S+)/.exec(await run(files, 'correlate', '--at', 'broker/server.log:1'))?.[1];

  it('is moved if it learns of its expiry before that happens', async () =>
    assert.equal(await zoneOf(learnsAt('07:02:10', 28_000)), '-08:00'));

  it('is moved if it had contact after its expiry', async () =>
    assert.equal(await zoneOf(learnsAt('20:32:10', 28_000)), '+05:30'));

  it('stays if it was suspended for hours', async () =>
    assert.equal(await zoneOf(learnsAt('13:02:10', 10_828_000)), 'America/New_York'));
});

describe('a client that shares no session with the servers', () => {
  const servers = mapped(RESTART, (text) => text.replaceAll(/ 10:(0[1-5])/g, ' 12:$1'));
  const stateAt = (time: string, ...args: string[]): Promise<string> => {
    const log = kafkaLog(
      `${time}.000 WARN Client session timed out, have not heard from server in 12000ms for session id ${FIRST_SESSION}`,
      `${time}.900 INFO Opening socket connection to server 10.0.0.2/10.0.0.2:2181.`,
    );
    return run({ ...servers, 'broker/server.log': log }, 'correlate', '--at', 'broker/server.log:1', ...args);
  };

  it('gets no all-clear if it fits an outage in another time zone', async () =>
    assert.match(await stateAt('11:02:01'), /state is unknown.*differ by 1 h/));

  it('gets one if it fits none', async () => assert.match(await stateAt('11:09:01'), /kept its quorum/));

  it('gets one if the time zones are set', async () =>
    assert.match(await stateAt('11:02:01', '--zone', '*=UTC'), /kept its quorum/));
});

describe('servers that write to one file', () => {
  const logs = Object.entries(filesOfRun('incidents/rolling-restart')).filter(([path]) => isServerLog(path));
  const joined = logs.map(([, text], index) => shifted(text, index === 0 ? -17_000 : 0)).join('');

  it('have their own clocks on several hosts', async () =>
    assert.match(await run({ 'all.out': joined }, 'incidents'), /The clock of server 1/));

  it('share a clock on one host', async () => {
    const onOneHost = joined.replaceAll(
      /\b(?:10|127)\.\d+\.\d+\.(\d+):(\d)/g,
      (_, host: string, digit: string) =>
        `127.0.0.1:${digit === '2' || digit === '3' ? host.at(-1) : ''}${digit}`,
    );
    const answer = await run({ 'all.out': onOneHost }, 'incidents');
    assert.match(answer, /5 servers/);
    assert.doesNotMatch(answer, /The clock of/);
  });
});

describe('a server log beside the description of its pod', () => {
  const zoneWith = async (started: string): Promise<string | undefined> => {
    const description = `Name:         zk-1
Namespace:    default
Containers:
  zookeeper:
    State:          Running
      Started:      Mon, 02 Mar 2026 ${started}
    Restart Count:  0
`;
    return /times in (\S+)/.exec(
      await run({ ...RESTART, 'zk-1/describe.txt': description }, 'incidents'),
    )?.[1];
  };

  it('is in the time zone in which it begins with its container', async () => {
    assert.equal(await zoneWith('09:59:57 +0000'), 'UTC');
    assert.equal(await zoneWith('02:59:57 +0100'), '+08:00');
  });

  it("keeps the reader's if it begins at another time", async () =>
    assert.equal(await zoneWith('09:52:00 +0000'), 'America/New_York'));
});
