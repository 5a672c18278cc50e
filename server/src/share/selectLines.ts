// Chooses the lines of a text log that go into a zip.
import { blockAt, recordOnLine } from '../files/blockCache.ts';
import type { LogFile } from '../files/logFile.ts';
import { type Span, stamp } from '../log/instant.ts';
import { readSyslogLine } from '../log/syslogHeader.ts';
import { SECOND_MS } from '../protocol/units.ts';
import type { Block } from '../reading/records/block.ts';
import { decodeLines } from '../reading/text/encodings.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { blocksIn } from './cut.ts';
import { isKnownInGcLog, isKnownInOtherLog, isKnownOutput } from './knownLines.ts';
import { memoByShape } from './names/shapes.ts';
import { shapeOf } from './names/words.ts';
import { LEFT_OUT } from './sharedFile.ts';

/** The chosen lines of one file, which several logs may share. */
export class Selection {
  #marks = new Uint8Array(0);
  /** The lines of which only the start goes in, with that start. */
  readonly shortened = new Map<number, string>();
  count = 0;
  /** How many lines were not looked at, because they are far from the findings. */
  outsidePeriod = 0;

  add(line: number): void {
    if (line >= this.#marks.length) {
      const grown = new Uint8Array(2 * line + 1);
      grown.set(this.#marks);
      this.#marks = grown;
    }
    this.count += 1 - (this.#marks[line] ?? 0);
    this.#marks[line] = 1;
    this.shortened.delete(line);
  }

  has(line: number): boolean {
    return this.#marks[line] === 1;
  }

  hasAny(from: number, to: number): boolean {
    return this.#marks.subarray(from, to).includes(1);
  }
}

export interface LineChoice extends TaskControl {
  /** The times to take. Undefined takes all. */
  readonly periods: readonly Span[] | undefined;
  /** The 0-based lines that a finding or a note cites. */
  readonly cited: ReadonlySet<number>;
  /** In these times, the unknown records of other programs keep their timestamps. */
  readonly activePeriods: readonly Span[];
}

interface RecordLines {
  readonly first: number;
  readonly lines: readonly string[];
  /** NaN for the lines above the first record. */
  readonly stamp: number;
  readonly hasHeader: boolean;
}

export const linesIn = (bytes: Uint8Array): string[] =>
  decodeLines(bytes)
    .replace(/\r?\n$/, '')
    .split(/\r?\n/);

function* recordsIn({ bytes, firstLine, headerLines, stamps }: Block): Generator<RecordLines> {
  const lines = linesIn(bytes);
  for (let header = -1; header < headerLines.length; header++) {
    const from = headerLines[header] ?? 0;
    const own = lines.slice(from, headerLines[header + 1] ?? lines.length);
    if (own.length > 0)
      yield { first: firstLine + from, lines: own, stamp: stamps[header] ?? NaN, hasHeader: header >= 0 };
  }
}

/** Adds the known lines of a log to a selection. Rejects with an I/O error or the signal's reason. */
export async function selectLines(dated: DatedLog, choice: LineChoice, selection: Selection): Promise<void> {
  const { log } = dated;
  const { catalogue, hasPauses, unwrap } = log.dialect;
  const isOtherProgram = !catalogue && !hasPauses;
  const isKnownText = hasPauses ? isKnownInGcLog : isKnownOutput;
  const isKnownBelow = memoByShape(
    (line) => log.isOwn?.(line) !== false && isKnownText(unwrap?.(line).text ?? line),
  );
  const isWanted = isOtherProgram ? await otherProgramFilter(log, choice.cited) : () => true;
  const activity = new Activity(dated, choice.activePeriods);
  const timeIndex = await log.timeIndex(choice);
  const blocks = blocksIn(timeIndex, dated.clock, choice.periods);
  const yielder = new Yielder(choice);
  let linesSeen = 0;
  for (const index of blocks) {
    await yielder.yieldIfDue();
    for (const record of recordsIn((await blockAt(log, index)).block)) {
      const { first, lines, hasHeader } = record;
      linesSeen += lines.length;
      if (isOtherProgram) activity.note(record);
      if (!isWanted(record)) continue;
      for (const [at, line] of lines.entries())
        if ((at === 0 && hasHeader) || choice.cited.has(first + at) || isKnownBelow(line))
          selection.add(first + at);
    }
  }
  if (!isOtherProgram && blocks.length < timeIndex.count)
    selection.outsidePeriod += (timeIndex.lines[timeIndex.count] ?? 0) - linesSeen;
  if (isOtherProgram) await activity.addTo(selection);
}

/** A record that repeats a cited one goes in too, or the recipient would take a routine job for a change. */
async function otherProgramFilter(
  log: LogFile,
  cited: ReadonlySet<number>,
): Promise<(record: RecordLines) => boolean> {
  const citedMessages = new Set<string>();
  for (const line of cited) citedMessages.add(shapeOf((await recordOnLine(log, line))?.message ?? ''));
  const ends = [...citedMessages].map((message) => message.replace(/^\S+ \S+: /, '')).filter(Boolean);
  const isKnown = memoByShape((line) => {
    if (log.isOwn?.(line) === false) return false;
    const text = log.dialect.unwrap?.(line).text ?? line;
    return isKnownInOtherLog(text, log.dialect) || ends.some((end) => shapeOf(text).trimEnd().endsWith(end));
  });
  return ({ first, lines }) => lines.some((line, at) => cited.has(first + at) || isKnown(line));
}

/** Keeps the timestamps that show when a program was running: its first and last, and in some periods those around each silence. */
class Activity {
  readonly #dated: DatedLog;
  readonly #periods: readonly Span[];
  readonly #records: RecordLines[] = [];
  #last: RecordLines | undefined;

  constructor(dated: DatedLog, periods: readonly Span[]) {
    this.#dated = dated;
    this.#periods = periods;
  }

  note(record: RecordLines): void {
    if (!Number.isFinite(record.stamp)) return;
    const last = this.#last;
    const kept = this.#records.at(-1);
    this.#last = record;
    if (!kept || !last) this.#records.push(record);
    else if (record.stamp - kept.stamp >= SECOND_MS && this.#isInPeriod(record))
      this.#records.push(last, record);
  }

  #isInPeriod(record: RecordLines): boolean {
    if (this.#periods.length === 0) return false;
    const at = this.#dated.clock.toInstant(stamp(record.stamp));
    return this.#periods.some(({ from, to }) => at >= from && at <= to);
  }

  /** Adds nothing to a file without known lines, unless it is a syslog, whose silence is evidence. */
  async addTo(selection: Selection): Promise<void> {
    for (const { first, lines } of this.#records.concat(this.#last ?? [])) {
      const [line = ''] = lines;
      const syslogText = readSyslogLine(line)?.text;
      if (selection.has(first) || (selection.count === 0 && syslogText === undefined)) continue;
      const message = syslogText ?? (await recordOnLine(this.#dated.log, first))?.message.split('\n', 1)[0];
      const start = message && !line.endsWith('}') ? line.indexOf(message) : -1;
      if (start <= 0) continue;
      selection.add(first);
      selection.shortened.set(first, line.slice(0, start) + LEFT_OUT);
    }
  }
}
