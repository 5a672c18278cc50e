import { t } from '#translate';
import { restart } from '../../../../advice/restart.ts';
import { changeSetting } from '../../../../advice/settings.ts';
import { formatServerList } from '../../../../facts/names.ts';
import { dialsOf, peersOf } from '../../../../facts/peers/dials.ts';
import { joinLogOf, filterByPattern, peerIdOf, elapsedMs } from '../../../../facts/peers/joinLog.ts';
import { versionOf } from '../../../../facts/setup/versions.ts';
import { longestElection } from '../../../../facts/state/outages/elections.ts';
import { hasChange } from '../../../../zookeeper/version.ts';
import type { Rule } from '../../../rule.ts';
import { dialEvidence } from '../findingParts.ts';

/** From these releases, a server connects to its peers in parallel. */
const PARALLEL_DIALS = ['3.5.8', '3.6.1'];
/** The minimum number of connect timeouts. A single one delays an election by only 5 s, which is normal. */
const MIN_TIMEOUTS = 3;

export const slowElection: Rule = {
  id: 'unreachable-port/slow-election',
  kind: 'network',
  doc: {
    title: 'An unreachable peer slows down the election',
    evidence:
      'Before 3.5.8 and 3.6.1: connections to a minority of the peers keep timing out during a long election, although a quorum is voting.',
    lookalike: 'A missing quorum, without which no election ends. Votes from a majority rule that out.',
    fix: 'Lower `cnxTimeout`, or upgrade. In Kubernetes, use a headless service, whose names do not point to missing pods.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const election = longestElection(outage);
    if (!election) return undefined;
    const timeouts = filterByPattern((await dialsOf(outage, cluster)).election, /connect timed out/i).filter(
      ({ at }) => election.from <= at && at <= election.to,
    );
    const [first] = timeouts;
    if (!first || timeouts.length < MIN_TIMEOUTS || elapsedMs(timeouts) < server.timeoutMs) return undefined;
    const version = await versionOf(server, cluster, first.at);
    if (!version || hasChange(version, PARALLEL_DIALS)) return undefined;
    // Votes that arrive only as the election ends come from peers that were missing until then.
    const { votes } = await joinLogOf(outage, cluster);
    const early = votes.filter(({ at }) => election.from <= at && at <= election.to - server.timeoutMs);
    const unreachable = peersOf(timeouts);
    const voting = new Set(early.map(peerIdOf));
    const voters = Math.max(cluster.voters, voting.size + unreachable.length + 1);
    if (unreachable.some(({ myid }) => voting.has(myid)) || voting.size + 1 <= voters / 2) return undefined;
    return {
      certainty: 'likely',
      servers: [server],
      label: t('Slow election'),
      verbPhrase: t(
        'was slow to find a leader because its connections to {0} timed out',
        formatServerList(unreachable),
      ),
      fix: (deployment) => [
        t(
          'Find out why connections to {0} time out instead of being refused.',
          formatServerList(unreachable),
        ),
        changeSetting(deployment, 'all', 'cnxTimeout', 1000, {
          note: t('Each unreachable peer then delays the others for 1 s instead of 5 s.'),
        }),
        restart(deployment, 'all'),
      ],
      evidence: [dialEvidence(timeouts)],
    };
  },
};
