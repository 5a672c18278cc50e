import { t } from '#translate';
import { type Instant, instant, type Interval, shift } from '../../log/instant.ts';
import {
  type Cluster,
  isPartlyLogged,
  type Server,
  type ServerPause,
  shortestTimeoutOf,
  troublesBetween,
} from '../cluster.ts';
import { leaderLinkOf } from '../links/leaderLink.ts';
import { wasJoiningAt } from '../links/warnLogs.ts';
import { messagesOf } from '../messages/messages.ts';
import { peerReportOf, type ServerOutage } from '../state/outages/outages.ts';
import { silencesIn } from './logSilences.ts';

/** The tolerance for clock differences and busy hosts, in ms. */
const NOTICE_SLACK_MS = 1_500;
/**
 * The longest freeze that is inferred, in ms. After a longer silence, the lost connection may be a later one.
 */
const MAX_FREEZE_MS = 300_000;

/**
 * Infers a freeze from a server that noticed a lost connection much later than its peer did.
 *
 * This is for logs at level WARN, where silence alone proves nothing. A running server notices a dead
 * connection when its peer does: it times out too, or reads the end of the stream. If its next line reports
 * the closed connection only seconds later, it was not running in between.
 */
export async function freezeByLateNotice(
  outage: ServerOutage,
  cluster: Cluster,
): Promise<ServerPause | undefined> {
  const { server } = outage;
  const timedOutAt = timeoutOfPeers(outage);
  if (!isPartlyLogged(server) || timedOutAt === undefined) return undefined;
  const { timeoutMs, pingMs } = server;
  const silentFrom = shift(timedOutAt, -shortestTimeoutOf(server));
  const silence = await warningGapAt(timedOutAt, server, cluster);
  if (!silence || silence.from > silentFrom + pingMs + NOTICE_SLACK_MS) return undefined;
  const lateMs = silence.to - timedOutAt;
  const isLeader = outage.lostRole.role === 'leading';
  // A running leader may also give up on its learners at its next ping, without an error.
  if (lateMs <= NOTICE_SLACK_MS + (isLeader ? pingMs : 0) || lateMs > MAX_FREEZE_MS) return undefined;
  // A leader that loses packets drops several learners, and its closing packet may arrive late too.
  if (leaderLinkOf(outage, cluster).isOneOfSeveral && lateMs < timeoutMs) return undefined;
  const resumeSpan = { from: silence.to, to: shift(silence.to, 2 * pingMs + NOTICE_SLACK_MS) };
  if (
    troublesBetween(server, resumeSpan).some(
      ({ category }) => category.endsWith('-silence') || category === 'disk-slow',
    )
  )
    return undefined;
  const losses = await messagesOf(
    server,
    isLeader ? ['leader-lost-learner', 'learner-goodbye'] : ['learner-lost-leader'],
    resumeSpan,
  );
  const [loss] = losses;
  if (!loss || (await wasJoiningAt(isLeader ? timedOutAt : loss.at, cluster))) return undefined;
  return {
    server: outage.server,
    from: instant(Math.max(silence.from, silentFrom)),
    to: silence.to,
    cause: 'process',
    isOnlySilence: true,
    how: t('another server timed out waiting for it, and it noticed the closed connection only later'),
    ...(server.isTimeoutAssumed && { isLowerBound: true }),
  };
}

/** When the other end first timed out waiting for the server of an outage. */
function timeoutOfPeers(outage: ServerOutage): Instant | undefined {
  const { server, lostRole, dropouts } = outage;
  const report = peerReportOf(outage);
  if (report) return report.how === 'silence' ? report.loggedAt : undefined;
  const lines = dropouts?.flatMap(({ myid, leaderLines, learnerLines }) => {
    if (lostRole.role === 'leading') return learnerLines;
    if (myid !== server.myid) return [];
    // If the learner logged the loss first, the leader was the late one.
    const [notice] = learnerLines;
    return leaderLines.filter(({ at }) => !notice || at < notice.at);
  });
  return lines?.find(({ kind }) => kind === 'timeout' || kind === 'no-ack')?.at;
}

/**
 * Finds the gap between the two records around `at`, in a log of the server that has only warnings and
 * errors.
 */
async function warningGapAt(at: Instant, { logs }: Server, cluster: Cluster): Promise<Interval | undefined> {
  for (const datedLog of logs) {
    if (cluster.coverage.of(datedLog.log.uri) !== 'warnings') continue;
    // An unreadable log is reported elsewhere.
    const [silence] = await silencesIn(datedLog, { from: at, to: at }).catch(() => []);
    if (silence) return silence;
  }
  return undefined;
}
