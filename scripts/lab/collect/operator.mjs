// The machine from which the lab collects. Its ssh knows only the lab's configuration, keys and hosts.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { findOnPath } from '../../editor/programs.mjs';
import { hostFile } from '../host.mjs';
import { PATH } from '../requirements.mjs';

const CLI = process.env.LOG_LENS_CLI ?? fileURLToPath(new URL('../../../dist/cli.js', import.meta.url));

export class Operator {
  /** @param {string} folder for keys and programs @param {string} results where commands run */
  constructor(folder, results) {
    this.folder = folder;
    this.results = results;
    for (const path of [folder, results]) mkdirSync(path, { recursive: true });
  }

  /** @param {import('../host.mjs').Host[]} hosts @param {string} packages */
  async allowLogins(hosts, packages) {
    const at = (name) => join(this.folder, name);
    for (const key of ['host-key', 'user-key'])
      execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', at(key)]);
    writeFileSync(at('known'), `10.77.0.* ${readFileSync(at('host-key.pub'), 'utf8')}`);
    const config = [
      ...hosts.map(({ name, address }) => `Host ${name}\nHostName ${address}`),
      `Host stranger\nHostName ${hosts[0].address}\nHostKeyAlias stranger`,
      `Host behind-gate\nHostName ${hosts[0].address}\nProxyJump gate`,
      `Host gate\nHostName ${hosts[1].address}\nUser gate\nPubkeyAuthentication no\nBatchMode no`,
      `Host *\nUser ops\nIdentityFile ${at('user-key')}\nIdentityAgent none\nBatchMode yes`,
      `UserKnownHostsFile ${at('known')}\nGlobalKnownHostsFile none\n`,
    ];
    writeFileSync(at('config'), config.join('\n'));
    const wrap = (name, command) =>
      writeFileSync(at(name), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
    for (const name of ['ssh', 'scp']) wrap(name, `${findOnPath(name)} -F '${at('config')}'`);
    wrap('log-lens', `'${process.execPath}' '${CLI}'`);
    for (const host of hosts) {
      for (const key of ['host-key', 'user-key.pub']) copyFileSync(at(key), join(host.folder, key));
      // The host's /tmp hides a project that is in the machine's.
      execFileSync('cp', ['-a', packages, join(host.folder, 'packages')]);
      copyFileSync(hostFile('logins.sh'), join(host.folder, 'logins.sh'));
      await host.runOrThrow('bash /srv/logins.sh /srv/packages');
    }
  }

  /**
   * Runs a command line in a time zone that is not the hosts'.
   * @param {string} line
   * @param {(child: import('node:child_process').ChildProcess) => unknown} [meanwhile]
   * @returns {Promise<{ code: number, out: string }>}
   */
  async run(line, meanwhile) {
    const child = spawn('bash', ['-c', line], {
      cwd: this.results,
      env: { PATH: `${this.folder}:${PATH}`, HOME: this.folder, TZ: 'UTC' },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let out = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => (out += text));
    const [[code]] = await Promise.all([once(child, 'close'), meanwhile?.(child)]);
    writeFileSync(join(this.results, 'transcript.txt'), `$ ${line}\n${out.slice(0, 6000)}\n`, { flag: 'a' });
    return { code, out };
  }

  /** Like `run`, but returns the output, and throws on another exit code. @returns {Promise<string>} */
  async output(line, expectedCode = 0, meanwhile) {
    const { code, out } = await this.run(line, meanwhile);
    if (code !== expectedCode) throw new Error(`\`${line}\` ended with ${code}: ${out}`);
    return out;
  }

  /** @param {string} folder @returns {string[]} */
  list(folder) {
    return readdirSync(join(this.results, folder)).sort();
  }
}
