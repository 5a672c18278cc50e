import { t } from '#translate';
import { periodAt, type Server } from '../../../../facts/cluster.ts';
import { serverName } from '../../../../facts/names.ts';
import { showAddress } from '../../../../facts/peers/addresses.ts';
import { type Dial, dialsOf } from '../../../../facts/peers/dials.ts';
import {
  isFromLeader,
  neverJoined,
  joinLogOf,
  filterByKind,
  peerIdOf,
  persists,
  elapsedMs,
} from '../../../../facts/peers/joinLog.ts';
import { isRunning, listenerOf } from '../../../../facts/peers/peers.ts';

import { firstIndexWhere } from '../../../../log/bisect.ts';
import { cached } from '../../../../log/cached.ts';
import { certaintyIf } from '../../../certainty.ts';
import type { Rule } from '../../../rule.ts';
import {
  connectionGuess,
  dialEvidence,
  suspectedServers,
  lastLineEvidence,
  openPortsFix,
} from '../findingParts.ts';

/** Whether the peer hung in an fsync. A leader that steps down then has closed its port, but still votes as one. */
const isInFsync = ({ peer, at }: Dial): boolean => {
  const fsyncs = peer ? fsyncsOf(peer) : [];
  const next = fsyncs[firstIndexWhere(fsyncs, (each) => each.at >= at - FSYNC_MARGIN_MS)];
  return next !== undefined && next.at - (next.ms ?? 0) <= at;
};

/** The time that a leader needs to step down after its fsync. */
const FSYNC_MARGIN_MS = 1_000;

const fsyncsOf = cached(({ troubles }: Server) =>
  troubles.filter(({ category }) => category === 'disk-slow'),
);

export const quorumBlocked: Rule = {
  id: 'unreachable-port/quorum',
  kind: 'network',
  blocksJoining: true,
  dependsOnLeader: true,
  doc: {
    title: "The leader's quorum port is blocked",
    evidence:
      'Votes arrive on the election port, but connections to the quorum port (usually 2888) keep failing.',
    lookalike:
      "A leader that stalled, or a host name that resolves to an old address. A firewall is named only if the leader's own log shows it at that address, or if connections time out until the log ends while its votes arrive.",
    fix: 'Open the quorum port between all servers. Only the leader listens on it, so test against the leader.',
  },
  async whyNotJoined(outage, cluster) {
    const { server } = outage;
    const { own, votes } = await joinLogOf(outage, cluster);
    const { election, quorum } = await dialsOf(outage, cluster);
    const leaderVotes = votes.filter(isFromLeader);
    // A refused connection counts only once the peer was leading, because a newly elected server has not
    // opened its quorum port yet.
    const isLeading = ({ peer, at }: Dial): boolean =>
      leaderVotes.some((vote) => vote.at < at && peerIdOf(vote) === peer?.myid);
    const failed = quorum.filter(
      (dial) =>
        (dial.failure === 'blocked' || (dial.failure === 'refused' && isLeading(dial))) &&
        isRunning(dial.peer, dial.at) !== false &&
        !(dial.failure === 'refused' && isInFsync(dial)),
    );
    // The last attempts may follow a repair, and go to another address.
    const [dials = []] = [...Map.groupBy(failed, ({ address }) => showAddress(address)).values()].sort(
      (a, b) => b.length - a.length,
    );
    const first = dials[0];
    const last = dials.at(-1);
    if (!first || !last || !persists(dials, outage)) return undefined;
    const { peer = last.peer, address } = first;
    const laterVotes = votes.filter((vote) => vote.at >= first.at && (!peer || peerIdOf(vote) === peer.myid));
    const hasConnected = filterByKind(own, 'leader-connected', 'getting-diff', 'getting-snapshot').some(
      ({ at }) => at > first.at && (at < last.at || neverJoined(outage)),
    );
    const isWholeHostUnreachable = election.some(
      (dial) => dial.at > last.at && dial.address.ip === address.ip,
    );
    const didVotesArrive = laterVotes.some(
      (vote) => vote.at < last.at || (neverJoined(outage) && isFromLeader(vote)),
    );
    // Each new attempt to connect to the leader follows an election. That shows that votes arrive, even in a
    // log without INFO lines.
    const wasElectedAgain =
      first.address.ip === address.ip &&
      elapsedMs(dials) >= server.timeoutMs &&
      filterByKind(own, 'learner-lost-leader').some(({ at }) => at > first.at && at < last.at);
    if (!(didVotesArrive || wasElectedAgain) || hasConnected || isWholeHostUnreachable) return undefined;
    // A host name may resolve to an old address, and a refused connection may be due to a wrong port.
    const isRightHost = !address.name || (await listenerOf(peer, last.at))?.address.ip === address.ip;
    const isBlocked = last.failure === 'blocked';
    const isProven = isRightHost && isBlocked && isRunning(peer, last.at) === true;
    // A leader that stalls has closed its port, while its old votes still arrive.
    const wasPortOpen = isBlocked
      ? didVotesArrive && neverJoined(outage)
      : peer !== undefined &&
        isRunning(peer, last.at) === true &&
        periodAt(peer, last.at)?.role === 'leading';
    const hasSteppedDown =
      peer !== undefined && /^(?:following|observing)$/.test(peer.periods.at(-1)?.role ?? '');
    const leader = peer ? serverName(peer) : t('the leader');
    const observed = t('could not reach the quorum port {0} of {1}', address.port, leader);
    return {
      certainty: certaintyIf({ proven: isProven, likely: isRightHost && wasPortOpen }),
      guess: { ...connectionGuess(server, address), verbPhrase: observed },
      servers: suspectedServers(outage, [peer], cluster),
      label: t('Port {0} blocked', address.port),
      verbPhrase: isProven
        ? observed
        : t(
            'could not reach the quorum port {0} of {1}, probably because of a firewall or a wrong address',
            address.port,
            leader,
          ),
      hedgedTexts: ['verbPhrase'],
      verbPhraseForAll: () => t('could not reach the quorum port {0} of the leader', address.port),
      detail: t('Votes still passed on the election port.'),
      fix: openPortsFix(server, address, !hasSteppedDown),
      evidence: [
        dialEvidence(dials),
        lastLineEvidence(laterVotes, (name) => t('{0} still received votes on the election port', name)),
      ],
    };
  },
};
