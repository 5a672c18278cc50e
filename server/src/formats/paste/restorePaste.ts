import { withoutTerminalCodes } from '../../log/copiedText.ts';
import { FRAME, STACK_TRACE } from '../layouts/loggerTextStart.ts';
import { FENCE, isLogLine, isProse } from '../notes/cleanLine.ts';
import { isZooKeeperLine, mentionsZooKeeperLog } from '../notes/clientText.ts';
import { promptOn } from '../notes/prompts.ts';
import { withLineBreaks } from './lostLineBreaks.ts';
import { withoutOwnColumns } from './ownOutput.ts';
import { lineNumbersOf, type PastedLine, replace, slice } from './pastedLine.ts';
import { withPlainCharacters } from './typography.ts';
import { withoutWraps } from './wrappedLines.ts';

/**
 * Undoes what a web page, a mail or a terminal did to the lines of a log. Every reader of pasted text begins here.
 * A line that needs nothing is returned as it is. With `isOneLog`, no line is split, and a record goes on after a
 * blank line.
 */
export function restorePaste(document: readonly string[], { isOneLog = false } = {}): PastedLine[] {
  const pasted = document.map((text, line): PastedLine => ({ line, column: 0, text }));
  const plain = withoutMarkup((isOneLog ? pasted : withoutOwnColumns(pasted)).map(withPlainCharacters));
  const unwrapped = withoutWraps(withoutDoubleSpacing(plain));
  const lines = withWholeTraces(isOneLog ? unwrapped : unwrapped.flatMap(withLineBreaks));
  return withRemarks(lines, isOneLog).map((line) => {
    const text = document[line.line] ?? '';
    if (line.isJoined || !line.placeOf) return line;
    // Every reader copes with colours and trailing spaces.
    const isIntact = line.text === withoutTerminalCodes(text).trimEnd();
    const { placeOf: _placeOf, ...asPasted } = line;
    return isIntact ? { ...asPasted, column: 0, text } : line;
  });
}

/**
 * Restores a short text that is read as one log. Undefined unless that changes a line of ZooKeeper, or leaves out a
 * remark. With `keepsRemarks`, the text is taken for a program's output, which may have any words.
 */
export function restoredLog(
  document: readonly string[],
  { keepsRemarks = false } = {},
): PastedLine[] | undefined {
  if (isAsLogged(document) || !mentionsZooKeeperLog(document)) return undefined;
  const all = restorePaste(document, { isOneLog: true }).filter((line) => !isBlank(line));
  const lines = keepsRemarks ? all : all.filter(({ isRemark }) => !isRemark);
  const numbers = lineNumbersOf(lines);
  const isChanged = ({ line, text }: PastedLine, at: number): boolean =>
    (text !== document[line] || numbers[at] !== line) && isZooKeeperLine(text);
  return lines.length < all.length || lines.some(isChanged) ? lines : undefined;
}

/** Matches how programs begin their lines. */
const LOGGED_STARTS = [
  // A record, or a line of a stack trace
  /^(?:\[?\d{4}-|\t(?:at \S|\.)|(?:Caused by: )?[\w.$]{1,200}(?:Exception|Error)(?:$|: \S))/,
  // ZooKeeper's own messages of several lines, and the output of mntr
  /^(?:No GCs detected|GC pool '|server\.\d+=|zk_\S{1,200}\t)/,
  // A syslog
  /^[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d /,
  // A GC log
  /^(?:\[\d+[mn]s\]\[|\[?\d+[.,]\d{3}(?:: \[|s\])|(?:Java HotSpot\(TM\)|OpenJDK) 64-Bit Server VM \(|Memory: \d+k page|CommandLine flags: -)/,
];

const isLoggedLine = (text: string): boolean =>
  LOGGED_STARTS.some((start) => start.test(text)) && !/[^\t -~]|&[#\w]{2,5};/.test(text);

/** A quick test that nearly all logs pass. A folder may have thousands. */
const isAsLogged = (document: readonly string[]): boolean =>
  document.every((text, at) => (text === '' ? at === document.length - 1 : isLoggedLine(text)));

/** Quotation marks or Markdown before a log line. After a fence, the line would be read as the name of a language. */
const OPENING_MARK = /^(?:\*\*|```(?=.{0,40}\d\d:\d\d:\d\d)|`(?!`)|"(?![^"]*"[,;\t]))/;

/** Removes the markup around a text as a whole. */
function withoutMarkup(lines: readonly PastedLine[]): readonly PastedLine[] {
  const [first] = lines;
  const last = lines.findLast(({ text }) => text !== '');
  const mark = first && OPENING_MARK.exec(first.text)?.[0];
  if (!mark || !last?.text.endsWith(mark) || !isLogLine(first.text.slice(mark.length))) return lines;
  const markCount = lines.reduce((sum, { text }) => sum + text.split(mark).length - 1, 0);
  // Each line may have marks of its own.
  if (markCount > 2) return lines;
  return lines.map((line) =>
    slice(line, line === first ? mark.length : 0, line === last ? -mark.length : undefined),
  );
}

const TIME = /\d:\d\d:\d\d/;

const isBlank = (line: PastedLine | undefined): boolean => line?.text.trim() === '';

const endsRecord = (text: string): boolean =>
  FENCE.test(text) || text.startsWith('#') || promptOn(text) !== undefined || isProse(text);

/** Removes the blank lines within records, if one follows every line. */
function withoutDoubleSpacing(lines: readonly PastedLine[]): readonly PastedLine[] {
  if (lines.some((line, at) => !isBlank(line) && at > 0 && !isBlank(lines[at - 1]))) return lines;
  const kept: PastedLine[] = [];
  let isInRecord = false;
  for (const line of lines) {
    if (isBlank(line)) {
      kept.push(line);
      continue;
    }
    const isLogged = isLogLine(line.text);
    if (isInRecord && !isLogged && !endsRecord(line.text)) {
      while (isBlank(kept.at(-1))) kept.pop();
      kept.push({ ...line, continues: true });
    } else {
      kept.push(line);
      isInRecord = isLogged;
    }
  }
  return kept;
}

/** Java indents a frame, and pages drop that. */
const BARE_FRAME = /^(?=at [\w$.<>/@]{1,300}\(|\.\.\. \d+ (?:more|common))/g;

/** Puts each further line of a record, as of a stack trace, directly below the line above it. */
function withWholeTraces(lines: readonly PastedLine[]): PastedLine[] {
  const kept: PastedLine[] = [];
  for (const line of lines) {
    const isTrace = STACK_TRACE.test(line.text.replace(/^[>\s]+/, '')) || FRAME.test(line.text);
    const mayContinue = isTrace || isBelowWrap(line, kept.at(-1));
    const above = mayContinue ? kept.findLastIndex((other) => !isBlank(other)) : -1;
    if (!belongsTo(line, kept[above])) {
      kept.push(line);
      continue;
    }
    kept.length = above + 1;
    kept.push({ ...replace(line, BARE_FRAME, () => '\t'), continues: true });
  }
  return kept;
}

const isBelowWrap = (line: PastedLine, above: PastedLine | undefined): boolean =>
  above !== undefined &&
  line.line > above.line + 1 &&
  !isBlank(line) &&
  !isLogLine(line.text) &&
  !endsRecord(line.text);

/** After the frames of one exception, another begins a record of its own. */
function belongsTo({ text }: PastedLine, above: PastedLine | undefined): boolean {
  if (!above || TIME.test(text.slice(0, 60))) return false;
  const isFrame = (line: string): boolean => FRAME.test(` ${line}`);
  if (isFrame(above.text)) return isFrame(text) || text.includes('Caused by: ');
  return above.continues ?? isLogLine(above.text);
}

/** Chinese text, apart from the labels of a JVM's own messages, or English that speaks of a person or asks. */
const REMARK =
  /^[>\s]*(?!(?:错误|原因|警告|信息|严重|异常|报错)[:：])\p{Script=Han}|(?:^|\s)(?:I|I'[dmv]e?|[Ww]e|[Mm]y|[Oo]ur)\s[a-z]|[a-z]\?$/u;

/** A sentence without a label such as `Error:`. A message may have one too, but not after a blank line. */
const SENTENCE = /^[A-Z][a-z']{0,20},? (?:[\w']{1,30},? ){3}[^\t]{0,1000}[.!]$/;

/** Marks the sentences below a record of ZooKeeper. They may name errors that nothing logged. */
function withRemarks(lines: readonly PastedLine[], isOneLog: boolean): PastedLine[] {
  let header: string | undefined;
  return lines.map((line, at) => {
    const { text } = line;
    if (TIME.test(text)) header = text;
    else if ((isBlank(line) && !isOneLog) || FENCE.test(text)) header = undefined;
    if (header === undefined || header === text) return line;
    const isOwnParagraph = isBlank(lines[at - 1]) && SENTENCE.test(text);
    if (!isOwnParagraph && !REMARK.test(text)) return line;
    const isLogged =
      STACK_TRACE.test(text.replace(/^[>\s]+/, '')) || (isLogLine(text) && !/\p{Script=Han}/u.test(text));
    return !isLogged && isZooKeeperLine(header) ? { ...line, isRemark: true } : line;
  });
}
