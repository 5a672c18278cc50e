import { splitSyslogMessage } from '../../log/syslogHeader.ts';
import type { LogRecord } from '../../log/record.ts';
import type { RecordLines } from '../../reading/records/recordsBetween.ts';

/** A record, which may be an exception of a traceback that a syslog split into a record for each line. */
export interface TracedRecord extends RecordLines {
  /** On the first exception: the others that are chained to it. */
  readonly chain?: readonly string[] | undefined;
  /** Whether it is in the `chain` of an earlier record, and so needs no row. */
  readonly isChained?: true | undefined;
}

const PYTHON_START = /Traceback \(most recent call last\):$/;
const PYTHON_FRAME = /^ *File ".*", line \d/;
const PYTHON_LINK = /^(?:During handling of the above exception|The above exception was the direct cause)/;
const PYTHON_EXCEPTION = /^[a-z_][\w.]*(?:: |$)/i;
/** rsyslog writes a tab as `#011`. */
const JAVA_FRAME = /^(?:\s|#011)*(?:at [\w$.<>/@-]+\(|\.\.\. \d+ (?:more|common frames))/;
const JAVA_CAUSE = /^(?:\s|#011)*(?=Caused by: |Suppressed: )/;
/** The lines of a traceback are written at once, but a syslog may have whole seconds. */
const MAX_GAP_MS = 1_000;
const MAX_PROCESSES = 1_000;

/** What one process wrote last. */
interface Position {
  readonly stamp: number;
  readonly part: 'python' | 'java' | 'link' | 'other';
  /** The lines of the traceback's heading, and of its first exception. */
  readonly start?: number | undefined;
  readonly first?: number | undefined;
}

/** Folds the split tracebacks of one log, batch by batch. */
export class Tracebacks {
  readonly #positions = new Map<string, Position>();

  /** Reduces each traceback among `kept`, which is a part of `batch`, to its exceptions and its pinned lines. */
  fold(
    batch: readonly RecordLines[],
    kept: readonly RecordLines[],
    isPinned: (record: LogRecord) => boolean,
  ): TracedRecord[] {
    const { frames, firstOf } = this.#read(batch);
    const folded: TracedRecord[] = [];
    const rows = new Map<number, number>();
    for (const item of kept) {
      const { line, message } = item.record;
      if (frames.has(line) && !isPinned(item.record)) continue;
      const first = firstOf.get(line) ?? line;
      const index = rows.get(first) ?? folded.length;
      const row = isPinned(item.record) ? undefined : folded[index];
      if (row) {
        const exception = splitSyslogMessage(message).text.replace(JAVA_CAUSE, '');
        folded[index] = { ...row, chain: [...new Set(row.chain).add(exception)] };
      } else rows.set(first, folded.length);
      folded.push(row ? { ...item, isChained: true } : item);
    }
    return folded;
  }

  /** Finds the lines that name no exception, and for each chained exception the line of the first. */
  #read(batch: readonly RecordLines[]): { frames: Set<number>; firstOf: Map<number, number> } {
    const frames = new Set<number>();
    const firstOf = new Map<number, number>();
    if (this.#positions.size > MAX_PROCESSES) this.#positions.clear();
    for (const { record } of batch) {
      const { message, line, endLine, stamp } = record;
      const { program, text } = splitSyslogMessage(message);
      if (program === '' || endLine > line) continue;
      const process = message.slice(0, message.length - text.length).trimEnd();
      const known = this.#positions.get(process);
      const last = known && Math.abs(stamp - known.stamp) <= MAX_GAP_MS ? known : undefined;
      const isInPython = last?.part === 'python';
      let part: Position['part'] = 'other';
      let { start, first } = last ?? {};
      if (PYTHON_START.test(text)) {
        part = 'python';
        if (last?.part !== 'link') [start, first] = [line, undefined];
      } else if (PYTHON_FRAME.test(text) || (isInPython && text.startsWith(' '))) part = 'python';
      else if (JAVA_FRAME.test(text)) part = 'java';
      else if (PYTHON_LINK.test(text)) part = 'link';
      else if (text === '') part = last?.part ?? part;
      else if (isInPython ? PYTHON_EXCEPTION.test(text) : last?.part === 'java' && JAVA_CAUSE.test(text)) {
        firstOf.set(line, (first ??= line));
        // Until here, the heading stood for a traceback that might have been cut off.
        if (start !== undefined) frames.add(start);
      } else [start, first] = [undefined, line];
      if (text === '' || (part !== 'other' && line !== start)) frames.add(line);
      this.#positions.set(process, { stamp, part, start, first });
    }
    return { frames, firstOf };
  }
}
