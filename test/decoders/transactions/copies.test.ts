import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { editorPage } from '../../../server/src/features/page/editorPage.ts';
import { znodes } from '../../../server/src/features/znodes/znodes.ts';
import type { Znodes } from '../../../server/src/protocol/znodes.ts';
import { localAssistant } from '../../support/assistant.ts';
import { DataServer } from '../../support/dataServer.ts';
import { HIDDEN, HOSTILE } from '../../support/hostileText.mjs';
import { LogFolder } from '../../support/logFolder.ts';
import { tarball } from '../../support/tarball.ts';
import { type CommandResult, runCli } from '../../support/terminal.ts';
import { createWorkspace } from '../../support/workspace.ts';

type Files = Readonly<Record<string, string | Uint8Array>>;

const inFolder = <Result>(files: Files, use: (folder: LogFolder) => Promise<Result>): Promise<Result> =>
  use(new LogFolder(files));

const ask = (files: Files, ...options: string[]): Promise<CommandResult> =>
  inFolder(files, ({ path }) => runCli(['znodes', '.', ...options], { cwd: path }));
const answerTo = async (files: Files, ...options: string[]): Promise<Znodes> =>
  JSON.parse((await ask(files, '--json', ...options)).out) as Znodes;
const verdictsIn = async (files: Files): Promise<string> =>
  (await answerTo(files)).comparisons.map(({ verdict }) => verdict).join();

const filesOf = (...servers: DataServer[]): Files =>
  Object.fromEntries(
    servers.flatMap((server, index): [string, string | Buffer][] => [
      [`zk-${index + 1}/myid`, `${index + 1}\n`],
      ...Object.entries(server.files(`zk-${index + 1}/version-2`)),
    ]),
  );

const without = (files: Files, pattern: RegExp): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => !pattern.test(name)));

/** Has snapshot.0, log.100000001, snapshot.100000002 and log.100000003. */
const started = (): DataServer =>
  new DataServer()
    .snapshot()
    .run('create /jobs', 'create /jobs/a hunter2')
    .snapshot()
    .run('ephemeral /jobs/lock');

const creates = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `create ${prefix}${index}`);

describe('one copy of the data', () => {
  it('lists a subtree with sizes and owners', async () => {
    const files = filesOf(started().run('container /jobs/box', 'create /jobs2'));
    const { out } = await ask(files, '--list', '--path', '/jobs/');
    assert.equal(out, '/jobs\t0\n/jobs/a\t7\n/jobs/lock\t0\t0x1\n/jobs/box\t0\n');
  });

  it('lists large parents, but neither their ancestors nor their many similar children', async () => {
    const tables = creates('/app/tables/t', 30).flatMap((table) => [table, `${table}/x`, `${table}/y`]);
    const server = started().run('create /app', 'create /app/q', 'create /app/q/in', 'create /app/tables');
    const { copies } = await answerTo(filesOf(server.run(...creates('/app/q/in/', 2_000), ...tables)));
    assert.deepEqual(
      copies[0]?.largest.map(({ path }) => path),
      ['/app/q/in', '/app/tables'],
    );
  });

  it('warns of a list of children only above jute.maxbuffer', async () => {
    const server = started()
      .run(...creates(`/jobs/${'n'.repeat(10_000)}`, 104))
      .snapshot();
    assert.doesNotMatch((await ask(filesOf(server))).out, /maxbuffer/);
    const { out } = await ask(filesOf(server.run(`create /jobs/${'m'.repeat(10_000)}`)));
    assert.match(out, /children of “\/jobs” takes 1\.1 MB, which exceeds the default jute\.maxbuffer/);
  });

  it('names a damaged snapshot first, and lists nothing of it', async () => {
    const files = started().files('version-2');
    const bytes = files['version-2/snapshot.100000002'];
    bytes?.write('/jobs/b', bytes.indexOf('/jobs/a'));
    assert.match((await ask(files)).out, /^⚠ snapshot\.100000002 was skipped: the checksum is wrong/);
    assert.equal((await ask(files, '--list')).out, (await ask(started().files('version-2'), '--list')).out);
  });

  for (const name of [
    'snapshot.100000002',
    'snapshot.100000003.gz',
    'snapshot.100000003.snappy',
    'log.100000003',
  ])
    for (const content of ['', '\0'.repeat(99)])
      it(`names ${name} with ${content.length} zeros`, async () => {
        const { copies } = await answerTo({ ...started().files('data'), [`data/${name}`]: content });
        assert.ok(copies[0]?.doubts[0]?.startsWith(name));
      });

  it('gives no totals without a snapshot or the first transaction', async () => {
    const { copies } = await answerTo(started().files('version-2', /log.*3/));
    assert.equal(copies[0]?.znodes, undefined);
    assert.match(copies[0]?.doubts.join() ?? '', /cannot be counted/);
  });

  it('takes no rotated text log for data', async () => {
    const { code, out } = await ask({ 'logs/log.1': 'hello\n' });
    assert.deepEqual([code, out.split('.')[0]], [1, 'No snapshot or transaction log was found']);
  });

  it('reports progress, and stops when cancelled', () =>
    inFolder(filesOf(started(), started()), async (folder) => {
      const stop = new AbortController();
      const control = { signal: stop.signal, progress: () => stop.abort() };
      await assert.rejects(znodes(await createWorkspace(folder).snapshot(), '/', control), {
        name: 'AbortError',
      });
    }));
});

describe('the folders of a copy', () => {
  for (const [data, logs] of [
    ['zk-N/data', 'zk-N/datalog'],
    ['data/zk-N', 'txnlog/zk-N'],
    ['zkN-data', 'zkN-log'],
    ['dataN', 'logN'],
    ['hostN/mnt/disk1/zk', 'hostN/fast/disk2/zk'],
  ] as const)
    it(`joins ${data} and ${logs}`, async () => {
      const split = (server: DataServer, id: string): Files => ({
        ...server.files(`${data.replace('N', id)}/version-2`, /snapshot/),
        ...server.files(`${logs.replace('N', id)}/version-2`, /log/),
      });
      const { copies } = await answerTo({
        ...split(started(), '1'),
        ...split(started().run('create /b'), '2'),
      });
      assert.deepEqual(
        copies.map((copy) => [copy.znodes, ...copy.doubts]),
        [[7], [8]],
      );
    });

  it('prefers the current dataLogDir to a former one with a better name', async () => {
    const server = started().snapshot().run('create /b').snapshot().run('create /c');
    const { copies } = await answerTo({
      ...server.files('srv/zk/data/version-2', /snapshot/),
      ...server.files('srv/zk/datalog/version-2', /log.*1$/),
      ...server.files('srv/disk2/version-2', /log.*[^1]$/),
    });
    assert.deepEqual(
      copies.map((copy) => copy.znodes),
      [9, 6],
    );
  });

  it('does not join the folders of two servers', async () => {
    for (const [a, b] of [
      ['zk-1', 'zk-2'],
      ['zk-a', 'zk-b'],
      ['north', 'south'],
    ]) {
      const files = {
        ...started().files(`${a}/version-2`, /snapshot/),
        ...started().files(`${b}/version-2`, /log/),
      };
      assert.equal((await answerTo(files)).copies.length, 2, a);
    }
  });

  it('reads compressed snapshots in archives', async () => {
    const snapshots = Object.entries(started().files('data/version-2', /snapshot/));
    const tar = await tarball({
      ...Object.fromEntries(snapshots.map(([name, bytes]) => [`${name}.gz`, gzipSync(bytes)])),
      ...started().files('datalog/version-2', /log/),
    });
    assert.match(
      (await ask({ 'a.tar': tar, 'b.tgz': gzipSync(tar) })).out,
      /^a\.tar and b\.tgz have the same znodes/,
    );
  });

  it('lists only one', async () => {
    assert.match((await ask(filesOf(started(), started()), '--list')).err, /needs one copy, but there are 2/);
  });
});

describe('comparing copies', () => {
  it('names the server that has diverged, and what differs', async () => {
    const majority = started().run('create /jobs/b', 'create /jobs/c');
    const { out } = await ask(filesOf(majority, started().run('@0x2 set /jobs/a hunter3'), majority));
    assert.deepEqual(out.split('\n').slice(0, 5), [
      'Server 2 has diverged from servers 1 and 3.',
      '  Difference               Znodes  Example',
      '  only on servers 1 and 3       2  /jobs/b',
      '  different data                1  /jobs/a',
      'Servers 1 and 3 have the same znodes.',
    ]);
    assert.doesNotMatch(out, /hunter/);
  });

  it('takes only the brief last writes of a minority for uncommitted', async () => {
    const elected = Object.assign(started(), { epoch: 2n }).run('create /after');
    const leader = started().run('create /jobs/b');
    const { out } = await ask(filesOf(elected, elected, leader));
    assert.match(out, /^The last writes on server 3 were probably never committed[^]*Rejoining discards/);
    assert.doesNotMatch(out, /which copy is right/);
    const damaged = leader.clone();
    damaged.tree.delete('/jobs/a');
    for (const servers of [
      [elected, leader, leader],
      [elected, elected, leader.clone().run('create /jobs/c')],
      [
        elected,
        elected,
        Object.assign(leader.clone(), { time: leader.time + 60_000 }).run('@0x2 create /jobs/c'),
      ],
      [elected, elected, damaged.snapshot()],
    ])
      assert.match((await ask(filesOf(...servers))).out, /^Server \d has diverged/);
  });

  it('finds a lost znode although the transactions agree', async () => {
    const faulty = started();
    faulty.tree.delete('/jobs/a');
    assert.equal(await verdictsIn(filesOf(faulty.snapshot(), started().run('set /jobs/a new'))), 'diverged');
  });

  it('does not know if the logs were purged', async () => {
    const files = filesOf(started(), started().run('delete /jobs/a').snapshot().run('create /b'));
    assert.equal(await verdictsIn(files), 'behind');
    assert.equal(await verdictsIn(without(files, /zk-2.*\.(?:0|10+[123])$/)), 'unknown');
  });

  it('does not know what a server received in a snapshot', async () => {
    const leader = Object.assign(started().run('create /missed'), { epoch: 2n });
    const files = filesOf(started(), started().syncWith(leader).run('create /b').snapshot());
    assert.equal(await verdictsIn(files), 'unknown');
    assert.equal(await verdictsIn(without(files, /snapshot\.100000004/)), 'unknown');
  });

  it('does not call an emptied server behind', async () => {
    assert.equal(await verdictsIn(filesOf(new DataServer().snapshot(), started())), 'unknown');
  });

  it('ignores what each server writes by itself', async () => {
    const withOwn = (data: string): DataServer =>
      started().run(
        `set /zookeeper/config ${data}`,
        'create /zookeeper/quota/jobs',
        `create /zookeeper/quota/jobs/zookeeper_stats ${data}`,
      );
    assert.equal(await verdictsIn(filesOf(withOwn('1'), withOwn('2'))), 'same');
  });

  it('compares a znode that is larger than the read buffer', async () => {
    const withEnd = (end: string): DataServer => started().run(`create /blob ${'x'.repeat(3e6)}${end}`);
    const files = filesOf(withEnd('1'), withEnd('1').snapshot(), withEnd('2').snapshot());
    assert.equal(await verdictsIn(files), 'same,diverged,diverged');
  });
});

describe('incomplete copies', () => {
  const tarOf = (server: DataServer): Promise<Uint8Array> => tarball(server.files('version-2'));

  it('are not the same without their transaction logs', async () => {
    for (const missing of [/log\./, /zk-2.*log\./]) {
      const files = without(filesOf(started().snapshot(), started().snapshot()), missing);
      assert.equal(await verdictsIn(files), 'unknown');
      assert.match((await ask(files)).out, /^It is unknown whether servers 1 and 2 agree/m);
    }
  });

  it('are not the same if an archive is cut', async () => {
    const whole = await tarball({ ...started().files('version-2'), 'z/rest': Buffer.alloc(9_000, 'x') });
    assert.equal(await verdictsIn({ 'a.tar': whole, 'b.tar': whole }), 'same');
    const cut = whole.subarray(0, Buffer.from(whole).indexOf('xxxx') + 100);
    assert.equal(await verdictsIn({ 'a.tar': whole, 'b.tar': cut }), 'unknown');
  });

  it('names each archive and folder that gave no copy, once', async () => {
    const good = {
      'a.tar': await tarOf(started()),
      'b b!/x.tar': await tarOf(started()),
      'conf/zoo.cfg': 'tickTime=2000\n',
    };
    assert.deepEqual((await answerTo(good)).notes, []);
    const { notes } = await answerTo({
      ...good,
      'c.tar': '',
      'd.tar': await tarball({}),
      'e.tar': await tarball({ 'version-2/currentEpoch': Buffer.from('1') }),
      'f/myid': '6\n',
      'g/version-2/currentEpoch': '1',
      'h.tgz': gzipSync(good['a.tar']).fill(255, 10),
    });
    assert.match(notes.join('\n'), /^h\.tgz: .*\nNot compared, .*: c\.tar, d\.tar, e\.tar, f, g\.$/);
  });

  it('names them for assistants too', async () =>
    inFolder(
      { 'a.tar': await tarOf(started()), 'c.tar': '', 'e.tar': await tarball({ myid: Buffer.from('1') }) },
      async ({ path }) =>
        assert.match(
          (await localAssistant([path]).call('znodes', {})).text,
          /Not compared, .*: c\.tar, e\.tar\./,
        ),
    ));

  it('compares a former dataLogDir with the new one, although a later snapshot hides it', async () => {
    const former = started().snapshot().run('create /lost');
    const current = Object.assign(started().snapshot(), { epoch: 2n }).run('create /new').snapshot();
    const { out } = await ask({
      'zk1.tar': await tarball({
        ...current.files('zk/data/version-2', /snapshot/),
        ...current.files('fast/version-2', /log\.2/),
        ...former.files('zk/txn/version-2', /log/),
      }),
    });
    assert.match(out, /only on zk\/txn +1 +\/lost\n +only on fast +1 +\/new/);
  });

  it("lends no snapshot to another server's logs in the same archive", async () => {
    const files = { ...started().files('north/version-2'), ...started().files('south/version-2', /log.*3/) };
    assert.match((await ask({ 'all.tar': await tarball(files) })).out, /cannot be counted: south\./);
  });

  it('does not take a gap for lag at one zxid', async () => {
    const server = started().snapshot().run('create /b');
    const { out } = await ask(without(filesOf(server, server), /zk-1.*\.100000003/));
    assert.match(out, /at the same zxid\. The copy of server 1 lacks transactions/);
  });
});

describe('copies of running servers', () => {
  const later = (count: number): DataServer => started().run(...creates('/n', count));

  it('get one sentence if they are only behind', async () =>
    assert.match(
      (await ask(filesOf(later(1), later(3), later(2)))).out,
      /^Servers 1 and 3 are behind server 2, .*\n\nTotals/,
    ));

  it('report a diverged server once, apart from its lag', async () => {
    const faulty = started();
    faulty.tree.delete('/jobs/a');
    assert.match(
      (await ask(filesOf(faulty.snapshot(), later(5), later(7)))).out,
      /^Server 1 has diverged from servers 2 and 3\.\n.*\n +only on server 2 +1 +\/jobs\/a\n +explained by later writes +5\nServer 2 is behind server 3/,
    );
  });
});

describe('the path of a znode', () => {
  const paths = HOSTILE.map((text) => `/EVIL${text.replaceAll('/', '∕')}`);
  const files = filesOf(started(), started().run(...paths.map((path) => ['create', path])));

  it('stays text on a page', () =>
    inFolder(files, async (folder) => {
      const [workspace, { signal }] = [createWorkspace(folder), new AbortController()];
      for (const path of ['/', ...paths]) {
        const { body } = await editorPage({ about: { znodes: { is: 'znodes', path } } }, workspace, {
          signal,
        });
        const ownTags =
          /<\/?(?:h[12]|p|a|span|code|table|t[rdh]|thead|tbody|details|summary)(?: (?:class|scope)="\w+"| href="command:logLens\.showSummary\?[\w%.~-]+")?>/g;
        assert.match(body, /EVIL/);
        assert.doesNotMatch(body.replace(ownTags, ''), /[<>]/);
      }
    }));

  it('has no control characters in a terminal', async () => {
    for (const options of [['--all'], ['--json'], ['--list'], ['--list', '--json']])
      assert.doesNotMatch((await ask(without(files, /zk-1/), ...options)).out.replaceAll('\t', ''), HIDDEN);
  });

  it('is marked for assistants', () =>
    inFolder(files, async ({ path }) => {
      const { text } = await localAssistant([path]).call('znodes', { path: '/' });
      assert.match(text, /Server 1 is behind server 2.*│ \/EVIL/s);
      assert.doesNotMatch(text, /^[^│\n]*EVIL/m);
      assert.doesNotMatch(text, HIDDEN);
    }));

  it('has its password masked', async () => {
    const { out } = await ask(filesOf(started().run('create /db?password=s3cr3tW0rd')), '--all');
    assert.match(out, /password=(?!s3cr3t)/);
  });
});
