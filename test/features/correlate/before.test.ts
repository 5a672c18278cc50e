// Which unusual lines before a moment are open, and which are folded.
import { hbaseLog } from '../../support/clientLogs.ts';
import { correlateIn } from '../../support/correlateIn.ts';
import { ensemble, type Files } from '../../support/diagnosis.ts';
import { withCursor } from '../../support/faults.ts';
import { pausedClient, sudo, syslog, unit } from '../../support/hostLogs.ts';
import { table } from '../../support/table.ts';

async function rowsIn(files: Files): Promise<string> {
  const { rows, folded = [] } = (await correlateIn({ files })).answer.before!;
  const textOf = (some: typeof rows): string =>
    some.map(({ text }) => text.split(': ').at(-1)).join(' | ') || 'none';
  return `open: ${textOf(rows)}\nfolded: ${textOf(folded)}`;
}

const odd = (...lines: string[]): Files => ({
  ...ensemble({ 1: ['10:04:00 WARN Plugin: <|>odd'] }),
  ...syslog('zk-1', lines),
});
const COMMANDS = [
  'tc qdisc add dev eth0 root netem',
  'ip link set eth0 down',
  'iptables -A INPUT -j DROP',
  'swapoff -a',
  'kill -STOP 811',
];

table('without a finding, the open rows', rowsIn, [
  [
    'have a command of the last three minutes',
    odd(sudo('10:01:00.000', 'swapoff -a')),
    `
open: swapoff -a
folded: none`,
  ],
  [
    'have no older one',
    odd(sudo('10:00:59.000', 'swapoff -a')),
    `
open: none
folded: swapoff -a`,
  ],
  [
    'have an older setting',
    odd(sudo('09:50:00.000', 'sysctl -w vm.swappiness=1')),
    `
open: sysctl -w vm.swappiness=1
folded: none`,
  ],
  [
    'have a service that started in the last minute',
    odd(unit('10:03:01.000', 'Started', 'backup')),
    `
open: Started backup
folded: none`,
  ],
  [
    'have none that started earlier',
    odd(unit('10:02:59.000', 'Started', 'backup')),
    `
open: none
folded: Started backup`,
  ],
  [
    'are four at most, in time order',
    odd(...COMMANDS.map((command, index) => sudo(`10:03:${10 + index * 10}.000`, command))),
    `
open: ip link set eth0 down | iptables -A INPUT -j DROP | swapoff -a | kill -STOP 811
folded: tc qdisc add dev eth0 root netem`,
  ],
  [
    'have no ordinary line of an application',
    {
      ...odd(),
      'web1/web.log': hbaseLog('09:00:00 Up', '10:03:59 Cache refreshed').replaceAll('WARN', 'INFO'),
    },
    `
open: none
folded: Cache refreshed`,
  ],
]);

const expired = withCursor(pausedClient, 'shop1/orders/orders.log', 'Unable');
const KERNEL = '10:01:50.000 kernel: EXT4-fs error (device sda1): bad block';

table('with a finding, the open rows', rowsIn, [
  [
    'have a command on its host, from before it began',
    { ...expired, ...syslog('shop1', [sudo('09:59:10.000', 'swapoff -a')]) },
    `
open: swapoff -a
folded: none`,
  ],
  [
    'have no command on another host',
    { ...expired, ...syslog('mail1', [sudo('10:01:50.000', 'swapoff -a')]) },
    `
open: none
folded: swapoff -a`,
  ],
  [
    "have another host's error",
    { ...expired, ...syslog('mail1', [KERNEL]) },
    `
open: bad block
folded: none`,
  ],
  [
    'have no action that the verdict names',
    { ...expired, ...syslog('shop1', [sudo('10:01:59.500', 'swapoff -a')]) },
    `
open: none
folded: none`,
  ],
]);
