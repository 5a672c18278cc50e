import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { shortMessage } from '../../server/src/facts/routine/shortMessage.ts';
import { hostActivity } from '../../server/src/log/hostActivity.ts';
import { maskSecrets } from '../../server/src/log/secrets.ts';

const SUDO =
  'db1 sudo:      ops : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/sbin/ip link set eth1 down';
const REFUSED = SUDO.replace(' : ', ' : command not allowed ; ');
const become = (command: string): string =>
  `db1 sudo:   ops : PWD=/home/ops ; USER=root ; COMMAND=/bin/sh -c 'echo BECOME-SUCCESS-abc ; ${command}'`;

describe('the programs of every host', () => {
  for (const [message, activity] of [
    [SUDO, 'command'],
    [REFUSED, undefined],
    [become('/usr/bin/python3'), 'bookkeeping'],
    [become('LANG=C /usr/libexec/platform-python /tmp/a/AnsiballZ_copy.py'), 'bookkeeping'],
    [become('iptables -F'), 'command'],
    [become('/usr/bin/python3').replace(' : ', ' : command not allowed ; '), undefined],
    ['db1 ansible-systemd: Invoked with name=ledger state=restarted', 'command'],
    ['db1 ansible-ansible.legacy.stat[9]: Invoked with path=/etc/hosts', 'bookkeeping'],
    ['db1 ansible-package_facts: Invoked with strategy=first', 'bookkeeping'],
    ['db1 ansible-pull[9]: fatal: the task failed', undefined],
    ['db1 CROND[71]: (root) CMD (/opt/backup --full)', 'job'],
    ['db1 CRON[71]: pam_unix(cron:session): session closed for user root', 'bookkeeping'],
    ['db1 sshd[9]: pam_unix(sshd:auth): authentication failure; user=ops', undefined],
    ['db1 sshd[9]: Accepted password for ops from 10.1.0.9 port 40112 ssh2', 'login'],
    ['db1 systemd: Started Session 12 of user ops.', 'bookkeeping'],
    ['db1 systemd[1]: Stopping ledger.service - Ledger...', 'action'],
    ['db1 systemd[1]: session-4.scope: Killing process 811 (java) with signal SIGTERM.', undefined],
    ['db1 systemd[1]: Reached target reboot.target - System Reboot.', undefined],
    ['db1 ledger[40]: Started Session 12 of user ops.', undefined],
    ['upgrade libssl3:amd64 3.0.1 3.0.2', 'action'],
    ['status unpacked libssl3:amd64 3.0.2', 'bookkeeping'],
    ['status of the queue: full', undefined],
  ] as const)
    it(`takes "${message}" for ${activity ?? 'none of theirs'}`, () =>
      assert.equal(hostActivity(message), activity));

  for (const args of [
    '_raw_params=mysql -uroot -pHunter2 shop _uses_shell=False',
    'regexp=^ssl.key.password= line=ssl.key.password=Hunter2 state=present',
    'block=ssl=true#012ssl.key.password=Hunter2#012port=1 state=present',
    "argv=['deploy', '--password', 'Hunter2'] chdir=None",
  ])
    it(`masks the secret in Ansible's ${args}`, () => {
      const shown = maskSecrets(shortMessage(`db1 ansible-task: Invoked with ${args}`));
      assert.match(shown, /\*{3}/);
      assert.doesNotMatch(shown, /Hunter2/);
    });

  it('puts the command and the message in view', () => {
    assert.equal(shortMessage(SUDO), 'sudo ops: ip link set eth1 down');
    assert.match(shortMessage(REFUSED), /command not allowed/);
    assert.equal(shortMessage('db1 CRON[71]: (root) CMD (/opt/backup --full)'), 'CRON: /opt/backup --full');
    assert.equal(
      shortMessage('db1 ledger[40]: 2026-03-02 10:00:01,120 INFO: stepping down'),
      'ledger: stepping down',
    );
    assert.equal(shortMessage('Connection dropped: no answer'), 'Connection dropped: no answer');
  });
});
