import { t } from '#translate';
import { restartChangedServers } from '../../../advice/restart.ts';
import { withEnglishErrors } from '../../../zookeeper/exceptions/systemErrors.ts';
import { periodAt, type Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { type Message, messagesOf } from '../../../facts/messages/messages.ts';
import { serverName } from '../../../facts/names.ts';
import type { Interval } from '../../../log/instant.ts';
import type { Rule } from '../../rule.ts';

/** The minimum number of broken connections. Fewer are normal while a peer restarts. */
const MIN_BROKEN_CONNECTIONS = 3;
/** Istio's sidecar forwards inbound connections from this address. */
const SIDECAR = /\/127\.0\.0\.6:\d/;

export const proxy: Rule = {
  id: 'network/proxy',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'A proxy or service mesh closes the election connections',
    evidence:
      "Connections to a peer's election port open, and are then reset again and again before any vote arrives. It is likely if the peer runs but never sees them, or if connections come from Istio's address 127.0.0.6.",
    lookalike:
      'A peer that closes the connections itself, as after a failed handshake. Its log then shows that it received them.',
    fix: 'Exclude the quorum and election ports from the mesh (`traffic.sidecar.istio.io/excludeInboundPorts` and `excludeOutboundPorts`), or set `quorumListenOnAllIPs=true`. Then [restart](#restart) the servers. Without a proxy, the log of the peer shows why it closes them.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const kinds = ['peer-connection-broken', 'vote-received', 'peer-unreachable', 'peer-connecting'] as const;
    const messages = await messagesOf(server, kinds, outage);
    const sidecar = messages.find(({ kind, text }) => kind === 'peer-connecting' && SIDECAR.test(text));
    for (const [myid, peerMessages] of Map.groupBy(messages, ({ fields }) => fields['peerMyid'])) {
      const first = peerMessages[0] as Message;
      const last = peerMessages.at(-1) as Message;
      if (
        typeof myid !== 'number' ||
        peerMessages.length < MIN_BROKEN_CONNECTIONS ||
        !peerMessages.every(wasClosedByPeer)
      )
        continue;
      const peer = cluster.servers.find((other) => other.myid === myid && other.coverage === 'complete');
      const peerView = peer && (await peerViewOf(peer, { from: first.at, to: last.at }));
      if (peerView === 'own-fault') continue;
      const peerName = t('server {0}', myid);
      return {
        certainty: peerView === 'nothing' || sidecar ? 'likely' : 'possible',
        guess: {
          label: t('Election connection closed'),
          verbPhrase: t('got no votes from {0}', peerName),
          suspects: t('a proxy or service mesh, or a peer that closes the connections itself'),
          checks: () =>
            t(
              'Look for these connections in the log of {0}. If they never arrived, check whether a proxy or service mesh handles the quorum and election ports.',
              peerName,
            ),
        },
        servers: peer ? [server, peer] : [server],
        label: t('Proxy or service mesh'),
        verbPhrase: t('was cut off from {0} by a proxy or service mesh', peerName),
        detail: t(
          'Its election connection was accepted and then closed {0} times, and no vote arrived.',
          peerMessages.length,
        ),
        fix: (deployment, servers) => [
          t(
            'Exclude the quorum and election ports from the service mesh or proxy, or set quorumListenOnAllIPs=true on all servers. If there is no proxy, the log of {0} shows why it closes the connections.',
            peerName,
          ),
          restartChangedServers(deployment, servers),
        ],
        evidence: [
          asEvidence(
            first,
            t('the connection from {0} to {1} was closed', serverName(server), peerName),
            peerMessages.length,
          ),
          asEvidence(sidecar, t('a connection came through an Istio sidecar')),
        ],
      };
    }
    return undefined;
  },
};

const wasClosedByPeer = ({ kind, exceptions: [thrown] }: Message): boolean =>
  kind === 'peer-connection-broken' &&
  (thrown?.type === 'EOFException' ||
    withEnglishErrors(thrown?.message ?? '').startsWith('Connection reset'));

/**
 * Checks the peer's log for the broken connections. Returns `own-fault` if the peer was down or received
 * them, so that no proxy is to blame. Returns `nothing` if it ran but never saw them, and undefined if its
 * log does not cover the span.
 */
async function peerViewOf(peer: Server, span: Interval): Promise<'own-fault' | 'nothing' | undefined> {
  const periods = peer.periods.filter(({ from, to }) => from <= span.to && to >= span.from);
  if (periods.some(({ role }) => role === 'down')) return 'own-fault';
  const received = await messagesOf(peer, ['peer-connecting', 'election-handshake-failed'], span);
  if (received.length > 0) return 'own-fault';
  return periodAt(peer, span.from) && periodAt(peer, span.to) ? 'nothing' : undefined;
}
