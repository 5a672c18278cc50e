import { t } from '#translate';
import type { Deployment } from '../../../advice/deployment.ts';
import { checkPort } from '../../../advice/inspect.ts';
import type { Advice } from '../../../advice/step.ts';
import type { Cluster, Server } from '../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../facts/evidence.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import { type PeerAddress, showAddress } from '../../../facts/peers/addresses.ts';
import type { Dial } from '../../../facts/peers/dials.ts';
import { isOnlySuspected } from '../../../facts/peers/joinLog.ts';
import type { Listener } from '../../../facts/peers/peers.ts';
import { settingsOf } from '../../../facts/setup/settings.ts';
import type { ServerOutage } from '../../../facts/state/outages/outages.ts';
import { leaderDuring } from '../../../facts/state/roles/leaders.ts';
import { quoteLog } from '../../../protocol/quoteLog.ts';
import { hasChange } from '../../../zookeeper/version.ts';
import type { OutageFinding, Guess } from '../../rule.ts';

/**
 * Quotes the last of some similar lines as evidence, with their count on the same server. `title` receives
 * the name of that server.
 */
export function lastLineEvidence(
  lines: readonly Message[],
  title: (name: string) => string,
): Evidence | undefined {
  const last = lines.at(-1);
  const count = lines.filter(({ server }) => server === last?.server).length;
  return last && asEvidence(last, title(serverName(last.server)), count);
}

export const dialEvidence = (dials: readonly Dial[]): Evidence | undefined =>
  lastLineEvidence(dials, (name) => t('{0} could not connect', name));

export const listenerEvidence = (listener: Listener | undefined): Evidence | undefined =>
  lastLineEvidence(listener ? [listener] : [], (name) => t('{0} listens on this address', name));

/**
 * Quotes a line of a server's zoo.cfg as evidence: the setting named `key`, or the `server.N` line if `key`
 * is a server.
 */
export function configEvidence(
  server: Server,
  key: Server | string | undefined,
  cluster: Cluster,
): Evidence | undefined {
  const settings = settingsOf(server, cluster);
  const name = serverName(server);
  if (typeof key === 'string') return asEvidence(settings?.values.get(key), t('{0} sets {1}', name, key));
  const entry = settings?.servers.find(({ id }) => id === key?.myid);
  if (!entry) return undefined;
  return asEvidence(
    entry,
    entry.id === server.myid
      ? t('the address that {0} has for itself', name)
      : t('the address that {0} has for server {1}', name, entry.id),
  );
}

/** Quotes an error in a sentence. By default, it quotes the innermost `Caused by` that has a message. */
export function errorSentence({ server, text, exceptions }: Message, reason?: string): string {
  const quoted = reason ?? exceptions.findLast(({ message }) => message !== '')?.message ?? text;
  return t('The log of {0} says {1}.', serverName(server), quoteLog(quoted.replace(/\.$/, '')));
}

/** Returns the fields that all findings for a failed start share. */
export const failedStartFields = (
  errors: readonly Message[],
  { server, lostRole }: ServerOutage,
  config?: Evidence,
): Pick<OutageFinding, 'kind' | 'certainty' | 'servers' | 'evidence'> => ({
  // For compatibility of the JSON, a failed restart has the kind `ended`, whatever its cause.
  ...(lostRole.role !== 'unknown' && errors[0]?.kind === 'start-failed' && { kind: 'ended' }),
  certainty: 'proven',
  servers: [server],
  evidence: [lastLineEvidence(errors, (name) => t('{0} failed to start', name)), config],
});

/**
 * Returns the server, and its peers that may be unavailable too. Without a leader, the fault may be at either
 * end.
 */
export function suspectedServers(
  outage: ServerOutage,
  peers: readonly (Server | undefined)[],
  cluster: Cluster,
): Server[] {
  const { server } = outage;
  if (leaderDuring(outage, server.timeoutMs, cluster)) return [server];
  const mayBeUnavailable = ({ logs, periods }: Server): boolean =>
    logs.length === 0 || periods.some(({ role }) => role === 'looking');
  return [...new Set([server, ...peers.flatMap((peer) => (peer && mayBeUnavailable(peer) ? peer : []))])];
}

/** Returns the verb phrase for a server whose handshakes failed for `reason`. */
export const handshakeVerbPhrase = (outage: ServerOutage, reason: string): string =>
  isOnlySuspected(outage)
    ? t('failed a handshake with a peer, because {0}', reason)
    : t('could not join, because {0}', reason);

export const handshakeEvidence = (lines: readonly Message[]): Evidence | undefined =>
  lastLineEvidence(lines, (name) => t('Failed handshake on {0}', name));

export const lookInPeerLogs = (): string =>
  t(
    'Look for these connections in the logs of the peers. If they never arrived, check the proxy or firewall in between.',
  );

/** ZOOKEEPER-4986 turned the lookup off, so certificates that list only host names stopped working. */
export const reverseDnsNote = ({ members }: Deployment): string | false =>
  members.some(({ version }) => version && hasChange(version, ['3.10.0'])) &&
  t(
    "From ZooKeeper 3.10 without FIPS mode, a certificate must list its server's IP address, unless the peers have ssl.quorum.allowReverseDnsLookup=true.",
  );

/** `mayListen` is false if that port is closed by now, as the quorum port of a former leader is. */
export const openPortsFix =
  (from: Server, address: PeerAddress, mayListen = true): Advice =>
  () => [
    t(
      'Allow the election and quorum ports between all servers, in both directions (firewall, security group, NetworkPolicy).',
    ),
    {
      ...checkPort(from, address),
      ...(!mayListen && {
        text: t(
          'It worked if a connection from {0} to {1} no longer times out. It is refused while that server is not the leader.',
          serverName(from),
          showAddress(address),
        ),
      }),
    },
  ];

/** Builds the guess for connections that failed, if nothing shows that the other end was there to accept them. */
export const connectionGuess = (
  from: Server,
  address: PeerAddress,
): Required<Pick<Guess, 'label' | 'suspects' | 'checks'>> => ({
  label: t('No connection to port {0}', address.port),
  suspects: t('a peer that was down or stalled, a wrong or old address, a network fault, or a firewall'),
  checks: () => [
    t(
      'Check in the log of the server at {0} whether it was running at that time, and had that address.',
      showAddress(address),
    ),
    {
      ...checkPort(from, address),
      text: t(
        'Test the port from {0}. Only the leader listens on the quorum port. If a listening port cannot be reached, check the route and the firewalls.',
        serverName(from),
      ),
    },
  ],
});

/**
 * Adds advice for Kubernetes if the hosts may be pods. By default, a pod's name resolves only while the pod
 * is ready.
 */
export const podNameNote = (deployment: Deployment, hosts: readonly string[]): string | false =>
  (hosts.length === 0 ||
    hosts.some((host) => /\.svc\b|-\d+\./.test(host)) ||
    deployment.members.some(({ launcher }) => launcher?.kind === 'pod')) &&
  t(
    'In Kubernetes, check the cluster domain and set publishNotReadyAddresses: true on the headless service.',
  );
