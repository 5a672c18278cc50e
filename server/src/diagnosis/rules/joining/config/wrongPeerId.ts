import { t } from '#translate';
import { restartChangedServers } from '../../../../advice/restart.ts';
import { serverName } from '../../../../facts/names.ts';
import { isLoopback, lastAddressIn } from '../../../../facts/peers/addresses.ts';
import { dialsOf, peersOf } from '../../../../facts/peers/dials.ts';
import { filterByKind, joinLogOf, peerIdOf, persists } from '../../../../facts/peers/joinLog.ts';
import { only } from '../../../../log/lists.ts';
import type { Rule } from '../../../rule.ts';
import { dialEvidence, lastLineEvidence } from '../findingParts.ts';

export const wrongPeerId: Rule = {
  id: 'config-mismatch/peer-myid',
  kind: 'network',
  doc: {
    title: "A host votes with another server's id",
    evidence:
      'The only election connections come from the address of one server, and all votes carry the id of another, whose own address cannot be reached.',
    lookalike: 'NAT, which changes the source address. That address is then in no server.N line.',
    fix: 'Make `myid` on each host match its line in the [server list](#change-the-server-list), and [restart](#restart) the servers that you changed.',
  },
  async whyNotJoined(outage, cluster) {
    const { own, votes } = await joinLogOf(outage, cluster);
    const { election, quorum } = await dialsOf(outage, cluster);
    const calls = filterByKind(own, 'peer-connecting');
    const ip = only([...new Set(calls.map(({ text }) => lastAddressIn(text)?.ip))]);
    const votedId = only([...new Set(votes.map(peerIdOf))]);
    const owner = only(peersOf(election.filter(({ address }) => address.ip === ip)));
    if (!ip || isLoopback(ip) || votedId === undefined || !owner || owner.myid === votedId) return undefined;
    const listedIp = election.find(({ peer }) => peer?.myid === votedId)?.address.ip;
    const failures = quorum.filter(({ address }) => address.ip === listedIp);
    // Votes before the first incoming connection came over one that this server had opened.
    if (!listedIp || (votes[0]?.at ?? 0) < (calls[0]?.at ?? 0) || !persists(failures, outage))
      return undefined;
    return {
      certainty: 'likely',
      servers: [owner],
      label: t('Wrong myid'),
      verbPhrase: t('could not join, probably because myid and the server.N lines disagree'),
      hedgedTexts: ['verbPhrase'],
      detail: t('{0} is listed as {1}, but votes as server {2}.', ip, serverName(owner), votedId),
      fix: (deployment) => [
        t('Compare myid on {0} with the server.N lines of all servers, and correct whichever is wrong.', ip),
        restartChangedServers(deployment, [outage.server]),
      ],
      evidence: [
        lastLineEvidence(calls, (name) => t('{0} got a connection from {1}', name, ip)),
        dialEvidence(failures),
      ],
    };
  },
};
