// Predicates on a cause that both client and server use. Server-only ones are in `diagnosis/traits.ts`.
import type { IncidentCause } from './incidents.ts';

export const isUnknownCause = ({ id }: Pick<IncidentCause, 'id'>): boolean => id.startsWith('unknown/');

/** Whether the process ended without logging a failure: it was stopped or killed, or its log just ends. */
export const isStopOrKill = ({ kind }: Pick<IncidentCause, 'kind'>): boolean => kind === 'ended';

export const isNetworkFault = ({ kind }: Pick<IncidentCause, 'kind'>): boolean => kind === 'network';
