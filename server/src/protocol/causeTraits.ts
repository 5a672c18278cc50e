// Predicates on a cause that the client needs too. The others are in `diagnosis/traits.ts`.
import type { IncidentCause } from './incidents.ts';

export const isUnknownCause = ({ id }: Pick<IncidentCause, 'id'>): boolean => id.startsWith('unknown/');

/** Whether the process ended without logging a failure: it was stopped or killed, or its log just ends. */
export const isStopOrKill = ({ kind }: Pick<IncidentCause, 'kind'>): boolean => kind === 'ended';

export const isNetworkFault = ({ kind }: Pick<IncidentCause, 'kind'>): boolean => kind === 'network';
