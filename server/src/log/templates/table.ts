import type { Stamp } from '../instant.ts';
import type { Level, LogRecord } from '../record.ts';
import { findFamilies, TemplateIndex, type Variant } from './families.ts';
import { joinPeriods, notePeak, type Period, RATE } from './periods.ts';
import { Shape, textToGroup } from './shape.ts';

/** The records of one log that differ only in numbers, ids, addresses and other words that take many values. */
export interface Template extends Variant {
  readonly kind: string | undefined;
  readonly level: Level | undefined;
  /** How many numbers its first message has. Messages with more or fewer are counted, but not measured. */
  readonly numberCount: number;
  count: number;
  /** In time order. */
  periods: Period[];
  /** For a transaction: the sessions that made it, in order of their first one. Empty once they are too many. */
  readonly writers?: SessionWrites[];
}

/** The transactions of one template that one session made. */
export interface SessionWrites {
  readonly session: string;
  readonly period: Period;
}

/** Every message of a log, with when it came and which numbers it had. */
export interface TemplateTable {
  readonly templates: readonly Template[];
  /** The records that are in no template, because the log has too many different messages. */
  readonly uncounted: number;
}

const MAX_TEMPLATES = 5_000;
/**
 * The table of one of many rotated files makes room at its share of the limit, but not below this. It then joins only
 * large families, which the other files will have too, and no free text, which would hide a program's rare messages.
 */
const MIN_SHARED_TEMPLATES = 200;
const MIN_SHARED_FAMILY = 100;
const MAX_TEXT_LENGTH = 300;
const MAX_WRITERS = 16;
/** Records of one template within this time are a burst, which counts as one occurrence. */
export const BURST_MS = 2_000;
/** The templates of a log share a budget of periods. Each gets between these many. */
const MIN_PERIODS = 16;
const MAX_PERIODS = 128;
/** The budget for a log of a few MB. */
export const PERIOD_BUDGET = 8_000;
/** The rate of a template is about the number of its records in this much of the past. */
export const RATE_MS = 20_000;

interface OpenTemplate extends Template {
  /** The length of its periods. It doubles whenever they become too many. */
  stepMs: number;
  rate: number;
}

/** Builds a table from records in file order, in bounded memory. */
export class TableBuilder {
  readonly #index = new TemplateIndex<OpenTemplate>();
  readonly #shape = new Shape();
  readonly #periodBudget: number | undefined;
  #uncounted = 0;
  #isFull = false;
  /** The size at which families are joined next. */
  #room: number;

  /**
   * Without a budget, each distinct time is a period, which has no peaks. The caller must then limit the records.
   * `share` is the part of a log's templates that one of its rotated files may have.
   */
  constructor(periodBudget?: number, share = 1) {
    this.#periodBudget = periodBudget;
    this.#room = Math.max(MIN_SHARED_TEMPLATES, share * MAX_TEMPLATES);
  }

  /** Counts a record, unless it has no date. */
  add(record: LogRecord): void {
    if (!Number.isFinite(record.stamp)) return;
    const template = this.#index.find(this.#shape.readText(textToGroup(record))) ?? this.#create(record);
    if (template) this.#count(template, record.stamp, record.line);
    else this.#uncounted++;
    if (template?.writers && (template.count === 1 || template.writers.length > 0))
      countWriter(template.writers, record);
  }

  /** How many records found no room so far. */
  get uncounted(): number {
    return this.#uncounted;
  }

  /**
   * Counts a record whose whole message is `bytes[start, end)`, if that has a template already, and not one of
   * `exceptKind`. Returns whether it did.
   */
  addKnown(
    bytes: Uint8Array,
    start: number,
    end: number,
    stamp: Stamp,
    line: number,
    exceptKind = '',
  ): boolean {
    const template = this.#index.find(this.#shape.readBytes(bytes, start, end));
    if (!template || template.kind === exceptKind) return false;
    this.#count(template, stamp, line);
    return true;
  }

  #count(template: OpenTemplate, stamp: Stamp, line: number): void {
    const shape = this.#shape;
    const lastPeriod = template.periods.at(-1);
    const sinceLastMs = lastPeriod ? Math.abs(stamp - lastPeriod.to) : Infinity;
    template.count++;
    const period = this.#periodAt(template, stamp, line);
    period.count++;
    if (stamp >= period.to) {
      period.to = stamp;
      period.lastLine = line;
    }
    if (this.#periodBudget === undefined) return;
    template.rate =
      1 + (sinceLastMs === 0 ? template.rate : template.rate * Math.exp(-sinceLastMs / RATE_MS));
    notePeak(period, RATE, template.rate, stamp, line);
    if (shape.numberCount === template.numberCount)
      for (let at = 0; at < shape.numberCount; at++)
        notePeak(period, at + 1, shape.numbers[at] ?? 0, stamp, line);
  }

  finish(): TemplateTable {
    const templates = this.#index.values();
    for (const { periods } of templates) periods.sort((a, b) => a.from - b.from);
    return { templates, uncounted: this.#uncounted };
  }

  #periodAt(template: OpenTemplate, stamp: Stamp, line: number): Period {
    const last = template.periods.at(-1);
    if (last && Math.abs(stamp - last.from) < template.stepMs) return last;
    if (template.periods.length >= MIN_PERIODS) this.#limitPeriods(template);
    const period: Period = { from: stamp, to: stamp, count: 0, line, lastLine: line, peaks: [] };
    template.periods.push(period);
    return period;
  }

  #limitPeriods(template: OpenTemplate): void {
    if (this.#periodBudget === undefined) return;
    const limit = Math.max(MIN_PERIODS, Math.min(MAX_PERIODS, this.#periodBudget / this.#index.size));
    if (template.periods.length < limit) return;
    while ((template.periods = joinPeriods(template.periods, template.stepMs)).length > 0.75 * limit)
      template.stepMs *= 2;
  }

  #create(record: LogRecord): OpenTemplate | undefined {
    const shape = this.#shape;
    if (this.#index.size >= this.#room) {
      if (!this.#isFull) this.#joinFamilies();
      return this.#isFull ? undefined : (this.#index.find(shape) ?? this.#create(record));
    }
    const template: OpenTemplate = {
      hashes: Array.from(shape.hashes.subarray(0, shape.length)),
      length: shape.length,
      names: shape.names,
      masked: 0,
      // A copy, because a part of a string keeps the text of its whole batch in memory.
      text: Buffer.from(textToGroup(record).slice(0, MAX_TEXT_LENGTH)).toString(),
      kind: record.kind,
      level: record.level,
      numberCount: shape.numberCount,
      count: 0,
      periods: [],
      ...(record.kind === 'transaction' && { writers: [] }),
      stepMs: this.#periodBudget === undefined ? 1 : BURST_MS,
      rate: 0,
    };
    this.#index.set(template, 0, template);
    return template;
  }

  /** Makes room. The table is full if that frees too little. */
  #joinFamilies(): void {
    const isAtLimit = this.#room === MAX_TEMPLATES;
    for (const { masked, members } of findFamilies(this.#index.values(), isAtLimit).families) {
      if (!isAtLimit && members.length < MIN_SHARED_FAMILY) continue;
      for (const member of members) this.#index.delete(member);
      const family: OpenTemplate = {
        ...(members[0] as OpenTemplate),
        masked,
        writers: [],
        count: members.reduce((sum, { count }) => sum + count, 0),
        periods: members.flatMap(({ periods }) => periods).sort((a, b) => a.from - b.from),
      };
      this.#limitPeriods(family);
      this.#index.set(family, masked, family);
    }
    this.#isFull = isAtLimit && this.#index.size > 0.9 * MAX_TEMPLATES;
    this.#room = Math.min(MAX_TEMPLATES, Math.max(this.#room, 2 * this.#index.size));
  }
}

function countWriter(writers: SessionWrites[], { fields, stamp, line }: LogRecord): void {
  const session = String(fields['sessionId']);
  const known = writers.find((writer) => writer.session === session)?.period;
  if (known) [known.to, known.lastLine, known.count] = [stamp, line, known.count + 1];
  else if (writers.length === MAX_WRITERS) writers.length = 0;
  else {
    const period = { from: stamp, to: stamp, count: 1, line, lastLine: line, peaks: [] };
    writers.push({ session: Buffer.from(session).toString(), period });
  }
}
