import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, it } from 'node:test';
import { hostArg, pathArg, windowsPathArg } from '../../server/src/advice/shell.ts';
import type { Step } from '../../server/src/protocol/incidents.ts';
import { adviceFor, config, environment, failingServers, failsToLoad, stepsOf } from '../support/advice.ts';
import { ensemble, type Files, follows, runs, serverLog, starts } from '../support/diagnosis.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

const OLD_EPOCH_ERROR = 'The current epoch, 1, is older than the last zxid, 8589934597';
const EPOCH_CAUSE = 'epoch/files-disagree';

describe('advice to resync a server from the leader', () => {
  it('checks the quorum, stops the server, and moves both directories aside', async () =>
    assert.equal(
      await adviceFor(EPOCH_CAUSE, failingServers([1], OLD_EPOCH_ERROR, '3.9.5')),
      `Before you stop anything, copy version-2 in dataDir (“/srv/zk”) and dataLogDir (“/srv/txn”) from all servers to another machine. $ tar cf - /srv/zk/version-2 /srv/txn/version-2 | ssh OTHER_HOST "cat > $(hostname)-$(date +%s).tar"
Compare the copies, and note the znodes to keep. A higher zxid or more znodes do not prove a copy better. The option --list prints the znodes of one copy. $ log-lens znodes FOLDER_OF_COPIES
Go on only if there is still no Mode on server 1. $ printf srvr | timeout 5 nc localhost 2181
Start any other server that is down.
Go on only if the other servers have a quorum and all the data to keep. $ printf srvr | timeout 5 nc localhost 2181
Stop server 1, and prevent automatic restarts.
[data] Move version-2 in both dataDir and dataLogDir on server 1 aside. $ mv /srv/zk/version-2 /srv/zk/version-2.old-$(date +%s) && mv /srv/txn/version-2 /srv/txn/version-2.old-$(date +%s)
Start server 1. It gets the data from the leader.
Once srvr reports a Mode on all servers, copy the data again. It worked if the new copies of all these servers are the same or only behind, and have the znodes that you noted, apart from ephemeral ones. If that stays unknown, copy again after a write. $ log-lens znodes FOLDER_OF_NEW_COPIES`,
    ));

  it('removes no data if too few other servers are up, and names all failing servers', async () => {
    const advice = await adviceFor(EPOCH_CAUSE, failingServers([1, 2, 3], OLD_EPOCH_ERROR, '3.9.5'));
    assert.match(advice, /\nStop servers 1, 2 and 3.*\n.*Rename version-2\/currentEpoch /);
    assert.doesNotMatch(advice, /aside/);
  });

  it('repairs the epoch files with commands that fit servers at different epochs', async () => {
    const files = {
      ...failingServers([1, 2, 3], OLD_EPOCH_ERROR),
      'zk-3/zookeeper.log': failingServers([3], OLD_EPOCH_ERROR.replace('8589934597', '12884901893'))[
        'zk-3/zookeeper.log'
      ]!,
    };
    assert.match(
      await adviceFor(EPOCH_CAUSE, files),
      /\$ mv \/srv\/zk\/version-2\/currentEpoch \/srv\/zk\/version-2\/currentEpoch\.old\nStart servers 1, 2 and 3/,
    );
    assert.match(
      await adviceFor(
        EPOCH_CAUSE,
        failingServers([1, 2, 3], 'The accepted epoch, 1 is less than the current epoch, 2'),
      ),
      /\$ cp \/srv\/zk\/version-2\/currentEpoch \/srv\/zk\/version-2\/acceptedEpoch\n/,
    );
  });

  it('is not given for a server that is available again', async () => {
    const files = ensemble({
      1: [failsToLoad('10:01:10', OLD_EPOCH_ERROR, '3.9.5'), starts('10:02:00'), follows('10:02:02')],
    });
    assert.equal(await adviceFor(EPOCH_CAUSE, files), 'This fault needs no further repair.');
  });

  it('has no move command if dataLogDir is unknown, since half the data would not load', async () => {
    const steps = await stepsOf(EPOCH_CAUSE, failingServers([1], OLD_EPOCH_ERROR, '3.9.5', config('')));
    assert.deepEqual(
      steps.filter(({ risk }) => risk === 'data').map(({ command }) => command),
      [undefined],
    );
  });
});

describe('a suggested command', () => {
  const commandsWith = async (more: Files, cfg?: string): Promise<string[]> =>
    (await stepsOf(EPOCH_CAUSE, { ...failingServers([1], OLD_EPOCH_ERROR, '3.9.5', cfg), ...more })).flatMap(
      ({ command }) => command ?? [],
    );

  it('stops and starts the unit that systemctl shows', async () => {
    const status =
      '● zk.service - ZooKeeper\n     Loaded: loaded (/etc/systemd/system/zk.service)\n     Active: active (running)\n';
    const commands = await commandsWith({ 'zk-1/status.txt': status });
    assert.deepEqual(
      commands.filter((command) => command.startsWith('systemctl')),
      ['systemctl stop zk', 'systemctl start zk'],
    );
  });

  it('that samples the disk ends by itself', async () => {
    const slow = [1, 2, 3, 4, 5].map(
      (second) =>
        `10:02:${second}0 WARN FileTxnLog: fsync-ing the write ahead log in SyncThread:1 took 1500ms which will adversely effect operation latency. See the ZooKeeper troubleshooting guide`,
    );
    assert.match(await adviceFor('disk/slow-fsync', ensemble({ 1: slow })), /\$ iostat -x 5 3\n/);
  });

  it('is for PowerShell on Windows', async () =>
    assert.deepEqual(await commandsWith({}, config('dataDir=D:/zk data\n')), [
      `tar cf "NETWORK_SHARE\\$(hostname)-$((Get-Date).Ticks).tar" 'D:\\zk data\\version-2'`,
      'log-lens znodes FOLDER_OF_COPIES',
      "Rename-Item 'D:\\zk data\\version-2' ('version-2.old-' + (Get-Date).Ticks)",
      'log-lens znodes FOLDER_OF_NEW_COPIES',
    ]));

  it('quotes a path with a space, and is omitted if the path has a command substitution', async () => {
    assert.match(
      (await commandsWith({}, config('dataDir=/srv/my zk\n'))).join(),
      /,mv '\/srv\/my zk\/version-2' /,
    );
    assert.deepEqual(await commandsWith({}, config('dataDir=/srv/$(id)\n')), [
      'log-lens znodes FOLDER_OF_COPIES',
      'printf srvr | timeout 5 nc localhost 2181',
      'printf srvr | timeout 5 nc localhost 2181',
      'log-lens znodes FOLDER_OF_NEW_COPIES',
    ]);
  });

  it('rejects unsafe host names and paths', () => {
    for (const text of [
      'a;id',
      '-oProxy=x',
      'a b',
      '$(id)',
      '`id`',
      "/a'b",
      '/a\nb',
      "C:\\a'b",
      'C:\\a’b',
      '',
    ])
      assert.deepEqual(
        [hostArg(text), pathArg(text), windowsPathArg(text)],
        [undefined, undefined, undefined],
        text,
      );
    assert.deepEqual(
      [hostArg('zk-1.test'), hostArg('::1'), pathArg('data')],
      ['zk-1.test', '::1', undefined],
    );
  });

  it('is formatted as code in every output, after the warning of its step', async () => {
    const cwd = new LogFolder(failingServers([1], OLD_EPOCH_ERROR, '3.9.5')).path;
    const report = async (name: string): Promise<string> => {
      await runCli(['report', '.', '--output', name], { cwd });
      return readFileSync(join(cwd, name), 'utf8');
    };
    assert.match(
      (await runCli(['incidents', '.'], { cwd })).out,
      /7\. ⚠ Data at risk\. Move[^$]*\n +\$ mv \/srv\/zk\/version-2 /,
    );
    assert.match(await report('report.md'), /7\. ⚠ Data at risk\. Move.* `mv \/srv\/zk\/version-2 .*`\n/);
    assert.match(
      await report('report.html'),
      /<li>⚠ Data at risk\. Move.*<pre><code>mv \/srv\/zk.* &#38;&#38; mv /,
    );
  });
});

describe('a suggested restart', () => {
  const REFUSED = '10:02:00 ERROR ServerCnxnFactory: Too many connections 900 - max is 900';
  const restartIn = async (files: Files): Promise<Step | undefined> =>
    (await stepsOf('connection-limit/per-server', files)).find(({ words }) => words.includes('Restart'));

  it('handles the leader last, and says that writes stop for its election', async () => {
    const step = await restartIn(ensemble({ 2: [REFUSED] }));
    assert.deepEqual([step?.servers?.map(({ myid }) => myid), step?.risk], [[1, 2, 3], 'outage']);
    assert.match(step?.words ?? '', /for a moment while a new leader is elected/);
    assert.doesNotMatch(step?.words ?? '', /srvr/, 'A server at its limit refuses srvr.');
  });

  it('handles an unavailable server first, and warns that the quorum needs all the others', async () => {
    const step = await restartIn({
      ...ensemble({ 1: [REFUSED] }),
      'zk-2/zookeeper.log': failingServers([2], OLD_EPOCH_ERROR, '3.9.5')['zk-2/zookeeper.log'] ?? '',
    });
    assert.deepEqual([step?.servers?.map(({ myid }) => myid), step?.risk], [[2, 1, 3], 'outage']);
    assert.match(step?.words ?? '', /No voter can be spared/);
  });

  it('applies only to the server with a different TLS mode, even after a brief outage', async () => {
    const handshake =
      'WARN QuorumCnxManager: Cannot open channel to 2 at election address /10.0.0.2:3888\njavax.net.ssl.SSLHandshakeException: Remote host terminated the handshake';
    const advice = await adviceFor('tls/quorum-one-side', {
      ...ensemble({
        1: [runs('10:04:53'), starts('10:04:54'), `10:04:55 ${handshake}`, `10:04:58 ${handshake}`],
      }),
      'zk-1/zoo.cfg': config('sslQuorum=true\n'),
      'zk-2/zoo.cfg': config(),
      'zk-3/zoo.cfg': config(),
    });
    assert.match(advice, /^\[security\] Set sslQuorum=false .* on server 1\..*\nRestart server 1\.\n/);
  });

  it('of an unavailable server has no risk warning', async () =>
    assert.match(
      await adviceFor('disk/io-error', failingServers([1], 'Input/output error')),
      /\nRestart server 1\.\n/,
    ));
});

describe('advice for the logged version', () => {
  it('advises zkCleanup.sh only in versions that keep the valid snapshots', async () => {
    const adviceOn = (version?: string): Promise<string> =>
      adviceFor('disk/full', failingServers([1], 'No space left on device', version));
    assert.match(await adviceOn('3.6.4'), /\$ ZOOCFGDIR=\/conf zkCleanup\.sh -n 3\n/);
    for (const version of ['3.5.9', undefined])
      assert.match(
        await adviceOn(version),
        /^[^$]*Do not purge yet[^$\n]*\n[^]*keep truncated ones\. So first copy .* wait for a new snapshot on server 1\. Set /,
      );
  });

  it('handles the empty transaction log that a full disk can leave', async () =>
    assert.match(
      await adviceFor('disk/full', failingServers([1], 'No space left on device')),
      /\nRestart server 1\.\nIf the start fails with EOFException, .* \$ find \/srv\/txn\/version-2 -name 'log\.\*' -empty -exec mv \{\} \/srv\/txn ';'\nIt worked/,
    ));

  it('advises snapshot.trust.empty only after a backup, and not on 3.5.6', async () => {
    const adviceOn = (version: string): Promise<string> =>
      adviceFor(
        'data-damaged/no-snapshot',
        failingServers(
          [1, 2, 3],
          'No snapshot found, but there are log entries. Something is broken!',
          version,
        ),
      );
    assert.match(
      await adviceOn('3.5.6'),
      /copy version-2[^]*\nUpgrade to 3\.5\.7.*\n\[data\] Set snapshot\.trust\.empty=true/,
    );
    assert.match(await adviceOn('3.5.9'), /copy version-2[^]*\n\[data\] Set snapshot\.trust\.empty=true/);
  });
});

const gcLine = (time: string, text: string): string => `[2026-03-02T${time}+0000][info][gc] ${text}\n`;

describe('advice for a GC pause', () => {
  const adviceAfterGc = (heap: string, cpu: string, ...properties: readonly string[]): Promise<string> =>
    adviceFor('jvm-pause/without-outage', {
      ...ensemble({ 1: properties.length > 0 ? [environment('10:00:02.400', ...properties)] : [] }),
      'zk-1/gc.log':
        gcLine('10:00:00.000', 'Using Serial') +
        gcLine('10:02:00.000', `GC(7) Pause Full (Allocation Failure) ${heap} 3000.000ms`) +
        gcLine('10:02:00.000', `GC(7) ${cpu} Real=3.00s`),
    });

  it('suggests a larger heap if it stays full', async () =>
    assert.match(
      await adviceAfterGc('1000M->980M(1024M)', 'User=2.90s Sys=0.01s'),
      /^The heap is full: 980 of 1024 MB.* Find out whether znodes.*\nLook at what is unusual.*\nRaise -Xmx.*\nCheck .* servers 2 and 3.*\nRestart server 1\.\nIt worked if a full GC[^\n]*$/,
    ));

  it('does not report a full heap if it can still grow', async () =>
    assert.doesNotMatch(
      await adviceAfterGc('1000M->980M(1024M)', 'User=2.90s Sys=0.01s', 'os.memory.max=8192MB'),
      /Xmx/,
    ));

  it('points to the host if the JVM got no CPU', async () => {
    const advice = await adviceAfterGc('90M->30M(128M)', 'User=0.20s Sys=0.00s');
    assert.match(advice, /^The GC got only .* CPU throttling/);
    assert.doesNotMatch(advice, /Xmx|Restart/);
  });

  it('suggests a faster collector that the JDK has', async () => {
    const adviceOn = (jdk: string): Promise<string> =>
      adviceAfterGc('900M->400M(1024M)', 'User=2.90s Sys=0.01s', `java.version=${jdk}`);
    assert.match(await adviceOn('1.8.0_472'), /with -XX:\+UseG1GC\.\nCheck .*\nRestart server 1/);
    assert.match(await adviceOn('17.0.15'), /with -XX:\+UseZGC\.\nCheck .*\nRestart server 1/);
  });
});

describe('advice for a full heap', () => {
  const OOM =
    '10:01:05 ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1\njava.lang.OutOfMemoryError: Java heap space';
  const adviceWith = (more: Files, version = '3.8.4'): Promise<string> =>
    adviceFor('memory/out-of-memory', {
      ...ensemble(),
      'zk-1/zookeeper.log': serverLog(
        1,
        starts('10:00:00'),
        environment('10:00:01', `zookeeper.version=${version}`, 'os.memory.max=512MB'),
        follows('10:00:02'),
        runs('10:01:00'),
        OOM,
      ),
      ...more,
    });
  const mntr = (znodes: number, watches: number): Files => ({
    'zk-1/mntr.txt': `zk_version\t3.8.4\nzk_znode_count\t${znodes}\nzk_watch_count\t${watches}\nzk_approximate_data_size\t${100 * znodes}\n`,
  });

  it('names what fills the heap if metrics show it', async () => {
    assert.match(await adviceWith(mntr(900_000, 40)), /\nZnodes probably fill the heap/);
    assert.match(
      await adviceWith(mntr(2_000, 3_000_000)),
      /\nWatches probably fill the heap.*Deleting znodes does not help/,
    );
    assert.match(await adviceWith(mntr(2_000, 40)), /do not explain the full heap/);
  });

  it('asks for the metrics in a way that the server allows', async () => {
    const cfg = (more: string): Files => ({ 'zk-1/zoo.cfg': config(more) });
    assert.match(await adviceWith({}), /\$ curl -s -m 5 http:\/\/localhost:8080\/commands\/monitor/);
    assert.match(await adviceWith(cfg(''), '3.4.14'), /\$ printf mntr \| timeout 5 nc localhost 2181/);
    assert.match(
      await adviceWith(cfg('4lw.commands.whitelist=ruok, mntr\n')),
      /The mntr command shows that\. \$/,
    );
    assert.match(
      await adviceWith(cfg('admin.enableServer=false\n')),
      /once 4lw\.commands\.whitelist allows it/,
    );
  });
});
