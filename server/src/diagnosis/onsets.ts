import { categoryOf } from '../protocol/causeTraits.ts';
import type { CauseCategory, IncidentCause } from '../protocol/incidents.ts';
import { SECOND_MS } from '../protocol/units.ts';

/** What goes wrong all at once. Any other fault may have been prepared long before it shows. */
export type SuddenFault = 'pause' | 'freeze' | 'link' | 'disk' | 'stop' | 'kill' | 'unknown';

const SUDDEN_FAULTS: Partial<Record<CauseCategory | `${CauseCategory}/${string}`, SuddenFault>> = {
  'jvm-pause': 'pause',
  'client-gc': 'pause',
  frozen: 'freeze',
  'client-frozen': 'freeze',
  'cpu-starved': 'freeze',
  'ended/unresponsive': 'freeze',
  network: 'link',
  'client-link': 'link',
  'disk/slow-fsync': 'disk',
  'disk/hung': 'disk',
  'ended/stopped': 'stop',
  'ended/killed': 'kill',
  'ended/unclear': 'kill',
  'client-ended': 'kill',
  'slow-ping': 'unknown',
  'client-silent/session': 'unknown',
  'unknown/no-ack': 'unknown',
  'unknown/stall': 'unknown',
  'unknown/lost-connection': 'unknown',
  'unknown/election': 'unknown',
};

/** Returns what kind of sudden fault a cause is, if it is one. */
export const suddenFaultOf = (cause: Pick<IncidentCause, 'id'>): SuddenFault | undefined =>
  SUDDEN_FAULTS[cause.id as CauseCategory] ?? SUDDEN_FAULTS[categoryOf(cause)];

/**
 * Returns how long before a fault an action may have set it off. What cuts a link or stops a process does so at once:
 * in the lab's stories, a bound of 10 s names five times as many harmless commands. A job needs time to fill a heap or
 * to saturate a disk.
 */
export const maxLeadMsOf = (fault: SuddenFault): number =>
  (fault === 'pause' || fault === 'disk' ? 10 : 2) * SECOND_MS;

/** Whether a client only suffered from an outage or a pause of the servers. */
export const isOfVictim = (cause: Pick<IncidentCause, 'id'>): boolean =>
  ['quorum-lost', 'server-paused'].includes(categoryOf(cause));
