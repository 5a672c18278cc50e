import assert from 'node:assert/strict';
import { readFileSync, rmSync, symlinkSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { allLogs } from '../../server/src/features/allLogs/allLogs.ts';
import { discover } from '../../server/src/files/discover.ts';
import type { LogFile } from '../../server/src/files/logFile.ts';
import { incidents } from '../../server/src/findings/list/incidents.ts';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { Snapshot } from '../../server/src/workspace/snapshot.ts';
import {
  FIRST_SESSION,
  gcLogUntil,
  javaConnects,
  kafkaLog,
  logWriter,
  serversWithSessions,
} from '../support/clientLogs.ts';
import { type AnyFiles, diagnose, ensemble, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { connectClient } from '../support/lspClient.ts';
import { dropsOut, logsWith, syslog, timeAt } from '../support/recurringDropouts.ts';
import { explainSession } from '../support/sessionDiagnosis.ts';
import { tarball } from '../support/tarball.ts';
import { runCli } from '../support/terminal.ts';
import { transactionLog } from '../support/transactionLog.ts';
import { createWorkspace } from '../support/workspace.ts';

const times = <Item>(length: number, item: (index: number) => Item): Item[] =>
  Array.from({ length }, (_, index) => item(index));
const textOf = ({ omissions = [] }: { omissions?: string[] }): string => omissions.join('\n');
const omitted = async (files: AnyFiles): Promise<string> => textOf(await diagnose(files));
const snapshotOf = (folder: LogFolder): Promise<Snapshot> =>
  createWorkspace(folder, { zones: [{ pattern: '*', value: 'UTC' }] }).snapshot();
/** Spells a number in letters, since messages that differ only in numbers count as one. */
const word = (count: number): string =>
  String(count).replaceAll(/\d/g, (digit) => 'klmnopqrst'.charAt(Number(digit)));
const gc = (seconds: number, uptime = seconds, ms = 1): string =>
  `[2026-03-02T${timeAt(seconds)}.000+0000][${uptime}.000s][info][gc] GC(1) Pause Young (Allocation Failure) 900M->400M(1024M) ${ms}.000ms\n`;

/** Returns the omissions after replacing properties of the log with this name. */
async function omittedWith(files: AnyFiles, name: string, change: Partial<LogFile>): Promise<string> {
  const { logs, nonLogFiles, context } = await snapshotOf(new LogFolder(files));
  const changed = logs.map((log) => (log.uri.endsWith(name) ? { ...log, ...change } : log));
  return textOf(await incidents(new Snapshot({ logs: changed, unusable: nonLogFiles }, context)));
}

const pythonLog = logWriter(
  (time, fraction, text) => `2026-03-02 ${time},${fraction} INFO kazoo.client ${text}`,
);
const DROPOUT = ensemble({ 1: [dropsOut(120)] });
const expiry = (id: string): string =>
  `10:02:01 INFO ZooKeeperServer: Expiring session ${id}, timeout of 6000ms exceeded`;
const LOST_SESSION = {
  ...serversWithSessions({ 3: [expiry(FIRST_SESSION)] }),
  'app/server.log': kafkaLog(
    javaConnects('10:01:00'),
    `10:02:10 Client session timed out, have not heard from server in 20000ms for session id ${FIRST_SESSION}`,
    `10:02:11 Unable to reconnect to ZooKeeper service, session ${FIRST_SESSION} has expired`,
  ),
  'app/gc.log': gcLogUntil('10:02:10'),
};
const transactions = (...lines: string[]): AnyFiles => ({
  'zk-3/version-2/log.100000001': transactionLog(
    [`2026-03-02T10:01:00Z ${FIRST_SESSION} 0x0 0x100000001 createSession 6000`, ...lines].join('\n'),
  ),
});

describe('files that are not read in full', () => {
  it('All Logs and the incidents name the limit on files first', async () => {
    const { logs, context } = await snapshotOf(new LogFolder(ensemble()));
    const snapshot = new Snapshot({ logs, isCut: true }, context);
    const note = 'A folder has too many files. Open its subfolders separately.';
    assert.equal((await allLogs(snapshot, { filter: {} })).notes[0], `Incomplete: ${note}`);
    assert.equal(textOf(await incidents(snapshot)), note);
  });

  it('an archive that is nested too deeply or cut off qualifies the all-clear', async () => {
    let tar = await tarball({ 'a.txt': Buffer.alloc(5_000, 'a'), 'b.txt': Buffer.from('b') });
    assert.equal(await omitted({ ...ensemble(), 'old.tar': tar }), '');
    assert.equal(
      await omitted({ ...ensemble(), 'old.tar': tar.subarray(0, 3_000) }),
      'Not read in full: old.tar.',
    );
    for (let level = 0; level < 3; level++) tar = await tarball({ 'in.tar': tar });
    assert.match(await omitted({ ...ensemble(), 'old.tar': tar }), /^Not read in full: old\.tar!/);
  });

  it("names another program's damaged log", async () => {
    const log = gzipSync(syslog(times(3_000, (index) => [index, `cron[${index}]: job ${word(index)} done`])));
    assert.match(
      await omitted({ ...ensemble(), 'zk-1/messages.gz': log.subarray(0, -200) }),
      /messages.*only partly read/,
    );
  });

  it('names a log with a record that is too long', async () => {
    const lines = [...times(1_000, () => runs('10:01:00')), `${runs('10:02:00')} ${'x'.repeat(33 << 20)}`];
    assert.match(
      await omitted(ensemble({ 1: lines })),
      /zookeeper\.log: only partly read: a record is longer than 32 MiB/,
    );
  });

  it('names compressed logs that were not extracted', async () => {
    const log = gzipSync(serverLog(1, ...times(2_000, () => runs('09:00:00'))));
    const { logs, context } = await snapshotOf(
      new LogFolder({ ...ensemble(), 'zk-1/zookeeper.log.1.gz': log }),
    );
    const within = async (maxDecompressedBytes: number): Promise<string> =>
      textOf(await incidents(new Snapshot({ logs }, { ...context, limits: { maxDecompressedBytes } })));
    assert.match(await within(1_000), /too large to check for incidents and wrong clocks: zk-1/);
    assert.equal(await within(1 << 20), '');
  });

  it('names notes that vanished, and a shell transcript that is too large', async () => {
    const folder = new LogFolder({
      ...ensemble(),
      'notes.md': '# Notes',
      'shell.txt': `[root@zk-1 10:01:00 ~]$ls\n${'some output\n'.repeat(400_000)}`,
    });
    const snapshot = await snapshotOf(folder);
    rmSync(folder.at('notes.md'));
    assert.match(
      textOf(await incidents(snapshot)),
      /^notes\.md: .*no such file\.\nshell\.txt: .*up to 4 MiB\.$/,
    );
  });

  const capture = readFileSync('test/fixtures/cutAndFrozen/zk-1/capture/quorum.pcap');
  for (const [name, files] of Object.entries({
    'zk-1/gc.log': { ...DROPOUT, 'zk-1/gc.log': gcLogUntil('10:02:00') },
    'app/gc.log': LOST_SESSION,
    'zk-3/version-2/log.100000001': { ...DROPOUT, ...transactions() },
    'zk-1/quorum.pcap': {
      'zk-1/zookeeper.log': DROPOUT['zk-1/zookeeper.log'] ?? '',
      'zk-1/quorum.pcap': capture,
    },
  }))
    it(`names ${name} if reading it fails after it was opened`, async () => {
      const fail = (): Promise<never> => Promise.reject(Object.assign(new Error(), { code: 'EACCES' }));
      assert.equal(
        await omittedWith(files, name, { read: fail, timeIndex: fail }),
        `${name}: cannot be read: permission denied.`,
      );
    });

  it(
    'reports every link out of a folder, and a folder that fails to list',
    { skip: process.platform === 'win32' },
    async () => {
      const [folder, outside] = [new LogFolder(), new LogFolder()];
      times(120, (index) => symlinkSync(outside.path, folder.at(`link-${index}`)));
      assert.equal((await discover(folder.path)).links.length, 120);
      symlinkSync('loop', folder.at('loop'));
      assert.equal((await discover(folder.at('loop'))).links[0]?.reason, 'cannot be read: ELOOP');
    },
  );

  it('finds a configuration after thousands of other files', async () => {
    const folder = new LogFolder({ ...ensemble(), 'zk-1/zoo.cfg': 'tickTime=500\n' });
    times(2_001, (index) => folder.write(`a/${index}.txt`, ''));
    assert.equal((await (await snapshotOf(folder)).ensemble()).roster.files.length, 1);
  });

  it('Find All References warns of a text file that is too large, but not of a binary one', async () => {
    const text = serverLog(3, starts('10:00:00'), runs('10:01:00'));
    const folder = new LogFolder({
      'zookeeper.log': text,
      'ids.txt': 'words\n'.repeat(50_000),
      core: Buffer.alloc(300_000),
    });
    const client = await connectClient({ folders: [folder] });
    const messages: string[] = [];
    client.connection.onNotification(
      'window/showMessage',
      ({ message }: { message: string }) => void messages.push(message),
    );
    const uri = folder.uri('zookeeper.log');
    await client.open(uri, text);
    const position = { line: 3, character: text.split('\n')[3]?.indexOf('0.9:40000') };
    await client.connection.sendRequest('textDocument/references', {
      textDocument: { uri },
      position,
      context: {},
    });
    client.dispose();
    assert.match(messages.join(), /^References may be missing\..*: 1\.$/);
  });
});

describe('limits of the analysis', () => {
  it('says that the search for what occurrences have in common gave up, or read only a part', async () => {
    const files = logsWith([500, 1_100, 1_900].map(dropsOut), 2_400);
    const noteOn = async (logs: AnyFiles): Promise<string> => {
      const answer = await diagnose(logs);
      assert.equal(textOf(answer), '');
      return answer.recurrences[0]?.inCommonNote ?? '';
    };
    const withSyslog = (count: number, message: (index: number) => string): Promise<string> =>
      noteOn({
        ...files,
        'zk-1/messages': syslog(
          times(count, (index) => [(index * 2_400) / count, `app[1]: ${message(index)}`]),
        ),
      });
    assert.equal(await withSyslog(600, () => 'done'), '');
    assert.match(
      await withSyslog(8_000, () => 'done '.repeat(200)),
      /to search in full .* zk-1\/messages\.$/,
    );
    const short = logsWith([60, 130, 230].map(dropsOut), 300);
    const varied = syslog(
      times(6_000, (index) => [index / 20, `app[1]: ${`${word(index % 1_000)} `.repeat(4)}`]),
    );
    const folder = new LogFolder({ ...short, 'zk-1/messages': varied });
    const { out } = await runCli(['incidents', folder.path, '--zone', 'UTC']);
    assert.match(out, /3 times/);
    assert.doesNotMatch(out, /In common|Incomplete/);
  });

  it('Correlate finds rare messages in a compressed log, also in a dense one', async () => {
    const around = async (count: number): Promise<Correlation> => {
      const log = syslog([
        ...times(count, (index) => [(index * 300) / count, `app[1]: ${'ok '.repeat(300)}`] as const),
        [119, 'backup[2]: freezing the volume'],
      ]);
      const folder = new LogFolder({ ...DROPOUT, 'zk-1/messages.gz': gzipSync(log) });
      const { out } = await runCli([
        'correlate',
        folder.path,
        '--at',
        '2026-03-02T10:02:00Z',
        '--zone',
        'UTC',
        '--json',
      ]);
      return JSON.parse(out) as Correlation;
    };
    for (const count of [100, 4_000]) {
      const answer = await around(count);
      assert.deepEqual(
        answer.before?.rows.map(({ text }) => text),
        ['backup: freezing the volume'],
      );
      assert.deepEqual([textOf(answer), answer.before.notes], ['', []]);
    }
  });

  it('compares every slow fsync with the GC log', async () => {
    const seconds = times(50, (index) => 20 + 5 * index);
    const fsyncs = seconds.map(
      (at) =>
        `${timeAt(at)} WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 1500ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`,
    );
    const blamesDisk = async (ms: number): Promise<boolean> =>
      (
        await diagnose({
          ...ensemble({ 1: fsyncs }),
          'zk-1/gc.log': seconds.map((at) => gc(at, at, ms)).join(''),
        })
      ).problems.some(({ cause }) => cause.id.startsWith('disk/'));
    assert.deepEqual([await blamesDisk(1), await blamesDisk(1_400)], [true, false]);
  });

  it('says that a GC log has too many jumps to examine', async () => {
    const withRuns = (count: number): Promise<string> =>
      omitted({
        ...ensemble(),
        'zk-1/gc.log': times(count, (index) => gc(5 * index, 1).repeat(300)).join(''),
      });
    assert.equal(await withRuns(3), '');
    assert.match(await withRuns(40), /more than 32 restarts or jumps/);
  });

  it("says that a client's GC log is too dense", async () => {
    const log = gc(125).replace('Allocation Failure', 'x'.repeat(2_000)).repeat(5_000);
    assert.match(
      await omitted({ ...LOST_SESSION, 'app/gc.log': gc(60).repeat(50) + log }),
      /GC logs of app are too dense/,
    );
  });

  it('says that there are too many logs without a server, or too many clocks', async () => {
    const loose = Object.fromEntries(
      times(51, (index) => [`gc-${word(index)}.log`, gc(100 + index, 7) + gc(101 + index, 8)]),
    );
    assert.match(await omitted({ ...DROPOUT, ...loose }), /Only 50 of 51 logs whose server is unknown/);
    const servers = times(
      65,
      (index) =>
        [
          `zk-${index + 1}/zookeeper.log`,
          serverLog(index + 1, starts('10:00:00'), follows('10:00:02')),
        ] as const,
    );
    assert.match(await omitted(Object.fromEntries(servers)), /Clocks were not compared/);
  });

  it('says that large server logs were not searched for lost sessions', async () => {
    assert.equal(await omitted(LOST_SESSION), '');
    assert.match(
      await omittedWith(LOST_SESSION, 'app/gc.log', { size: 65 << 20 }),
      /too large to search for every lost session/,
    );
  });

  it('says that not all expired sessions of an incident were checked', async () => {
    const withExpiries = (count: number): Promise<string> =>
      omitted({
        ...ensemble({
          1: [dropsOut(120)],
          3: times(count, (index) => expiry(`0x100007a1b2c${1_000 + index}`)),
        }),
        ...transactions(),
      });
    assert.equal(await withExpiries(1), '');
    assert.match(await withExpiries(21), /^Not every expired session was checked/);
  });

  it("a session's answer says that the next owner of its znodes was not searched in full", async () => {
    const answer = async (znodes: number, writes: number): Promise<string> => {
      const folder = new LogFolder({
        ...LOST_SESSION,
        ...transactions(
          `2026-03-02T10:02:01Z ${FIRST_SESSION} 0x0 0x100000002 closeSession ${times(znodes, (index) => `/lock-${index}`).join(' ')}`,
          times(writes, (index) => `2026-03-02T10:02:02Z 0x7 0x1 ${0x100000003 + index} create /other`).join(
            '\n',
          ),
        ),
      });
      return (await runCli(['session', FIRST_SESSION, folder.path, '--zone', 'UTC'])).out;
    };
    assert.doesNotMatch(await answer(20, 1), /Incomplete/);
    assert.match(await answer(21, 1), /Incomplete: There are too many transactions or ephemeral znodes/);
    assert.match(await answer(1, 50_001), /Incomplete: There are too many transactions/);
  });

  it("says that a client's repeated lines were dropped, unless they are another library's", async () => {
    const withLines = (line: string): Promise<string> =>
      omitted({
        ...ensemble(),
        'app/server.log': kafkaLog(javaConnects('10:01:00'), ...times(4_001, () => `10:02:00 ${line}`)),
      });
    assert.match(await withLines('State change: CONNECTED'), /too many ZooKeeper client lines/);
    assert.equal(await withLines('Connecting to db(10.0.0.7):5432, use_ssl: False'), '');
  });
});

it('infers the id of the oldest of over a thousand sessions whose client logs none', async () => {
  const sessions = times(1_001, (index) => {
    const at = timeAt(index === 0 ? 60 : 400 + index);
    return `${at}.000 Connecting to 10.0.0.1(10.0.0.1):2181, use_ssl: False
${at}.040 Zookeeper connection established, state: CONNECTED
${at}.500 Zookeeper session closed, state: CLOSED`;
  });
  const answer = await explainSession({ ...serversWithSessions(), 'app/app.log': pythonLog(...sessions) });
  assert.match(JSON.stringify(answer.client), /kazoo/);
});

describe('many short logs of clients', () => {
  it('are named as not all searched', async () => {
    const clients = Array.from({ length: 65 }, (_, index): [string, string] => [
      `app-${index}/app.log`,
      `[2026-03-02 10:01:00,000] INFO Session establishment complete on server zk-1/10.0.0.1:2181, session id = 0x10000a4c1e0${1000 + index}, negotiated timeout = 6000 (org.apache.zookeeper.ClientCnxn)\n`,
    ]);
    const { omissions } = await diagnose({ ...ensemble(), ...Object.fromEntries(clients) });
    assert.match(String(omissions), /Only the first 64 short logs of clients/);
  });
});
