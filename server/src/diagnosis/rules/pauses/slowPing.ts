import { isPartlyLogged } from '../../../facts/cluster.ts';
import { t } from '#translate';
import { takeThreadDump } from '../../../advice/collect.ts';
import { processEndOf } from '../../../facts/ends/processEnd.ts';
import { asEvidence } from '../../../facts/evidence.ts';
import { leaderLinkOf } from '../../../facts/links/leaderLink.ts';
import { serverName } from '../../../facts/names.ts';
import { isInOwnLog } from '../../../facts/state/outages/outages.ts';
import { hasGcLogAt } from '../../../facts/pauses/gcEvidence.ts';
import { findCausingPause } from '../../../facts/pauses/causingPause.ts';
import { slowPingsIn } from '../../../facts/pauses/slowPings.ts';
import { shift, totalMs } from '../../../log/instant.ts';
import { formatSpan } from '../../../protocol/spans.ts';
import type { Rule } from '../../rule.ts';
import { troubleEvidence } from '../../troubleEvidence.ts';

/** Slow pings count if they are at most this many timeouts before the outage. */
const TIMEOUTS_BEFORE = 3;

export const slowPing: Rule = {
  id: 'slow-ping/follower',
  kind: 'unknown',
  doc: {
    title: 'A follower was slow to answer pings',
    evidence:
      'A patched build logs `ping() takes` with 200 ms or more just before the follower drops out, and no GC pause explains it. It is likely the cause if the slow replies fill half of tickTime × syncLimit.',
    lookalike:
      'A GC pause during a ping, which the GC log shows. A fault of the leader drops several followers at once.',
    fix: 'Take thread dumps of the follower to see what its QuorumPeer thread does in `ping()`. Check the disk that it logs to, and the number of its sessions: ids with the same Java hash code slow down the session table.',
  },
  async whyDown(outage, cluster) {
    const { server, lostRole, from } = outage;
    const { lost, leaderTimeout, leader, isOneOfSeveral } = leaderLinkOf(outage, cluster);
    // One follower's slow pings cannot explain why several servers lost the leader at the same time.
    if (lostRole.role === 'leading' || outage.stall || isOneOfSeveral) return undefined;
    // A leader with a complete log would have logged that it timed out on this server.
    if (leader && !isPartlyLogged(leader) && !leaderTimeout) return undefined;
    const { timeoutMs, pingMs } = server;
    // The span extends past the start of the outage, because a ping is logged when it ends, and the leader
    // may notice first.
    const span = {
      from: shift(from, -TIMEOUTS_BEFORE * timeoutMs),
      to: shift(from, isInOwnLog(outage) ? pingMs : timeoutMs),
    };
    const { pings, collidingSessions } = await slowPingsIn(server, span);
    const [slowest] = pings;
    if (
      !slowest ||
      (await processEndOf(outage, cluster)) ||
      (await findCausingPause(outage, cluster))?.location
    )
      return undefined;
    const name = serverName(server);
    const duration = formatSpan(slowest.to - slowest.from);
    const explainsTimeout = totalMs(pings.filter(({ to }) => to >= from - timeoutMs)) >= timeoutMs / 2;
    const gcNote = (await hasGcLogAt(slowest.from, server))
      ? t('No GC pause explains it.')
      : t('No GC log covers that time, so a GC pause is not ruled out.');
    const collisionNote = t(
      '{0} of its session ids have colliding hash codes, which is a possible cause.',
      collidingSessions,
    );
    return {
      certainty: explainsTimeout ? 'likely' : 'possible',
      guess: {
        verbPhrase: t('dropped out after slow ping replies (up to {0})', duration),
        verbPhraseForAll: () => t('dropped out after slow ping replies'),
      },
      servers: [server],
      label: t('Slow pings'),
      verbPhrase: t('dropped out because of slow ping replies (up to {0})', duration),
      verbPhraseForAll: () => t('dropped out because of slow ping replies'),
      detail: collidingSessions > 0 ? t('{0} {1}', gcNote, collisionNote) : gcNote,
      fix: () => [
        takeThreadDump(
          t('Take several thread dumps of {0} to see what its QuorumPeer thread does in ping().', name),
          [server],
        ),
        t(
          'Check the disk that it logs to, and whether it has many sessions whose ids have the same hash code.',
        ),
      ],
      evidence: [
        asEvidence(slowest.line, t('{0} took {1} to answer a ping', name, duration), pings.length),
        troubleEvidence(leaderTimeout ?? lost, cluster),
      ],
    };
  },
};
