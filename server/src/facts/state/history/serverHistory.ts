import { firstIndexWhere } from '../../../log/bisect.ts';
import { type Span, shift } from '../../../log/instant.ts';
import type { Known } from '../../../log/known.ts';
import { runningMaxima } from '../../../log/runningTotals.ts';
import { isMemberRole } from '../../../workspace/nodes/quorums.ts';
import { type RolePeriod, servingSince } from '../../../workspace/nodes/roles.ts';
import {
  type Cluster,
  isPartlyLogged,
  isServing,
  type Server,
  timeoutAt,
  troublesBetween,
} from '../../cluster.ts';
import { lastPodEndBefore } from '../../ends/kubernetes.ts';
import { peerReportOf } from '../outages/outages.ts';
import type { FollowedTerm } from '../roles/followedLeaders.ts';
import { differ, processIn } from '../roles/inferredRoles.ts';
import { periodBegunBy, periodsInRole } from '../roles/periods.ts';
import { type Absence, mayNotHaveBegun, mayTimeOutFrom, noticedAt } from './absence.ts';
import { STATE_TOLERANCE_MS } from './coverage.ts';

/** The state of one server at one moment. */
export interface State {
  readonly server: Server;
  readonly serving: Known;
  readonly process: 'running' | 'frozen' | 'down' | 'unresponsive' | 'unknown';
  /** Its last known role. */
  readonly period: RolePeriod | undefined;
  readonly absence: Absence | undefined;
  /** Its current absence, or else the next one. */
  readonly nextAbsence: Absence | undefined;
  /** True if its own complete log has records before and after this moment. */
  readonly isLogged: boolean;
  /** For `unknown`: true if it was out soon afterwards, and no log could show since when. */
  readonly isPresumedOut: boolean;
  /** True in a long time between the last sign of service and the first sign of an outage. No role is shown then. */
  readonly isUnseen: boolean;
}

/** What one server's roles and outages show about it, before they are compared with those of the others. */
export class ServerHistory {
  readonly server: Server;
  readonly #absences: readonly Absence[];
  /** For each absence, the latest end of it and all earlier ones. */
  readonly #ends: readonly number[];
  readonly #logged: Span;
  readonly #isAlone: boolean;
  readonly #terms: ReadonlyMap<RolePeriod, FollowedTerm>;
  /** If it leads as its log begins: since when. An early loss of a learner shows that it led before. */
  readonly #ledSince: number;
  /** Until when an earlier container ran, whose log is gone. */
  readonly ranUntil: number;

  constructor(server: Server, absences: readonly Absence[], cluster: Cluster) {
    const { ensemble, followedLeaders, voters } = cluster;
    this.#isAlone = voters <= 1;
    this.server = server;
    this.#terms = followedLeaders;
    this.#absences = absences.toSorted((a, b) => a.from - b.from);
    this.#ends = runningMaxima(this.#absences.map(({ to }) => to));
    const own = isPartlyLogged(server)
      ? []
      : (ensemble.members.find(({ node }) => node.name === server.node)?.periods ?? []);
    this.#logged = {
      from: own[0]?.from ?? Infinity,
      to: server.clockSteppedAt ?? own.at(-1)?.to ?? -Infinity,
    };
    const [first] = server.periods;
    this.ranUntil = lastPodEndBefore(first?.from ?? -Infinity, server, cluster);
    const marginMs = server.timeoutMs + STATE_TOLERANCE_MS;
    this.#ledSince =
      first?.beganBefore &&
      first.role === 'leading' &&
      troublesBetween(server, { from: first.from, to: shift(first.from, marginMs) }).some(({ category }) =>
        category.startsWith('learner-'),
      )
        ? first.from - marginMs
        : Infinity;
  }

  /** All times at which its state may change. */
  changes(): number[] {
    const { periods, quietUntil = Infinity } = this.server;
    const times = [this.#ledSince, this.ranUntil, this.#logged.to, quietUntil, quietFrom(this.server)];
    for (const { from, servingFrom = from, knownUntil = from } of periods)
      times.push(from, servingFrom, knownUntil);
    for (const period of periods) times.push(syncedBy(this.server, period));
    for (const period of periodsInRole(this.server, 'leading'))
      times.push(quorumProvenUntil(this.server, period));
    for (const absence of this.#absences) {
      const { from, to, certain, outage } = absence;
      times.push(
        from,
        to,
        certain.from,
        certain.to,
        outage.silentSince ?? from,
        this.#terms.get(outage.lostRole)?.silentSince ?? from,
        outage.pause?.to ?? to,
        earliestElection(absence),
        mayTimeOutFrom(absence),
      );
    }
    return times;
  }

  stateAt(at: number): State {
    const { server } = this;
    const next = this.#absences[firstIndexWhere(this.#ends, (each) => each > at)];
    const absence = next && next.from <= at ? next : undefined;
    const [first] = server.periods;
    const logged = periodBegunBy(server, at) ?? (at >= this.#ledSince ? first : undefined);
    // A process that died unnoticed is `down` from its last record, but its peers may have heard it for longer.
    const period = !absence && next && logged === next.outage.nextRole ? next.outage.lostRole : logged;
    const isLogged = this.#logged.from <= at && at < this.#logged.to;
    // The process that holds the port of a single server may be another ZooKeeper.
    const mayBeReplaced = this.#isAlone && period?.isPortTaken && period !== server.periods.at(-1);
    const isCertain = absence && !mayBeReplaced && absence.certain.from <= at && at < absence.certain.to;
    const mayBeOut =
      absence !== undefined ||
      (period !== undefined && isSilentAt(this.#terms.get(period), at)) ||
      (next !== undefined &&
        isSilentAt(next.outage, at) &&
        (next.outage.isSilenceSuspect === true || wasDropped(next)));
    let serving: State['serving'] = 'unknown';
    if (isCertain) serving = 'no';
    else if (!mayBeOut) serving = this.#servingIn(period, at, isLogged);
    const isBeforeStart = !period && first?.role === 'starting' && at >= this.ranUntil;
    const isPresumedOut = absence ? at < absence.certain.from : isBeforeStart;
    const describeProcess = (): State['process'] => {
      if (serving === 'unknown' && !isPresumedOut) return 'unknown';
      const pause = absence?.outage.pause;
      if (pause && at < pause.to) return 'frozen';
      if (period) return processIn(period, server.peerReports?.get(period));
      return absence ? 'unresponsive' : 'down';
    };
    const process = describeProcess();
    const isUnseen = mayNotHaveBegun(absence, at);
    return {
      server,
      serving,
      process,
      period,
      absence,
      nextAbsence: next,
      isLogged,
      isPresumedOut,
      isUnseen,
    };
  }

  /** Whether the server served at a time outside its outages. */
  #servingIn(period: RolePeriod | undefined, at: number, isLogged: boolean): Known {
    const { periods, quietUntil = -Infinity, timeoutMs } = this.server;
    if (!period || period.role === 'unknown') return 'unknown';
    if (!isLogged && at >= (period.knownUntil ?? quietUntil)) return 'unknown';
    const since =
      servingSince(period) ?? (isServing(period) ? (period.servingFrom ?? period.from) : undefined);
    if (since !== undefined) return since <= at || period.beganBefore ? 'yes' : 'no';
    // Some versions never log that they serve. What peers report without an outage may be stale.
    const mayServe =
      isMemberRole(period) && (period === periods.at(-1) || period.to - period.from > 3 * timeoutMs);
    const isShown =
      isLogged || period.role === 'down' || (period.role === 'looking' && period.knownUntil === undefined);
    return mayServe || !isShown ? 'unknown' : 'no';
  }
}

/**
 * Until when a leader's role proves its quorum. A leader counts a lost follower for one more timeout and checks
 * once per tick, so it may have had no quorum for that long when it steps down.
 */
export function quorumProvenUntil(server: Server, term: RolePeriod): number {
  const next = term.role === 'leading' ? periodBegunBy(server, term.to) : undefined;
  if (next?.role !== 'looking') return Infinity;
  // Without its log, only its next vote shows that it stepped down. Other reports are already dated back.
  const steppedDown = term.knownUntil === undefined || server.peerReports?.get(next)?.how === 'looking';
  if (!steppedDown) return Infinity;
  return Math.max(term.servingFrom ?? -Infinity, term.to - timeoutAt(server, term.to) - 2 * server.pingMs);
}

/** When a complete log has been silent for so long that its server would have been dropped, if it froze. */
export const quietFrom = ({ coverage, lastRecordAt = Infinity, timeoutMs }: Server): number =>
  coverage === 'complete' ? lastRecordAt + timeoutMs : Infinity;

/** When a learner has surely finished a sync whose end no log shows. Otherwise its leader would have dropped it. */
export const syncedBy = ({ joinTimeoutMs, timeoutMs }: Server, { from, startBound }: RolePeriod): number =>
  startBound === 'earliest' ? from + (joinTimeoutMs ?? 2 * timeoutMs) : -Infinity;

/** Whether an observer lost its role while its leader went on. It then returns to the same epoch. */
const wasDropped = ({ outage: { server, lostRole, to, isOpen } }: Absence): boolean =>
  lostRole.role === 'observing' && !isOpen && !differ(periodBegunBy(server, to)?.epoch, lostRole.epoch);

/** The earliest time at which a lost leader can be replaced: its followers first wait for their timeout. */
export const earliestElection = ({ outage, from }: Absence): number =>
  outage.lostRole.role === 'leading' &&
  !outage.nextRole.startsAtLastRecord &&
  !outage.pause?.isLowerBound &&
  peerReportOf(outage)?.how !== 'looking'
    ? Math.min(noticedAt(outage), from + timeoutAt(outage.server, from))
    : from;

/** Whether the silence before an outage, or at the end of a term, has begun. */
export const isSilentAt = (
  span: { readonly silentSince?: number | undefined } | undefined,
  at: number,
): boolean => span?.silentSince !== undefined && span.silentSince <= at;
