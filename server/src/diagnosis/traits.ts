// The questions that code outside `diagnosis/` may ask about a cause. Each function accepts a finding, or a
// cause in its JSON form. `RuleTraits` says what the traits mean.
import { categoryOf, isUnknownCause } from '../protocol/causeTraits.ts';
import type { CauseCategory, IncidentCause } from '../protocol/incidents.ts';
import type { RuleTraits } from './rule.ts';
import { slowFsync } from './rules/disk/slowFsync.ts';
import { probeRestart } from './rules/ended/probe.ts';
import { startFailed } from './rules/ended/startFailed.ts';
import { stopped } from './rules/ended/stopped.ts';
import { rules } from './rules/index.ts';
import { followingError } from './rules/internal/following.ts';
import { networkDelay } from './rules/network/delay.ts';
import { idleElectionLink } from './rules/network/idleElectionLink.ts';
import { proxy } from './rules/network/proxy.ts';
import { connectionReset } from './rules/network/reset.ts';
import { applicationPause } from './rules/pauses/applicationPause.ts';
import { frozen } from './rules/pauses/frozen.ts';
import { stillSilent } from './rules/pauses/stillSilent.ts';
import { closedCleanly } from './rules/sessions/closedCleanly.ts';
import { lostConnection } from './rules/unknown/lostConnection.ts';
import { missingLog } from './rules/unknown/missingLog.ts';
import { noAck } from './rules/unknown/noAck.ts';

export { categoryOf, isNetworkFault } from '../protocol/causeTraits.ts';

type Cause = Pick<IncidentCause, 'id' | 'kind'>;

const TRAITS_BY_ID = new Map<string, RuleTraits>(rules.map((rule) => [rule.id, rule]));

/** Returns what the rule of a cause declares about it. */
export const traitsOf = ({ id }: Pick<Cause, 'id'>): RuleTraits => TRAITS_BY_ID.get(id) ?? {};

/** Returns a key that is equal for causes of the same fault. That is usually the category. */
export const faultKey = (cause: Pick<Cause, 'id'>): string =>
  traitsOf(cause).isDistinctFault ? cause.id : categoryOf(cause);

/** Whether a cause only says what was observed, and not why. */
export const isOnlySymptom = (cause: Cause): boolean =>
  isUnknownCause(cause) || categoryOf(cause) === 'client-silent' || cause.id === startFailed.id;

const LOGGED_FAULTS: ReadonlySet<CauseCategory> = new Set([
  'auth',
  'client-gc',
  'connection-limit',
  'data-damaged',
  'disk',
  'dns',
  'duplicate-id',
  'epoch',
  'file-limit',
  'internal-error',
  'jvm-pause',
  'memory',
  'newer-zxid',
  'packet-too-large',
  'slow-ping',
  'tls',
  'bind-address',
]);

/**
 * Whether the deciding line of a cause shows the fault itself. Other causes are decided by what followed, as a
 * stop is by the next start, and a freeze by a timeout.
 */
export const isFaultLogged = (cause: Cause): boolean => LOGGED_FAULTS.has(categoryOf(cause));

/** Whether the process ended, by a crash or otherwise. */
export const endsProcess = (cause: Cause): boolean =>
  cause.kind === 'ended' || (cause.kind === 'crashed' && !isRetried(cause));

/** Whether an error ends only one attempt to follow the leader. */
export const isRetried = ({ id }: Cause): boolean => id === followingError.id;

export const isSlowFsync = ({ id }: Cause): boolean => id === slowFsync.id;

export const isOnlyProcessEnd = (cause: Cause): boolean => traitsOf(cause).isOnlyProcessEnd === true;

export const isProbeKill = (cause: Cause): boolean => cause.id === probeRestart.id;

/** Whether the server was stopped on purpose. */
export const isOrderlyStop = ({ id }: Cause): boolean => id === stopped.id;

export const mayBePlanned = (cause: Cause): boolean => traitsOf(cause).mayBePlanned === true;

export const explainsErrors = (cause: Cause): boolean =>
  !isUnknownCause(cause) && !traitsOf(cause).explainsNoErrors;

export const lacksRootCause = (cause: Cause): boolean =>
  isUnknownCause(cause) || traitsOf(cause).lacksRootCause === true;

/** Whether servers lost a connection, by a fault of the network or for an unknown reason. */
export const isLostConnection = (cause: Cause): boolean =>
  cause.kind === 'network' || [lostConnection.id, missingLog.id, noAck.id].some((id) => id === cause.id);

export const isAggravating = (cause: Cause): boolean => traitsOf(cause).isAggravating === true;

/** Whether a server's process hardly ran, or not at all. */
export const isStandstill = ({ kind }: Cause): boolean => kind === 'stood-still';

export const isFreeze = (cause: Cause): boolean => traitsOf(cause).stall === 'freeze';

/** Whether the logs show that the process froze, but not why. */
export const isUnexplainedFreeze = ({ id }: Cause): boolean => id === frozen.id;

export const isJvmPause = (cause: Cause): boolean => traitsOf(cause).stall === 'jvm-pause';

/** Whether an application's own log reports the pause. */
export const isApplicationPause = ({ id }: Cause): boolean => id === applicationPause.id;

/** Whether a session was disrupted because its client paused or froze. */
export const isClientPause = (cause: Cause): boolean => traitsOf(cause).stall === 'client-pause';

export const isOrdinaryForClients = (cause: Pick<Cause, 'id'>): boolean =>
  traitsOf(cause).isOrdinaryForClients === true;

/** Whether sessions expired, and nothing shows on which side the pings were lost. */
export const isOnlyMissingPings = (cause: Cause & Pick<IncidentCause, 'certainty'>): boolean =>
  categoryOf(cause) === 'client-silent' && cause.certainty === 'possible';

export const isOrderlyClose = ({ id }: Cause): boolean => id === closedCleanly.id;

/** Whether a network fault is the cause, or the cause is unknown. */
export const mayBeNetworkFault = ({ kind }: Cause): boolean => kind === 'network' || kind === 'unknown';

/** Whether a link that loses packets at random can leave the lines of this cause. */
export const mayBePacketLoss = (cause: Cause): boolean =>
  categoryOf(cause) === 'network'
    ? ![idleElectionLink, proxy, connectionReset, networkDelay].some(({ id }) => id === cause.id)
    : hasNoCause(cause);

/** Whether a ping may show the fault: packets are lost or delayed, or the server's host may be down. */
export const mayFailPing = (cause: Cause): boolean =>
  mayBePacketLoss(cause) || [networkDelay, stillSilent].some(({ id }) => id === cause.id);

/** Whether the fault itself is unknown. A short timeout only turns it into an outage. */
export const hasNoCause = (cause: Cause): boolean => isUnknownCause(cause) || isAggravating(cause);

/** Whether all that the logs show is that the server and its peers lost contact. */
export const isLossOfContact = (cause: Cause): boolean =>
  mayBeNetworkFault(cause) || cause.kind === 'stood-still';

/** Whether the fault can damage data, and would damage it again after a repair. */
export const mayDamageData = ({ kind }: Cause): boolean => kind === 'crashed' || kind === 'disk';

export const losesData = (cause: Cause): boolean => traitsOf(cause).losesData === true;

export const harmsClients = (cause: Cause): boolean => traitsOf(cause).harmsClients === true;

/** Whether a cause lies with some clients, and leaves the servers and the other clients working. */
export const isOfClients = ({ kind }: Cause): boolean => kind === 'clients';
