// "Expiring session" only proposes a close, even without a quorum, and no line marks its commit. The close took
// effect if its term still had a quorum, or if the next term kept it.
import { t } from '#translate';
import { firstIndexWhere } from '../../log/bisect.ts';
import { cached } from '../../log/cached.ts';
import { instant } from '../../log/instant.ts';
import type { Known } from '../../log/known.ts';
import { NARROW_CLOCK_TOLERANCE_MS, SAME_EVENT_MS } from '../../log/tolerances.ts';
import { hasChange, parseVersion } from '../../zookeeper/version.ts';
import { type Ensemble, isObserver, type Member, roleAt } from '../nodes/ensemble.ts';
import { memberName } from '../nodes/memberName.ts';
import { Quorums } from '../nodes/quorums.ts';
import { type RolePeriod, servingSince } from '../nodes/roles.ts';
import { isSplitBrain } from '../nodes/splitBrain.ts';

/** Whether an expiry took effect. If that is not `yes`, `reason` says why. */
export type ExpiryOutcome =
  | { readonly tookEffect: 'yes' }
  | { readonly tookEffect: Exclude<Known, 'yes'>; readonly reason: string };

const TOOK_EFFECT: ExpiryOutcome = { tookEffect: 'yes' };

/** An expiry, with the term in which its leader logged it. */
interface Proposal {
  readonly at: number;
  readonly leader: Member;
  readonly term: RolePeriod;
  /** The leader's roles after that term, up to the next one in which it served. */
  readonly later: readonly RolePeriod[];
}

/** Decides whether an expiry that a server logged took effect. Every count and sentence about expiries asks here. */
export function expiryOutcome(member: Member, at: number, ensemble: Ensemble): ExpiryOutcome {
  const { periods } = member;
  const current = firstIndexWhere(periods, ({ from }) => from > at) - 1;
  if (periods[current]?.role === 'read-only') return decideInReadOnlyMode(member, at, ensemble);
  // A server's threads may still log an expiry just after its role has ended.
  const index = [current, current - 1].find((position) => mayExpire(periods[position], at));
  const term = index === undefined ? undefined : periods[index];
  if (index === undefined || !term) return TOOK_EFFECT;
  if (term.role === 'standalone')
    return isSplitBrain(term, member, ensemble)
      ? { tookEffect: 'no', reason: t('this server ran standalone, so the ensemble kept the session') }
      : TOOK_EFFECT;
  if (term.to - at > limitsOf(member).maxWithoutQuorumMs) return TOOK_EFFECT;
  return decideAtEndOfTerm({ at, leader: member, term, later: rolesUntilServing(periods, index) }, ensemble);
}

/** From 3.7, a read-only server expires only its local sessions. Before, it expires all, but only in its own data. */
function decideInReadOnlyMode({ node }: Member, at: number, { members }: Ensemble): ExpiryOutcome {
  const version = parseVersion(node.facts.findLast(({ trait }) => trait === 'ZooKeeper')?.value ?? '');
  if (version && hasChange(version, ['3.7.0'])) return TOOK_EFFECT;
  const reason = t('this server was in read-only mode, so only its own data lost the session');
  // Without a quorum, the next leader may be a server that expired it too.
  const hasQuorum = members.some((other) => {
    const period = roleAt(other, instant(at));
    const keptRole = period === other.periods.at(-1) || (period?.to ?? at) - at > limitsOf(other).stepDownMs;
    return period !== undefined && keptRole && (servingSince(period) ?? Infinity) <= at;
  });
  return version && hasQuorum
    ? { tookEffect: 'no', reason }
    : {
        tookEffect: 'unknown',
        reason: t('this server was in read-only mode, so the ensemble may have kept the session'),
      };
}

const mayExpire = (period: RolePeriod | undefined, at: number): boolean =>
  (period?.role === 'leading' || period?.role === 'standalone') && at - period.to <= SAME_EVENT_MS;

function rolesUntilServing(periods: readonly RolePeriod[], index: number): RolePeriod[] {
  const later: RolePeriod[] = [];
  for (let next = periods[++index]; next; next = periods[++index]) {
    later.push(next);
    if (next.role === 'unknown' || servingSince(next) !== undefined) break;
  }
  return later;
}

function decideAtEndOfTerm(proposal: Proposal, ensemble: Ensemble): ExpiryOutcome {
  const { at, leader, term, later } = proposal;
  const lacksQuorum = !quorumsOf(ensemble).mayBeQuorum(
    ({ member }) => member === leader || mayHaveAcknowledged(member, proposal),
    at,
  );
  const hasSteppedDown = later[0]?.role === 'looking' && term.to - at <= limitsOf(leader).stepDownMs;
  const wasTruncated = later.some(({ isTruncated }) => isTruncated);
  const mayHaveLedAlone = wasTruncated && term.to - at <= limitsOf(leader).stepDownMs;
  const isReplaced = ensemble.members.some((member) => servesInLaterTerm(member, proposal));
  if (!lacksQuorum && !hasSteppedDown && !mayHaveLedAlone && !isReplaced) return TOOK_EFFECT;
  // A leader that is just stepping down may no longer write the close to its log.
  const wasKept = !wasTruncated && later.at(-1)?.role === 'leading' && term.to - at > SAME_EVENT_MS;
  if (wasKept && later.at(-1)?.servingFrom !== undefined) return TOOK_EFFECT;
  const delay = formatSeconds(Math.max(0, term.to - at));
  const successor = successorOf(proposal, ensemble);
  if (successor && hasLedBefore(successor.term, proposal)) {
    const reason = t(
      '{0}; this server only stepped down {1} later, so the expiry was never committed',
      describeLead(successor, at),
      delay,
    );
    return { tookEffect: 'no', reason };
  }
  if (successor && hasMissed(successor, at))
    return {
      tookEffect: 'no',
      reason: t(
        'the next leader, {0}, had already lost contact with this server',
        memberName(successor.member),
      ),
    };
  if (lacksQuorum && wasTruncated)
    return {
      tookEffect: 'no',
      reason: t('this server had no quorum, and truncated its log when it rejoined'),
    };
  const reason = hasSteppedDown
    ? t('this server lost leadership {0} later, so the expiry may never have been committed', delay)
    : t('this server may have had no quorum, so the expiry may never have been committed');
  return { tookEffect: 'unknown', reason };
}

const quorumsOf = cached(
  (ensemble: Ensemble) =>
    new Quorums(
      ensemble.members
        .filter(({ node, periods }) => node.myid !== undefined || periods.length > 0)
        .map((member) => ({
          member,
          myid: member.node.myid,
          periods: member.periods,
          isObserver: isObserver(member),
        })),
      ensemble,
    ),
);

/** Whether a server may have followed the leader of a proposal, at that time or later in the term. */
function mayHaveAcknowledged(member: Member, { at, term }: Proposal): boolean {
  const { periods } = member;
  const until = Math.max(at, term.to);
  const isLogged = (periods[0]?.from ?? Infinity) <= at && at <= (periods.at(-1)?.to ?? -Infinity);
  if (!isLogged) return true;
  const overlapping = periods.slice(
    firstIndexWhere(periods, ({ to }) => to >= at),
    firstIndexWhere(periods, ({ from }) => from > until),
  );
  return overlapping.some((period) => {
    if (period.role === 'unknown' || period.startsAtLastRecord) return true;
    const isOfLaterTerm = (period.epoch ?? -Infinity) > (term.epoch ?? Infinity);
    if (period.role !== 'following' || isOfLaterTerm || servingSince(period) === undefined) return false;
    return at <= lastContactIn(period, limitsOf(member).timeoutMs);
  });
}

/** Whether a server already served in a later term when a proposal was logged. */
function servesInLaterTerm({ periods }: Member, { at, term }: Proposal): boolean {
  const period = periods[firstIndexWhere(periods, ({ from }) => from > at) - 1];
  const since = period && servingSince(period);
  return since !== undefined && since <= at && (period?.epoch ?? -Infinity) > (term.epoch ?? Infinity);
}

/** A follower that timed out last heard from its leader one timeout earlier. */
const lastContactIn = ({ to, endsInTimeout }: RolePeriod, timeoutMs: number): number =>
  endsInTimeout ? to - timeoutMs : to;

interface Successor {
  readonly member: Member;
  readonly term: RolePeriod;
}

/** Finds the first other server that led a quorum after the term of a proposal had begun. */
function successorOf({ leader, term }: Proposal, { members }: Ensemble): Successor | undefined {
  const candidates = members.flatMap((member) => {
    const next = member.periods.find(
      (period) => period.role === 'leading' && period.from > term.from && period.servingFrom !== undefined,
    );
    return next ? [{ member, term: next }] : [];
  });
  const [first] = candidates.sort((a, b) => a.term.from - b.term.from);
  return first?.member === leader ? undefined : first;
}

const hasLedBefore = (next: RolePeriod, { at, term }: Proposal): boolean =>
  next.from + NARROW_CLOCK_TOLERANCE_MS <= at && (next.epoch ?? -Infinity) > (term.epoch ?? Infinity);

/** Whether the next leader cannot have received a proposal. Its log decides what the next term keeps. */
function hasMissed({ member, term }: Successor, at: number): boolean {
  const index = member.periods.indexOf(term);
  const followed = member.periods[index - 2];
  if (followed?.role !== 'following' || member.periods[index - 1]?.role !== 'looking') return false;
  // A later role may have been under a leader whose log is missing.
  if (followed.from > at) return false;
  return lastContactIn(followed, limitsOf(member).minTimeoutMs) + NARROW_CLOCK_TOLERANCE_MS <= at;
}

function describeLead({ member, term: { from, epoch = 0 } }: Successor, at: number): string {
  const length = formatSeconds(at - from);
  return t('{0} had already been leader of epoch {1} for {2}', memberName(member), epoch, length);
}

/** Finds a server's limits, in ms. Settings that it does not state have their usual values. */
const limitsOf = cached(({ node }: Member) => {
  const stated = (trait: 'tickTime' | 'initLimit' | 'syncLimit'): number | undefined =>
    Number(node.facts.findLast((fact) => fact.trait === trait && fact.serverId === undefined)?.value) ||
    undefined;
  const tickMs = stated('tickTime') ?? 2_000;
  const syncLimit = stated('syncLimit');
  const timeoutMs = tickMs * (syncLimit ?? 5);
  const stepDownMs = timeoutMs + tickMs;
  return {
    timeoutMs,
    // The Docker image sets syncLimit to 2.
    minTimeoutMs: tickMs * (syncLimit ?? 2),
    stepDownMs,
    // A follower that hangs in its sync counts for the quorum until initLimit.
    maxWithoutQuorumMs: stepDownMs + tickMs * (stated('initLimit') ?? 10),
  };
});

export const formatSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`;
