// A stand-in for ssh plays the hosts, and never runs the script. `npm run lab -- --collect` has real ones.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { gzipSync } from 'node:zlib';
import { COLLECT_ARGUMENTS } from '../../server/src/protocol/collect.ts';
import { bundle } from '../support/bundles.ts';
import { LogFolder } from '../support/logFolder.ts';
import { NEEDS_SHELL } from '../support/platform.ts';
import { tarball } from '../support/tarball.ts';
import { type CommandResult, runCli } from '../support/terminal.ts';

const SSH = `#!/bin/sh
echo "$*" >>arguments
while [ "$1" != -- ]; do shift; done
cat >"input-$2"
mark() { echo '==== log-lens archive ===='; }
case $2 in
  chatty) printf Welcome; mark; cat whole; mark; echo Goodbye ;;
  unprivileged) mark; cat with-gaps ;;
  cluttered) mark; cat left-behind ;;
  asking*) mkdir prompt || echo 'Two prompts at once' >&2; sleep 0.3; rmdir prompt; mark; cat whole ;;
  password) echo 'sudo: a password is required' >&2; exit 1 ;;
  terminal) echo 'sudo: sorry, you must have a tty to run sudo' >&2; exit 1 ;;
  down) printf 'A banner\\nssh: Connection \\033timed out\\n' >&2; exit 255 ;;
  jump) printf 'ops@gate: Permission denied (password).\\nConnection closed by UNKNOWN port 65535\\n' >&2; exit 255 ;;
  no-sudo) printf 'fish: Unknown command: sudo\\nsudo -n sh\\n^~~^\\n' >&2; exit 127 ;;
  sign-in) printf 'Enter the code 4711 at https://login.example.test' >&2; until [ -f signed-in ]; do sleep 0.1; done
    mark; echo 'gap: not-root' >&2; cat whole ;;
  cut) mark; head -c 60 whole ;;
  damaged) mark; echo text; cat whole ;;
  unfinished) mark; cat without-manifest ;;
  restricted) echo 'This service allows sftp only.' ;;
  slow) mark; head -c 60 whole; until [ -f out/zk1.tar.gz ]; do sleep 0.1; done; kill -INT $PPID; exec sleep 600 ;;
  *) mark; cat whole ;;
esac
`;

const archiveOf = async (name: string, text: string): Promise<Buffer> =>
  gzipSync(await tarball({ [name]: Buffer.from(text) }, false));

async function hostsWith(files = {}): Promise<{ folder: LogFolder; env: Record<string, string> }> {
  const folder = new LogFolder({
    'bin/ssh': SSH,
    whole: await archiveOf('../other/collected.txt', 'log-lens collect 1\nhost: ../other\nend\n'),
    'with-gaps': await archiveOf(
      'a/collected.txt',
      'log-lens collect 1\ngap: not-root\ngap: unreadable /var/log/secure\ngap: capture-size /a b/q.pcap1\ngap: shared-folder /$(id)/a.log\nend\n',
    ),
    'left-behind': await archiveOf(
      'a/collected.txt',
      `log-lens collect 1
gap: other-files /opt/a/notes.txt
gap: link /opt/a/logs
gap: not-text /opt/a/a.log.1
gap: znodes /opt/a/log.1.gz
gap: secret /opt/a/heap.out
gap: shared-folder /root/install.log
gap: other-files (40)
end
`,
    ),
    'without-manifest': await archiveOf('a/zookeeper.log', 'a line\n'),
    ...files,
  });
  chmodSync(folder.at('bin/ssh'), 0o755);
  return { folder, env: { PATH: `${folder.at('bin')}:${process.env['PATH']}`, SSH_ASKPASS: '' } };
}

async function collect(args: readonly string[], files = {}): Promise<CommandResult & { folder: LogFolder }> {
  const { folder, env } = await hostsWith(files);
  return { folder, ...(await runCli(['collect', ...args, '--output', 'out'], { cwd: folder.path, env })) };
}

describe('collecting from hosts', NEEDS_SHELL, () => {
  it('saves private archives under the typed names, without what login scripts print', async () => {
    const { code, out, folder } = await collect(['ops@zk1', 'chatty']);
    assert.equal(code, 0, out);
    assert.match(out, /not masked[^]*\$ log-lens incidents out\n$/);
    assert.equal(statSync(folder.at('out')).mode & 0o777, 0o700);
    for (const name of ['out/zk1.tar.gz', 'out/chatty.tar.gz']) {
      assert.deepEqual(readFileSync(folder.at(name)), readFileSync(folder.at('whole')));
      assert.equal(statSync(folder.at(name)).mode & 0o777, 0o600);
    }
  });

  it('sends only the quoted options and the script, so no password', async () => {
    const { folder } = await collect(['zk1', '--sudo', '--add', '/a b', '--add', "/it's $HOME", '--data']);
    assert.match(
      readFileSync(folder.at('arguments'), 'utf8'),
      /^-T .* -- zk1 sudo -n sh -s log-lens-collect\n$/,
    );
    const script = readFileSync(new URL('../../server/src/collect/collect.sh', import.meta.url), 'utf8');
    assert.equal(
      readFileSync(folder.at('input-zk1'), 'utf8').replace(/^echo .* EXIT; /, ''),
      `set -- --since 2d --add '/a b' --add '/it'\\''s $HOME' --data\n${script}`,
    );
  });

  it('names unreadable files, and suggests --sudo', async () => {
    const { out } = await collect(['unprivileged']);
    assert.match(out, /again with --sudo\.\n {2}unprivileged: No permission to read \/var\/log\/secure\./);
  });

  it('names the flag that fetches what a rule left behind, without a path that a shell would run', async () => {
    const { out } = await collect(['unprivileged']);
    assert.match(out, /1 GiB of captures\. .*: --add '\/a b\/q\.pcap1'\n.*logs of a folder: --add PATH\n/);
  });

  it('names the first files that were left behind, counts the others, and gives the flag for each kind', async () => {
    const { out } = await collect(['cluttered']);
    for (const line of [
      /\/opt\/a\/notes\.txt and 40 more, .*: --add \/opt\/a\/notes\.txt\n/,
      /links to folders .*: --add \/opt\/a\/logs\n/,
      /as text\. .*: --add \/opt\/a\/a\.log\.1\n/,
      /znodes\. .*: --data --add \/opt\/a\/log\.1\.gz\n/,
      /heap\.out, which may hold secrets\. No option/,
      /\/root\/install\.log, .*: --add \/root\n/,
    ])
      assert.match(out, line);
  });

  it("logs in to one host at a time in the editor's terminal, also without standard input", async () => {
    const { folder, env } = await hostsWith();
    const args = JSON.stringify(['asking1', 'asking2', 'asking3', '--output=out']);
    const child = spawn(process.execPath, [bundle('collector.js')], {
      cwd: folder.path,
      env: { ...env, [COLLECT_ARGUMENTS]: Buffer.from(args).toString('base64') },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    let said = '';
    child.stderr.on('data', (chunk: Buffer) => (said += chunk.toString()));
    assert.deepEqual(await once(child, 'close'), [0, null]);
    assert.equal(said, '');
    assert.equal(readdirSync(folder.at('out')).length, 4);
  });

  it('explains once how to run the script if sudo needs a password or a terminal', async () => {
    const { code, out, folder } = await collect(['password', 'terminal', '--sudo']);
    assert.equal(code, 2);
    assert.match(out, /password is required\n.*must have a tty.*\n.*yourself.*\n.*collect --script/);
    assert.deepEqual(readdirSync(folder.at('out')), []);
  });

  it('shows a request to sign in while ssh waits, and sets no time limit if someone can answer', async () => {
    const { folder, env } = await hostsWith();
    const child = spawn(process.execPath, [bundle('cli.js'), 'collect', 'sign-in', '--output', 'out'], {
      cwd: folder.path,
      env: { ...env, SSH_ASKPASS: 'ask' },
    });
    let said = '';
    child.stderr.on('data', (chunk: Buffer) => {
      said += chunk.toString();
      writeFileSync(folder.at('signed-in'), '');
    });
    assert.deepEqual(await once(child, 'close'), [0, null]);
    assert.equal(said, 'sign-in: Enter the code 4711 at https://login.example.test\n');
    assert.doesNotMatch(readFileSync(folder.at('arguments'), 'utf8'), /ConnectTimeout/);
  });

  it('shows the last lines of a failure, and guesses no reason', async () => {
    const { out } = await collect(['jump', 'no-sudo', '--sudo']);
    assert.equal(
      out.slice(out.indexOf('Missing')),
      `Missing
  jump: ops@gate: Permission denied (password).
  jump: Connection closed by UNKNOWN port 65535
  no-sudo: fish: Unknown command: sudo
  no-sudo: sudo -n sh
  no-sudo: ^~~^

Nothing was collected.
`,
    );
  });

  it('goes on past failed hosts, and keeps nothing incomplete', async () => {
    const { code, out, folder } = await collect([
      'down',
      'cut',
      'damaged',
      'unfinished',
      'restricted',
      'zk1',
    ]);
    assert.equal(code, 1);
    assert.match(readFileSync(folder.at('arguments'), 'utf8'), /-o ConnectTimeout=\d/);
    assert.match(out, /down: ssh: Connection {2}timed out/);
    assert.deepEqual(out.match(/\w+(?=: The archive arrived incomplete)/g), ['cut', 'damaged', 'unfinished']);
    assert.match(out, /restricted: The login did not run the script/);
    assert.deepEqual(readdirSync(folder.at('out')).sort(), ['.log-lens', 'not-collected', 'zk1.tar.gz']);
  });

  it('keeps the finished hosts when cancelled', async () => {
    const { code, out, folder } = await collect(['zk1', 'slow']);
    assert.equal(code, 130);
    assert.match(out, /slow: Cancelled/);
    assert.deepEqual(readdirSync(folder.at('out')).sort(), ['.log-lens', 'not-collected', 'zk1.tar.gz']);
  });

  it('makes answers name a failed host, until a later run has collected it', async () => {
    const { folder, env } = await hostsWith({
      whole: await archiveOf('a/collected.txt', 'log-lens collect 1\nend\n'),
    });
    const run = (...args: string[]): Promise<CommandResult> => runCli(args, { cwd: folder.path, env });
    await run('collect', 'zk1', 'down', '--output', 'out');
    assert.match((await run('incidents', 'out')).out, /\nIncomplete: down: Nothing could be collected/);
    await run('collect', 'root@down', '--output', 'out');
    assert.doesNotMatch((await run('incidents', 'out')).out, /Incomplete/);
  });

  it('leaves no folder if nothing was collected', async () => {
    const { code, folder } = await collect(['down']);
    assert.equal(code, 2);
    assert.ok(!readdirSync(folder.path).includes('out'));
  });

  it('overwrites nothing', async () => {
    const { out, folder } = await collect(['zk1', 'zk2'], { 'out/zk1.tar.gz': 'earlier' });
    assert.match(out, /zk1\.tar\.gz already exists/);
    assert.equal(readFileSync(folder.at('out/zk1.tar.gz'), 'utf8'), 'earlier');
    assert.doesNotMatch(readFileSync(folder.at('arguments'), 'utf8'), /zk1/);
  });

  it('says that ssh or kubectl is not installed', async () => {
    const { path } = new LogFolder();
    for (const target of ['zk1', '--namespace=a']) {
      const { code, out, err } = await runCli(['collect', target, '--output', path], { env: { PATH: path } });
      assert.equal(code, 2);
      assert.match(out + err, /(?:ssh|kubectl) was not found\. Install it/);
    }
  });
});
