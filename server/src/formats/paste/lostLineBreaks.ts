import { type PastedLine, slice } from './pastedLine.ts';
import { readLine, traceStart } from './readLine.ts';

// A web page or a chat may join the lines of a log, with spaces or without.

const LEVEL = '(?:FATAL|ERROR|WARN|INFO|DEBUG|TRACE)';
const DATE = String.raw`(?:20\d\d[-/.]|(?<!\d)\d\d/)\d\d[-/.]\d\d[ T]\d\d:\d\d:\d\d`;
/** A date, and a level before any other time. */
const DATE_FIRST = new RegExp(
  String.raw`(?<![[="'])\[?${DATE}(?=(?:(?!\d:\d\d:\d\d).){0,120}?${LEVEL})`,
  'g',
);
const LEVEL_FIRST = new RegExp(String.raw`\[?${LEVEL} ?\]? {1,2}(?:- )?\[?${DATE}`, 'g');
/** The shell prompt that followed the last record: `zk@host:~/logs$`, `[zk@host logs]#`. */
const LAST_PROMPT = /(?<= )(?:\[[\w.-]{1,64}@[^\]]{1,200}\]|[\w.-]{1,64}@\S{1,200}?) ?[$#%>]\s{0,20}$/;
/** Quotation marks or Markdown around a line. */
const EMPHASIS = /^(\*\*|`{1,3}(?!`)|").+\1$/;
/** JSON, and a syslog's message with escaped line breaks. Their readers restore them. */
const ESCAPED = /\{\s?"|#012/;

function isKnownRecord(text: string): boolean {
  const line = readLine(text.trim());
  return line.kind !== 'text' && (line.kind !== 'header' || line.header.writer !== undefined);
}

/**
 * Finds the columns at which further records begin on a line. A single one counts only after a line of ZooKeeper,
 * because other text may be a log collector's prefix.
 */
export function lostLineBreaks(text: string): number[] {
  const start = text.search(LEVEL_FIRST) === 0 ? LEVEL_FIRST : DATE_FIRST;
  const columns = Array.from(text.matchAll(start), ({ index }) => index).filter((column) => column > 0);
  const [first, second] = columns;
  if (first === undefined || ESCAPED.test(text)) return [];
  return second !== undefined || isKnownRecord(text.slice(0, first)) ? columns : [];
}

/** Splits a line that holds several records, or a whole stack trace. All parts keep its number. */
export function withLineBreaks(line: PastedLine): PastedLine[] {
  const { text } = line;
  const breaks = lostLineBreaks(text);
  if (breaks.length === 0) return ESCAPED.test(text) ? [line] : withTraceLines(line);
  const margin = EMPHASIS.exec(text)?.[1]?.length ?? 0;
  const prompt = text.search(LAST_PROMPT);
  const starts = [margin, ...breaks, ...(prompt < 0 ? [] : [prompt])];
  return splitAt(slice(line, 0, text.length - margin), starts).flatMap(withTraceLines);
}

/** Matches the start of each frame, cause and further exception in a stack trace that lost its line breaks. */
const TRACE_LINE =
  /(?<=\S\s{1,9}|\))(?:at (?:[\w$@/-]{1,80}\.){2,16}[\w$<>]{1,80}\(|Caused by: (?:\w{1,40}\.){2}|\.\.\. \d{1,5} (?:more|common))|(?<=\S)at (?:javax?|sun|jdk|org)\.[\w$@/.<>]{1,300}\(|(?<=\.java:\d{1,6}\)\s{1,9})(?:[a-z]\w{0,40}\.){2,12}[A-Z][\w$]{0,120}(?:Exception|Error)\b/g;

/** An exception directly after the last word of its message. */
const GLUED_EXCEPTION = /(?<=\w)(?:javax?|org\.apache)\.[\w.$]{1,200}(?:Exception|Error)\b/;

/**
 * Finds the columns at which the lines of a stack trace begin, if it is on the line of its message. `mayLackFrames`
 * allows an exception alone.
 */
function traceBreaks(text: string, mayLackFrames = false): number[] {
  const frames = Array.from(text.matchAll(TRACE_LINE), ({ index }) => index);
  if (frames.length === 0 && !mayLackFrames) return [];
  const line = readLine(text.slice(0, frames[0]).trimEnd());
  if (line.kind === 'text') return [];
  if (line.kind !== 'header') return frames.filter((column) => column > line.start);
  const head = text.slice(0, frames[0]);
  const glued = frames.length > 0 ? head.search(GLUED_EXCEPTION) : -1;
  if (glued >= 0) return [glued, ...frames];
  const start = traceStart(head);
  if (start === head.length) return [];
  // A message may quote the exception that follows it.
  const [name = ''] = /^[\w.$]+/.exec(head.slice(start)) ?? [];
  const last = head.lastIndexOf(` ${name}`) + 1;
  const isInMessage = /(?: due to|\w(?:Exception|Error):) $/.test(head.slice(0, last));
  if (frames.length === 0 && (isInMessage || !line.header.writer)) return [];
  return isInMessage || last <= line.start ? frames : [last, ...frames];
}

function withTraceLines(line: PastedLine): PastedLine[] {
  const breaks = traceBreaks(line.text, line.isJoined);
  return breaks.length === 0 ? [line] : splitAt(line, [0, ...breaks]);
}

const splitAt = (line: PastedLine, starts: readonly number[]): PastedLine[] =>
  starts.flatMap((start, at): PastedLine[] => {
    const { length } = line.text.slice(start, starts[at + 1]).trimEnd();
    return length === 0 ? [] : [slice({ ...line, isJoined: true }, start, start + length)];
  });
