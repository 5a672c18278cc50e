import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { messageTemplate } from '../../server/src/facts/routine/template.ts';
import { hasSecret, maskSecrets } from '../../server/src/log/secrets.ts';
import { blockedClientLogs, COMMAND } from '../support/blockedClient.mjs';
import { LogFolder } from '../support/logFolder.ts';
import { randomFrom } from '../support/noisyLogs.mjs';
import { withSecret } from '../support/secrets.ts';
import { runCli } from '../support/terminal.ts';

const sudo = (command: string): string => `sudo: ops : PWD=/root ; USER=root ; COMMAND=/usr/bin/${command}`;
const WRITERS = [
  sudo,
  (command: string): string => `sudo ops: ${command}`,
  (command: string): string => `CRON[7]: (root) CMD (${command})`,
  (command: string): string => `CRON: ${command}`,
  (command: string): string => `ansible-command: Invoked with _raw_params=${command} _uses_shell=False`,
  (command: string): string => `Ansible: command ${command}`,
  (command: string): string => `salt-minion: Executing command '${command}' in directory '/root'`,
];

const READABLE = [
  'iptables -A OUTPUT -p tcp -m conntrack --ctstate ESTABLISHED --dport 2000:2999 -j DROP',
  'ip6tables -I INPUT -s fd00:1a::c2/64 -j REJECT',
  'systemctl stop zookeeper hbase-regionserver postgresql@15-main rabbitmq-server rsyslog nftables haproxy',
  'systemctl restart NetworkManager firewalld dnsmasq kubelet chronyd systemd-timesyncd irqbalance krb5-kdc',
  'systemctl set-property zookeeper CPUQuota=',
  'tc qdisc add dev enp0s3 root netem delay 300ms loss 20%',
  'kill -STOP 1234567',
  'rm -rf /var/lib/zookeeper/version-2/log.1a00000f3e /data/txnlog/* /mnt/zkdata',
  'zkCli.sh -server zk1.example.net:2181 deleteall /brokers/ids',
  'sed -i s/^maxClientCnxns=.*/maxClientCnxns=10/ conf/zoo.cfg',
  'java -Xmx4g -Djute.maxbuffer=10485760 -jar tool.jar',
  'jmap -dump:live,format=b,file=/tmp/heap.hprof 4242',
  'dd if=/dev/zero of=/dev/nvme0n1 bs=1M oflag=dsync >/dev/null 2>&1',
  'dpkg -i /var/cache/apt/archives/openjdk-17-jre_17.0.9+9-1~deb12u1_amd64.deb',
  'kubectl -n prod delete pod zk-0',
  'date -s 2026-03-02T10:00:00Z',
  'psql -c "alter system set default_transaction_read_only=on"',
];

for (const command of READABLE)
  it(`${command} stays readable`, () => {
    for (const write of WRITERS) assert.equal(maskSecrets(write(command)), write(command));
    assert.equal(hasSecret(sudo(command)), false);
  });

for (const marked of [
  sudo('rabbitmqctl change_password «app» «tulip»'),
  sudo(String.raw`psql -c 'ALTER USER app WITH PASSWORD \'«tulip»\''`),
  sudo('curl -X POST https://chat.example/«send/T02K/x9Qm4Lz» -o /dev/null'),
  sudo('curl https://chat.example/hooks/«T02K/x9Qm4Lz»'),
  sudo('deploy «“north”» «x9Qm4Lz»'),
  sudo('deploy --site=north --licence=«Tulip7»'),
  sudo(`sh -c 'echo «app:tulip» | chpasswd'`),
  'sudo: ops : PWD=/root ; USER=root ; ENV=SEED=«x9Qm4Lz» ; COMMAND=/usr/bin/deploy',
  'sudo: ops : (command continued) «x9Qm4Lz» --now',
  'CRON[7]: (root) CMD (SEED=«x9Qm4Lz» backup «Tulip7»)',
  'ansible-lineinfile: Invoked with path=/etc/app.conf line=seed «x9Qm4Lz» state=present',
  "puppet-agent[5]: (/Stage[main]/Db/File_line[db.passphrase]/line) line changed «'tulip'» to «'daisy'»",
  "File_line[tickTime]/line: changed '2000' to '«x9Qm4Lz»'",
  'db1 logged “sudo ops: deploy «Tulip7»”, and Server2 stopped.',
])
  it(`masks ${marked}`, () => {
    const [text, masked] = [marked.replace(/[«»]/g, ''), marked.replace(/«.*?»/g, '***')];
    assert.equal(maskSecrets(text), masked);
    assert.equal(maskSecrets(masked), masked);
    assert.ok(hasSecret(text) && hasSecret(masked));
  });

it('the template of a command, which a filter may have stored, keeps its arguments', () =>
  assert.equal(messageTemplate({ message: sudo('deploy Build7'), fields: {} }), 'sudo ops: deploy Build7'));

it('a random secret at any position of a command is masked', () => {
  const random = randomFrom(83);
  for (let run = 0; run < 2_000; run++) {
    const [command, secret] = withSecret(READABLE[run % READABLE.length] ?? '', random);
    const masked = maskSecrets(WRITERS[random(WRITERS.length)]?.(command) ?? '');
    assert.ok(!masked.includes(secret.slice(0, 10)) && !masked.includes(secret.slice(-10)), masked);
  }
});

it('a report has the command, and none of its secrets', async () => {
  const random = randomFrom(84);
  for (const name of ['report.html', 'report.md', 'report.json']) {
    const [once, first] = withSecret(COMMAND, random);
    const [command, second] = withSecret(once, random);
    const logs = Object.entries(blockedClientLogs()).map(([path, text]): [string, string] => [
      path,
      text.replace(COMMAND, () => command),
    ]);
    const { path } = new LogFolder(Object.fromEntries(logs));
    await runCli(['report', '.', '--zone', 'UTC', '--output', name], { cwd: path });
    const report = readFileSync(join(path, name), 'utf8');
    assert.match(report, /nft /);
    assert.match(report, /A quoted command may still have a secret/);
    for (const part of `${first} ${second}`.match(/[a-z\d]{6,}/gi) ?? [])
      assert.ok(!report.includes(part), part);
  }
});
