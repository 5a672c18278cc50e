// A line that begins no record continues the one above it. That is wrong for the lines found here, so an answer
// from their log needs a warning.
import { fieldsIn } from '../log/fieldNames.ts';
import type { FileHead, Recognition } from '../log/format.ts';
import { isServerLine } from './embeddedServer.ts';
import { jsonValuesIn } from './layouts/jsonLine.ts';
import { FRAME, loggerTextStart, STACK_TRACE } from './layouts/loggerTextStart.ts';
import { outerWrapperOf } from './layouts/wrappers.ts';
import { hasServerSign } from './zookeeper/serverSigns.ts';

/** Whether a logger began a record on a line, in any layout. */
function isHeader(line: string): boolean {
  const text = fieldsIn(jsonValuesIn(line) ?? []).message?.text ?? line;
  return !FRAME.test(text) && loggerTextStart(text) !== undefined;
}

const MIN_UNPARSED_LINES = 10;
/** A few lines of a start script, or of a library with its own logger, are usual. */
const MIN_UNPARSED_SHARE = 0.2;

/**
 * Says whose the lines in another layout seem to be, if a server log has many of them. `continuations` are the
 * lines of a sample that began none of its `records`.
 */
export function writerOfUnparsed(
  continuations: readonly string[],
  records: number,
): 'server' | 'other' | undefined {
  const headers = continuations.length < MIN_UNPARSED_LINES ? [] : continuations.filter(isHeader);
  if (headers.length < Math.max(MIN_UNPARSED_LINES, MIN_UNPARSED_SHARE * (records + headers.length)))
    return undefined;
  return headers.filter((line) => hasServerSign([line])).length * 2 > headers.length ? 'server' : 'other';
}

/** Whether the sample of a source that was taken for another program has many lines of a server. */
export const hidesServer = (lines: readonly string[]): boolean =>
  lines.filter((line) => isHeader(line) && isServerLine(line.slice(loggerTextStart(line)))).length >=
  MIN_UNPARSED_LINES;

const WIDTHS = { min: 60, max: 300 };
/** Some programs do not break a long word, such as a class path. */
const MAX_LONGER_SHARE = 0.02;
/** How far before the edge a line may end. A short line above a long one is usual. */
const MAX_ROOM = 15;
const BEGINS_WITH_DATE = /^\W?\d\d[\d:/-]{6}/;
/** How many different messages must be broken. The longest line of any log looks as if it were. */
const MIN_BROKEN_MESSAGES = 5;
/** Joining lines again goes wrong now and then. In a whole log, one such line can hide a change of role. */
const MAX_REPAIRED_LINES = 200;

/**
 * Whether a terminal wrapped the log of a server or a client. Hardly a line is longer, and many
 * records go on below with a word that would not have fitted. False for a short paste whose lines were joined again.
 * `lines` must be neighbours in their file.
 */
export function looksWrapped({ lines }: FileHead, { dialect, isRestored, standIn }: Recognition): boolean {
  const isRepaired = (isRestored ?? standIn) !== undefined && lines.length <= MAX_REPAIRED_LINES;
  if (!(dialect?.catalogue ?? dialect?.clients) || isRepaired) return false;
  const lengths = new Int32Array(lines.map(({ length }) => length)).sort();
  const width = lengths[Math.floor(lengths.length * (1 - MAX_LONGER_SHARE))] ?? 0;
  if (width < WIDTHS.min || width > WIDTHS.max) return false;
  const wrapper = outerWrapperOf(lines);
  const rests = new Set<string>();
  for (let at = 1; at < lines.length; at++) {
    const above = lines[at - 1] ?? '';
    const rest = lines[at] ?? '';
    const room = width - above.length;
    if (room < 0 || room > MAX_ROOM || rest.search(/\s|$/) < Math.max(1, room)) continue;
    if (wrapper && wrapper(rest).text !== rest) continue;
    if (!BEGINS_WITH_DATE.test(rest) && !STACK_TRACE.test(rest) && !isHeader(rest) && isHeader(above))
      rests.add(rest.replace(/\d\w*/g, '0'));
  }
  return rests.size >= MIN_BROKEN_MESSAGES;
}
