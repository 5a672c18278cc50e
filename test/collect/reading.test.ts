import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { LogFolder } from '../support/logFolder.ts';
import { tarball } from '../support/tarball.ts';
import { runCli } from '../support/terminal.ts';

const sample = (name: string): string =>
  readFileSync(new URL(`../../samples/recorded/incident/${name}`, import.meta.url), 'utf8');
const IN_SHANGHAI = 'date: 2027-01-02T10:00:00+0800\nzone: Asia/Shanghai\n';
const FOLLOWER = { 'srv/x/out/zookeeper.log': sample('zk-4/zookeeper.log') };
const LEADER = { 'srv/x/out/zookeeper.log': sample('zk-5/zookeeper.log') };
const GC_LOG = { 'srv/x/gc.log': sample('zk-4/gc.log') };

async function archive(host: string, files: Record<string, string>, fields = IN_SHANGHAI): Promise<Buffer> {
  const all = Object.entries({
    ...files,
    'collected.txt': `log-lens collect 1\nhost: ${host}\n${fields}end\n`,
  });
  return gzipSync(
    await tarball(Object.fromEntries(all.map(([name, text]) => [`${host}/${name}`, Buffer.from(text)]))),
  );
}

async function answer(files: Record<string, Buffer | string>, ...args: string[]): Promise<string> {
  const { out, err } = await runCli([...args, '.'], { cwd: new LogFolder(files).path });
  return out + err;
}

async function namesIn(files: Record<string, Buffer>): Promise<string[]> {
  const { out } = await runCli(['clocks', '--json', new LogFolder(files).path]);
  return [...new Set(out.match(/(?<="node": ")[^"]+/g))].sort();
}

describe('reading a collection', () => {
  it('takes all its folders for one host', async () => {
    const files = {
      'a.tar.gz': await archive('birch', { ...FOLLOWER, ...GC_LOG }, `${IN_SHANGHAI}other-folder: /srv\n`),
      'b.tar.gz': await archive('cedar', LEADER),
    };
    assert.match(await answer(files, 'incidents'), /Server 4 paused for 15\.7 s \(Full GC\)/);
    assert.deepEqual(await namesIn(files), ['birch', 'cedar']);
  });

  it("does not give a client's GC log to the server on its host", async () => {
    const logs = { ...LEADER, 'opt/app/gc.log': sample('zk-4/gc.log') };
    const files = { 'a.tar.gz': await archive('cedar', logs, `${IN_SHANGHAI}other-folder: /opt/app\n`) };
    assert.deepEqual(await namesIn(files), ['app', 'cedar']);
  });

  it('names clones after their archives', async () => {
    const files = {
      'zk4.tar.gz': await archive('clone', FOLLOWER),
      'zk5.tar.gz': await archive('clone', LEADER),
    };
    assert.deepEqual(await namesIn(files), ['zk4', 'zk5']);
  });

  it('keeps two servers on one host apart', async () => {
    const logs = {
      'srv/one/zookeeper.log': sample('zk-4/zookeeper.log'),
      'srv/one/gc.log': sample('zk-4/gc.log'),
      'srv/two/zookeeper.log': sample('zk-5/zookeeper.log'),
    };
    const files = {
      'a.tar.gz': await archive('birch', logs, `${IN_SHANGHAI}server-process: 7\nserver-process: 8\n`),
    };
    assert.match(await answer(files, 'incidents'), /Server 4 paused for 15\.7 s \(Full GC\)/);
    assert.deepEqual(await namesIn(files), ['one', 'two']);
  });

  it('keeps a stopped server apart from the running one', async () => {
    const logs = {
      'srv/one/zookeeper.log': sample('zk-4/zookeeper.log'),
      'srv/two/zookeeper.log': sample('zk-5/zookeeper.log'),
    };
    const fields = 'server-process: 7\nserver-config: /srv/one/zoo.cfg\nserver-config: /srv/two/zoo.cfg\n';
    assert.deepEqual(await namesIn({ 'a.tar.gz': await archive('birch', logs, fields) }), ['one', 'two']);
  });

  const inJournal = sample('zk-5/zookeeper.log').replaceAll(
    /^(\d{4}-\d\d-\d\d).(\d\d:\d\d:\d\d).*/gm,
    '$1T$2.000000+0800 birch zkServer.sh[7]: $&',
  );
  for (const [title, files, isNamed] of [
    ["beside another server's log", LEADER, true],
    ['beside a GC log', GC_LOG, true],
    ['unless the journal has its lines', { 'journal.log': inJournal }, false],
    ['unless its log was added', { 'opt/added/zookeeper.log': sample('zk-5/zookeeper.log') }, false],
  ] as const)
    it(`names a server without a log ${title}`, async () => {
      const fields = `${IN_SHANGHAI}other-folder: /opt/added\ngap: no-server-log /srv/two/zoo.cfg\n`;
      const text = await answer({ 'a.tar.gz': await archive('birch', files, fields) }, 'incidents');
      assert.equal(/birch: No recent log file .* \/srv\/two\/zoo\.cfg/.test(text), isNamed, text);
    });

  for (const [title, fields, files, expected] of [
    ["the host's, as an assumption", IN_SHANGHAI, {}, /Asia\/Shanghai.*assumed, because birch uses it/],
    [
      'the offset, if the name contradicts it',
      'date: 2027-01-02T10:00:00+0530\nzone: Etc/UTC\n',
      {},
      /\+05:30.*birch uses it/,
    ],
    ["the server's own", `${IN_SHANGHAI}server-zone: Asia/Tokyo\n`, {}, /Asia\/Tokyo.*from collected\.txt/],
    ['that of a GC log first', 'date: 2027-01-02T10:00:00+0000\n', GC_LOG, /zookeeper\.log.*\+08:00/],
  ] as const)
    it(`takes as time zone ${title}`, async () =>
      assert.match(
        await answer({ 'a.tar.gz': await archive('birch', { ...FOLLOWER, ...files }, fields) }, 'clocks'),
        expected,
      ));

  for (const [offset, expected] of [
    ['+00:00', /zookeeper\.log.*UTC.*lines up/],
    ['+08:00', /zookeeper\.log.*Asia\/Shanghai/],
  ] as const)
    it(`checks the host's time zone against its syslog, for a JVM in ${offset}`, async () => {
      const stamps = sample('zk-4/zookeeper.log').match(/^\d{4}-\d\d-\d\d.\d\d:\d\d:\d\d/gm)!;
      const syslog = [stamps[0], stamps.at(-1)!].map((stamp) => {
        const local = new Date(Date.parse(stamp.replace(' ', 'T') + offset) + 8 * 3_600_000);
        return `${local.toISOString().slice(0, 19)}+08:00 birch systemd[1]: Started Session 1 of user ops.\n`;
      });
      const logs = { ...FOLLOWER, 'var/log/messages': syslog.join('') };
      assert.match(await answer({ 'a.tar.gz': await archive('birch', logs) }, 'clocks'), expected);
    });

  it('says what was unreadable, even if that was every log', async () => {
    const denied = {
      'a.tar.gz': await archive('birch', {}, 'gap: not-root\ngap: unreadable /srv/x\ngap: secret /a.jks\n'),
    };
    for (const files of [denied, { ...denied, 'b.tar.gz': await archive('cedar', LEADER) }]) {
      const text = await answer(files, 'incidents');
      assert.match(text, /birch: .*again with --sudo[^]*birch: No permission to read \/srv\/x/);
      assert.doesNotMatch(text, /a\.jks/);
    }
  });

  it('names an empty archive, and one with text in front', async () => {
    const whole = await archive('cedar', LEADER);
    const files = {
      'a.tar.gz': '',
      'b.tar.gz': Buffer.concat([Buffer.from('Welcome\n'), whole]),
      'c.tar.gz': whole,
    };
    assert.match(await answer(files, 'incidents'), /a\.tar\.gz, b\.tar\.gz: not read/);
  });

  it('lists our own visit as no change', async () => {
    const day = /\d{4}-\d\d-\d\d/.exec(sample('zk-4/zookeeper.log'))![0];
    const secure = ['sh -s log-lens-collect', 'sh log-lens-collect.sh --since 2d', 'sh tune.sh']
      .map(
        (command, index) =>
          `${day}T17:49:3${index}+08:00 birch sudo: ops : PWD=/ ; USER=root ; COMMAND=/usr/bin/${command}\n`,
      )
      .join('');
    const files = { 'a.tar.gz': await archive('birch', { ...FOLLOWER, 'var/log/secure': secure }) };
    const prompt = await answer(files, 'correlate', '--at', '17:49:46', '--format', 'prompt');
    assert.match(prompt, /tune\.sh/);
    assert.doesNotMatch(prompt, /log-lens-collect/);
  });

  it('advises the command for a missing log, with the hosts and the day', async () =>
    assert.match(
      await answer(LEADER, 'incidents', '--all'),
      /\$ log-lens collect 10\.30\.0\.14 --sudo --since 2026-12-25 --output more-logs\n/,
    ));
});
