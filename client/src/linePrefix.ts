// Finds the parts of a log line that push its message out of view: thread, class, uptime, heap sizes.

/** Columns `[start, end)` of a line. */
export type ColumnRange = readonly [start: number, end: number];

export interface LinePrefix {
  /** Column at which the message starts. */
  readonly messageStart: number;
  /**
   * The ranges that can be hidden to bring the message into view. They never include the timestamp or level.
   */
  readonly foldable: readonly ColumnRange[];
}

/** The number of characters searched for a prefix. */
const MAX_PREFIX_LENGTH = 400;
/** Shorter spans are not worth an ellipsis. */
const MIN_FOLD_LENGTH = 7;

const TIME = /\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z|[+-]\d\d:?\d\d)?\]?/;
const LEVEL = /\b(?:TRACE|DEBUG|INFO|WARN(?:ING)?|ERROR|SEVERE|FATAL)\b\]?/;
/** `[thread:Class@12] - `, `[thread] a.b.Class - ` or `a.b.Class: ` after the level. */
const SOURCE = /^ +(?:\[.*?\] (?:- |[\w$]+\.[\w$.]+(?::| -) )|[\w$]+\.[\w$.]+(?::| -) )/;
/** `[85.503s][info][gc,start] ` after the timestamp, in the JVM's unified logging. */
const JVM_DECORATORS = /^(?:\[[^[\]]*\])+ /;
/** `: 3181.004: [Full GC (Ergonomics) ` after the timestamp, in a GC log of Java 8. */
const GC_CAUSE = /^(: [\d.]+: )\[(?:Full )?GC \([\w ().]+\) /;

/** Splits a line at its message; undefined for a line without a known prefix, such as a stack frame. */
export function prefixOf(line: string): LinePrefix | undefined {
  const lineStart = line.slice(0, MAX_PREFIX_LENGTH);
  const time = TIME.exec(lineStart);
  if (!time) return undefined;
  const timeEnd = time.index + time[0].length;
  const decorators = JVM_DECORATORS.exec(lineStart.slice(timeEnd))?.[0];
  if (decorators)
    return createPrefix(timeEnd + decorators.length, [[timeEnd, timeEnd + decorators.length - 1]]);
  const [cause, uptime = ''] = GC_CAUSE.exec(lineStart.slice(timeEnd)) ?? [];
  if (cause) {
    // The sizes of all generations come before the length of the pause.
    const duration = /, [\d.]+ secs\] *(?:\[Times:|$)/.exec(lineStart);
    return createPrefix(
      timeEnd + uptime.length,
      duration ? [[timeEnd + cause.length, duration.index + 1]] : [],
    );
  }
  const level = LEVEL.exec(lineStart.slice(timeEnd));
  if (!level) return undefined;
  const levelStart = timeEnd + level.index;
  const between = lineStart.slice(timeEnd, levelStart);
  // A level further right is a word of the message.
  if (!/^ +(?:\[myid:\d*\] - |- |\[)?$/.test(between)) return undefined;
  const levelEnd = levelStart + level[0].length;
  const source = SOURCE.exec(lineStart.slice(levelEnd))?.[0];
  if (!source) return undefined;
  const messageStart = levelEnd + source.length;
  const sourceStart = messageStart - source.trimStart().length;
  return createPrefix(messageStart, [
    [timeEnd + 1, levelStart - 1],
    [sourceStart, messageStart - 1],
  ]);
}

const createPrefix = (messageStart: number, spans: readonly ColumnRange[]): LinePrefix => ({
  messageStart,
  foldable: spans.filter(([start, end]) => end - start >= MIN_FOLD_LENGTH),
});

/** The number of characters of a message that are scrolled into view. */
const REVEALED_LENGTH = 48;
/** The number of leading characters by which a message is found in its line. */
const MATCH_LENGTH = 16;

/**
 * Finds the start of a line's message: after its prefix, else where `message` appears, else at the start of
 * the line.
 */
export function messageSpan(line: string, message = ''): ColumnRange {
  const [text, searched] = [line.toLowerCase(), message.toLowerCase()];
  const [word = ''] = searched.split(' ', 1);
  const matchColumn = [text.indexOf(searched.slice(0, MATCH_LENGTH)), text.indexOf(word)].find(
    (column) => column >= 0,
  );
  const start = prefixOf(line)?.messageStart ?? matchColumn ?? 0;
  return [start, Math.min(line.length, start + REVEALED_LENGTH)];
}
