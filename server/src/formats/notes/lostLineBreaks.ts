import { type CleanLine, slice } from './cleanLine.ts';

// A web page or a chat may join the lines of a log with spaces.

const BEFORE_RECORD = / (?=\[?\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[,.]\d{3}\]? (?:\[myid:|- |INFO|WARN|ERROR))/g;
/** The shell prompt that followed the last record: `zk@host:~/logs$`, `[zk@host logs]#`. */
const BEFORE_LAST_PROMPT = / (?=(?:\[[\w.-]{1,64}@[^\]]{1,200}\]|[\w.-]{1,64}@\S{1,200}?) ?[$#%>]\s{0,20}$)/;
/** Quotation marks or Markdown around a line. */
const EMPHASIS = /^(\*\*|`{1,3}(?!`)|").+\1$/;

/**
 * Finds the spaces between the records on a line. One inner timestamp does not count, because the text before it
 * may be a log collector's prefix.
 */
export function lostLineBreaks(text: string): number[] {
  const columns = Array.from(text.matchAll(BEFORE_RECORD), ({ index }) => index);
  return columns.length > 1 && !/^\[?\{"/.test(text) ? columns : [];
}

/** Splits a line that holds several records. All of them keep its number. */
export function withLineBreaks(line: CleanLine): CleanLine[] {
  const breaks = lostLineBreaks(line.text);
  if (breaks.length === 0) return [line];
  const text = line.text.trimEnd();
  const margin = EMPHASIS.exec(text)?.[1]?.length ?? 0;
  const prompt = text.search(BEFORE_LAST_PROMPT);
  const ends = [...breaks, ...(prompt < 0 ? [] : [prompt]), text.length - margin];
  return ends.map((end, at) => slice({ ...line, isJoined: true }, (ends[at - 1] ?? margin - 1) + 1, end));
}
