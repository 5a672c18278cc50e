import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type AnyFiles, diagnose, ensemble, follows, runs, serverLog, starts } from '../support/diagnosis.ts';

/** Server 1 ends at about 10:01:00, and starts again at 10:01:20. */
const RESTARTED = ensemble({ 1: [runs('10:01:00'), starts('10:01:20'), follows('10:01:22')] });

/** The causes in some files, as `id@myid`. */
async function causesIn(files: AnyFiles, options?: readonly string[]): Promise<string[]> {
  const { incidents, problems } = await diagnose(files, options);
  return [...incidents, ...problems].map(
    ({ cause }) => `${cause.id}@${cause.servers.map(({ myid }) => myid).join(',')}`,
  );
}

const causesWith = (name: string, content: string | Buffer): Promise<string[]> =>
  causesIn({ ...RESTARTED, [`zk-1/${name}`]: content });

const mapLines = (text: string, change: (line: string) => string): string =>
  text.split('\n').map(change).join('\n');

/** The ways in which text gets altered on its way from a terminal into a file. */
const MANGLINGS: Readonly<Record<string, (text: string) => string | Buffer>> = {
  'with a byte order mark and CRLF': (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  'in UTF-16': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'with lone carriage returns': (text) => text.replaceAll('\n', '\r'),
  'with colours': (text) => text.replaceAll(/[A-Za-z]{5,}/g, '\x1b[01;31m\x1b[K$&\x1b[m\x1b[K'),
  'indented, below a prompt': (text) => `ops@desk:~$ ./collect\n${mapLines(text, (line) => `\t${line}`)}`,
  'quoted in a mail': (text) => mapLines(text, (line) => `> ${line}`.trimEnd()),
};

const status = (since: string): string => `× zookeeper.service - ZooKeeper
     Loaded: loaded (/lib/systemd/system/zookeeper.service; enabled)
     Active: failed (Result: oom-kill) since Mon 2026-03-02 ${since}; 9s ago
   Main PID: 812 (code=killed, signal=KILL)
`;

const mntr = (state: string, outstanding: number): string =>
  `zk_version\t3.9.2\nzk_server_state\t${state}\nzk_avg_latency\t300\nzk_outstanding_requests\t${outstanding}\n`;

const OUTPUTS: Readonly<Record<string, readonly [text: string, cause: string]>> = {
  'describe.txt': [
    `Name:         zk-1
Containers:
  zookeeper:
    Last State:     Terminated
      Reason:       OOMKilled
      Finished:     Mon, 02 Mar 2026 10:01:05 +0000
`,
    'memory/oom-killed@1',
  ],
  'status.txt': [status('10:01:05 UTC'), 'memory/oom-killed@1'],
  'stacks.txt': [
    `2026-03-02 10:01:05
Full thread dump OpenJDK 64-Bit Server VM (21.0.4+7 mixed mode):

"SyncThread:1" #30 waiting for monitor entry
\tat org.apache.zookeeper.server.SyncRequestProcessor.run(SyncRequestProcessor.java:169)

Found one Java-level deadlock:
"SyncThread:1":
`,
    'frozen/deadlock@1',
  ],
  'hs_err_pid812.log': [
    `#
# A fatal error has been detected by the Java Runtime Environment:
#
#  SIGBUS (0x7) at pc=0x00007f0000001000, pid=812, tid=813
#
---------------  S U M M A R Y ------------
Command Line: org.apache.zookeeper.server.quorum.QuorumPeerMain /conf/zoo.cfg
Time: Mon Mar  2 10:01:05 2026 UTC elapsed time: 65 seconds
`,
    'ended/jvm-crash@1',
  ],
};

describe('a file collected with the logs', () => {
  for (const [description, change] of Object.entries(MANGLINGS))
    it(`is read ${description}`, async () => {
      for (const [name, [text, cause]] of Object.entries(OUTPUTS))
        assert.deepEqual(await causesWith(name, change(text)), [cause], name);
    });

  it('is read in the formats of other tools and systems', async () => {
    const event =
      '9s   Normal   Killing   Pod/zk-1   Container zookeeper failed liveness probe, will be restarted\n';
    const unit = (program: string, text: string): string =>
      `Mar  2 10:01:05 zk-1 ${program}: zookeeper.service: ${text}\n`;
    for (const [text, cause] of [
      [`LAST SEEN   TYPE   REASON   OBJECT   MESSAGE\n${event}`, 'probes/liveness@1'],
      [event, 'probes/liveness@1'],
      [unit('systemd', 'main process exited, code=killed, status=9/KILL'), 'ended/killed@1'],
      [unit('systemd[1]', 'systemd-oomd killed 31 process(es) in this unit.'), 'memory/oom-killed@1'],
      [unit('systemd[1]', "Failed with result 'oom-kill'."), 'memory/oom-killed@1'],
    ] as const)
      assert.deepEqual(await causesWith('collected.txt', text), [cause], text);
  });

  it('has its dates read in other languages', async () => {
    const killed = (date: string): Promise<string[]> =>
      causesWith('kernel.txt', `[${date} 10:01:05 2026] Out of memory: Killed process 812 (java)\n`);
    for (const date of ['Mo Mär  2', '一 3月  2', 'lun. mars  2'])
      assert.deepEqual(await killed(date), ['memory/oom-killed@1'], date);
    for (const date of ['Mo Feb  2', '一 2月  2', 'lun. févr.  2'])
      assert.deepEqual(await killed(date), ['ended/unclear@1'], date);
  });

  it("has its times read in its own zone, which may not be the log's", async () => {
    assert.deepEqual(await causesWith('status.txt', status('11:01:05 CET')), ['memory/oom-killed@1']);
    assert.deepEqual(await causesWith('status.txt', status('18:01:05 CST')), ['memory/oom-killed@1']);
    assert.equal((await causesWith('status.txt', status('10:01:05 CET'))).length, 2);
    // Without --zone, the time zone of these logs is unknown.
    for (const since of ['10:01:05 JST', '19:01:05 JST'])
      assert.deepEqual(await causesIn({ ...RESTARTED, 'zk-1/status.txt': status(since) }, []), [
        'memory/oom-killed@1',
      ]);
  });
});

describe('a thread dump inside a server log', () => {
  const idle =
    '"NIOWorkerThread-1" #31 waiting on condition\n\tat jdk.internal.misc.Unsafe.park(Native Method)\n\n';
  const dump = OUTPUTS['stacks.txt']![0].replace('"SyncThread', `${idle.repeat(25)}$&`);
  const logWith = (text: string): AnyFiles =>
    ensemble({ 1: [runs('10:01:00'), text, starts('10:01:20'), follows('10:01:22')] });

  it('shows a deadlock', async () => {
    assert.deepEqual(await causesIn(logWith(dump)), ['frozen/deadlock@1']);
  });

  it("shows a deadlock if each line has a log collector's prefix", async () => {
    const files = logWith(dump);
    const log = mapLines(String(files['zk-1/zookeeper.log']).trimEnd(), (line) => `zk-1  | ${line}`);
    assert.deepEqual(await causesIn({ ...files, 'zk-1/zookeeper.log': log }), ['frozen/deadlock@1']);
  });

  it('is not a cause without a deadlock', async () => {
    assert.deepEqual(await causesIn(logWith(dump.replace(/Found one[^]*/, ''))), ['ended/unclear@1']);
  });
});

describe('zoo.cfg', () => {
  const config = (third: string): string =>
    `dataDir=/data\nserver.1=zk-1:2888:3888\nserver.2=zk-2:2888:3888\n${third}\n`;
  const withConfig = (content: string | Buffer): Promise<string[]> =>
    causesIn({ ...ensemble(), 'zk-1/zoo.cfg': content, 'zk-2/zoo.cfg': config('server.3=zk-3:2888:3888') });

  it('is read in UTF-16', async () => {
    assert.equal((await withConfig(Buffer.from(`\ufeff${config('')}`, 'utf16le'))).length, 1);
  });

  it('is read as Java reads properties', async () => {
    for (const third of ['server.3 zk-3:2888:3888', String.raw`server.3=zk-3\:2888\:3888`])
      assert.deepEqual(await withConfig(config(third)), []);
  });
});

describe('metrics', () => {
  const OVERLOAD = 'overload/outstanding-requests';
  const omissionsIn = async (files: AnyFiles): Promise<string> =>
    (await diagnose({ ...ensemble(), ...files })).omissions?.join('\n') ?? '';

  it('of several servers in one file belong to the server named above them', async () => {
    for (const label of [
      (host: string) => `--- ${host} ---\nMon Mar  2 10:05:00 UTC 2026\n`,
      (host: string) => `[ops@zk-3 ~]$ echo mntr | nc ${host} 2181\n`,
    ]) {
      const text = label('zk-3') + mntr('leader', 0) + label('zk-2') + mntr('follower', 90);
      assert.deepEqual(await causesIn({ ...ensemble(), 'zk-3/all.txt': text }), [`${OVERLOAD}@2`]);
    }
  });

  it('of several unnamed servers are not attributed to any', async () => {
    const files = { 'zk-3/all.txt': mntr('follower', 90) + mntr('leader', 0) };
    assert.deepEqual(await causesIn({ ...ensemble(), ...files }), []);
    assert.match(await omissionsIn(files), /zk-3\/all\.txt seems to have the metrics of several servers/);
  });

  it('that belong to no known server are listed as unused', async () => {
    assert.match(await omissionsIn({ 'mntr.txt': mntr('leader', 90) }), /mntr\.txt was not used/);
    assert.equal(await omissionsIn({ 'zk-3-mntr.txt': mntr('leader', 90) }), '');
  });

  it('are read from the newest of too many files', async () => {
    const files = Object.fromEntries(
      Array.from({ length: 105 }, (_, n) => [`zk-1/mntr-${n}.txt`, mntr('follower', n === 104 ? 90 : 0)]),
    );
    assert.deepEqual(await causesIn({ ...ensemble(), ...files }), [`${OVERLOAD}@1`]);
    assert.match(await omissionsIn(files), /Only the newest 100 of 105 files were read/);
  });

  it('are read from the end of a large file', async () => {
    const text = mntr('follower', 0).repeat(60_000) + mntr('follower', 90);
    const { problems, omissions } = await diagnose({ ...ensemble(), 'zk-1/mntr.txt': text });
    assert.equal(problems[0]?.cause.at?.line, 240_004);
    assert.match(omissions?.[0] ?? '', /zk-1\/mntr\.txt was read only from line \d+ on/);
  });
});

describe('the output of grep --color', () => {
  it('gives the same incidents as without colours', async () => {
    const grep = (mark: (text: string) => string): Promise<{ incidents: { words: string }[] }> => {
      const hit = (myid: number, time: string): string =>
        `${mark(`zk-${myid}/zookeeper.log`)}${mark(':')}${serverLog(myid, `${time} WARN Learner: Exception ${mark('when')} following the leader`)}`;
      return diagnose({ 'hits.txt': hit(1, '10:01:00') + hit(2, '10:20:00') });
    };
    const plain = (await grep((text) => text)).incidents.map(({ words }) => words);
    assert.equal(plain.length, 2);
    for (const [start, end] of [
      ['\x1b[35m\x1b[K', '\x1b[m\x1b[K'],
      ['\x1b[0m\x1b[1m\x1b[31m', '\x1b[0m'],
      ['\x1b[30;43m', '\x1b[0m'],
    ]) {
      const { incidents } = await grep((text) => `${start}${text}${end}`);
      assert.deepEqual(
        incidents.map(({ words }) => words),
        plain,
      );
    }
  });
});

describe("an operator's notes", () => {
  const notes =
    '# Log\n\n```\n[ops@zk-1 10:01:00 ~]$ systemctl restart zookeeper\nMon Mar  2 10:01:10 UTC 2026\n```\n';
  for (const [description, change] of Object.entries(MANGLINGS).slice(0, 4))
    it(`reveal a restart command when saved ${description}`, async () => {
      const { changes = [] } = await diagnose({ ...RESTARTED, 'notes.md': change(notes) });
      assert.deepEqual(
        changes.map(({ words, line }) => [words, line]),
        [['systemctl restart zookeeper on zk-1', 4]],
      );
    });
});
