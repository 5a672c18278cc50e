import type { DataCopy } from '../files/znodes/dataCopy.ts';
import { firstIndexWhere, itemsBetween } from '../log/bisect.ts';
import type { Instant, Interval } from '../log/instant.ts';
import type { PeerSign } from '../log/server.ts';
import type { LineLocation } from '../protocol/incidents.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { Ensemble } from '../workspace/nodes/ensemble.ts';
import type { RolePeriod } from '../workspace/nodes/roles.ts';
import type { Action } from './actions/action.ts';
import type { ContainerEnd, StatedContainer } from './containers/containers.ts';
import type { KubernetesFile } from './kubernetes/files.ts';
import type { TroubleMessage } from './messages/troubleMessage.ts';
import type { Omissions } from './omissions.ts';
import type { Coverage, LogCoverage } from './state/history/logCoverage.ts';

/** The timing of a server with the usual tickTime of 2000 and syncLimit of 5. */
export const USUAL_TIMING = { timeoutMs: 10_000, pingMs: 1_000 };

/** The fields of a {@link Server} that has no log: empty lists and the usual timing. */
export const WITHOUT_LOGS = {
  coverage: 'none',
  periods: [],
  logs: [],
  completeLogs: [],
  gcLogs: [],
  troubles: [],
  pauses: [],
  ...USUAL_TIMING,
} as const;

/** A server of the cluster, with everything that shows whether it was available. */
export interface Server {
  /** What a line that is missing from its logs proves. */
  readonly coverage: Coverage;
  readonly isObserver?: boolean;
  /** True if it is in no server list, and so has no vote. */
  readonly isUnlisted?: boolean;
  /** True if its pod or host was collected, although no log shows a role. */
  readonly isCollected?: boolean;
  /**
   * True if it is the only server and its folder is not named like a host, or if notes quote it without a name.
   * Without a myid, it is then called "the server".
   */
  readonly isUnnamed?: boolean;
  /** True if all that is known of it is a GC log, which any Java program may have written. */
  readonly isAnyJvm?: true;
  /** True if `node` is only the place of its excerpt in the notes. */
  readonly hasPlaceholderName?: boolean;
  /** Its name, derived from the folders of its logs. */
  readonly node: string;
  readonly myid: number | undefined;
  /** True if another server has the same myid, which then names neither. */
  readonly sharesMyid?: boolean;
  /** Set if its lines, their path or a description show a container outside Kubernetes. */
  readonly container?: StatedContainer | undefined;
  readonly containerEnds?: readonly ContainerEnd[] | undefined;
  readonly periods: readonly RolePeriod[];
  /** The logs that the server wrote. Empty if it is known only from a configuration. */
  readonly logs: readonly DatedLog[];
  /** Those of `logs` in which a gap is a silence of the server. */
  readonly completeLogs: readonly DatedLog[];
  readonly gcLogs: readonly DatedLog[];
  /**
   * Its messages about lost connections, pauses and failures, in time order. They may concern other servers.
   */
  readonly troubles: readonly TroubleMessage[];
  /** Those of `troubles` that report a pause of its own process. */
  readonly pauses: readonly TroubleMessage[];
  /** How long it waits for a silent server: tickTime × syncLimit, in ms. */
  readonly timeoutMs: number;
  /** How long it waits for a server that is joining: tickTime × initLimit, in ms. */
  readonly joinTimeoutMs?: number | undefined;
  /** The timeout of each process, if the setting was changed. `timeoutMs` is then the longest. */
  readonly timeouts?: readonly { readonly from: Instant; readonly ms: number }[];
  /** True if no log or configuration states the timeout, so that `timeoutMs` is only the usual one. */
  readonly isTimeoutAssumed?: boolean;
  /**
   * Until when its log may only be quiet after its last record. It then lacks a line that was due. For a learner
   * that its leader dropped for good, this is before its last record.
   */
  readonly quietUntil?: number;
  /** The time of its last record, if its log shows roles. */
  readonly lastRecordAt?: number | undefined;
  /** Set if its clock stepped after this time. Its own `periods` and `troubles` end there. */
  readonly clockSteppedAt?: number;
  /** The interval between pings, in ms. */
  readonly pingMs: number;
  /** For a server without a log: how other servers noticed each period in which it was unavailable. */
  readonly peerReports?: ReadonlyMap<RolePeriod, PeerReport>;
  /**
   * Records what the analysis skipped because of size limits. Shared by the whole cluster, and absent only if
   * the server has no logs.
   */
  readonly omissions?: Omissions;
}

/** The line on which another server noticed an outage. */
export interface PeerReport {
  /**
   * The reporter timed out waiting for the server (`silence`), lost its connection to it (`hung-up`), saw its
   * process end (`ended`), received its election votes (`looking`), or learnt from a vote that it had missed
   * an epoch (`missed`).
   */
  readonly how: 'silence' | 'hung-up' | 'ended' | 'looking' | 'missed';
  /** When the reporter logged it. */
  readonly loggedAt: Instant;
  readonly reporter: Server;
  readonly location: LineLocation;
}

/** A period in which a server did nothing at all: a GC pause or a freeze. */
export interface ServerPause extends Interval {
  readonly server: Server;
  readonly cause: 'gc' | 'process';
  /** True if it may have begun earlier. */
  readonly isLowerBound?: true;
  /** True if it had not ended when the logs did. */
  readonly isUnfinished?: true;
  /** True if nothing shows it but the silence of its log, while others timed out. */
  readonly isOnlySilence?: boolean;
  /** The evidence as text: `its log is silent, and server 9 timed out waiting for it`. */
  readonly how: string;
  /** The name of a GC pause: `Full GC (Ergonomics)`. */
  readonly title?: string;
  /** The thread that a ZGC allocation stall blocked. */
  readonly stalledThread?: string;
  /** The line that reports it; absent if it is inferred from silence. */
  readonly location?: LineLocation;
}

/** The leader that a server followed during one period. */
export interface FollowedLeader {
  readonly period: RolePeriod;
  /** Undefined if its votes do not identify the leader. */
  readonly leader: number | undefined;
  /** The vote that identifies the leader, if there is one. */
  readonly vote: PeerSign | undefined;
  /** Whether that leader kept leading when this server lost it; undefined if its votes do not show that. */
  readonly keptLeading: boolean | undefined;
}

/** One ensemble with its servers and logs. Every function in `facts/` starts from it. */
export interface Cluster {
  /** Distinguishes it from other ensembles in the same logs. */
  readonly name: string;
  /** Every known server, including those that only the logs of their peers show. */
  readonly members: readonly Server[];
  /** Those of `members` that have logs of their own. */
  readonly servers: readonly Server[];
  /** The leaders that servers followed, inferred from votes. Not needed if all servers have complete logs. */
  readonly followedLeaders: ReadonlyMap<RolePeriod, FollowedLeader>;
  /**
   * The number of servers that are not observers, including those without logs. To test for a quorum at a
   * given time, use `facts/quorum.ts`.
   */
  readonly voters: number;
  /** By myid: when the servers that were added to zoo.cfg, or removed from it, were members. */
  readonly memberSpans?: ReadonlyMap<number | undefined, Interval>;
  /** The number of servers, including observers. */
  readonly size: number;
  /** The time that the server logs cover together. */
  readonly span: Interval | undefined;
  /** Records what the analysis skipped because of size limits. */
  readonly omissions: Omissions;
  readonly ensemble: Ensemble;
  readonly coverage: LogCoverage;
  /** The URIs of the notes that were collected with the logs. */
  readonly notesUris: readonly string[];
  /** All logs, including tcpmon data and captures. */
  readonly logs: readonly DatedLog[];
  /** The logs of other programs, such as syslogs. */
  readonly otherLogs?: readonly DatedLog[];
  /** The collected events and pods. */
  readonly kubernetes?: readonly KubernetesFile[];
  /** Reads what ran on the host of a server, at least in the time before some instants. */
  readonly actionsOnHostOf?: (server: Server, instants: readonly number[]) => Promise<readonly Action[]>;
  /** Lists the collected copies of the data. */
  readonly dataCopies?: () => readonly DataCopy[];
}

/** Returns the `troubles` that a server logged in a span, including both ends. */
export function troublesBetween({ troubles }: Server, { from, to }: Interval): readonly TroubleMessage[] {
  return itemsBetween(troubles, from, to);
}

/** The timeout of the process that ran at a moment, in ms. */
export const timeoutAt = ({ timeouts, timeoutMs }: Server, at: number): number =>
  timeouts?.findLast(({ from }) => from <= at)?.ms ?? timeoutMs;

/** The role period of a server at a moment. */
export function periodAt({ periods }: Server, at: Instant): RolePeriod | undefined {
  const period = periods[firstIndexWhere(periods, (each) => each.from > at) - 1];
  return period && at <= period.to ? period : undefined;
}

/** Whether a server served clients during a role period, from {@link RolePeriod.servingFrom}. */
export const isServing = ({ role, servingFrom, beganBefore, isSplitBrain }: RolePeriod): boolean =>
  (role === 'standalone' && !isSplitBrain) ||
  ((role === 'following' || role === 'leading' || role === 'observing') &&
    (servingFrom !== undefined || beganBefore === true));

/** Whether a server has logs, but none that shows all changes of its role. */
export const isPartlyLogged = ({ coverage }: Pick<Server, 'coverage'>): boolean =>
  coverage === 'warnings' || coverage === 'some-lines';

/** Whether a server counts for the quorum. */
export const isVoter = ({ isObserver, isUnlisted }: Server): boolean => !isObserver && !isUnlisted;

/** Roles that begin within this time come from one election, in ms. */
const SAME_ELECTION_MS = 1_000;

/**
 * Whether two roles had the same leader: by epoch, or else because both predate the logs or began together.
 */
export const isSameEpoch = (a: RolePeriod, b: RolePeriod): boolean =>
  a.epoch !== undefined && b.epoch !== undefined
    ? a.epoch === b.epoch
    : (a.beganBefore === true && b.beganBefore === true) ||
      (!a.beganBefore && !b.beganBefore && Math.abs(a.from - b.from) < SAME_ELECTION_MS);

/** How long before its log begins a server is assumed to have had its first logged role, in ms. */
export const MAX_UNLOGGED_MS = 120_000;

/** A server's timeout in ms or, if that is only assumed, two ticks: the Docker image sets syncLimit to 2. */
export const shortestTimeoutOf = ({ isTimeoutAssumed, timeoutMs, pingMs }: Server): number =>
  isTimeoutAssumed ? Math.min(timeoutMs, 4 * pingMs) : timeoutMs;

/** Whether a server is only the writer of an excerpt that names none. It may be any of the other servers. */
export const isAnonymous = ({ myid, hasPlaceholderName = false }: Server): boolean =>
  myid === undefined && hasPlaceholderName;

/** Counts the servers that are known to have logs, or whose pod or host was collected. */
export const countServers = ({ members, servers, coverage }: Cluster): number =>
  Math.max(
    members.filter((server) => (server.coverage === 'none' ? server.isCollected : !isAnonymous(server)))
      .length,
    Math.min(1, servers.length + coverage.partial.length),
  );
