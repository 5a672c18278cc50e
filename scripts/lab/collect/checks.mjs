// What `log-lens collect` must do with real hosts. The checks run in this order, on one ensemble.
import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CLIENT_ADDRESS } from '../host.mjs';
import { LOGS } from '../server.mjs';
import { sleep, waitUntil } from '../wait.mjs';
import { Workload } from '../workload.mjs';
import { captureChecks } from './captureChecks.mjs';
import { fileChecks } from './fileChecks.mjs';
import { knownParts } from './knownParts.mjs';
import { serverChecks } from './serverChecks.mjs';

export const PACKAGES = ['openssh-server', 'sudo', 'iptables', 'rsyslog', 'tcpdump'];

/** Repeats the server's own lines in a file of 2 GB. */
const writeLargeLog = (server) =>
  server.runOrThrow(
    `[ -f /srv/large.log ] || yes "$(head -c 100000 ${LOGS}/zookeeper.log)" | head -c 2000000000 >/srv/large.log`,
  );

const waitForTransfer = (operator, folder) =>
  waitUntil('the transfer runs', () => {
    const partial = statSync(join(operator.results, folder, 'zk1.tar.gz.partial'), { throwIfNoEntry: false });
    return partial?.size > 1e6;
  });

/** Runs the manual's crontab line for some hosts. @returns {Promise<string>} what cron would mail */
async function nightly(operator, hosts = 'zk1 zk2 zk3') {
  const manual = readFileSync(new URL('../../../docs/terminal.md', import.meta.url), 'utf8');
  const [, line] = /^0 6 \* \* \* (.*)/m.exec(manual);
  const command = line.replace('\\%', '%').replace('zk1 zk2 zk3', hosts);
  return operator.output(
    `rm -rf $HOME/zk-*; ${command.replace('|| cat', () => '|| cat <(echo "exit code $?")')}`,
  );
}

/**
 * @type {Record<string, (operator: import('./operator.mjs').Operator, ensemble: import('../ensemble.mjs').Ensemble) => Promise<string | void>>}
 */
export const checks = {
  async healthy(operator) {
    const out = await operator.output('log-lens collect zk1 zk2 zk3 --sudo --output healthy');
    assert.doesNotMatch(out, /Missing/);
    assert.equal(await operator.output('stat -c %a healthy healthy/zk1.tar.gz'), '700\n600\n');
    const members = await operator.output('tar -tzf healthy/zk1.tar.gz');
    for (const name of ['zookeeper.log', 'zoo.cfg', 'myid', 'secure', 'srvr-2181.txt'])
      assert.ok(members.includes(`/${name}\n`), `${name} is not in ${members}`);
    assert.doesNotMatch(members, /version-2|java\.env/);
    assert.match(await operator.output('log-lens incidents healthy'), /^0 incidents · 3 servers/);
  },

  async 'nightly-quiet'(operator) {
    assert.equal(await nightly(operator), '');
    assert.match(
      await nightly(operator, 'zk1 zk2 stranger'),
      /^exit code 4\n[^]*Incomplete: stranger: Nothing/,
    );
    assert.match(await nightly(operator, 'stranger'), /^exit code 2\n[^]*Nothing was collected/);
  },

  async firewall(operator, ensemble) {
    const leader = await ensemble.leader();
    const follower = ensemble.servers.find((server) => server !== leader);
    await sleep(15_000);
    await operator.output(`log-lens collect ${follower.name} --sudo --output earlier`);
    await operator.output(`ssh ${follower.name} sudo /run/iptables -A INPUT -s ${leader.address} -j DROP`);
    await follower.waitForLog('Exception when following the leader');
    await sleep(25_000);
    await operator.output('log-lens collect zk1 zk2 zk3 --sudo --output firewall');
    await follower.runOrThrow('/run/iptables -F');
    const answer = await operator.output('log-lens incidents firewall');
    assert.match(answer, new RegExp(`iptables -A INPUT.* on ${follower.name}`));
    const [{ cause }] = JSON.parse(
      await operator.output('log-lens incidents firewall --json 2>&-'),
    ).incidents;
    assert.match(cause.id, /^network\//);
    assert.match(answer, /times in Asia\/Shanghai/);
    const prompt = await operator.output('log-lens correlate firewall --format prompt');
    assert.doesNotMatch(answer + prompt, /log-lens-collect/);
    return `passed, ${cause.id}`;
  },

  ...captureChecks,
  ...fileChecks,
  'known-parts': knownParts,
  ...serverChecks,

  async 'no-sudo'(operator, ensemble) {
    await ensemble.server(1).runOrThrow(`chmod 700 ${LOGS}`);
    for (const line of ['log-lens collect zk1 zk2 zk3 --output no-sudo', 'log-lens incidents no-sudo']) {
      const out = await operator.output(line);
      assert.match(out, /again with --sudo/);
      assert.match(out, /No permission to read .*zookeeper\/logs.*\/var\/log\/secure/);
    }
  },

  async 'sudo-asks'(operator) {
    const out = await operator.output(
      'log-lens collect needs-password@zk1 needs-tty@zk2 --sudo --output asks',
      2,
    );
    assert.match(out, /a password is required[^]*must have a tty/);
    assert.deepEqual(operator.list('asks'), []);
    // The lab has no terminal, so ssh must be told twice to ask for one.
    for (const command of out.match(/(?<=^ +\$ ).*/gm))
      await operator.output(command.replaceAll('HOST', 'needs-tty@zk2').replace(' -t ', ' -tt '));
    assert.match(await operator.output('tar -tzf asks/*'), /secure\n[^]*collected\.txt\n$/);
  },

  async 'login-script'(operator) {
    await operator.output('log-lens collect chatty@zk1 --sudo --output chatty && gzip -t chatty/zk1.tar.gz');
  },

  async 'unknown-key'(operator) {
    assert.match(
      await operator.output('log-lens collect stranger --output stranger', 2),
      /Host key verification failed/,
    );
  },

  async 'jump-host'(operator) {
    // `script` gives ssh a terminal. The first user takes longer than any of ssh's timeouts that we could set.
    const typing = (keys, folder) =>
      `{ ${keys}; sleep 5; } | script -qec 'log-lens collect behind-gate --output ${folder}' /dev/null`;
    const out = await operator.output(typing('sleep 50; echo tulip', 'jump'));
    assert.match(out, /password:[^]*Collected 1 of 1/);
    assert.match(out, /behind-gate: Authorised use only/);
    const refused = await operator.output(
      typing('for _ in 1 2 3; do sleep 4; echo rose; done', 'refused'),
      2,
    );
    assert.match(refused, /Missing[^]*behind-gate: gate@\S+ Permission denied/);
  },

  async 'dropped-packets'(operator, ensemble) {
    await ensemble.server(1).runOrThrow(`/run/iptables -A INPUT -s ${CLIENT_ADDRESS} -j DROP`);
    const out = await operator.output('timeout 100 log-lens collect zk1 zk2 --sudo --output dropped', 1);
    await ensemble.server(1).runOrThrow('/run/iptables -F');
    assert.match(out, /zk1: .*timed out/);
    assert.deepEqual(operator.list('dropped'), ['.log-lens', 'not-collected', 'zk2.tar.gz']);
  },

  async 'added-paths'(operator, ensemble) {
    const server = ensemble.server(1);
    await server.runOrThrow('mkdir "/srv/a b" && cp /srv/host-key "/srv/a b/plain"');
    const long = `${'long-'.repeat(30)}日志.log`;
    for (const name of ["it's $(id);.log", `a b/${long}`]) server.write(`/srv/${name}`, 'a line\n');
    server.write(
      '/srv/a b/app.properties',
      'db.password=one\\\n  tulip\nurl=https://app:tulip@db\nkept=yes\n',
    );
    server.write('/srv/a b/site.xml', '<name>db.password</name>\n<value>tulip</value>\n');
    server.write(
      '/srv/a b/login.conf',
      'Server {\n  a.DigestLoginModule required\n  user_app="tulip";\n};\n',
    );
    const paths = [
      ...['', '/plain', '/app.properties', '/site.xml', '/login.conf'].map(
        (name) => `--add '/srv/a b${name}'`,
      ),
      `--add "/srv/it's \\$(id);.log" --add=-absent --add /srv/zookeeper/data`,
    ].join(' ');
    const out = await operator.output(`log-lens collect zk1 --sudo ${paths} --output added`);
    assert.match(out, /found at \/home\/ops\/-absent/);
    const members = await operator.output('tar --quoting-style=literal -tzf added/zk1.tar.gz');
    assert.ok(members.includes(long) && members.includes("it's $(id);.log"), members);
    const found = await operator.output(
      "tar -xzOf added/zk1.tar.gz | grep -aE 'tulip|PRIVATE KEY|ZKSN|kept='",
    );
    assert.equal(found, 'kept=yes\n');
  },

  async 'unconnected-client'(operator, ensemble) {
    const server = ensemble.server(2);
    await server.runOrThrow(
      'mkdir /srv/app && echo a row >/srv/app/orders-1.csv && echo a line >/srv/app/orders-1.log',
    );
    await server.runOrThrow('(sleep 120 | zkCli.sh -server localhost:9) &>/srv/app/orders.log &');
    await waitUntil('the client fails', () => server.read('/srv/app/orders.log').includes('refused'));
    await operator.output('log-lens collect zk2 --sudo --output client');
    const members = await operator.output('tar -tzf client/zk2.tar.gz');
    assert.deepEqual(members.match(/orders.*/g), ['orders.log', 'orders-1.log']);
  },

  async data(operator, ensemble) {
    await new Workload().createMarkers(await ensemble.leader(), 5);
    await operator.output('log-lens collect zk1 zk2 --sudo --data --output data');
    assert.match(await operator.output('log-lens znodes data/zk2.tar.gz --list'), /marker/);
  },

  async 'large-log'(operator, ensemble) {
    await writeLargeLog(ensemble.server(1));
    const out = await operator.output(
      'env time -f "%M KiB" log-lens collect zk1 --sudo --add /srv/large.log --output large',
    );
    assert.match(await operator.output('tar -tvzf large/zk1.tar.gz && rm -r large'), / 2000000000 /);
    const megabytes = Math.round(/(\d+) KiB\n$/.exec(out)[1] * 0.001024);
    assert.ok(megabytes <= 150, `${megabytes} MB`);
    return `passed, 2 GB in ${megabytes} MB of memory`;
  },

  async interruptions(operator, ensemble) {
    const server = ensemble.server(1);
    await writeLargeLog(server);
    const line = 'exec log-lens collect zk1 --sudo --add /srv/large.log --output';
    await operator.output(`${line} cancelled`, 130, async (child) => {
      await waitForTransfer(operator, 'cancelled');
      child.kill('SIGINT');
    });
    await waitUntil('the script has ended', async () => !(await server.run('ps -C sh,gzip,tee')).ok, 20);
    await operator.output(`${line} cut`, 2, async () => {
      await waitForTransfer(operator, 'cut');
      await server.runOrThrow('/run/iptables -A INPUT -p tcp --dport 22 -j REJECT --reject-with tcp-reset');
    });
    await server.runOrThrow('/run/iptables -F');
    await operator.output('mkdir full && mount -t tmpfs -o size=1m lab full');
    assert.match(await operator.output(`${line} full`, 2), /local disk is full/);
    for (const folder of ['cancelled', 'cut', 'full'])
      assert.ok(!operator.list('.').includes(folder), folder);
  },

  async 'emptied-log'(operator, ensemble) {
    await ensemble.server(1).runOrThrow('head -c 100000000 /dev/urandom >/srv/large.log');
    const out = await operator.output(
      'log-lens collect zk1 --sudo --add /srv/large.log --output emptied',
      0,
      async () => {
        await waitForTransfer(operator, 'emptied');
        await ensemble.server(1).runOrThrow('truncate -s 0 /srv/large.log');
      },
    );
    assert.match(out, /Reading failed for \/srv\/large\.log/);
  },

  async stopped(operator, ensemble) {
    await ensemble.server(3).stop();
    await operator.output('log-lens collect zk3 --sudo --output stopped');
    assert.match(await operator.output('tar -tzf stopped/zk3.tar.gz'), /zoo\.cfg[^]*zookeeper\.log/);
  },

  async 'nightly-broken'(operator, ensemble) {
    await ensemble.server(3).stop();
    await sleep(15_000);
    assert.match(await nightly(operator), /^exit code 3\n[^]*Server 3/);
  },
};
