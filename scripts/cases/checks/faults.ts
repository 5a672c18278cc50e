import type { IncidentCause } from '../../../server/src/protocol/incidents.ts';
import { categoryOf } from './causes.ts';

/** How far a logged time may be from the time that the recorder measured. */
export const SLACK_MS = 3000;

/** Milliseconds since 1970. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Something that happened to the servers during a recording. */
export interface Fault {
  /** What the recorder did, such as `kill` or `disk`. */
  readonly did?: string;
  readonly servers: readonly number[];
  /** The other end of a broken link. */
  readonly peer?: number;
  readonly from: number;
  /** Absent if it was never repaired. */
  readonly to?: number;
  /** The categories of causes that explain it, and others that are true of it. */
  readonly categories: readonly string[];
  readonly alsoTrue?: readonly string[];
  /** It did enough harm that the answer must name it. */
  readonly required?: boolean;
}

export interface RecordedFaults {
  readonly faults: readonly Fault[];
  /** What happened without being provoked. */
  readonly sideEffects: readonly Fault[];
}

export const widen = (
  { from, to = Infinity }: Pick<Fault, 'from' | 'to'>,
  before = 0,
  after = before,
): Span => ({
  from: from - before,
  to: to + after,
});

export const overlaps = (a: Span, b: Span): boolean => a.from <= b.to && b.from <= a.to;

export const namesServerOf = (fault: Fault, { servers }: IncidentCause): boolean =>
  servers.some(({ myid }) => myid !== undefined && (fault.servers.includes(myid) || myid === fault.peer));

export const isTrueOf = ({ categories, alsoTrue = [] }: Fault, cause: IncidentCause): boolean =>
  [...categories, ...alsoTrue].includes(categoryOf(cause));

export const causesOf = (finding: {
  readonly cause: IncidentCause;
  readonly alsoSeen?: readonly IncidentCause[];
}): IncidentCause[] => [finding.cause, ...(finding.alsoSeen ?? [])];
