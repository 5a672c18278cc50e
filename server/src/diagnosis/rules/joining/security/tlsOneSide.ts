import { t } from '#translate';
import { unavailableAmong, serversOf, type Deployment } from '../../../../advice/deployment.ts';
import { restart, restartChangedServers } from '../../../../advice/restart.ts';
import { changeSetting } from '../../../../advice/settings.ts';
import type { Steps } from '../../../../advice/step.ts';
import type { Cluster, Server } from '../../../../facts/cluster.ts';
import { type Evidence, asEvidence } from '../../../../facts/evidence.ts';
import { formatServerList, serverName } from '../../../../facts/names.ts';
import { type HandshakeFailure, isTlsHello, tlsFailures } from '../../../../facts/peers/handshakes.ts';
import { joinLogOf, filterByKind, fullText } from '../../../../facts/peers/joinLog.ts';
import { startupOf } from '../../../../facts/peers/peers.ts';
import { settingsOf } from '../../../../facts/setup/settings.ts';
import type { Instant } from '../../../../log/instant.ts';
import type { Rule } from '../../../rule.ts';
import { configEvidence, suspectedServers, handshakeVerbPhrase, handshakeEvidence } from '../findingParts.ts';

/** Whether a server uses TLS towards its peers, and the line that shows it. */
interface TlsMode {
  readonly server: Server;
  readonly isOn: boolean;
  readonly evidence: Evidence | undefined;
}

async function tlsModeOf(server: Server, at: Instant, cluster: Cluster): Promise<TlsMode | undefined> {
  const line = (await startupOf(server, at)).findLast(({ text }) => text.endsWith('quorum communication'));
  if (line)
    return {
      server,
      isOn: !line.text.includes('insecure'),
      evidence: asEvidence(line, t('TLS mode of {0}', serverName(server))),
    };
  const settings = settingsOf(server, cluster);
  const isOn = settings?.values.get('sslQuorum')?.value.toLowerCase() === 'true';
  return settings?.isOwn ? { server, isOn, evidence: undefined } : undefined;
}

/**
 * True if a failure shows TLS only on the server that logged it, false if only on its peer. Undefined if it
 * shows neither.
 */
function usesTlsLocally(line: HandshakeFailure): boolean | undefined {
  if (isTlsHello(line)) return false;
  return /nrecognized SSL message|Blocked insecure/.test(fullText(line)) ? true : undefined;
}

export const tlsOneSide: Rule = {
  id: 'tls/quorum-one-side',
  kind: 'network',
  blocksJoining: true,
  doc: {
    title: 'TLS is on at only one end',
    evidence:
      'The servers log different modes (`Using TLS encrypted` and `Using insecure (non-TLS) quorum communication`), or one reads a TLS record as a huge server id.',
    lookalike:
      'A port scanner that tries TLS, or a plain TCP probe. The TLS mode that the server logged or has configured must agree with the error.',
    fix: 'Set `sslQuorum` on the server that is out as on those in the quorum, and [restart](#restart) only that server. To move a whole ensemble to TLS, follow the three rounds of "Upgrading existing non-TLS cluster" in the administrator\'s guide while all servers are up.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const failures = await tlsFailures(outage, cluster);
    const { votes, own } = await joinLogOf(outage, cluster);
    const isStuck =
      outage.isOpen &&
      votes.length === 0 &&
      filterByKind(own, 'peer-connection-yielded', 'peer-connection-broken').length > 2;
    if (failures.length === 0 && !isStuck) return undefined;
    const at = failures.at(-1)?.at ?? outage.to;
    const ownMode = await tlsModeOf(server, at, cluster);
    const modes = await Promise.all(cluster.servers.map((other) => tlsModeOf(other, at, cluster)));
    const differing = modes.flatMap((mode) => (ownMode && mode && mode.isOn !== ownMode.isOn ? mode : []));
    const mismatchLines = failures.filter((line) => usesTlsLocally(line) !== undefined);
    const lastMismatch = mismatchLines.at(-1);
    if (differing.length === 0 && (!lastMismatch || mismatchLines.length < 2)) return undefined;
    const isOn = lastMismatch
      ? usesTlsLocally(lastMismatch) === (lastMismatch.server === server)
      : ownMode?.isOn;
    // A plain TCP probe from a peer's host looks the same, and a scanner may try TLS.
    if (ownMode && ownMode.isOn !== isOn) return undefined;
    const peers =
      differing.length > 0
        ? differing.map((mode) => mode.server)
        : mismatchLines.flatMap((line) => (line.server === server ? (line.peer ?? []) : line.server));
    const names = [
      serverName(server),
      peers.length > 0 ? formatServerList([...new Set(peers)]) : t('its peer'),
    ];
    const [nameWithTls = '', nameWithoutTls = ''] = isOn ? names : names.reverse();
    return {
      certainty: failures.length > 0 && peers.length > 0 ? 'proven' : 'likely',
      servers: suspectedServers(outage, peers, cluster),
      label: t('TLS on one side only'),
      verbPhrase: handshakeVerbPhrase(
        outage,
        t('TLS is on at {0} and off at {1}', nameWithTls, nameWithoutTls),
      ),
      fix: (deployment, servers) => {
        if (servers.length === 1) return alignTlsWithPeers(deployment, servers, isOn === true);
        const isOnlyOneDown =
          unavailableAmong(deployment, servers).length === 1 &&
          deployment.hasQuorumWithout([server]) === true;
        return alignTlsWithPeers(deployment, isOnlyOneDown ? [server] : undefined, isOn === true);
      },
      evidence: [
        handshakeEvidence(lastMismatch ? mismatchLines : failures),
        ownMode?.evidence,
        differing[0]?.evidence,
        configEvidence(server, 'sslQuorum', cluster),
      ],
    };
  },
};

/**
 * Advises changing only the servers that differ (`outliers`), because restarting the others would cost the
 * quorum.
 */
function alignTlsWithPeers(
  deployment: Deployment,
  outliers: readonly Server[] | undefined,
  isOn: boolean,
): Steps {
  if (!outliers)
    return [
      t(
        'Set sslQuorum to the same value on all servers. If some have a quorum, change only the others. TLS needs the ssl.quorum key store and trust store.',
      ),
      restartChangedServers(deployment, serversOf(deployment.members)),
    ];
  const note = isOn
    ? t(
        'Its quorum traffic is then unencrypted, like that of its peers. To move all servers to TLS later, follow the three rounds of "Upgrading existing non-TLS cluster" in the administrator\'s guide.',
      )
    : t(
        'Give it ssl.quorum.keyStore.location and ssl.quorum.trustStore.location with their passwords, as its peers have them.',
      );
  return [
    changeSetting(deployment, outliers, 'sslQuorum', !isOn, {
      skipVersionCheck: true,
      note,
      risk: isOn ? 'security' : undefined,
    }),
    restart(deployment, outliers),
  ];
}
