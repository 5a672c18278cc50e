import { t } from '#translate';
import { capitalised, formatServerList, serverName } from '../../../../facts/names.ts';
import { isLoopback, lastAddressIn, showAddress, WILDCARD } from '../../../../facts/peers/addresses.ts';
import { blockingDials, type Dial, failedCallbacks, peersOf } from '../../../../facts/peers/dials.ts';
import { elapsedMs } from '../../../../facts/peers/joinLog.ts';
import { lastFailures } from '../../../../facts/peers/lastFailures.ts';
import { isRunning, listenerOf, isListening } from '../../../../facts/peers/peers.ts';
import { beganWithSilence } from '../../../../facts/state/outages/failures.ts';
import { problemFields, messageGroupOf } from '../../../repeats.ts';
import type { Rule } from '../../../rule.ts';
import {
  connectionGuess,
  dialEvidence,
  suspectedServers,
  listenerEvidence,
  openPortsFix,
} from '../findingParts.ts';

export const electionBlocked: Rule = {
  id: 'unreachable-port/election',
  kind: 'network',
  blocksJoining: true,
  dependsOnLeader: true,
  doc: {
    title: 'The election port is blocked',
    evidence:
      'Connections to the election port (usually 3888) time out or find no route, although their target is not down. A refused connection counts only if the target was listening.',
    lookalike:
      "Hosts that are down, or a cut of the whole link. The peers' logs must show them running, and the outage must not begin with a timeout.",
    fix: 'Open the election and quorum ports between all servers, in both directions: firewall, security group or NetworkPolicy.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    if (beganWithSilence(outage)) return undefined;
    const refused: Dial[] = [];
    for (const dial of await blockingDials(outage, cluster, 'refused'))
      if (isRunning(dial.peer, dial.at) && !isLoopback(dial.address.ip) && (await isListening(dial)))
        refused.push(dial);
    const outgoing = [
      ...(await blockingDials(outage, cluster, 'blocked')),
      ...(elapsedMs(refused) >= server.timeoutMs ? refused : []),
    ];
    const dials = outgoing.length > 0 ? outgoing : await failedCallbacks(outage, cluster, 'blocked');
    const last = dials.at(-1);
    if (!last) return undefined;
    const { port } = last.address;
    const peers = peersOf(outgoing);
    const werePeersRunning = outgoing.length === 0 || peers.every((peer) => isRunning(peer, last.at));
    const listener = await listenerOf(last.peer, last.at);
    // A peer that listens on another address is behind NAT, or the address that was dialed is wrong.
    const mayBeWrongAddress =
      listener?.address.ip !== undefined && ![WILDCARD, last.address.ip].includes(listener.address.ip);
    const isLikely = werePeersRunning && !mayBeWrongAddress && elapsedMs(dials) >= server.timeoutMs;
    const observed =
      outgoing.length === 0
        ? t('could not be reached on its election port {0}', port)
        : t('could not reach the election port {0} of {1}', port, formatServerList(peers));
    const observedForAll = (): string => t('could not reach their peers on the election port {0}', port);
    return {
      certainty: isLikely ? 'likely' : 'possible',
      guess: {
        ...connectionGuess(last.server, last.address),
        verbPhrase: observed,
        verbPhraseForAll: observedForAll,
      },
      servers: suspectedServers(outage, peers, cluster),
      label: t('Port {0} blocked', port),
      verbPhrase: t('{0}, probably because of a firewall', observed),
      verbPhraseForAll: () => t('{0}, probably because of a firewall', observedForAll()),
      hedgedTexts: ['verbPhrase', 'verbPhraseForAll'],
      ...(werePeersRunning && { detail: t('Both ends were running.') }),
      fix: openPortsFix(last.server, last.address),
      evidence: [dialEvidence(dials), listenerEvidence(listener)],
    };
  },
  async problems(cluster) {
    const failures = messageGroupOf(await lastFailures(cluster, 'blocked'));
    const address = failures && lastAddressIn(failures.first.text);
    if (!address) return [];
    const { server } = failures.first;
    const { label, checks, suspects } = connectionGuess(server, address);
    return [
      {
        ...problemFields(failures, t('{0} could not connect', serverName(server))),
        certainty: 'possible',
        guess: { suspects },
        label,
        sentences: [
          t('{0} could not reach a peer at {1}.', capitalised(serverName(server)), showAddress(address)),
        ],
        fix: checks,
      },
    ];
  },
};
