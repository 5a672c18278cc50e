import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { adviceFor } from '../support/advice.ts';
import { exitLine, officialStart, prefixed, standalone } from '../support/compose.ts';
import { diagnose, type Files, follows, leads, runs, serverLog } from '../support/diagnosis.ts';

const ID = '7d41c09be5a2';
const OTHER_ID = '0b5e77aa4c13';
const STRAY = /failed container that fits no log/;

const logOf = (label: string, host: string): string =>
  prefixed(
    label,
    standalone('10:00:00', runs('10:00:30')).replace('host.name=zookeeper', `host.name=${host}`),
  );

const WITH_ID = logOf('zookeeper-1', ID);
const WITH_HOST_NAME = logOf('zookeeper-1', 'zookeeper');

const table = (...rows: (readonly [id: string, status: string, name: string])[]): string =>
  [
    'CONTAINER ID   IMAGE   COMMAND   CREATED   STATUS   PORTS   NAMES',
    ...rows.map(
      ([id, status, name]) => `${id}   zookeeper   "/start"   3 minutes ago   ${status}      ${name}`,
    ),
    '',
  ].join('\n');
const KILLED = 'Exited (137) 2 minutes ago';

const description = (id: string, project: string, day: string, isRunning = false): object => ({
  Id: id.repeat(5),
  State: {
    Running: isRunning,
    Restarting: false,
    OOMKilled: !isRunning,
    ExitCode: isRunning ? 0 : 137,
    StartedAt: `${day}T09:59:58.5Z`,
    FinishedAt: isRunning ? '0001-01-01T00:00:00Z' : `${day}T10:00:40.25Z`,
  },
  Name: `/${project}-zookeeper-1`,
  Config: { Labels: { 'com.docker.compose.service': 'zookeeper' } },
});
const inspect = (...descriptions: object[]): string => `${JSON.stringify(descriptions, undefined, 4)}\n`;

/** Checks the causes, and whether a note names a container without a log. */
async function check(files: Files, ids: readonly string[], hasNote = false): Promise<void> {
  const { incidents, problems, notes } = await diagnose(files);
  assert.deepEqual(
    [...incidents, ...problems].map(({ cause }) => cause.id),
    ids,
  );
  assert.equal(STRAY.test(notes.join('\n')), hasNote, notes.join('\n'));
}

describe('a statement of Docker', () => {
  it('belongs to the container with its id', async () => {
    const withTable = (own: string, other: string): Files => ({
      'compose.log': WITH_ID,
      'ps.txt': table([OTHER_ID, other, 'demo-zookeeper-1'], [ID, own, 'shop-zookeeper-1']),
    });
    await check(withTable(KILLED, 'Up 2 minutes'), ['ended/killed']);
    await check(withTable('Up 2 minutes', KILLED), []);
  });

  it('says nothing if its container ended before the log began', async () => {
    const old = description(OTHER_ID, 'demo', '2026-02-01');
    for (const log of [WITH_ID, WITH_HOST_NAME]) {
      await check({ 'compose.log': log, 'inspect.json': inspect(old) }, []);
      const both = inspect(old, description(ID, 'shop', '2026-03-02'));
      await check({ 'compose.log': log, 'inspect.json': both }, ['memory/oom-killed']);
    }
  });

  it('is only noted if either of two projects may have written the log', () =>
    check(
      {
        'compose.log': WITH_HOST_NAME,
        'inspect.json': inspect(
          description(OTHER_ID, 'demo', '2026-03-02'),
          description(ID, 'shop', '2026-03-02', true),
        ),
      },
      [],
      true,
    ));

  it('is decided by the whole name that Compose printed', () =>
    check(
      {
        'compose.log': ` Container shop-zookeeper-1 Started\n${WITH_HOST_NAME}`,
        'ps.txt': table([OTHER_ID, KILLED, 'demo-zookeeper-1']),
      },
      [],
    ));

  it('is noted if it fits no log', () =>
    check({ 'compose.log': WITH_ID + exitLine('init-zookeeper-1', 137) }, [], true));

  it('is read without a line end', () =>
    check({ 'compose.log': `${WITH_ID}zookeeper-1 exited with code 137` }, ['ended/killed']));

  it('is read between prompts', async () => {
    const amid = (output: string): string =>
      `[ops@dev shop]$ docker …\nWARN[0000] obsolete\n${output}[ops@dev shop]$ `;
    await check({ 'compose.log': WITH_ID, 'ps.txt': amid(table([ID, KILLED, 'zk'])) }, ['ended/killed']);
    const json = amid(inspect(description(ID, 'shop', '2026-03-02')));
    await check({ 'compose.log': WITH_ID, 'inspect.txt': json }, ['memory/oom-killed']);
  });

  it('is read from a failed dependency, and counts once', async () => {
    const failure = 'dependency failed to start: container shop-zookeeper-1 exited (137)\n';
    for (const exit of ['', exitLine('zookeeper-1', 137)])
      await check({ 'compose.log': WITH_ID + exit + failure }, ['ended/killed']);
  });

  it('is read in a project with an underscore', () =>
    check({ 'compose.log': logOf('zookeeper_1', ID) + exitLine('my_shop_zookeeper_1', 137) }, [
      'ended/killed',
    ]));
});

it('a prefix that is the whole name is not taken for a service', async () => {
  const name = 'shop-zookeeper-1';
  const log = ` Container ${name} Started\n${logOf(name, ID)}${exitLine(name, 137)}`;
  const advice = await adviceFor('ended/killed', { 'compose.log': log });
  assert.match(advice, /docker exec shop-zookeeper-1 /);
  assert.doesNotMatch(advice, /shop-zookeeper(?!-1)/);
});

it('a changed variable gets a new container in plain Docker', async () => {
  const advice = await adviceFor('duplicate-id/myid', {
    'zoo1.log': serverLog(1, officialStart('10:00:00', 'zoo1'), follows('10:00:02'), runs('10:05:00')),
    'zoo2.log': serverLog(2, officialStart('10:00:00', 'zoo2'), leads('10:00:02'), runs('10:05:00')),
    'zoo3.log': serverLog(
      2,
      officialStart('10:01:00', 'zoo3'),
      '10:01:01 WARN QuorumCnxManager: We got a connection request from a server with our own ID. This should be either a configuration error, or a bug.',
      runs('10:05:00'),
    ),
  });
  assert.match(advice, /Set ZOO_MY_ID[^]*docker create, with the new values and --volumes-from/);
  assert.doesNotMatch(advice, /\$ docker (?:re)?start/);
});
