// A line that begins no record continues the one above it. That is wrong for the lines found here, so an answer
// from their log needs a warning.
import { fieldsIn } from '../log/fieldNames.ts';
import type { FileHead, Recognition } from '../log/format.ts';
import { jsonValuesIn } from './layouts/jsonLine.ts';
import { FRAME, loggerTextStart, STACK_TRACE } from './layouts/loggerTextStart.ts';
import { outerWrapperOf } from './layouts/wrappers.ts';
import { hasServerSign } from './zookeeper/serverSigns.ts';

/** Whether a logger began a record on a line, in any layout. */
export function isHeader(line: string): boolean {
  const text = fieldsIn(jsonValuesIn(line) ?? []).message?.text ?? line;
  return !FRAME.test(text) && loggerTextStart(text) !== undefined;
}

/** Says who seems to have begun a record on a line, in any layout. Undefined if nobody did. */
export function writerOfHeader(line: string): 'server' | 'other' | undefined {
  if (!/\d:\d\d|^\{/.test(line) || !isHeader(line)) return undefined;
  return hasServerSign([line]) ? 'server' : 'other';
}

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
export function looksWrapped({ lines }: FileHead, { dialect, isRestored, undated }: Recognition): boolean {
  const isRepaired = (isRestored ?? undated) !== undefined && lines.length <= MAX_REPAIRED_LINES;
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
