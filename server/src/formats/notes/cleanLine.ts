import { withoutTerminalCodes } from '../../log/copiedText.ts';
import { loggerTextStart, STACK_TRACE } from '../layouts/loggerTextStart.ts';
import { type PastedLine, slice } from '../paste/pastedLine.ts';
import { isPrefix } from '../paste/prefix.ts';
import { readLine } from '../paste/readLine.ts';

/** The part of a pasted line that a program may have written. */
export type CleanLine = PastedLine;

/** Matches a line that opens or closes a block of code in Markdown or Jira. */
export const FENCE = /^[\s>]{0,40}(?:```|~~~|\{(?:noformat|code)\b)/;

/** Matches the border of a full-screen viewer. lnav shows the name of the file before it. */
const LEFT_BORDER = /^ {0,80}([^\s│┌└├]{0,160}) {0,80}[│┌└├] ?(?![─ ]{0,80}─)/;
const RIGHT_BORDER = /[│┤┐┘┃]$/;
/** Match the tags of Jira and HTML around quoted text. */
const OPENING_TAGS = /^(?:\{(?:noformat|code|quote)\b[^}]{0,40}\}|<(?:pre|code)\b[^>]{0,80}>){1,2}/;
const CLOSING_TAGS = /(?:\{(?:noformat|code|quote)\}|<\/(?:pre|code)>){1,2} ?$/;

/** Whether a line opens or closes a quotation in Jira or HTML. */
export const opensQuotation = (text: string): boolean =>
  OPENING_TAGS.test(text) || /^<\/(?:pre|code)>/.test(text);

/** Removes the frame of a terminal program, and the tags of Jira and HTML. */
export function withoutFrame(line: CleanLine): CleanLine {
  const { text } = line;
  const [left = '', source] = LEFT_BORDER.exec(text) ?? OPENING_TAGS.exec(text) ?? [];
  const end = RIGHT_BORDER.test(text.trimEnd()) ? text.trimEnd().length - 1 : text.search(CLOSING_TAGS);
  if (left === '' && end < 0) return line;
  const inner = slice(line, left.length, end < 0 ? undefined : text.slice(0, end).trimEnd().length);
  // The log is named after its folder, or else its file: `zk-1` for `[zk-1]/zookeeper.log`.
  const parts = source?.match(/[\w.-]+/g) ?? [];
  const host = parts.at(-2) ?? parts[0];
  return source ? { ...inner, source, ...(host && { host }) } : inner;
}

/** Matches the start of a GC record, a tcpmon measurement or a line of glog, which have no level. */
const RECORD_START =
  /^(?:\[?\d{4}-\d\d-\d\dT[\d:.]{8,18}(?:Z|[+-][\d:]{4,5})[:\]]|\[?\d+[.,]\d{3}(?::|s\])|\[(?:Full )?GC[ (]|(?:tcp|nic|net),|[IWEF]\d{4} \d\d:)/;

/** Whether a text is the first line of a record, or a line of a stack trace. */
export function isLogLine(text: string): boolean {
  if (RECORD_START.test(text) || loggerTextStart(text) === 0) return true;
  const line = readLine(text);
  if (line.kind !== 'header') return line.kind !== 'text';
  const { hasLevel, writer, date } = line.header;
  return hasLevel || writer !== undefined || (date !== undefined && date.start <= 1);
}

/** Matches a sentence, a label such as `zk-2:`, or an image. */
const PROSE =
  /\p{Script=Han}|\p{Script=Hangul}|^!\[|^\*\*|^[\p{L}\d][^=\t{}]{0,1000}(?:(?<!:):|[?!]|[\p{L}\d)`]\.)$|(?:^| )(?:[\p{L}']{1,20},? ){7}/u;

/** Whether a text reads as if a person wrote it. */
export const isProse = (text: string): boolean =>
  PROSE.test(withoutTerminalCodes(text).trimEnd()) && !isLogLine(text);

const INLINE_CODE = /(`{1,3})([^`]{20,})\1|<code>([^<]{20,})<\/code>|\{\{([^{}]{20,})\}\}/g;
const TABLE_CELL = /(?<=\|)[^|]{20,}(?=\|)/g;
const TIME_OF_DAY = /\d:\d\d:\d\d/;
const LINE_NUMBER = /^ {0,8}\d{1,9}[ \t]/;

/** Finds a log line in inline code, in a row of a table, or after a line number or the first words of a sentence. */
export function embeddedLogLine(line: CleanLine): CleanLine | undefined {
  const { text } = line;
  const trimmed = (start: number, inner: string): CleanLine =>
    slice(line, start + inner.search(/\S|$/), start + inner.trimEnd().length);
  for (const { 0: whole, 2: code, 3: html, 4: jira, index } of text.matchAll(INLINE_CODE)) {
    const inner = code ?? html ?? jira ?? '';
    // A sentence may mention a message that was never logged.
    const isQuotation = TIME_OF_DAY.test(inner) || /(?:^|[:：])[\s*]{0,4}$/.test(text.slice(0, index));
    if (isQuotation && isLogLine(inner.trim())) return trimmed(index + whole.indexOf(inner), inner);
  }
  if (text.startsWith('|') && text.trimEnd().endsWith('|')) {
    const cells = [...text.matchAll(TABLE_CELL)].map(({ 0: cell, index }) => trimmed(index, cell));
    return [
      ...cells.filter((cell) => loggerTextStart(cell.text) === 0 || RECORD_START.test(cell.text)),
      trimmed(1, text.trimEnd().slice(1, -1)),
    ].find((part) => TIME_OF_DAY.test(part.text) && isLogLine(part.text));
  }
  const numberEnd = LINE_NUMBER.exec(text)?.[0].length;
  if (numberEnd && STACK_TRACE.test(text.slice(numberEnd).trim())) return slice(line, numberEnd);
  const start = loggerTextStart(text);
  const before = withoutTerminalCodes(text.slice(0, start));
  if (!start || (isPrefix(before) && !/\p{Script=Han}|["“*]$/u.test(before))) return undefined;
  const closing = /["“*]$/.test(before) ? text.slice(start).search(/(?:["”]|\*\*)[^"”*]*$/) : -1;
  return slice(line, start, closing < 0 ? undefined : start + closing);
}
