import { t } from '#translate';
import { unavailableAmong } from '../../../advice/deployment.ts';
import { pingServers } from '../../../advice/inspect.ts';
import { restart } from '../../../advice/restart.ts';
import { changeSetting } from '../../../advice/settings.ts';
import { periodAt, type Server } from '../../../facts/cluster.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { lastUnansweredVote } from '../../../facts/links/votes.ts';
import type { Message } from '../../../facts/messages/messages.ts';
import { formatServerList, serverName } from '../../../facts/names.ts';
import { longestElection } from '../../../facts/state/outages/elections.ts';
import { beganWithSilence } from '../../../facts/state/outages/failures.ts';
import { shift } from '../../../log/instant.ts';
import { MINUTE_MS } from '../../../protocol/units.ts';
import type { Rule } from '../../rule.ts';

/** Firewalls and NAT keep an idle connection for at least this long. */
const MIN_IDLE_MS = MINUTE_MS;

export const idleElectionLink: Rule = {
  id: 'network/idle-election-link',
  kind: 'network',
  lacksRootCause: true,
  doc: {
    title: 'An idle election connection was dropped silently',
    evidence:
      'Two servers look for a leader for longer than a timeout. Each hears only its own votes, and neither logs an attempt to connect to the other or an error. The leader was not lost by a timeout, as it would be in a partition. If the previous election was less than a minute ago, the cause is only possible.',
    lookalike:
      'A partition or a blocked election port. The servers then lose the leader by a timeout, or log failed connections.',
    fix: '[Restart](#restart) the servers that are out, which opens new connections. Set `tcpKeepAlive=true` on all servers, and `net.ipv4.tcp_keepalive_time` below the idle timeout of the firewall.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const election = longestElection(outage);
    if (!election || beganWithSilence(outage)) return undefined;
    // Leaves a margin, because two servers begin and end their elections a little apart.
    const span = { from: election.from, to: shift(election.to, -server.pingMs) };
    const isolatedPeers: { peer: Server; vote: Message; ownVote: Message }[] = [];
    for (const peer of cluster.servers) {
      const period = peer === server ? undefined : periodAt(peer, shift(span.from, server.timeoutMs));
      if (period?.role !== 'looking' || period.from > span.from + server.pingMs) continue;
      const overlap = { from: span.from, to: period.to < span.to ? period.to : span.to };
      if (overlap.to - overlap.from < server.timeoutMs) continue;
      const ownVote = await lastUnansweredVote(server, peer, overlap);
      const vote = await lastUnansweredVote(peer, server, overlap);
      if (ownVote && vote) isolatedPeers.push({ peer, vote, ownVote });
    }
    const [first] = isolatedPeers;
    if (!first) return undefined;
    const peers = isolatedPeers.map(({ peer }) => peer);
    const { lostRole } = outage;
    const wasIdle = lostRole.beganBefore ?? election.from - lostRole.from >= MIN_IDLE_MS;
    return {
      certainty: wasIdle ? 'likely' : 'possible',
      guess: {
        verbPhrase: t('could not exchange votes with {0}', formatServerList(peers)),
        verbPhraseForAll: () => t('could not exchange votes'),
        suspects: t('packet loss between them, or a firewall that had dropped their election connection'),
        checks: () => [pingServers(server, peers, cluster)],
      },
      servers: [server, ...peers],
      label: t('Votes lost'),
      verbPhrase: t(
        'could not exchange votes with {0}, probably because a firewall had dropped their idle election connection',
        formatServerList(peers),
      ),
      verbPhraseForAll: () =>
        t('could not exchange votes, probably because a firewall had dropped their idle election connection'),
      hedgedTexts: ['verbPhrase', 'verbPhraseForAll'],
      fix: (deployment, servers) => [
        changeSetting(deployment, 'all', 'tcpKeepAlive', true, {
          note: t('On their hosts, set net.ipv4.tcp_keepalive_time below the idle timeout of the firewall.'),
        }),
        unavailableAmong(deployment, servers).length > 0 &&
          t('A restart opens new connections, so that the election can end.'),
        restart(deployment, 'all'),
      ],
      evidence: [first.ownVote, first.vote].map((vote) =>
        asEvidence(vote, t('{0} heard only its own votes', serverName(vote.server))),
      ),
    };
  },
};
