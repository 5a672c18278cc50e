import type { Incident, IncidentsAnswer } from '../protocol/incidents.ts';

/**
 * The parts of an answer that are laid out. An incident without a `number` is numbered by its position
 * in the list.
 */
export type Findings = Pick<
  IncidentsAnswer,
  | 'summary'
  | 'recurrences'
  | 'problems'
  | 'patterns'
  | 'ensembles'
  | 'changes'
  | 'logLines'
  | 'extents'
  | 'fromExcerpts'
  | 'fromShortInput'
  | 'totalOutages'
> & {
  readonly incidents: (Incident & { readonly number?: number })[];
};
