import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { type CommandEffect, editedFile, effectOf } from '../../server/src/log/commands.ts';
import { maskSecrets } from '../../server/src/log/secrets.ts';
import { expressionsIn, isSlow } from '../support/steps.ts';

const linesOf = (text: string): string[] => text.split('\n').map((line) => line.trim());

const EFFECTS: Record<CommandEffect, string> = {
  reads: `ss -tnp
    timeout 5 /usr/sbin/lsof -i :2181
    grep -E ERROR|WARN /var/log/messages
    iptables -t nat -nvL
    firewall-cmd --zone=public --list-all
    nft list ruleset
    ip -s link
    tc qdisc show dev eth0
    sysctl vm.swappiness
    rpm -qa
    yum history
    service zookeeper status
    systemctl --no-pager is-active zookeeper
    kubectl -n prod get pods
    patronictl -c /etc/patroni.yml list
    sh -c 'dmesg -T 2>/dev/null | tail'
    shell echo mntr | nc localhost 2181 | grep -E 'state|count'
    command /opt/zookeeper/bin/zkServer.sh status`,
  records: `jstack 4711
    nohup tcpdump -i eth0 port 2888`,
  changes: `shell zkServer.sh restart && zkServer.sh status
    systemctl restart status
    dnf -y downgrade zookeeper
    firewall-cmd --remove-port=2888/tcp
    sysctl -w vm.swappiness=90`,
  unknown: `ss -K dport = 2888
    journalctl --vacuum-size=1M
    find /var/lib/zookeeper -mtime +1 -delete
    sed -i s/5/2/ zoo.cfg
    sysctl vm.swappiness=90
    sysctl -p
    date -s 10:00
    ip link set eth0 down
    iptables -A INPUT -j DROP
    ethtool -K eth0 tso off
    hostname zk9
    rm -rf status
    sort -o zoo.cfg zoo.cfg
    jmap -histo:live 4711
    sh -c 'echo 3 > /proc/sys/vm/drop_caches'
    shell cat rules | iptables-restore
    shell echo $(reboot)
    bash`,
};

describe('what a command does', () => {
  for (const [effect, commands] of Object.entries(EFFECTS))
    it(effect, () =>
      assert.deepEqual(
        linesOf(commands).filter((command) => effectOf(command) !== effect),
        [],
      ),
    );

  it('is read without a slow pattern', () =>
    assert.deepEqual(expressionsIn(() => effectOf('sudo sh -c "ls; frob"', true)).filter(isSlow), []));

  it('is to edit a file, unless that is a draft or a backup', () => {
    const edits = `vim /conf/zoo.cfg
      cp /root/zoo.cfg /conf/zoo.cfg
      template dest=/conf/zoo.cfg mode=0644
      File[/conf/zoo.cfg]`;
    for (const command of linesOf(edits)) assert.equal(editedFile(command), '/conf/zoo.cfg', command);
    const copies = `cp /conf/zoo.cfg /srv/zoo.cfg
      cp zoo.cfg /etc/backup/zoo.cfg
      vim /tmp/zoo.cfg`;
    for (const command of linesOf(copies)) assert.equal(editedFile(command), undefined, command);
  });
});

describe('the masking of a command', () => {
  it('keeps the host, pod or unit that it acts on', () => {
    const commands = `virsh suspend lxhbsprd02
      kubectl drain gke-prod-pool-8f3k2a1c-zq7x --force
      kubectl -n prod delete pod orders-7d9f8b6c5d-x2k9q
      systemctl restart kafka@2
      ssh root@10.0.0.7 reboot`;
    for (const command of linesOf(commands))
      assert.equal(maskSecrets(`COMMAND=${command}`), `COMMAND=${command}`);
  });

  it('hides weak passwords, activation keys and cookies', () => {
    for (const [command, value] of [
      ...['Spring@2031', 'spring@123', 'Spring_31', 'P@ssword', 'admin123'].map((word) => [
        'enrol.sh ops §',
        word,
      ]),
      ['kubectl create secret generic auth --from-literal=admin=§', 'Spring@2031'],
      ['subscription-manager register --activationkey=§', 'rack-seven'],
      ['http shop Cookie:"JSESSIONID=§"', 'node01'],
    ] as [string, string][])
      assert.equal(maskSecrets(`COMMAND=${command.replace('§', value)}`).includes(value), false, value);
  });
});
