import { recordOnLine } from '../files/blockCache.ts';
import { type Span, stamp } from '../log/instant.ts';
import { readSyslogLine, splitSyslogMessage } from '../log/syslogHeader.ts';
import { SECOND_MS } from '../protocol/units.ts';
import type { DatedLog } from '../workspace/clocks/datedLogs.ts';
import type { RecordLines, Selection } from './selection.ts';
import { LEFT_OUT } from './sharedFile.ts';

/** Keeps the timestamps that show when a program was running: its first and last, and in some periods those around each silence. */
export class Activity {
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
      if (selection.has(first) || (selection.count === 0 && !readSyslogLine(line))) continue;
      const shortened = withoutMessage(line, (await recordOnLine(this.#dated.log, first))?.message ?? '');
      if (shortened === undefined) continue;
      selection.add(first);
      selection.shortened.set(first, shortened);
    }
  }
}

/** Returns the first line of a record without its message. Undefined if the message is not found on it. */
function withoutMessage(line: string, message: string): string | undefined {
  if (line.startsWith('{')) {
    // The journal's message is without the host and program that its record's has.
    const escaped = JSON.stringify(splitSyslogMessage(message).text).slice(1, -1);
    return escaped !== '' && line.includes(escaped) ? line.replaceAll(escaped, LEFT_OUT) : undefined;
  }
  // A syslog may wrap a line that has a timestamp of its own.
  const starts = [message.split('\n', 1)[0], readSyslogLine(line)?.text].map((text) =>
    text ? line.indexOf(text) : -1,
  );
  const start = Math.max(...starts);
  return start > 0 ? line.slice(0, start) + LEFT_OUT : undefined;
}
