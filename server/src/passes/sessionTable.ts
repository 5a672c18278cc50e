import { type Stamp, stamp } from '../log/instant.ts';
import type { SessionStepKind, TenureMark } from '../log/session.ts';
import { binarySearch, SessionIds } from './sessionIds.ts';

/** A line of a log with its time. */
export interface DatedLine {
  /** 0-based. */
  readonly line: number;
  readonly byteOffset: number;
  /** The timestamp of the line's record. NaN if it has none. */
  readonly stamp: Stamp;
}

/** A line that reports a step in a session's life, such as its creation or expiry. */
export interface DatedStep extends DatedLine {
  readonly kind: SessionStepKind;
  readonly timeoutMs: number | undefined;
}

/** A line logged just before or after a server took a role and read the clock for its session ids. */
export interface DatedMark extends DatedLine {
  readonly mark: TenureMark;
}

/** One session as one log shows it. */
export interface SessionInLog {
  /** How many lines name it. */
  readonly lines: number;
  readonly first: DatedLine;
  readonly last: DatedLine;
  /** The first address that a line gives for its client. */
  readonly address: string | undefined;
  /** In file order. */
  readonly steps: readonly DatedStep[];
}

/** All sessions that one log mentions. It takes 44 bytes per session and 30 per step. */
export interface SessionTable {
  readonly ids: SessionIds;
  readonly marks: readonly DatedMark[];
  /** Whether some sessions were dropped because there are too many. */
  readonly isTruncated: boolean;
  /** The times of the earliest and latest line that names a session. Undefined if none has a time. */
  readonly span: { readonly from: Stamp; readonly to: Stamp } | undefined;
  get(id: bigint): SessionInLog | undefined;
  /**
   * Returns the timestamp of the first line that names a session. `position` is the index of its id in
   * {@link ids}.
   */
  firstStamp(position: number): Stamp;
  /** Returns the timestamp of the line on which the session is created, if there is one. */
  createdStamp(position: number): Stamp | undefined;
  /** Lists the steps of one kind, of all sessions. */
  stepsOf(kind: SessionStepKind): { readonly id: bigint; readonly stamp: Stamp }[];
}

/** The numeric code of each kind of step in {@link StepColumns}. */
export const STEP_NUMBERS: Readonly<Record<SessionStepKind, number>> = {
  created: 0,
  established: 1,
  requested: 2,
  renewing: 3,
  upgraded: 4,
  moved: 5,
  refused: 6,
  'password-wrong': 7,
  expired: 8,
  ended: 9,
  closing: 10,
  'closed-by-server': 11,
  'expired-by-force': 12,
  'client-left': 13,
  disconnected: 14,
  'creation-committed': 15,
  'close-committed': 16,
  'expiry-committed': 17,
};
const STEP_KINDS = Object.keys(STEP_NUMBERS) as SessionStepKind[];

export interface LineColumns {
  readonly line: Uint32Array;
  readonly byteOffset: Float64Array;
  readonly stamp: Float64Array;
}

export interface StepColumns extends LineColumns {
  /** The index of each session's first step, plus one final entry for the end. */
  readonly starts: Uint32Array;
  readonly kind: Uint8Array;
  /** The session timeout in ms, or 0 if it is unknown. */
  readonly timeout: Uint32Array;
}

/** A {@link SessionTable} as typed arrays, which can be transferred between threads without a copy. */
export interface SessionColumns extends Pick<SessionTable, 'marks' | 'isTruncated'> {
  /** Ids in ascending order, and their `hashesOf` (sessionIds.ts). */
  readonly ids: BigUint64Array;
  readonly hashes: Float64Array;
  /** How many lines name each session, and the first and last of them. */
  readonly counts: Uint32Array;
  readonly first: LineColumns;
  readonly last: LineColumns;
  readonly steps: StepColumns;
  /** The different addresses of clients, and for each session the number of its own, from 1. */
  readonly addresses: readonly string[];
  readonly addressNumbers: Uint32Array;
}

/** Creates a table from the columns that the pass returns. */
export const sessionTable = (columns: SessionColumns): SessionTable => new ColumnarSessionTable(columns);

class ColumnarSessionTable implements SessionTable {
  readonly ids: SessionIds;
  readonly marks: readonly DatedMark[];
  readonly isTruncated: boolean;
  readonly #counts: Uint32Array;
  readonly #first: LineColumns;
  readonly #last: LineColumns;
  readonly #steps: StepColumns;
  readonly #addresses: readonly string[];
  readonly #addressNumbers: Uint32Array;

  constructor(columns: SessionColumns) {
    const { ids, hashes, marks, isTruncated, counts, first, last, steps } = columns;
    this.#addresses = columns.addresses;
    this.#addressNumbers = columns.addressNumbers;
    this.ids = SessionIds.from(ids, hashes);
    [this.marks, this.isTruncated] = [marks, isTruncated];
    [this.#counts, this.#first, this.#last, this.#steps] = [counts, first, last, steps];
  }

  get span(): SessionTable['span'] {
    let from = Infinity;
    let to = -Infinity;
    for (const time of this.#first.stamp) if (time < from) from = time;
    for (const time of this.#last.stamp) if (time > to) to = time;
    return from <= to ? { from: stamp(from), to: stamp(to) } : undefined;
  }

  get(id: bigint): SessionInLog | undefined {
    const index = binarySearch(this.ids.all, id);
    if (index < 0) return undefined;
    const steps: DatedStep[] = [];
    const [from = 0, to = 0] = [this.#steps.starts[index], this.#steps.starts[index + 1]];
    for (let at = from; at < to; at++) {
      const kind = STEP_KINDS[this.#steps.kind[at] ?? 0];
      const timeout = this.#steps.timeout[at];
      if (kind)
        steps.push({ kind, timeoutMs: timeout === 0 ? undefined : timeout, ...lineAt(this.#steps, at) });
    }
    return {
      lines: this.#counts[index] ?? 0,
      first: lineAt(this.#first, index),
      last: lineAt(this.#last, index),
      address: this.#addresses[(this.#addressNumbers[index] ?? 0) - 1],
      steps,
    };
  }

  stepsOf(kind: SessionStepKind): ReturnType<SessionTable['stepsOf']> {
    const { starts, kind: kinds, stamp: stamps } = this.#steps;
    const found: ReturnType<SessionTable['stepsOf']> = [];
    let position = 0;
    for (
      let at = kinds.indexOf(STEP_NUMBERS[kind]);
      at >= 0;
      at = kinds.indexOf(STEP_NUMBERS[kind], at + 1)
    ) {
      while ((starts[position + 1] ?? Infinity) <= at) position++;
      found.push({ id: this.ids.all[position] ?? 0n, stamp: stamp(stamps[at] ?? NaN) });
    }
    return found;
  }

  firstStamp(position: number): Stamp {
    return stamp(this.#first.stamp[position] ?? NaN);
  }

  createdStamp(position: number): Stamp | undefined {
    const [from = 0, to = 0] = [this.#steps.starts[position], this.#steps.starts[position + 1]];
    for (let at = from; at < to; at++) {
      const kind = this.#steps.kind[at];
      if (
        kind === STEP_NUMBERS.created ||
        kind === STEP_NUMBERS.established ||
        kind === STEP_NUMBERS.requested
      )
        return stamp(this.#steps.stamp[at] ?? NaN);
    }
    return undefined;
  }
}

const lineAt = ({ line, byteOffset, stamp: when }: LineColumns, at: number): DatedLine => ({
  line: line[at] ?? 0,
  byteOffset: byteOffset[at] ?? 0,
  stamp: stamp(when[at] ?? NaN),
});
