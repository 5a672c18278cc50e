import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../../server/src/protocol/correlation.ts';
import { ensemble, type Files } from '../../support/diagnosis.ts';
import { cron, pausedClient, sudo, syslog, unit } from '../../support/hostLogs.ts';
import { LogFolder } from '../../support/logFolder.ts';
import { runCli } from '../../support/terminal.ts';

async function correlate(files: Files, at: string, ...options: string[]): Promise<string> {
  const args = ['correlate', '.', '--at', at, '--zone', 'UTC', ...options];
  return (await runCli(args, { cwd: new LogFolder(files).path })).out;
}

/** Returns the heading and the rows that `--all` prints for 10:02, without the start of chrony that every host has. */
async function changesIn(files: Files): Promise<string[]> {
  const text = await correlate({ ...ensemble(), ...files }, '2026-03-02T10:02:00Z', '--all');
  return (/^Changes on all hosts.*(?:\n .*)*/m.exec(text)?.[0] ?? '')
    .split('\n')
    .filter((row) => !row.includes('chrony'))
    .map((row) => row.trim().replaceAll(/ {2,}/g, ' | '));
}

const textsOf = async (...lines: string[]): Promise<string[]> =>
  (await changesIn(syslog('db1', lines))).slice(1).map((row) => row.split(' | ')[2] ?? row);

describe('the changes on all hosts', () => {
  it('are in time order, each with its host and place, until a minute after the time', async () =>
    assert.deepEqual(
      await changesIn({
        ...syslog('kdc1', [sudo('09:47:00.000', 'systemctl stop krb5-kdc')]),
        ...syslog('db1', [
          cron('09:30:00.000', 'rotate-keys'),
          unit('10:02:30.000', 'Stopped', 'backup'),
          sudo('10:03:30.000', 'reboot'),
        ]),
      }),
      [
        'Changes on all hosts (4)',
        '−32 min | db1 | cron: rotate-keys | (db1/syslog:3)',
        '−15 min | kdc1 | sudo ops: systemctl stop krb5-kdc | (kdc1/syslog:3)',
        '+30.0 s | db1 | systemd: Stopped backup | (db1/syslog:4)',
      ],
    ));

  it('leave out what only reads, and count it', async () =>
    assert.deepEqual(
      await textsOf(
        sudo('09:50:00.000', 'tail -n 5 /var/log/syslog'),
        sudo('09:51:00.000', 'systemctl status backup'),
        sudo('09:52:00.000', 'truncate -s 0 /var/log/syslog'),
      ),
      ['sudo ops: truncate -s 0 /var/log/syslog', 'Typed commands that only read, not listed: 2'],
    ));

  it('leave out what carries out another action', async () =>
    assert.deepEqual(
      await textsOf(
        sudo('09:50:00.000', 'systemctl stop backup'),
        unit('09:50:00.100', 'Stopping', 'backup'),
        unit('09:50:01.000', 'Stopped', 'backup'),
        unit('09:55:00.000', 'Stopped', 'mailer'),
      ),
      ['sudo ops: systemctl stop backup', 'systemd: Stopped mailer'],
    ));

  it('leave out the units of a boot, but not a few that start together', async () => {
    const started = (minute: number, names: readonly string[]): string[] =>
      names.map((name, index) => unit(`09:${minute}:0${index}.000`, 'Started', name));
    assert.deepEqual(
      await textsOf(
        ...started(30, ['systemd-journald', 'systemd-udevd', 'systemd-logind', 'nginx']),
        ...started(40, ['cron', 'dbus', 'ssh', 'getty', 'rsyslog', 'polkit', 'postfix', 'atd']),
        ...started(50, ['backup', 'mailer']),
      ),
      ['systemd: Started backup', 'systemd: Started mailer'],
    );
  });

  it('leave out a regular job, unless its last run is nearer than chance', async () => {
    const hourly = (minute: string): string[] =>
      ['07', '08', '09', '10'].map((hour) => cron(`${hour}:${minute}:00.000`, `poll-${minute}`));
    assert.deepEqual(
      await changesIn(syslog('db1', [...hourly('00'), ...hourly('40')].sort(), '06:30:00.000')),
      ['Changes on all hosts (2)', '−2 min | db1 | cron: poll-00 | (4× · db1/syslog:9)'],
    );
  });

  it('keep a typed command however often it ran, and cite its last run before the time', async () => {
    const edits = ['08:10:00', '08:30:00', '09:00:00', '10:02:20'].map((time) =>
      sudo(`${time}.000`, 'vim /etc/hosts'),
    );
    const [, row] = await changesIn(syslog('db1', edits));
    assert.equal(row, '−1 h 2 min | db1 | sudo ops: vim /etc/hosts | (4× · db1/syslog:5)');
  });

  it('cite the last run of a unit that started twice within a minute', async () => {
    const runs = ['10:01:00.000', '10:01:50.000'].map((time) => unit(time, 'Starting', 'scrub'));
    assert.equal(
      (await changesIn(syslog('db1', runs)))[1],
      '−10.0 s | db1 | systemd: Starting scrub | (2× · db1/syslog:4)',
    );
  });

  it('have a row for each value, and for each version of a package', async () => {
    const host = (name: string, value: number): Files =>
      syslog(name, [
        sudo('09:50:00.000', `prlimit -n${value}`),
        `09:51:00.000 yum[9]: Updated: nc-${value}-1.noarch`,
      ]);
    const [heading, ...rows] = await changesIn({ ...host('db1', 10_240), ...host('db2', 65_536) });
    assert.equal(heading, 'Changes on all hosts (5)');
    for (const row of rows) assert.match(row, /db1 \|.*10240|db2 \|.*65536/);
  });

  it('keep a command, a job and another task beside the loop of a playbook', async () => {
    const task = (time: string, module: string, text: string): string =>
      `${time} ansible-${module}: Invoked with ${text}`;
    const texts = await textsOf(
      sudo('09:10:00.000', 'swapoff -a'),
      cron('09:11:00.000', 'rekey'),
      task('09:12:00.000', 'iptables', 'jump=DROP'),
      ...Array.from({ length: 50 }, (_, index) =>
        task(`09:50:${10 + index}.000`, 'file', `path=/srv/${index}`),
      ),
    );
    assert.deepEqual(texts.slice(0, 3), [
      'sudo ops: swapoff -a',
      'cron: rekey',
      'Ansible: iptables jump=DROP',
    ]);
  });

  it("read Red Hat's forms, and leave out the units of a login", async () =>
    assert.deepEqual(
      await textsOf(
        '09:01:01.000 CROND[7]: (root) CMD (run-parts /etc/cron.hourly)',
        '09:01:01.000 run-parts[7]: (/etc/cron.hourly) starting 0anacron',
        '09:01:01.000 run-parts[7]: (/etc/cron.hourly) starting trim',
        '09:10:00.000 run-parts(/etc/cron.daily)[8]: starting mlocate',
        '09:20:00.000 platform-python: ansible-command Invoked with _raw_params=swapoff -a',
        '09:30:00.000 systemd[1]: Starting User runtime directory /run/user/1000...',
        '09:30:00.000 systemd[4410]: Started Mark boot as successful after the user session has run 2 minutes.',
        sudo('09:40:00.000', 'systemctl stop ntpd'),
        '09:40:00.000 systemd: Stopping Network Time Service...',
      ),
      [
        'cron: /etc/cron.hourly/trim',
        'cron: /etc/cron.daily/mlocate',
        'Ansible: command swapoff -a',
        'sudo ops: systemctl stop ntpd',
      ],
    ));

  it("date the lines of yum's log forward, up to the other logs", async () => {
    const log = [
      'Feb 27 09:00:00 Updated: jdk',
      'Sep 30 09:00:00 Installed: nc',
      'Jan 20 09:00:00 Installed: bc',
    ];
    const [, ...rows] = await changesIn({
      'zk-1/yum.log': log.map((line) => `${line}-1.2-3.el7.x86_64\n`).join(''),
    });
    assert.deepEqual(
      rows.map((row) => /^−\d+ d/.exec(row)?.[0]),
      ['−368 d', '−153 d', '−41 d'],
    );
  });

  it('keep their year if the host later booted with a wrong date', async () => {
    const log = [
      'Mar  2 09:00:00',
      'Mar  2 09:10:00',
      'Jan  1 00:00:09',
      'Mar  2 09:20:00',
      'Mar  2 10:30:00',
    ];
    const text = log.map((time, index) => `${time} zk-1 CRON[7]: (root) CMD (job-${index})\n`).join('');
    assert.match(
      (await changesIn({ 'zk-1/syslog': text })).join('\n'),
      /−1 h 2 min .*job-0.*\n.*\n−42 min .*job-3/,
    );
  });

  it('are found in a week of syslog in UTC, if it ends with the server logs in that time zone', async () => {
    const changesUntil = async (end: string): Promise<string> => {
      const times = ['Feb 23 02:00:00', 'Mar  2 02:01:00', `Mar  2 ${end}`];
      const { path } = new LogFolder({
        ...ensemble(),
        'zk-1/gc.log':
          '[2026-03-02T10:01:00.000+0800][60.000s][info][gc] GC(1) Pause Young (Allocation Failure) 90M->8M(100M) 3.000ms\n',
        'zk-1/syslog': times
          .map((time, index) => `${time} zk-1 CRON[7]: (root) CMD (job-${index})\n`)
          .join(''),
      });
      return (await runCli(['correlate', '.', '--at', '2026-03-02T02:02:00Z', '--all'], { cwd: path })).out;
    };
    assert.match(await changesUntil('02:06:00'), /−1 min .*job-1/);
    assert.doesNotMatch(await changesUntil('04:30:00'), /−1 min .*job-1/);
  });

  it('have the host that each line of a central syslog states', async () => {
    const logs = {
      ...syslog('db1', [cron('09:40:00.000', 'rekey')]),
      ...syslog('db2', [cron('09:50:00.000', 'vacuum')]),
    };
    const lines = Object.values(logs).join('').split(/^/m).sort();
    assert.match(
      (await changesIn({ 'loghost/syslog': lines.join('') })).join('\n'),
      /db1 \| cron: rekey.*\n.*db2 \| cron: vacuum/,
    );
  });

  it('show the name of a known host in any command, but not what only looks like one', async () => {
    const fence = sudo('09:50:00.000', 'fence lxqhbzprd02 lxqhbzprd03');
    assert.match((await changesIn(syslog('lxqhbzprd02', [fence]))).join(), /fence lxqhbzprd02 \*{3} /);
  });

  it('have one row for equal changes on several hosts', async () =>
    assert.deepEqual(
      await changesIn({
        ...syslog('db1', [sudo('09:50:00.000', 'nft flush ruleset')]),
        ...syslog('db2', [sudo('09:52:00.000', 'nft flush ruleset')]),
        ...syslog('db3', [
          sudo('09:51:00.000', 'nft flush ruleset'),
          sudo('09:53:00.000', 'nft -f /tmp/new'),
        ]),
      }),
      [
        'Changes on all hosts (3)',
        '−10 min | db1, db2 and db3 | sudo ops: nft flush ruleset | (db2/syslog:3)',
        '−9 min | db3 | sudo ops: nft -f /tmp/new | (db3/syslog:4)',
      ],
    ));

  it('are the nearest 40, with the total', async () => {
    const kills = Array.from({ length: 40 }, (_, index) => sudo(`09:${10 + index}:00.000`, `kill ${index}`));
    const [heading, ...rows] = await changesIn(syslog('db1', kills));
    assert.equal(heading, 'Changes on all hosts (40 of 41)');
    assert.deepEqual(
      rows.map((row) => Number(/kill (\d+)/.exec(row)?.[1])),
      Array.from({ length: 39 }, (_, index) => 1 + index),
    );
  });
});

describe('an old change', () => {
  const SETTING = 'sysctl -w net.ipv4.tcp_retries2=2';
  const old = sudo('09:47:00.000', SETTING);
  const recent = [
    'sysctl -w vm.swappiness=90',
    'swapon /swap',
    'mount /mnt/old',
    'modprobe dummy',
    'ip link set eth1 down',
  ].map((command, index) => sudo(`10:0${index < 3 ? 0 : 1}:${(index % 3) * 2}0.000`, command));

  async function rowsOf(hosts: Files): Promise<{ open: string[]; changes: string[] }> {
    const json = await correlate({ ...pausedClient, ...hosts }, 'shop1/orders/orders.log:5', '--json');
    const { before } = JSON.parse(json) as Correlation;
    return {
      open: before?.rows.map((row) => JSON.stringify(row)) ?? [],
      changes: before?.changes?.rows.map(({ text }) => text) ?? [],
    };
  }
  const hasSetting = (rows: readonly string[]): boolean => rows.some((row) => row.includes(SETTING));

  it('is an open row on a host of the finding', async () =>
    assert.ok(hasSetting((await rowsOf(syslog('shop1', [old]))).open)));

  it('is only among the changes on another host', async () => {
    const { open, changes } = await rowsOf({ ...syslog('shop1', []), ...syslog('mail1', [old]) });
    assert.deepEqual([hasSetting(open), hasSetting(changes)], [false, true]);
  });

  it('stays open beside four recent rows', async () => {
    assert.equal((await rowsOf(syslog('shop1', recent))).open.length, 4);
    const { open } = await rowsOf(syslog('shop1', [old, ...recent]));
    assert.deepEqual([open.length, hasSetting(open)], [4, true]);
  });
});
