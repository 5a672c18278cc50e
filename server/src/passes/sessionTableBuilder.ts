import type { SessionsOnLine, SessionStepKind } from '../log/session.ts';
import { yieldToOthers } from '../reading/yielder.ts';
import { uint8Column, type NumberColumn, float64Column, uint32Column } from './columns.ts';
import { hashesOf, sorted } from './sessionIds.ts';
import {
  type DatedLine,
  type DatedMark,
  type LineColumns,
  type SessionColumns,
  STEP_NUMBERS,
} from './sessionTable.ts';

/**
 * How many sessions are kept per log. A server with ten new clients per second reaches this in seven hours.
 */
const MAX_SESSIONS = 250_000;
const MAX_STEPS = 1_000_000;
/**
 * The limit on `TenureMark`s: lines logged just before or after a server read the clock for new session ids.
 */
const MAX_MARKS = 20_000;
/** How many sessions are sorted between yields. */
const SESSIONS_PER_YIELD = 4_000;

interface GrowingLineColumns {
  readonly line: NumberColumn<Uint32Array>;
  readonly byteOffset: NumberColumn<Float64Array>;
  readonly stamp: NumberColumn<Float64Array>;
}

/** Collects the sessions on the lines of one log, in file order. At a limit, it forgets the older half. */
export class SessionTableBuilder {
  readonly #rows = new Map<bigint, number>();
  readonly #lineCounts = uint32Column();
  readonly #first = { line: uint32Column(), byteOffset: float64Column(), stamp: float64Column() };
  readonly #last = { line: uint32Column(), byteOffset: float64Column(), stamp: float64Column() };
  readonly #steps = {
    row: uint32Column(),
    kind: uint8Column(),
    timeout: uint32Column(),
    line: uint32Column(),
    byteOffset: float64Column(),
    stamp: float64Column(),
  };
  /** The number of each address, from 1, and that of each session's. */
  #addresses = new Map<string, number>();
  readonly #addressNumbers = uint32Column();
  readonly #marks: DatedMark[] = [];
  #stepCount = 0;
  #isTruncated = false;

  add({ ids, step, timeoutMs, address, mark }: SessionsOnLine, at: DatedLine): void {
    if (mark && this.#marks.push({ ...at, mark }) > MAX_MARKS) {
      this.#marks.splice(0, MAX_MARKS / 2);
      this.#isTruncated = true;
    }
    if (this.#rows.size >= MAX_SESSIONS) {
      const lines = Uint32Array.from(this.#rows.values(), (row) => this.#last.line.get(row)).sort();
      this.#forgetUntil(lines[lines.length >> 1] ?? 0);
    }
    if (this.#stepCount >= MAX_STEPS) this.#forgetUntil(this.#steps.line.get(this.#stepCount >> 1));
    for (const id of ids) {
      const row = this.#rowOf(id, at);
      this.#lineCounts.set(row, this.#lineCounts.get(row) + 1);
      this.#setLine(this.#last, row, at);
      if (address !== undefined && this.#addressNumbers.get(row) === 0) this.#setAddress(row, address);
      if (step !== undefined) this.#addStep(row, step, timeoutMs, at);
    }
  }

  #rowOf(id: bigint, at: DatedLine): number {
    const existing = this.#rows.get(id);
    if (existing !== undefined) return existing;
    const row = this.#rows.size;
    this.#rows.set(id, row);
    this.#lineCounts.set(row, 0);
    this.#addressNumbers.set(row, 0);
    this.#setLine(this.#first, row, at);
    return row;
  }

  #setAddress(row: number, address: string): void {
    const known = this.#addresses.get(address);
    // A copy, because a part of a string keeps its whole line in memory.
    if (known === undefined) this.#addresses.set(Buffer.from(address).toString(), this.#addresses.size + 1);
    this.#addressNumbers.set(row, known ?? this.#addresses.size);
  }

  #addStep(row: number, kind: SessionStepKind, timeoutMs: number | undefined, at: DatedLine): void {
    const step = this.#stepCount++;
    this.#steps.row.set(step, row);
    this.#steps.kind.set(step, STEP_NUMBERS[kind]);
    this.#steps.timeout.set(step, timeoutMs ?? 0);
    this.#setLine(this.#steps, step, at);
  }

  /** Forgets the steps up to a line, and the sessions that no later line names. */
  #forgetUntil(line: number): void {
    this.#isTruncated = true;
    const rowColumns = [this.#lineCounts, ...Object.values(this.#first), ...Object.values(this.#last)];
    const newRows = new Uint32Array(this.#rows.size);
    const addresses = [...this.#addresses.keys()];
    this.#addresses = new Map();
    let rows = 0;
    for (const [id, row] of this.#rows) {
      if (this.#last.line.get(row) <= line) {
        this.#rows.delete(id);
        continue;
      }
      for (const column of rowColumns) column.set(rows, column.get(row));
      const address = addresses[this.#addressNumbers.get(row) - 1];
      if (address === undefined) this.#addressNumbers.set(rows, 0);
      else this.#setAddress(rows, address);
      this.#rows.set(id, rows);
      newRows[row] = rows++;
    }
    const stepColumns = Object.values(this.#steps);
    let steps = 0;
    for (let step = 0; step < this.#stepCount; step++) {
      if (this.#steps.line.get(step) <= line) continue;
      this.#steps.row.set(step, newRows[this.#steps.row.get(step)] ?? 0);
      for (const column of stepColumns) column.set(steps, column.get(step));
      steps++;
    }
    this.#stepCount = steps;
  }

  #setLine(columns: GrowingLineColumns, row: number, { line, byteOffset, stamp: when }: DatedLine): void {
    columns.line.set(row, line);
    columns.byteOffset.set(row, byteOffset);
    columns.stamp.set(row, when);
  }

  /** Returns the collected sessions as columns, sorted by id. Yields to the event loop regularly. */
  async finish(): Promise<SessionColumns> {
    const unsortedIds = new BigUint64Array(this.#rows.size);
    let count = 0;
    for (const id of this.#rows.keys()) {
      unsortedIds[count++] = id;
      if (count % SESSIONS_PER_YIELD === 0) await yieldToOthers();
    }
    const ids = await sorted(unsortedIds);
    const rows = new Uint32Array(ids.length);
    const positionOfRow = new Uint32Array(ids.length);
    for (let position = 0; position < ids.length; position++) {
      const row = this.#rows.get(ids[position] ?? 0n) ?? 0;
      rows[position] = row;
      positionOfRow[row] = position;
      if (position % SESSIONS_PER_YIELD === 0) await yieldToOthers();
    }
    const select = (columns: GrowingLineColumns): LineColumns => ({
      line: columns.line.select(rows),
      byteOffset: columns.byteOffset.select(rows),
      stamp: columns.stamp.select(rows),
    });
    const ends = [select(this.#first), select(this.#last)] as const;
    await yieldToOthers();
    // A counting sort groups the steps by session, and keeps each session's steps in file order.
    const starts = new Uint32Array(ids.length + 1);
    for (let step = 0; step < this.#stepCount; step++) {
      const position = positionOfRow[this.#steps.row.get(step)] ?? 0;
      starts[position + 1] = (starts[position + 1] ?? 0) + 1;
    }
    for (let position = 0; position < ids.length; position++)
      starts[position + 1] = (starts[position + 1] ?? 0) + (starts[position] ?? 0);
    const next = starts.slice();
    const order = new Uint32Array(this.#stepCount);
    for (let step = 0; step < this.#stepCount; step++) {
      const position = positionOfRow[this.#steps.row.get(step)] ?? 0;
      const at = next[position] ?? 0;
      order[at] = step;
      next[position] = at + 1;
    }
    await yieldToOthers();
    const steps = {
      starts,
      kind: this.#steps.kind.select(order),
      timeout: this.#steps.timeout.select(order),
      line: this.#steps.line.select(order),
      byteOffset: this.#steps.byteOffset.select(order),
      stamp: this.#steps.stamp.select(order),
    };
    const [first, last] = ends;
    return {
      ids,
      hashes: await hashesOf(ids),
      marks: this.#marks,
      isTruncated: this.#isTruncated,
      counts: this.#lineCounts.select(rows),
      first,
      last,
      steps,
      addresses: [...this.#addresses.keys()],
      addressNumbers: this.#addressNumbers.select(rows),
    };
  }
}
