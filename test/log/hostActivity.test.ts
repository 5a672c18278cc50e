import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { messageTemplate } from '../../server/src/facts/routine/template.ts';
import { shortMessage } from '../../server/src/facts/routine/shortMessage.ts';
import { hostActivity, readAction } from '../../server/src/log/hostActivity.ts';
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
    assert.equal(shortMessage('db1 CRON[71]: (root) CMD (/opt/backup --full)'), 'cron: /opt/backup --full');
    assert.equal(
      shortMessage('db1 ledger[40]: 2026-03-02 10:00:01,120 INFO: stepping down'),
      'ledger: stepping down',
    );
    assert.equal(shortMessage('Connection dropped: no answer'), 'Connection dropped: no answer');
  });
});

const task = (module: string, args: string): string => `db1 ansible-${module}: Invoked with ${args}`;
const job = (command: string): string => `db1 CRON[71]: (root) CMD (${command})`;
const unit = (text: string): string => `db1 systemd[1]: ${text}`;
const puppet = (text: string): string => `db1 puppet-agent[8]: (/Stage[main]/Ledger::Config/${text}`;

describe('an action', () => {
  for (const [message, expected] of [
    [SUDO, 'command | ops | ip link set eth1 down'],
    [REFUSED, undefined],
    [become('/usr/bin/python3'), undefined],
    [job('/usr/local/sbin/vm-backup -q >/dev/null 2>&1'), 'job | cron | vm-backup -q'],
    [job('/opt/backup 2 >> /var/log/backup.log 2>&1'), 'job | cron | /opt/backup 2'],
    [job('echo 3 > /proc/sys/vm/drop_caches'), 'job | cron | echo 3 > /proc/sys/vm/drop_caches'],
    [unit('Stopping ledger.service - Ledger of orders...'), 'stop | systemd | ledger'],
    [unit('Started trim.timer - Weekly trim.'), 'start | systemd | trim.timer'],
    [unit('Reloaded Ledger - the books.'), 'reload | systemd | Ledger - the books'],
    [unit('Started run-u7.service - /usr/bin/fio job.ini.'), 'start | systemd | /usr/bin/fio job.ini'],
    [unit('Reloading finished in 212 ms.'), undefined],
    [unit('Started session-4.scope - Session 4 of User ops.'), undefined],
    ['upgrade libssl3:amd64 3.0.1 3.0.2', 'package | dpkg | libssl3'],
    ['db1 yum[5]: Updated: 1:java-11-openjdk-11.0.9-2.el7.x86_64', 'package | yum | java-11-openjdk'],
    [puppet("File[/etc/x.conf]/mode) mode changed '0644' to '0600'"), 'command | Puppet | File[/etc/x.conf]'],
    [puppet('Site[a]/Exec[reindex]/returns) executed successfully'), 'command | Puppet | Exec[reindex]'],
    [puppet("File[/etc/x.conf]/mode) current_value '0644', should be '0600' (noop)"), undefined],
    [puppet("File[/etc/x.conf]/mode) change from '0644' to '0600' failed: Read-only"), undefined],
    [task('stat', 'path=/etc/hosts'), undefined],
    ['db1 python3[7]: ansible-ansible.legacy.stat Invoked with path=/etc/hosts', undefined],
    ['db1 python3[7]: ansible-ansible.builtin.apt Invoked with name=jq', 'command | Ansible | apt name=jq'],
  ] as const)
    it(`is read from "${message}"`, () => {
      const action = readAction(message);
      assert.equal(action && `${action.kind} | ${action.by} | ${action.what}`, expected);
    });

  for (const [module, args, expected] of [
    [
      'iptables',
      'chain=INPUT protocol=tcp destination_port=2888 jump=DROP table=filter state=present match=[] flush=False wait=None',
      'iptables chain=INPUT destination_port=2888 jump=DROP protocol=tcp',
    ],
    ['iptables', 'table=nat chain=OUTPUT state=absent', 'iptables chain=OUTPUT state=absent table=nat'],
    ['systemd', 'enabled=False name=ledger no_block=False scope=system', 'systemd name=ledger enabled=False'],
    [
      'ansible.legacy.copy',
      'src=/root/.ansible/tmp/ansible-tmp-17.2-4/source dest=/etc/x.conf checksum=ab12 force=False content=NOT_LOGGING_PARAMETER',
      'copy dest=/etc/x.conf force=False',
    ],
    [
      'ansible.legacy.command',
      '_raw_params=purge dry_run=False _uses_shell=True stdin_add_newline=True argv=None',
      'shell purge dry_run=False',
    ],
    ['apt', 'name=jq deb=None upgr', 'apt name=jq'],
    ['apt', 'name=jq deb=None upgrade=No', 'apt name=jq'],
    ['acme.pool', 'size=4 state=present drain=False', 'pool size=4 state=present'],
  ] as const)
    it(`keeps what the playbook set in ${module} ${args}`, () =>
      assert.equal(shortMessage(task(module, args)), `Ansible: ${expected}`));

  it('is shortened in a row, but not in its template', () => {
    for (const [message, row, template] of [
      [job('/usr/bin/sync >/dev/null'), 'cron: sync', 'CRON: /usr/bin/sync >/dev/null'],
      [
        unit('Stopped ledger.service - Ledger.'),
        'systemd: Stopped ledger',
        'systemd: Stopped ledger.service - Ledger.',
      ],
      [task('apt', 'name=jq deb=None'), 'Ansible: apt name=jq', 'ansible-apt: Invoked with name=jq deb=None'],
      [
        puppet('File[/etc/x.conf]/ensure) created'),
        'Puppet: File[/etc/x.conf]/ensure: created',
        'puppet-agent: (/Stage[main]/Ledger::Config/File[/etc/x.conf]/ensure) created',
      ],
    ] as const)
      assert.deepEqual([shortMessage(message), messageTemplate({ message, fields: {} })], [row, template]);
  });

  for (const message of [
    task('command', '_raw_params=deploy xK9fQ2zL _uses_shell=False'),
    task('command', '_raw_params=xK9fQ2zL _uses_shell=False'),
    task('apt', 'name=jq note=xK9fQ2zL'),
    job('/usr/local/bin/deploy xK9fQ2zL >/dev/null'),
    unit('Started run-u7.service - /usr/bin/deploy xK9fQ2zL.'),
    puppet("File_line[db.url]/line) line changed 'a' to 'xK9fQ2zL'"),
    puppet('Exec[deploy xK9fQ2zL]/returns) executed successfully'),
  ])
    it(`has no secret in the row of "${message}"`, () =>
      assert.doesNotMatch(maskSecrets(shortMessage(message)), /xK9/));
});
