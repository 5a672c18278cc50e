import { t } from '#translate';
import { hasChange } from '../zookeeper/version.ts';
import type { Cluster, Server } from '../facts/cluster.ts';
import { formatServerList, serverName } from '../facts/names.ts';
import { isLoopback, type PeerAddress, showAddress } from '../facts/peers/addresses.ts';
import { askHowContainersEnded } from './containers.ts';
import { commonValue, formatTargets, type Deployment, type DeployedServer } from './deployment.ts';
import { type ZooKeeperName, supports } from './names.ts';
import { fourLetterCommand, hostArg, nameArg, pathArg, shell, windowsPathArg } from './shell.ts';
import { type AdviceStep, sentences, type Steps } from './step.ts';

/** Each four-letter word, and the AdminServer's command with the same answer. */
const ADMIN_COMMANDS = { cons: 'connections', mntr: 'monitor' } as const;
type FourLetterWord = keyof typeof ADMIN_COMMANDS;

/** From this release on, only `srvr` is allowed by default. */
const WHITELIST_SINCE = ['3.5.3'];
const ADMIN_PORT = 8080;

export function allows({ settings, version }: DeployedServer, word: FourLetterWord): boolean {
  const list = settings?.values.get('4lw.commands.whitelist')?.value.split(',');
  if (list) return list.some((allowed) => [word, '*'].includes(allowed.trim()));
  return version !== undefined && !hasChange(version, WHITELIST_SINCE);
}

/**
 * Builds the step that queries running servers for their connections or metrics. It uses a four-letter word
 * or the AdminServer, as their version and settings allow. `task` says what to look for.
 */
export function queryServer(
  deployment: Deployment,
  servers: readonly Server[],
  word: FourLetterWord,
  task: string,
): AdviceStep {
  const fourLetterStep = (how: string): AdviceStep => ({
    text: sentences(task, how),
    command: commonValue(deployment, servers, ({ client }) =>
      client?.needsTls ? undefined : fourLetterCommand(word, hostArg(client?.host), client?.port),
    ),
    servers,
  });
  if (
    commonValue(deployment, servers, (member) => allows(member, word) && !member.client?.needsTls) ||
    supports(deployment, 'AdminServer', servers) === false
  )
    return fourLetterStep(t('The {0} command shows that.', word));
  const port = commonValue(deployment, servers, ({ adminPort }) => adminPort);
  if (port === false)
    return fourLetterStep(t('The {0} command shows that, once 4lw.commands.whitelist allows it.', word));
  const path = `/commands/${ADMIN_COMMANDS[word]}`;
  const url = `http://localhost:${port ?? ADMIN_PORT}${path}`;
  return {
    text: sentences(
      task,
      port === undefined && supports(deployment, 'AdminServer', servers) === undefined
        ? t('From 3.5, the AdminServer shows that under {0}. Before, use the {1} command.', path, word)
        : t('The AdminServer shows that under {0}.', path),
    ),
    command: `curl -s -m 5 ${url}`,
    powershell: `Invoke-RestMethod ${url}`,
    servers,
  };
}

/**
 * Builds the step that lists client connections. It uses a tool of the operating system, because a server at
 * its limit would also refuse the connection for `cons`.
 */
export function listConnections(deployment: Deployment, servers: readonly Server[]): AdviceStep {
  const port = commonValue(deployment, servers, ({ client }) => client?.port);
  return {
    text: t(
      'List the connections of {0}, and look for a client host that leaks them.',
      formatTargets(deployment, servers),
    ),
    command: port === undefined ? 'ss -tn' : `ss -tn 'sport = :${port}'`,
    powershell: port === undefined ? 'netstat -an' : `Get-NetTCPConnection -LocalPort ${port}`,
    servers,
  };
}

/** Builds the step that shows which process listens on a port, and on which address. */
export const findListener = (
  text: string,
  port: number | undefined,
  servers: readonly Server[],
): AdviceStep => ({
  text,
  command: port === undefined ? 'ss -ltnp' : `ss -ltnp 'sport = :${port}'`,
  powershell: port === undefined ? 'netstat -ano' : `Get-NetTCPConnection -State Listen -LocalPort ${port}`,
  servers,
});

/** Builds the step that checks whether a server can connect to an address. */
export function checkPort(from: Server, address: PeerAddress): AdviceStep {
  const host = hostArg(address.ip ?? address.name);
  return {
    text: t(
      'It worked if {0} can connect to {1}. It keeps retrying by itself.',
      serverName(from),
      showAddress(address),
    ),
    command: shell`timeout 5 nc -vz ${host} ${address.port}`,
    powershell: shell`Test-NetConnection ${host} -Port ${address.port}`,
    isPortCheck: true,
    servers: [from],
  };
}

/** Builds the step that looks up host names as the operating system does, /etc/hosts included. */
export function lookUpHosts(text: string, hosts: readonly string[], servers: readonly Server[]): AdviceStep {
  const valid = hosts.flatMap((host) => hostArg(host) ?? []);
  return {
    text,
    command: valid.length > 0 ? `getent hosts ${valid.join(' ')}` : undefined,
    powershell: valid.length > 0 ? valid.map((host) => `Resolve-DnsName ${host}`).join('; ') : undefined,
    servers,
  };
}

/**
 * Builds the step that reads the kernel's messages, where hung disks, I/O errors and the OOM killer appear.
 */
export const checkKernelLog = (text: string, servers: readonly Server[]): AdviceStep => ({
  text,
  command: 'dmesg -T',
  powershell: 'Get-WinEvent -LogName System -MaxEvents 200',
  servers,
});

/** Builds the step that shows why a process ended, from systemd, Kubernetes or Docker. */
export const checkLauncherLog = (
  deployment: Deployment,
  servers: readonly Server[],
  text: string,
): AdviceStep =>
  askHowContainersEnded(deployment, servers) ?? {
    text,
    command: commonValue(deployment, servers, ({ launcher }) => {
      if (launcher?.kind === 'systemd') return shell`journalctl -u ${nameArg(launcher.unit)}`;
      return launcher?.kind === 'pod'
        ? shell`kubectl -n ${nameArg(launcher.namespace)} describe pod ${nameArg(launcher.name)}`
        : undefined;
    }),
    servers,
  };

/** Builds the step that lists the certificates in the store that a setting names. */
export function listCertificates(
  deployment: Deployment,
  servers: readonly Server[],
  key: ZooKeeperName,
  text: string,
): AdviceStep {
  const path = commonValue(deployment, servers, ({ settings }) => settings?.values.get(key)?.value);
  return {
    text,
    command: `keytool -list -v -keystore ${pathArg(path) ?? 'STORE_FILE'}`,
    powershell: `keytool -list -v -keystore ${windowsPathArg(path) ?? 'STORE_FILE'}`,
    servers,
  };
}

/** The last step for a fault that caused no outage: check that its lines are gone. */
export const verifyLogsAreClean = (): AdviceStep => ({
  text: t('It worked if new logs no longer have these lines.'),
  needsNewLogs: true,
});

/** The sizes of a ping that fills a standard frame and a jumbo frame. */
const STANDARD_PING_BYTES = 1472;
const JUMBO_PING_BYTES = 8972;
/** A TCP header with timestamps is this much longer than that of a ping. */
const TCP_HEADER_EXCESS = 24;

/** Returns the size of a ping that is as large on the wire as a TCP segment, and that its host can still send. */
const pingSizeOf = (segmentBytes: number): number =>
  Math.min(
    segmentBytes + TCP_HEADER_EXCESS,
    segmentBytes < STANDARD_PING_BYTES ? STANDARD_PING_BYTES : JUMBO_PING_BYTES,
  );

export const hostOf = (server: Server, { ensemble }: Cluster): string | undefined =>
  hostArg(ensemble.members.find(({ node }) => node.name === server.node)?.node.addresses[0]);

const addressOf = (server: Server, cluster: Cluster): string => hostOf(server, cluster) ?? 'HOST';

/** Builds the step that tests the path to some servers. A host's counters do not show what a switch loses. */
export function pingServers(
  from: Server,
  targets: readonly Server[],
  cluster: Cluster,
): AdviceStep | undefined {
  const hosts = targets.map((target) => addressOf(target, cluster));
  if (hosts.length === 0 || hosts.some(isLoopback)) return undefined;
  const ping = (option: string): string =>
    [...new Set(hosts)].map((host) => `ping ${option} 20 ${host}`).join('; ');
  return {
    text: t(
      "Ping {0} from {1}, to see whether packets are lost or delayed now. A firewall may treat pings and ZooKeeper's ports differently.",
      formatServerList(targets),
      serverName(from),
    ),
    command: ping('-c'),
    powershell: ping('-n'),
    servers: [from],
  };
}

/** Builds the step that lists the cgroups that have reached their CPU limit, under cgroup v1 or v2. */
export const checkThrottling = (server: Server): AdviceStep => ({
  text: t(
    'Check whether {0} is at its CPU limit now. If so, nr_throttled of its cgroup rises between two runs.',
    serverName(server),
  ),
  command: "grep -rs --include=cpu.stat 'nr_throttled [1-9]' /sys/fs/cgroup",
  servers: [server],
});

/** Builds the step that finds a second machine with the address of a server. */
export const checkDuplicateAddress = (server: Server, cluster: Cluster): AdviceStep => ({
  text: t(
    'Check on the host of {0} whether another machine has the same IP address. A reply to this probe comes from that machine.',
    serverName(server),
  ),
  command: `arping -D -c 3 -I INTERFACE ${addressOf(server, cluster)}`,
  servers: [server],
});

/**
 * Builds the steps that test whether large packets pass between two servers, and what to do if not.
 * `segmentBytes` is the measured payload of their large TCP segments.
 */
export function pingLargePackets(from: Server, to: Server, cluster: Cluster, segmentBytes?: number): Steps {
  const host = addressOf(to, cluster);
  const size = segmentBytes ? pingSizeOf(segmentBytes) : STANDARD_PING_BYTES;
  return [
    {
      text: sentences(
        t('Ping {0} from {1} with small and with large packets.', serverName(to), serverName(from)),
        !segmentBytes && t('The size of 1472 bytes is for an MTU of 1500; use 8972 for jumbo frames.'),
      ),
      command: `ping -c 3 ${host}; ping -c 3 -M do -s ${size} ${host}`,
      powershell: `ping ${host}; ping -f -l ${size} ${host}`,
      testsLink: true,
      suspect: 'mtu',
      servers: [from],
    },
    {
      text: t(
        'If only the large ones are lost, lower the MTU of both hosts to what the path carries, and allow ICMP "fragmentation needed" on it.',
      ),
      suspect: 'mtu',
    },
  ];
}
