import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import type { Correlation } from '../../server/src/protocol/correlation.ts';
import { ensemble, type Files } from '../support/diagnosis.ts';
import { cron, pausedClient, sudo, syslog, unit } from '../support/hostLogs.ts';
import { LogFolder } from '../support/logFolder.ts';
import { runCli } from '../support/terminal.ts';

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

const textsOf = async (...lines: string[]): Promise<(string | undefined)[]> =>
  (await changesIn(syslog('db1', lines))).slice(1).map((row) => row.split(' | ')[2]);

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

  it('leave out what only reads', async () =>
    assert.deepEqual(
      await textsOf(
        sudo('09:50:00.000', 'tail -n 5 /var/log/syslog'),
        sudo('09:51:00.000', 'systemctl status backup'),
        sudo('09:52:00.000', 'truncate -s 0 /var/log/syslog'),
      ),
      ['sudo ops: truncate -s 0 /var/log/syslog'],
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

  it('leave out what ran more than twice on a host, also if it did so later', async () =>
    assert.deepEqual(
      await changesIn(
        syslog('db1', [
          cron('09:40:00.000', 'poll'),
          cron('09:45:00.000', 'vacuum'),
          cron('09:50:00.000', 'poll'),
          cron('09:55:00.000', 'vacuum'),
          cron('10:10:00.000', 'poll'),
        ]),
      ),
      ['Changes on all hosts (2)', '−7 min | db1 | cron: vacuum | (2× · db1/syslog:6)'],
    ));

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

  it('are the nearest 25, with the total', async () => {
    const kills = Array.from({ length: 40 }, (_, index) => sudo(`09:${10 + index}:00.000`, `kill ${index}`));
    const [heading, ...rows] = await changesIn(syslog('db1', kills));
    assert.equal(heading, 'Changes on all hosts (the nearest 25 of 41)');
    assert.deepEqual(
      rows.map((row) => Number(/kill (\d+)/.exec(row)?.[1])),
      Array.from({ length: 25 }, (_, index) => 15 + index),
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
