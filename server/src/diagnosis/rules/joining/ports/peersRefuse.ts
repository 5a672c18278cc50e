import { t } from '#translate';
import { findListener } from '../../../../advice/inspect.ts';
import { checkServing } from '../../../../advice/restart.ts';
import type { Cluster, Server } from '../../../../facts/cluster.ts';
import { messagesSinceLastJoin } from '../../../../facts/excerpts/shortExcerpts.ts';
import { ALL_TIME, type Message, messagesOf } from '../../../../facts/messages/messages.ts';
import { thrownBy } from '../../../../facts/messages/stackTrace.ts';
import { capitalised, formatServerList, serverName } from '../../../../facts/names.ts';
import { lastAddressIn, showAddress } from '../../../../facts/peers/addresses.ts';
import { blockingDials, peersOf } from '../../../../facts/peers/dials.ts';
import {
  neverJoined,
  joinLogOf,
  filterByKind,
  peerIdOf,
  elapsedMs,
} from '../../../../facts/peers/joinLog.ts';
import { isRunning } from '../../../../facts/peers/peers.ts';
import { MAX_NORMAL_STARTUP_MS } from '../../../../facts/state/outages/statedOutages.ts';
import { periodBegunBy, periodsInRole } from '../../../../facts/state/roles/periods.ts';
import type { Instant } from '../../../../log/instant.ts';
import { NETWORK_FAILURES } from '../../../../zookeeper/exceptions/networkFailures.ts';
import type { ExcerptRule } from '../../../excerptRule.ts';
import { problemFields, messageGroupOf } from '../../../repeats.ts';
import { dialEvidence } from '../findingParts.ts';

const anySuspect = (): string => t('ZooKeeper not running there, or listening on another address');

export const peersRefuse: ExcerptRule = {
  id: 'unreachable-port/refused',
  kind: 'network',
  blocksJoining: true,
  dependsOnLeader: true,
  doc: {
    title: 'Nothing listens on the election ports of the peers',
    evidence:
      'Until the log ends, so many peers refuse connections that no quorum is left, and no log shows them down. In a short excerpt, one refusal is enough.',
    fix: 'Check that the peers are running, and on which address they listen (`ss -ltn`).',
  },
  async whyNotJoined(outage, cluster) {
    const dials = await blockingDials(outage, cluster, 'refused');
    const peers = peersOf(dials);
    const last = dials.at(-1);
    const isLong = elapsedMs(dials) >= 2 * outage.server.timeoutMs;
    if (!last || !isLong || !neverJoined(outage)) return undefined;
    // If a peer logged why it does not listen, another rule reports that.
    const { others } = await joinLogOf(outage, cluster);
    if (filterByKind(others, 'election-listener-failed', 'start-failed').length > 0) return undefined;
    const wereRunning = peers.every((peer) => isRunning(peer, last.at));
    return {
      certainty: 'possible',
      guess: {
        suspects: wereRunning
          ? t('ZooKeeper listening on another address there, or a firewall')
          : anySuspect(),
      },
      servers: peers,
      label: t('Refused by peers'),
      verbPhrase: t('could not reach {0} (connection refused)', formatServerList(peers)),
      verbPhraseForAll: () => t('could not reach their peers (connection refused)'),
      fix: (deployment) => [
        findListener(
          t(
            'Check that ZooKeeper runs on {0}, and that it listens on port {1} and not only on loopback.',
            formatServerList(peers),
            last.address.port,
          ),
          last.address.port,
          peers,
        ),
        checkServing(deployment, [outage.server]),
      ],
      evidence: [dialEvidence(dials)],
    };
  },
  async inExcerpt(server, cluster) {
    const dials = await withoutThoseBeforeJoin(
      await messagesSinceLastJoin(server, ['peer-unreachable']),
      cluster,
    );
    const refused = messageGroupOf(
      dials.filter((dial) => thrownBy(dial)?.failure === NETWORK_FAILURES.refused),
    );
    if (!refused) return undefined;
    const addresses = refused.all.flatMap(({ text }) => lastAddressIn(text) ?? []);
    const ids = [...new Set(refused.all.map(({ fields }) => Number(fields['peerMyid'])))];
    const peers = formatServerList(ids.sort((a, b) => a - b).map((myid) => ({ node: '', myid })));
    const name = serverName(server);
    const [address] = addresses;
    return {
      ...problemFields(refused, t('{0} could not reach {1}', name, peers)),
      certainty: 'possible',
      servers: [],
      guess: { suspects: anySuspect() },
      label: t('Refused by peers'),
      sentences: [
        t('{0} could not reach the election port of {1} (connection refused).', capitalised(name), peers),
        t('While servers start one after the other, this is normal.'),
      ],

      fix: () => [
        findListener(
          t(
            'Check that ZooKeeper runs on {0}, and that it listens on {1}. If it does not run, its own log says why.',
            peers,
            address ? showAddress(address) : t('the address in its server.N line'),
          ),
          address?.port,
          [],
        ),
        t(
          'If it listens on a loopback address, make its own server.N line resolve to an address that its peers can reach (check /etc/hosts).',
        ),
      ],
    };
  },
};

/**
 * Drops the failed attempts to connect to a peer that was starting or about to, and those before the last time that either server
 * found a leader. At level WARN, that shows only as the zxid warning about the first proposal.
 */
async function withoutThoseBeforeJoin(dials: readonly Message[], { servers }: Cluster): Promise<Message[]> {
  const joinedAt = new Map<number | undefined, number>();
  for (const server of servers) {
    const joined = (
      await messagesOf(server, ['role-following', 'role-leading', 'zxid-expected-after-joining'], ALL_TIME)
    ).at(-1);
    if (joined) joinedAt.set(server.myid, joined.at);
  }
  const joinsFrom = (myid: number | undefined, at: number): boolean => {
    const joined = joinedAt.get(myid);
    return joined !== undefined && joined >= at;
  };
  const isStartingAt = (peer: Server, at: Instant): boolean =>
    periodBegunBy(peer, at)?.role === 'starting' ||
    periodsInRole(peer, 'starting').some(({ from }) => at <= from && from - at <= MAX_NORMAL_STARTUP_MS);
  const wasStarting = (dial: Message): boolean =>
    servers.some((peer) => peer.myid === peerIdOf(dial) && isStartingAt(peer, dial.at));
  return dials.filter(
    (dial) =>
      !joinsFrom(dial.server.myid, dial.at) && !joinsFrom(peerIdOf(dial), dial.at) && !wasStarting(dial),
  );
}
