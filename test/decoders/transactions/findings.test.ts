import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { znodeCard } from '../../../server/src/features/hover/znode.ts';
import { openPaths } from '../../../server/src/terminal/openPaths.ts';
import { DEFAULT_SETTINGS } from '../../../server/src/workspace/settings.ts';
import { environment } from '../../support/advice.ts';
import { FIRST_SESSION, javaConnects, kafkaLog, serversWithSessions } from '../../support/clientLogs.ts';
import { DataServer } from '../../support/dataServer.ts';
import {
  type AnyFiles,
  diagnose,
  ensemble,
  follows,
  runs,
  serverLog,
  starts,
} from '../../support/diagnosis.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';

const DATA = 'zk-1/version-2';

const serverAt = (time: string): DataServer =>
  Object.assign(new DataServer(), { time: Date.parse(`2026-03-02T${time}Z`) }).snapshot();

const creates = (parent: string, count: number, bytes = 0): string =>
  Array.from({ length: count }, (_, index) => `create ${parent}/n${1000 + index} ${'x'.repeat(bytes)}`).join(
    ' + ',
  );

/** Returns the statement and the advice of the finding with a cause. */
async function answerOf(id: string, files: AnyFiles): Promise<string> {
  const { incidents, problems } = await diagnose(files);
  const finding = [...incidents, ...problems].find(({ cause }) => cause.id === id);
  assert.ok(finding);
  return `${finding.words} ${finding.cause.fix}`;
}

function folderOf(files: AnyFiles): string {
  const folder = new LogFolder();
  for (const [name, content] of Object.entries(files)) folder.write(name, content);
  return folder.path;
}

describe('a full heap', () => {
  const answerWith = (files: AnyFiles): Promise<string> =>
    answerOf('memory/out-of-memory', {
      ...ensemble(),
      'zk-1/zookeeper.log': serverLog(
        1,
        starts('10:00:00'),
        environment('10:00:01', 'zookeeper.version=3.8.4', 'os.memory.max=8MB'),
        follows('10:00:02'),
        runs('10:01:00'),
        '10:01:05 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1\njava.lang.OutOfMemoryError: Java heap space',
      ),
      ...files,
    });
  const filling = ['create /jobs', `@0x7 ${creates('/jobs', 30, 90_000)}`];

  it('names the subtree and its writer', async () =>
    assert.match(
      await answerWith(
        serverAt('10:00:30')
          .run(...filling)
          .files(DATA),
      ),
      /“\/jobs” holds 30 of 35 znodes, with 2\.7 MB\. Session 0x7 created 30 there .* Stop any growth of “\/jobs”/,
    ));

  it('prefers the subtree that grew to a larger, older one', async () => {
    const server = serverAt('10:00:30')
      .run('create /old', creates('/old', 35, 90_000))
      .snapshot();
    assert.match(await answerWith(server.run(...filling).files(DATA, /[23]$/)), /growth of “\/jobs”/);
  });

  it('does not blame znodes that were created afterwards', async () =>
    assert.doesNotMatch(
      await answerWith(
        serverAt('10:04:00')
          .run(...filling)
          .files(DATA),
      ),
      /\/jobs/,
    ));

  it('names the subtree if the error has no date, and the log was quiet long before it', async () =>
    assert.match(
      await answerOf('memory/out-of-memory', {
        'zk-1/zookeeper.log': serverLog(
          1,
          '10:00:00 INFO ZooKeeperServerMain: Starting server',
          environment('10:00:01', 'zookeeper.version=3.8.4', 'os.memory.max=8MB'),
          '10:00:02 INFO NIOServerCnxnFactory: binding to port 0.0.0.0/0.0.0.0:2181',
          runs('10:00:05'),
        ),
        'zk-1/zookeeper.out': 'Terminating due to java.lang.OutOfMemoryError: Java heap space\n',
        ...serverAt('10:04:00')
          .run(...filling)
          .files(DATA),
      }),
      /growth of “\/jobs”/,
    ));

  it('says that the data is small, unless the copy is old', async () => {
    const answerAt = (time: string): Promise<string> =>
      answerWith(serverAt(time).run('create /a data').files(DATA));
    assert.match(await answerAt('10:00:30'), /only 5 znodes with 4 B\..* Find out whether watches/);
    assert.match(await answerAt('03:00:30'), /Find out whether znodes or watches/);
  });

  it('says that another server needs far less, but not from an earlier GC', async () => {
    const answerAfter = (time: string, mb: number): Promise<string> =>
      answerWith({
        'zk-2/gc.log': `[2026-03-02T10:00:00.000+0000][info][gc] Using Serial\n[2026-03-02T${time}.000+0000][info][gc] GC(1) Pause Young (Allocation Failure) 7M->${mb}M(8M) 2.000ms\n`,
      });
    assert.match(await answerAfter('10:01:20', 1), /Server 2 held the same znodes in 1 MB/);
    assert.doesNotMatch(await answerAfter('10:00:20', 1), /same znodes/);
    assert.doesNotMatch(await answerAfter('10:01:20', 6), /same znodes/);
  });

  it('says that the watches grew, if they are many and its own', async () => {
    const answerOn = (host: string, ...counts: readonly number[]): Promise<string> =>
      answerWith({
        [`${host}/syslog`]: counts
          .map(
            (count, index) =>
              `2026-03-02T10:00:${index + 1}0+00:00 ${host} probe[7]: zk_watch_count=${count}\n`,
          )
          .join(''),
      });
    assert.match(
      await answerOn('zk-1', 3, 9000, 30_000),
      /watches on server 1 grew from 3 to 30,000 in 20 s/,
    );
    assert.doesNotMatch(await answerOn('zk-2', 3, 9000, 30_000), /grew/);
    assert.doesNotMatch(await answerOn('zk-1', 3, 90, 300), /grew/);
    assert.doesNotMatch(await answerOn('zk-1', 3, 30_000, 3, 30_000), /grew/);
  });
});

describe('an oversized reply', () => {
  const server = serverAt('10:00:30').run(
    'create /jobs',
    creates('/jobs', 1000),
    `create /blob ${'x'.repeat(200_000)}`,
  );
  const answerFor = (bytes: number, chroot = ''): Promise<string> =>
    answerOf('packet-too-large/session-response', {
      ...serversWithSessions(),
      ...server.files(DATA),
      'billing/app.log': kafkaLog(
        javaConnects('10:01:00').replace('/app', chroot),
        `10:02:00 Session ${FIRST_SESSION} for server zk1/10.0.0.1:2181, unexpected error, closing socket connection and attempting reconnect\njava.io.IOException: Packet len ${bytes} is out of range!`,
      ),
    });

  it('names the znode whose children or data have its size', async () => {
    for (const bytes of [9020, 9088])
      assert.match(await answerFor(bytes), /matches the list of the 1,000 children of “\/jobs”/);
    assert.match(await answerFor(200_088), /matches the data of “\/blob”/);
  });

  it('only states a list of another size, and omits one that is short or outside the chroot', async () => {
    assert.doesNotMatch(await answerFor(9020, '/app'), /jobs/);
    assert.match(await answerFor(8000), /“\/jobs” takes 9020 bytes\..* Read less at once/);
    assert.doesNotMatch(await answerFor(90_000), /“\//);
  });
});

describe('the hover on a path', () => {
  async function cardOf(path: string, data: AnyFiles, hosts?: string): Promise<string> {
    const folder = folderOf({
      ...serversWithSessions(),
      ...data,
      'billing/app.log': kafkaLog(
        ...(hosts
          ? [`10:00:59 Initiating client connection, connectString=${hosts} sessionTimeout=6000 watcher=w`]
          : []),
        `10:01:00 Session establishment complete on server zk1/10.0.0.1:2181, session id = ${FIRST_SESSION}, negotiated timeout = 6000`,
      ),
    });
    const { snapshot } = await openPaths([folder], DEFAULT_SETTINGS);
    const uri = (await snapshot.ensemble()).clients?.[0]?.log.uri ?? '';
    const { card, fullPath = '' } = await znodeCard(path, snapshot, uri);
    return [fullPath, ...card.rows.map((row) => `${row[0]}: ${row[1]}`), ...(card.notes ?? [])].join('\n');
  }

  it('shows nothing of a failed multi', async () => {
    const data = serverAt('10:01:00').run('create /a', 'delete /a + create /b + set /none').files(DATA);
    assert.match(await cardOf('/a', data), /^\/a\nCreated: .*$/);
    assert.equal(await cardOf('/b', data), '');
    const { out } = await runCli(['records', `${folderOf(data)}/${DATA}/log.100000001`]);
    assert.match(out, /multi failed: delete \/a, create \/b, error NoNode/);
  });

  it('follows the chroot, or else offers the only match', async () => {
    const paths = ['/a', '/b', '/ids', '/a/ids', '/a/only', '/a/both', '/b/both'];
    const data = serverAt('10:01:00')
      .run(...paths.map((path) => `create ${path}`))
      .files(DATA);
    assert.match(await cardOf('/ids', data, 'zk1:2181/a'), /^\/a\/ids\n/);
    assert.equal(await cardOf('/ids', data, 'zk1:2181/b'), '');
    assert.equal(await cardOf('/only', data, 'zk1:2181'), '');
    assert.match(await cardOf('/only', data), /^\/a\/only\n[^]*shows no chroot/);
    assert.equal(await cardOf('/both', data), '');
  });

  const purged = (isRecent: boolean, names: RegExp): AnyFiles =>
    Object.assign(serverAt('10:01:00'), { isRecent })
      .run('create /config secret', `@${FIRST_SESSION} ephemeral /leader`)
      .snapshot()
      .run(`@${FIRST_SESSION} close`)
      .files(DATA, names);

  it('knows znodes that are older than the transaction logs', async () => {
    const data = purged(false, /[23]$/);
    assert.match(
      await cardOf('/config', data),
      /Created: .*:01\nsnapshot\.100000002: 6 B of data · children: 0$/,
    );
    assert.match(
      await cardOf('/leader', data),
      /\(ephemeral\): .*\(billing\)\nDeleted: .*session was closed/,
    );
    assert.match(await cardOf('/leader', purged(true, /3$/)), /^\/leader\nDeleted: .*session was closed$/);
  });

  it("has a counterpart in the session's answer", async () => {
    const folder = folderOf({ ...serversWithSessions(), ...purged(false, /[23]$/) });
    assert.match((await runCli(['session', FIRST_SESSION, folder])).out, /Owned “\/leader”/);
  });
});

describe('write load', () => {
  it('counts the operations of a multi, unless it failed', async () => {
    const answerFor = async (request: string): Promise<string> => {
      const data = serverAt('10:01:00').run('create /jobs', request).files(DATA);
      const options = ['--at', '2026-03-02T10:01:02.000Z', '--window', '500ms', '--zone', 'UTC'];
      return (await runCli(['correlate', folderOf({ ...ensemble(), ...data }), ...options])).out;
    };
    assert.match(await answerFor(creates('/jobs', 300)), /with 300 operations: \/jobs\/n\*/);
    assert.doesNotMatch(await answerFor(`${creates('/jobs', 300)} + set /none`), /operations/);
  });
});
