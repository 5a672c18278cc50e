import { type Stamp, stamp } from '../log/instant.ts';

/** A backward clock step: from this record on, the timestamps of a file stay behind the earlier ones. */
export interface StepBack {
  /** 0-based line of the record. */
  readonly line: number;
  readonly byteOffset: number;
  /** The latest timestamp before it. */
  readonly from: Stamp;
  /** Its own timestamp. */
  readonly to: Stamp;
}

/**
 * The smallest backward jump that can be a clock step. Threads log slightly out of order, and one that was
 * held up by a pause logs late.
 */
export const MIN_SETBACK_MS = 1_000;
/** Timestamps have caught up with those before a drop when they are this close to them. */
const CAUGHT_UP_MS = 100;
/** How many records must follow a step before the timestamps catch up. Fewer may just be late records. */
const MIN_RECORDS = 4;
/** The minimum time that those records must span. Records held up by a pause all have the same timestamp. */
const MIN_SPREAD_MS = 500;
/**
 * Once the records after a drop span this long, it is accepted as a step without waiting for them to catch
 * up.
 */
const ENOUGH_SPREAD_MS = 5_000;
/** Records that end a file this far behind need only differ in time. After late records, current ones would follow. */
const MIN_FINAL_DROP_MS = 5_000;
/** A pause holds up one record for each thread. This many before a silence count like those that end a file. */
const MIN_BURST_RECORDS = 50;
/** How many of the newest steps are kept. */
const MAX_STEPS = 1_000;

/** Finds where the timestamps of a file go back. It must receive them in file order. */
export class StepSearch {
  readonly #steps: StepBack[] = [];
  #max = -Infinity;
  /** The timestamp of a drop that is not yet confirmed as a step. NaN if there is none. */
  #dropTo = NaN;
  /** The position of that drop, the number of records since, and the latest timestamp among them. */
  #line = 0;
  #byteOffset = 0;
  #count = 0;
  #highest = 0;

  add(at: number, line: number, byteOffset: number): void {
    // No drop is pending: only NaN differs from itself.
    if (this.#dropTo !== this.#dropTo) {
      if (at < this.#max - MIN_SETBACK_MS) this.#beginDrop(at, line, byteOffset);
      else if (at > this.#max) this.#max = at;
      return;
    }
    if (at < this.#dropTo - MIN_SETBACK_MS) {
      if (!this.#confirmStep(MIN_SPREAD_MS)) this.#dropTo = NaN;
      this.add(at, line, byteOffset);
      return;
    }
    if (at > this.#max - CAUGHT_UP_MS) {
      const isBurst = this.#count >= MIN_BURST_RECORDS && at - this.#max >= MIN_FINAL_DROP_MS;
      const spread = isBurst ? this.#finalSpread : Math.max(MIN_SPREAD_MS, (this.#max - this.#dropTo) / 4);
      if (!this.#confirmStep(spread)) this.#dropTo = NaN;
      this.add(at, line, byteOffset);
      return;
    }
    this.#count++;
    if (at > this.#highest) this.#highest = at;
    this.#confirmStep(ENOUGH_SPREAD_MS);
  }

  /**
   * Skips a range of timestamps that are in order. Returns false if they must be examined one by one instead.
   */
  trySkip(min: number, max: number): boolean {
    if (!Number.isNaN(this.#dropTo) || min < this.#max - MIN_SETBACK_MS) return false;
    this.#max = Math.max(this.#max, max);
    return true;
  }

  finish(): readonly StepBack[] {
    if (this.#dropTo === this.#dropTo) this.#confirmStep(this.#finalSpread);
    return this.#steps;
  }

  /** The time that the records after a drop must span, if no current record follows them. */
  get #finalSpread(): number {
    return this.#max - this.#highest >= MIN_FINAL_DROP_MS ? 1 : MIN_SPREAD_MS;
  }

  #beginDrop(at: number, line: number, byteOffset: number): void {
    this.#dropTo = this.#highest = at;
    this.#line = line;
    this.#byteOffset = byteOffset;
    this.#count = 1;
  }

  /** Accepts the drop as a step if enough records follow it, over enough time. */
  #confirmStep(spread: number): boolean {
    if (this.#count < MIN_RECORDS || this.#highest - this.#dropTo < spread) return false;
    this.#steps.push({
      line: this.#line,
      byteOffset: this.#byteOffset,
      from: stamp(this.#max),
      to: stamp(this.#dropTo),
    });
    if (this.#steps.length > MAX_STEPS) this.#steps.shift();
    this.#max = this.#highest;
    this.#dropTo = NaN;
    return true;
  }
}
