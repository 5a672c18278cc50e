import { t } from '#translate';
import { editServerLines } from '../../../../advice/members.ts';
import { checkServing, restart } from '../../../../advice/restart.ts';

import type { Cluster, Server } from '../../../../facts/cluster.ts';
import { capitalised, serverName } from '../../../../facts/names.ts';
import type { ServerOutage } from '../../../../facts/state/outages/outages.ts';
import {
  type PeerAddress,
  isLoopback,
  lastAddressIn,
  showAddress,
  WILDCARD,
} from '../../../../facts/peers/addresses.ts';
import { type Dial, dialsToLivePeers } from '../../../../facts/peers/dials.ts';
import { isFromLeader, joinLogOf, peerIdOf, persists, elapsedMs } from '../../../../facts/peers/joinLog.ts';
import { listenerOf, serverWithId } from '../../../../facts/peers/peers.ts';
import { isSameNetwork } from '../../../../facts/peers/sightings.ts';
import { settingsOf } from '../../../../facts/setup/settings.ts';
import type { OutageFinding, Rule } from '../../../rule.ts';
import { configEvidence, dialEvidence, lastLineEvidence, listenerEvidence } from '../findingParts.ts';
import { natGuess } from '../nat.ts';

/**
 * Returns the election address in a server's own zoo.cfg. It is needed if the log begins after the server's
 * start.
 */
function configuredAddress(server: Server, cluster: Cluster): PeerAddress | undefined {
  const settings = settingsOf(server, cluster);
  const [entry, second] = settings?.isOwn ? settings.servers.filter(({ id }) => id === server.myid) : [];
  return entry && !second ? lastAddressIn(`${entry.host}:${entry.electionPort}`) : undefined;
}

export const wrongAddress: Rule = {
  id: 'config-mismatch/peer-address',
  kind: 'network',
  blocksJoining: true,
  needsRestart: true,
  doc: {
    title: 'A server.N line has the wrong address',
    evidence:
      'A server keeps connecting to an IP address or election port other than the one on which that peer listens. Or the votes of the leader keep arriving under another id, as when two addresses are swapped.',
    lookalike:
      'A blocked port behind NAT or a port mapping. That remains possible unless both addresses are in one network, or a third server lists the address on which the peer listens.',
    fix: 'Correct that line in the [server list](#change-the-server-list) of the server that connects, and [restart](#restart) it.',
  },
  async whyNotJoined(outage, cluster) {
    const dials = await dialsToLivePeers(outage, cluster);
    for (const dial of new Map(dials.map((attempt) => [attempt.peer, attempt])).values()) {
      const { server, peer, address, kind } = dial;
      const failed = dials.filter((other) => other.peer === peer);
      if (!peer || elapsedMs(failed) < server.timeoutMs) continue;
      const listener = await listenerOf(peer, dial.at);
      const actual = listener?.address ?? configuredAddress(peer, cluster);
      if (!actual) continue;
      const { ip = WILDCARD, port } = actual;
      const isOtherHost =
        !address.name &&
        ![address.ip, ip].some((host) => host === WILDCARD || isLoopback(host)) &&
        ip !== address.ip;
      if (!isOtherHost && (kind !== 'peer-unreachable' || port === address.port)) continue;
      const mayBeNat = !isSameNetwork(ip, address.ip) && !isListedElsewhere(dial, actual, cluster);
      return {
        certainty: mayBeNat ? 'possible' : 'likely',
        guess: natGuess(address, peer),
        servers: [server],
        label: t('Wrong peer address'),
        verbPhrase: t('could not join because of a wrong address in zoo.cfg'),
        detail: t(
          '{0} is expected at {1}, but listens on {2}.',
          capitalised(serverName(peer)),
          showAddress(address),
          showAddress(actual),
        ),

        fix: (deployment) => [
          editServerLines(
            deployment,
            [server],
            t(
              'Correct the server.{0} line on {1}, as the other servers have it. Keep the rest of the line.',
              peer.myid ?? 'N',
              serverName(server),
            ),
          ),
          restart(deployment, [server], checkServing(deployment, [outage.server])),
        ],
        evidence: [
          dialEvidence(failed),
          listenerEvidence(listener) ?? configEvidence(peer, peer, cluster),
          configEvidence(server, peer, cluster),
        ],
      };
    }
    return findSwappedAddresses(outage, cluster);
  },
};

/** Whether a third server's zoo.cfg lists the address on which the peer listens, which rules out NAT. */
const isListedElsewhere = ({ server, peer }: Dial, { ip, port }: PeerAddress, cluster: Cluster): boolean =>
  cluster.servers.some((other) => {
    const settings = other === server || other === peer ? undefined : settingsOf(other, cluster);
    const entry = settings?.isOwn ? settings.servers.find(({ id }) => id === peer?.myid) : undefined;
    return entry?.electionPort === port && (ip === WILDCARD || entry.host === ip);
  });

/**
 * Detects swapped addresses. A vote is logged under the id whose address was dialed. A leader always votes
 * for itself, so its vote shows which server really answered.
 */
async function findSwappedAddresses(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<OutageFinding | undefined> {
  const { server } = outage;
  const { votes } = await joinLogOf(outage, cluster);
  const mismatchedVotes = votes.filter(
    (vote) => isFromLeader(vote) && vote.fields['votedMyid'] !== peerIdOf(vote),
  );
  const last = mismatchedVotes.at(-1);
  const dialedId = last && peerIdOf(last);
  const answeringId = last?.fields['votedMyid'];
  if (dialedId === undefined || typeof answeringId !== 'number') return undefined;
  // The mismatch must persist, because a server that has just won may still send its previous vote.
  if (elapsedMs(mismatchedVotes) < server.timeoutMs || !persists(mismatchedVotes, outage)) return undefined;
  return {
    certainty: 'likely',
    servers: [server],
    label: t('Wrong peer address'),
    verbPhrase: t('could not join because of a wrong address in zoo.cfg'),
    detail: t('Server {0} answered at the address in its server.{1} line.', answeringId, dialedId),
    fix: (deployment) => [
      editServerLines(
        deployment,
        [server],
        t(
          'Compare the server.{0} and server.{1} lines on {2} with those of the other servers, and correct them. If they are the same, check what their host names resolve to.',
          dialedId,
          answeringId,
          serverName(server),
        ),
      ),
      restart(deployment, [server]),
    ],
    evidence: [
      lastLineEvidence(mismatchedVotes, (name) =>
        t('{0} got a vote for server {1} from the address of server {2}', name, answeringId, dialedId),
      ),
      configEvidence(server, serverWithId(dialedId, cluster), cluster),
    ],
  };
}
