import { t } from '#translate';
import { type Interval, shift } from '../../../log/instant.ts';
import { mapConcurrently } from '../../../reading/promises.ts';
import { type Cluster, periodAt } from '../../cluster.ts';
import { crashLoopStartOf } from '../../kubernetes/crashLoops.ts';
import type { Dropout } from '../../links/dropouts.ts';
import { messagesOf } from '../../messages/messages.ts';
import { findCausingPause } from '../../pauses/causingPause.ts';
import { outagesIn } from '../history/history.ts';
import { hasServedSince } from '../signs/withSigns.ts';
import { withExcerptOutages } from './excerptOutages.ts';
import { withEarlierStart } from './failedRejoins.ts';
import { isNotableWait, type JoinWait, waitsToJoin } from './joining.ts';
import { readDropouts, LONG_OUTAGE_MS, MAX_DROPOUT_GAP_MS, outagesShownBy } from './lostConnections.ts';
import { failuresIn, peerReportOf, type ServerOutage } from './outages.ts';
import { findStalls } from './stalls.ts';
import { withStatedOutages } from './statedOutages.ts';

const MAX_SERVERS = 100;

/**
 * Finds the outages of all servers, sorted by their ends. The sources are ranked: roles (logged, or reported by
 * peers), stalls, lost connections, role lines and other single lines in excerpts, and waits to join. Each adds only
 * what the better ones do not show.
 */
export async function findAllOutages(
  cluster: Cluster,
): Promise<{ outages: ServerOutage[]; notes: string[] }> {
  const ofRoles = await mapConcurrently(outagesIn(cluster).outages, 1, withEarlierStart);
  const stalls = await findStalls(cluster, ofRoles);
  // A stall that ends a term includes the outage after it.
  const endedTerms = new Set(
    stalls.flatMap(({ lostRole, nextRole }) => (lostRole === nextRole ? [] : lostRole)),
  );
  const outages = [...ofRoles.filter(({ lostRole }) => !endedTerms.has(lostRole)), ...stalls];
  const { dropouts, notes } = await readDropouts(cluster);
  const unexplained: Dropout[] = [];
  for (const dropout of dropouts)
    if (!(await isExplained(dropout, outages, cluster))) unexplained.push(dropout);
  const stated = withStatedOutages([...outages, ...outagesShownBy(unexplained, cluster)], cluster);
  const lost = await withExcerptOutages(stated, cluster);
  const all = await mapConcurrently([...lost, ...(await findWaits(lost, cluster))], 1, async (outage) => {
    const isEndInDoubt = outage.isOpen
      ? await hasServedSince(outage, cluster)
      : await endsInStalledSync(outage, cluster);
    if (!isEndInDoubt) return outage;
    const { isOpen: _isOpen, ...rest } = outage;
    return { ...rest, isEndUnknown: true } as const;
  });
  return { outages: all.sort((a, b) => a.to - b.to), notes };
}

/**
 * Whether a follower paused, then needed longer than its timeout for a few transactions, and the logs end just after.
 * It hardly runs, so its leader may be about to drop it again.
 */
async function endsInStalledSync(outage: ServerOutage, cluster: Cluster): Promise<boolean> {
  const { server, to } = outage;
  const last = server.periods.at(-1);
  if (!last || !cluster.span || last.servingFrom !== to) return false;
  if (to - last.from <= server.timeoutMs || cluster.span.to - to >= server.timeoutMs) return false;
  const diffs = await messagesOf(server, ['getting-diff'], { from: last.from, to });
  return diffs.length > 0 && (await findCausingPause(outage, cluster)) !== undefined;
}

/** Whether a lost connection belongs to a known outage, or the learner's complete log shows that it had none. */
async function isExplained(
  dropout: Dropout,
  known: readonly ServerOutage[],
  cluster: Cluster,
): Promise<boolean> {
  const { at, myid } = dropout;
  const learner = cluster.servers.find((server) => myid !== undefined && server.myid === myid);
  const role = learner?.coverage === 'complete' ? periodAt(learner, at)?.role : undefined;
  if (role !== undefined && role !== 'unknown' && cluster.coverage.fragments.length === 0) return true;
  // In an excerpt, no other line shows which learners a leader lost.
  const isOfLeader = ({ server, lostRole, from }: ServerOutage): boolean =>
    cluster.coverage.isSparse &&
    lostRole.role === 'leading' &&
    server !== learner &&
    at - from <= server.timeoutMs + MAX_DROPOUT_GAP_MS;
  if (known.some((outage) => accountsFor(outage, dropout) && !isOfLeader(outage))) return true;
  // A paused server logs the loss of its role only when it resumes.
  for (const server of cluster.servers) {
    const next = known.find((outage) => outage.server === server && outage.from > at);
    const pause = next && !isOfLeader(next) && (await findCausingPause(next, cluster));
    if (pause && accountsFor({ ...next, from: pause.from }, dropout)) return true;
  }
  return false;
}

function accountsFor({ server, lostRole, from, to }: ServerOutage, { at, myid }: Dropout): boolean {
  const slackMs = server.timeoutMs + MAX_DROPOUT_GAP_MS;
  const isSame = myid !== undefined && myid === server.myid;
  if (!isSame && lostRole.role !== 'leading' && myid !== undefined && server.myid !== undefined) return false;
  const end = isSame || to - from < LONG_OUTAGE_MS ? to : from;
  // The leader may time out after the server has already rejoined over a new connection.
  return at >= from - slackMs && at <= Math.max(end + MAX_DROPOUT_GAP_MS, from + slackMs);
}

/** Finds the waits to join that may be more than a normal start, or than the end of a known outage. */
async function findWaits(known: readonly ServerOutage[], cluster: Cluster): Promise<JoinWait[]> {
  const { members } = cluster;
  if (members.length > MAX_SERVERS)
    cluster.omissions.add(
      t('Only {0} of {1} servers were checked for failures to start or join.', MAX_SERVERS, members.length),
    );
  const waits: JoinWait[] = [];
  for (const server of members.slice(0, MAX_SERVERS))
    for (const wait of await waitsToJoin(server, cluster)) waits.push(...remainderOf(wait, known));
  // Healthy servers also warn about a peer that is unavailable.
  const isUnproven = (wait: JoinWait): boolean => wait.shownBy === 'nothing';
  const proven = [
    ...known.filter((outage) => !outage.dropouts),
    ...waits.filter((wait) => !isUnproven(wait)),
  ];
  return waits
    .filter(
      (wait) =>
        !isUnproven(wait) ||
        !proven.some((other) => other.server !== wait.server && haveOverlap(other, wait)),
    )
    .map((wait) => withCrashLoop(wait, proven, cluster));
}

/** Begins a server's failure to start with the first attempt of its pod, whose log is gone. */
function withCrashLoop(wait: JoinWait, others: readonly ServerOutage[], cluster: Cluster): JoinWait {
  const { server } = wait;
  const from = crashLoopStartOf(server, cluster);
  if (from === undefined || from >= wait.from || failuresIn(server, wait).length === 0) return wait;
  const isCovered = others.some(
    (other) => other.server === server && other.from < wait.from && other.to > from,
  );
  return isCovered
    ? wait
    : { ...wait, from, lostRole: { ...wait.lostRole, from, to: from }, isCrashLoop: true };
}

/** Returns what a wait adds to the known outages of its server. */
function remainderOf(wait: JoinWait, known: readonly ServerOutage[]): JoinWait[] {
  const { server, from, to, isOpen, isEndUnknown, shownBy } = wait;
  // A lost connection shows only the moment before the election.
  const extended = { from: shift(from, isOpen ? 0 : -2 * server.timeoutMs), to };
  const own = known.filter(
    (outage) =>
      (outage.stated ?? shownBy !== 'roles') && outage.server === server && haveOverlap(outage, extended),
  );
  const reported = own.findLast((outage) => peerReportOf(outage) && haveOverlap(outage, wait));
  if (reported && (reported.isOpen || to - reported.to < server.timeoutMs)) return [];
  const rest = { ...wait, from: reported?.to ?? from };
  // A server that stepped down had joined, even if an excerpt lacks the line that says so.
  const mayBeAttempt = (outage: ServerOutage): boolean | undefined =>
    isOpen && outage.isEndUnknown && outage.lostRole.role !== 'leading';
  if (isNotableWait(rest) && own.every(mayBeAttempt)) return [rest];
  // Errors are ignored if the server joined soon afterwards.
  return !isOpen && !isEndUnknown && to - rest.from < 2 * server.timeoutMs
    ? []
    : [{ ...rest, needsCause: true }];
}

export const haveOverlap = (a: Interval, b: Interval): boolean => a.from <= b.to && b.from <= a.to;
