// Recognises the commands that drop or delay packets, and the kernel's report of a link that went down.
import { type HostAction, splitActionMessage } from '../../log/hostActivity.ts';
import { quorumPorts } from '../../log/ports.ts';
import type { Cluster } from '../cluster.ts';
import { quorumPortsOf } from '../links/quorumPorts.ts';
import { settingsOf } from '../setup/settings.ts';

/** Each kind of command, and the command that shows whether its change is still in effect. */
const LINK_COMMANDS: readonly (readonly [RegExp, string])[] = [
  [/^iptables (?:.{0,80} )?(?:-[AI]|--append|--insert) .{0,400} -j (?:DROP|REJECT)\b/, 'iptables-save -c'],
  [/^nft (?:add|insert) rule .{0,400} (?:drop|reject)\b/, 'nft list ruleset'],
  [/^tc qdisc (?:add|change|replace) .{0,400} (?:netem|tbf)\b/, 'tc -s qdisc'],
];

const MAX_COMMAND_LENGTH = 500;
const PORTS = /\b[sd]ports? (?:\{[^}]{0,200}\}|\S{1,200})|-port \S{1,200}/g;
const ADDRESS = /\b\d{1,3}(?:\.\d{1,3}){3}\b/g;
/** A rule for another protocol, for the loopback interface, or with a negation. */
const OTHER_TRAFFIC = /\b(?:udp|icmp|lo)\b|!/;
const USUAL_CLIENT_PORTS = [2181, 2281];

/** The connections that failed, as a firewall rule would name them. */
export interface Link {
  readonly ports: readonly number[];
  readonly addresses: readonly string[];
}

/** Describes the quorum connections of some servers. */
export const quorumLink = (nodes: readonly string[], { ensemble }: Cluster): Link => ({
  ports: quorumPorts(quorumPortsOf(ensemble)),
  addresses: ensemble.members.flatMap(({ node }) => (nodes.includes(node.name) ? node.addresses : [])),
});

/** Describes the connections of a client to any server. */
export function clientLink(cluster: Cluster): Link {
  const configured = cluster.members.flatMap((server) => {
    const values = settingsOf(server, cluster)?.values;
    return ['clientPort', 'secureClientPort'].flatMap((key) => Number(values?.get(key)?.value) || []);
  });
  return {
    ports: configured.length > 0 ? configured : USUAL_CLIENT_PORTS,
    addresses: cluster.ensemble.members.flatMap(({ node }) => node.addresses),
  };
}

/** If a command can cut a link, returns the command that shows its effect. A rule for other ports or hosts cannot. */
export function commandToShowCut(command: string, { ports, addresses }: Link): string | undefined {
  if (command.length > MAX_COMMAND_LENGTH || OTHER_TRAFFIC.test(command)) return undefined;
  const plain = command.replace(/^\S*\//, '');
  const show = LINK_COMMANDS.find(([pattern]) => pattern.test(plain))?.[1];
  if (!show) return undefined;
  const fitsPorts = [...plain.matchAll(PORTS)].every(([list]) => ports.some((port) => hasPort(list, port)));
  const fitsHosts = [...plain.matchAll(ADDRESS)].every(([address]) => addresses.includes(address));
  return fitsPorts && fitsHosts ? show : undefined;
}

/** Whether a list such as `2181,2888:3888` includes a port. */
const hasPort = (list: string, port: number): boolean =>
  [...list.matchAll(/(\d{1,5})(?:[:-](\d{1,5}))?/g)].some(
    ([, first, last = first]) => Number(first) <= port && port <= Number(last),
  );

/** Who reports a link that went down. No user of sudo has this name. */
export const KERNEL = 'kernel:';

/** The drivers of network cards name the interface first. Those of disks and PCI slots have links too. */
const LINK_DOWN = /\b(?:eth|en[a-z]|em|ib|p\d{1,3}p)\w{1,12}:? (?:NIC )?Link (?:is )?[Dd]own\b/;

export function readLinkDown(message: string): HostAction | undefined {
  const what = message.includes('Link ') ? LINK_DOWN.exec(message)?.[0] : undefined;
  return what && splitActionMessage(message).program === 'kernel'
    ? { kind: 'stop', by: KERNEL, what }
    : undefined;
}
