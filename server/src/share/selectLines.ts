// Chooses the lines of a text log that go into a zip.
import { blockAt, recordOnLine } from '../files/blockCache.ts';
import type { LogFile } from '../files/logFile.ts';
import type { Span } from '../log/instant.ts';
import type { Block } from '../reading/records/block.ts';
import { decodeLines } from '../reading/text/encodings.ts';
import { type TaskControl, Yielder } from '../reading/yielder.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import { Activity } from './activity.ts';
import { blocksIn } from './cut.ts';
import { isKnownInGcLog, isKnownInOtherLog, isKnownOutput } from './knownLines.ts';
import { memoByShape } from './names/shapes.ts';
import { shapeOf } from './names/words.ts';
import type { RecordLines, Selection } from './selection.ts';

export interface LineChoice extends TaskControl {
  /** The times to take. Undefined takes all. */
  readonly periods: readonly Span[] | undefined;
  /** The 0-based lines that a finding or a note cites. */
  readonly cited: ReadonlySet<number>;
  /** In these times, the unknown records of other programs keep their timestamps. */
  readonly activePeriods: readonly Span[];
}

export const linesIn = (bytes: Uint8Array): string[] =>
  decodeLines(bytes).replaceAll('\r\n', '\n').replace(/\n$/, '').split('\n');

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
